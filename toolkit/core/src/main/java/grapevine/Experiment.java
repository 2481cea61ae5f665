package grapevine;

import ai.djl.nn.Block;
import grapevine.algorithms.EuclideanAdam;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.KlAdam;
import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.base.Facade;
import grapevine.base.Facades;
import grapevine.base.Records;
import grapevine.base.files.FileNames;
import grapevine.channel.Availability;
import grapevine.channel.Channel;
import grapevine.channel.Clocks;
import grapevine.channel.Timing;
import grapevine.charts.Chart;
import grapevine.charts.Pictures;
import grapevine.charts.figure.LabelsChart;
import grapevine.charts.figure.TopologyDrawing;
import grapevine.core.Algorithm;
import grapevine.core.Attack;
import grapevine.core.Consensus;
import grapevine.core.Engines;
import grapevine.core.LossFunction;
import grapevine.core.Metric;
import grapevine.core.Schedule;
import grapevine.core.StoppingRule;
import grapevine.core.Task;
import grapevine.core.Thinning;
import grapevine.core.TrainingOption;
import grapevine.data.Corruption;
import grapevine.data.Dataset;
import grapevine.data.Dirichlet;
import grapevine.data.Imbalance;
import grapevine.data.Partition;
import grapevine.data.Shards;
import grapevine.data.Shift;
import grapevine.data.SizeRatio;
import grapevine.data.Source;
import grapevine.data.Sources;
import grapevine.graph.GraphSchedule;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.graph.Weights;
import grapevine.lab.experiments.ChoiceCheck;
import grapevine.lab.experiments.ExperimentSettings;
import grapevine.lab.experiments.Misfits;
import grapevine.lab.live.LiveRun;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Given;
import grapevine.lab.setup.GraphFamily;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.OwnTask;
import grapevine.lab.setup.Removal;
import grapevine.lab.setup.Saving;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.StartingWeights;
import grapevine.lab.tensorboard.RunFolder;
import grapevine.lab.warnings.WarningLog;
import grapevine.simulation.Observation;
import grapevine.simulation.Training;
import grapevine.tasks.Agreement;
import grapevine.tasks.Architectures;
import grapevine.tasks.Models;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A decentralized learning experiment: a graph of clients, what they learn, and with which algorithm.
 *
 * <pre>{@code
 *   Experiment.ring(8).dirichlet(0.1).klAdam().run(50).chart();
 *   Experiment.ring(8).channel(c -> c.drop(0.1)).algorithm(new NonlinearGossip(0.5, 0.3)).run(50);
 * }</pre>
 *
 * <p>Everything has a default. {@code channel}, {@code availability} and {@code timing} also take a function that
 * changes the current value. Experiments are immutable, so a notebook can branch from any cell. A later value replaces
 * an earlier one of the same setting; otherwise, the order of calls does not matter. A choice that conflicts with
 * another, or that the run cannot use, is refused. In a comparison, it needs to apply to only one of the experiments.
 *
 * <p>Defaults: Metropolis weights (column-stochastic for one-way links), synthetic digits split at random,
 * {@code mlp(64)} ({@code uNet} for masks, {@code mlp(64, 64)} for numeric targets), {@link GossipSgd}, batches of 32,
 * one local step (20 for algorithms that need them), a constant learning rate, measurements after rounds 1, 2, 5 and every tenth, seed 0, a suitable
 * engine.
 */
public final class Experiment extends Facade<ExperimentSettings> {

    Experiment(ExperimentSettings settings) {
        super(settings);
    }

    static Experiment of(Setup setup) {
        return new Experiment(ExperimentSettings.of(setup));
    }

    private <G extends Record, T> Change<Experiment, T> with(Component<G, T> setting) {
        return value -> new Experiment(inside().choose(setting).to(value));
    }

    private Experiment withRate(Algorithm<?> algorithm, double eta) {
        return new Experiment(inside().algorithm(algorithm, eta));
    }

    /** n clients in a circle; see {@link Topology#ring}. */
    public static Experiment ring(int clients) {
        return on(Topology.ring(clients));
    }

    /** A grid with opposite sides joined; see {@link Topology#torus}. */
    public static Experiment torus(int rows, int columns) {
        return on(Topology.torus(rows, columns));
    }

    /** Client 0 is linked to all others; see {@link Topology#star}. */
    public static Experiment star(int clients) {
        return on(Topology.star(clients));
    }

    /** Every client is a neighbour of all others; see {@link Topology#complete}. */
    public static Experiment complete(int clients) {
        return on(Topology.complete(clients));
    }

    /** Federated learning: some clients exchange with a server in each round; see {@link Topology#federated}. */
    public static Experiment federated(int clients, int participants) {
        return on(Topology.federated(clients, participants));
    }

    /** A random graph in which each link exists with probability u; see {@link Topology#erdosRenyi}. */
    public static Experiment erdosRenyi(int clients, double u, long seed) {
        return on(Topology.erdosRenyi(clients, u, seed));
    }

    /** Any connected graph, such as {@code Topology.hypercube(4)} or {@code Topology.directedRing(8)}. */
    public static Experiment on(Topology topology) {
        return of(Setup.on(topology));
    }

    /** Several experiments side by side; with equal seeds, they share data, batches and initial models. */
    public static Comparison compare(Experiment... experiments) {
        Comparison all = Comparison.of(experiments);
        try {
            ChoiceCheck.ofGroup(Arrays.stream(experiments).map(Facades::inside).toList(), 0);
            return all;
        } catch (RuntimeException refused) {
            all.close();
            throw refused;
        }
    }

    /** This experiment with several algorithms side by side. */
    public Comparison compare(Algorithm<?>... algorithms) {
        return compare(Arrays.stream(Arguments.required("compare", algorithms))
                .map(this::algorithm)
                .toArray(Experiment[]::new));
    }

    /** The same experiment on another graph, which may have another number of clients. */
    public Experiment topology(Topology topology) {
        return with(Setup::topology).to(Arguments.required("topology", topology));
    }

    /**
     * The same experiment with another number of clients, on the same kind of graph. The graph's other numbers stay, such
     * as the participants of a federation.
     *
     * <pre>{@code Sweep.of(Experiment.ring(8)).vary("clients", Experiment::clients, 4, 8, 16)}</pre>
     *
     * @throws IllegalArgumentException if the number does not decide the graph, as for a torus or a graph from a file
     */
    public Experiment clients(int clients) {
        return topology(GraphFamily.resized(setup().topology(), clients));
    }

    /**
     * The mixing weights: a rule such as {@code new UniformWeights()}, or your own mixing matrix from {@code
     * MixingMatrix.of(graph, weights)}.
     */
    public Experiment mixing(Weights weights) {
        return with(Setup::mixing).to(Arguments.required("mixing", weights));
    }

    /** Graphs that change from round to round, such as {@code new RandomEdges(0.5)}. */
    public Experiment graphs(GraphSchedule schedule) {
        return with(Setup::graphs).to(Arguments.required("graphs", schedule));
    }

    /** How links drop, delay, compress or corrupt messages. */
    public Experiment channel(Channel channel) {
        return with(Setup::channel).to(Arguments.required("channel", channel));
    }

    /** Changes the channel, such as {@code c -> c.drop(0.1).staleness(3)}. */
    public Experiment channel(UnaryOperator<Channel> change) {
        return channel(Arguments.required("channel", change).apply(setup().channel()));
    }

    /** When clients are available, and when the network is partitioned. */
    public Experiment availability(Availability availability) {
        return with(Setup::availability).to(Arguments.required("availability", availability));
    }

    /** Changes the availability, such as {@code a -> a.churn(0.1)}. */
    public Experiment availability(UnaryOperator<Availability> change) {
        return availability(Arguments.required("availability", change).apply(setup().availability()));
    }

    /** When clients compute and exchange models, and how long that takes. */
    public Experiment timing(Timing timing) {
        return with(Setup::timing).to(Arguments.required("timing", timing));
    }

    /** Changes the timing, such as {@code t -> t.compute(new ExponentialTime(1))}. */
    public Experiment timing(UnaryOperator<Timing> change) {
        return timing(Arguments.required("timing", change).apply(setup().timing()));
    }

    /** When its Poisson clock rings, a client exchanges with a random neighbour; each exchange is one round. */
    public Experiment asynchronous() {
        return timing(t -> t.clocks(Clocks.clients(1)));
    }

    /**
     * A data set by name: {@code digits, digit-pairs, mnist, fashion-mnist, cifar-10, cifar-100, tiny-imagenet, magic,
     * showers, mhealth, activities, spambase}; points in the plane {@code blobs, moons, rings, spirals}; with masks {@code polyps, kvasir-seg}; with numeric targets {@code sine,
     * least-squares}.
     */
    public Experiment data(String name) {
        return data(Sources.named(Arguments.required("data", name)));
    }

    /** A data set from a source such as {@code new Csv(path, "label")}, which is loaded at once. */
    public Experiment data(Source source) {
        Records.require("data(source)", Arguments.required("data", source), "Source");
        return new Experiment(inside().data(source));
    }

    /** Your own data set. */
    public Experiment data(Dataset dataset) {
        return data((Source) new Given(Arguments.required("data", dataset)));
    }

    /** How the data are split among the clients, such as {@code new ClassesPerClient(2)}; by default at random. */
    public Experiment partition(Partition partition) {
        Records.require("partition(partition)", Arguments.required("partition", partition), "Partition");
        return with(FromData::partition).to(partition);
    }

    /** Label skew: the smaller alpha > 0, the more the clients differ; see {@link Dirichlet}. */
    public Experiment dirichlet(double alpha) {
        return partition(new Dirichlet(alpha));
    }

    /** Label skew: each client gets this many shards of examples sorted by label; see {@link Shards}. */
    public Experiment shards(int perClient) {
        return partition(new Shards(perClient));
    }

    /** Unequal client sizes: the smallest has beta times as many examples as the largest; see {@link SizeRatio}. */
    public Experiment imbalance(double beta) {
        return imbalance(new SizeRatio(beta));
    }

    /** Unequal client sizes, such as {@code new DirichletSizes(0.5)}. */
    public Experiment imbalance(Imbalance sizes) {
        Records.require("imbalance(sizes)", Arguments.required("imbalance", sizes), "Imbalance");
        return with(FromData::imbalance).to(sizes);
    }

    /** Corrupts the training images of some clients, such as {@code new JpegNoise(2, 0.1)}. */
    public Experiment corruption(Corruption corruption) {
        Records.require("corruption(corruption)", Arguments.required("corruption", corruption), "Corruption");
        return with(FromData::corruption).to(corruption);
    }

    /** Lets inputs, labels and the examples that have arrived differ by client and round. */
    public Experiment shift(Shift shift) {
        Records.require("shift(shift)", Arguments.required("shift", shift), "Shift");
        return with(FromData::shift).to(shift);
    }

    /**
     * Holds out this share of the training examples, in (0, 1), and measures the clients' models on them: {@code
     * validationLoss}, {@code validationAccuracy} and so on. They are for choices such as {@code until(new
     * EarlyStopping(50))}, after which the test scores are still honest.
     */
    public Experiment validation(double share) {
        Records.require(share > 0 && share < 1, "validation(share) needs 0 < share < 1, got " + share);
        return with(FromData::validation).to(share);
    }

    /**
     * Holds out this share of the training examples, in (0, 1), for a {@link grapevine.core.ClientAlgorithm} whose clients and
     * server read them with {@code publicBatch(size, k)}, as in distillation. None of them is a validation example.
     */
    public Experiment publicExamples(double share) {
        Records.require(share > 0 && share < 1, "publicExamples(share) needs 0 < share < 1, got " + share);
        return with(FromData::publicExamples).to(share);
    }

    /**
     * A model by name: {@code softmax, mlp(64), mlp(128, 64), convNet, leNet, fedAvgCnn, dropoutCnn, groupNormCnn, patchResNet, resNet8, resNet20, resNet20BatchNorm, resNet18, resNet50}; for data
     * with masks {@code uNet, uNet(8, 16)}; for numeric targets {@code linear} or any of the first group but
     * {@code softmax}; the variational autoencoders {@code vae, vae(512, 256, 2), convVae, convVae(32, 64, 32)}; and for
     * texts the language model {@code transformer}, whose sizes are {@code transformer(width, layers, heads, context)}.
     */
    public Experiment model(String name) {
        Models.named(Arguments.required("model", name)); // rejects unknown names at once
        return with(FromData::model).to(new FromData.Named(name));
    }

    /**
     * Your own model: a supplier of uninitialised DJL blocks with one output per class, pixel or target.
     *
     * <p>The block may have more outputs than the data have classes. If the labels are whole numbers, label k then
     * belongs to output k. Other classes keep their positions, and the spare outputs follow. The loss, predictions and
     * attacks treat each output as a class, while the macro AUC leaves spare ones out. With exactly one output for each
     * class, output k is the class at position k, whatever its label.
     *
     * <p>For two classes, it may return one logit z, which metrics and algorithms see as (0, z). {@code Bristle},
     * {@code FedGela} and {@code Kafal} refuse such a model, since they need an output for each class.
     *
     * <p>A layer of your own has to get its parameters from its {@code ParameterStore}. If it uses
     * DJL's {@code GradientCollector} or {@code NDScope} itself, it must write
     * {@code x.mul(x.getManager().create(2f))} for {@code x.mul(2)}, and likewise for {@code div}
     * and {@code pow}. DJL may otherwise free the number before the backward pass, which gives a
     * wrong gradient.
     */
    public Experiment model(Supplier<? extends Block> block) {
        return with(FromData::model).to(new FromData.Own(Arguments.required("model", block)));
    }

    /** Different models for different clients, such as {@code new Architectures("mlp(16)", "leNet")}. */
    public Experiment model(Architectures architectures) {
        return with(FromData::model).to(new FromData.PerClient(Arguments.required("model", architectures)));
    }

    /**
     * Each client's batch normalisation uses the statistics of its own training examples, as it always does on a graph. By
     * default, a server pools those of the clients whose uploads have arrived, and they count as traffic.
     *
     * <p>A server's clients send their statistics uncompressed, and an attack cannot forge them, so
     * attacks on messages need this call. The initial model has the statistics of all clients. On a
     * graph, the mean model has those of all honest clients that have not crashed.
     */
    public Experiment localStatistics() {
        return with(FromData::localStatistics).to(true);
    }

    /**
     * Draws the initial weights and biases of dense and convolutional layers as PyTorch does: uniformly in +-1 / sqrt(m),
     * for a unit with m inputs. By default, weights are normal with variance 2 / m, and biases are 0. A layer's own
     * initializer takes precedence.
     */
    public Experiment pyTorchInitialisation() {
        return with(FromData::pyTorchInitialisation).to(true);
    }

    /**
     * Starts all clients at the weights in a safetensors file, from {@code run.model().save(path)} or from PyTorch. If
     * the file names its model, that is the default for {@code model(name)}.
     *
     * <p>It reads float32, float16, bfloat16 and float64. A saved model is joined with the data by name: columns, words,
     * classes, labels and a table's target. Its first and last layers are rewritten for the new order and scaling, so
     * that it starts by predicting as it did. A new word, label or target starts with the weights 0, and a new class
     * with the mean of the saved ones. Other columns, types and units are refused.
     *
     * <p>This needs dense layers at both ends that are not frozen. With other layers, the data must have the same order, and the weights
     * stay as they are if the data are standardised as the saved ones were. A block that computes something else from
     * the same weights is refused. Weights from PyTorch carry no names of classes, and are used as they are.
     *
     * <p>A saved run resumes without the file. New runs, sweeps, jobs and {@code Run.from(picture)} need it unchanged.
     *
     * @throws IllegalArgumentException if the file cannot be used; {@code run} rejects weights that do not fit the model
     */
    public Experiment startFrom(Path weights) {
        return new Experiment(inside().startFrom(StartingWeights.of(weights)));
    }

    /** As {@link #startFrom(Path)}, by the file's name: {@code startFrom("model.safetensors")}. */
    public Experiment startFrom(String weights) {
        return startFrom(FileNames.path("startFrom(weights)", weights));
    }

    /**
     * Declares that the weights of {@link #startFrom(Path)} reveal nothing about the clients' data, since they were trained
     * on other data or on public ones. Without this, a private run that starts from them has an infinite epsilon. It does not hold for weights that replace these later.
     */
    public Experiment publicStart() {
        return with(FromData::publicStart).to(true);
    }

    /**
     * A task without a data set, such as a {@link grapevine.tasks.Quadratic}. It is refused beside a choice of data, a partition
     * or a model. The run does not close it.
     */
    public Experiment task(Task task) {
        return with(Setup::learning).to(new OwnTask(Arguments.required("task", task)));
    }

    /** No learning: the clients average numbers that each drew from N(0, 1); see {@link Agreement}. */
    public Experiment consensusOnly() {
        return with(Setup::learning).to(Setup.averaging(setup().topology()));
    }

    /** No learning: the clients average these numbers, one for each client, as in {@code consensusOnly(0, 6, 12)}. */
    public Experiment consensusOnly(double... values) {
        return task(Agreement.from(Arguments.required("consensusOnly", values)));
    }

    /** The algorithm: a shipped one such as {@code new NonlinearGossip(0.5, 0.3)}, or your own record. */
    public Experiment algorithm(Algorithm<?> algorithm) {
        return new Experiment(inside().algorithm(algorithm));
    }

    /** {@link GossipSgd} with its default learning rate. */
    public Experiment gossipSgd() {
        return algorithm(new GossipSgd());
    }

    /** {@link GossipSgd}. */
    public Experiment gossipSgd(double learningRate) {
        return withRate(new GossipSgd(learningRate), learningRate);
    }

    /** {@link EuclideanAdam} with its default learning rate. */
    public Experiment euclideanAdam() {
        return algorithm(new EuclideanAdam());
    }

    /** {@link EuclideanAdam}. */
    public Experiment euclideanAdam(double learningRate) {
        return withRate(new EuclideanAdam(learningRate), learningRate);
    }

    /** {@link KlAdam}, our reading of KL-barycentric consensus, with its default learning rate. */
    public Experiment klAdam() {
        return algorithm(new KlAdam());
    }

    /** {@link KlAdam}. */
    public Experiment klAdam(double learningRate) {
        return withRate(new KlAdam(learningRate), learningRate);
    }

    /** How clients merge the models they receive, such as {@code new TrimmedMean(1)}, instead of averaging them. */
    public Experiment consensus(Consensus operator) {
        return with(Setup::consensus).to(Arguments.required("consensus", operator));
    }

    /** Makes this many random clients Byzantine, with an attack such as {@code new SignFlip()}. Scores exclude them.
     * With 0 clients nobody attacks, but the run still measures the {@code attackSuccess} of an attack on the data. */
    public Experiment attack(int clients, Attack attack) {
        return new Experiment(inside().attack(clients, attack));
    }

    /** Takes {@link #attack} back: all clients are honest. */
    public Experiment withoutAttack() {
        return with(Setup::attack).to(null);
    }

    /**
     * Removes a client, counted from 0. {@code run.experiment().withoutClient(3).run(50)} retrains without it, and {@code
     * run.fork(e -> e.withoutClient(3))} goes on without it.
     *
     * <p>The client sends and receives nothing, has no weight, and does not count in mean scores. All others keep their
     * numbers, examples and mini-batches, and in synchronous rounds all their random draws. So if a server would have
     * drawn this client, the round has one participant less. On a graph, its links are gone, and its neighbours keep the
     * weight that they gave it.
     *
     * <p>The metrics of a task without data, such as the {@code error} of a {@code Quadratic}, still refer to all clients.
     *
     * <p>Its examples no longer reach any model. What was done before the examples were dealt still depends on them: the
     * standardisation, categories and vocabulary of a table or of texts, and who got which examples. So do rules that ask
     * for the clients' sizes, such as {@code bySamples}. Examples that {@link #validation} or {@link #publicExamples} have
     * held out belong to no client and stay, as do copies that other clients have. {@link #partition()} and {@link
     * #labels()} show the examples as they were dealt.
     *
     * @see grapevine.privacy.MembershipInference
     */
    public Experiment withoutClient(int client) {
        Records.require(client >= 0, "withoutClient(client) needs a client >= 0, got " + client);
        return with(Setup::withoutClient)
                .to(Stream.concat(setup().withoutClient().stream(), Stream.of(client))
                        .sorted()
                        .distinct()
                        .toList());
    }

    /**
     * Removes some training examples of a client, from the start or in a fork. Its weight, its class weights and its
     * mini-batches then follow from the rest. {@link #withoutClient} says what still depends on removed examples. Runs that
     * only tune a sweep deal the examples anew, and so remove the same share of the client's rows, and not the same ones.
     *
     * @param rows positions in {@code partition().get(client)}, from 0; an earlier removal does not shift them
     */
    public Experiment withoutRows(int client, int... rows) {
        var removed = new Removal.Rows(
                client, rows == null ? null : Arrays.stream(rows).boxed().toList());
        return with(Setup::withoutRows)
                .to(Stream.concat(setup().withoutRows().stream(), Stream.of(removed))
                        .toList());
    }

    /** Takes {@link #consensus} back: clients average the models they receive. */
    public Experiment withoutConsensus() {
        return with(Setup::consensus).to(null);
    }

    /**
     * The learning rate, > 0, of the algorithm, also of one that is chosen later. It replaces the rate that the algorithm
     * had, and a later call that names a rate, such as {@code klAdam(0.01)}, replaces it in turn. A later {@code
     * algorithm(...)} whose rate is not its default is refused, and so is a sweep that gives all runs other rates.
     */
    public Experiment learningRate(double eta) {
        return new Experiment(inside().learningRate(eta));
    }

    /**
     * The upper bound: one client trains on all the data, with batches as large as those of all clients together. With
     * {@code gossipSgd()} this is SGD, with {@code euclideanAdam()} Adam.
     */
    public Experiment centralized() {
        return with(Setup::centralized).to(true);
    }

    /** The number of samples that each client draws per step, >= 1. */
    public Experiment batch(int samples) {
        return with(Training::batch).to(samples);
    }

    /** The number of steps that each client does per round, >= 1; only the last one communicates. The default is {@link Algorithm#defaultLocalSteps}. */
    public Experiment localSteps(int steps) {
        return with(Training::localSteps).to(steps);
    }

    /**
     * Adds training options, such as {@code new LocalEpochs(2)}, {@code new Momentum(0.9)}, {@code new
     * WeightDecay(5e-4)}, {@code new GradientClipping(1)}, {@code new RandomCrop(4)}, {@code new RandomFlip()},
     * {@code new ClassWeights()} or {@code new LocalLayers(1)}. An option replaces an earlier one of its class;
     * otherwise their order does not matter. {@code run} rejects options that do not fit the algorithm or the data.
     */
    public Experiment trainWith(TrainingOption... options) {
        Records.require(
                options == null
                        || Arrays.stream(options)
                                        .filter(LossFunction.class::isInstance)
                                        .count()
                                < 2,
                "trainWith(options) needs one loss, got several; add their terms in one LossFunction");
        List<TrainingOption> all = new ArrayList<>(setup().training().trainWith());
        for (TrainingOption option : Arguments.required("trainWith", options))
            all.add(Arguments.required("trainWith", option));
        return with(Training::trainWith).to(all);
    }

    /** How the learning rate changes over the rounds, such as {@code new CosineDecay(500)}. */
    public Experiment schedule(Schedule schedule) {
        return with(Training::schedule).to(Arguments.required("schedule", schedule));
    }

    /** Repeats the averaging in each round until the squared distances to the mean sum to at most V. */
    public Experiment gossipUntil(double V) {
        Records.require(V > 0 && V < Double.POSITIVE_INFINITY, "gossipUntil(V) needs a finite V > 0, got " + V);
        return with(Training::gossipUntil).to(V);
    }

    /** Starts each client at its own random model, instead of all at the same one. */
    public Experiment differentStarts() {
        return with(Training::differentStarts).to(true);
    }

    /** Measures every {@code rounds} rounds, >= 1; by default after rounds 1, 2, 5 and every tenth. */
    public Experiment evaluateEvery(int rounds) {
        return with(Observation::evaluateEvery).to(rounds);
    }

    /**
     * Saves time by measuring the history, and so curves and stopping rules, on a stratified sample of this many test
     * examples, which is the same for all seeds and algorithms. {@link Run#accuracy}, {@link Run#value} and a sweep's final
     * scores still use the whole test set. {@code run} rejects a {@link #task}.
     *
     * <p>{@code history()}, {@code table()}, the round that {@code best()} chooses and added metrics use the sample
     * too, and tables have the column {@code test_sample}. Validation examples and the rows of {@code OwnTestScores}
     * are never sampled. A very rare class may get no example. Regression and segmentation use ranges of the targets as
     * classes. A test set that is no larger than the sample is used whole.
     */
    public Experiment evaluateOn(int examples) {
        return with(Observation::evaluateOn).to(examples);
    }

    /** Adds a metric, such as {@code Metric.of("norm", s -> ...)}. */
    public Experiment metric(Metric metric) {
        return with(Observation::metric).to(setup().observation().metrics(Arguments.required("metric", metric)));
    }

    /** Keeps models for {@link Run#draws}: one in {@code every} rounds after {@code burnIn}, at most {@code most}. */
    public Experiment draws(int burnIn, int every, int most) {
        return with(Observation::draws).to(new Thinning(burnIn, every, most));
    }

    /**
     * The seed of all random numbers. Equal seeds give equal runs, bit for bit, with the same operating system, kind of
     * processor and engine. Another machine may round differently, and long runs amplify that.
     */
    public Experiment seed(long seed) {
        return with(Setup::seed).to(seed);
    }

    /**
     * The tensor engine: by default {@code PyTorch}, but {@code Java} for {@code consensusOnly()}, {@code Quadratic}
     * and {@code GaussianMean}. {@code Java} cannot train models; {@code MXNet} can, 2 to 10 times more slowly.
     *
     * <p>The system property {@code grapevine.engine} changes the default.
     */
    public Experiment engine(String name) {
        return with(Setup::engine).to(Engines.require(Arguments.required("engine", name)));
    }

    /**
     * Saves the run to this file every {@code rounds} rounds, >= 1. If a checkpoint of the same run is there, with the
     * same code, data and rules and no more rounds than a call asks for, that call goes on from there. Each experiment
     * has its own: the file holds the latest, and the folder {@code NAME.kept} all others, so runs and kernels may share
     * a path.
     *
     * <p>{@code Run.resume(path)} goes on saving to the file that it is given. A path that cannot be written is refused
     * before the first round. If writing fails later, the run stops after the current round, and the previous file stays.
     *
     * <p>If several calls continue one run, the last checkpoint of each call is kept, so that running the cells again
     * repeats few rounds. In a loop of {@code run(20)}, choose an interval that divides 20, since a call that has done
     * less than an interval leaves no checkpoint. Up to 100 such earlier states of a run stay within 1 GB, but at least
     * three.
     *
     * <p>A run whose code cannot be recognised goes on only by {@code resume(path)}. Claims and {@code play()} write no
     * checkpoints.
     */
    public Experiment checkpointEvery(int rounds, Path path) {
        return with(Setup::checkpointEvery).to(new Saving(rounds, path));
    }

    /** As {@link #checkpointEvery(int, Path)}, by the file's name: {@code checkpointEvery(10, "long.run")}. */
    public Experiment checkpointEvery(int rounds, String path) {
        return checkpointEvery(rounds, FileNames.path("checkpointEvery(rounds, path)", path));
    }

    /**
     * Writes the metrics and settings of each run to a subfolder of this folder while it runs, for {@code tensorboard
     * --logdir FOLDER}. Its forks, comparisons and sweeps write there too. The folder changes no number, and is no part of
     * the experiment's text, of {@code equals}, or of saved runs and pictures.
     *
     * <p>A subfolder's name ends in a hash of the experiment, so after an edit the new curve
     * appears beside the old one. Running a cell again replaces its curve, and a continued run has
     * one curve from round 0. Scalars are float32: each metric's mean, {@code _min} and
     * {@code _max}, the costs under {@code cost/}, the scores of tuning under {@code tuning/}, and
     * {@code diverged}. Claims, playgrounds and real peers write no logs.
     *
     * @throws IllegalArgumentException if the folder cannot be written; a later error only gives a warning
     */
    public Experiment tensorBoard(Path folder) {
        return new Experiment(inside().with(ExperimentSettings::tensorBoard).to(RunFolder.root(folder)));
    }

    /** As {@link #tensorBoard(Path)}, by the folder's name: {@code tensorBoard("logs")}. */
    public Experiment tensorBoard(String folder) {
        return tensorBoard(FileNames.path("tensorBoard(folder)", folder));
    }

    /**
     * Runs this many rounds, >= 0. If the run diverges or fails, {@link Run#failed()} returns it as it was after its
     * last complete round.
     */
    public Run run(int rounds) {
        return started(rounds > 0).run(rounds);
    }

    /**
     * Shows the experiment with controls to play it, and to change it while it trains; see {@link Playground}. On {@code
     * data("spirals")} and other points in the plane, each client shows its examples and its decision regions.
     */
    public Playground play() {
        ChoiceCheck.ofGroup(List.of(inside()), 0);
        return new Playground(setup());
    }

    /** Runs until this virtual time, >= 0, and finishes the round in which it is reached. */
    public Run until(double time) {
        return started(time > 0).until(time);
    }

    /** Runs until a rule stops it, such as {@code new MetricAbove("accuracy", 0.9)}; see {@link Run#until(StoppingRule)}. */
    public Run until(StoppingRule rule) {
        Arguments.required("until", rule);
        return started(true).until(rule);
    }

    /** Resumes a saved run of this experiment, even if the experiment uses classes defined in a notebook. */
    public Run resume(Path saved) {
        return Run.of(LiveRun.resume(inside(), Arguments.required("resume", saved)));
    }

    /** As {@link #resume(Path)}, by the file's name: {@code resume("ring.run")}. */
    public Run resume(String saved) {
        return resume(FileNames.path("resume(saved)", saved));
    }

    /** The graph of the clients. */
    public Topology topology() {
        return setup().graph();
    }

    /** The mixing matrix W. */
    public MixingMatrix mixing() {
        return setup().weights();
    }

    /** The number of training examples per client and class, shape (clients, classes); targets are binned. */
    public int[][] labels() {
        return setup().data("labels()").labels(setup().topology().clients(), setup().centralized(), setup().streams());
    }

    /** The indices of each client's training examples; {@code IndexPartition.write(indices, file)} saves them. */
    public List<int[]> partition() {
        return setup().data("partition()")
                .shares(setup().topology().clients(), setup().centralized(), setup().streams());
    }

    /** {@link #labels} as a heat map. */
    public Chart labelsChart() {
        int[][] counts = labels();
        var from = setup().data("labelsChart()");
        return Chart.of(LabelsChart.of(counts, from.shown(from.source().load()).classes()));
    }

    /** Some training images of each client, as it sees them. */
    public Pictures pictures() {
        return setup().data("pictures()")
                .pictures(setup().topology().clients(), setup().centralized(), setup().streams());
    }

    /** A drawing of the graph. */
    public Chart topologyChart() {
        return Chart.of(TopologyDrawing.of(topology().name(), topology().neighbors()));
    }

    /** Whether both have the same settings, regardless of the order in which they were chosen. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Experiment that && inside().equals(that.inside());
    }

    @Override
    public int hashCode() {
        return inside().hashCode();
    }

    /** The Java expression that creates this experiment. */
    @Override
    public String toString() {
        return inside().toString();
    }

    Setup setup() {
        return inside().setup();
    }

    private Run started(boolean forRounds) {
        LiveRun run = LiveRun.of(inside(), Lineage.NONE, forRounds);
        try {
            Misfits.refuse(setup(), run.simulation().task());
            return Run.of(run.warningTo(new WarningLog().checkedBy(ChoiceCheck.of(List.of(inside()))::observe)));
        } catch (RuntimeException refused) {
            run.close();
            throw refused;
        }
    }

    /** A user's change for the machinery, which is told by null if it gives no experiment. */
    static UnaryOperator<ExperimentSettings> ofSettings(UnaryOperator<Experiment> change) {
        return settings -> Optional.ofNullable(change.apply(new Experiment(settings)))
                .map(Facades::inside)
                .orElse(null);
    }
}
