package grapevine;

import grapevine.base.Facade;
import grapevine.base.Notice;
import grapevine.base.files.FileNames;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.Drawable;
import grapevine.charts.Pictures;
import grapevine.charts.Tables;
import grapevine.charts.csv.SpreadsheetCsv;
import grapevine.core.History;
import grapevine.core.Metric;
import grapevine.core.StoppingRule;
import grapevine.core.arrays.NotFinite;
import grapevine.core.measures.MetricTable;
import grapevine.inference.TrainedModel;
import grapevine.lab.cards.RoundCard;
import grapevine.lab.leakage.CuriousReceiver;
import grapevine.lab.live.LiveRun;
import grapevine.lab.live.RunProgress;
import grapevine.lab.paths.PathsChart;
import grapevine.lab.pictures.Origin;
import grapevine.lab.running.ClientTable;
import grapevine.lab.running.RunModels;
import grapevine.lab.running.RunTables;
import grapevine.lab.running.RunViews;
import grapevine.lab.running.Runner;
import grapevine.lab.setup.Arguments;
import grapevine.metrics.ClassificationReport;
import grapevine.privacy.CuriousClient;
import grapevine.tasks.models.ModelTask;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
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
public final class Run extends Facade<LiveRun> implements AutoCloseable, Drawable {

    private Run(LiveRun run) {
        super(run);
    }

    static Run of(LiveRun run) {
        return run.facade(Run.class, Run::new);
    }

    /** Reads what needs the run's experiment, and not only its history and its arrays. */
    private <T> T read(Function<Runner, T> reader) {
        inside().runner.requireExperiment("this call");
        return inside().read(reader);
    }

    private <T> T view(Function<RunViews, T> viewer) {
        return read(runner -> viewer.apply(new RunViews(runner, inside().experiment)));
    }

    /** A chart from which the run can be repeated. */
    private Chart drawn(Function<Runner, Chart> drawing) {
        return inside().read(runner -> drawing.apply(runner).from(inside().origin()));
    }

    private Run going(Consumer<RunProgress> rounds) {
        synchronized (inside()) {
            inside().runner.loop.requireUnfrozen("a further round"); // before any progress is shown
            try {
                rounds.accept(inside().progress);
                return this;
            } catch (NotFinite diverged) {
                throw new Divergence(
                        diverged.getMessage() + "; Run.failed() is the run at round " + rounds(), this, diverged);
            }
        }
    }

    /**
     * Runs this many more rounds, >= 0, and shows progress; an interrupt stops it after the last complete round.
     *
     * <p>A cell shows one line and one chart for a run, however often it continues it, while a Java program prints a
     * line for each call. If you continue a long run for a few rounds, that chart has 1,000 of its measurements, and
     * {@code chart()} has all.
     */
    public Run run(int rounds) {
        Arguments.requireRounds(rounds);
        return going(shown -> shown.run(rounds));
    }

    /** Runs until this virtual time, >= 0, and finishes the round in which it is reached. */
    public Run until(double time) {
        Arguments.requireTime(time);
        return going(shown -> shown.until(time));
    }

    /**
     * Runs as long as all clients together have sent at most this many bytes since the first round, >= 0: for
     * comparisons at equal cost. It never sends more.
     *
     * <p>It ends with an error after 10,000 rounds in a row without a message, or after 1,000 if the run has never sent
     * one. An asynchronous run gets that many events for each client. Rounds during a temporary split or a pause in a
     * trace do not count.
     */
    public Run untilBytes(double bytes) {
        Arguments.requireBytes(bytes);
        return going(shown -> shown.untilBytes(bytes));
    }

    /**
     * Runs until a rule stops it: {@code new MetricAbove("accuracy", 0.9)}, {@code new MetricBelow("loss", 0.3)} or
     * {@code new EarlyStopping(50)}. It says where it ended, also if that was at the rule's most rounds.
     *
     * @throws IllegalArgumentException if the run does not measure the rule's metric
     */
    public Run until(StoppingRule rule) {
        return going(shown -> shown.until(rule));
    }

    /**
     * A copy of the run as it was at its best measurement since the last fork, by the rule of {@code until(new
     * EarlyStopping(patience))}. Its {@link #model()} is the best model. If that round was done outside such a call, the
     * run is repeated up to it.
     *
     * <p>It is also repeated if the best round lies before the checkpoint from which it went on. After {@code resume}
     * or a fork, call {@code until} first, since only that looks for the best round.
     */
    public Run best() {
        return of(inside().best());
    }

    /**
     * A new run that goes on from this round under a changed experiment, such as {@code e -> e.learningRate(0.03)}. This
     * run stays as it is, and {@code fork(e -> e)} goes on as it would, bit for bit.
     *
     * <p>Anything may change but the number of clients, their data and model, the seed, the engine, the test sample, and whether rounds
     * are asynchronous. But {@link Experiment#withoutClient} and {@link Experiment#withoutRows} can remove data. Another algorithm
     * keeps the models and what it {@linkplain grapevine.core.Algorithm#inherits inherits}, and starts with a new state.
     * Schedules and availability count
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
     * <p>In all other cases, a new hyperparameter keeps the algorithm's state. A new metric is
     * measured from the fork on. Delayed messages still arrive if their link or their sender is
     * gone, but dropped shares of push-sum are lost with their link. Under {@code DpSgd}, a fork
     * can change the noise and the batch size, and remove a client. It cannot remove rows, or
     * change delta or whether the run is private.
     *
     * @throws IllegalArgumentException if the run cannot go on with the change
     */
    public Run fork(UnaryOperator<Experiment> change) {
        return of(inside().fork(
                        Experiment.ofSettings(Arguments.required("fork", change)),
                        Notice.OPTION_EFFECT::print,
                        Notice.OPTIONS::print));
    }

    /**
     * This run and others side by side, such as its forks; charts draw their common past once. The comparison holds the
     * runs themselves, so its {@code run(rounds)} continues them.
     */
    public Comparison compare(Run... others) {
        return Comparison.of(Stream.concat(Stream.of(this), Stream.of(Arguments.required("compare", others)))
                .toArray(Run[]::new));
    }

    /**
     * The last run that failed, as it was after its last complete round. It may have diverged, run out of memory, or
     * met an error in an algorithm, a task or a metric. It is kept until it is closed or another run fails.
     */
    public static Run failed() {
        return of(LiveRun.failed()
                .orElseThrow(() -> new IllegalStateException(
                        "Run.failed() needs a run that failed, got none; run(rounds) returns one that succeeds")));
    }

    /** Where the run computes: {@code cpu}, or a GPU such as {@code gpu:0 (Tesla T4)}; see {@link grapevine.core.Engines#useDevice}. */
    public String device() {
        return inside().runner.device;
    }

    /**
     * How its gradients are computed: {@code computed directly}, the fastest way, or else how, and which layer prevents that.
     *
     * <p>A network is computed directly if it meets all of these conditions:
     *
     * <ul>
     *   <li>Its layers are dense layers on flat inputs, 2-d convolutions without groups and with equal padding on both
     *       sides, group normalisation with its scale and shift, dropout, layers in a row, and branches that are added.
     *       Or it is the model {@code transformer}.
     *   <li>Batch normalisation gets images, and the network has no dropout. The engine then computes the tests, and
     *       batches with more than 130 million numbers in all layers' outputs.
     *   <li>An embedding is the first layer. An LSTM runs in one direction, with the batch first and without dropout,
     *       and one step of its output is taken, as by {@code x.get(":, -1")}.
     *   <li>Its activations are ReLU, leaky ReLU, tanh, sigmoid, GELU or swish. Its other functions reshape, pool
     *       globally by the average, or pool squares of up to 8 x 8 without overlap or padding.
     *   <li>It has up to 16 million parameters, none of them frozen or shared. One example has up to 4 million numbers in
     *       all layers' outputs, and 500,000 in the overlapping windows of convolutions. Most convolutions with a stride
     *       of 1 and at least 32 channels in and out do not count, nor do those with 128 filters or more.
     *   <li>The task is classification, several labels, regression, language modelling or a variational autoencoder.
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
    public String gradientPath() {
        return read(runner ->
                runner.loop.task() instanceof ModelTask task ? task.gradientPath() : "computed by the task itself");
    }

    /** The measurements so far; with {@link Experiment#evaluateOn}, on the sample of the test set. */
    public History history() {
        return inside().read(runner -> runner.loop.history());
    }

    /**
     * The current mean of a metric over the clients that count, on the whole test set, or the largest {@code epsilon}; {@code history().metrics()} lists
     * the names. It also takes {@code accuracy_min}, {@code spectralGap} or {@code "rounds until accuracy >= 0.8"},
     * which is where the curve first reaches that. For this, the run is repeated unless it has {@code evaluateEvery}.
     * If the curve comes from a sample, the name has to end in {@code " on the sample"}.
     */
    public double value(String metric) {
        return inside().value(metric);
    }

    /** Measures a metric once, now, without adding it to the history: one row per client. */
    public Table measure(Metric metric) {
        Arguments.required("measure", metric);
        return read(
                runner -> ClientTable.numbered(Tables.measured(runner.loop.measureEveryClient(metric)), runner.loop));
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
    public double[][] models() {
        return inside().read(runner -> runner.loop.models());
    }

    /** The arrays and numbers of the algorithm's state: their names, shapes and sizes. */
    public Table state() {
        return inside().read(runner -> RunTables.state(runner.loop));
    }

    /** A copy of one array of the {@link #state()}, such as {@code tracker}: usually a row for each client. */
    public double[][] state(String name) {
        Arguments.required("state", name);
        return inside().read(runner -> RunTables.component(runner.loop, name));
    }

    /**
     * A row for each client: its examples and neighbours, whether it attacks or is absent, and its current scores.
     *
     * <p>It has no scores for attackers. For that reason, {@code film} and {@code trajectories} need a run without them.
     */
    public Table clients() {
        return read(
                runner -> inside().explained(ClientTable.of(inside().experiment.setup(), runner.loop)));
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
    public Table received(int client) {
        return read(runner -> RunTables.messages(
                "received by client " + client + " in round " + rounds(), runner.received("received(client)", client)));
    }

    /** The numbers of what a client {@linkplain #received(int) received} from a sender, a row for each array. */
    public double[][] received(int client, int sender) {
        return view(views -> views.received(client, sender));
    }

    /**
     * A view inside the last round, for one client: its recall for each class, what it computed, what reached it from whom,
     * what was dropped or late, and what a defence discarded. It changes no result. Like {@link #received(int)}, the first
     * call repeats the run on a copy.
     *
     * @throws IllegalArgumentException if there is no such client
     */
    public RoundView inspect(int client) {
        inside().runner.requireClient("inspect(client)", client);
        return new RoundView(read(runner -> RoundCard.of(runner, runner.logged("inspect(client)"), client, false)));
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
    public Chart paths() {
        return drawn(any -> read(runner -> PathsChart.of("paths()", runner).still()));
    }

    /**
     * The clients' paths over the contours of their loss as a film. In a notebook or a page, a button plays the local steps and
     * the exchange of each round in turn. Its still image is that of {@link #paths()}.
     *
     * @throws IllegalArgumentException unless a model has two parameters
     */
    public Chart pathsFilm() {
        return drawn(any -> read(runner -> PathsChart.of("pathsFilm()", runner).film()));
    }

    /**
     * What a client that follows the protocol can find out from the messages that it has received so far: the others'
     * values in gossip averaging, or a neighbour's training images. With a server, it is the server that receives them.
     *
     * @throws IllegalArgumentException if there is no such client, or no round was done
     */
    public CuriousClient curiousClient(int client) {
        inside().runner.requireClient("curiousClient(client)", client);
        return new CuriousReceiver(read(Runner::replay), client);
    }

    /**
     * The mean of the honest clients' models as they are now, to predict with or to save. It is the model of the score
     * {@code meanModelAccuracy}. Clients that have crashed are left out, as in all means. If the algorithm has its own
     * {@code predict}, it is instead the network with which that tests all clients.
     *
     * @throws IllegalArgumentException if the run learns a task without data, or has no such model: with {@code
     *     LocalLayers}, or if the clients' {@code predict} differs
     */
    public TrainedModel model() {
        return read(runner -> runner.models.take(RunModels::model));
    }

    /**
     * The model with which one client, counted from 0, is tested now. If the algorithm has its own {@code predict}, it is
     * the network whose outputs that returns for all test examples.
     *
     * @throws IllegalArgumentException if there is no such client or network, or the run learns a task without data
     */
    public TrainedModel model(int client) {
        return read(runner -> runner.models.take(models -> models.model(client)));
    }

    /**
     * A client's personal model, which {@code personalAccuracy} tests, for an algorithm that keeps one beside the shared
     * model, such as {@code FineTunedFedAvg}. For any other, it is the client's row of {@link #models()}.
     *
     * @throws IllegalArgumentException if there is no such client, or the run learns a task without data
     */
    public TrainedModel personalModel(int client) {
        return read(runner -> runner.models.take(models -> models.personalModel(client)));
    }

    /** The models kept by {@code draws(burnIn, every, most)}, the oldest first, shape (draws, n, d). */
    public double[][][] draws() {
        return inside().read(runner -> runner.loop.draws());
    }

    /** Plots the main metric, accuracy if there is one, against the rounds; see {@link #chart(String, String)}. */
    @Override
    public Chart chart() {
        return chart(MetricTable.mainMetric(history().metrics()));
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
        return drawn(runner -> Curves.of(Map.of(inside().label(), inside().historyWith(metric, axis)), metric, axis));
    }

    /** Plots a metric against the rounds, with a line for each client and a dashed line for their mean. */
    public Chart trajectories(String metric) {
        return drawn(runner -> new RunViews(runner, inside().experiment).trajectories(metric));
    }

    /** Draws the graph with each client coloured by a metric. In a notebook, a button plays it round by round. */
    public Chart film(String metric) {
        return drawn(runner -> new RunViews(runner, inside().experiment).film(metric));
    }

    /**
     * A reliability diagram on the test examples, in 10 bins: accuracy against confidence, averaged over all draws of
     * all clients. Needs an experiment with {@code draws(burnIn, every, most)}.
     */
    public Chart reliability() {
        return drawn(runner -> view(RunViews::reliability));
    }

    /** Precision, recall, F1 and AUC of {@link #model()} on the test examples, per class and on average. */
    public ClassificationReport scores() {
        return view(views -> views.report("scores()"));
    }

    /** The {@link #scores()} of one client's model. */
    public ClassificationReport scores(int client) {
        return view(views -> views.report("scores(client)", client));
    }

    /** The confusion matrix of {@link #model()} on the test examples. */
    public Chart confusionChart() {
        return drawn(runner -> view(RunViews::confusionChart));
    }

    /** The confusion matrix of one client's model. */
    public Chart confusionChart(int client) {
        return drawn(runner -> view(
                views -> views.confusionChart("client " + client, views.report("confusionChart(client)", client))));
    }

    /** One row per measurement: the mean over clients, and the lowest and highest values. */
    public Table table() {
        return inside().read(runner -> inside().explained(
                        RunTables.measurements(List.of(new RunTables.Measured("", history(), runner.setup)))
                                .removeColumns("run")));
    }

    /**
     * Writes {@link #table()} to a CSV file, completely or not at all.
     *
     * <p>In all CSV files, a text that begins with =, +, - or an at sign gets an apostrophe in front, so that no
     * spreadsheet takes it for a formula. Other readers, such as pandas, keep that apostrophe.
     */
    public Run csv(Path path) {
        SpreadsheetCsv.save(table(), path);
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
    public Pictures pictures(int images) {
        return view(views -> views.pictures(images));
    }

    /**
     * Images generated by the best and the worst client, from points drawn from N(0, I), for {@code model("vae")}.
     *
     * @param images the number of images, >= 1; the points are the same for both clients and in every call
     */
    public Pictures samples(int images) {
        return view(views -> views.samples(images));
    }

    /**
     * Images generated by the best client on a grid over the two latent dimensions of a {@code model("vae")}: z_1 grows
     * to the right, z_2 upwards, in quantiles of N(0, 1).
     *
     * @param images the number of images per side, >= 1
     */
    public Pictures latentGrid(int images) {
        return view(views -> views.latentGrid(images));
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
        Origin origin = Origin.from(Origin.OF_RUNS, picture);
        Origin.Part stored = origin.runs().get(0);
        Run again = of(LiveRun.atLastFork(stored).announced());
        again.run(stored.rounds() - again.rounds());
        origin.compare(List.of(again.inside().part("")));
        return again;
    }

    /** As {@link #from(Path)}, by the file's name: {@code from("figure.pdf")}. */
    public static Run from(String picture) {
        return from(FileNames.path("from(picture)", picture));
    }

    /** The number of rounds done. */
    public int rounds() {
        return inside().rounds();
    }

    /** The experiment; of a forked run, that after the last fork. */
    public Experiment experiment() {
        inside().runner.requireExperiment("experiment()");
        return new Experiment(inside().experiment);
    }

    /**
     * Saves the run for {@link #resume}; the file is written completely or not at all. A resumed run does not write to
     * it again, unless it is the file of {@code checkpointEvery(rounds, path)}.
     */
    public Run save(Path path) {
        inside().save(FileNames.unlessOtherFormat("save(path)", Arguments.required("save", path), "run"));
        return this;
    }

    /** As {@link #save(Path)}, by the file's name: {@code save("ring.run")}. */
    public Run save(String path) {
        return save(FileNames.path("save(path)", path));
    }

    /**
     * Continues a saved run, bit for bit as if it had never stopped. If the file was written by
     * {@code checkpointEvery(rounds, path)}, the run goes on saving to it, even if it was moved.
     *
     * <p>If its data or its code have changed or are missing, it has its history, its models and its state, but refuses
     * further rounds and new measurements. {@code fork(e -> e)} goes on with what is there now, if that fits the state.
     */
    public static Run resume(Path saved) {
        return of(LiveRun.resume(null, Arguments.required("resume", saved)));
    }

    /** As {@link #resume(Path)}, by the file's name: {@code resume("ring.run")}. */
    public static Run resume(String saved) {
        return resume(FileNames.path("resume(saved)", saved));
    }

    /** Frees the native memory of the run now, instead of when it is garbage collected. */
    @Override
    public void close() {
        inside().close();
    }

    /** The experiment and the number of rounds done; for a forked run, the calls that make it. */
    @Override
    public String toString() {
        return inside().toString();
    }
}
