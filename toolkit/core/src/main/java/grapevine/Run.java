package grapevine;

import static grapevine.base.Records.require;

import grapevine.base.UserNotes;
import grapevine.base.files.FileLabels;
import grapevine.base.files.FileNames;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.Drawable;
import grapevine.charts.Live;
import grapevine.charts.Pictures;
import grapevine.charts.Tables;
import grapevine.charts.Trajectories;
import grapevine.charts.card.CardPart;
import grapevine.charts.figure.MissingSeeds;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Messages.Message;
import grapevine.core.Metric;
import grapevine.core.StoppingRule;
import grapevine.core.arrays.NotFinite;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import grapevine.core.text.RoundText;
import grapevine.inference.TrainedModel;
import grapevine.lab.cards.RoundCard;
import grapevine.lab.leakage.CuriousReceiver;
import grapevine.lab.paths.PathsChart;
import grapevine.lab.report.ThinnedHistory;
import grapevine.lab.running.ClientTable;
import grapevine.lab.running.RunTables;
import grapevine.lab.running.RunViews;
import grapevine.lab.running.Runner;
import grapevine.lab.running.TargetSearch;
import grapevine.lab.running.TestingHint;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.ClientSample;
import grapevine.lab.setup.ExperimentMetrics;
import grapevine.lab.setup.FileContents;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.Checkpointer;
import grapevine.lab.store.RunLimit;
import grapevine.lab.tensorboard.RunEvents;
import grapevine.lab.warnings.UnusedExamples;
import grapevine.lab.warnings.WarningLog;
import grapevine.machine.gpu.Devices;
import grapevine.metrics.ClassificationReport;
import grapevine.privacy.CuriousClient;
import grapevine.simulation.Simulation;
import grapevine.simulation.local.PrivacyLedger;
import grapevine.tasks.models.ModelTask;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tech.tablesaw.api.Table;

/**
 * A run of an experiment, which can be continued, forked, charted, saved and resumed.
 *
 * <pre>{@code
 *   var run = Experiment.ring(8).dirichlet(0.1).klAdam().run(50);
 *   run.run(50);                         // goes on to round 100
 *   run.chart("consensusDistance");
 *   run.save("ring.run");
 *   var slower = run.fork(e -> e.learningRate(0.003));
 *   run.compare(slower).run(50);         // both go on, in one chart
 * }</pre>
 *
 * <p>After an interrupt or a failure, the run is as it was after its last complete round, and {@code run(rounds)}
 * continues from there. {@link #failed()} returns the last run that failed. A run whose loss explodes, or that ends no
 * better than a constant answer, prints a warning.
 */
public final class Run implements AutoCloseable, Drawable {
    private static final AtomicReference<Run> FAILED = new AtomicReference<>();

    private final Experiment experiment;
    private final Runner runner;
    private final Simulation<?> loop;
    private final RunViews views;
    private final Set<String> notes = new HashSet<>(); // that were printed
    final RunEvents events;
    private Live lastShown = Live.open("", 0); // at first it shows nothing, and only tells where this was made

    private Run(Experiment experiment, Runner runner) {
        this.experiment = experiment;
        this.runner = runner;
        loop = runner.loop;
        views = new RunViews(runner, experiment);
        events = new RunEvents(experiment.tensorBoard, runner);
    }

    private Run(Runner runner) {
        this(Experiment.of(runner.setup), runner);
    }

    /** Creates a run without starting it. After an unexpected failure, {@link #failed()} returns no older run. */
    static Run of(Experiment experiment, boolean rounds) {
        return of(experiment, Lineage.NONE, rounds);
    }

    /** Creates a run whose lineage has no forks, but may name its noise. */
    static Run of(Experiment experiment, Lineage lineage, boolean rounds) {
        try {
            Setup setup = experiment.setup();

            return new Run(experiment, new Runner(setup, lineage, setup.initialModel(), rounds));
        } catch (IllegalArgumentException refused) {
            throw refused;
        } catch (RuntimeException | Error lost) {
            FAILED.set(null);
            throw lost;
        }
    }

    /**
     * Runs this many more rounds, >= 0, and shows progress; an interrupt stops it after the last complete round.
     *
     * <p>A cell shows one line and one chart for a run, however often it continues it, while a Java program prints a
     * line for each call. If you continue a long run for a few rounds, that chart has 1,000 of its measurements, and
     * {@code chart()} has all. If testing takes most of the time, the line says so.
     */
    public synchronized Run run(int rounds) {
        Arguments.requireRounds(rounds);
        int end = (int) Math.min(Integer.MAX_VALUE, (long) loop.round() + rounds);
        return shown(Live.start("", loop.round(), end), end, progress -> run(rounds, progress));
    }

    /** Runs until this virtual time, >= 0, and finishes the round in which it is reached. */
    public synchronized Run until(double time) {
        Arguments.requireTime(time);
        return shown(Live.open("", loop.round()), 0, progress -> until(time, progress));
    }

    /**
     * Runs as long as all clients together have sent at most this many bytes since the first round, >= 0: for
     * comparisons at equal cost. It never sends more.
     *
     * <p>It ends with an error after 10,000 rounds in a row without a message, or after 1,000 if the run has never sent
     * one. An asynchronous run gets that many events for each client. Rounds during a temporary split or a pause in a
     * trace do not count.
     */
    public synchronized Run untilBytes(double bytes) {
        Arguments.requireBytes(bytes);
        return shown(Live.open("", loop.round()), 0, progress -> untilBytes(bytes, progress));
    }

    /**
     * Runs until a rule stops it: {@code new MetricAbove("accuracy", 0.9)}, {@code new MetricBelow("loss", 0.3)} or
     * {@code new EarlyStopping(50)}. It says where it ended, also if that was at the rule's most rounds.
     *
     * @throws IllegalArgumentException if the run does not measure the rule's metric
     */
    public synchronized Run until(StoppingRule rule) {
        watch(rule);
        boolean[] stopped = {false};
        shown(Live.open("", loop.round()), 0, progress -> stopped[0] = until(rule, progress));
        if (!Thread.currentThread().isInterrupted()) reportStop("", stopped[0]);
        return this;
    }

    synchronized void watch(StoppingRule rule) {
        runner.stopping.watch(Arguments.required("until", rule));
    }

    /** Runs until the rule that is watched stops it, and returns whether it did. */
    synchronized boolean until(StoppingRule rule, IntConsumer afterRound) {
        boolean[] stopped = {false};
        running(
                RunLimit.ofRule(rule.maxRounds(), runner.stopping::reaches),
                afterRound,
                (left, told) -> stopped[0] = runner.stopping.run(left, told));
        return stopped[0];
    }

    synchronized void reportStop(String label, boolean stopped) {
        runner.stopping.report(label, stopped);
    }

    /**
     * A copy of the run as it was at its best measurement since the last fork, by the rule of {@code until(new
     * EarlyStopping(patience))}. Its {@link #model()} is the best model. If that round was done outside such a call, the
     * run is repeated up to it.
     *
     * <p>It is also repeated if the best round lies before the checkpoint from which it went on. After {@code resume}
     * or a fork, call {@code until} first, since only that looks for the best round.
     */
    public synchronized Run best() {
        return new Run(runner.best());
    }

    /**
     * A new run that goes on from this round under a changed experiment, such as {@code e -> e.learningRate(0.03)}. This
     * run stays as it is, and {@code fork(e -> e)} goes on as it would, bit for bit.
     *
     * <p>Anything may change but the number of clients, their data and model, the seed, the engine, the test sample, and whether rounds
     * are asynchronous. Another algorithm keeps the models and starts with a new state. Schedules and availability count
     * their rounds from the start of the first run. The fork does not write to this run's {@code checkpointEvery} file.
     *
     * <p>The rarer cases are:
     *
     * <ul>
     *   <li>A hyperparameter that changes the shape of an array starts the state anew. Another algorithm also counts
     *       its {@code local().t()} from 0.
     *   <li>Messages in transit take a new staleness or delay, and if that is shorter, the oldest are lost. Shares
     *       still arrive in the round for which they were sent.
     *   <li>Messages in transit are lost if an option of the algorithm changes that is not a {@code double}, since it
     *       may decide what is sent. Compression then forgets its errors and copies, and the fork says so.
     *   <li>Under another attack, messages in transit from rounds without an attack arrive as they were sent. The
     *       others get the new attack.
     *   <li>An attack on updates, or compressed uploads, need the earlier messages from which updates are measured. To
     *       find these, the run may be repeated once.
     *   <li>In an asynchronous run, another graph or other clocks abandon the exchanges that have begun.
     *   <li>Another optimizer, or {@code Muon} with other matrices, starts with buffers of zero.
     *   <li>Under {@code ModestProtocol}, the network cannot change.
     * </ul>
     *
     * @throws IllegalArgumentException if the run cannot go on with the change
     */
    public synchronized Run fork(UnaryOperator<Experiment> change) {
        return fork(change, UserNotes::print, System.err::println);
    }

    /** The same, with places for what it has to say. */
    synchronized Run fork(UnaryOperator<Experiment> change, Consumer<String> notes, Consumer<String> warnings) {
        Experiment next = Arguments.required("fork", change).apply(experiment.withSetup(runner.setup.unsaved()));
        require(next != null, "fork(change) needs a change that gives an experiment, got null");
        return new Run(next, runner.fork(next.setup(), this::recorded, notes, warnings));
    }

    /** The entry of a fork in the lineage. Its stored code names no folders, but its printed code does. */
    private Lineage.Fork recorded(Setup after) {
        Lineage.Fork fork = RunFile.fork(runner, after);
        FileLabels.of(fork.code(), FileLabels.withFolders(() -> RunFile.fork(runner, after)
                .code()));
        return fork;
    }

    /** The run of a picture, repeated up to its last fork; one without forks is at its start. */
    static Run atLastFork(Origin.Part stored) {
        if (stored.lineage().isEmpty()) return of(stored.experiment(), stored.rounds() > 0);
        return new Run(
                stored.experiment(), Runner.atLastFork(stored.experiment().setup(), stored.lineage()));
    }

    /**
     * This run and others side by side, such as its forks; charts draw their common past once. The comparison holds the
     * runs themselves, so its {@code run(rounds)} continues them.
     */
    public Comparison compare(Run... others) {
        return Comparison.of(Stream.concat(Stream.of(this), Stream.of(Arguments.required("compare", others)))
                .toArray(Run[]::new));
    }

    /** The log to which it warns of its options. */
    WarningLog optionWarnings() {
        return runner.optionWarnings();
    }

    /** Warns of its options to a log, now and after further rounds. */
    Run warningTo(WarningLog log) {
        runner.warnTo(log);
        return this;
    }

    /** Does the first round if that may refuse an option, so that a comparison does not end with this after long runs. */
    synchronized void checkOptions() {
        Setup setup = runner.setup;
        boolean options =
                setup.consensus() != null || !setup.training().trainWith().isEmpty();
        if (!options || loop.round() > 0 || setup.checkpointEvery() != null) return;
        try {
            loop.run(1, round -> {});
        } catch (IllegalStateException failed) {
            return; // the round was taken back, and fails again in the run's turn, where the others go on
        }
    }

    /** This run, after the warnings about its options are printed. */
    Run announced() {
        runner.warnTo(new WarningLog());
        UnusedExamples.print(Stream.of(runner.setup));
        return this;
    }

    Lineage lineage() {
        return runner.lineage;
    }

    Simulation<?> simulation() {
        return loop;
    }

    /** Does a round without showing it. If that fails, {@link #failed()} stays the run that it was. */
    synchronized void stepUnnoticed() {
        Run earlier = FAILED.get();
        try {
            run(1, round -> {});
        } finally {
            FAILED.compareAndSet(this, earlier);
        }
    }

    private Run shown(Live live, int end, Consumer<IntConsumer> running) {
        int start = loop.round();
        lastShown = live.continuing(lastShown);
        TestingHint hint = countedIn(new TestingHint());
        Runnable discountSkipped = () -> {
            if (skipped() > 0) live.expect(start + skipped(), end > 0 ? end : RoundText.UNKNOWN);
        };
        String[] note = {""}; // formatting it takes as long as a small round
        int[] noted = {-1}; // the round of its measurement
        try {
            running.accept(done -> {
                discountSkipped.run();
                History recorded = loop.recorded();
                if (recorded.last().round() != noted[0]) note[0] = note(recorded);
                noted[0] = recorded.last().round();
                live.update(done, note[0] + hint.text(), () -> chart(loop.recorded(), end));
            });
        } catch (NotFinite diverged) {
            String where = "; Run.failed() is the run at round " + rounds();
            throw new Divergence(diverged.getMessage() + where, this, diverged);
        } finally {
            discountSkipped.run();
            History newest = ThinnedHistory.after(loop.round() - start, newest());
            if (!newest.rows().isEmpty()) live.finish(loop.round(), note(newest) + hint.text(), () -> chart(newest, 0));
        }
        warning().ifPresent(System.err::println);
        return this;
    }

    boolean hasOwnObjective() {
        return runner.hasOwnObjective();
    }

    synchronized Optional<String> warning() {
        return runner.warning();
    }

    /**
     * The last run that failed, as it was after its last complete round. It may have diverged, run out of memory, or
     * met an error in an algorithm, a task or a metric. It is kept until it is closed or another run fails.
     */
    public static Run failed() {
        Run run = FAILED.get();
        if (run == null)
            throw new IllegalStateException(
                    "Run.failed() needs a run that failed, got none; run(rounds) returns one that succeeds");
        return run;
    }

    History newest() {
        return runner.newest();
    }

    synchronized void run(int rounds, IntConsumer afterRound) {
        running(RunLimit.of(rounds, Job.UNLIMITED), afterRound, loop::run);
    }

    synchronized void run(int rounds, long bytes, IntConsumer afterRound) {
        running(RunLimit.of(rounds, bytes), afterRound, (left, told) -> loop.run(left, bytes, told));
    }

    synchronized void until(double time, IntConsumer afterRound) {
        running(RunLimit.ofTime(time), afterRound, (left, told) -> loop.until(time, told));
    }

    synchronized void untilBytes(double bytes, IntConsumer afterRound) {
        running(
                RunLimit.of(Integer.MAX_VALUE, (long) bytes),
                afterRound,
                (left, told) -> loop.untilBytes((long) bytes, told));
    }

    /** Uses and writes checkpoints, and keeps the run if it fails. */
    private void running(RunLimit limit, IntConsumer afterRound, Checkpointer.Rounds rounds) {
        runner.goingOn();
        try {
            boolean[] first = {true};
            IntConsumer warning = round -> {
                if (first[0]) runner.warnOfOptions(false);
                first[0] = false;
                runner.noteAbsentTime();
                events.afterRound();
                afterRound.accept(round);
            };
            runner.checkpointer.run(limit, () -> RunFile.experiment(runner), warning, rounds);
            runner.warnOfOptions(true);
            events.afterCall();
        } catch (RuntimeException | Error failure) {
            FAILED.set(this);
            events.failed(failure);
            throw failure;
        }
    }

    /** The rounds that the last call took from a checkpoint. */
    int skipped() {
        return runner.checkpointer.skipped();
    }

    synchronized long gradients() {
        return loop.gradients();
    }

    synchronized History recorded() {
        return loop.recorded();
    }

    TestingHint countedIn(TestingHint hint) {
        return hint.including(runner);
    }

    String note(History history) {
        String metric = MetricTable.mainMetric(history.metrics());
        return metric
                + String.format(Locale.ROOT, " %.4g", history.last().mean(metric))
                + TestSample.remark(history.last(), metric)
                + ClientSample.remark(runner.setup, history.last(), metric)
                + deviceNote(List.of(this));
    }

    /** The devices of some runs for a line of progress; empty if it is the CPU and none was chosen. */
    static String deviceNote(Collection<Run> runs) {
        String devices = runs.stream().map(Run::device).distinct().collect(Collectors.joining(", "));
        return devices.equals("cpu") && Devices.chosen().isEmpty() ? "" : " · " + devices;
    }

    /** Where the run computes: {@code cpu}, or a GPU such as {@code gpu:0 (Tesla T4)}; see {@link grapevine.core.Engines#useDevice}. */
    public String device() {
        return runner.device;
    }

    /**
     * How its gradients are computed: {@code computed directly}, the fastest way, or else how, and which layer prevents that.
     *
     * <p>A network is computed directly if it meets all of these conditions:
     *
     * <ul>
     *   <li>Its layers are dense layers on flat inputs, 2-d convolutions without groups and with equal padding on both
     *       sides, group normalisation with its scale and shift, dropout, layers in a row, and branches that are added.
     *   <li>An embedding is the first layer. An LSTM runs in one direction, with the batch first and without dropout,
     *       and one step of its output is taken, as by {@code x.get(":, -1")}.
     *   <li>Its activations are ReLU, leaky ReLU, tanh, sigmoid, GELU or swish. Its other functions reshape, pool
     *       globally by the average, or pool squares of up to 8 x 8 without overlap or padding.
     *   <li>It has up to 16 million parameters, none of them frozen or shared. One example has up to 500,000 numbers in
     *       all layers' outputs, and 130,000 in the overlapping windows of convolutions. Those with a stride of 1, at
     *       least 32 channels in and out, and at least 64 output pixels do not count.
     *   <li>The task is classification, several labels, regression or a variational autoencoder.
     *   <li>The engine is PyTorch on the CPU: Linux for x86 with AVX2 or for ARM, Windows for x86, or macOS on Apple
     *       silicon.
     * </ul>
     *
     * <p>A function is recognised by the operations that it calls, so {@code Activation::relu} will do, but {@code
     * x.maximum(0)} will not. Nor will a subclass of a layer, a lambda that reads its input's shape and has a condition
     * or a loop, or one that uses a variable, an array, another object or random numbers. Such a lambda also rules out
     * the others of its statement or class.
     *
     * <p>A run first compares the direct outputs for two random examples with the engine's, and leaves the network to
     * the engine if they differ. The engine also computes an algorithm's own loss. {@code
     * -Dgrapevine.deviceNeutral=true} switches off this path and the fusion of algebra. The results then agree up to
     * rounding, except that dropout draws other masks in small networks.
     */
    public synchronized String gradientPath() {
        return loop.task() instanceof ModelTask task ? task.gradientPath() : "computed by the task itself";
    }

    private Chart chart(History history, int end) {
        return Curves.growing(Map.of(label(), history), MetricTable.mainMetric(history.metrics()), end);
    }

    private String label() {
        return FileContents.hidden(lineage().isEmpty() ? experiment.toString() : toString(), experiment.setup());
    }

    /** The measurements so far; with {@link Experiment#evaluateOn}, on the sample of the test set. */
    public synchronized History history() {
        return loop.history();
    }

    /**
     * The current mean of a metric over the clients that count, on the whole test set, or the largest {@code epsilon}; {@code history().metrics()} lists
     * the names. It also takes {@code accuracy_min}, {@code spectralGap} or {@code "rounds until accuracy >= 0.8"},
     * for which the run is repeated up to that round unless the experiment has {@code evaluateEvery}.
     */
    public synchronized double value(String metric) {
        double value = valueWithoutNote(metric);
        String sample = TargetCost.of(metric)
                .map(target -> TestSample.words(loop.latest().mean(TestSample.SIZE), target.metric()))
                .orElse("");
        String limits = Stream.concat(Stream.of(sample).filter(words -> !words.isEmpty()), runner.limits(metric))
                .collect(Collectors.joining("; "));
        if (!limits.isEmpty() && notes.add(metric + limits))
            UserNotes.print(metric + " is approximate: " + limits + ".");
        return value;
    }

    synchronized double valueWithoutNote(String metric) {
        History all = runner.historyWith(metric);
        all.require(metric);
        if (metric.equals(TestSample.SIZE)) return loop.latest().mean(metric);
        Measurement full = new ExperimentMetrics(runner.setup).with(loop.latestFull(), metric);
        return (full.values().containsKey(metric) ? full : all.last()).mean(metric);
    }

    /** The history for a chart: with metrics that are derived, such as {@code accuracy_min}, and a note on their precision. */
    synchronized History historyWith(String... metrics) {
        History all = runner.historyWith(metrics);
        return MissingSeeds.with(
                all, Stream.of(metrics).flatMap(runner::limits).distinct().collect(Collectors.joining("; ")));
    }

    /** Finds the rounds of its targets. A claim's run does so although it measures only at its end. */
    TargetSearch findingTargets() {
        runner.findsTargets = true;
        return runner.targets;
    }

    /** Measures a metric once, now, without adding it to the history: one row per client. */
    public synchronized Table measure(Metric metric) {
        return ClientTable.numbered(Tables.measured(loop.measure(Arguments.required("measure", metric))), loop);
    }

    /** The current mean accuracy of the clients' models on all test examples, in [0, 1]. */
    public double accuracy() {
        return value("accuracy");
    }

    /**
     * X, shape (n, d): row i is the model of client i.
     *
     * <p>Like {@code state(name)}, it copies all rows, and is refused for more than 268 million numbers, or if they do
     * not fit into Java's heap twice. {@code model(client)} gives one client's model. In a metric, read single rows of
     * a large state, as in {@code snapshot.state("own").get(client)}.
     */
    public synchronized double[][] models() {
        return loop.models();
    }

    /** The arrays and numbers of the algorithm's state: their names, shapes and sizes. */
    public synchronized Table state() {
        return RunTables.state(loop);
    }

    /** A copy of one array of the {@link #state()}, such as {@code tracker}: usually a row for each client. */
    public synchronized double[][] state(String name) {
        Arguments.required("state", name);
        return RunTables.component(loop, name);
    }

    synchronized List<String> stateNames() {
        return RunTables.stateNames(loop);
    }

    /**
     * A row for each client: its examples and neighbours, whether it attacks or is absent, and its current scores.
     *
     * <p>It has scores for at most 100 clients, and none for attackers. For that reason, {@code film} and {@code
     * trajectories} need a run without attackers.
     */
    public synchronized Table clients() {
        return explained(ClientTable.of(experiment.setup(), loop));
    }

    /** A table whose title says why its epsilon is infinite, if it is. */
    private Table explained(Table table) {
        return loop.privacy()
                .flatMap(PrivacyLedger::why)
                .map(why -> table.setName(table.name() + ". " + why))
                .orElse(table);
    }

    /**
     * The messages that a client received in the last round, after compression, attacks and faults: a row for each array
     * of each message. With a server they are those that reached the server. The weight is the link's in W, which a defence
     * may ignore.
     *
     * <p>Runs keep no messages until they are asked for some. So the first call repeats the run on a copy, which takes as
     * long as the run did; after further rounds the answer is there at once. Nothing is counted twice.
     *
     * <p>The columns {@code message}, {@code array} and {@code name} tell several messages over one link apart, and the
     * sender -1 is the server. If {@code TopK} or {@code Choco} compresses on a graph, a message is the receiver's copy
     * of the sender's array after the update. In an asynchronous run, the last round is one exchange between two
     * clients.
     */
    public synchronized Table received(int client) {
        String title = "received by client " + client + " in round " + rounds();
        return RunTables.messages(title, runner.received("received(client)", client));
    }

    /** The numbers of what a client {@linkplain #received(int) received} from a sender, a row for each array. */
    public synchronized double[][] received(int client, int sender) {
        if (sender != Message.SERVER || runner.setup.graph().participants() == 0)
            runner.requireClient("received(client, sender)", sender);
        return runner.received("received(client, sender)", client).stream()
                .filter(message -> message.sender() == sender)
                .flatMap(message -> message.parts().stream())
                .toArray(double[][]::new);
    }

    /**
     * A view inside the last round, for one client: its recall for each class, what it computed, what reached it from whom,
     * what was dropped or late, and what a defence discarded. It changes no result. Like {@link #received(int)}, the first
     * call repeats the run on a copy.
     *
     * @throws IllegalArgumentException if there is no such client
     */
    public synchronized RoundView inspect(int client) {
        runner.requireClient("inspect(client)", client);
        return new RoundView(RoundCard.of(runner, runner.logged("inspect(client)"), client, false));
    }

    /** A client's card without repeating the run, which logs its rounds from now on. */
    synchronized CardPart inspectAtOnce(int client) {
        loop.logMessages();
        return RoundCard.of(runner, loop.received(client).map(any -> loop), client, true);
    }

    /**
     * Draws each client's path and its local steps over the contours of the mean loss, with each client's own optimum and the
     * common one. The run is repeated on a copy for it.
     *
     * <p>It takes up to 1,000 clients, and draws the first 200 honest ones. The contours are those of the honest
     * clients' mean loss on all their examples, with a server's weights and without penalties. A table's parameters
     * refer to its standardised columns. If a task has no {@code losses}, its gradients are integrated, which needs
     * them without noise.
     *
     * <p>Optima are the lowest points that a numerical search finds, and the clients' own are marked for up to 32
     * clients. Local steps are drawn in the first three rounds and the last one; without a common model, only for up to
     * 8 clients.
     *
     * @throws IllegalArgumentException unless a model has two parameters, as in a {@code Quadratic} with two columns
     */
    public synchronized Chart paths() {
        return PathsChart.of("paths()", runner).still().from(origin());
    }

    /**
     * The clients' paths over the contours of their loss as a film. In a notebook or a page, a button plays the local steps and
     * the exchange of each round in turn. Its still image is that of {@link #paths()}.
     *
     * @throws IllegalArgumentException unless a model has two parameters
     */
    public synchronized Chart pathsFilm() {
        return PathsChart.of("pathsFilm()", runner).film().from(origin());
    }

    /**
     * What a client that follows the protocol can find out from the messages that it has received so far: the others'
     * values in gossip averaging, or a neighbour's training images. With a server, it is the server that receives them.
     *
     * @throws IllegalArgumentException if there is no such client, or no round was done
     */
    public synchronized CuriousClient curiousClient(int client) {
        runner.requireClient("curiousClient(client)", client);
        return new CuriousReceiver(runner.replay(), client);
    }

    /**
     * The mean of the honest clients' models as they are now, to predict with or to save. It is the model of the score
     * {@code meanModelAccuracy}. Clients that have crashed are left out, as in all means. If the algorithm has its own
     * {@code predict}, it is instead the network with which that tests all clients.
     *
     * @throws IllegalArgumentException if the run learns a task without data, or has no such model: with {@code
     *     LocalLayers}, or if the clients' {@code predict} differs
     */
    public synchronized TrainedModel model() {
        return runner.model();
    }

    /**
     * The model with which one client, counted from 0, is tested now. If the algorithm has its own {@code predict}, it is
     * the network whose outputs that returns for all test examples.
     *
     * @throws IllegalArgumentException if there is no such client or network, or the run learns a task without data
     */
    public synchronized TrainedModel model(int client) {
        return runner.model(client);
    }

    /**
     * A client's personal model, which {@code personalAccuracy} tests, for an algorithm that keeps one beside the shared
     * model, such as {@code FineTunedFedAvg}. For any other, it is the client's row of {@link #models()}.
     *
     * @throws IllegalArgumentException if there is no such client, or the run learns a task without data
     */
    public synchronized TrainedModel personalModel(int client) {
        return runner.personalModel(client);
    }

    /** The models kept by {@code draws(burnIn, every, most)}, the oldest first, shape (draws, n, d). */
    public synchronized double[][][] draws() {
        return loop.draws();
    }

    /** Plots the main metric, accuracy if there is one, against the rounds; see {@link #chart(String, String)}. */
    @Override
    public synchronized Chart chart() {
        return chart(MetricTable.mainMetric(loop.history().metrics()));
    }

    /** Plots the mean of a metric against the rounds, with a band for the spread over clients. */
    public Chart chart(String metric) {
        return chart(metric, "rounds");
    }

    /**
     * Plots a metric against {@code rounds, messages, bytes, seconds} or virtual {@code time}, or on a logarithmic axis
     * such as {@code log rounds}; or against another metric, with one dot per measured round.
     */
    public Chart chart(String metric, String axis) {
        return Curves.of(Map.of(label(), historyWith(metric, axis)), metric, axis)
                .from(origin());
    }

    /** Plots a metric against the rounds, with a line for each client and a dashed line for their mean. */
    public Chart trajectories(String metric) {
        views.requireHonest("trajectories(metric)");
        return Trajectories.of(history(), metric, experiment.topology().clients())
                .from(origin());
    }

    /** Draws the graph with each client coloured by a metric. In a notebook, a button plays it round by round. */
    public Chart film(String metric) {
        views.requireHonest("film(metric)");
        return Trajectories.film(history(), metric, experiment.topology().neighbors())
                .from(origin());
    }

    /**
     * A reliability diagram on the test examples, in 10 bins: accuracy against confidence, averaged over all draws of
     * all clients. Needs an experiment with {@code draws(burnIn, every, most)}.
     */
    public synchronized Chart reliability() {
        return views.reliability().from(origin());
    }

    /** Precision, recall, F1 and AUC of {@link #model()} on the test examples, per class and on average. */
    public synchronized ClassificationReport scores() {
        return views.report("scores()");
    }

    /** The {@link #scores()} of one client's model. */
    public synchronized ClassificationReport scores(int client) {
        return views.report("scores(client)", client);
    }

    /** The confusion matrix of {@link #model()} on the test examples. */
    public synchronized Chart confusionChart() {
        return views.confusionChart().from(origin());
    }

    /** The confusion matrix of one client's model. */
    public synchronized Chart confusionChart(int client) {
        return views.confusionChart("client " + client, views.report("confusionChart(client)", client))
                .from(origin());
    }

    /** One row per measurement: the mean over clients, and the lowest and highest values. */
    public Table table() {
        return explained(RunTables.measurements(List.of(new RunTables.Measured("", history(), runner.setup)))
                .removeColumns("run"));
    }

    /**
     * Writes {@link #table()} to a CSV file, completely or not at all.
     *
     * <p>In all CSV files, a text that begins with =, +, - or an at sign gets an apostrophe in front, so that no
     * spreadsheet takes it for a formula. Other readers, such as pandas, keep that apostrophe.
     */
    public Run csv(Path path) {
        Tables.save(table(), path);
        return this;
    }

    /** As {@link #csv(Path)}, by the file's name: {@code csv("run.csv")}. */
    public Run csv(String path) {
        return csv(FileNames.path("csv(path)", path));
    }

    /**
     * What the best and the worst client make of test images: the images that they get wrong, with the classes that they
     * predict; or the first ones, with their masks or reconstructions.
     *
     * @param images the number of images, >= 1
     */
    public synchronized Pictures pictures(int images) {
        return views.pictures(images);
    }

    /**
     * Images generated by the best and the worst client, from points drawn from N(0, I), for {@code model("vae")}.
     *
     * @param images the number of images, >= 1; the points are the same for both clients and in every call
     */
    public synchronized Pictures samples(int images) {
        return views.samples(images);
    }

    /**
     * Images generated by the best client on a grid over the two latent dimensions of a {@code model("vae")}: z_1 grows
     * to the right, z_2 upwards, in quantiles of N(0, 1).
     *
     * @param images the number of images per side, >= 1
     */
    public synchronized Pictures latentGrid(int images) {
        return views.latentGrid(images);
    }

    private Supplier<String> origin() {
        return Origin.text(Run.class, List.of(part("")), null);
    }

    synchronized Origin.Part part(String name) {
        return new Origin.Part(
                name, rounds(), runner.data, runner.finalNumbers(), experiment, lineage(), runner.code());
    }

    /**
     * Repeats the run shown in a PNG, PDF or SVG that {@code run.chart().save(path)} wrote. The numbers are the same:
     * bit for bit on the same system and processor, and up to rounding elsewhere. It prints which versions differ from
     * the picture's, and how near the final numbers came. It needs the user's files, unchanged, beside the picture or in
     * the current folder, and for a private run on them also the secret of its noise.
     *
     * <p>A figure of several panels can be repeated only if all of them show the same runs. Between Windows and Linux,
     * MXNet draws other initial weights from the same seed, so its pictures are reported as different.
     */
    public static Run from(Path picture) {
        Origin origin = Origin.from(Run.class, picture);
        Origin.Part stored = origin.runs().get(0);
        Run again = atLastFork(stored).announced();
        again.run(stored.rounds() - again.rounds());
        origin.compare(List.of(again.part("")));
        return again;
    }

    /** As {@link #from(Path)}, by the file's name: {@code from("figure.pdf")}. */
    public static Run from(String picture) {
        return from(FileNames.path("from(picture)", picture));
    }

    /** The number of rounds done. */
    public synchronized int rounds() {
        return loop.round();
    }

    /** The experiment; of a forked run, that after the last fork. */
    public Experiment experiment() {
        return experiment;
    }

    /**
     * Saves the run for {@link #resume}; the file is written completely or not at all. A resumed run does not write to
     * it again, unless it is the file of {@code checkpointEvery(rounds, path)}.
     */
    public synchronized Run save(Path path) {
        RunFile.save(runner, Arguments.required("save", path));
        return this;
    }

    /** As {@link #save(Path)}, by the file's name: {@code save("ring.run")}. */
    public Run save(String path) {
        return save(FileNames.path("save(path)", path));
    }

    /**
     * Continues a saved run, bit for bit as if it had never stopped. If the file was written by
     * {@code checkpointEvery(rounds, path)}, the run goes on saving to it, even if it was moved.
     */
    public static Run resume(Path saved) {
        return resume(null, saved);
    }

    /** As {@link #resume(Path)}, by the file's name: {@code resume("ring.run")}. */
    public static Run resume(String saved) {
        return resume(FileNames.path("resume(saved)", saved));
    }

    /** @param typed the experiment, if it uses classes defined in a notebook; else null */
    static Run resume(Experiment typed, Path saved) {
        Runner runner = RunFile.resume(typed == null ? null : typed.setup(), Arguments.required("resume", saved));
        return typed == null ? new Run(runner) : new Run(typed.withSetup(runner.setup), runner);
    }

    /** Frees the native memory of the run now, instead of when it is garbage collected. */
    @Override
    public synchronized void close() {
        FAILED.compareAndSet(this, null);
        runner.close();
    }

    /** The experiment and the number of rounds done; for a forked run, the calls that make it. */
    @Override
    public String toString() {
        if (!lineage().isEmpty()) return FileLabels.withFolders(() -> lineage().code(experiment, rounds()));
        return experiment + " after " + rounds() + (rounds() == 1 ? " round" : " rounds");
    }
}
