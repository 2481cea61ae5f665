package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.training.ParameterStore;
import ai.djl.training.loss.Loss;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.HiddenLayers;
import grapevine.core.Layout;
import grapevine.core.ParameterSubsets;
import grapevine.core.Statistics;
import grapevine.core.internal.CommonStart;
import grapevine.core.internal.MixedArchitectures;
import grapevine.core.internal.SiteTests;
import grapevine.core.internal.evaluation.TestSample;
import grapevine.core.internal.gradients.ClippedGradients;
import grapevine.core.internal.gradients.PassTask;
import grapevine.core.internal.networks.Architecture;
import grapevine.core.internal.networks.ModelPart;
import grapevine.core.internal.networks.NetworkTask;
import grapevine.core.internal.networks.TaskNetworks;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.internal.labels.LabelSpace;
import grapevine.machine.Feed;
import grapevine.machine.Parallel;
import grapevine.tasks.internal.ModelTask;
import grapevine.tasks.internal.ShiftedData;
import grapevine.tasks.internal.WholeModel;
import grapevine.tasks.internal.layers.DirectNetwork;
import grapevine.tasks.internal.layers.Examples;
import grapevine.tasks.internal.network.BlockArchitecture;
import grapevine.tasks.internal.network.Learning;
import grapevine.tasks.internal.network.Lesson;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.internal.network.Network;
import grapevine.tasks.internal.network.NetworkPass;
import grapevine.tasks.internal.network.StatisticsEstimator;
import grapevine.tasks.internal.network.WeightLimit;
import grapevine.tasks.internal.network.WeightedLoss;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Trains a DJL block on examples. Each client has its own training examples; all share the test examples and start at
 * the same random model. Subclasses define targets and scores.
 */
abstract sealed class BlockTask
        implements ModelTask, ClippedGradients, PassTask, CommonStart, NetworkTask, MixedArchitectures
        permits Autoencoder,
                Classification,
                FurtherTask,
                LanguageModelling,
                MultiLabelClassification,
                Regression,
                Segmentation,
                TokenClassification {
    private static final int EVALUATION_BATCH = 250;
    static final long EVALUATION_SEED = 0;

    final Dataset data;
    private final ClientExamples local;
    private final Network network;
    private final NDManager base;
    private final BlockArchitecture architecture;
    private final NeededOutputs needed;
    private final Loss meanLoss;
    private FurtherNetworks further; // an attack's goal shares those of its task
    private Layout layout;
    private List<Integer> declaredSamples; // null: the real numbers
    private StatisticsEstimator statistics;
    final TaskTests tests;
    private volatile boolean replacedLoss;

    BlockTask(
            Dataset data, List<int[]> shares, Block block, NeededOutputs needed, Loss loss, String engine, long seed) {
        this(data, shares, block, shape(data, 1), needed, loss, engine, seed);
    }

    /** The same for a block whose input is not shaped like the data; {@code input} is the shape of a batch of 1. */
    BlockTask(
            Dataset data,
            List<int[]> shares,
            Block block,
            Shape input,
            NeededOutputs needed,
            Loss loss,
            String engine,
            long seed) {
        this.data = data;
        local = new ClientExamples(data, shares);
        base = Engines.manager(engine);
        WeightLimit limit = new WeightLimit(block);
        try (limit) {
            network = new Network(base, block, input, needed, loss, seed);
            architecture = new BlockArchitecture(network, block);
        } catch (RuntimeException refused) {
            base.close();
            throw refused;
        }
        this.needed = needed;
        meanLoss = loss;
        layout = network.layout();
        further = new FurtherNetworks(this);
        tests = new TaskTests(this, network, base);
    }

    /** Another block for the examples and the loss of a task. */
    BlockTask(BlockTask original, Block block, long seed) {
        this(
                original.data,
                original.local.shares,
                block,
                original.network.inputShape(),
                original.needed,
                original.meanLoss,
                original.engine(),
                seed);
        local.shift = original.local.shift;
        declaredSamples = original.declaredSamples;
    }

    @Override
    public final Architecture architecture() {
        return architecture;
    }

    @Override
    public final TaskNetworks networks() {
        return further;
    }

    /** Tests clients with the networks and the rule of another task. */
    final void testAs(BlockTask other) {
        further = other.further;
    }

    @Override
    public final void assignArchitectures(List<? extends Supplier<? extends Block>> blocks, long seed) {
        further.assign(blocks, seed);
        layout = Layout.flat(further.widest().layout().size());
    }

    @Override
    public final boolean architecturesDiffer() {
        return further.differ();
    }

    /** @deprecated a run calls this itself; {@code Experiment.publicExamples(share)} chooses the examples */
    @Deprecated
    public final void prepareFurtherNetworks(int[] publicExamples, boolean pyTorchInitialisation) {
        prepareFurtherNetworks(publicExamples, false, pyTorchInitialisation);
    }

    @Override
    public final void prepareFurtherNetworks(int[] publicExamples, boolean validation, boolean pyTorchInitialisation) {
        further.publish(publicExamples, validation);
        if (pyTorchInitialisation) further.initialiseAsPyTorch();
    }

    /** The shape of the outputs for one example. */
    final Shape outputShape() {
        return network.adapter().shape();
    }

    @Override
    public final NDArray testOutputs(int client, ModelPart part, NDArray model, NDArray inputs) {
        NDArray whole = estimator().complete(client < 0 ? model : estimator().append(model, client));
        return part.isWhole()
                ? network.answer(whole, inputs)
                : architecture.apply(part, network.parameters(whole, inputs.getManager()), inputs, false);
    }

    /** The outputs in a test, for a model that has been through {@link #withStatistics}. */
    NDArray tested(NDArray model, NDArray examples) {
        return further.marked(model) ? further.outputs(model, examples) : network.answer(model, examples);
    }

    @Override
    public final void passes(
            NDArray model,
            NDList parameters,
            Batch batch,
            PassTask.Request request,
            boolean training,
            ObjDoubleConsumer<NDArray> use) {
        Lesson fed = lesson(model.getManager(), model, batch, 0, 1); // the function may feed other examples
        Lesson own = new Lesson(fed.scope(), model, fed.examples().duplicate(), fed.targets(), fed.seed());
        long[] seed = {own.seed()};
        own.inParts(training ? atOnce() : testBatch(), (part, share) -> {
            NetworkPass pass = network.seeded(
                    seed[0]++,
                    () -> new NetworkPass(
                            loss(batch),
                            part,
                            architecture.byParameter(parameters),
                            request,
                            batch.clients()[0],
                            training));
            use.accept(training ? pass.objective() : pass.value(), share);
        });
    }

    @Override
    public final int testSize() {
        return data.test().size();
    }

    /** The task on whose test examples an attack's success is measured; null: none. */
    BlockTask attackGoal() {
        return null;
    }

    /** @deprecated a run calls this itself; {@code Experiment.evaluateOn(examples)} chooses the size */
    @Deprecated
    public final void drawTestSample(int examples) {
        drawTestSample(examples, false);
    }

    @Override
    public final void drawTestSample(int examples, boolean everyClass) {
        if (examples >= testSize()) return;
        tests.drawSample(examples, everyClass);
        if (attackGoal() != null) attackGoal().drawTestSample(examples, everyClass);
    }

    @Override
    public final int useTestSample(boolean use) {
        if (attackGoal() != null) attackGoal().useTestSample(use);
        return tests.useSample(use);
    }

    /** The data with the test examples that are in use. */
    final Dataset testedData() {
        return tests.data();
    }

    /** Checks that there are data. */
    static Dataset given(String task, Dataset data) {
        if (data == null) throw new IllegalArgumentException(task + "(data, ...) needs a data set, got null");
        return data;
    }

    /** A new memory manager; the caller closes it. */
    final NDManager manager() {
        return base.newSubManager();
    }

    /** The block's output for a batch, without dropout and the like. */
    final NDArray answer(NDArray row, NDArray examples) {
        return tested(withStatistics(row), examples);
    }

    /** A parameter store that gives the block these parameters for one pass. */
    final ParameterStore parameters(NDArray row, NDManager scope) {
        return network.parameters(withStatistics(row), scope);
    }

    /** The targets of the examples at these positions. */
    abstract NDArray targets(NDManager manager, Samples samples, int[] positions);

    /** The names of the scores. The loss is added as the last one. */
    abstract List<String> scores();

    /** The sum of each score over a batch of test examples. */
    abstract double[] sums(NDArray answers, NDArray targets);

    /** The score over all test examples, computed from the mean of its sums. */
    double score(int score, double mean) {
        return mean;
    }

    /** The most examples in one pass of the block, if memory limits them. */
    int atOnce() {
        return Integer.MAX_VALUE;
    }

    /** How many numbers the block gives for one example. */
    final int outputs() {
        return network.outputs();
    }

    /** The most examples in one pass of a test. */
    int testBatch() {
        return Math.min(EVALUATION_BATCH, atOnce());
    }

    /** Over how many terms the scores and the loss of these examples are means: one for each, unless a task differs. */
    long counted(Samples examples, int from, int to) {
        return (long) to - from;
    }

    /** Whether the first score is made of one term per example. */
    boolean hasTerms() {
        return true;
    }

    /** The rows of numbers that these examples have as targets, shape (examples, targets). */
    static NDArray targetRows(NDManager manager, Samples samples, int[] positions) {
        int width = samples.targetWidth();
        float[] values = new float[positions.length * width];
        for (int k = 0; k < positions.length; k++)
            System.arraycopy(samples.targets(), positions[k] * width, values, k * width, width);
        return manager.create(values, new Shape(positions.length, width));
    }

    /** What the targets of data of this kind mean; refuses other data. */
    static LabelSpace labelSpace(String task, Dataset data, LabelSpace.Kind kind) {
        LabelSpace space = given(task, data).metadata().labelSpace();
        if (space == null || space.kind() != kind)
            throw new IllegalArgumentException(task + "(data, ...) needs data with " + new LabelSpace(kind, List.of())
                    + ", got " + data.name() + "; use new Npz(file).load() with such labels");
        return space;
    }

    @Override
    public final Statistics statistics() {
        return further.testsByClient() ? further.marking(estimator()) : estimator();
    }

    private synchronized StatisticsEstimator estimator() {
        if (statistics == null)
            statistics = new StatisticsEstimator(
                    network,
                    local.shares,
                    (scope, positions) -> examples(scope, data.train(), positions, EVALUATION_SEED));
        return statistics;
    }

    @Override
    public final void keepStatisticsLocal() {
        estimator().keepLocal();
    }

    @Override
    public final WholeModel whole(float[] row, OptionalInt client) {
        if (further.differ()) {
            BlockTask own = further.ofClient(client.orElseThrow());
            return own.whole(Arrays.copyOf(row, own.layout().size()), client);
        }
        try (NDManager scope = manager()) {
            NDArray model = scope.create(row, new Shape(1, row.length));
            if (client.isPresent()) model = estimator().append(model, client.getAsInt());
            return network.whole(withStatistics(model));
        }
    }

    /** The models with the statistics of all clients' examples, unless they have their own. */
    final NDArray withStatistics(NDArray X) {
        if (further.marked(X)) return X;
        MixedArchitectures.refuse(this, "this metric or view", "scores(client) and model(client) look at one client");
        return estimator().complete(X);
    }

    /** The models with the statistics of their batches, as in training. */
    private NDArray normalised(NDArray X, Batch batch) {
        return estimator().complete(X, r -> local.positions(batch.clients()[r], batch.samples()[r]));
    }

    @Override
    public int clients() {
        return local.shares.size();
    }

    /** The kind of task, for messages. */
    @Override
    public String toString() {
        return getClass().getSimpleName();
    }

    @Override
    public final String gradientPath() {
        return further.differ() ? further.gradientPaths() : network.gradientPath();
    }

    @Override
    public Layout layout() {
        return layout;
    }

    @Override
    public List<String> parameterNames() {
        return further.differ() ? ModelTask.super.parameterNames() : network.parameterNames();
    }

    @Override
    public Optional<HiddenLayers> hiddenLayers() {
        return Optional.of(network.hiddenLayers());
    }

    /** The positions of a client's training examples. */
    final int[] share(int client) {
        return local.share(client);
    }

    @Override
    public int samples(int client) {
        return declaredSamples == null ? realSamples(client) : declaredSamples.get(client);
    }

    @Override
    public final void declareSamples(List<Integer> sizes) {
        declaredSamples = List.copyOf(sizes);
    }

    @Override
    public final int realSamples(int client) {
        return local.shares.get(client).length;
    }

    @Override
    public final String engine() {
        return base.getEngine().getEngineName();
    }

    @Override
    public NDArray differentStart(NDManager manager, IntFunction<RandomGenerator> random) {
        float[][] rows = new float[clients()][];
        for (int i = 0; i < rows.length; i++)
            rows[i] = Arrays.copyOf(
                    further.ofClient(i).network.fresh(base, random.apply(i).nextLong()), layout.size());
        return manager.create(rows);
    }

    @Override
    public NDArray losses(NDArray X, Batch batch) {
        if (further.differ()) return further.byClient(X, batch, 1, BlockTask::losses);
        Optional<float[]> direct = direct(X, List.of(batch)).map(layers -> layers.losses(X, r -> examples(batch, r)));
        float[] losses = direct.orElseGet(() -> lossesOnEngine(X, batch));
        return X.getManager().create(losses, new Shape(losses.length, 1));
    }

    /** The mean loss on one client's batch of the outputs with which a marked model is tested. */
    final double testedLoss(NDArray marked, Batch batch) {
        double[] sum = {0};
        try (NDManager scope = manager()) {
            lesson(scope, marked, batch, 0, 1)
                    .inParts(
                            testBatch(),
                            (part, share) -> sum[0] +=
                                    share * loss(batch).of(tested(part.rows(), part.examples()), part.targets()));
        }
        return sum[0];
    }

    private float[] lossesOnEngine(NDArray X, Batch batch) {
        float[] losses = new float[batch.clients().length];
        NDArray models = normalised(X, batch);
        Parallel.each(engine(), losses.length, r -> {
            try (NDManager scope = base.newSubManager()) {
                lesson(scope, models, batch, r, r + 1)
                        .inParts(
                                atOnce(),
                                (part, share) -> losses[r] += (float) share
                                        * loss(batch).of(network.answer(part.rows(), part.examples()), part.targets()));
            }
        });
        return losses;
    }

    @Override
    public NDArray answers(NDArray X, Batch batch) {
        MixedArchitectures.refuse(this, "answers(X, samples)", "leave out what calls it");
        NDList answers = new NDList();
        NDArray models = normalised(X, batch);
        for (int r = 0; r < batch.clients().length; r++)
            try (NDManager scope = base.newSubManager()) {
                Lesson one = lesson(scope, models, batch, r, r + 1);
                NDArray answer = network.answer(one.rows(), one.examples()).expandDims(0);
                answer.attach(X.getManager());
                answers.add(answer);
            }
        return NDArrays.concat(answers, 0);
    }

    @Override
    public NDArray outputs(NDArray X, NDArray inputs) {
        try (NDManager scope = base.newSubManager()) {
            NDArray models = withStatistics(rows(X, 0, (int) X.size(0), scope));
            NDList each = new NDList();
            for (int r = 0; r < X.size(0); r++)
                each.add(tested(rows(models, r, r + 1, scope), joined(inputs, r, r + 1, scope)));
            NDArray outputs = NDArrays.stack(each);
            outputs.attach(inputs.getManager());
            return outputs;
        }
    }

    @Override
    public NDArray gradients(NDArray X, NDArray inputs, NDArray targets, BinaryOperator<NDArray> loss, long[] seeds) {
        try (Learning learning = new Learning(network, atOnce(), loss)) {
            Learning.Lessons lessons = (from, to) -> {
                stopIfInterrupted();
                NDManager scope = learning.scope();
                return new Lesson(
                        scope,
                        rows(X, from, to, scope),
                        joined(inputs, from, to, scope),
                        joined(targets, from, to, scope),
                        seeds[from]);
            };
            return learning.rows(X, network.together(seeds.length), lessons, OptionalDouble.empty());
        }
    }

    @Override
    public NDArray passGradients(NDArray X, Batch batch, PassTask.Request request) {
        if (further.differ())
            return further.byClient(X, batch, X.size(1), (own, x, one) -> own.passGradients(x, one, request));
        try (Learning learning = network.learn(atOnce())) {
            return learning.rowsOf(X, (from, to) -> lesson(learning.scope(), X, batch, from, to), (r, leaves, part) -> {
                var pass = new NetworkPass(loss(batch), part, leaves, request, batch.clients()[r], true);
                NDArray objective = pass.objective();
                if (!pass.hasReadTaskLoss()) replacedLoss = true;
                return objective;
            });
        }
    }

    @Override
    public boolean hasReplacedLoss() {
        return replacedLoss;
    }

    @Override
    public NDArray passValues(NDArray X, Batch batch, PassTask.Request request, boolean mean) {
        Network.ENGINE.lock();
        try (NDManager results = manager()) {
            NDArray[] sums = new NDArray[batch.clients().length];
            Parallel.inOrder(engine(), sums.length, r -> {
                try (NDManager scope = manager()) {
                    network.seed(batch.seeds()[r]);
                    lesson(scope, X, batch, r, r + 1).inParts(mean ? atOnce() : testBatch(), (part, share) -> {
                        NetworkPass pass = new NetworkPass(
                                loss(batch),
                                part,
                                network.cut(part.rows(), part.scope()),
                                request,
                                batch.clients()[r],
                                false);
                        NDArray value = pass.value().mul(mean ? share : 1).toType(X.getDataType(), false);
                        value.attach(results);
                        sums[r] = sums[r] == null ? value : sums[r].add(value);
                    });
                }
            });
            NDArray all = NDArrays.stack(new NDList(sums));
            all.attach(X.getManager());
            return all;
        } finally {
            Network.ENGINE.unlock();
        }
    }

    /** The batches of some rows as one: from shape (k, b, ...) to ((to - from) b, ...). */
    private static NDArray joined(NDArray batches, int from, int to, NDManager scope) {
        Shape shape = batches.getShape();
        return rows(batches, from, to, scope).reshape(new Shape((to - from) * shape.get(1)).addAll(shape.slice(2)));
    }

    @Override
    public NDArray examples(NDManager manager, Batch batch) {
        ClientExamples.Drawn drawn = local.drawn(current().train(), batch, 0, batch.clients().length);
        NDArray examples = examples(manager, drawn.samples(), drawn.positions(), batch.seeds()[0])
                .duplicate();
        Shape each = examples.getShape().slice(1);
        examples.attach(manager);
        return examples.reshape(new Shape(batch.clients().length, batch.samples()[0].length).addAll(each));
    }

    @Override
    public NDArray start(NDManager manager, RandomGenerator random) {
        if (further.differ())
            return FurtherNetworks.padded(manager, clients(), layout.size(), (i, scope) -> further.ofClient(i)
                    .commonStart(scope));
        return commonStart(manager).repeat(0, clients());
    }

    @Override
    public final NDArray commonStart(NDManager manager) {
        String own = engine(), other = manager.getEngine().getEngineName();
        if (!own.equals(other))
            throw new IllegalArgumentException("task(task) needs a run on the engine of the task, " + own + ", got "
                    + other + "; call engine(\"" + own + "\")");
        return architecture.start(manager);
    }

    @Override
    public NDArray gradients(NDArray X, Batch batch) {
        return learn(X, batch, OptionalDouble.empty());
    }

    @Override
    public NDArray gradients(NDArray X, Batch batch, ParameterSubsets trained) {
        if (network.direct(X).isPresent() || network.program() != null)
            return ModelTask.super.gradients(X, batch, trained);
        trained.check(X);
        try (Learning learning = loss(batch).learn(atOnce())) {
            return learning.rows(X, (from, to) -> lesson(learning.scope(), X, batch, from, to), trained);
        }
    }

    @Override
    public Optional<NDArray> descend(NDArray X, Batch batch, double learningRate) {
        return Optional.of(learn(X, batch, OptionalDouble.of(learningRate)));
    }

    @Override
    public Optional<NDArray> descend(NDArray X, List<Batch> batches, double learningRate) {
        return directly(X, batches, OptionalDouble.of(learningRate));
    }

    @Override
    public Optional<NDArray> clippedSums(NDArray X, Batch batch, double clip) {
        return direct(X).filter(DirectNetwork::clips).map(direct -> direct.weighted(batch.classWeights())
                .clippedSums(X, r -> examples(batch, r), clip));
    }

    /** Empty unless the model is a {@link DirectNetwork}. */
    private Optional<NDArray> directly(NDArray X, List<Batch> batches, OptionalDouble learningRate) {
        IntFunction<List<Examples>> steps =
                r -> batches.stream().map(batch -> examples(batch, r)).toList();
        return direct(X, batches).map(direct -> direct.learn(X, steps, learningRate));
    }

    private Optional<DirectNetwork> direct(NDArray X, List<Batch> batches) {
        for (Batch batch : batches) for (int[] drawn : batch.samples()) if (drawn.length == 0) return Optional.empty();
        return direct(X)
                .map(direct -> batches.isEmpty()
                        ? direct
                        : direct.weighted(batches.get(0).classWeights()));
    }

    Optional<DirectNetwork> direct(NDArray X) {
        return further.differ() ? Optional.empty() : network.direct(X);
    }

    private WeightedLoss loss(Batch batch) {
        return new WeightedLoss(network, batch.classWeights());
    }

    /** The examples of one row of a batch. */
    private Examples examples(Batch batch, int row) {
        ClientExamples.Drawn drawn = local.drawn(current().train(), batch, row, row + 1);
        return new Examples(drawn.samples(), drawn.positions(), batch.seeds()[row]);
    }

    /** The number of examples of each client; 0 if they differ. */
    private static int size(Batch batch) {
        int size = batch.samples().length == 0 ? 0 : batch.samples()[0].length;
        return Arrays.stream(batch.samples()).allMatch(drawn -> drawn.length == size) ? size : 0;
    }

    private NDArray learn(NDArray X, Batch batch, OptionalDouble learningRate) {
        if (further.differ())
            return further.byClient(X, batch, X.size(1), (own, x, one) -> own.learn(x, one, learningRate));
        Optional<NDArray> direct = directly(X, List.of(batch), learningRate);
        if (direct.isPresent()) return direct.get();
        int together = size(batch) > 0 ? network.together(batch.clients().length) : 1;
        try (Learning learning = loss(batch).learn(atOnce())) {
            return learning.rows(X, together, (from, to) -> lesson(learning.scope(), X, batch, from, to), learningRate);
        }
    }

    /** The lesson for rows {@code from} (inclusive) to {@code to} (exclusive). */
    private Lesson lesson(NDManager scope, NDArray X, Batch batch, int from, int to) {
        stopIfInterrupted();
        ClientExamples.Drawn drawn = local.drawn(current().train(), batch, from, to);
        return new Lesson(
                scope,
                rows(X, from, to, scope),
                examples(scope, drawn.samples(), drawn.positions(), batch.seeds()[from]),
                targets(scope, drawn.samples(), drawn.positions()),
                batch.seeds()[from]);
    }

    @Override
    public Optional<List<Integer>> imageShape() {
        return Optional.of(data.shape()).filter(shape -> shape.size() == 3);
    }

    @Override
    public int tested() {
        return Math.min(TestSample.MOST_CLIENTS, clients());
    }

    @Override
    public Map<String, double[]> evaluate(NDArray X) {
        requireUnshifted("evaluate(X)");
        return evaluate(X, tests.data().test());
    }

    @Override
    public Map<String, double[]> evaluate(NDArray X, Samples examples) {
        return tests.scores(X, examples);
    }

    /** What each example of a batch adds to the sum of the first score. */
    double[] terms(NDArray answers, NDArray targets) {
        return IntStream.range(0, (int) targets.size(0))
                .mapToDouble(k -> {
                    try (NDManager scope = manager()) {
                        return sums(rows(answers, k, k + 1, scope), rows(targets, k, k + 1, scope))[0];
                    }
                })
                .toArray();
    }

    @Override
    public final SiteTests siteTests(String call) {
        requireUnshifted(call);
        if (data.clients().isEmpty()) throw SiteTests.withoutSites(call, data.name());
        if (data.test().subjects().length == 0)
            throw new IllegalArgumentException(
                    call + " needs test rows that name their sites, got those of " + data.name() + " without; "
                            + (data.shape().size() == 3
                                    ? "give the test folder a folder per site, or leave out test(folder)"
                                    : "give the test file the column of clients(column), or leave out test(file)"));
        return new SiteTests(
                call,
                data.clients(),
                data.train().subjects(),
                data.test().subjects(),
                local.shares,
                tests.new PartialTest(call));
    }

    static void stopIfInterrupted() {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException();
    }

    /**
     * The block's input for the examples at these positions. Valid until this thread asks for the next batch.
     *
     * @param seed of any random input that the task adds
     */
    NDArray examples(NDManager manager, Samples samples, int[] positions, long seed) {
        int width = samples.width();
        return Feed.floats(manager, shape(data, positions.length), numbers -> {
            for (int position : positions) numbers.put(samples.features(), position * width, width);
        });
    }

    static NDArray rows(NDArray X, int from, int to, NDManager scope) {
        NDArray rows = X.get(new NDIndex().addSliceDim(from, to));
        rows.attach(scope);
        return rows;
    }

    private static Shape shape(Dataset data, int batch) {
        Shape shape = new Shape(batch);
        for (int size : data.shape()) shape = shape.add(size);
        return shape;
    }

    @Override
    public void close() {
        further.close();
        network.close();
        base.close();
    }

    /** The examples from which batches are drawn. */
    Dataset current() {
        return data;
    }

    @Override
    public final void shift(ShiftedData examples) {
        local.shift = examples;
    }

    @Override
    public final boolean shifted() {
        return local.shift != null;
    }

    @Override
    public final int useRound(int round) {
        return local.shift.useRound(round);
    }

    @Override
    public final Map<String, double[]> evaluateFor(NDArray X, int[] clients) {
        return local.shift.evaluate(this, X, clients, data.test(), tests.positions());
    }

    @Override
    public final Map<String, double[]> evaluateFor(NDArray X, int[] clients, Samples examples) {
        return local.shift.evaluate(
                this, X, clients, examples, IntStream.range(0, examples.size()).toArray());
    }

    @Override
    public final double personalAccuracy(NDArray model, int client) {
        return local.shift.personalAccuracy(this, model, client, tests.positions());
    }

    /** The class of a training example, as this client sees it. */
    final int label(int client, int position) {
        return local.shift == null ? current().train().labels()[position] : local.shift.label(client, position);
    }

    /** Refuses what reads examples without saying for which client. */
    final void requireUnshifted(String call) {
        if (local.shift != null)
            throw new IllegalArgumentException(
                    call
                            + " needs data that are the same for all clients, got shift(shift); the run's own scores, such as loss, follow it");
    }
}
