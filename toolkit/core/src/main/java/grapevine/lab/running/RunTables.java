package grapevine.lab.running;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.charts.Tables;
import grapevine.charts.csv.NumberFormats;
import grapevine.core.History;
import grapevine.core.traits.ReceivedMessage;
import grapevine.lab.setup.Setup;
import grapevine.machine.fusion.SparseRows;
import grapevine.simulation.Simulation;
import grapevine.simulation.clients.MemoryTables;
import grapevine.simulation.state.Rows;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** The algorithm's state and a client's messages, as tables and as numbers. */
public final class RunTables {
    private static final MathContext SHOWN = new MathContext(4);

    private RunTables() {}

    /** The history of a run under its name in a table. */
    public record Measured(String name, History history, Setup setup) {}

    /** Runs below each other.  */
    public static Table measurements(List<Measured> runs) {
        Map<String, History> histories = new LinkedHashMap<>();
        runs.forEach(run -> histories.put(run.name(), run.history()));
        return withTime(Tables.of(histories), runs.stream().map(Measured::setup));
    }

    /** Gives measurements the column {@code time} if durations were chosen, even if all times equal the rounds. */
    private static Table withTime(Table measurements, Stream<Setup> setups) {
        if (measurements.containsColumn("time") || setups.noneMatch(Setup::timed)) return measurements;
        DoubleColumn time = measurements.intColumn("round").asDoubleColumn().setName("time");
        return NumberFormats.plain(measurements.insertColumn(measurements.columnIndex("seconds") + 1, time));
    }

    /** A row for each component of the state. */
    public static Table state(Simulation<?> loop) {
        return loop.state(parts -> {
            memory(loop, parts).written().forEach(parts::putIfAbsent);
            return state(parts);
        });
    }

    public static List<String> stateNames(Simulation<?> loop) {
        return loop.state(
                parts -> Stream.concat(parts.keySet().stream(), memory(loop, parts).byClient().keySet().stream())
                        .toList());
    }

    private static MemoryTables memory(Simulation<?> loop, Map<String, Object> parts) {
        NDArray any = (NDArray) parts.values().stream()
                .filter(NDArray.class::isInstance)
                .findFirst()
                .orElseThrow();
        int n = loop.task().clients();
        return loop.memory(IntStream.range(0, n).toArray(), any.getManager());
    }

    private static Table state(Map<String, Object> parts) {
        Table table = Table.create(
                "state",
                StringColumn.create("name"),
                StringColumn.create("shape"),
                DoubleColumn.create("min"),
                DoubleColumn.create("max"),
                DoubleColumn.create("rms"));
        parts.forEach((name, value) -> {
            double[] summary = summary(value);
            table.stringColumn("name").append(name);
            table.stringColumn("shape").append(value instanceof NDArray A ? shape(A) : "a number");
            for (int k = 0; k < summary.length; k++) table.doubleColumn(2 + k).append(rounded(summary[k]));
        });
        return NumberFormats.plain(table);
    }

    private static String shape(NDArray A) {
        return Arrays.stream(A.getShape().getShape()).mapToObj(Long::toString).collect(Collectors.joining(" x "));
    }

    /** The least and the largest number, and the root of the mean square. */
    static double[] summary(Object value) {
        if (!(value instanceof NDArray array))
            return new double[] {number(value), number(value), Math.abs(number(value))};
        if (array.size() == 0) return new double[] {Double.NaN, Double.NaN, Double.NaN};
        if (SparseRows.of(array).isPresent()) return ofRows((SparseRows) array);
        NDArray A = array.getDataType().isFloating() ? array : array.toType(DataType.FLOAT64, false);
        double min = Rows.doubles(A.min())[0], max = Rows.doubles(A.max())[0], size = Math.max(-min, max);
        if (size == 0 || !Double.isFinite(size)) return new double[] {min, max, size};
        return new double[] {
            min, max, size * Math.sqrt(Rows.doubles(A.div(size).square().mean())[0])
        };
    }

    private static double[] ofRows(SparseRows array) {
        int[] written = array.writtenRows();
        long rows = array.size(0);
        double min = Double.POSITIVE_INFINITY, max = Double.NEGATIVE_INFINITY, squares = 0;
        List<NDArray> distinct = array.distinctRows();
        for (int k = written.length == rows ? 1 : 0; k < distinct.size(); k++)
            try (NDManager scope = ((NDArray) array).getManager().newSubManager()) {
                double[] one = summary(Rows.view(distinct.get(k), scope));
                min = Math.min(min, one[0]);
                max = Math.max(max, one[1]);
                squares += one[2] * one[2] * (k == 0 ? rows - written.length : 1) / rows;
            }
        return new double[] {min, max, Math.sqrt(squares)};
    }

    private static double number(Object value) {
        return value instanceof Boolean is ? (is ? 1 : 0) : ((Number) value).doubleValue();
    }

    private static double rounded(double number) {
        return Double.isFinite(number) ? new BigDecimal(number).round(SHOWN).doubleValue() : number;
    }

    /** One component, with a row for each index of its first axis. */
    public static double[][] component(Simulation<?> loop, String name) {
        return loop.state(parts -> {
            memory(loop, parts)
                    .byClient()
                    .forEach((kept, rows) -> parts.putIfAbsent(kept, kept.equals(name) ? rows.get() : rows));
            return component(parts, name);
        });
    }

    private static double[][] component(Map<String, Object> parts, String name) {
        Records.require(
                parts.containsKey(name),
                "state(name) needs one of " + String.join(", ", parts.keySet()) + ", got " + Quoted.of(name));
        if (!(parts.get(name) instanceof NDArray A)) return new double[][] {{number(parts.get(name))}};
        Rows.requireOnHeap("state(name)", A, "a metric can read single rows, with snapshot.state(name).get(client)");
        int rows = A.isScalar() ? 1 : (int) A.size(0);
        double[] flat = A.size() == 0 ? new double[0] : Rows.doubles(A);
        int width = rows == 0 ? 0 : flat.length / rows;
        return IntStream.range(0, rows)
                .mapToObj(row -> Arrays.copyOfRange(flat, row * width, (row + 1) * width))
                .toArray(double[][]::new);
    }

    /** A row for each array of each message. */
    public static Table messages(String title, List<ReceivedMessage> messages) {
        Table table = Table.create(
                title,
                IntColumn.create("sender"),
                IntColumn.create("sent in round"),
                IntColumn.create("message"),
                IntColumn.create("array"),
                IntColumn.create("numbers"),
                DoubleColumn.create("norm"),
                DoubleColumn.create("link weight"),
                StringColumn.create("fault"));
        for (ReceivedMessage message : messages)
            for (int part = 0; part < message.parts().size(); part++) {
                double[] numbers = message.parts().get(part);
                int[] counts = {message.sender(), message.round(), message.call(), part, numbers.length};
                for (int k = 0; k < counts.length; k++) table.intColumn(k).append(counts[k]);
                double norm = Math.sqrt(Arrays.stream(numbers).map(x -> x * x).sum());
                table.doubleColumn("norm").append(rounded(norm));
                table.doubleColumn("link weight").append(rounded(message.weight()));
                table.stringColumn("fault").append(message.fault());
            }
        if (messages.stream().anyMatch(message -> !message.name().isEmpty()))
            table.addColumns(StringColumn.create("name", messages.stream().flatMap(message -> message.parts().stream()
                    .map(part -> message.name()))));
        return NumberFormats.plain(table);
    }
}
