package grapevine.simulation.clients;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Quoted;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.machine.fusion.LazyCopy;
import grapevine.simulation.local.ClientMemory;
import grapevine.simulation.local.ClientMemory.MemoryKey;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Shows what clients and the server keep as arrays with names, such as {@code c}, {@code server.c} or {@code link.c}.
 *
 * @param clients those that get a row, in ascending order
 * @param n the number of all clients
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record MemoryTables(ClientMemory memory, int[] clients, int n, NDManager owner) {
    private static final long MOST = Integer.MAX_VALUE / Double.BYTES; // numbers

    /** For each name, a row for each client or one for the server. What was not written is NaN. */
    public Map<String, Supplier<NDArray>> byClient() {
        Map<String, Supplier<NDArray>> arrays = new LinkedHashMap<>();
        byName().forEach((name, entries) -> arrays.put(name, () -> rows(name, entries)));
        return arrays;
    }

    /** For each name, the numbers that were written: a row for each entry, if all have one size. */
    public Map<String, NDArray> written() {
        Map<String, NDArray> arrays = new LinkedHashMap<>();
        byName().forEach((name, entries) -> {
            DataType type = type(entries);
            NDList rows = new NDList(
                    entries.values().stream().map(array -> flat(array, type)).toList());
            arrays.put(
                    name,
                    NDArrays.concat(
                            rows,
                            rows.stream()
                                            .allMatch(row ->
                                                    row.size() == rows.head().size())
                                    ? 0
                                    : 1));
        });
        return arrays;
    }

    private Map<String, Map<MemoryKey, NDArray>> byName() {
        Map<String, Map<MemoryKey, NDArray>> byName = new LinkedHashMap<>();
        memory.entries().forEach((key, array) -> {
            if (key.kind() != Use.MARK)
                byName.computeIfAbsent(name(key), first -> new LinkedHashMap<>())
                        .put(key, array);
        });
        return byName;
    }

    private static String name(MemoryKey key) {
        String name =
                switch (key.kind()) {
                    case WEIGHTS -> key.name().equals(RoundParty.MODEL) ? "network" : "network." + key.name();
                    case FROZEN -> "frozen." + key.name();
                    case OPTIMIZER -> "optimizer." + key.name();
                    default -> key.other() == ClientMemory.NOBODY ? key.name() : "link." + key.name();
                };
        return key.owner() == ClientMemory.NOBODY ? "server." + name : name;
    }

    /** What a party keeps about other clients stands side by side, in their order. */
    private NDArray rows(String name, Map<MemoryKey, NDArray> entries) {
        MemoryKey any = entries.keySet().iterator().next();
        long size = entries.values().stream().mapToLong(NDArray::size).max().orElseThrow();
        Shape shape = new Shape(
                any.owner() == ClientMemory.NOBODY ? 1 : clients.length,
                any.other() == ClientMemory.NOBODY ? size : n * size);
        require(
                shape.size() <= MOST,
                "state(name) needs at most " + MOST + " numbers, got the shape " + shape + " for " + Quoted.of(name));
        NDArray all = owner.zeros(shape, type(entries)).addi(Double.NaN);
        entries.forEach((key, array) -> {
            long row = key.owner() == ClientMemory.NOBODY ? 0 : Arrays.binarySearch(clients, key.owner()),
                    from = Math.max(0, key.other()) * size;
            if (row >= 0 && !array.isEmpty())
                all.set(
                        new NDIndex().addSliceDim(row, row + 1).addSliceDim(from, from + array.size()),
                        flat(array, all.getDataType()));
        });
        return all;
    }

    private static DataType type(Map<MemoryKey, NDArray> entries) {
        return entries.values().stream().allMatch(array -> array.getDataType() == DataType.FLOAT32)
                ? DataType.FLOAT32
                : DataType.FLOAT64;
    }

    private NDArray flat(NDArray array, DataType type) {
        return LazyCopy.view(array, new Shape(1, array.size()), owner).toType(type, false);
    }
}
