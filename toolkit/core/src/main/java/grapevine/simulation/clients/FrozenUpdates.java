package grapevine.simulation.clients;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.machine.fusion.LazyCopy;
import grapevine.simulation.local.ClientMemory;
import grapevine.simulation.local.ClientMemory.MemoryKey;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The server's messages that keep the clients' frozen weights up to date. The simulated clients share the server's copy,
 * so these only cost bytes and time. The memory counts the numbers that were sent in all, and to each client.
 */
final class FrozenUpdates {
    private static final String MISSED = "missed changes of the frozen weights";

    private final RoundServer server;
    private final Map<String, Map<Integer, OutgoingMessage>> outbox;
    private final List<String> names = new ArrayList<>(); // of this phase's messages
    private long numbers; // in them

    FrozenUpdates(RoundServer server, Map<String, Map<Integer, OutgoingMessage>> outbox) {
        this.server = server;
        this.outbox = outbox;
    }

    /** Sends all participants the arrays from which they compute the change of a layer. */
    void send(String call, String layer, NDArray... parts) {
        post(call, OutgoingMessage.TO_ALL, "change " + (names.size() + 1) + " of frozen " + layer, parts);
        numbers += new NDList(parts).stream().mapToLong(NDArray::size).sum();
    }

    private void post(String call, int receiver, String name, NDArray... parts) {
        new OutgoingMessage(server, call, receiver, name, parts).addTo(outbox).exact = true;
        if (!names.contains(name)) names.add(name);
    }

    /** Ends a phase: adds what the participants have missed, and counts them as up to date. */
    void complete() {
        long before = count(ClientMemory.NOBODY);
        if (before + numbers == 0) return;
        server.open(() -> {
            List<Integer> behind = server.present().stream()
                    .filter(client -> count(client) < before)
                    .toList();
            if (!behind.isEmpty()) catchUp(behind, before);
            NDArray all = server.manager().create(new double[] {(double) (before + numbers)});
            server.round.memory().put(key(ClientMemory.NOBODY), all);
            for (int client : server.present()) server.round.memory().put(key(client), all);
        });
        numbers = 0;
    }

    /** A client gets the changes that it has missed, or the changed matrices if they are smaller. */
    private void catchUp(List<Integer> behind, long sent) {
        long whole = server.frozen().layers().stream()
                .flatMap(layer -> server.round.memory().get(ClientMemory.frozenKey(layer)).stream())
                .mapToLong(NDArray::size)
                .sum();
        NDManager manager = server.manager();
        NDArray filler = manager.zeros(new Shape(Math.min(whole, sent)));
        for (int client : behind) {
            NDArray some = filler.get(new NDIndex().addSliceDim(0, Math.min(whole, sent - count(client))));
            post(MISSED, client, MISSED, LazyCopy.of(some, some.getShape(), manager));
        }
    }

    /** After their delivery, the participants wait for the messages before their next gradient. */
    void receive(List<RoundClient> participants) {
        for (String name : names)
            for (RoundClient client : participants) {
                server.round.router(name).await(name, client.id, client.work.gradients);
                server.round.router(name).delivered(name, client.id);
            }
        names.clear();
    }

    private static MemoryKey key(int client) {
        return new MemoryKey(Use.MARK, "numbers of frozen weights", ClientMemory.NOBODY, client);
    }

    private long count(int client) {
        return server.round
                .memory()
                .get(key(client))
                .map(count -> (long) Rows.doubles(count)[0])
                .orElse(0L);
    }
}
