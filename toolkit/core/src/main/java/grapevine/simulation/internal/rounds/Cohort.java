package grapevine.simulation.internal.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.channel.Channel;
import grapevine.core.Promise;
import grapevine.core.Records;
import grapevine.graph.MixingMatrix;
import grapevine.machine.internal.rows.RowCopies;
import grapevine.simulation.internal.Rows;
import grapevine.simulation.internal.States;
import grapevine.simulation.internal.links.Delivery;
import grapevine.simulation.internal.links.FaultDraws;
import grapevine.simulation.internal.plan.Route;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The clients that take part in a round, if those are not all. A {@linkplain grapevine.core.Algorithm#separable
 * separable} algorithm gets their rows alone, so the other clients cost nothing.
 *
 * <p>Their new rows are written into the state once the round has succeeded. A server's model is kept once, and stands
 * for all rows.
 *
 * @param clients in ascending order
 * @param weights W among them
 * @param taking whether each of all clients takes part
 * @param server keeps the model that all n get; null: there is no server
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
record Cohort(int[] clients, MixingMatrix weights, boolean[] taking, ServerModel server) {
    private static final int MANY = 50; // clients; from here on that does not hold with a server, whose W is dense

    /**
     * The cohort of a round; empty if the round needs the rows of all clients.
     *
     * @param taking whether each client takes part
     */
    static Optional<Cohort> of(RunPlan plan, int round, boolean[] taking, NDArray models, ServerModel server) {
        int[] clients = positions(taking);
        if (clients.length == 1) clients = withAnother(clients[0]);
        if (clients.length == 0
                || clients.length >= taking.length
                || !allowed(plan, models.getShape().get(1))) return Optional.empty();
        MixingMatrix W = plan.mixing().among(clients, taking, plan.streams(), round, Route.MODELS);
        if (plan.served() && !(server.isIn(models) && reachesServer(plan, round, W))) return Optional.empty();
        return Optional.of(new Cohort(clients, W, taking, plan.served() ? server : null));
    }

    private static int[] positions(boolean[] taking) {
        IntStream.Builder positions = IntStream.builder();
        for (int i = 0; i < taking.length; i++) if (taking[i]) positions.add(i);
        return positions.build().toArray();
    }

    /** An array of one row would be the server's, so a client that does not take part comes along. */
    private static int[] withAnother(int client) {
        return new int[] {0, Math.max(1, client)};
    }

    /** Messages that are remembered, or whose faults depend on the numbers of their clients, need all rows. */
    static boolean allowed(RunPlan plan, long columns) {
        Channel channel = plan.channel();
        boolean plain = channel.drop(0).reliable() && plan.lateness() == 0 && (plan.served() || !channel.remembers());
        return plain
                && (columns >= Rows.WIDE || (plan.served() && plan.clients() >= MANY))
                && plan.algorithm().separable()
                && !plan.training().gossipsOn()
                && !(plan.served() && plan.training().keepsLayersLocal()) // no one model stands for all rows
                && (!plan.served() || plan.algorithm().promises().contains(Promise.ENDS_WITH_EXCHANGE));
    }

    private static boolean reachesServer(RunPlan plan, int round, MixingMatrix W) {
        if (plan.channel().reliable()) return W.topology().participants() > 0;
        return new Delivery(W, new FaultDraws(plan.channel(), plan.streams(), round, 0), null).served;
    }

    /**
     * The state with only the cohort's rows, as copies in this manager.
     *
     * @param writable as in {@link #merged}; other arrays may be views that are costly to read directly
     */
    <S extends Record> S rows(S all, NDManager scope, Set<NDArray> writable) {
        return States.changed(all, (name, value) -> {
            if (fromServer(name)) return server.rows((NDArray) value, clients.length, scope);
            if (!perClient(value)) return value;
            NDArray A = (NDArray) value;
            return writable.contains(A) && RowCopies.possible(A)
                    ? RowCopies.read(A, clients, scope)
                    : Rows.some(A, clients, scope);
        });
    }

    private boolean fromServer(String component) {
        return server != null && component.equals("models");
    }

    private boolean perClient(Object value) {
        return value instanceof NDArray array
                && array.getShape().dimension() > 0
                && array.getShape().get(0) == taking.length;
    }

    /** The same clients, of which only these keep what they computed. */
    Cohort keeping(boolean[] some) {
        return new Cohort(clients, weights, some, server);
    }

    /** Rejects a state that cannot be written back, before any of it is. */
    void requireRows(Record all, Record after, String algorithm) {
        Map<String, Object> before = Records.components(all);
        Records.components(after).forEach((name, value) -> {
            if (!perClient(before.get(name))) return;
            NDArray was = (NDArray) before.get(name), is = (NDArray) value;
            boolean fits = is.getShape().dimension() > 0
                    && is.getShape().get(0) == clients.length
                    && is.getShape().slice(1).equals(was.getShape().slice(1));
            if (!fits || is.getDataType() != was.getDataType())
                throw new IllegalArgumentException(algorithm + ".step needs to keep the shape and type of its " + name
                        + " if it is separable(), got " + is.getShape() + " and " + is.getDataType() + " for "
                        + clients.length + " clients");
        });
    }

    /**
     * The state of all clients after the round.
     *
     * @param all the state before, some of whose arrays are changed
     * @param after the cohort's state
     * @param averaged whether its models are the server's mean itself
     * @param writable the arrays of {@code all} that share their memory with no other; updated for the new state
     */
    <S extends Record> S merged(S all, S after, boolean averaged, Set<NDArray> writable) {
        Map<String, Object> before = Records.components(all);
        Set<NDArray> written = Collections.newSetFromMap(new IdentityHashMap<>());
        S merged = States.changed(after, (name, value) -> {
            if (!perClient(before.get(name))) return value;
            NDArray was = (NDArray) before.get(name), rows = (NDArray) value;
            if (fromServer(name)) return server.forAll(rows, averaged && onlyOnce(rows, after), was.getShape());
            NDArray is = writable.contains(was) ? was : was.duplicate();
            write(rows, is);
            written.add(is);
            return is;
        });
        writable.clear();
        writable.addAll(written);
        return merged;
    }

    private void write(NDArray rows, NDArray all) {
        if (RowCopies.possible(all)) RowCopies.write(all, rows, clients, client -> taking[client]);
        else
            for (int r = 0; r < clients.length; r++)
                if (taking[clients[r]]) all.set(Rows.at(clients[r]), rows.get(Rows.at(r)));
    }

    /** Whether an array serves only one component of a state. */
    private static boolean onlyOnce(NDArray array, Record state) {
        int uses = 0;
        for (Object value : Records.components(state).values()) if (value == array) uses++;
        return uses == 1;
    }
}
