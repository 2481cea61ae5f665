package grapevine.privacy.leakage;

import ai.djl.ndarray.NDManager;
import grapevine.base.ArrayMath;
import grapevine.charts.Pictures;
import grapevine.charts.csv.NumberFormats;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.data.Samples;
import grapevine.tasks.Classification;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/**
 * An attacker's guesses beside the truth: for each image of a batch, the guess that correlates best with it.
 *
 * <p>Any digit resembles the best of many guesses, above all if these are digits of its class. So the control is the same
 * score for images of the same class that were not in the batch.
 */
public final class RecoveredImages {
    private static final int SHOWN = 10, CONTROLS = 50; // images; the controls are per class
    private final int sender, round;
    private final List<Integer> shape;
    private final List<double[]> guesses, standardised;
    private final List<Recovered> images = new ArrayList<>();

    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    private record Recovered(int example, String label, float[] original, Match match, double control) {}

    private record Match(int guess, double correlation) {}

    /**
     * Scores at least one guess.
     *
     * @param batch different positions among the sender's examples
     */
    public RecoveredImages(List<double[]> guesses, Classification task, int sender, int round, int[] batch) {
        this.sender = sender;
        this.round = round;
        this.guesses = guesses;
        shape = task.data().shape();
        standardised = guesses.stream().map(RecoveredImages::standardised).toList();
        int[] labels =
                task.labels(batch(IntStream.range(0, task.samples(sender)).toArray()))[0];
        Set<Integer> used = Arrays.stream(batch).boxed().collect(Collectors.toSet());
        Map<Integer, Double> controls = new HashMap<>();
        List<float[]> originals = examples(task, batch);
        for (int k = 0; k < batch.length; k++) {
            int label = labels[batch[k]];
            double control = controls.computeIfAbsent(label, c -> others(task, labels, c, used).stream()
                    .mapToDouble(other -> match(other).correlation())
                    .average()
                    .orElse(Double.NaN));
            float[] original = originals.get(k);
            images.add(new Recovered(batch[k], task.classNames().get(label), original, match(original), control));
        }
    }

    /** The sender's images of a class outside the batch; test images if it has none. */
    private List<float[]> others(Classification task, int[] labels, int label, Set<Integer> used) {
        int[] own = IntStream.range(0, labels.length)
                .filter(k -> labels[k] == label && !used.contains(k))
                .limit(CONTROLS)
                .toArray();
        if (own.length > 0) return examples(task, own);
        Samples test = task.data().test();
        return IntStream.range(0, test.size())
                .filter(k -> test.labels()[k] == label)
                .limit(CONTROLS)
                .mapToObj(k -> row(test.features(), k, test.width()))
                .toList();
    }

    private List<float[]> examples(Classification task, int[] positions) {
        try (NDManager scope = Engines.manager(task.engine())) {
            float[] all = task.examples(scope, batch(positions)).toFloatArray();
            return IntStream.range(0, positions.length)
                    .mapToObj(k -> row(all, k, all.length / positions.length))
                    .toList();
        }
    }

    private Batch batch(int[] positions) {
        return new Batch(new int[] {sender}, new int[][] {positions}, new long[1]);
    }

    private static float[] row(float[] all, int k, int width) {
        return Arrays.copyOfRange(all, k * width, (k + 1) * width);
    }

    private Match match(float[] image) {
        double[] x = standardised(ArrayMath.doubles(image));
        Match best = new Match(0, -1);
        for (int g = 0; g < standardised.size(); g++) {
            double[] guess = standardised.get(g);
            double correlation = 0;
            for (int k = 0; k < x.length; k++) correlation += x[k] * guess[k];
            if (correlation > best.correlation()) best = new Match(g, Math.min(1, correlation));
        }
        return best;
    }

    /** With mean 0 and length 1; zeros for a constant image. */
    private static double[] standardised(double[] x) {
        double mean = Arrays.stream(x).average().orElseThrow();
        double length =
                Math.sqrt(Arrays.stream(x).map(v -> (v - mean) * (v - mean)).sum());
        return Arrays.stream(x).map(v -> length == 0 ? 0 : (v - mean) / length).toArray();
    }

    /** The first images of the batch, and below each its best guess, whose brightest pixel is white. */
    public Pictures pictures() {
        List<Recovered> first = images.subList(0, Math.min(SHOWN, images.size()));
        return Pictures.none()
                .row(
                        "images of client " + sender,
                        first.stream().map(Recovered::original).toList(),
                        shape)
                .row(
                        "recovered in round " + round,
                        first.stream()
                                .map(image ->
                                        brightened(guesses.get(image.match().guess())))
                                .toList(),
                        shape,
                        first.stream()
                                .map(image -> String.format(
                                        Locale.ROOT, "%.2f", image.match().correlation()))
                                .toList());
    }

    private static float[] brightened(double[] guess) {
        double brightest = Arrays.stream(guess).max().orElseThrow();
        float[] picture = new float[guess.length];
        for (int k = 0; brightest > 0 && k < picture.length; k++) picture[k] = (float) (guess[k] / brightest);
        return picture;
    }

    /** A row for each image of the batch. */
    public Table table() {
        return NumberFormats.brief(Table.create(
                "images of client " + sender + " recovered in round " + round,
                IntColumn.create("example", images.stream().mapToInt(Recovered::example)),
                StringColumn.create("class", images.stream().map(Recovered::label)),
                DoubleColumn.create("correlation", images.stream().mapToDouble(image -> image.match()
                        .correlation())),
                DoubleColumn.create("control", images.stream().mapToDouble(Recovered::control))));
    }
}
