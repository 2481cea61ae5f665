package grapevine.tasks;

import static grapevine.tasks.BlockTask.EVALUATION_SEED;
import static grapevine.tasks.BlockTask.rows;
import static grapevine.tasks.BlockTask.stopIfInterrupted;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.core.internal.SiteTests;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.internal.sampling.StratifiedSample;
import grapevine.machine.Parallel;
import grapevine.tasks.internal.layers.Examples;
import grapevine.tasks.internal.network.Network;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Tests the models of a {@link BlockTask} on its test examples, or on a sample of them. */
final class TaskTests {
    private final BlockTask task;
    private final Dataset data;
    private final Network network;
    private final NDManager base;
    private final TestSet all;
    private TestSet sample; // all, unless one was drawn
    private TestSet tests; // the one in use

    TaskTests(BlockTask task, Network network, NDManager base) {
        this.task = task;
        this.network = network;
        this.base = base;
        data = task.data;
        all = new TestSet(data, IntStream.range(0, data.test().size()).toArray());
        sample = all;
        tests = all;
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

    /** Draws a sample of fewer examples than all; {@code everyClass} is the rule up to release 0.7.0. */
    void drawSample(int examples, boolean everyClass) {
        int[] positions = StratifiedSample.positions(data.test().labels(), examples, everyClass);
        sample = new TestSet(data.with(data.train(), data.test().at(positions)), positions);
    }

    /** Switches between the sample and all examples, and returns the size of the sample if one is in use. */
    int useSample(boolean use) {
        tests = use ? sample : all;
        return tests == all ? 0 : tests.positions.length;
    }

    /** The data with the test examples that are in use. */
    Dataset data() {
        return tests.data;
    }

    int[] positions() {
        return tests.positions;
    }

    /** The scores and the loss of each row of X on these examples. */
    Map<String, double[]> scores(NDArray X, Samples examples) {
        int models = (int) X.getShape().get(0), size = examples.size();
        Examples all = new Examples(examples, IntStream.range(0, size).toArray(), EVALUATION_SEED);
        double[][] sums = task.direct(X)
                .map(direct -> direct.test(X, all))
                .orElseGet(() -> test(task.withStatistics(X), examples));
        Map<String, double[]> scores = new LinkedHashMap<>();
        long counted = task.counted(examples, 0, size);
        for (int s = 0; s < task.scores().size(); s++) {
            int score = s;
            scores.put(
                    task.scores().get(s),
                    Arrays.stream(means(sums, s, models, counted))
                            .map(mean -> task.score(score, mean))
                            .toArray());
        }
        scores.put("loss", means(sums, task.scores().size(), models, counted));
        return scores;
    }

    /** For each model and then each batch of examples, the sums of all scores and of the loss. */
    private double[][] test(NDArray X, Samples examples) {
        if (isTest(examples)) cacheTest();
        int size = examples.size(), batches = (size + task.testBatch() - 1) / task.testBatch();
        double[][] sums = new double[(int) X.getShape().get(0) * batches][];
        Parallel.each(base.getEngine().getEngineName(), sums.length, k -> {
            int from = k % batches * task.testBatch();
            sums[k] = test(X, k / batches, examples, from, Math.min(from + task.testBatch(), size));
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
        try (NDManager scope = base.newSubManager()) {
            NDArray model = rows(X, row, row + 1, scope);
            int[] batch = IntStream.range(from, to).toArray();
            stopIfInterrupted();
            NDArray answers = isTest(examples)
                    ? answers(model, scope, from, to)
                    : task.tested(model, task.examples(scope, examples, batch, EVALUATION_SEED + from));
            NDArray targets =
                    isTest(examples) ? tests.targets.get(from + ":" + to) : task.targets(scope, examples, batch);
            answers.attach(scope);
            targets.attach(scope);
            return sumsAndLoss(answers, targets, task.counted(examples, from, to));
        }
    }

    private double[] sumsAndLoss(NDArray answers, NDArray targets, long counted) {
        double[] sums = task.sums(answers, targets), all = Arrays.copyOf(sums, sums.length + 1);
        all[sums.length] = network.loss(answers, targets).getFloat() * (float) counted;
        return all;
    }

    /** Tests one model on some of the test examples. */
    final class PartialTest implements SiteTests.Scorer {
        private final String call;

        PartialTest(String call) {
            this.call = call;
        }

        private void requireTerms() {
            if (!task.hasTerms())
                throw new IllegalArgumentException(call + " needs one class, mask or row of numbers per example, got "
                        + data.metadata().labelSpace() + "; metric(new OwnTestScores()) scores each client");
        }

        @Override
        public Map<String, double[]> scores(NDArray model, int[] positions) {
            return task.evaluate(model, data.test().at(positions));
        }

        @Override
        public String main() {
            requireTerms();
            return task.scores().get(0);
        }

        @Override
        public double[] terms(NDArray model, int[] positions) {
            requireTerms();
            NDArray whole = task.withStatistics(model);
            DoubleStream.Builder terms = DoubleStream.builder();
            for (int from = 0; from < positions.length; from += task.testBatch())
                try (NDManager scope = task.manager()) {
                    stopIfInterrupted();
                    int[] batch =
                            Arrays.copyOfRange(positions, from, Math.min(positions.length, from + task.testBatch()));
                    NDArray answers = task.tested(
                            rows(whole, 0, 1, scope), task.examples(scope, data.test(), batch, EVALUATION_SEED));
                    answers.attach(scope);
                    Arrays.stream(task.terms(answers, task.targets(scope, data.test(), batch)))
                            .forEach(terms);
                }
            return terms.build().toArray();
        }

        @Override
        public double score(double mean) {
            return task.score(0, mean);
        }
    }

    /** The output of a model, shape (1, d), for a batch of test examples. */
    private NDArray answers(NDArray model, NDManager scope, int from, int to) {
        stopIfInterrupted();
        NDArray examples = tests.examples.get(from + ":" + to);
        examples.attach(scope);
        NDArray answers = task.tested(model, examples);
        answers.attach(scope);
        return answers;
    }

    /**
     * A model's output for each test example, in order.
     *
     * @param model shape (1, d)
     * @param meaning converts the block's output for a batch into the numbers wanted
     */
    float[] answers(NDArray model, UnaryOperator<NDArray> meaning) {
        cacheTest();
        int size = tests.positions.length;
        float[] all = null;
        NDArray whole = task.withStatistics(model);
        for (int from = 0; from < size; from += task.testBatch())
            try (NDManager scope = base.newSubManager()) {
                float[] batch = meaning.apply(answers(whole, scope, from, Math.min(from + task.testBatch(), size)))
                        .toFloatArray();
                int width = batch.length / Math.min(task.testBatch(), size - from);
                if (all == null) all = new float[size * width];
                System.arraycopy(batch, 0, all, from * width, batch.length);
            }
        return all;
    }

    /** The outputs of each row of X for these examples, one example after the other, turned into what is wanted. */
    <T> List<T> fromAnswers(NDArray X, Samples examples, Function<float[], T> use) {
        NDArray models = task.withStatistics(X);
        List<T> results = new ArrayList<>(Collections.nCopies((int) X.size(0), null));
        Parallel.each(task.engine(), results.size(), row -> {
            FloatBuffer all = FloatBuffer.allocate(examples.size() * task.outputs());
            for (int from = 0; from < examples.size(); from += task.testBatch())
                try (NDManager scope = task.manager()) {
                    stopIfInterrupted();
                    int[] batch = IntStream.range(from, Math.min(examples.size(), from + task.testBatch()))
                            .toArray();
                    NDArray answers = task.tested(
                            rows(models, row, row + 1, scope), task.examples(scope, examples, batch, EVALUATION_SEED));
                    answers.attach(scope);
                    all.put(answers.toFloatArray());
                }
            results.set(row, use.apply(all.array()));
        });
        return results;
    }

    private void cacheTest() {
        task.requireUnshifted("a metric or view of the test predictions");
        if (tests.examples != null) return;
        tests.targets = task.targets(base, data.test(), tests.positions);
        try (NDArray examples = task.examples(base, data.test(), tests.positions, EVALUATION_SEED)) {
            tests.examples = examples.duplicate();
        }
    }
}
