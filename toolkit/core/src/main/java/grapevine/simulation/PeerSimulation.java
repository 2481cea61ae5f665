package grapevine.simulation;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.simulation.clients.ClientRun;
import grapevine.simulation.network.PeerRules;
import grapevine.simulation.rounds.Execution;
import grapevine.simulation.rounds.SynchronousRounds;
import grapevine.simulation.state.RealPeer;
import grapevine.simulation.state.Rows;
import grapevine.simulation.state.States;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A simulation in the service of real peers, for the module {@code grapevine-peers}.
 *
 * <p>In a peer it computes one client. The arrays keep a row for every client, so that algorithms and consensus operators
 * run unchanged. The other rows get no gradients and stay as they were at the start, and each message has the rows that
 * really arrived. In an observer it computes nothing, and measures the rows that peers report.
 */
public final class PeerSimulation implements AutoCloseable {
    private final Simulation<?> simulation;
    private final Execution<?> execution;

    private PeerSimulation(Simulation<?> simulation, RealPeer peer) {
        this.simulation = simulation;
        execution = simulation.execution();
        if (peer != null) execution.runAs(peer);
        simulation.changed();
    }

    /**
     * Refuses what real peers cannot run, and tries the first rounds client by client. It leaves the plan's task open.
     *
     * @param start the model of all clients; null: the task's own start
     * @return the bytes of the numbers in the largest message
     */
    public static long rehearse(Plan plan, float[] start, int rounds) {
        PeerRules.check(plan.forRun());
        if (ClientRun.hasOwnPrediction(plan.algorithm()))
            throw PeerRules.refusal(
                    "to be tested with their models, since they report nothing else",
                    "predict(me, inputs)",
                    "leave it out, or simulate the experiment with run(rounds)");
        return PeerRehearsal.run(plan, start, rounds);
    }

    /** For a peer or, if that is null, for an observer. */
    public static PeerSimulation of(Plan plan, float[] start, RealPeer peer) {
        Simulation<?> simulation = Simulation.of(plan, start);
        try {
            PeerRules.check(plan.forRun());
            simulation.execution().traffic().forgetClients();
            simulation.checkMetrics();
            simulation.checkNamesOf(metric -> true);
        } catch (IllegalArgumentException refused) {
            simulation.close();
            throw refused;
        }
        return new PeerSimulation(simulation, peer);
    }

    /** Does the rounds, measures, and saves. A peer's measurements have only its own client. */
    public Simulation<?> simulation() {
        return simulation;
    }

    /** Whether an observer needs the peers' states after this many rounds. */
    public static boolean observes(Observation observation, int round) {
        return observation.due(round) || observation.draws() != null;
    }

    /** The peer's row of each array of its state, and its numbers as rows of one. */
    public Map<String, double[]> ownState() {
        return rows(simulation, execution.peerClient().orElseThrow());
    }

    static Map<String, double[]> rows(Simulation<?> simulation, int client) {
        Execution<?> execution = simulation.execution();
        Map<String, double[]> rows = new LinkedHashMap<>();
        try (NDManager scope = execution.newManager()) {
            Records.components(execution.state()).forEach((name, value) -> {
                if (value instanceof Number number) rows.put(name, new double[] {number.doubleValue()});
                else if (value instanceof Boolean is) rows.put(name, new double[] {is ? 1 : 0});
                else if (value instanceof NDArray array) {
                    NDArray own = Rows.perClient(array, execution.plan().clients())
                            ? Rows.some(array, new int[] {client}, scope)
                            : Rows.view(array, scope);
                    rows.put(name, Rows.doubles(own));
                }
            });
        }
        return rows;
    }

    /** Goes on at a later round, as a client that was absent until then. */
    public void skipTo(int round) {
        ((SynchronousRounds<?>) execution).skipTo(round);
        simulation.changed();
    }

    /** Replaces the simulated traffic since the start by the real one. */
    public void sent(long messages, long bytes) {
        execution.traffic().replace(messages, bytes, null);
    }

    /** Charges a client for at least this many private gradients, which include those of rounds that were lost. */
    public void tookGradients(int client, long gradients) {
        execution.ledger().ifPresent(spent -> spent.chargeAtLeast(client, gradients));
        simulation.changed();
    }

    /**
     * Makes an observer take over the peers' states.
     *
     * @param states the {@link #ownState} of each client; an empty one leaves its rows as they are
     * @param seconds that the rounds have taken
     */
    public void observe(int round, List<Map<String, double[]>> states, double seconds) {
        replace(execution, round, states);
        skipTo(round);
        simulation.observed(seconds);
    }

    private static <S extends Record & Algorithm.State> void replace(
            Execution<S> execution, int round, List<Map<String, double[]>> states) {
        try (NDManager fresh = execution.newManager()) {
            S state = States.changed(execution.state(), (name, value) -> {
                Object now = value instanceof NDArray array
                        ? Rows.copies(new NDList(array), fresh).head()
                        : value;
                for (int i = 0; i < states.size(); i++)
                    if (states.get(i).containsKey(name))
                        now = with(now, i, states.get(i).get(name), execution);
                return now;
            });
            execution.replace(state, round);
        }
    }

    /** A component of the state with what one client reports of it. */
    private static Object with(Object value, int client, double[] numbers, Execution<?> execution) {
        if (value instanceof Integer) return (int) numbers[0];
        if (value instanceof Long) return (long) numbers[0];
        if (value instanceof Boolean) return numbers[0] != 0;
        if (!(value instanceof NDArray array)) return numbers[0];
        if (!Rows.perClient(array, execution.plan().clients()) || numbers.length * array.size(0) != array.size())
            return array;
        try (NDManager scope = execution.newManager()) {
            Shape row = new Shape(1).addAll(array.getShape().slice(1));
            Rows.write(array, scope.create(numbers, row).toType(array.getDataType(), false), client);
        }
        return array;
    }

    @Override
    public void close() {
        simulation.close();
    }
}
