package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.base.stored.Persistent;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.ExactPosterior;
import grapevine.core.Layout;
import grapevine.core.RandomStreams;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Clients estimate the mean w of a Gaussian with known covariance S from their points x. The exact posterior is known.
 * It computes in float64.
 *
 * <pre>
 *   F_i(w) = mean of 1/2 (w - x)^T S^-1 (w - x) over client i's mini-batch of points                     (1)
 *   C^-1   = N S^-1 + I / v,    m = C S^-1 sum x,    with the prior N(0, v I) and all N points           (2)
 * </pre>
 *
 * <p>Over all N_i points, N_i F_i is the negative log-likelihood up to a constant. With {@code replicas(R)} a model
 * holds R copies of w, and (1) applies to each. The first copy sees the client's mini-batch; every other copy sees the
 * same positions shifted by a random number, so its gradient noise is independent of the other copies'.
 *
 * <p>Each copy starts at its own draw from N(0, I), or at zero with {@code startVariance(0)}. Scores: {@code error} =
 * ||mean of the copies - m||^2 with a flat prior, and {@code loss} = (1) over all N points, averaged over copies.
 *
 * @param data the points of all clients, and S
 * @param call the call that created the points
 * @param replicas R, the copies of w in a model, >= 1
 * @param startVariance u >= 0; copies start at draws from N(0, u I)
 * @param summary computed from the points once
 */
public record GaussianMean(GaussianPoints data, String call, int replicas, double startVariance, Summary summary)
        implements ExactPosterior {
    private static final int MOST = 100_000_000; // numbers over all copies, 800 MB

    /**
     * Everything that (1) and (2) need to know about the points.
     *
     * @param precision S^-1
     * @param means of each client's points
     * @param mean of all points
     * @param least the loss at their mean
     */
    @Persistent("saved runs, pictures, sweep keys and job files")
    record Summary(Covariance precision, double[][] means, double[] mean, double least) {
        static Summary of(GaussianPoints data) {
            Covariance precision = data.covariance().inverse();
            double[][] means = IntStream.range(0, data.points().length)
                    .mapToObj(data::mean)
                    .toArray(double[][]::new);
            return new Summary(precision, means, data.mean(), data.spread(precision) / 2);
        }
    }

    public GaussianMean {
        if (data == null)
            throw new IllegalArgumentException(
                    "GaussianMean needs points, got null; GaussianMean.of(points, covariance)"
                            + " and GaussianMean.random(clients, perClient, variance, heterogeneity, seed) make some");
        summary = Summary.of(data);
    }

    private GaussianMean(GaussianPoints data, String call) {
        this(data, call, 1, 1, null);
    }

    /**
     * Your own points.
     *
     * @param points {@code points[i]} are those of client i, each of length p
     * @param covariance S, shape (p, p), symmetric and positive definite
     */
    public static GaussianMean of(double[][][] points, double[][] covariance) {
        GaussianPoints data = GaussianPoints.of(points, covariance);
        String call = "GaussianMean.of(new double[][][] " + text(points) + ", " + matrix(covariance) + ")";
        return new GaussianMean(data, call);
    }

    /** One number per point; row i belongs to client i. */
    public static GaussianMean of(double[][] points, double variance) {
        if (points == null || Arrays.stream(points).anyMatch(Objects::isNull))
            throw new IllegalArgumentException(
                    "GaussianMean.of(points, variance) needs points for every client, got null");
        double[][][] columns = Arrays.stream(points)
                .map(row -> Arrays.stream(row).mapToObj(x -> new double[] {x}).toArray(double[][]::new))
                .toArray(double[][][]::new);
        return of(columns, new double[][] {{variance}});
    }

    /**
     * Points drawn from N(mu_i, S), where each client's mu_i is drawn from N((1, ..., 1), h^2 I).
     *
     * @param clients n, >= 1
     * @param perClient N_i, >= 1
     * @param covariance S, shape (p, p), symmetric and positive definite
     * @param heterogeneity h >= 0, how much the clients' means differ; 0: not at all
     * @param seed of the points
     */
    public static GaussianMean random(
            int clients, int perClient, double[][] covariance, double heterogeneity, long seed) {
        GaussianPoints data = GaussianPoints.random(clients, perClient, covariance, heterogeneity, seed);
        String call = "GaussianMean.random(" + clients + ", " + perClient + ", " + matrix(covariance) + ", "
                + heterogeneity + ", " + seed + (seed == (int) seed ? "" : "L") + ")";
        return new GaussianMean(data, call);
    }

    /** The same in one dimension. */
    public static GaussianMean random(int clients, int perClient, double variance, double heterogeneity, long seed) {
        return random(clients, perClient, new double[][] {{variance}}, heterogeneity, seed);
    }

    /** The same task with R >= 1 copies per model. */
    public GaussianMean replicas(int copies) {
        if (copies < 1) throw new IllegalArgumentException("replicas(copies) needs copies >= 1, got " + copies);
        long numbers = (long) copies * clients() * width();
        if (numbers > MOST)
            throw new IllegalArgumentException("replicas(copies) needs at most " + MOST / clients() / width()
                    + " copies of " + clients() + " clients with " + width() + " coordinates, got " + copies);
        return new GaussianMean(data, call, copies, startVariance, null);
    }

    /** The same task with copies that start at draws from N(0, u I), u >= 0. */
    public GaussianMean startVariance(double variance) {
        if (!(variance >= 0 && Double.isFinite(variance)))
            throw new IllegalArgumentException("startVariance(variance) needs variance >= 0, got " + variance);
        return new GaussianMean(data, call, replicas, variance, null);
    }

    /** p, the number of coordinates. */
    private int width() {
        return data.covariance().size();
    }

    @Override
    public int clients() {
        return summary.means().length;
    }

    @Override
    public String engine() {
        return Engines.byDefault("Java");
    }

    @Override
    public Layout layout() {
        return Layout.flat(replicas * width());
    }

    @Override
    public int samples(int client) {
        return data.points()[client].length;
    }

    @Override
    public double[] mean(double priorVariance) {
        double[] sum = Arrays.stream(summary.mean()).map(x -> data.total() * x).toArray();
        return posterior(priorVariance).times(summary.precision().times(sum)); // (2)
    }

    @Override
    public double[][] covariance(double priorVariance) {
        return posterior(priorVariance).rows();
    }

    private Covariance posterior(double priorVariance) {
        if (!(priorVariance > 0))
            throw new IllegalArgumentException("a posterior needs priorVariance > 0, got " + priorVariance);
        return summary.precision().scaled(data.total(), 1 / priorVariance).inverse(); // (2)
    }

    @Override
    public NDArray start(NDManager manager, RandomGenerator random) {
        int numbers = clients() * layout().size();
        double[] draws = DoubleStream.generate(() -> Math.sqrt(startVariance) * random.nextGaussian())
                .limit(numbers)
                .toArray();
        return manager.create(draws, new Shape(clients(), layout().size()));
    }

    @Override
    public NDArray gradients(NDArray X, Batch batch) {
        NDManager m = X.getManager();
        double[] centers = centers(batch);
        Shape copies = new Shape(centers.length / width(), width());
        NDArray apart = X.reshape(copies).sub(m.create(centers, copies));
        return apart.matMul(m.create(summary.precision().rows())).reshape(X.getShape());
    }

    /** For each row and copy, the mean of the points in its mini-batch. */
    private double[] centers(Batch batch) {
        int p = width(), rows = batch.samples().length;
        double[] centers = new double[rows * replicas * p];
        for (int row = 0; row < rows; row++) {
            int client = batch.clients()[row];
            int[] positions = batch.samples()[row];
            boolean whole = data.whole(client, positions);
            RandomGenerator random = new RandomStreams(batch.seeds()[row]).of("copies", client);
            for (int copy = 0; copy < replicas; copy++) {
                int shift = copy == 0 || whole ? 0 : random.nextInt(samples(client));
                double[] center = whole ? summary.means()[client] : data.mean(client, positions, shift);
                System.arraycopy(center, 0, centers, (row * replicas + copy) * p, p);
            }
        }
        return centers;
    }

    @Override
    public Map<String, double[]> evaluate(NDArray X) {
        double[] flat = X.toDoubleArray();
        int d = layout().size(), p = width();
        double[] error = new double[flat.length / d], loss = new double[error.length];
        for (int row = 0; row < error.length; row++) {
            double[] apart = new double[p];
            for (int copy = 0; copy < replicas; copy++) {
                double[] x = new double[p];
                for (int k = 0; k < p; k++) x[k] = flat[row * d + copy * p + k] - summary.mean()[k];
                for (int k = 0; k < p; k++) apart[k] += x[k] / replicas;
                loss[row] += summary.precision().form(x) / 2 / replicas;
            }
            loss[row] += summary.least();
            error[row] = Arrays.stream(apart).map(x -> x * x).sum();
        }
        Map<String, double[]> scores = new LinkedHashMap<>();
        scores.put("error", error);
        scores.put("loss", loss);
        return scores;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof GaussianMean that
                && Arrays.deepEquals(data.points(), that.data.points())
                && Arrays.deepEquals(
                        data.covariance().rows(), that.data.covariance().rows())
                && replicas == that.replicas
                && startVariance == that.startVariance;
    }

    @Override
    public int hashCode() {
        return Arrays.deepHashCode(data.points());
    }

    /** The call that creates the task. */
    @Override
    public String toString() {
        return call
                + (replicas == 1 ? "" : ".replicas(" + replicas + ")")
                + (startVariance == 1 ? "" : ".startVariance(" + startVariance + ")");
    }

    private static String matrix(double[][] rows) {
        return "new double[][] " + text(rows);
    }

    private static String text(Object[] rows) {
        return Arrays.deepToString(rows).replace('[', '{').replace(']', '}');
    }
}
