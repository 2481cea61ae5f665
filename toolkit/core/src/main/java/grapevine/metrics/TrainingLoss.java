package grapevine.metrics;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import grapevine.core.Batch;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.Task;
import grapevine.core.networks.NetworkTask;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * The loss of each client's model on its own training examples: {@code metric(new TrainingLoss())}.
 *
 * <p>{@code trainingLoss}, one number per client. As for the task's {@code loss}, which is that of the test examples,
 * dropout and augmentations are off, weight decay is left out, and an algorithm's own {@code predict} applies.
 * If it falls while {@code loss} rises, the clients
 * overfit. Under label skew it is lower for another reason too: a client's examples are of a few classes.
 *
 * @param examples how many of its examples a client uses at most, evenly spaced and always the same, >= 1
 */
public record TrainingLoss(int examples) implements Metric {
    private static final int AT_ONCE = 250; // examples

    public TrainingLoss {
        if (examples < 1)
            throw new IllegalArgumentException("TrainingLoss(examples) needs examples >= 1, got " + examples);
    }

    /** Uses up to 1,000 examples of each client. */
    public TrainingLoss() {
        this(1000);
    }

    @Override
    public Map<String, double[]> measure(Snapshot snapshot) {
        double[] losses = Arrays.stream(snapshot.testedRows())
                .mapToDouble(row -> loss(snapshot, row))
                .toArray();
        return Map.of("trainingLoss", losses);
    }

    private double loss(Snapshot snapshot, int row) {
        Task task = snapshot.task();
        int client = snapshot.client(row), all = task.samples(client), used = Math.min(all, examples);
        int batches = (used + AT_ONCE - 1) / AT_ONCE; // of nearly equal sizes, for batch normalisation
        double sum = 0;
        for (long k = 0; k < batches; k++)
            try (NDManager scope = snapshot.models().getManager().newSubManager()) {
                int[] samples = IntStream.range((int) (k * used / batches), (int) ((k + 1) * used / batches))
                        .map(at -> (int) ((long) at * all / used))
                        .toArray();
                NDArray model = snapshot.models().get(new NDIndex().addSliceDim(row, row + 1L));
                model.attach(scope);
                sum += samples.length
                        * loss(task, model, new Batch(new int[] {client}, new int[][] {samples}, new long[1]));
            }
        return sum / used;
    }

    private static double loss(Task task, NDArray model, Batch batch) {
        OptionalDouble predicted = task instanceof NetworkTask own
                ? own.networks().lossOfPredictions(model, batch)
                : OptionalDouble.empty();
        return predicted.orElseGet(
                () -> task.losses(model, batch).toType(DataType.FLOAT64, false).toDoubleArray()[0]);
    }
}
