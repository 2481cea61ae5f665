package grapevine.graph.files;

import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellText;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads a square matrix in the Matrix Market format, as SciPy, SuiteSparse and the Network Repository write it. */
final class MatrixMarketReader {
    /** How such a file begins. */
    static final Pattern START = Pattern.compile("(?i)\\s*+%++MatrixMarket\\b");

    private static final Pattern BANNER = Pattern.compile("(?i)\\s*+%++MatrixMarket\\s++matrix\\s++(coordinate|array)"
            + "\\s++(?:real|double|(?:unsigned-)?integer|pattern)\\s++(general|symmetric)");

    private final NamedGraph graph;
    private final Matrix matrix;
    private final int n;
    private final boolean symmetric;

    private MatrixMarketReader(NamedGraph graph, int n, boolean symmetric) {
        this.graph = graph;
        this.n = n;
        this.symmetric = symmetric;
        matrix = new Matrix(
                IntStream.rangeClosed(1, n).mapToObj(Integer::toString).toList());
    }

    static Matrix read(String text, List<CellRow> lines, NamedGraph graph) {
        Matcher banner = BANNER.matcher(text);
        if (!banner.lookingAt())
            throw graph.error(
                    "a general or symmetric matrix of real numbers in the Matrix Market format",
                    text.strip().lines().findFirst().orElseThrow());
        boolean sparse = banner.group(1).toLowerCase(Locale.ROOT).equals("coordinate");

        if (lines.isEmpty()) throw graph.error("at least 1 link", "none");
        CellRow size = lines.get(0);
        long n = NamedGraph.count(size, 0), most = sparse ? NamedGraph.MOST_CLIENTS : Matrix.MOST_CLIENTS;
        if (size.width() != (sparse ? 3 : 2) || n != NamedGraph.count(size, 1) || n < 2 || n > most)
            throw graph.error(size.line(), "the size of a square matrix of 2 to " + most + " clients", size.text());
        boolean symmetric = banner.group(2).toLowerCase(Locale.ROOT).equals("symmetric");
        long entries = sparse ? NamedGraph.count(size, 2) : symmetric ? n * (n + 1) / 2 : n * n;
        if (entries != lines.size() - 1)
            throw graph.error(
                    "the " + entries + " entries that line " + size.line() + " announces", "" + (lines.size() - 1));
        MatrixMarketReader reader = new MatrixMarketReader(graph, (int) n, symmetric);
        if (sparse) lines.stream().skip(1).forEach(reader::addEntry);
        else reader.addColumns(lines);
        return reader.matrix;
    }

    private void addEntry(CellRow line) {
        long row = NamedGraph.count(line, 0), column = line.width() < 2 ? -1 : NamedGraph.count(line, 1);
        if (line.width() > 3 || Math.min(row, column) < 1 || Math.max(row, column) > n)
            throw graph.error(line.line(), "a row and a column in 1 .. " + n + ", and perhaps a number", line.text());
        add((int) row - 1, (int) column - 1, line.width() == 2 ? 1 : value(line, 2));
    }

    private void addColumns(List<CellRow> lines) {
        int next = 1;
        for (int column = 0; column < n; column++)
            for (int row = symmetric ? column : 0; row < n; row++) add(row, column, value(lines.get(next++), 0));
    }

    private double value(CellRow line, int field) {
        double value = CellText.value(line.cell(field));
        if (line.width() != field + 1 || !Double.isFinite(value) || value < 0)
            throw graph.error(line.line(), "one finite entry >= 0 in a matrix of links or weights", line.text());
        return value;
    }

    private void add(int i, int j, double value) {
        matrix.add(i, j, value);
        if (symmetric && i != j) matrix.add(j, i, value);
    }
}
