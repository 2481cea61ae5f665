package grapevine.simulation.local;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDManager;
import grapevine.checkpoint.parts.SavedNetwork;
import grapevine.checkpoint.parts.SavedNetwork.StoreKey;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.Layout;
import grapevine.core.Task;
import grapevine.core.networks.NetworkTask;
import grapevine.core.networks.TaskNetworks;
import grapevine.core.traits.MixedArchitectures;
import grapevine.simulation.local.ClientMemory.MemoryKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Saves which client has which layers, since neither rows that are filled up nor the settings' lambdas tell it. */
public final class ArchitectureMark {
    private ArchitectureMark() {}

    private static String name(Task task) {
        TaskNetworks networks = NetworkTask.of("model(architectures)", task).networks();
        return "architectures "
                + UUID.nameUUIDFromBytes(IntStream.range(0, task.clients())
                        .mapToObj(i -> networks.ofClient(i).layout().slices().stream()
                                .map(Layout.Slice::shape)
                                .toList())
                        .toList()
                        .toString()
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** Marks the memory of a new run, if its architectures differ. */
    public static void put(Task task, ClientMemory memory, NDManager base) {
        if (!MixedArchitectures.in(task)) return;
        try (NDManager scope = base.newSubManager()) {
            ClientMemory.Changes changes = memory.changes(scope);
            changes.put(new MemoryKey(Use.MARK, name(task), ClientMemory.NOBODY), scope.create(new double[] {1}));
            changes.commit(client -> true);
        }
    }

    /** Rejects a saved run whose clients had other layers. */
    public static void check(Task task, List<SavedNetwork.Entry> saved) {
        if (!MixedArchitectures.in(task)) return;
        StoreKey needed = new StoreKey(Use.MARK, name(task), 0, ClientMemory.NOBODY, ClientMemory.NOBODY);
        require(
                saved.stream().map(SavedNetwork.Entry::key).anyMatch(needed::equals),
                "resume(path) needs the architectures that were saved, got other layers for some clients");
    }
}
