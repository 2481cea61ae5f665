package grapevine.checkpoint;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import com.google.gson.JsonElement;
import com.google.gson.stream.JsonWriter;
import grapevine.base.Records;
import grapevine.base.files.WholeFile;
import grapevine.checkpoint.parts.StoredRows;
import grapevine.core.Measurement;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.io.output.CountingOutputStream;

/**
 * Saves a run as a {@link Checkpoint}. The arrays are not copied, so write before the run continues.
 *
 * @param experiment the experiment as JSON
 * @param round rounds done
 * @param messages messages sent
 * @param bytes bytes sent
 * @param seconds time spent in rounds, in seconds
 * @param history the measurements so far
 * @param state everything that the rest of the run depends on
 */
public record CheckpointWriter(
        JsonElement experiment,
        int round,
        long messages,
        long bytes,
        double seconds,
        List<Measurement> history,
        RunState<?> state) {

    private static final LocalDateTime NO_TIME = LocalDateTime.of(1980, 1, 1, 0, 0); // equal runs, equal files

    /** Writes the file completely or not at all, and creates its folder if needed. */
    public void write(Path path) throws IOException {
        write("save(path)", path);
    }

    /** The same for another call, which its errors then name. */
    public void write(String call, Path path) throws IOException {
        write(call, path, new HistoryJson());
    }

    /** Writes the file, and encodes only the measurements that an earlier call has not left in {@code rows}. */
    public void write(String call, Path path, HistoryJson rows) throws IOException {
        if (path.toAbsolutePath().getFileName() == null)
            throw new IllegalArgumentException(call + " needs a file to be written, got " + path);
        Map<String, NDArray> arrays = StoredRows.split(arrays());
        requireSavable(call, arrays);
        Content json = json(rows);
        WholeFile.write(path, beside -> {
            // no channel: an interrupt would close it
            try (OutputStream file = new BufferedOutputStream(new FileOutputStream(beside.toFile()));
                    ZipOutputStream zip = new ZipOutputStream(file)) {
                zip.setComment("0".repeat(Checkpoint.SEAL));
                store(zip, Checkpoint.JSON, json);
                store(zip, Checkpoint.ARRAYS, out -> {
                    ZipOutputStream npz = new ZipOutputStream(out);
                    for (Map.Entry<String, NDArray> array : arrays.entrySet())
                        store(npz, array.getKey() + Checkpoint.NPY, npy -> Npy.write(array.getValue(), npy));
                    npz.finish();
                });
            }
            try (RandomAccessFile file = new RandomAccessFile(beside.toFile(), "rw")) {
                file.seek(file.length() - Checkpoint.SEAL);
                file.write(Checkpoint.seal(beside).getBytes(StandardCharsets.US_ASCII));
            }
        });
    }

    private interface Content {
        void write(OutputStream out) throws IOException;
    }

    /** Writes an entry uncompressed, since compression would take long and save little. */
    private static void store(ZipOutputStream zip, String name, Content content) throws IOException {
        CRC32 crc = new CRC32();
        CountingOutputStream dry = new CountingOutputStream(
                new CheckedOutputStream(OutputStream.nullOutputStream(), crc)); // an entry begins with its size
        content.write(dry);
        ZipEntry entry = new ZipEntry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(dry.getByteCount());
        entry.setCrc(crc.getValue());
        entry.setTimeLocal(NO_TIME);
        zip.putNextEntry(entry);
        content.write(zip);
    }

    private Content json(HistoryJson rows) throws IOException {
        List<String> byRows = StoredRows.names(arrays());
        Map<String, Object> numbers = numbers();
        if (!byRows.isEmpty()) numbers.put(StoredRows.PREFIX, byRows);
        StringWriter text = new StringWriter();
        JsonWriter json = Checkpoint.GSON.newJsonWriter(text);
        json.beginObject().name("grapevineRun").value(Checkpoint.VERSION);
        json.name("body").beginObject();
        json.name("experiment").jsonValue(Checkpoint.GSON.toJson(experiment));
        json.name("round").value(round).name("messages").value(messages);
        json.name("bytes").value(bytes).name("seconds").value(seconds);
        json.name("history").beginArray();
        int gap = text.getBuffer().length(); // for the rows
        json.endArray().name("numbers").jsonValue(Checkpoint.GSON.toJson(numbers));
        json.endObject().endObject();
        return out -> {
            out.write(text.getBuffer().substring(0, gap).getBytes(StandardCharsets.UTF_8));
            rows.write(history, out);
            out.write(text.getBuffer().substring(gap).getBytes(StandardCharsets.UTF_8));
        };
    }

    private Map<String, Object> numbers() {
        Map<String, Object> numbers = new LinkedHashMap<>(Records.components(state.state()));
        numbers.values().removeIf(NDArray.class::isInstance);
        numbers.put(Checkpoint.TIME, state.time());
        if (state.upcoming() != null) numbers.put(Checkpoint.EVENTS, state.upcoming());
        if (!state.overtaken().isEmpty()) numbers.put(Checkpoint.OVERTAKEN, state.overtaken());
        if (!state.privacy().isEmpty()) numbers.put(Checkpoint.PRIVACY, state.privacy());
        if (!state.shares().isEmpty())
            numbers.put(
                    Checkpoint.SHARES,
                    state.shares().stream()
                            .map(shares -> new long[] {
                                shares.call(), shares.round(), shares.parts().size()
                            })
                            .toList());
        numbers.put(
                Checkpoint.IN_FLIGHT, state.underWay().stream().map(List::size).toList());
        if (state.underWay().stream().flatMap(List::stream).anyMatch(NDList::isEmpty))
            numbers.put(Checkpoint.RELAYED, true); // such a position's messages are kept with the network
        numbers.put(Checkpoint.NETWORK, state.network().write(new HashMap<>()));
        return numbers;
    }

    /** The arrays of the state, the messages in flight, the draws and the optimizer's buffers, by name. */
    public Map<String, NDArray> arrays() {
        Map<String, NDArray> arrays = arrays(state.state());
        for (int round = 0; round < state.underWay().size(); round++)
            for (int call = 0; call < state.underWay().get(round).size(); call++) {
                NDList parts = state.underWay().get(round).get(call);
                for (int part = 0; part < parts.size(); part++)
                    arrays.put(Checkpoint.inFlight(round, call, part), parts.get(part));
            }
        for (int k = 0; k < state.shares().size(); k++) {
            NDList parts = state.shares().get(k).parts();
            for (int part = 0; part < parts.size(); part++)
                arrays.put(Checkpoint.SHARES + k + "." + part, parts.get(part));
        }
        for (int k = 0; k < state.draws().size(); k++)
            arrays.put(Checkpoint.DRAWS + k, state.draws().get(k));
        if (state.buffers() != null) arrays.put(Checkpoint.BUFFERS, state.buffers());
        state.network().addArrays(arrays);
        return arrays;
    }

    private static Map<String, NDArray> arrays(Record state) {
        Map<String, NDArray> arrays = new LinkedHashMap<>();
        Records.components(state).forEach((name, value) -> {
            if (value instanceof NDArray array) arrays.put(name, array);
        });
        return arrays;
    }

    /** Rejects a state that can never be saved; called before runs that will save themselves. */
    public static void requireSavable(String call, Record state) {
        requireSavable(call, StoredRows.split(arrays(state)));
    }

    private static void requireSavable(String call, Map<String, NDArray> arrays) {
        arrays.forEach((name, array) -> {
            long size = array.size() * array.getDataType().getNumOfBytes();
            if (size > Checkpoint.MOST)
                throw new IllegalArgumentException(call + " needs arrays of at most 2 GB each, got " + name + " of "
                        + size + " bytes; use fewer clients or a smaller model");
        });
    }
}
