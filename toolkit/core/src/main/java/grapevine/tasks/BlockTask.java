package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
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
import grapevine.core.gradients.PassTask;
import grapevine.core.networks.Architecture;
import grapevine.core.networks.ModelPart;
import grapevine.core.networks.NetworkTask;
import grapevine.core.networks.TaskNetworks;
import grapevine.core.traits.CommonStart;
import grapevine.core.traits.MixedArchitectures;
import grapevine.data.Dataset;
import grapevine.machine.Parallel;
import grapevine.tasks.internal.network.BlockArchitecture;
import grapevine.tasks.internal.network.Learning;
import grapevine.tasks.internal.network.Lesson;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.internal.network.Network;
import grapevine.tasks.internal.network.NetworkPass;
import grapevine.tasks.internal.network.StatisticsEstimator;
import grapevine.tasks.internal.network.WeightLimit;
import grapevine.tasks.internal.network.WeightedLoss;
import grapevine.tasks.layers.DirectNetwork;
import grapevine.tasks.layers.Examples;
import grapevine.tasks.models.EngineLock;
import grapevine.tasks.models.WholeModel;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The part of a task that computes with its DJL block: gradients, losses and outputs. All clients start at the same random
 * model. {@link DataTask} has the examples, and {@link ScoredTask} the tests.
 */
abstract sealed class BlockTask extends DataTask implements PassTask, CommonStart, NetworkTask, MixedArchitectures
        permits ScoredTask {
    private static final int EVALUATION_BATCH = 250;
    static final long EVALUATION_SEED = 0;

    final Block block;
    final Network network;
    final NDManager base;
    private final BlockArchitecture architecture;
    final NeededOutputs needed;
    final Loss meanLoss;
    private final FurtherNetworks further;
    private Layout layout;
    private StatisticsEstimator statistics;
    private Supplier<IntStream> pooled = () -> IntStream.range(0, clients());
    private volatile boolean replacedLoss;

    /** @param input the shape of a batch of 1 */
    BlockTask(
            Dataset data,
            List<int[]> shares,
            Block block,
            Shape input,
            NeededOutputs needed,
            Loss loss,
            String engine,
            long seed) {
        super(data, shares);
        this.block = block;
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
    }

    @Override
    public final Architecture architecture() {
        return architecture;
    }

    @Override
    public final TaskNetworks networks() {
        return further;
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

    @Override
    public final void prepareFurtherNetworks(int[] publicExamples, boolean pyTorchInitialisation) {
        further.publish(publicExamples);
        if (pyTorchInitialisation) further.initialiseAsPyTorch();
    }

    @Override
    public final void divideColumns(List<int[]> ofClients) {
        further.divideColumns(ofClients);
    }

    /** The shape of the outputs for one example. */
    final Shape outputShape() {
        return network.adapter().shape();
    }

    @Override
    public final NDArray testOutputs(int client, ModelPart part, NDArray model, NDArray inputs) {
        NDArray whole = client < 0 ? pooled(model) : estimator().append(model, client);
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
                            loss(batch, 0),
                            part,
                            architecture.byParameter(parameters),
                            request,
                            batch.clients()[0],
                            training));
            use.accept(training ? pass.objective() : pass.value(), share);
        });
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

    @Override
    public final Statistics statistics() {
        return further.testsByClient() ? further.marking(estimator()) : estimator();
    }

    private synchronized StatisticsEstimator estimator() {
        if (statistics == null)
            statistics = new StatisticsEstimator(
                    network, shares, (scope, positions) -> examples(scope, data.train(), positions, EVALUATION_SEED));
        return statistics;
    }

    @Override
    public final void poolStatistics(Supplier<IntStream> clients) {
        pooled = clients;
    }

    @Override
    public final void shareStatistics(boolean shared) {
        estimator().share(shared);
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

    /** The models with the statistics of the pooled clients' examples, unless they have their own. */
    final NDArray withStatistics(NDArray X) {
        if (further.marked(X)) return X;
        MixedArchitectures.refuse(this, "this metric or view", "scores(client) and model(client) look at one client");
        return pooled(X);
    }

    final IntStream pooledClients() {
        return pooled.get();
    }

    private NDArray pooled(NDArray X) {
        return estimator().complete(X, r -> pooled.get()
                .flatMap(i -> Arrays.stream(shares.get(i)))
                .toArray());
    }

    /** The models with the statistics of their batches, as in training. */
    private NDArray normalised(NDArray X, Batch batch) {
        return estimator().complete(X, r -> positions(batch.clients()[r], batch.samples()[r]));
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
        return further.differ() ? super.parameterNames() : network.parameterNames();
    }

    @Override
    public Optional<HiddenLayers> hiddenLayers() {
        return Optional.of(network.hiddenLayers());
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
        Optional<float[]> direct = directTraining(X, List.of(batch))
                .filter(layers -> !layers.wholeBatches())
                .map(layers -> layers.losses(X, r -> examples(batch, r)));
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
                                    share * loss(batch, 0).of(tested(part.rows(), part.examples()), part.targets()));
        }
        return sum[0];
    }

    private float[] lossesOnEngine(NDArray X, Batch batch) {
        float[] losses = new float[batch.clients().length];
        NDArray models = normalised(X, batch);
        Parallel.each(engine(), losses.length, r -> {
            try (NDManager scope = manager()) {
                lesson(scope, models, batch, r, r + 1)
                        .inParts(
                                atOnce(),
                                (part, share) -> losses[r] += (float) share
                                        * loss(batch, r)
                                                .of(network.answer(part.rows(), part.examples()), part.targets()));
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
            try (NDManager scope = manager()) {
                Lesson one = lesson(scope, models, batch, r, r + 1);
                NDArray answer = network.answer(one.rows(), one.examples()).expandDims(0);
                answer.attach(X.getManager());
                answers.add(answer);
            }
        return NDArrays.concat(answers, 0);
    }

    @Override
    public NDArray outputs(NDArray X, NDArray inputs) {
        try (NDManager scope = manager()) {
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
                var pass = new NetworkPass(loss(batch, r), part, leaves, request, batch.clients()[r], true);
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
        EngineLock.LOCK.lock();
        try (NDManager results = manager()) {
            NDArray[] sums = new NDArray[batch.clients().length];
            Parallel.inOrder(engine(), sums.length, r -> {
                try (NDManager scope = manager()) {
                    network.seed(batch.seeds()[r]);
                    lesson(scope, X, batch, r, r + 1).inParts(mean ? atOnce() : testBatch(), (part, share) -> {
                        NetworkPass pass = new NetworkPass(
                                loss(batch, r),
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
            EngineLock.LOCK.unlock();
        }
    }

    /** The batches of some rows as one: from shape (k, b, ...) to ((to - from) b, ...). */
    private static NDArray joined(NDArray batches, int from, int to, NDManager scope) {
        Shape shape = batches.getShape();
        return rows(batches, from, to, scope).reshape(new Shape((to - from) * shape.get(1)).addAll(shape.slice(2)));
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
        if (directTraining(X, List.of(batch)).isPresent() || lossesDiffer(batch))
            return super.gradients(X, batch, trained);
        trained.check(X);
        try (Learning learning = loss(batch, 0).learn(atOnce())) {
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
        return direct(X)
                .filter(DirectNetwork::clips)
                .map(direct -> direct.clippedSums(X, r -> examples(batch, r), clip));
    }

    /** Empty unless the model is a {@link DirectNetwork}. */
    private Optional<NDArray> directly(NDArray X, List<Batch> batches, OptionalDouble learningRate) {
        IntFunction<List<Examples>> steps =
                r -> batches.stream().map(batch -> examples(batch, r)).toList();
        return directTraining(X, batches).map(direct -> direct.learn(X, steps, learningRate));
    }

    private Optional<DirectNetwork> directTraining(NDArray X, List<Batch> batches) {
        int largest = 0;
        for (Batch batch : batches)
            for (int[] drawn : batch.samples()) {
                if (drawn.length == 0) return Optional.empty();
                largest = Math.max(largest, drawn.length);
            }
        return further.differ() ? Optional.empty() : network.directTraining(X, largest);
    }

    Optional<DirectNetwork> direct(NDArray X) {
        return further.differ() ? Optional.empty() : network.direct(X);
    }

    private WeightedLoss loss(Batch batch, int row) {
        return new WeightedLoss(network, classWeights(batch, row));
    }

    /** Whether the clients of a batch need different losses. */
    private boolean lossesDiffer(Batch batch) {
        return batch.clients().length > 1
                && batch.classWeights().size() > classWeights(batch, 0).size();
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
        if (lossesDiffer(batch))
            return further.byClient(X, batch, X.size(1), (own, x, one) -> learn(x, one, learningRate));
        int together = size(batch) > 0 ? network.together(batch.clients().length) : 1;
        try (Learning learning = loss(batch, 0).learn(atOnce())) {
            return learning.rows(X, together, (from, to) -> lesson(learning.scope(), X, batch, from, to), learningRate);
        }
    }

    @Override
    public void close() {
        further.close();
        network.close();
        base.close();
    }
}
