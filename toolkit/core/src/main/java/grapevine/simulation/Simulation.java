package grapevine.simulation;

import ai.djl.ndarray.NDManager;
import com.google.gson.JsonElement;
import grapevine.checkpoint.Checkpoint;
import grapevine.checkpoint.CheckpointWriter;
import grapevine.checkpoint.RunState;
import grapevine.core.Algorithm;
import grapevine.core.Engines;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.Subject;
import grapevine.core.Task;
import grapevine.core.measures.Thresholds;
import grapevine.core.traits.ReceivedMessage;
import grapevine.simulation.local.PrivacyRules;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.rounds.Draws;
import grapevine.simulation.rounds.Execution;
import grapevine.simulation.rounds.Handover;
import grapevine.simulation.rounds.MemoryCheck;
import grapevine.simulation.rounds.MetricNames;
import grapevine.simulation.rounds.MissingOperations;
import grapevine.simulation.rounds.PairwiseRounds;
import grapevine.simulation.rounds.PendingRound;
import grapevine.simulation.rounds.ProtocolRounds;
import grapevine.simulation.rounds.RunDetails;
import grapevine.simulation.rounds.Snapshots;
import grapevine.simulation.rounds.SynchronousRounds;
import grapevine.simulation.rounds.TraceLimits;
import java.lang.ref.Cleaner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A run in progress. {@code runRound} shows the whole of a round.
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
    private final Measurements measurements;
    private boolean open = true;
    private int loggedSince; // the round
    private Set<String> resettable = Set.of(); // see acceptOtherShapes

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
        measurements = new Measurements(chosen, execution, draws);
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
                    boolean looks = execution.round() == start || execution.round() == end || measurements.hasCurrent();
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
            execution.alone(() -> {
                measurements.recordIfDue();
                while (more.getAsBoolean() && runRound(budget)) afterRound.accept(execution.round());
            });
        } catch (RuntimeException | Error e) {
            requireInterrupt(e);
        }
    }

    /**
     * Does one round, of all clients or of the pair whose exchange ends next. If a step fails or the thread is interrupted,
     * the round is taken back.
     *
     * @param budget the bytes that all clients together may have sent after it
     * @return false if the round was taken back, since it would exceed the budget
     */
    private boolean runRound(long budget) {
        PrivacyRules.checkRounds(plan);
        memory.beforeRound(execution);
        long start = System.nanoTime();

        // 1. Decide who takes part.
        try (PendingRound round = execution.nextRound()) {
            // 2. Run the algorithm's steps: gradients and messages.
            round.runSteps();

            // 3. Check the new state, and the options against what the algorithm has used.
            round.check();

            // 4. Commit the round, or take it back.
            if (round.bytes() > budget - execution.traffic().bytes) {
                round.postpone();
                return false;
            }
            round.commit();

            // 5. Count its messages, bytes and time.
            round.count();
        } finally {
            measurements.countRound(System.nanoTime() - start);
        }
        execution.trace().warnIfEndsAt(execution.round() - 1);

        // 6. Measure the clients, if that is due.
        measurements.afterRound();
        return true;
    }

    /** Accepts an exception on an interrupted thread as an early end; throws all others again. */
    private static void requireInterrupt(Throwable thrown) {
        boolean interrupted = thrown instanceof CancellationException
                || Thread.currentThread().isInterrupted();
        if (!interrupted && thrown instanceof Error error) throw error;
        if (!interrupted) throw MissingOperations.explained((RuntimeException) thrown);
        Thread.currentThread().interrupt();
    }

    @Override
    protected Execution<S> execution() {
        return execution;
    }

    /** The execution was changed from outside. */
    void changed() {
        measurements.forgetLatest();
    }

    /** The execution has got the state of real peers, whose rounds have taken so many seconds. */
    void observed(double total) {
        measurements.seconds = total;
        measurements.afterRound();
    }

    /** The current measurement, on the sample of the test set if there is one. */
    public Measurement latest() {
        requireOpen();
        return measurements.latest();
    }

    /** The current measurement, without any sample. Clients that all have one model may have fewer numbers. */
    public Measurement latestFull() {
        requireOpen();
        return measurements.latestFull();
    }

    /** As {@link #latestFull}, but always with a number for each honest client. */
    public Measurement latestOfEveryClient() {
        requireOpen();
        return measurements.latestOfEveryClient();
    }

    /** Refuses these metrics if a name of theirs is taken, as soon as they have been measured. */
    public void checkNamesOf(Predicate<Metric> metrics) {
        measurements.names.check(metrics);
    }

    /** The measurements that were due, without a new one. */
    public History recorded() {
        return measurements.recorded();
    }

    /** All measurements that were due, and a current one. */
    public History history() {
        if (!measurements.hasCurrent()) requireOpen();
        return measurements.history();
    }

    /** Whether a measurement since the last fork does not say who had crashed, although somebody had, and so counts these too. */
    public boolean outdated(Measurement row) {
        return measurements.outdated(row);
    }

    /** Measures one metric now, without adding it to the history. */
    @Override
    public Map<String, double[]> measure(Metric metric) {
        requireOpen();
        return measurements.measure(List.of(metric), Measurements.Purpose.VIEW);
    }

    /** As {@link #measure}, but never on a sample of the clients. */
    public Map<String, double[]> measureEveryClient(Metric metric) {
        requireOpen();
        Map<String, double[]> values = measurements.measure(List.of(metric), Measurements.Purpose.FINAL);
        MetricNames.checkOnce(metric, values.keySet());
        return values;
    }

    /** The models of each round that is kept as a draw, the oldest first, shape (draws, n, d). */
    public double[][][] draws() {
        requireOpen();
        return draws.all().stream().map(RunDetails::rows).toArray(double[][][]::new);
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

    /** Everything that the rest of the run depends on; must be written before the run continues. */
    public CheckpointWriter checkpoint(JsonElement experiment) {
        requireOpen();
        RunState<S> state = execution.save(draws.all());
        return new CheckpointWriter(
                experiment,
                execution.round(),
                execution.traffic().messages,
                execution.traffic().bytes,
                measurements.seconds,
                measurements.rows(),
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
            RunState<S> there = saved.state(execution.state(), resettable, mostDraws(), scope);
            execution.restore(saved, there);
            draws.restore(there.draws());
        }
        PrivacyRules.warnOfRounds(plan);
        measurements.restore(saved.history(), saved.seconds());
        loggedSince = execution.round();
    }

    /** From now on, {@link #restore} leaves the optimizer's buffers at zero if the saved ones have another size. */
    public void acceptOtherBuffers() {
        execution.buffers().acceptOtherSize();
    }

    /** From now on, {@link #restore} leaves all these arrays of the state as they are if a saved one has another shape. */
    public void acceptOtherShapes(Set<String> arrays) {
        resettable = arrays;
    }

    /** Shows the history and the arrays of a saved run of another experiment instead of its own; freeze it afterwards. */
    public void restoreToRead(Checkpoint saved, Subject subject) {
        Checkpoint.Contents contents = saved.contents(plan.clients(), base);
        execution.replace(execution.state(), saved.round());
        storedState = Optional.of(contents.components());
        draws.restore(contents.draws());
        measurements.restore(saved.history(), saved.seconds());
        measurements.subject = subject;
    }

    /**
     * From now on, it keeps its state and its history, and {@link #requireUnfrozen} and all measurements throw.
     *
     * @param refusal gives the message for what is refused
     */
    public void freeze(UnaryOperator<String> refusal) {
        measurements.freeze(refusal);
    }

    /** Computes a value as if the simulation were not frozen; the caller knows that the change does not affect it. */
    public <T> T unfrozen(Supplier<T> value) {
        return measurements.unfrozen(value);
    }

    /** Rejects a call if the simulation is {@linkplain #freeze frozen}. */
    public void requireUnfrozen(String call) {
        measurements.requireUnfrozen(call);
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

    /** Whether a fork has removed a client whose share is still in the algorithm's state. */
    public boolean lostClient() {
        return plan.mixing().removed().stream()
                .anyMatch(client -> execution.network(algorithmStart()).mixing().has(client));
    }

    /**
     * Goes on from where another run of the same clients, task and kind of rounds is, which stays as it is. Returns
     * sentences on what could not be carried over.
     */
    public List<String> continueFrom(Simulation<?> other) {
        requireOpen();
        other.requireOpen();
        memory.beforeRestoring();
        List<String> notes = new ArrayList<>(), lost = new ArrayList<>();
        Handover.of(other.execution, execution, lost::add).ifPresent(notes::add);
        if (!draws.continueFrom(other.draws, execution.round())) lost.add("the draws that the first run has not kept");
        if (!lost.isEmpty()) notes.add("The fork goes on without " + String.join("; ", lost) + ".");
        measurements.restore(other.measurements.rows(), other.measurements.seconds);
        loggedSince = execution.round();
        return notes;
    }

    /** Ends the history with the current measurement of another run, and this run's metrics that the other lacks. */
    public void markFork(Simulation<?> other) {
        requireOpen();
        other.requireOpen();
        measurements.markFork(other.measurements);
    }

    /** Frees the native memory of the run now, instead of when it is garbage collected. */
    @Override
    public void close() {
        open = false;
        memory.close();
        cleanable.clean();
    }

    @Override
    protected void requireOpen() {
        if (!open)
            throw new IllegalStateException(
                    "a run needs to be open, got one that was closed; make it again with experiment.run(rounds)");
    }
}
