package grapevine.simulation.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.base.Records;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.Task;
import grapevine.machine.fusion.SparseRows;
import grapevine.simulation.clients.ClientRun;
import grapevine.simulation.clients.ClientRun.TestedNetwork;
import grapevine.simulation.clients.MemoryTables;
import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.local.PrivacyLedger;
import grapevine.simulation.network.ForkHistory;
import grapevine.simulation.network.MessageLog;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.AlgorithmUsage;
import grapevine.simulation.state.Rows;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** What cards, tables, forks and repetitions read of a {@code Simulation} between two rounds. */
public abstract class RunDetails {
    /** The components of a saved state that are shown instead of the execution's. */
    protected Optional<Map<String, Object>> storedState = Optional.empty();

    /** The rounds behind the simulation. */
    protected abstract Execution<?> execution();

    /** Throws if the simulation has been closed. */
    protected abstract void requireOpen();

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

    /** What all clients together have sent. */
    public final long bytes() {
        return execution().traffic().bytes;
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

    /** Lets a function refuse a round, by what the algorithm has used, before the round takes effect. */
    public final void checkUsage(Consumer<AlgorithmUsage> check) {
        execution().options.add(check);
    }

    /** What the network knows of the rounds before the run's forks. */
    public final ForkHistory forkHistory() {
        return execution().history();
    }

    /** X, shape (n, d), as numbers. */
    public final double[][] models() {
        requireOpen();
        NDArray X = storedState.isEmpty()
                ? execution().state().models()
                : storedState
                        .map(parts -> (NDArray) parts.get("models"))
                        .orElseThrow(() -> new IllegalArgumentException(
                                "models() needs the algorithm's code, got none; state() lists the saved arrays"));
        Rows.requireOnHeap("models()", X, "model(client) gives one client's, and model() the mean");
        try (NDManager scope = execution().newManager()) {
            return rows(Rows.view(X, scope));
        }
    }

    /** The rows of an array that is computed from the honest clients, as numbers. */
    public final double[][] models(Function<Snapshot, NDArray> array) {
        return read(honest -> rows(array.apply(honest)));
    }

    /** The mean model of the honest clients that have not crashed, d numbers. */
    public final float[] meanModel() {
        return copy(Snapshot::meanModel);
    }

    /** The model that a client uses itself, d numbers. */
    public final float[] model(int client) {
        if (client < 0 || client >= plan().clients())
            throw new IllegalArgumentException(
                    "model(client) needs a client in 0 .. " + (plan().clients() - 1) + ", got " + client);
        return copy(honest -> personalModel(client));
    }

    /** Copies an array to the heap during a measurement, which frees all that was made for it. */
    private float[] copy(Function<Snapshot, NDArray> array) {
        return read(
                honest -> array.apply(honest).toType(DataType.FLOAT32, false).toFloatArray());
    }

    protected static double[][] rows(NDArray X) {
        double[] flat = Rows.doubles(X);
        int n = (int) X.getShape().get(0), d = flat.length / n;
        double[][] rows = new double[n][d];
        for (int i = 0; i < n; i++) System.arraycopy(flat, i * d, rows[i], 0, d);
        return rows;
    }

    /**
     * Shows a function the components of the algorithm's state, and the optimizer's buffers if there are any. It must not
     * change the arrays; what it computes from them is freed when it returns.
     */
    public final <T> T state(Function<Map<String, Object>, T> look) {
        requireOpen();
        Map<String, Object> parts = new LinkedHashMap<>(
                storedState.orElseGet(() -> Records.components(execution().state())));
        if (execution().buffers().save() != null)
            parts.put("optimizerBuffers", execution().buffers().save());
        try (NDManager scope = execution().newManager()) {
            parts.replaceAll((name, value) -> {
                if (!(value instanceof NDArray array)) return value;
                NDArray view =
                        SparseRows.of(array).isPresent() ? Rows.view(array, scope) : array.reshape(array.getShape());
                view.attach(scope);
                return view;
            });
            return look.apply(parts);
        }
    }

    /**
     * The positions, among a client's training examples, of those behind each gradient that it took in the last round; none
     * unless that round was logged.
     */
    public final List<int[]> batches(int client) {
        requireOpen();
        return execution().log().map(log -> log.batchesOf(client)).orElse(List.of());
    }

    /** Whether each client took part in the last round of a synchronous run; before the first, none did. */
    public final boolean[] participated() {
        if (execution().round() == 0) return new boolean[plan().clients()];
        RoundOutcome last = RoundOutcome.of(plan(), execution().round() - 1);
        return Rows.mask(plan().clients(), last::present);
    }

    /** What the algorithm has used of the rounds since this simulation was created, which the toolkit needs for its warnings. */
    public final AlgorithmUsage usage() {
        requireOpen();
        return execution().usage().usage();
    }

    public final Task task() {
        return plan().task();
    }

    /** The number of rounds done. */
    public final int round() {
        return execution().round();
    }

    /** The gradients that algorithms asked for, one per example, since the simulation was created; it is not saved. */
    public final long gradients() {
        return execution().gradients();
    }

    /** What the run has spent; empty unless it promises privacy. */
    public final Optional<PrivacyLedger> privacy() {
        return execution().ledger();
    }
}
