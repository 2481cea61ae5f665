package grapevine;

import static grapevine.core.Records.require;

import ai.djl.engine.Engine;
import ai.djl.ndarray.NDArray;
import com.google.gson.JsonObject;
import grapevine.charts.Chart;
import grapevine.charts.ConfusionChart;
import grapevine.charts.Curves;
import grapevine.charts.Drawable;
import grapevine.charts.Film;
import grapevine.charts.Live;
import grapevine.charts.Pictures;
import grapevine.charts.Reliability;
import grapevine.charts.Tables;
import grapevine.charts.Trajectories;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.Classifier;
import grapevine.core.History;
import grapevine.core.Metric;
import grapevine.core.NotFinite;
import grapevine.core.Schedule;
import grapevine.core.Snapshot;
import grapevine.core.StoppingRule;
import grapevine.core.Task;
import grapevine.core.internal.CrashedClients;
import grapevine.core.internal.MetricTable;
import grapevine.core.internal.ReceivedMessage;
import grapevine.inference.TrainedModel;
import grapevine.inference.internal.ModelDescription;
import grapevine.inference.internal.Predictor;
import grapevine.internal.Arguments;
import grapevine.internal.code.Text;
import grapevine.internal.names.FileNames;
import grapevine.internal.notes.UserNotes;
import grapevine.internal.report.FailedTraining;
import grapevine.internal.report.FinalNumbers;
import grapevine.internal.report.ThinnedHistory;
import grapevine.machine.internal.gpu.Devices;
import grapevine.metrics.ClassificationReport;
import grapevine.metrics.DrawsPredictive;
import grapevine.metrics.Prediction;
import grapevine.privacy.CuriousClient;
import grapevine.simulation.Simulation;
import grapevine.tasks.Autoencoder;
import grapevine.tasks.Classification;
import grapevine.tasks.MultiLabelClassification;
import grapevine.tasks.Segmentation;
import grapevine.tasks.internal.ModelTask;
import grapevine.tasks.internal.WholeModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
    private static final int MOST_SAMPLES = 1000; // images on one page
    private static final int MOST_PER_SIDE = 100;
    private static final int RELIABILITY_BINS = 10;
    private static final int MANY = 10_000; // clients that take more than a second to prepare
    private static final String FORKS = "forks", ALGORITHM_START = "algorithmStart"; // in saved runs
    private static final AtomicReference<Run> FAILED = new AtomicReference<>();

    private final Experiment experiment;
    private final Lineage lineage;
    private final Simulation<?> loop;
    private final String data;
    private final String device;
    private final Supplier<ModelDescription> describe; // null for a task
    private final FailedTraining failedTraining;
    private final MessageInspection messages;
    private final Stopping stopping;
    private Live lastShown = Live.open("", 0); // at first it shows nothing, and only tells where this was made
    private boolean begunInFormat3;
    private boolean warned; // of the failed training that still lasts
    private Map<String, String> code; // the hashes of own records, as they were in the last rounds

    /**
     * @param initialModel null: the task's own start, which also serves a run that is about to be restored
     * @param rounds whether it is about to do rounds, for which it then needs the memory
     */
    private Run(Experiment experiment, Lineage lineage, float[] initialModel, boolean rounds) {
        this.experiment = experiment;
        this.lineage = lineage;
        int clients = experiment.setup().topology().clients();
        if (clients > MANY) System.out.printf(Locale.ROOT, "Preparing %,d clients%n", clients);
        this.data = experiment.setup().learning().checksum();
        this.failedTraining =
                experiment.setup().failedTraining(experiment.setup().seed());
        this.loop = Simulations.start(experiment.setup(), lineage, initialModel, rounds);
        this.messages = new MessageInspection(experiment.setup(), lineage, loop);
        this.stopping = new Stopping(experiment.setup(), lineage, loop);
        this.code = OwnCode.hashes(experiment.setup());
        this.device =
                Devices.name(Devices.of(Engine.getEngine(experiment.setup().runsOn())));
        this.describe = experiment.setup().learning() instanceof FromData from
                ? from.description(experiment.setup().seed())
                : null;
        if (experiment.setup().checkpointEvery() == null) return;
        try {
            loop.requireSavable("checkpointEvery(rounds, path)");
        } catch (IllegalArgumentException refused) {
            loop.close();
            throw refused;
        }
    }

    /** Creates a run without starting it. After an unexpected failure, {@link #failed()} returns no older run. */
    static Run of(Experiment experiment, boolean rounds) {
        try {
            experiment.setup().compareClientNames();
            return new Run(experiment, Lineage.NONE, experiment.setup().initialModel(), rounds);
        } catch (IllegalArgumentException refused) {
            throw refused;
        } catch (RuntimeException | Error lost) {
            FAILED.set(null);
            throw lost;
        }
    }

    /** Runs this many more rounds, >= 0, and shows progress; an interrupt stops it after the last complete round. */
    public synchronized Run run(int rounds) {
        Arguments.requireRounds(rounds);
        int end = (int) Math.min(Integer.MAX_VALUE, (long) loop.round() + rounds);
        return shown(Live.start("", loop.round(), end), end, progress -> run(rounds, progress));
    }

    /** Runs until this virtual time, >= 0, and finishes the round in which it is reached. */
    public synchronized Run until(double time) {
        requireTime(time);
        return shown(Live.open("", loop.round()), 0, progress -> until(time, progress));
    }

    /**
     * Runs as long as all clients together have sent at most this many bytes since the first round, >= 0: for
     * comparisons at equal cost. It never sends more.
     */
    public synchronized Run untilBytes(double bytes) {
        requireBytes(bytes);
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
        stopping.watch(Arguments.required("until", rule));
    }

    /** Runs until the rule that is watched stops it, and returns whether it did. */
    synchronized boolean until(StoppingRule rule, IntConsumer afterRound) {
        boolean[] stopped = {false};
        running(afterRound, told -> stopped[0] = loop.until(stopping::stops, rule.maxRounds(), told));
        return stopped[0];
    }

    synchronized void reportStop(String label, boolean stopped) {
        stopping.report(label, stopped);
    }

    /**
     * A copy of the run as it was at its best measurement since the last fork, by the rule of {@code until(new
     * EarlyStopping(patience))}. Its {@link #model()} is the best model. If that round was done outside such a call, the
     * run is repeated up to it.
     */
    public synchronized Run best() {
        return continuing(stopping.best(), unsaved(), lineage, false, UserNotes::print);
    }

    /**
     * A new run that goes on from this round under a changed experiment, such as {@code e -> e.learningRate(0.03)}. This
     * run stays as it is, and {@code fork(e -> e)} goes on as it would, bit for bit.
     *
     * <p>Anything may change but the number of clients, their data and model, the seed, the engine, and whether rounds
     * are asynchronous. Another algorithm keeps the models and starts with a new state. Schedules and availability count
     * their rounds from the start of the first run. The fork does not write to this run's {@code checkpointEvery} file.
     *
     * @throws IllegalArgumentException if the run cannot go on with the change
     */
    public synchronized Run fork(UnaryOperator<Experiment> change) {
        return fork(change, UserNotes::print, System.err::println);
    }

    /** The same, with places for what it has to say. */
    synchronized Run fork(UnaryOperator<Experiment> change, Consumer<String> notes, Consumer<String> warnings) {
        Experiment next = Arguments.required("fork", change).apply(unsaved());
        require(next != null, "fork(change) needs a change that gives an experiment, got null");
        ForkRules.check(experiment.setup(), next.setup());
        if (!next.topology().equals(experiment.topology())) next.setup().compareClientNames();
        Setup before = experiment.setup().unsaved(), after = next.setup().unsaved();
        boolean changed = !before.equals(after);
        Run fork = continuing(
                loop,
                next,
                changed ? lineage.then(Saved.fork(rounds(), before, code, after)) : lineage,
                changed,
                notes);
        fork.begunInFormat3 = begunInFormat3;
        if (changed) OptionWarnings.print(OptionWarnings.ofFork(before, loop, after, fork.loop).stream(), warnings);
        Schedule schedule = after.training().schedule();
        if (!schedule.equals(before.training().schedule()) && schedule.factor(rounds()) == 0)
            warnings.accept(Text.of(schedule) + " gives the learning rate 0 in round " + rounds()
                    + ", since it counts from the start of the first run.");
        return fork;
    }

    private Experiment unsaved() {
        return Experiment.of(experiment.setup().unsaved());
    }

    /** A new run that goes on from a simulation, and says what it cannot carry over. */
    private static Run continuing(
            Simulation<?> from, Experiment next, Lineage lineage, boolean changed, Consumer<String> notes) {
        Run run = new Run(next, lineage, null, false);
        try {
            List<String> lost = run.loop.continueFrom(from);
            if (changed) run.loop.markFork(from);
            lost.forEach(notes);
            return run;
        } catch (RuntimeException | Error refused) {
            run.close();
            throw refused;
        }
    }

    /** The run of a picture, repeated up to its last fork; one without forks is at its start. */
    static Run atLastFork(Origin.Part stored) {
        if (stored.lineage().isEmpty()) return of(stored.experiment(), stored.rounds() > 0);
        Lineage lineage = stored.lineage();
        try (Simulation<?> past = Simulations.repeatShown(
                "before the last fork", lineage, stored.experiment().setup(), lineage.lastRound())) {
            return continuing(past, stored.experiment(), lineage, false, UserNotes::print);
        }
    }

    /**
     * This run and others side by side, such as its forks; charts draw their common past once. The comparison holds the
     * runs themselves, so its {@code run(rounds)} continues them.
     */
    public Comparison compare(Run... others) {
        return Comparison.of(Stream.concat(Stream.of(this), Stream.of(Arguments.required("compare", others)))
                .toArray(Run[]::new));
    }

    Stream<String> optionWarnings() {
        return OptionWarnings.of(experiment.setup(), () -> loop).stream();
    }

    /** This run, after the warnings about its options are printed. */
    Run announced() {
        OptionWarnings.print(optionWarnings());
        return this;
    }

    Lineage lineage() {
        return lineage;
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
        try {
            running.accept(done -> live.update(done, note(loop.recorded()), () -> chart(loop.recorded(), end)));
        } catch (NotFinite diverged) {
            String where = "; Run.failed() is the run at round " + rounds();
            throw new Divergence(diverged.getMessage() + where, this, diverged);
        } finally {
            History newest = ThinnedHistory.after(loop.round() - start, newest());
            if (!newest.rows().isEmpty()) live.finish(loop.round(), note(newest), () -> chart(newest, 0));
        }
        warning().ifPresent(System.err::println);
        return this;
    }

    /** A sentence if the loss has exploded or the models are at chance level; only once while that lasts. */
    synchronized Optional<String> warning() {
        if (Thread.currentThread().isInterrupted()) return Optional.empty();
        Optional<String> warning = failedTraining.warning(newest());
        boolean known = warned;
        warned = warning.isPresent();
        return known ? Optional.empty() : warning;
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

    /** All measurements and a current one, unless the thread is interrupted or a metric fails. */
    History newest() {
        if (Thread.currentThread().isInterrupted() || loop.recorded().rows().isEmpty()) return loop.recorded();
        try {
            return loop.history();
        } catch (RuntimeException | Error failing) { // history() throws it again
            if (failing instanceof CancellationException) Thread.currentThread().interrupt();
            return loop.recorded();
        }
    }

    synchronized void run(int rounds, IntConsumer afterRound) {
        running(afterRound, told -> loop.run(rounds, told));
    }

    synchronized void run(int rounds, long bytes, IntConsumer afterRound) {
        running(afterRound, told -> loop.run(rounds, bytes, told));
    }

    synchronized void until(double time, IntConsumer afterRound) {
        running(afterRound, told -> loop.until(time, told));
    }

    synchronized void untilBytes(double bytes, IntConsumer afterRound) {
        running(afterRound, told -> loop.untilBytes((long) bytes, told));
    }

    /** Saves the run when due, and keeps it if it fails. Saving errors are thrown even after an interrupt. */
    private void running(IntConsumer afterRound, Consumer<IntConsumer> running) {
        messages.close();
        if (!code.isEmpty()) code = OwnCode.hashes(experiment.setup());
        Saving saving = experiment.setup().checkpointEvery();
        RuntimeException[] unsaved = {null};
        try {
            running.accept(round -> {
                if (saving != null && saving.due(round)) unsaved[0] = checkpoint(saving.path());
                if (unsaved[0] != null) throw unsaved[0];
                afterRound.accept(round);
            });
            if (unsaved[0] != null) throw unsaved[0];
        } catch (RuntimeException | Error failure) {
            FAILED.set(this);
            throw failure;
        }
    }

    private RuntimeException checkpoint(Path path) {
        try {
            write(path);
            return null;
        } catch (IllegalArgumentException tooLarge) { // messages in transit add to the size of the state
            String message = tooLarge.getMessage().replace("save(path)", "checkpointEvery(rounds, path)");
            return new IllegalArgumentException(
                    "round " + loop.round() + ": " + message + "; the run stands at this round and can go on",
                    tooLarge);
        } catch (IOException e) {
            return new UncheckedIOException(
                    "round " + loop.round() + ": checkpointEvery(rounds, path) needs a place that can be written, got "
                            + path + ": " + e + "; the run stands at this round and can go on, or save(other)",
                    e);
        }
    }

    synchronized long gradients() {
        return loop.gradients();
    }

    synchronized History recorded() {
        return loop.recorded();
    }

    String note(History history) {
        String metric = MetricTable.mainMetric(history.metrics());
        return metric + String.format(Locale.ROOT, " %.4g", history.last().mean(metric)) + deviceNote(List.of(this));
    }

    /** The devices of some runs for a line of progress; empty if it is the CPU and none was chosen. */
    static String deviceNote(Collection<Run> runs) {
        String devices = runs.stream().map(Run::device).distinct().collect(Collectors.joining(", "));
        return devices.equals("cpu") && Devices.chosen().isEmpty() ? "" : " · " + devices;
    }

    /** Where the run computes: {@code cpu}, or a GPU such as {@code gpu:0 (Tesla T4)}; see {@link grapevine.core.Engines#useDevice}. */
    public String device() {
        return device;
    }

    /** How its gradients are computed: {@code computed directly}, the fastest way, or else how, and which layer prevents that. */
    public synchronized String gradientPath() {
        return loop.task() instanceof ModelTask task ? task.gradientPath() : "computed by the task itself";
    }

    private Chart chart(History history, int end) {
        return Curves.growing(Map.of(label(), history), MetricTable.mainMetric(history.metrics()), end);
    }

    private String label() {
        return DataFiles.withoutFolders(lineage.isEmpty() ? experiment.toString() : toString(), experiment.setup());
    }

    static void requireTime(double time) {
        require(time >= 0 && Double.isFinite(time), "until(time) needs a finite time >= 0, got " + time);
    }

    static void requireBytes(double bytes) {
        require(bytes >= 0 && Double.isFinite(bytes), "untilBytes(bytes) needs a finite number >= 0, got " + bytes);
    }

    /** The measurements so far. */
    public synchronized History history() {
        return loop.history();
    }

    /** The current mean of a metric over the clients that count; {@code history().metrics()} lists the names. */
    public synchronized double value(String metric) {
        history().require(metric);
        return loop.latest().mean(metric);
    }

    /** Measures a metric once, now, without adding it to the history: one row per client. */
    public synchronized Table measure(Metric metric) {
        return ClientTable.numbered(Tables.measured(loop.measure(Arguments.required("measure", metric))), loop);
    }

    /** The current mean accuracy of the clients' models on the test examples, in [0, 1]. */
    public double accuracy() {
        return value("accuracy");
    }

    /** X, shape (n, d): row i is the model of client i. */
    public synchronized double[][] models() {
        return loop.models();
    }

    /** The arrays and numbers of the algorithm's state: their names, shapes and sizes. */
    public synchronized Table state() {
        return loop.state(RunTables::state);
    }

    /** A copy of one array of the {@link #state()}, such as {@code tracker}: usually a row for each client. */
    public synchronized double[][] state(String name) {
        Arguments.required("state", name);
        return loop.state(parts -> RunTables.component(parts, name));
    }

    synchronized List<String> stateNames() {
        return loop.state(parts -> List.copyOf(parts.keySet()));
    }

    /** A row for each client: its examples and neighbours, whether it attacks or is absent, and its current scores. */
    public synchronized Table clients() {
        return ClientTable.of(experiment.setup(), loop);
    }

    /**
     * The messages that a client received in the last round, after compression, attacks and faults: a row for each array
     * of each message. With a server they are those that reached the server. The weight is the link's in W, which a defence
     * may ignore.
     *
     * <p>Runs keep no messages until they are asked for some. So the first call repeats the run on a copy, which takes as
     * long as the run did; after further rounds the answer is there at once. Nothing is counted twice.
     */
    public synchronized Table received(int client) {
        String title = "received by client " + client + " in round " + rounds();
        return RunTables.messages(title, messages("received(client)", client));
    }

    /** The numbers of what a client {@linkplain #received(int) received} from a sender, a row for each array. */
    public synchronized double[][] received(int client, int sender) {
        requireClient("received(client, sender)", sender);
        return messages("received(client, sender)", client).stream()
                .filter(message -> message.sender() == sender)
                .flatMap(message -> message.parts().stream())
                .toArray(double[][]::new);
    }

    /**
     * What a client that follows the protocol can find out from the messages that it has received so far: the others'
     * values in gossip averaging, or a neighbour's training images. With a server, it is the server that receives them.
     *
     * @throws IllegalArgumentException if there is no such client, or no round was done
     */
    public synchronized CuriousClient curiousClient(int client) {
        requireClient("curiousClient(client)", client);
        return new CuriousReceiver(new Replay(experiment.setup(), lineage, loop, data), client);
    }

    private List<ReceivedMessage> messages(String call, int client) {
        requireClient(call, client);
        return messages.received(call, client);
    }

    private void requireClient(String call, int client) {
        int n = experiment.setup().graph().clients();
        require(client >= 0 && client < n, call + " needs a client in 0 .. " + (n - 1) + ", got " + client);
    }

    /**
     * The mean of the honest clients' models as they are now, to predict with or to save. It is the model of the score
     * {@code meanModelAccuracy}. With {@code LocalLayers} it has the mean of these too, which no client uses.
     * Clients that have crashed are left out, as in all means.
     *
     * @throws IllegalArgumentException if the run learns a task without data
     */
    public synchronized TrainedModel model() {
        TrainedModel mean = trained("model()", loop::meanModel, OptionalInt.empty());
        if (experiment.setup().training().keepsLayersLocal()
                && !experiment.setup().centralized())
            UserNotes.print("model() also averages the local layers; model(client) is the model that a client uses.");
        return mean;
    }

    /**
     * The model that one client, counted from 0, uses now.
     *
     * @throws IllegalArgumentException if there is no such client, or the run learns a task without data
     */
    public synchronized TrainedModel model(int client) {
        return trained("model(client)", () -> loop.model(client), OptionalInt.of(client));
    }

    private TrainedModel trained(String call, Supplier<float[]> row, OptionalInt client) {
        Setup setup = experiment.setup();
        if (!(setup.learning() instanceof FromData from))
            throw new IllegalArgumentException(
                    call + " needs a run on data, got one on a task; models() has its numbers");
        ModelDescription description = describe.get();
        WholeModel model = ((ModelTask) loop.task()).whole(row.get(), client);
        return new TrainedModel(Predictor.of(description, from.blocks(description), model, setup.runsOn()));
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
        return Curves.of(Map.of(label(), history()), metric, axis).from(origin());
    }

    /** Plots a metric against the rounds, with a line for each client and a dashed line for their mean. */
    public Chart trajectories(String metric) {
        requireHonest("trajectories(metric)");
        return Trajectories.of(history(), metric, experiment.topology().clients())
                .from(origin());
    }

    /** Draws the graph with each client coloured by a metric. In a notebook, a button plays it round by round. */
    public Chart film(String metric) {
        requireHonest("film(metric)");
        return Film.of(history(), metric, experiment.topology().neighbors()).from(origin());
    }

    /**
     * A reliability diagram on the test examples, in 10 bins: accuracy against confidence, averaged over all draws of
     * all clients. Needs an experiment with {@code draws(burnIn, every, most)}.
     */
    public synchronized Chart reliability() {
        Prediction[] network = new Prediction[1];
        loop.measure(snapshot -> {
            network[0] = new DrawsPredictive().network(snapshot.survivors());
            return Map.of();
        });
        Prediction.Bins bins = network[0].reliability(RELIABILITY_BINS);
        return Reliability.of("all draws of all clients", bins.counts(), bins.confidence(), bins.accuracy())
                .from(origin());
    }

    /** Precision, recall, F1 and AUC of the mean model on the test examples, per class and on average. */
    public ClassificationReport scores() {
        return report("scores()", Snapshot::meanModel);
    }

    /** The {@link #scores()} of one client's model. */
    public ClassificationReport scores(int client) {
        return report("scores(client)", client);
    }

    /** The confusion matrix of the mean model on the test examples. */
    public synchronized Chart confusionChart() {
        return confusionChart("the mean model", report("confusionChart()", Snapshot::meanModel));
    }

    /** The confusion matrix of one client's model. */
    public synchronized Chart confusionChart(int client) {
        return confusionChart("client " + client, report("confusionChart(client)", client));
    }

    private Chart confusionChart(String model, ClassificationReport report) {
        String title = "confusion matrix of " + model + " after round " + rounds();
        return ConfusionChart.of(title, report.confusionMatrix(), report.classes())
                .from(origin());
    }

    private ClassificationReport report(String call, int client) {
        requireHonest(call);
        requireClient(call, client);
        return report(call, now -> now.usedBy(client, now.models().get(client).expandDims(0)));
    }

    private synchronized ClassificationReport report(String call, Function<Snapshot, NDArray> model) {
        if (!(loop.task() instanceof Classifier task))
            throw new IllegalArgumentException(call + " needs data with classes, got " + experiment);
        ClassificationReport[] report = new ClassificationReport[1];
        loop.measure(now -> {
            report[0] = ClassificationReport.evaluate(task, model.apply(now));
            return Map.of();
        });
        return report[0];
    }

    /** One row per measurement: the mean over clients, and the lowest and highest values. */
    public Table table() {
        return Tables.of(history());
    }

    /** Writes {@link #table()} to a CSV file, completely or not at all. */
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
        requireImages("pictures(images)", images, Integer.MAX_VALUE);
        Task task = loop.task();
        if (task instanceof Segmentation masks) return pictured("dice").masks(masks, images);
        if (task instanceof Autoencoder vae) return pictured("negativeElbo").again(vae, images);
        require(
                !(task instanceof MultiLabelClassification),
                "pictures(images) needs one class or mask per image, got several labels; model().predict(...) lists them");
        require(
                task instanceof Classification seen && seen.data().shape().size() == 3,
                "pictures(images) needs data with images, got " + experiment);
        return pictured("accuracy").mistakes((Classification) task, images);
    }

    /**
     * Images generated by the best and the worst client, from points drawn from N(0, I), for {@code model("vae")}.
     *
     * @param images the number of images, >= 1; the points are the same for both clients and in every call
     */
    public synchronized Pictures samples(int images) {
        Autoencoder task = autoencoder("samples(images)");
        requireImages("samples(images)", images, MOST_SAMPLES);
        return pictured("negativeElbo").samples(task, images);
    }

    /**
     * Images generated by the best client on a grid over the two latent dimensions of a {@code model("vae")}: z_1 grows
     * to the right, z_2 upwards, in quantiles of N(0, 1).
     *
     * @param images the number of images per side, >= 1
     */
    public synchronized Pictures latentGrid(int images) {
        Autoencoder task = autoencoder("latentGrid(images)");
        require(
                task.latent() == 2,
                "latentGrid(images) needs 2 latent dimensions, got " + task.latent()
                        + "; model(\"vae(512, 256, 2)\") has as many, and samples(images) shows any number");
        requireImages("latentGrid(images)", images, MOST_PER_SIDE);
        return pictured("negativeElbo").plane(task, images);
    }

    private Autoencoder autoencoder(String call) {
        if (loop.task() instanceof Autoencoder task) return task;
        throw new IllegalArgumentException(call + " needs a variational autoencoder, got " + experiment
                + "; Experiment.ring(8).model(\"vae\") learns one");
    }

    private void requireImages(String call, int images, int most) {
        requireHonest(call);
        require(images >= 1, call + " needs images >= 1, got " + images);
        require(images <= most, call + " needs images <= " + most + ", got " + images);
    }

    /** Scores exclude attackers, so their positions would not be the clients' numbers. */
    private void requireHonest(String call) {
        require(experiment.setup().attackers() == null, call + " needs a run of honest clients, got " + experiment);
    }

    private ClientPictures pictured(String score) {
        double[][] models = loop.models(Run::used);
        double[] tested = loop.latest().values().get(score);
        CrashedClients crashed = loop.latest().crashed();
        return new ClientPictures(
                models,
                score,
                tested.length == models.length
                        ? tested
                        : loop.measure(now -> now.task().evaluate(used(now))).get(score),
                crashed == null ? List.of() : crashed.clients());
    }

    /** All clients' models with their own statistics, if they have any. */
    private static NDArray used(Snapshot now) {
        return now.task()
                .statistics()
                .append(
                        now.models(),
                        IntStream.range(0, (int) now.models().size(0)).toArray());
    }

    private Supplier<String> origin() {
        return Origin.text(Run.class, List.of(part("")), null);
    }

    synchronized Origin.Part part(String name) {
        History history = newest();
        boolean measured = !history.rows().isEmpty() && history.last().round() == rounds();
        Map<String, Double> last = measured ? FinalNumbers.of(history.last()) : null;
        return new Origin.Part(name, rounds(), data, last, experiment, lineage, code);
    }

    /**
     * Repeats the run shown in a PNG, PDF or SVG that {@code run.chart().save(path)} wrote. The numbers are the same:
     * bit for bit on the same system and processor, and up to rounding elsewhere. It prints which versions differ from
     * the picture's, and how near the final numbers came. Other data files are rejected.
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
        Arguments.required("save", path);
        try {
            write(path);
        } catch (IOException e) {
            throw new UncheckedIOException("save(path) needs a place that can be written, got " + path + ": " + e, e);
        }
        return this;
    }

    /** As {@link #save(Path)}, by the file's name: {@code save("ring.run")}. */
    public Run save(String path) {
        return save(FileNames.path("save(path)", path));
    }

    private void write(Path path) throws IOException {
        boolean interrupted = Thread.interrupted(); // engines may refuse to copy arrays in an interrupted thread
        try {
            JsonObject json = OwnCode.withHashes(Saved.write(experiment.setup(), path, data, begunInFormat3), code);
            if (!lineage.isEmpty()) {
                json.add(FORKS, lineage.json());
                json.addProperty(ALGORITHM_START, loop.algorithmStart());
            }
            loop.checkpoint(json).write(path);
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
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
        Arguments.required("resume", saved);
        Checkpoint checkpoint;
        try {
            checkpoint = Checkpoint.read(saved);
        } catch (IOException e) {
            throw new UncheckedIOException("resume(path) needs a file that can be read, got " + saved + ": " + e, e);
        }
        Experiment experiment = reading(
                saved,
                () -> Experiment.of(Saved.resumed(
                        checkpoint.experiment().getAsJsonObject(), saved, typed == null ? null : typed.setup())));
        JsonObject json = checkpoint.experiment().getAsJsonObject();
        Lineage lineage = reading(
                saved,
                () -> Saved.readForks(json.get(FORKS), experiment.setup(), checkpoint.round(), OwnCode.NOTEBOOK));
        Run run = new Run(experiment, lineage, null, false);
        try {
            if (!lineage.isEmpty())
                run.loop.forked(lineage::network, json.get(ALGORITHM_START).getAsInt());
            run.loop.restore(checkpoint);
            run.begunInFormat3 = Format3Defaults.applyTo(json);
            OptionWarnings.print(run.optionWarnings());
            return run;
        } catch (RuntimeException refused) {
            run.close();
            throw refused instanceof IllegalArgumentException
                    ? new IllegalArgumentException(refused.getMessage() + ", from " + saved, refused)
                    : Checkpoint.damaged(saved, refused);
        }
    }

    private static <T> T reading(Path saved, Supplier<T> read) {
        try {
            return read.get();
        } catch (IllegalArgumentException | UncheckedIOException refused) { // the latter names a missing data file
            throw refused;
        } catch (RuntimeException nonsense) {
            throw Checkpoint.damaged(saved, nonsense);
        }
    }

    /** Frees the native memory of the run now, instead of when it is garbage collected. */
    @Override
    public synchronized void close() {
        FAILED.compareAndSet(this, null);
        stopping.close();
        messages.close();
        loop.close();
    }

    /** The experiment and the number of rounds done; for a forked run, the calls that make it. */
    @Override
    public String toString() {
        if (!lineage.isEmpty()) return lineage.code(experiment, rounds());
        return experiment + " after " + rounds() + (rounds() == 1 ? " round" : " rounds");
    }
}
