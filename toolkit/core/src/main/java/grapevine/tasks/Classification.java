package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import grapevine.core.Batch;
import grapevine.core.Classifier;
import grapevine.core.traits.TimedPoisoning;
import grapevine.data.Dataset;
import grapevine.data.Poisoning;
import grapevine.data.Samples;
import grapevine.data.labels.LabelSpace;
import grapevine.data.sampling.StratifiedSample;
import grapevine.tasks.blocks.RowParameters;
import grapevine.tasks.blocks.TaskLosses;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.models.BlockAdapter.Outputs;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Trains a DJL block to classify. Each client has its own training examples; the test examples are shared.
 *
 * <p>F_i is the mean softmax cross-entropy over client i's examples. All clients start at the same random model.
 * Scores: {@code accuracy} in [0, 1] and {@code loss}, both on the test examples.
 */
public final class Classification extends ScoredTask implements Classifier, TimedPoisoning, Poisoning.Scorer {
    private Samples wanted; // the test examples as attackers want them answered; null: none
    private Poisoning goal; // whose attackers these are
    private Dataset poisoned; // null: the examples are the same in all rounds
    private boolean attacking;

    /**
     * @param data with classes
     * @param shares for each client, the positions of its examples in {@code data.train()}
     * @param block the model, not yet initialised, with one output per class; or, for two classes, one logit for the second
     * @param engine the name of the DJL engine
     * @param seed of the random initial model
     */
    public Classification(Dataset data, List<int[]> shares, Block block, String engine, long seed) {
        super(
                classified(data),
                shares,
                block,
                new NeededOutputs(
                        Outputs.CLASSES,
                        new Shape(data.classes().size()),
                        "one output per class, " + data.classes().size()
                                + (data.classes().size() == 2 ? ", or one logit" : "")),
                TaskLosses.CROSS_ENTROPY,
                engine,
                seed);
    }

    private static Dataset classified(Dataset data) {
        LabelSpace space = given("Classification", data).metadata().labelSpace();
        if (space != null)
            throw new IllegalArgumentException(
                    "Classification(data, ...) needs one class per example, got " + space + " in " + data.name());
        return data;
    }

    /** Adds the score {@code attackSuccess}, unless it has it: how often models give the answer that these attackers want. */
    public void measureSuccessOf(Poisoning attack) {
        if (wanted == null) measureOnly(attack);
    }

    @Override
    public void measureOnly(Poisoning attack) {
        if (!attack.equals(goal))
            wanted = data.with(data.train(), attack.wanted(data)).test();
        goal = attack;
    }

    @Override
    public Map<String, double[]> evaluate(NDArray X) {
        NDArray models = withStatistics(X);
        Map<String, double[]> scores = super.evaluate(models);
        if (wanted != null)
            scores.put("attackSuccess", evaluate(models, testedGoal()).get("accuracy"));
        return scores;
    }

    /** The wanted answers, or a sample of them that is as large as the test sample in use. */
    private Samples testedGoal() {
        int size = testedData().test().size();
        return size < Math.min(testSize(), wanted.size())
                ? wanted.at(StratifiedSample.positions(wanted.labels(), size))
                : wanted;
    }

    @Override
    NDArray targets(NDManager manager, Samples samples, int[] positions) {
        int[] labels = new int[positions.length];
        for (int k = 0; k < positions.length; k++) labels[k] = samples.labels()[positions[k]];
        return manager.create(labels);
    }

    @Override
    List<String> scores() {
        return List.of("accuracy");
    }

    @Override
    double[] sums(NDArray answers, NDArray labels) {
        NDArray right = answers.argMax(1).toType(DataType.INT32, false).eq(labels);
        return new double[] {right.toType(DataType.FLOAT32, false).sum().getFloat()};
    }

    @Override
    double[] terms(NDArray answers, NDArray labels) {
        NDArray right = answers.argMax(1).toType(DataType.INT32, false).eq(labels);
        return Arrays.stream(right.toType(DataType.INT32, false).toIntArray())
                .asDoubleStream()
                .toArray();
    }

    @Override
    public float[][] probabilities(NDArray model) {
        int classes = data.classes().size();
        float[] flat = testAnswers(model, answer -> answer.softmax(1));
        float[][] rows = new float[flat.length / classes][classes];
        for (int k = 0; k < rows.length; k++) System.arraycopy(flat, k * classes, rows[k], 0, classes);
        return rows;
    }

    /**
     * The class that a model predicts for each test example, counted from 0.
     *
     * @param model d numbers
     */
    public int[] predicted(double[] model) {
        try (NDManager scope = manager()) {
            float[] classes = testAnswers(
                    RowParameters.row(scope, model), answer -> answer.argMax(1).toType(DataType.FLOAT32, false));
            return IntStream.range(0, classes.length).map(k -> (int) classes[k]).toArray();
        }
    }

    /** The data, with classes. */
    public Dataset data() {
        requireUnshifted("a metric or view of the data set");
        return testedData();
    }

    @Override
    public int[][] labels(Batch batch) {
        int[][] labels = new int[batch.clients().length][];
        for (int r = 0; r < labels.length; r++) {
            int client = batch.clients()[r];
            int[] share = share(client);
            labels[r] = Arrays.stream(batch.samples()[r])
                    .map(k -> label(client, share[k]))
                    .toArray();
        }
        return labels;
    }

    @Override
    public int[] classes(int client) {
        int[] counts = new int[data.classes().size()];
        for (int k : share(client)) counts[label(client, k)]++;
        return counts;
    }

    @Override
    public Optional<List<String>> weightedClasses() {
        return Optional.of(data.classes());
    }

    @Override
    public int[] labels() {
        requireUnshifted("a metric or view of the test labels");
        return testedData().test().labels().clone();
    }

    @Override
    public List<String> classNames() {
        return data.classes();
    }

    /** Makes this task train on these examples in the rounds of a timed attack, and returns it. */
    public Classification poisonedAtTimes(Dataset examples) {
        poisoned = examples;
        return this;
    }

    @Override
    public void usePoisoned(boolean now) {
        attacking = now;
    }

    @Override
    Dataset current() {
        return attacking && poisoned != null ? poisoned : data;
    }
}
