package grapevine.simulation.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.simulation.clients.ClientRun;
import grapevine.simulation.clients.ClientRun.TestedNetwork;
import grapevine.simulation.clients.MemoryTables;
import grapevine.simulation.network.ForkHistory;
import grapevine.simulation.network.MessageLog;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.AlgorithmUsage;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** What the toolkit's cards, tables, forks and repetitions ask of a {@code Simulation}, beyond its released methods. */
public abstract class RunDetails {

    /** The rounds behind the simulation. */
    protected abstract Execution<?> execution();

    /** Measures one metric now, without adding it to the history. */
    public abstract Map<String, double[]> measure(Metric metric);

    /** Computes a value during a measurement, which frees the arrays that were made for it. */
    public final <T> T read(Function<Snapshot, T> reader) {
        List<T> result = new ArrayList<>();
        measure(now -> {
            result.add(reader.apply(now));
            return Map.of();
        });
        return result.get(0);
    }

    /** The settings as the machinery reads them. */
    public final RunPlan plan() {
        return execution().plan;
    }

    /** The virtual time at which the last round ended. */
    public final double time() {
        return execution().time();
    }

    /** Whether each client is available at the start of the last or the next round; in pairwise exchanges, now. */
    public final IntPredicate available(int round) {
        return execution().available(round);
    }

    /** The messages and steps of the last round, which has to have been logged. */
    public final MessageLog lastRound() {
        return execution().log().orElseThrow();
    }

    /** The model that a client uses itself, shape (1, d). Call it during a measurement. */
    public final NDArray personalModel(int client) {
        return execution().state().personal().get(client).expandDims(0);
    }

    /** A client's row of X, shape (1, d). Call it during a measurement. */
    public final NDArray row(int client) {
        return execution().state().models().get(client).expandDims(0);
    }

    /** The network with which a client is tested; empty if its algorithm's {@code predict} is more than one network. */
    public final Optional<TestedNetwork> testedNetwork(int client) {
        return read(now -> ClientRun.hasOwnPrediction(plan().algorithm())
                ? execution().clientRun.orElseThrow().testedNetwork(execution().round(), client, row(client))
                : Optional.of(new TestedNetwork(
                        FloatBuffer.wrap(
                                row(client).toType(DataType.FLOAT32, false).toFloatArray()),
                        false)));
    }

    /** What some clients and the server keep by name. */
    public final MemoryTables memory(int[] clients, NDManager owner) {
        return execution().memory(clients, owner);
    }

    /** The names of those values of some metrics that have no number for each client. Call it during a measurement. */
    public final Set<String> notPerClient(List<Metric> metrics) {
        return MetricValues.notPerClient(metrics, execution());
    }

    /** A sentence, once, if a server has got few of the uploads that it asked for. Without the counts, it suits many runs. */
    public final Optional<String> turnoutNote(boolean withCounts) {
        return execution().turnout.note(withCounts);
    }

    /** A sentence if clients that do not take part have taken most of the time so far. */
    public final Optional<String> absentTimeNote() {
        return execution().absentTime.note();
    }

    /** Lets a function refuse a round, by what the algorithm has used, before the round takes effect. */
    public final void checkUsage(Consumer<AlgorithmUsage> check) {
        execution().options.add(check);
    }

    /** What the network knows of the rounds before the run's forks. */
    public final ForkHistory forkHistory() {
        return execution().history();
    }
}
