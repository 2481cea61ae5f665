package grapevine.studies.internal.knexa;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.arrays.NotFinite;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.studies.KnexaFederation;
import grapevine.studies.internal.Adam;
import grapevine.tasks.Classification;
import grapevine.tasks.models.ModelTask;
import grapevine.tasks.models.WholeModel;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.commons.lang3.ArrayUtils;

/** A client with a private model and private examples, which learns from their labels and from a teacher's predictions. */
final class DistillingClient implements AutoCloseable {
    private static final int AT_ONCE = 250; // examples
    private static final int MOST_BINS = 100; // of the histogram of classes

    final float[] weights;
    private final KnexaFederation settings;
    private final Dataset own;
    private final Samples validation;
    private final ModelTask task;
    private final Adam adam;
    private final RandomGenerator random;

    /**
     * Starts at a random model.
     *
     * @param own its training examples, and the test examples of all
     * @param validation its examples that it does not train on
     */
    DistillingClient(KnexaFederation settings, Dataset own, Samples validation, Block block, RandomGenerator random) {
        this.settings = settings;
        this.own = own;
        this.validation = validation;
        this.random = random;
        int[] all = IntStream.range(0, own.train().size()).toArray();
        task = new Classification(own, List.of(all), block, Engines.standard(), random.nextLong());
        try (NDManager scope = Engines.manager(task.engine())) {
            weights = task.start(scope, random).toFloatArray();
        }
        adam = Adam.constant(weights.length, settings.learningRate());
    }

    /** Steps on its own examples. */
    void train() {
        for (int step = 0; step < settings.localSteps(); step++) adam.step(weights, gradient(drawn(own.train())));
    }

    /** Steps on its own examples and on a teacher's logits for the transfer set. */
    void distil(Samples transfer, float[][] teacher) {
        for (int step = 0; step < settings.distillationSteps(); step++) {
            int[] some = drawn(transfer);
            float[][] logits = Arrays.stream(some).mapToObj(k -> teacher[k]).toArray(float[][]::new);
            adam.step(weights, gradient(drawn(own.train()), transfer.at(some), logits));
        }
    }

    private int[] drawn(Samples from) {
        return random.ints(settings.batch(), 0, from.size()).toArray();
    }

    private float[] gradient(int[] positions) {
        Batch batch = new Batch(new int[][] {positions}, random.nextLong());
        return withModel(X -> task.gradients(X, batch).toFloatArray());
    }

    /** The gradient of (1) in {@link KnexaFederation}, up to the teacher's entropy, which is constant. */
    float[] gradient(int[] positions, Samples transfer, float[][] teacher) {
        float alpha = (float) settings.alpha(), T = (float) settings.temperature();
        float[] labelled = gradient(positions);
        float[] taught = withModel(X -> task.gradients(
                        X,
                        inputs(X.getManager(), transfer),
                        X.getManager().create(teacher).div(T).softmax(1).expandDims(0),
                        (z, p) -> z.div(T)
                                .logSoftmax(1)
                                .mul(p)
                                .sum(new int[] {1})
                                .mean()
                                .mul(-T * T),
                        new long[] {random.nextLong()})
                .toFloatArray());
        for (int k = 0; k < taught.length; k++) taught[k] = (1 - alpha) * labelled[k] + alpha * taught[k];
        return taught;
    }

    /** Its logits, a row for each example. */
    float[][] predict(Samples examples) {
        int classes = own.classes().size();
        float[][] rows = new float[examples.size()][];
        for (int from = 0; from < rows.length; from += AT_ONCE) {
            Samples some = examples.at(
                    IntStream.range(from, Math.min(rows.length, from + AT_ONCE)).toArray());
            float[] flat =
                    withModel(X -> task.outputs(X, inputs(X.getManager(), some)).toFloatArray());
            for (int k = 0; k < some.size(); k++)
                rows[from + k] = Arrays.copyOfRange(flat, k * classes, (k + 1) * classes);
        }
        return rows;
    }

    private NDArray inputs(NDManager scope, Samples examples) {
        Shape each = new Shape(own.shape().stream().mapToLong(side -> side).toArray());
        return scope.create(examples.features(), new Shape(1, examples.size()).addAll(each));
    }

    private <T> T withModel(Function<NDArray, T> work) {
        try (NDManager scope = Engines.manager(task.engine())) {
            return work.apply(scope.create(weights, new Shape(1, weights.length)));
        }
    }

    /** The mean cross-entropy on its validation examples. */
    double validationLoss() {
        float[][] logits = predict(validation);
        double sum = 0;
        for (int k = 0; k < logits.length; k++) {
            float[] z = logits[k];
            double most =
                    IntStream.range(0, z.length).mapToDouble(c -> z[c]).max().orElseThrow();
            double odds = IntStream.range(0, z.length)
                    .mapToDouble(c -> Math.exp(z[c] - most))
                    .sum();
            sum += Math.log(odds) + most - z[validation.labels()[k]];
        }
        if (!Double.isFinite(sum))
            throw new NotFinite("training diverged; choose a learning rate below " + settings.learningRate());
        return sum / logits.length;
    }

    /**
     * What it tells the matchmaker, in numbers of a size near 1: how large its model is, how well it does, and the
     * square roots of the shares of its classes.
     */
    double[] profile(double validationLoss) {
        double[] shares = new double[Math.min(MOST_BINS, own.classes().size())];
        for (int label : own.train().labels())
            shares[label % shares.length] += 1.0 / own.train().size();
        double[] model = {Math.log10(weights.length) / 10, Math.exp(-validationLoss)};
        return ArrayUtils.addAll(model, Arrays.stream(shares).map(Math::sqrt).toArray());
    }

    /** Its accuracy on the test examples. */
    double accuracy() {
        return withModel(X -> task.evaluate(X).get("accuracy")[0]);
    }

    WholeModel whole() {
        return task.whole(weights, OptionalInt.empty());
    }

    @Override
    public void close() {
        task.close();
    }
}
