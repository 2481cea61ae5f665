package grapevine.lab.playground;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.charts.figure.Range;
import grapevine.charts.play.DecisionRegions;
import grapevine.charts.play.NetworkState.Example;
import grapevine.core.Snapshot;
import grapevine.core.Task;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import grapevine.tasks.Classification;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Data with two features as a playground shows them: some examples of each client, and what its model predicts. */
final class PlayPlane {
    private static final int MOST_CLASSES = 8; // that have colours and symbols
    private static final int EXAMPLES = 60; // of each client
    private static final double OUTLIERS = 0.002; // the share at each end of an axis that may lie outside the picture
    private static final int SIDE = DecisionRegions.SIDE;

    private final Dataset data;
    private final Range across, up;
    private final List<List<Example>> examples;

    private PlayPlane(Dataset data, List<int[]> shares) {
        this.data = data;
        across = range(data.train(), 0);
        up = range(data.train(), 1);
        examples = shares.stream().map(this::some).toList();
    }

    /** Empty unless the task is to classify points in the plane, which no shift moves or relabels. */
    static Optional<PlayPlane> of(Setup setup, Task task) {
        if (!(setup.learning() instanceof FromData from && task instanceof Classification classification))
            return Optional.empty();
        if (classification.shifted()) return Optional.empty();
        Dataset data = classification.data();
        if (!data.shape().equals(List.of(2)) || data.classes().size() > MOST_CLASSES) return Optional.empty();
        return Optional.of(
                new PlayPlane(data, from.shares(setup.topology().clients(), setup.centralized(), setup.streams())));
    }

    private static Range range(Samples train, int axis) {
        float[] features = train.features();
        int step = Math.max(1, train.size() / 10_000);
        double[] sorted = IntStream.iterate(0, k -> k < train.size(), k -> k + step)
                .mapToDouble(k -> features[2 * k + axis])
                .sorted()
                .toArray();
        int outside = (int) (OUTLIERS * sorted.length);
        double low = sorted[outside], high = sorted[sorted.length - 1 - outside];
        double air = high > low ? 0.08 * (high - low) : 1;
        return new Range(low - air, high + air);
    }

    /** A random sample, since shares are often in the order of the classes. */
    private List<Example> some(int[] share) {
        float[] features = data.train().features();
        int[] labels = data.train().labels();
        return new SplittableRandom(0)
                .ints(0, share.length)
                .distinct()
                .limit(Math.min(EXAMPLES, share.length))
                .map(k -> share[k])
                .mapToObj(k -> new Example(across.share(features[2 * k]), 1 - up.share(features[2 * k + 1]), labels[k]))
                .filter(example -> Math.abs(example.x() - 0.5) < 0.49 && Math.abs(example.y() - 0.5) < 0.49)
                .toList();
    }

    List<String> classes() {
        return data.classes();
    }

    List<Example> examples(int client) {
        return examples.get(client);
    }

    /** Those of the honest clients, by their numbers. */
    Map<Integer, DecisionRegions> regions(Snapshot now) {
        float[] grid = new float[2 * SIDE * SIDE];
        for (int point = 0; point < SIDE * SIDE; point++) {
            int row = point / SIDE, column = point % SIDE;
            grid[2 * point] = (float) (across.low() + (across.high() - across.low()) * column / (SIDE - 1));
            grid[2 * point + 1] = (float) (up.high() - (up.high() - up.low()) * row / (SIDE - 1));
        }
        int k = (int) now.models().size(0);
        int[] clients = IntStream.range(0, k).map(now::client).toArray();
        NDArray inputs = now.models()
                .getManager()
                .create(grid, new Shape(1, SIDE * SIDE, 2))
                .repeat(0, k);
        float[] outputs = now.task()
                .outputs(now.task().statistics().append(now.models(), clients), inputs)
                .toType(DataType.FLOAT32, false)
                .toFloatArray();
        int each = outputs.length / k;
        Map<Integer, DecisionRegions> regions = new HashMap<>();
        for (int row = 0; row < k; row++)
            regions.put(clients[row], new DecisionRegions(Arrays.copyOfRange(outputs, row * each, (row + 1) * each)));
        return regions;
    }
}
