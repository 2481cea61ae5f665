package grapevine.simulation.clients;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.MessageKind;
import grapevine.simulation.local.ClientMemory;
import grapevine.simulation.local.ClientMemory.MemoryKey;
import grapevine.simulation.local.LocalStep;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Remembers in which payload of the pipeline the messages with a name travel between clients. Each payload has its own
 * messages in transit and its own compressed copies, so a name that has needed envelopes stays with them.
 */
record RouteMarks(LocalStep step) {

    enum Route {
        /** All clients send the same shapes to all their neighbours, as rows of one array. */
        MATRIX,
        ENVELOPES
    }

    /** The route of a message; {@code alike} says whether it could be a matrix. */
    Route choose(String name, boolean alike, List<MessageKind> kinds) {
        Route natural = alike ? Route.MATRIX : Route.ENVELOPES;
        if (!step.plan.keepsMessages()) return natural;
        if (has(Route.ENVELOPES, name)) return Route.ENVELOPES;
        require(
                alike || !has(Route.MATRIX, name) || !kinds.contains(MessageKind.SHARES),
                "round " + (step.t + 1)
                        + ": sendToNeighbors needs shares of the same shapes from all clients while messages are late or build on earlier ones, got others as \""
                        + Quoted.of(name) + "\"; divide them yourself, and send them with sendTo");
        mark(natural, name);
        for (MessageKind kind : kinds) mark(kind, name);
        return natural;
    }

    /** Whether the messages with a name have all been rows so far. */
    boolean wereRows(String name) {
        return has(Route.MATRIX, name) && !has(Route.ENVELOPES, name);
    }

    /** The kinds that decide how the envelopes with a name arrive; empty if none can be in transit. */
    Optional<List<MessageKind>> kindsInTransit(String name) {
        if (!has(Route.ENVELOPES, name)) return Optional.empty();
        List<MessageKind> kinds = Arrays.stream(MessageKind.values())
                .filter(kind -> has(kind, name))
                .toList();
        return Optional.of(
                kinds.contains(MessageKind.SHARES)
                        ? List.of(MessageKind.SHARES)
                        : kinds.equals(List.of(MessageKind.COUNTER)) ? kinds : List.of());
    }

    private void mark(Enum<?> property, String name) {
        if (!has(property, name)) step.local.memory().put(key(property, name), step.column(1));
    }

    private boolean has(Enum<?> property, String name) {
        return step.local.memory().get(key(property, name)).isPresent();
    }

    private static MemoryKey key(Enum<?> property, String name) {
        return new MemoryKey(Use.MARK, property + ": " + name, ClientMemory.NOBODY);
    }
}
