package grapevine.tasks;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.Layout;
import grapevine.core.Task;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;

/**
 * Clients start at different numbers and only average them, without any gradients. This isolates how an algorithm
 * brings clients to agree. It computes in float64.
 *
 * <p>Score: {@code value}, x_i itself, if each client has a single number; otherwise none. Distances between clients
 * are measured as for every task.
 *
 * @param clients n, >= 1
 * @param dimensions d, >= 1
 * @param values the start of each client, n rows of d numbers; empty: drawn from N(0, 1) with the run's seed
 */
public record Agreement(int clients, int dimensions, List<List<Double>> values) implements Task {

    private static final int MOST = 100_000_000; // numbers over all clients, 800 MB

    public Agreement {
        require(clients >= 1, "new Agreement(clients) needs at least 1 client, got " + clients);
        require(dimensions >= 1, "new Agreement(clients, dimensions) needs dimensions >= 1, got " + dimensions);
        require(
                (long) clients * dimensions <= MOST,
                "new Agreement(clients, dimensions) needs at most " + MOST + " numbers, got " + clients + " x "
                        + dimensions);
        require(
                values != null
                        && values.stream()
                                .noneMatch(row -> row == null || row.stream().anyMatch(Objects::isNull)),
                "Agreement.from(values) needs values, got null");
        values = values.stream().map(List::copyOf).toList();
        require(
                values.isEmpty() || values.size() == clients,
                "Agreement.from(values) needs one row per client, " + clients + ", got " + values.size());
        for (List<Double> row : values) {
            require(
                    row.size() == dimensions,
                    "Agreement.from(values) needs rows of one length, got " + dimensions + " and " + row.size());
            for (double x : row) require(Double.isFinite(x), "Agreement.from(values) needs finite values, got " + x);
        }
    }

    /** Each client draws d numbers from N(0, 1). */
    public Agreement(int clients, int dimensions) {
        this(clients, dimensions, List.of());
    }

    /** Each client draws one number from N(0, 1). */
    public Agreement(int clients) {
        this(clients, 1);
    }

    /** Client i starts with the i-th number. */
    public static Agreement from(double... values) {
        require(values != null, "Agreement.from(values) needs values, got null");
        return from(Arrays.stream(values).mapToObj(x -> new double[] {x}).toArray(double[][]::new));
    }

    /** Client i starts with the i-th row. */
    public static Agreement from(double[]... values) {
        require(
                values != null && Arrays.stream(values).noneMatch(Objects::isNull),
                "Agreement.from(values) needs values, got null");
        require(values.length >= 1, "Agreement.from(values) needs at least 1 client, got none");
        List<List<Double>> rows = Arrays.stream(values)
                .map(row -> Arrays.stream(row).boxed().toList())
                .toList();
        return new Agreement(values.length, values[0].length, rows);
    }

    @Override
    public String engine() {
        return Engines.byDefault("Java");
    }

    @Override
    public Layout layout() {
        return Layout.flat(dimensions);
    }

    @Override
    public NDArray start(NDManager manager, RandomGenerator random) {
        double[] flat = values.isEmpty()
                ? DoubleStream.generate(random::nextGaussian)
                        .limit((long) clients * dimensions)
                        .toArray()
                : values.stream().flatMap(List::stream).mapToDouble(x -> x).toArray();
        return manager.create(flat, new Shape(clients, dimensions));
    }

    @Override
    public NDArray gradients(NDArray X, Batch batch) {
        return X.zerosLike();
    }

    @Override
    public Optional<NDArray> descend(NDArray X, Batch batch, double learningRate) {
        return Optional.of(X.duplicate());
    }

    @Override
    public NDArray losses(NDArray X, Batch batch) {
        return X.getManager().zeros(new Shape(X.getShape().get(0), 1), X.getDataType());
    }

    @Override
    public Map<String, double[]> evaluate(NDArray X) {
        return dimensions == 1 ? Map.of("value", X.toDoubleArray()) : Map.of();
    }

    /** The call that creates the task. */
    @Override
    public String toString() {
        if (values.isEmpty()) return "new Agreement(" + clients + (dimensions == 1 ? "" : ", " + dimensions) + ")";
        String rows = values.toString().replace('[', '{').replace(']', '}');
        return "Agreement.from(" + (dimensions > 1 ? "new double[][] " + rows : rows.replaceAll("[{}]", "")) + ")";
    }
}
