package grapevine.graph.files;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The entries of a square matrix in a file, and the links that they stand for. */
final class Matrix {
    /** Of a matrix that is written out in full. */
    static final int MOST_CLIENTS = 2000;

    private static final double ROUNDING = 0.025; // of a sum, as in seven times 0.14
    private static final double EXACT = 1e-9;

    private record Entry(int row, int column, double value) {}

    private final List<String> names;
    private final List<Entry> entries = new ArrayList<>();
    private final double[] rowSums;
    private final double[] columnSums;
    private boolean weighted;

    /** @param names of the rows, and of the columns */
    Matrix(List<String> names) {
        this.names = names;
        rowSums = new double[names.size()];
        columnSums = new double[names.size()];
    }

    static IllegalArgumentException tooLarge(NamedGraph graph) {
        return graph.error("a matrix of at most " + MOST_CLIENTS + " clients", "a larger one; write an edge list");
    }

    /** Sets an entry >= 0. */
    void add(int row, int column, double value) {
        if (value == 0) return;
        entries.add(new Entry(row, column, value));
        rowSums[row] += value;
        columnSums[column] += value;
        weighted |= value != 1;
    }

    /** Whether it has fractions, and its rows or its columns sum to 1, up to rounding. */
    boolean mixes() {
        return weighted && Math.min(error(rowSums), error(columnSums)) <= ROUNDING;
    }

    private static double error(double[] sums) {
        return Arrays.stream(sums).map(sum -> Math.abs(sum - 1)).max().orElseThrow();
    }

    /** Adds the clients and links. Where the entries leave the direction open, a note says how they are read. */
    void addTo(NamedGraph graph, boolean directed) {
        for (String name : names) if (!graph.addClient(name)) throw graph.error("different names", name + " twice");
        boolean mixes = mixes(), twoWay = isTwoWay(), half = !twoWay && !directed && !mixes && isTriangular();
        for (Entry entry : entries) {
            String row = names.get(entry.row()), column = names.get(entry.column());
            if (!mixes) graph.addLink(row, column, !half);
            else if (!row.equals(column)) graph.addLink(column, row, true);
        }
        graph.matrix(this);
        if (half)
            graph.note("the matrix is a triangle, so its links go both ways; readDirected(file) keeps them one-way");
        else if (!twoWay)
            graph.note("some links go one way: the client of a row "
                    + (mixes ? "receives from those of the columns, as in W X" : "sends to those of the columns"));
        if (mixes) graph.noteMixingMatrix();
        else if (weighted) graph.noteEdgeData();
    }

    private boolean isTwoWay() {
        Set<Long> places = new HashSet<>();
        for (Entry entry : entries) places.add(place(entry.row(), entry.column()));
        return entries.stream().allMatch(entry -> places.contains(place(entry.column(), entry.row())));
    }

    private long place(int row, int column) {
        return (long) row * names.size() + column;
    }

    private boolean isTriangular() {
        return entries.stream().allMatch(entry -> entry.row() <= entry.column())
                || entries.stream().allMatch(entry -> entry.row() >= entry.column());
    }

    /** Why it does not {@linkplain #mixes mix}. */
    String whyNotMixing() {
        if (!weighted) return "only zeros and ones";
        int row = 0;
        while (Math.abs(rowSums[row] - 1) <= ROUNDING) row++;
        return String.format(Locale.ROOT, "the sum %.4g in the row of %s", rowSums[row], names.get(row));
    }

    /**
     * W, with the clients in the order of the graph. What rounding has taken from a sum goes to the diagonal, which keeps
     * symmetric weights symmetric; if the diagonal is too small for that, the weights are divided by their sum.
     */
    double[][] weights(NamedGraph graph) {
        int n = names.size();
        if (n > MOST_CLIENTS) throw graph.error("a mixing matrix of at most " + MOST_CLIENTS + " clients", "" + n);
        List<String> order = graph.names();
        int[] client = names.stream().mapToInt(order::indexOf).toArray();
        double[][] W = new double[n][n];
        for (Entry entry : entries) W[client[entry.row()]][client[entry.column()]] += entry.value();
        if (Math.min(error(rowSums), error(columnSums)) <= EXACT) return W;
        boolean byRows = error(rowSums) <= ROUNDING;
        double[] sums = byRows ? rowSums : columnSums;
        for (int k = 0; k < n; k++) {
            int i = client[k];
            if (W[i][i] + 1 >= sums[k]) W[i][i] = Math.max(0, W[i][i] + 1 - sums[k]);
            else for (int j = 0; j < n; j++) W[byRows ? i : j][byRows ? j : i] /= sums[k];
        }

        return W;
    }
}
