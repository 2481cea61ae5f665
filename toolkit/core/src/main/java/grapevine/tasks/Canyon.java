package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Records;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.Layout;
import grapevine.core.Task;
import java.util.Arrays;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;

/**
 * A winding valley in the plane with local minima along its floor, a test for methods that search. All clients share it.
 *
 * <pre>
 *   V = y - (x - 1) (x - 4)^2 / 8 - 2,    B = max(0, -x - 1.6 y)
 *   F = 100 (1 - exp(-1.4 V^2 exp(-0.002 x^4))) + 1.6 x^2 + 0.8 y^2
 *       + 8 (2 - cos(0.75 pi x) - cos(0.75 pi y)) + 16 exp(1 - 2 V^4) (1 - exp(-9 B^2))        (1)
 * </pre>
 *
 * <p>The minimum is F(0, 0) = 0. Unlike in {@link Rastrigin}, no client starts near it: they are drawn around (8, 8)
 * with deviation 0.5. The score {@code value} is F at each client's point.
 *
 * <pre>{@code Experiment.complete(200).task(new Canyon(200)).algorithm(new Cbo(0.01, 0.16, 100).isotropic(true))}</pre>
 *
 * <p>The function {@code GrandCanyon3noisy} in the code of Riedl, Klock, Geldhauser, Fornasier, <a
 * href="https://arxiv.org/abs/2306.09778">Gradient is All You Need?</a>, 2023.
 *
 * @param clients n, >= 1
 */
public record Canyon(int clients) implements Task {
    private static final double START = 8, DEVIATION = 0.5, WAVE = 0.75 * Math.PI;

    public Canyon {
        Records.require(clients >= 1, "Canyon(clients) needs clients >= 1, got " + clients);
    }

    @Override
    public String engine() {
        return Engines.byDefault("Java");
    }

    @Override
    public Layout layout() {
        return Layout.flat(2);
    }

    @Override
    public NDArray start(NDManager manager, RandomGenerator random) {
        double[] points = DoubleStream.generate(() -> START + DEVIATION * random.nextGaussian())
                .limit(2L * clients)
                .toArray();
        return manager.create(points, new Shape(clients, 2));
    }

    @Override
    public NDArray gradients(NDArray X, Batch batch) {
        double[] points = X.toType(DataType.FLOAT64, false).toDoubleArray(), G = new double[points.length];
        for (int k = 0; k < G.length; k += 2) System.arraycopy(gradient(points[k], points[k + 1]), 0, G, k, 2);
        return X.getManager().create(G, X.getShape()).toType(X.getDataType(), false);
    }

    @Override
    public NDArray losses(NDArray X, Batch batch) {
        return X.getManager().create(values(X), new Shape(X.size() / 2, 1)).toType(X.getDataType(), false);
    }

    @Override
    public Map<String, double[]> evaluate(NDArray X) {
        return Map.of("value", values(X));
    }

    private static double[] values(NDArray X) {
        double[] points = X.toType(DataType.FLOAT64, false).toDoubleArray(), values = new double[points.length / 2];
        Arrays.setAll(values, i -> value(points[2 * i], points[2 * i + 1]));
        return values;
    }

    private static double valley(double x, double y) {
        return y - (x - 1) * (x - 4) * (x - 4) / 8 - 2;
    }

    /** Equation (1). */
    private static double value(double x, double y) {
        double V = valley(x, y), B = Math.max(0, -x - 1.6 * y);
        double walls = 100 * (1 - Math.exp(-1.4 * V * V * Math.exp(-0.002 * x * x * x * x)));
        double barrier = 16 * Math.exp(1 - 2 * V * V * V * V) * (1 - Math.exp(-9 * B * B));
        return walls + 1.6 * x * x + 0.8 * y * y + 8 * (2 - Math.cos(WAVE * x) - Math.cos(WAVE * y)) + barrier;
    }

    private static double[] gradient(double x, double y) {
        double V = valley(x, y), B = Math.max(0, -x - 1.6 * y), steepness = 1.4 * Math.exp(-0.002 * x * x * x * x);
        double walls = 100 * steepness * Math.exp(-steepness * V * V);
        double across = 16 * Math.exp(1 - 2 * V * V * V * V), along = Math.exp(-9 * B * B);
        double byV = 2 * V * walls - 8 * V * V * V * across * (1 - along), byB = 18 * B * across * along;
        double byX = 3.2 * x + 8 * WAVE * Math.sin(WAVE * x) - 0.008 * x * x * x * V * V * walls;
        return new double[] {
            byX - byV * (x - 4) * (3 * x - 6) / 8 - byB, 1.6 * y + 8 * WAVE * Math.sin(WAVE * y) + byV - 1.6 * byB
        };
    }
}
