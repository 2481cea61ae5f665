package grapevine.graph;

import grapevine.base.files.FileNames;
import grapevine.graph.files.GraphFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The weights W with which clients average: client i computes x_i = sum_j w_ij x_j. No weight is negative, and w_ij = 0
 * unless i = j or i receives from j.
 *
 * <p>Either all rows sum to 1, and each client takes an average, or all columns do, and each client divides its model
 * among the receivers, which keeps the sum over clients. Symmetric weights do both; clients then agree on the mean of
 * their initial models.
 *
 * @param name the call that makes the weights, such as {@code metropolis}
 * @param topology the graph whose links carry the weights
 * @param weights W, shape (n, n), where row i belongs to the client that receives; or of each row only the numbers of the
 *     client itself and its neighbours, in ascending order, which is how they are kept. With a server, all rows
 *     may be one array of the participants' weights
 */
public record MixingMatrix(String name, Topology topology, double[][] weights) implements Weights {

    private static final double TOLERANCE = 1e-9;
    static final int MOST_DENSE = 10_000; // clients whose full matrix fits into memory
    static final int SMALL = 100; // clients for whom all eigenvalues take milliseconds
    static final int FEW = 1000; // clients for whom all eigenvalues take seconds

    /** Copies the weights. They must fit the links, and all rows or all columns must sum to 1. */
    public MixingMatrix {
        require(name != null, "a mixing matrix needs a name, got null");
        int n = graph("a mixing matrix", topology).clients();
        require(
                weights != null && Arrays.stream(weights).noneMatch(Objects::isNull),
                "a mixing matrix needs a row of weights for every client, got null");
        require(weights.length == n, "a mixing matrix needs one row per client, %d, got %d", n, weights.length);
        double[][] near = new double[n][];
        if (isOneRow(topology, weights)) Arrays.fill(near, weights[0].clone());
        for (int i = 0; i < n && near[i] == null; i++) {
            int[] members = members(topology, i);
            near[i] = weights[i].length == members.length ? weights[i].clone() : near(weights[i], members, i, n);
            for (int k = 0; k < members.length; k++)
                if (!(near[i][k] >= 0))
                    throw refused("a mixing matrix needs weights >= 0, got w[%d][%d] = %s", i, members[k], near[i][k]);
        }
        weights = near;
        double[] rows = rowSums(near);
        if (firstOff(rows) >= 0) requireColumns(rows, columnSums(topology, near));
    }

    /** Whether all clients have the same array, with a weight >= 0 for each of a server's participants. */
    private static boolean isOneRow(Topology graph, double[][] rows) {
        return graph.neighbors() instanceof ServedNeighbors
                && rows[0].length == graph.participating().length
                && Arrays.stream(rows).allMatch(row -> row == rows[0])
                && Arrays.stream(rows[0]).allMatch(weight -> weight >= 0);
    }

    /** The weights of a client's {@link #members}. A server's row lacks the 0 of a client that does not take part. */
    private static double[] row(Topology graph, double[][] near, int i) {
        List<Integer> heard = graph.neighbors(i);
        if (near[i].length > heard.size()) return near[i];
        int own = -Collections.binarySearch(heard, i) - 1;
        double[] row = Arrays.copyOf(near[i], heard.size() + 1);
        System.arraycopy(near[i], own, row, own + 1, heard.size() - own);
        row[own] = 0;
        return row;
    }

    /** Rejects sums of columns that are no better than those of the rows. */
    private static void requireColumns(double[] rows, double[] columns) {
        if (firstOff(columns) >= 0)
            throw refused(
                    "a mixing matrix needs rows that sum to 1, or columns that do, got %.6f in row %d and %.6f in column %d;"
                            + " MixingMatrix.metropolis(topology) gives weights that do",
                    rows[firstOff(rows)], firstOff(rows), columns[firstOff(columns)], firstOff(columns));
    }

    /** A client and those from which it receives, in ascending order. */
    private static int[] members(Topology graph, int i) {
        List<Integer> heard = graph.neighbors(i);
        int own = -Collections.binarySearch(heard, i) - 1;
        int[] members = new int[heard.size() + 1];
        for (int k = 0; k < members.length; k++) members[k] = k == own ? i : heard.get(k < own ? k : k - 1);
        return members;
    }

    /** The numbers of a row that belong to links; rejects others than 0. */
    private static double[] near(double[] row, int[] members, int i, int n) {
        require(row.length == n, "a mixing matrix needs %d columns, got %d in row %d", n, row.length, i);
        for (int j = 0; j < n; j++) {
            require(row[j] >= 0, "a mixing matrix needs weights >= 0, got w[%d][%d] = %s", i, j, row[j]);
            require(
                    row[j] == 0 || Arrays.binarySearch(members, j) >= 0,
                    "a mixing matrix needs weight 0 where there is no link, got w[%d][%d] = %s",
                    i,
                    j,
                    row[j]);
        }
        return Arrays.stream(members).mapToDouble(j -> row[j]).toArray();
    }

    /** For each client itself and those from which it receives, in ascending order. */
    public int[][] senders() {
        int[][] senders = new int[weights.length][];
        Arrays.setAll(senders, i -> members(topology, i));
        return senders;
    }

    /** The weights of {@link #senders()}. */
    public double[][] nearWeights() {
        double[][] rows = new double[weights.length][];
        Arrays.setAll(rows, i -> row(topology, weights, i).clone());
        return rows;
    }

    /** This matrix; rejects any other graph than its own. */
    @Override
    public MixingMatrix on(Topology graph, Supplier<double[]> samples) {
        require(
                topology.equals(graph),
                "mixing(matrix) needs weights on this experiment's %s, got weights on %s;"
                        + " Experiment.on(matrix.topology()) begins one on that graph",
                graph,
                topology);
        return this;
    }

    /** Your own weights, shape (n, n); row i belongs to the client that receives. */
    public static MixingMatrix of(Topology topology, double[][] weights) {
        int n = graph("of(topology, weights)", topology).clients();
        if (weights != null)
            for (int i = 0; i < weights.length; i++)
                require(
                        weights[i] == null || weights[i].length == n,
                        "a mixing matrix needs %d columns, got %d in row %d",
                        n,
                        weights[i] == null ? 0 : weights[i].length,
                        i);
        return new MixingMatrix("of(weights)", topology, weights);
    }

    /**
     * The weights in a file that holds W as a matrix, on the graph that {@link Topology#read} finds in it:
     *
     * <pre>{@code Experiment.on(Topology.read(file)).mixing(MixingMatrix.read(file))}</pre>
     *
     * <p>Row i belongs to the client that receives. Rounded weights are corrected, so that they sum to 1.
     *
     * <p>Rounding may have moved the sums by up to 0.025, and the matrix may have 2,000 clients.
     *
     * @throws IllegalArgumentException if the file has no matrix whose rows or columns sum to 1
     */
    public static MixingMatrix read(Path file) {
        return GraphFile.read(file, false, graph -> {
            double[][] weights = graph.weights();
            return of(Topology.fromFile("read", file, graph), weights);
        });
    }

    /** As {@link #read(Path)}, by the file's name: {@code read("weights.txt")}. */
    public static MixingMatrix read(String file) {
        return read(FileNames.path("read(file)", file));
    }

    /**
     * Metropolis-Hastings weights: symmetric, for any graph whose links go both ways. Clients need to know only the
     * degrees of their neighbours.
     *
     * <pre>
     *   w_ij = 1 / (1 + max(deg i, deg j))    for neighbours i, j
     *   w_ii = 1 - sum_j w_ij
     * </pre>
     *
     * <p>Xiao, Boyd, Lall, <a href="https://doi.org/10.1109/IPSN.2005.1440896">A Scheme for Robust Distributed Sensor
     * Fusion Based on Average Consensus</a>, IPSN 2005, equation (10).
     */
    public static MixingMatrix metropolis(Topology graph) {
        require(
                graph("metropolis(topology)", graph).symmetric(),
                "metropolis(topology) needs links that go both ways, got %s;"
                        + " MixingMatrix.columnStochastic(topology) takes one-way links, for PushSum",
                graph);
        return filled("metropolis", graph, (i, j) -> {
            if (i != j) return 1.0 / (1 + Math.max(graph.degree(i), graph.degree(j)));
            double own = 1;
            for (int k : graph.neighbors(i)) own -= 1.0 / (1 + Math.max(graph.degree(i), graph.degree(k)));
            return own;
        });
    }

    /**
     * Equal weights for a client and its neighbours: w_ij = 1 / (1 + deg i). Symmetric only on regular graphs; on
     * others, the clients agree on a weighted mean of their initial models.
     */
    public static MixingMatrix uniform(Topology graph) {
        graph("uniform(topology)", graph);
        return filled("uniform", graph, (i, j) -> 1.0 / (1 + graph.degree(i)));
    }

    /**
     * Each client divides its model equally between itself and its receivers, on any graph; it needs to know only how
     * many they are.
     *
     * <pre>
     *   w_ij = 1 / (1 + number of listeners of j)    where i receives from j, and for i = j
     * </pre>
     *
     * <p>Columns sum to 1, but rows need not: W x keeps the sum, but is not an average. Push-sum turns it into
     * averages: Kempe, Dobra, Gehrke, <a href="https://doi.org/10.1109/SFCS.2003.1238221">Gossip-Based Computation of
     * Aggregate Information</a>, FOCS 2003.
     */
    public static MixingMatrix columnStochastic(Topology graph) {
        int[] heardBy = new int[graph("columnStochastic(topology)", graph).clients()];
        for (List<Integer> heard : graph.neighbors()) for (int j : heard) heardBy[j]++;
        return filled("columnStochastic", graph, (i, j) -> 1.0 / (1 + heardBy[j]));
    }

    /**
     * Clients with more data have more weight: a_ij = N_j / (N_i + N_j) for neighbours and a_ii = 1/2, with rows
     * divided by their sums. Not symmetric in general, so clients agree on a weighted mean of their initial models.
     *
     * @param samples N_i > 0, the number of training samples of each client
     */
    public static MixingMatrix dataScaled(Topology graph, double[] samples) {
        int n = graph("dataScaled(topology, samples)", graph).clients();
        requireSamples("dataScaled", n, samples);
        double[][] w = new double[n][];
        for (int i = 0; i < n; i++) {
            double own = samples[i];
            double[] row = Arrays.stream(members(graph, i))
                    .mapToDouble(j -> samples[j] / (own + samples[j]))
                    .toArray();
            double sum = Arrays.stream(row).sum();
            w[i] = Arrays.stream(row).map(x -> x / sum).toArray();
        }
        return new MixingMatrix("dataScaled", graph, w);
    }

    /**
     * Averaging by a server: all clients receive the average over the set S of participants, weighted by their numbers
     * of samples: w_ij = N_j / sum_{k in S} N_k if j is in S, otherwise 0.
     *
     * @param samples N_i > 0, the number of training samples of each client
     */
    public static MixingMatrix server(Topology graph, double... samples) {
        int n = graph("server(topology, samples)", graph).clients();
        requireSamples("server", n, samples);
        double[] sent = new double[n];
        if (graph.participants() > 0) for (int j : graph.participating()) sent[j] = samples[j];
        double all = Arrays.stream(sent).sum();
        if (all == 0 || !(graph.neighbors() instanceof ServedNeighbors))
            return filled("server", graph, (i, j) -> all == 0 ? i == j ? 1 : 0 : sent[j] / all);
        double[][] rows = new double[n][];
        Arrays.fill(
                rows,
                Arrays.stream(graph.participating())
                        .mapToDouble(j -> sent[j] / all)
                        .toArray());
        return new MixingMatrix("server", graph, rows);
    }

    static MixingMatrix filled(String name, Topology graph, IntToDouble weight) {
        double[][] w = new double[graph.clients()][];
        for (int i = 0; i < w.length; i++) {
            int[] members = members(graph, i);
            w[i] = new double[members.length];
            for (int k = 0; k < members.length; k++) w[i][k] = weight.of(i, members[k]);
        }
        return new MixingMatrix(name, graph, w);
    }

    interface IntToDouble {
        double of(int receiver, int sender);
    }

    /** w_ij: the weight of client j for client i. */
    public double weight(int i, int j) {
        List<Integer> heard = topology.neighbors(i);
        int own = -Collections.binarySearch(heard, i) - 1; // its place among them
        boolean hasOwn = weights[i].length > heard.size();
        if (i == j) return hasOwn ? weights[i][own] : 0;
        int at = Collections.binarySearch(heard, j);
        return at < 0 ? 0 : weights[i][at < own || !hasOwn ? at : at + 1];
    }

    /** (I + W) / 2: every client keeps half of its own model, and symmetric weights lose their negative eigenvalues. */
    public MixingMatrix lazy() {
        return filled(name + ".lazy", topology, (i, j) -> (weight(i, j) + (i == j ? 1 : 0)) / 2);
    }

    /**
     * This matrix without some links. If rows sum to 1, the weight of a removed link goes to the receiver's own model,
     * otherwise to what the sender keeps. Symmetric weights stay symmetric if links are removed in both directions.
     *
     * @param there whether the link from j to i stays, asked as (i, j)
     */
    public MixingMatrix keeping(BiPredicate<Integer, Integer> there) {
        require(there != null, "keeping(there) needs an answer for each link, got null");
        boolean average = rowsSumToOne();
        double[] own = IntStream.range(0, weights.length)
                .mapToDouble(i -> weight(i, i))
                .toArray();
        List<List<Integer>> heard = new ArrayList<>();
        for (int i = 0; i < own.length; i++) {
            heard.add(new ArrayList<>());
            for (int j : topology.neighbors(i))
                if (there.test(i, j)) heard.get(i).add(j);
                else own[average ? i : j] += weight(i, j);
        }
        Topology part = new Topology("part of " + topology.name(), heard);
        return filled(name, part, (i, j) -> i == j ? own[i] : weight(i, j));
    }

    /** Whether every client averages what it receives: sum_j w_ij = 1 for all i. */
    public boolean rowsSumToOne() {
        return firstOff(rowSums(weights)) < 0;
    }

    /** Whether mixing keeps the sum over the clients: sum_i w_ij = 1 for all j. */
    public boolean columnsSumToOne() {
        return firstOff(columnSums(topology, weights)) < 0;
    }

    /** Whether rows and columns sum to 1, so that clients agree on the mean of their initial models. */
    public boolean doublyStochastic() {
        return rowsSumToOne() && columnsSumToOne();
    }

    /** Whether w_ij = w_ji everywhere, so that mixing keeps the mean of the clients. */
    public boolean symmetric() {
        for (int i = 0; i < weights.length; i++) {
            int[] members = members(topology, i);
            double[] row = row(topology, weights, i);
            for (int k = 0; k < members.length; k++)
                if (Math.abs(row[k] - weight(members[k], i)) > TOLERANCE) return false;
        }
        return true;
    }

    /**
     * 1 - |lambda_2|, in [0, 1], for the eigenvalue of W second in modulus: the larger, the faster clients agree.
     *
     * <p>It is exact for up to 1,000 clients, and on rings, tori, hypercubes and other graphs that look the same from each
     * client. Otherwise it is found by iteration to about 0.1 %, which needs a gap that is not tiny. Near 1,000 clients,
     * the W of a directed graph takes seconds.
     */
    public double spectralGap() {
        double gap = weights.length <= SMALL ? denseGap() : Circulant.gap(this).orElseGet(() -> iteratedGap());
        return Math.max(0, gap); // rounding may take a gap of 0 below it
    }

    /** From all eigenvalues. */
    double denseGap() {
        double[] moduli = Spectrum.moduli(weights());
        return moduli.length == 1 ? 1 : 1 - moduli[moduli.length - 2];
    }

    /** Arnoldi's iteration is not exact, so it is only for many clients. */
    double iteratedGap() {
        int n = weights.length;
        OptionalDouble gap = ReversibleWeights.deflatedProduct(this)
                .map(product -> Lanczos.gap(n, product))
                .orElseGet(() -> n <= FEW ? OptionalDouble.empty() : Arnoldi.gap(n, deflatedProduct()));
        if (n <= FEW) return gap.orElseGet(this::denseGap);
        return gap.orElseThrow(() -> new IllegalArgumentException("spectralGap() does not converge on these "
                + n + " clients, since the gap is tiny; compute it for fewer: it falls as 1/n on"
                + " grids and trees, and as 1/n^2 on paths"));
    }

    /** W - 1 1^T / n has the eigenvalues of W, but 0 in place of 1, if its rows or its columns sum to 1. */
    UnaryOperator<double[]> deflatedProduct() {
        UnaryOperator<double[]> W = product();
        return x -> {
            double mean = Arrays.stream(x).average().orElseThrow();
            return Arrays.stream(W.apply(x)).map(y -> y - mean).toArray();
        };
    }

    /** x becomes W x, without a full matrix. */
    UnaryOperator<double[]> product() {
        int[][] senders = senders();
        double[][] near = nearWeights();
        return x -> IntStream.range(0, senders.length)
                .parallel()
                .mapToDouble(i -> {
                    double sum = 0;
                    for (int k = 0; k < senders[i].length; k++) sum += near[i][k] * x[senders[i][k]];
                    return sum;
                })
                .toArray();
    }

    /** W, row after row. */
    public double[] flat() {
        return Arrays.stream(weights()).flatMapToDouble(Arrays::stream).toArray();
    }

    /** W, shape (n, n), for up to 10,000 clients. */
    @Override
    public double[][] weights() {
        int n = weights.length;
        requireDense("weights()", "; weight(i, j) gives each");
        double[][] full = new double[n][n];
        for (int i = 0; i < n; i++) {
            int[] members = members(topology, i);
            double[] row = row(topology, weights, i);
            for (int k = 0; k < members.length; k++) full[i][members[k]] = row[k];
        }
        return full;
    }

    private void requireDense(String call, String remedy) {
        require(
                weights.length <= MOST_DENSE,
                "%s needs at most %d clients, got %d%s",
                call,
                MOST_DENSE,
                weights.length,
                remedy);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MixingMatrix that
                && topology.equals(that.topology)
                && IntStream.range(0, weights.length)
                        .allMatch(i -> Arrays.equals(row(topology, weights, i), row(that.topology, that.weights, i)));
    }

    @Override
    public int hashCode() {
        return Arrays.deepHashCode(nearWeights());
    }

    @Override
    public String toString() {
        return "MixingMatrix." + name + " on " + topology;
    }

    private static double[] rowSums(double[][] w) {
        double[] sums = new double[w.length];
        for (int i = 0; i < w.length; i++)
            if (i > 0 && w[i] == w[0]) sums[i] = sums[0];
            else for (double weight : w[i]) sums[i] += weight;
        return sums;
    }

    private static double[] columnSums(Topology graph, double[][] near) {
        double[] sums = new double[near.length];
        for (int i = 0; i < near.length; i++) {
            int[] members = members(graph, i);
            double[] row = row(graph, near, i);
            for (int k = 0; k < members.length; k++) sums[members[k]] += row[k];
        }
        return sums;
    }

    /** The position of the first sum that is not 1, or -1. */
    private static int firstOff(double[] sums) {
        for (int k = 0; k < sums.length; k++) if (!(Math.abs(sums[k] - 1) <= TOLERANCE)) return k;
        return -1;
    }

    private static Topology graph(String call, Topology graph) {
        require(graph != null, "%s needs a topology, got null", call);
        return graph;
    }

    private static void requireSamples(String rule, int clients, double... samples) {
        String needs = rule + "(topology, samples) needs ";
        require(samples != null, needs + "numbers of samples, got null");
        require(
                samples.length == clients,
                needs + "one number of samples per client, %d, got %d",
                clients,
                samples.length);
        for (double some : samples)
            if (!(some > 0 && some <= Long.MAX_VALUE)) throw refused(needs + "finite samples > 0, got %s", some);
    }

    private static void require(boolean holds, String message, Object... values) {
        if (!holds) throw refused(message, values);
    }

    private static IllegalArgumentException refused(String message, Object... values) {
        return new IllegalArgumentException(String.format(Locale.ROOT, message, values));
    }
}
