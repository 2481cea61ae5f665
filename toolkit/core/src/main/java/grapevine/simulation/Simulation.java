package grapevine.simulation;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import com.google.gson.JsonElement;
import grapevine.base.AppendOnlyList;
import grapevine.base.Records;
import grapevine.checkpoint.Checkpoint;
import grapevine.checkpoint.CheckpointWriter;
import grapevine.checkpoint.RunState;
import grapevine.core.Algorithm;
import grapevine.core.Engines;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.Task;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.CrashedClients;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.Thresholds;
import grapevine.core.text.ColumnNames;
import grapevine.core.traits.ReceivedMessage;
import grapevine.machine.Parallel;
import grapevine.machine.fusion.SparseRows;
import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.local.PrivacyLedger;
import grapevine.simulation.local.PrivacyRules;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.rounds.Draws;
import grapevine.simulation.rounds.Execution;
import grapevine.simulation.rounds.Handover;
import grapevine.simulation.rounds.MemoryCheck;
import grapevine.simulation.rounds.MetricValues;
import grapevine.simulation.rounds.MissingOperations;
import grapevine.simulation.rounds.PairwiseRounds;
import grapevine.simulation.rounds.ProtocolRounds;
import grapevine.simulation.rounds.RunDetails;
import grapevine.simulation.rounds.Snapshots;
import grapevine.simulation.rounds.Survivors;
import grapevine.simulation.rounds.SynchronousRounds;
import grapevine.simulation.rounds.TraceLimits;
import grapevine.simulation.state.AlgorithmUsage;
import grapevine.simulation.state.Rows;
import java.lang.ref.Cleaner;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * A run in progress: advances the clients round by round, and measures them.
 *
 * @param <S> the algorithm's state
 */
public final class Simulation<S extends Record & Algorithm.State> extends RunDetails implements AutoCloseable {
    private static final Cleaner CLEANER = Cleaner.create();
    private static final int MOST_SILENT = 1000, LONGEST_PAUSE = 10_000; // rounds

    private final Plan chosen;
    private final RunPlan plan;
    private final NDManager base;
    private final Cleaner.Cleanable cleanable;
    private final Execution<S> execution;
    private final Draws draws;
    private final MemoryCheck memory;
    private final Set<String> checkedNames = new HashSet<>();
    private final MetricValues metricValues = new MetricValues();
    private final Map<String, Boolean> testing = new HashMap<>(); // whether a metric counts as testing
    private AppendOnlyList<Measurement> history = new AppendOnlyList<>();
    private Measurement latest;
    private Measurement full; // the same on the whole test set; null until it is asked for
    private boolean open = true;
    private double seconds;
    private double testingSeconds, otherSeconds; // since it was created
    private int loggedSince; // the round

    private Simulation(Plan chosen, Algorithm<S> algorithm, float[] initialModel, boolean rounds) {
        this.chosen = chosen;
        plan = ProtocolRounds.started(chosen.forRun());
        base = Engines.manager(plan.engine());
        cleanable = CLEANER.register(this, new Freeing(base, chosen.ownsTask() ? plan.task() : null));
        try {
            if (rounds) PrivacyRules.checkRounds(plan);
            memory = new MemoryCheck(plan, base, rounds);
        } catch (RuntimeException refused) {
            cleanable.clean();
            throw refused;
        }
        execution = !plan.pairwise()
                ? new SynchronousRounds<>(plan, algorithm, base, initialModel)
                : new PairwiseRounds<>(plan, algorithm, base, initialModel);
        draws = new Draws(chosen.observation().draws(), base);
        checkMetrics();
        memory.allocated(execution);
    }

    void checkMetrics() {
        Snapshot start = new Snapshots<>(execution).of(List.of());
        chosen.observation().metric().forEach(metric -> metric.check(start));
    }

    /** Frees the memory of a run when it is closed or garbage collected. */
    private record Freeing(NDManager base, Task task) implements Runnable {
        @Override
        public void run() {
            base.close();
            if (task != null) task.close();
        }
    }

    /** A run of the plan, before its first round. */
    public static Simulation<?> of(Plan plan) {
        return of(plan, null);
    }

    /** The same with all clients at this model of d numbers; null: at the task's own start. */
    public static Simulation<?> of(Plan plan, float[] initialModel) {
        return start(plan, plan.algorithm(), initialModel, false);
    }

    /** The same, but it is refused now, before anything is allocated, if a round of it cannot fit into memory. */
    public static Simulation<?> forRounds(Plan plan, float[] initialModel) {
        return start(plan, plan.algorithm(), initialModel, true);
    }

    private static <S extends Record & Algorithm.State> Simulation<S> start(
            Plan plan, Algorithm<S> algorithm, float[] initialModel, boolean rounds) {
        try {
            return new Simulation<>(plan, algorithm, initialModel, rounds);
        } catch (UnsupportedOperationException missing) {
            throw MissingOperations.explained(missing);
        }
    }

    /**
     * Does up to {@code rounds} more rounds, or fewer if the thread is interrupted, which it then remains.
     *
     * @param afterRound gets the number of rounds done
     */
    public void run(int rounds, IntConsumer afterRound) {
        run(rounds, Long.MAX_VALUE, afterRound);
    }

    /** The same, but stops before a round after which all clients together would have sent more than these bytes. */
    public void run(int rounds, long bytes, IntConsumer afterRound) {
        long end = (long) execution.round() + rounds;
        run(() -> execution.round() < end, bytes, afterRound);
    }

    /**
     * Runs until this virtual time, and finishes the round in which it is reached.
     *
     * @param afterRound gets the number of rounds done
     */
    public void until(double time, IntConsumer afterRound) {
        IntSupplier timeless =
                roundsWithoutGrowth(execution::time, () -> execution.trace().waitsForWork(execution.round() - 1));
        try {
            run(
                    () -> {
                        if (timeless.getAsInt() >= LONGEST_PAUSE)
                            throw new IllegalStateException("until(time) needs rounds that take time, got "
                                    + LONGEST_PAUSE + " without a client or link at work; run(rounds) ends by itself");
                        return Thresholds.below(execution.time(), time)
                                && !execution.trace().stopsAt(execution.round(), execution.time());
                    },
                    Long.MAX_VALUE,
                    afterRound);
        } catch (TraceLimits.EndOfTraceException ended) {
            execution.trace().warnIfEndsBefore(time);
        }
    }

    /**
     * Runs as long as all clients together have sent at most this many bytes since the first round.
     *
     * @param afterRound gets the number of rounds done
     * @throws IllegalStateException if the clients send nothing, or fall silent; the rounds so far are kept
     */
    public void untilBytes(long bytes, IntConsumer afterRound) {
        IntSupplier silent = roundsWithoutGrowth(() -> (double) execution.traffic().bytes, this::inTemporaryOutage);
        // An asynchronous round is an event of only one or two clients.
        long events = plan.timing().clocks() == null ? 1 : plan.clients();
        run(
                () -> {
                    long most = Math.min(
                            Integer.MAX_VALUE, events * (execution.traffic().bytes == 0 ? MOST_SILENT : LONGEST_PAUSE));
                    if (silent.getAsInt() >= most)
                        throw new IllegalStateException("untilBytes(bytes) needs clients that send something, got "
                                + most + " rounds without a message; the run keeps its rounds, so call"
                                + " untilBytes(bytes) again to wait longer, or run(rounds)");
                    return true;
                },
                bytes,
                afterRound);
    }

    /** Whether the last round lay in a network partition that ends, or in a pause of the trace. */
    private boolean inTemporaryOutage() {
        double now = plan.timing().clocks() == null ? execution.round() - 1 : execution.time();
        return execution.trace().waitsForLink(now)
                || plan.mixing().availability().split().stream()
                        .anyMatch(split -> split.from() <= now && now < split.to() && split.to() < Integer.MAX_VALUE);
    }

    /** Counts the rounds since an amount last grew or was excused, if it is asked after each round. */
    private IntSupplier roundsWithoutGrowth(DoubleSupplier amount, BooleanSupplier excused) {
        double[] last = {amount.getAsDouble()};
        int[] since = {execution.round()};
        return () -> {
            if (amount.getAsDouble() > last[0] || excused.getAsBoolean()) since[0] = execution.round();
            last[0] = amount.getAsDouble();
            return execution.round() - since[0];
        };
    }

    /**
     * Does up to {@code rounds} more rounds, and stops when a measurement satisfies a condition. It gets the current
     * one, each that is due, and the last. Returns whether it was satisfied.
     */
    public boolean until(Predicate<Measurement> stops, int rounds, IntConsumer afterRound) {
        int start = execution.round();
        long end = (long) start + rounds;
        boolean[] stopped = {false};
        run(
                () -> {
                    boolean looks = execution.round() == start || execution.round() == end || measured();
                    stopped[0] = looks && stops.test(latest());
                    return !stopped[0] && execution.round() < end;
                },
                Long.MAX_VALUE,
                afterRound);
        return stopped[0];
    }

    private void run(BooleanSupplier more, long budget, IntConsumer afterRound) {
        requireOpen();
        try {
            alone(() -> rounds(more, budget, afterRound));
        } catch (RuntimeException | Error e) {
            requireInterrupt(e);
        }
    }

    /** Gives tensor operations several threads only if models are large. */
    private void alone(Runnable work) {
        Parallel.alone(plan.engine(), execution.state().models().size(), work);
    }

    private void rounds(BooleanSupplier more, long budget, IntConsumer afterRound) {
        measureWhenDue();
        while (more.getAsBoolean() && step(budget)) {
            measureWhenDue();
            afterRound.accept(execution.round());
        }
    }

    /** Accepts an exception on an interrupted thread as an early end; throws all others again. */
    private static void requireInterrupt(Throwable thrown) {
        boolean interrupted = thrown instanceof CancellationException
                || Thread.currentThread().isInterrupted();
        if (!interrupted && thrown instanceof Error error) throw error;
        if (!interrupted) throw MissingOperations.explained((RuntimeException) thrown);
        Thread.currentThread().interrupt();
    }

    /** Does one round; if the thread is interrupted before its end, changes nothing and returns false. */
    private boolean step(long budget) {
        PrivacyRules.checkRounds(plan);
        memory.beforeRound(execution);
        long start = System.nanoTime();
        boolean whole = false;
        try {
            whole = execution.advance(budget);
            if (whole) {
                execution.trace().warnIfEndsAt(execution.round() - 1);
                draws.look(execution.round(), execution.state().models());
                latest = null;
            }
        } catch (RuntimeException | Error e) {
            requireInterrupt(e);
        }
        double taken = (System.nanoTime() - start) * 1e-9;
        seconds += taken;
        otherSeconds += taken;
        return whole;
    }

    private void measureWhenDue() {
        if (chosen.observation().due(execution.round()) && !measured()) history.add(latest());
    }

    @Override
    protected Execution<S> execution() {
        return execution;
    }

    /** The execution was changed from outside. */
    void changed() {
        latest = null;
    }

    /** The execution has got the state of real peers, whose rounds have taken so many seconds. */
    void observed(double total) {
        seconds = total;
        latest = null;
        draws.look(execution.round(), execution.state().models());
        measureWhenDue();
    }

    private boolean measured() {
        return history.last() != null && history.last().round() == execution.round();
    }

    /** The current measurement, on the sample of the test set if there is one. */
    public Measurement latest() {
        requireOpen();
        if (latest != null) return latest;
        full = null;
        try {
            int sample = TestSample.use(plan.task(), true);
            Map<String, double[]> values = measureAll(true);
            if (sample > 0) values.put(TestSample.SIZE, new double[] {sample});
            latest = measurement(values);
        } finally {
            TestSample.use(plan.task(), false);
        }
        return latest;
    }

    /** The current measurement on the whole test set. */
    public Measurement latestFull() {
        if (!TestSample.usedIn(latest())) return latest;
        if (full == null) full = measurement(measureAll(false));
        return full;
    }

    /** The time that testing for the history has taken since the simulation was created. */
    public double testingSeconds() {
        return testingSeconds;
    }

    /** The same for its rounds and its other metrics. */
    public double otherSeconds() {
        return otherSeconds;
    }

    private Measurement measurement(Map<String, double[]> values) {
        if (checkedNames.addAll(values.keySet())) ColumnNames.checkMetrics(values);
        CrashedClients crashed = crashed();
        return new Measurement(
                execution.round(),
                execution.traffic().messages,
                execution.traffic().bytes,
                seconds,
                execution.time(),
                values,
                crashed == null ? null : Survivors.locate(plan.honest(), crashed, values, metricValues.notPerClient()));
    }

    /** Null if no honest client has crashed. A fork's availability holds only once it has done a round. */
    private CrashedClients crashed() {
        return atFork(execution.round()) && measured()
                ? history.last().crashed()
                : Survivors.crashed(plan, execution.round(), execution.time());
    }

    private boolean atFork(int round) {
        return chosen.subject().changes().stream().anyMatch(change -> change.round() == round);
    }

    /** Whether a measurement since the last fork does not say who had crashed, although somebody had, and so counts these too. */
    public boolean outdated(Measurement row) {
        return row.crashed() == null
                && !atFork(row.round())
                && Survivors.crashed(plan, row.round(), row.time()) != null;
    }

    /** What the run has spent; empty unless it promises privacy. */
    public Optional<PrivacyLedger> privacy() {
        return execution.ledger();
    }

    private Map<String, double[]> measureAll(boolean timed) {
        Map<String, double[]> values = measure(chosen.observation().metric(), timed);
        execution.ledger().ifPresent(spent -> values.putAll(measure(List.of(spent), timed)));
        if (plan.mixing().graphs() instanceof ProtocolRounds protocol)
            values.putAll(protocol.measure(execution.round(), execution.traffic().bytes));
        execution.clock().measure(execution.round()).forEach(values::putIfAbsent);
        return values;
    }

    /** Measures one metric now, without adding it to the history. */
    @Override
    public Map<String, double[]> measure(Metric metric) {
        requireOpen();
        return measure(List.of(metric), false);
    }

    private Snapshot snapshot() {
        Snapshot honest = new Snapshots<>(execution).of(draws.all());
        CrashedClients crashed = crashed();
        if (crashed == null || crashed.clients().isEmpty()) return honest;
        return honest.withSurvivors(
                new Snapshots<>(execution).of(draws.all(), Survivors.among(plan.honest(), crashed)));
    }

    private Map<String, double[]> measure(List<Metric> metrics, boolean timed) {
        Map<String, double[]> values = new LinkedHashMap<>();
        execution.reading(scope -> {
            draws.lend(scope);
            try {
                Snapshot snapshot = snapshot();
                new Snapshots<>(execution).poolStatistics(snapshot.survivors());
                metrics.forEach(metric -> metric.check(snapshot));
                alone(() -> metrics.forEach(metric -> {
                    long start = System.nanoTime();
                    Map<String, double[]> measured = metricValues.measure(metric, snapshot);
                    values.putAll(measured);
                    if (timed) count((System.nanoTime() - start) * 1e-9, measured.keySet());
                }));
            } finally {
                draws.takeBack();
            }
        });
        return values;
    }

    private void count(double taken, Set<String> metrics) {
        if (metrics.stream().anyMatch(name -> testing.computeIfAbsent(name, MetricTable::isTestScore)))
            testingSeconds += taken;
        else otherSeconds += taken;
    }

    /** The measurements that were due, without a new one. */
    public History recorded() {
        return new History(history.copy(), chosen.subject());
    }

    /** All measurements that were due, and a current one. */
    public History history() {
        return measured() ? recorded() : new History(history.copyWith(latest()), chosen.subject());
    }

    /** The models of each round that is kept as a draw, the oldest first, shape (draws, n, d). */
    public double[][][] draws() {
        requireOpen();
        return draws.all().stream().map(Simulation::rows).toArray(double[][][]::new);
    }

    /** X, shape (n, d), as numbers. */
    public double[][] models() {
        requireOpen();
        Rows.requireOnHeap(
                "models()", execution.state().models(), "model(client) gives one client's, and model() the mean");
        try (NDManager scope = base.newSubManager()) {
            return rows(Rows.view(execution.state().models(), scope));
        }
    }

    /** The rows of an array that is computed from the honest clients, as numbers. */
    public double[][] models(Function<Snapshot, NDArray> array) {
        return read(honest -> rows(array.apply(honest)));
    }

    /** The mean model of the honest clients that have not crashed, d numbers. */
    public float[] meanModel() {
        return copy(Snapshot::meanModel);
    }

    /** The model that a client uses itself, d numbers. */
    public float[] model(int client) {
        if (client < 0 || client >= plan.clients())
            throw new IllegalArgumentException(
                    "model(client) needs a client in 0 .. " + (plan.clients() - 1) + ", got " + client);
        return copy(honest -> personalModel(client));
    }

    /** Copies an array to the heap during a measurement, which frees all that was made for it. */
    private float[] copy(Function<Snapshot, NDArray> array) {
        return read(
                honest -> array.apply(honest).toType(DataType.FLOAT32, false).toFloatArray());
    }

    private static double[][] rows(NDArray X) {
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
    public <T> T state(Function<Map<String, Object>, T> look) {
        requireOpen();
        Map<String, Object> parts = Records.components(execution.state());
        if (execution.buffers().save() != null)
            parts.put("optimizerBuffers", execution.buffers().save());
        try (NDManager scope = base.newSubManager()) {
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

    /** From the next round on, keeps copies of the messages of the last round. */
    public void logMessages() {
        requireOpen();
        if (execution.log().isPresent()) return;
        execution.logMessages();
        loggedSince = execution.round();
    }

    /** What a client received in the last round; empty if its messages were not {@linkplain #logMessages logged}. */
    public Optional<List<ReceivedMessage>> received(int client) {
        requireOpen();
        return execution.log().filter(log -> execution.round() > loggedSince).map(log -> log.to(client));
    }

    /**
     * The positions, among a client's training examples, of those behind each gradient that it took in the last round; none
     * unless that round was {@linkplain #logMessages logged}.
     */
    public List<int[]> batches(int client) {
        requireOpen();
        return execution.log().map(log -> log.batchesOf(client)).orElse(List.of());
    }

    /** Whether each client took part in the last round of a synchronous run; before the first, none did. */
    public boolean[] participated() {
        if (execution.round() == 0) return new boolean[plan.clients()];
        RoundOutcome last = RoundOutcome.of(plan, execution.round() - 1);
        return Rows.mask(plan.clients(), last::present);
    }

    /** What the algorithm has used of the rounds since this simulation was created, which the toolkit needs for its warnings. */
    public AlgorithmUsage usage() {
        requireOpen();
        return execution.usage().usage();
    }

    public Task task() {
        return plan.task();
    }

    /** The number of rounds done. */
    public int round() {
        return execution.round();
    }

    /** The gradients that algorithms asked for, one per example, since the simulation was created; it is not saved. */
    public long gradients() {
        return execution.gradients();
    }

    /** Everything that the rest of the run depends on; must be written before the run continues. */
    public CheckpointWriter checkpoint(JsonElement experiment) {
        requireOpen();
        RunState<S> state = execution.save(draws.all());
        return new CheckpointWriter(
                experiment,
                execution.round(),
                execution.traffic().messages,
                execution.traffic().bytes,
                seconds,
                history.copy(),
                state);
    }

    /** Rejects now what could never be saved. */
    public void requireSavable(String call) {
        CheckpointWriter.requireSavable(call, execution.state());
    }

    private int mostDraws() {
        return chosen.observation().draws() == null
                ? 0
                : chosen.observation().draws().most();
    }

    /** Continues from a saved run; rejects one that does not fit, without changing anything. */
    public void restore(Checkpoint saved) {
        requireOpen();
        memory.beforeRestoring();
        try (NDManager scope = base.newSubManager()) {
            RunState<S> there = saved.state(execution.state(), mostDraws(), scope);
            execution.restore(saved, there);
            draws.restore(there.draws());
        }
        PrivacyRules.warnOfRounds(plan);
        goOnAfter(saved.seconds(), saved.history());
    }

    private void goOnAfter(double taken, List<Measurement> rows) {
        seconds = taken;
        history = new AppendOnlyList<>();
        rows.forEach(history::add);
        latest = null;
        loggedSince = execution.round();
    }

    /**
     * Tells a run what came before its forks; call it before {@link #restore} or {@link #continueFrom}.
     *
     * @param networks of each round before the last fork; null for later rounds
     * @param algorithmStart the round at which a fork last started the algorithm anew, or 0
     */
    public void forked(IntFunction<NetworkSettings> networks, int algorithmStart) {
        execution.forked(round -> Optional.ofNullable(networks.apply(round))
                .map(network -> network.forRun(plan.mixing().timeline())));
        execution.startAlgorithmAt(algorithmStart);
    }

    /** The round at which a fork last started the algorithm anew, or 0. */
    public int algorithmStart() {
        return execution.algorithmStart();
    }

    /**
     * Goes on from where another run of the same clients, task and kind of rounds is, which stays as it is. Returns a
     * sentence for each thing that could not be carried over.
     */
    public List<String> continueFrom(Simulation<?> other) {
        requireOpen();
        other.requireOpen();
        memory.beforeRestoring();
        List<String> notes = Handover.of(other.execution, execution);
        if (!draws.continueFrom(other.draws, execution.round()))
            notes.add("The draws of earlier rounds are missing, as far as the first run has not kept them.");
        goOnAfter(other.seconds, other.history.copy());
        return notes;
    }

    /** Ends the history with the current measurement of another run, and this run's metrics that the other lacks. */
    public void markFork(Simulation<?> other) {
        Measurement theirs =
                other.measured() && !other.outdated(other.history.last()) ? other.history.last() : other.latest();
        endHistoryWith(theirs); // which says who has crashed
        Map<String, double[]> values = new LinkedHashMap<>(theirs.values());
        latest().values().forEach(values::putIfAbsent);
        Measurement both = Records.with(theirs, "values", values);
        if (theirs.crashed() != null && latest().crashed() != null) {
            Map<String, List<Integer>> positions =
                    new LinkedHashMap<>(latest().crashed().positions());
            positions.keySet().removeAll(theirs.values().keySet());
            positions.putAll(theirs.crashed().positions());
            both = Records.with(both, "crashed", theirs.crashed().at(positions));
        }
        endHistoryWith(both);
    }

    private void endHistoryWith(Measurement now) {
        List<Measurement> rows = history.copy();
        history = new AppendOnlyList<>();
        rows.stream().filter(row -> row.round() < execution.round()).forEach(history::add);
        history.add(now);
    }

    /** Frees the native memory of the run now, instead of when it is garbage collected. */
    @Override
    public void close() {
        open = false;
        memory.close();
        cleanable.clean();
    }

    private void requireOpen() {
        if (!open)
            throw new IllegalStateException(
                    "a run needs to be open, got one that was closed; make it again with experiment.run(rounds)");
    }
}
