package grapevine.charts.tidy;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.Quoted;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import tech.tablesaw.api.Table;

/**
 * Numbers that a plot draws in one way: a column of a table against another, or two arrays.
 *
 * @param name in the legend; it may be empty
 * @param columns those that can give colours, panels and labels
 * @param x empty if there is only y
 * @param interval the lower and the upper ends, or none
 * @param kind empty if the numbers decide
 * @param settled whether a call has chosen the kind for this layer, which it may also have from the layer before it
 */
public record Layer(
        String name,
        Source source,
        Map<String, DataColumn> columns,
        Optional<DataColumn> x,
        DataColumn y,
        List<DataColumn> interval,
        Optional<PlotKind> kind,
        boolean settled) {

    /** The column that tells the rows of a matrix apart. */
    public static final String ROW = "row";

    /** Where the numbers come from. */
    public enum Source {
        TABLE,
        /** Their order counts. */
        ARRAYS,
        /** Each of its rows has a number for each x. */
        MATRIX,
        FUNCTION
    }

    private static Layer of(
            String name, Source source, Map<String, DataColumn> columns, Optional<DataColumn> x, DataColumn y) {
        return new Layer(name, source, columns, x, y, List.of(), Optional.empty(), false);
    }

    /** A layer for each y; without any, one of x alone. */
    public static List<Layer> of(String call, Table table, String x, List<String> ys) {
        require(table != null, call + " needs a table, got null");
        require(table.rowCount() > 0, call + " needs a table with rows, got an empty one");
        Map<String, DataColumn> columns = new LinkedHashMap<>();
        table.columns()
                .forEach(column ->
                        columns.put(column.name(), DataColumn.of(call, column).unlessFactor()));
        DataColumn first = column(call, columns, x).withMissingNamed();
        if (ys.isEmpty()) return List.of(of(x, Source.TABLE, columns, Optional.empty(), first.withInfinities()));
        return ys.stream()
                .map(y -> of(
                        y,
                        Source.TABLE,
                        columns,
                        Optional.of(first),
                        column(call, columns, y).withInfinities().withMissingNamed()))
                .toList();
    }

    /** A layer of sequences, of which y may be a matrix, or a map without x. */
    public static Layer of(String call, String name, Optional<Object> x, Object y) {
        require(name != null, call + " needs a name, got null");
        if (x.isEmpty() && y instanceof Map<?, ?> map) return of(call, name, Optional.of(map.keySet()), map.values());
        require(!(y instanceof Table), call + " needs arrays, got a table; Plot.of(table, x, y) names its columns");
        Optional<DataColumn> across = x.map(values -> DataColumn.of(call, values));
        Object values = y instanceof tech.tablesaw.columns.Column ? y : DataColumn.elements(call, y);
        Optional<List<DataColumn>> rows =
                values instanceof List<?> list ? DataColumn.rows(call, list) : Optional.empty();
        if (rows.isPresent()) return matrix(call, name, across, rows.get());
        DataColumn up = DataColumn.of(call, values);
        require(up.size() > 0, call + " needs at least one value, got none");
        across.ifPresent(column -> require(
                column.size() == up.size(),
                call + " needs x and y of the same length, got " + column.size() + " and " + up.size()));
        return of(name, Source.ARRAYS, Map.of(), across, up);
    }

    private static Layer matrix(String call, String name, Optional<DataColumn> x, List<DataColumn> rows) {
        int width = x.orElse(rows.get(0)).size();
        require(width > 0, call + " needs at least one value, got none");
        for (DataColumn row : rows) {
            require(!row.isText(), call + " needs a matrix of numbers, got texts");
            require(
                    row.size() == width,
                    call + " needs rows of " + width + " numbers each, "
                            + (x.isPresent() ? "one for each x" : "as the first") + ", got one of " + row.size()
                            + "; Plot.of(name, a).and(other, b) takes any lengths");
        }
        require(
                rows.size() != width
                        || width == 1
                        || x.filter(DataColumn::isText).isEmpty(),
                call
                        + " needs to know whether a row or a column belongs to each name, got a square matrix; Plot.of(name, a).and(other, b) names each array");
        DataColumn.requireFew(call, (long) width * rows.size());
        int size = width * rows.size();
        double[] y = new double[size], row = new double[size];
        for (int k = 0; k < size; k++) {
            int above = k / width;
            y[k] = rows.get(above).get(k % width);
            row[k] = above;
        }
        Layer layer = of(
                name,
                Source.MATRIX,
                Map.of(ROW, DataColumn.numbers(ROW, row)),
                Optional.of(x.orElseGet(() -> DataColumn.index("", width)).repeated(rows.size())),
                DataColumn.numbers("", y));
        return x.isPresent() ? layer : layer.drawn(Optional.of(PlotKind.HEAT_MAP), false);
    }

    /** A layer of a function's values at some numbers. */
    public static Layer of(String call, String name, Object x, DoubleUnaryOperator function) {
        require(name != null && function != null, call + " needs a name and a function, got null");
        DataColumn across = DataColumn.of(call, x);
        require(across.size() > 0 && !across.isText(), call + " needs numbers for x, got none");
        double[] y = IntStream.range(0, across.size())
                .mapToDouble(row -> function.applyAsDouble(across.get(row)))
                .toArray();
        return of(name, Source.FUNCTION, Map.of(), Optional.of(across), DataColumn.numbers("", y));
    }

    private static DataColumn column(String call, Map<String, DataColumn> columns, String name) {
        require(
                name != null && columns.containsKey(name),
                call + " needs one of the columns " + String.join(", ", columns.keySet()) + ", got " + Quoted.of(name));
        return columns.get(name);
    }

    /** The column of numbers with this name, or a copy of an array that is as long as y. */
    public DataColumn numbers(String call, Object nameOrValues) {
        DataColumn column = source == Source.TABLE && nameOrValues instanceof String text
                ? column(call, columns, text)
                : DataColumn.of(call, nameOrValues);
        require(!column.isText(), call + " needs numbers, got texts");
        require(
                column.size() == y.size(),
                call + " needs " + y.size() + " numbers, one for each y, got " + column.size());
        return column;
    }

    /** Its rows by their values in those of some columns that it has, in the order of these values. */
    Map<double[], int[]> split(List<String> names) {
        return split(names, IntStream.range(0, y.size()).toArray());
    }

    /** The same for some of its rows. */
    Map<double[], int[]> split(List<String> names, int[] among) {
        List<DataColumn> keys =
                names.stream().filter(columns::containsKey).map(columns::get).toList();
        Map<double[], IntStream.Builder> found = new TreeMap<>(Arrays::compare);
        for (int row : among) {
            double[] key = new double[keys.size()];
            for (int k = 0; k < key.length; k++) key[k] = keys.get(k).get(row) + 0.0;
            found.computeIfAbsent(key, values -> IntStream.builder()).add(row);
        }
        Map<double[], int[]> rows = new TreeMap<>(Arrays::compare);
        found.forEach((key, some) -> rows.put(key, some.build().toArray()));
        return rows;
    }

    /** Those of some rows that have both x and y. A log may have other rows for other measures. */
    int[] measured(int[] rows) {
        return Arrays.stream(rows)
                .filter(row -> Double.isFinite(x.orElseThrow().get(row)) && Double.isFinite(y.get(row)))
                .toArray();
    }

    /** Whether its values lie along x, and their names or dates along y. */
    public boolean isSideways() {
        return (y.isText() || y.isDates())
                && x.filter(column -> !column.isText() && !column.isDates()).isPresent();
    }

    /** The same layer with x and y exchanged, if its names lie along y. */
    public Layer upright() {
        return isSideways() ? with(y, x.orElseThrow()) : this;
    }

    public Layer with(DataColumn across, DataColumn up) {
        return new Layer(name, source, columns, Optional.of(across), up, interval, kind, settled);
    }

    public Layer drawn(Optional<PlotKind> how, boolean chosen) {
        return new Layer(name, source, columns, x, y, interval, how, chosen);
    }

    public Layer between(DataColumn low, DataColumn high) {
        return Change.of(this, Layer::interval).to(List.of(low, high));
    }
}
