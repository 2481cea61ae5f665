package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.Quoted;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Points in the plane whose classes form blobs, moons, rings or spirals: data that one can see, together with what a
 * model has learned from them. They are synthetic, and the same on every machine.
 *
 * <pre>{@code
 *   Experiment.ring(8).data("spirals").play();
 *   Experiment.ring(8).data(new Points2d("rings").classes(2).noise(0.3)).play();
 * }</pre>
 *
 * <p>Example i has the class i mod {@code classes}. It is a random point of that class's shape, plus Gaussian noise in
 * both coordinates. The shapes lie within 2 of the origin in each coordinate. Straight lines separate the blobs, and
 * none of the others.
 *
 * @param pattern {@code blobs}, {@code moons}, {@code rings} or {@code spirals}
 * @param classes the number of shapes, from 2 to 8
 * @param noise the standard deviation of the noise, >= 0
 * @param train the number of training examples, at least 1
 * @param test the number of test examples, at least 1
 * @param seed determines the points
 */
public record Points2d(String pattern, int classes, double noise, int train, int test, long seed) implements Drawn {
    private static final List<String> PATTERNS = List.of("blobs", "moons", "rings", "spirals");
    private static final int MOST = 10_000_000; // examples that fit into memory

    /** 2,400 training and 600 test examples of four blobs, two moons, three rings or three spirals. */
    public Points2d(String pattern) {
        this(
                pattern,
                "blobs".equals(pattern) ? 4 : "moons".equals(pattern) ? 2 : 3,
                "blobs".equals(pattern) ? 0.45 : 0.14,
                2_400,
                600,
                0);
    }

    public Points2d {
        require(
                pattern != null && PATTERNS.contains(pattern),
                "Points2d(pattern) needs one of " + String.join(", ", PATTERNS) + ", got " + Quoted.of(pattern));
        require(classes >= 2 && classes <= 8, "Points2d needs 2 to 8 classes, got " + classes);
        require(noise >= 0 && Double.isFinite(noise), "Points2d needs a finite noise >= 0, got " + noise);
        Drawn.requireSizes("Points2d", train, test, MOST);
    }

    /** The same pattern with this many shapes, from 2 to 8. */
    public Points2d classes(int count) {
        return Change.of(this, Points2d::classes).to(count);
    }

    /** The same with another standard deviation of the noise, >= 0. */
    public Points2d noise(double deviation) {
        return Change.of(this, Points2d::noise).to(deviation);
    }

    /** The same with this many training examples, >= 1. */
    public Points2d train(int examples) {
        return Change.of(this, Points2d::train).to(examples);
    }

    @Override
    public Dataset draw() {
        SplittableRandom random = new SplittableRandom(seed), other = random.split();
        List<String> names =
                IntStream.range(0, classes).mapToObj(String::valueOf).toList();
        return new Dataset(pattern, List.of(2), names, points(train, random), points(test, other));
    }

    private Samples points(int size, SplittableRandom random) {
        float[] features = new float[2 * size];
        int[] labels = new int[size];
        for (int i = 0; i < size; i++) {
            labels[i] = i % classes;
            double[] point = onShape(labels[i], random.nextDouble());
            for (int axis = 0; axis < 2; axis++)
                features[2 * i + axis] = (float) (point[axis] + noise * random.nextGaussian());
        }
        return new Samples(features, labels);
    }

    /** The point of a class's shape at u in [0, 1). */
    private double[] onShape(int label, double u) {
        double turn = 2 * Math.PI * label / classes;
        return switch (pattern) {
            case "blobs" -> polar(1.5, turn + Math.PI / 4);
            case "rings" -> polar(2 * (label + 0.5) / (classes - 0.5), 2 * Math.PI * u);
            case "spirals" -> polar(0.3 + 1.7 * u, turn + Math.PI * u);
            default -> moon(label, u);
        };
    }

    /** Half circles in a row, which open downwards and upwards in turn, and reach into each other. */
    private double[] moon(int label, double u) {
        double radius = 4.0 / (classes + 1), side = label % 2 == 0 ? 1 : -1;
        double[] arc = polar(radius, Math.PI * u);
        return new double[] {arc[0] + radius * (label + 1) - 2, side * (arc[1] - radius / 4)};
    }

    private static double[] polar(double radius, double angle) {
        return new double[] {radius * StrictMath.cos(angle), radius * StrictMath.sin(angle)};
    }
}
