package grapevine.graph.files;

import static grapevine.graph.files.NamedGraph.counts;

import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellText;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/** Reads an adjacency matrix or a mixing matrix that is written out in full, and tells it from a short edge list. */
final class MatrixReader {

    private static final String NAME_THEM = "name the rows and columns of a matrix alike, with an empty first cell,"
            + " or begin an edge list with the header source,target";
    private static final int WIDEST_LINK = 3; // fields

    private final NamedGraph graph;
    private final List<CellRow> rows;
    private final int skipped; // fields before the numbers of a row
    private final int n;

    private MatrixReader(NamedGraph graph, List<CellRow> rows, int skipped) {
        this.graph = graph;
        this.rows = rows;
        this.skipped = skipped;
        n = rows.size();
    }

    /** The matrix in these lines; null if they are something else. */
    static Matrix read(List<CellRow> lines, NamedGraph graph) {
        CellRow first = lines.get(0);
        if (lines.size() < 2 || lines.size() > Matrix.MOST_CLIENTS + 1) return null;
        List<CellRow> rest = lines.subList(1, lines.size());
        Matrix named = new MatrixReader(graph, rest, 1).withBothNames(first);
        if (named != null || EdgeListReader.namesEnds(first)) return named;
        if (lines.size() > Matrix.MOST_CLIENTS && first.width() >= lines.size()) throw Matrix.tooLarge(graph);
        if (first.width() == lines.size()) return new MatrixReader(graph, lines, 0).unlessLinks(numbers(lines.size()));
        if (lines.size() < 3) return null;
        if (first.width() == lines.size() + 1) return new MatrixReader(graph, lines, 1).unlessLinks(firstColumn(lines));
        if (rest.size() < 3) return null;
        if (first.width() == 1 && NamedGraph.count(first, 0) == rest.size())
            return new MatrixReader(graph, rest, 0).unlessLinks(numbers(rest.size()));
        List<String> header = names(first, 0);
        boolean words = header.stream().anyMatch(name -> Double.isNaN(value(name)));
        boolean distinct = Set.copyOf(header).size() == header.size();
        if (header.size() != rest.size() || !(words || counts(header) || (distinct && header.size() > WIDEST_LINK + 1)))
            return null;
        Matrix matrix = new MatrixReader(graph, rest, 0).unlessLinks(header);
        if (matrix != null) graph.note("line " + first.line() + " is read as the names of the columns");
        return matrix;
    }

    private static List<String> numbers(int n) {
        return IntStream.range(0, n).mapToObj(Integer::toString).toList();
    }

    private static List<String> names(CellRow line, int from) {
        return IntStream.range(from, line.width())
                .mapToObj(k -> NamedGraph.name(line, k))
                .toList();
    }

    private static List<String> firstColumn(List<CellRow> lines) {
        return lines.stream().map(line -> NamedGraph.name(line, 0)).toList();
    }

    /** A header and a first column with the same names, perhaps in another order; or rows that are only numbered. */
    private Matrix withBothNames(CellRow header) {
        boolean cornered = header.width() == n + 1;
        if (n < 2 || !(cornered || header.width() == n)) return null;
        List<String> columns = names(header, cornered ? 1 : 0), own = firstColumn(rows);
        Set<String> distinct = Set.copyOf(columns);
        boolean blank = cornered && header.cell(0).isEmpty();
        boolean same = distinct.equals(Set.copyOf(own)) && distinct.size() == n;
        if (blank && n > 2 && !same && !EdgeListReader.namesEnds(header) && isNumeric()) {
            if (columns.equals(own) || counts(own))
                return matrix(columns, IntStream.range(0, n).toArray());
            if (counts(columns)) return matrix(own, IntStream.range(0, n).toArray());
            throw graph.error(header.line(), "the names of the rows for the columns of a matrix", header.text());
        }
        if (!same || !isNumeric() || (!blank && rows.stream().noneMatch(row -> row.width() == n + 1))) return null;
        if (cornered && !Double.isNaN(value(header.cell(0))) && !blank) {
            if (n < WIDEST_LINK || !counts(columns)) return null;
            throw graph.unclear("a matrix whose first row and column may be names or entries", NAME_THEM);
        }
        return matrix(own, columns.stream().mapToInt(own::indexOf).toArray());
    }

    /** Empty cells count as zeros. */
    private boolean isNumeric() {
        return rows.stream()
                .allMatch(row -> row.width() <= n + skipped
                        && row.used().stream().skip(skipped).noneMatch(cell -> Double.isNaN(value(cell))));
    }

    /** NaN if the cell is no number. */
    private static double value(String cell) {

        return switch (cell.toLowerCase(Locale.ROOT)) {
            case "", "false" -> 0;
            case "true" -> 1;
            default -> CellText.value(cell);
        };
    }

    /** @param places the client of each column */
    private Matrix matrix(List<String> names, int[] places) {
        Matrix matrix = new Matrix(names);
        for (int i = 0; i < n; i++) {
            CellRow row = rows.get(i);
            for (int j = 0, width = row.width(); j + skipped < width; j++) {
                String cell = row.cell(j + skipped);
                double value = value(cell);
                if (value < 0 || Double.isInfinite(value))
                    throw graph.error(row.line(), "finite entries >= 0 in a matrix of links or weights", cell);
                matrix.add(i, places[j], value);
            }
        }
        return matrix;
    }

    /** A square of numbers is a matrix, unless its rows make more sense as links. */
    private Matrix unlessLinks(List<String> names) {
        if (rows.stream().anyMatch(row -> row.width() != n + skipped) || !isNumeric()) return null;
        double[][] A = rows.stream()
                .map(row -> row.used().stream()
                        .skip(skipped)
                        .mapToDouble(MatrixReader::value)
                        .toArray())
                .toArray(double[][]::new);
        boolean narrow = n + skipped <= WIDEST_LINK;
        if (narrow && Arrays.stream(A).flatMapToDouble(Arrays::stream).anyMatch(a -> a < 0)) return null;
        if (narrow && areLinks(A)) {
            if (n == WIDEST_LINK && isSymmetric(A))
                throw graph.unclear("three lines that may be a matrix or links with weights", NAME_THEM);
            return null;
        }
        Matrix matrix = matrix(names, IntStream.range(0, n).toArray());
        boolean binary = Arrays.stream(A).flatMapToDouble(Arrays::stream).allMatch(a -> a == 0 || a == 1);
        boolean loopless = IntStream.range(0, n).allMatch(i -> A[i][i] == 0);
        boolean fractions = Arrays.stream(A).anyMatch(row -> row[0] != Math.rint(row[0]));
        if (n == 2 && !matrix.mixes() && !(fractions && isSymmetric(A))) return null;
        if (binary || loopless || matrix.mixes() || isSymmetric(A) || (fractions && !narrow)) {
            if (n <= WIDEST_LINK + 1) graph.note("the numbers are read as a matrix of " + n + " clients");
            return matrix;
        }
        if (fractions || !(narrow || EdgeListReader.isAdjacencyList(rows)))
            throw graph.unclear("a square of numbers that may be a matrix or links with further columns", NAME_THEM);
        return null;
    }

    /** Whether each row links two different whole numbers, no link comes twice, and no weight is 0. */
    private static boolean areLinks(double[][] A) {
        Set<List<Double>> links = new HashSet<>();
        return Arrays.stream(A)
                .allMatch(row -> row[0] == Math.rint(row[0])
                        && row[1] == Math.rint(row[1])
                        && row[0] != row[1]
                        && (row.length == 2 || row[2] != 0)
                        && links.add(List.of(row[0], row[1])));
    }

    private static boolean isSymmetric(double[][] A) {
        return IntStream.range(0, A.length).allMatch(i -> IntStream.range(0, i).allMatch(j -> A[i][j] == A[j][i]));
    }
}
