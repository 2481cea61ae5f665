package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.training.loss.Loss;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.SiteTests;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.sampling.StratifiedSample;
import grapevine.machine.Parallel;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.layers.Examples;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The part of a task that tests models, on its test examples or on a sample of them. Subclasses define the scores. */
abstract sealed class ScoredTask extends BlockTask
        permits Autoencoder,
                Classification,
                FurtherTask,
                LanguageModelling,
                MultiLabelClassification,
                Regression,
                Segmentation,
                TokenClassification {
    private final TestSet all =
            new TestSet(data, IntStream.range(0, data.test().size()).toArray());
    private TestSet sample = all; // unless one was drawn
    private TestSet tests = all; // the one in use

    ScoredTask(
            Dataset data, List<int[]> shares, Block block, NeededOutputs needed, Loss loss, String engine, long seed) {
        this(data, shares, block, shape(data, 1), needed, loss, engine, seed);
    }

    /** For a block whose input is not shaped like the data; {@code input} is the shape of a batch of 1. */
    ScoredTask(
            Dataset data,
            List<int[]> shares,
            Block block,
            Shape input,
            NeededOutputs needed,
            Loss loss,
            String engine,
            long seed) {
        super(data, shares, block, input, needed, loss, engine, seed);
    }

    /** The data with some of their test examples, the positions of these, and their arrays once they are needed. */
    private static final class TestSet {
        final Dataset data;
        final int[] positions;
        NDArray examples, targets;

        TestSet(Dataset data, int[] positions) {
            this.data = data;
            this.positions = positions;
        }
    }

    /** The names of the scores. The loss is added as the last one. */
    abstract List<String> scores();

    /** The sum of each score over a batch of test examples. */
    abstract double[] sums(NDArray answers, NDArray targets);

    /** The score over all test examples, computed from the mean of its sums. */
    double score(int score, double mean) {
        return mean;
    }

    /** Over how many terms the scores and the loss of these examples are means: one for each, unless a task differs. */
    long counted(Samples examples, int from, int to) {
        return (long) to - from;
    }

    /** Whether the first score is made of one term per example. */
    boolean hasTerms() {
        return true;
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
    public final int testSize() {
        return data.test().size();
    }

    @Override
    public int tested() {
        return Math.min(TestSample.MOST_CLIENTS, clients());
    }

    @Override
    public final void drawTestSample(int examples) {
        sample = examples >= testSize()
                ? all
                : testSet(StratifiedSample.positions(data.test().labels(), examples));
    }

    @Override
    public final void spreadTestSample(int examples) {
        sample = examples >= testSize() ? all : testSet(TestSample.evenlySpaced(testSize(), examples));
    }

    private TestSet testSet(int[] positions) {
        return new TestSet(data.with(data.train(), data.test().at(positions)), positions);
    }

    @Override
    public final int useTestSample(boolean use) {

        tests = use ? sample : all;
        return tests == all ? 0 : tests.positions.length;
    }

    /** The data with the test examples that are in use. */
    final Dataset testedData() {
        return tests.data;
    }

    @Override
    public Map<String, double[]> evaluate(NDArray X) {
        requireUnshifted("evaluate(X)");
        return evaluate(X, tests.data.test());
    }

    @Override
    public final Map<String, double[]> evaluateFor(NDArray X, int[] clients) {
        return shift.evaluate(this, X, clients, data.test(), tests.positions);
    }

    @Override
    public final Map<String, double[]> evaluateFor(NDArray X, int[] clients, Samples examples) {
        return shift.evaluate(
                this, X, clients, examples, IntStream.range(0, examples.size()).toArray());
    }

    @Override
    public final double personalAccuracy(NDArray model, int client) {
        return shift.personalAccuracy(this, model, client, tests.positions);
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
                call, data.clients(), data.train().subjects(), data.test().subjects(), shares, new PartialTest(call));
    }

    @Override
    public Map<String, double[]> evaluate(NDArray X, Samples examples) {
        int models = (int) X.getShape().get(0), size = examples.size();
        Examples all = new Examples(examples, IntStream.range(0, size).toArray(), EVALUATION_SEED);
        double[][] sums =
                direct(X).map(direct -> direct.test(X, all)).orElseGet(() -> test(withStatistics(X), examples));
        Map<String, double[]> scores = new LinkedHashMap<>();
        long counted = counted(examples, 0, size);
        for (int s = 0; s < scores().size(); s++) {
            int score = s;
            scores.put(
                    scores().get(s),
                    Arrays.stream(means(sums, s, models, counted))
                            .map(mean -> score(score, mean))
                            .toArray());
        }
        scores.put("loss", means(sums, scores().size(), models, counted));
        return scores;
    }

    /** For each model and then each batch of examples, the sums of all scores and of the loss. */
    private double[][] test(NDArray X, Samples examples) {
        if (isTest(examples)) cacheTest();
        int size = examples.size(), batches = (size + testBatch() - 1) / testBatch();
        double[][] sums = new double[(int) X.getShape().get(0) * batches][];
        Parallel.each(engine(), sums.length, k -> {
            int from = k % batches * testBatch();
            sums[k] = test(X, k / batches, examples, from, Math.min(from + testBatch(), size));
        });
        return sums;
    }

    @SuppressWarnings("ReferenceEquality") // only these very examples are cached
    private boolean isTest(Samples examples) {
        return examples == tests.data.test();
    }

    /** Each model's mean of one score over this many terms. */
    private static double[] means(double[][] sums, int score, int models, long size) {
        double[] means = new double[models];
        int batches = sums.length / models;
        for (int k = 0; k < sums.length; k++) means[k / batches] += sums[k][score];
        for (int row = 0; row < models; row++) means[row] /= (double) size;
        return means;
    }

    /** One model's sums of all scores and of the loss over a batch of examples. */
    private double[] test(NDArray X, int row, Samples examples, int from, int to) {
        try (NDManager scope = manager()) {
            NDArray model = rows(X, row, row + 1, scope);
            int[] batch = IntStream.range(from, to).toArray();
            stopIfInterrupted();
            NDArray answers = isTest(examples)
                    ? answers(model, scope, from, to)
                    : tested(model, examples(scope, examples, batch, EVALUATION_SEED + from));
            NDArray targets = isTest(examples) ? tests.targets.get(from + ":" + to) : targets(scope, examples, batch);
            answers.attach(scope);
            targets.attach(scope);
            return sumsAndLoss(answers, targets, counted(examples, from, to));
        }
    }

    private double[] sumsAndLoss(NDArray answers, NDArray targets, long counted) {
        double[] sums = sums(answers, targets), all = Arrays.copyOf(sums, sums.length + 1);
        all[sums.length] = network.loss(answers, targets).getFloat() * (float) counted;
        return all;
    }

    /** Tests one model on some of the test examples. */
    private final class PartialTest implements SiteTests.Scorer {
        private final String call;

        PartialTest(String call) {
            this.call = call;
        }

        private void requireTerms() {
            if (!hasTerms())
                throw new IllegalArgumentException(call + " needs one class, mask or row of numbers per example, got "
                        + data.metadata().labelSpace() + "; metric(new OwnTestScores()) scores each client");
        }

        @Override
        public Map<String, double[]> scores(NDArray model, int[] positions) {
            return evaluate(model, data.test().at(positions));
        }

        @Override
        public String main() {
            requireTerms();
            return ScoredTask.this.scores().get(0);
        }

        @Override
        public double[] terms(NDArray model, int[] positions) {
            requireTerms();
            DoubleStream.Builder terms = DoubleStream.builder();
            eachBatch(withStatistics(model), 0, data.test(), positions, (answers, batch) -> {
                NDArray targets = targets(answers.getManager(), data.test(), batch);
                Arrays.stream(ScoredTask.this.terms(answers, targets)).forEach(terms);
            });
            return terms.build().toArray();
        }

        @Override
        public double score(double mean) {
            return ScoredTask.this.score(0, mean);
        }
    }

    /** The output of a model, shape (1, d), for a batch of test examples. */
    private NDArray answers(NDArray model, NDManager scope, int from, int to) {
        stopIfInterrupted();
        NDArray examples = tests.examples.get(from + ":" + to);
        examples.attach(scope);
        NDArray answers = tested(model, examples);
        answers.attach(scope);
        return answers;
    }

    /**
     * A model's output for each test example, in order.
     *
     * @param model shape (1, d)
     * @param meaning converts the block's output for a batch into the numbers wanted
     */
    final float[] testAnswers(NDArray model, UnaryOperator<NDArray> meaning) {
        cacheTest();
        int size = tests.positions.length;
        float[] all = null;
        NDArray whole = withStatistics(model);
        for (int from = 0; from < size; from += testBatch())
            try (NDManager scope = manager()) {
                float[] batch = meaning.apply(answers(whole, scope, from, Math.min(from + testBatch(), size)))
                        .toFloatArray();
                int width = batch.length / Math.min(testBatch(), size - from);
                if (all == null) all = new float[size * width];
                System.arraycopy(batch, 0, all, from * width, batch.length);
            }
        return all;
    }

    /** The outputs of each row of X for these examples, one example after the other, turned into what is wanted. */
    <T> List<T> fromAnswers(NDArray X, Samples examples, Function<float[], T> use) {
        NDArray models = withStatistics(X);
        List<T> results = new ArrayList<>(Collections.nCopies((int) X.size(0), null));
        Parallel.each(engine(), results.size(), row -> {
            FloatBuffer all = FloatBuffer.allocate(examples.size() * outputs());
            eachBatch(
                    models,
                    row,
                    examples,
                    IntStream.range(0, examples.size()).toArray(),
                    (answers, batch) -> all.put(answers.toFloatArray()));
            results.set(row, use.apply(all.array()));
        });
        return results;
    }

    /** Shows a function the outputs of one row of X for some examples, and their positions, batch by batch. */
    private void eachBatch(NDArray X, int row, Samples examples, int[] positions, BiConsumer<NDArray, int[]> use) {
        for (int from = 0; from < positions.length; from += testBatch())
            try (NDManager scope = manager()) {
                stopIfInterrupted();
                int[] batch = Arrays.copyOfRange(positions, from, Math.min(positions.length, from + testBatch()));
                NDArray answers =
                        tested(rows(X, row, row + 1, scope), examples(scope, examples, batch, EVALUATION_SEED));
                answers.attach(scope);
                use.accept(answers, batch);
            }
    }

    private void cacheTest() {
        requireUnshifted("a metric or view of the test predictions");
        if (tests.examples != null) return;
        tests.targets = targets(base, data.test(), tests.positions);
        try (NDArray examples = examples(base, data.test(), tests.positions, EVALUATION_SEED)) {
            tests.examples = examples.duplicate();
        }
    }
}
