package grapevine.data;

import grapevine.base.Records;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.RowChoices;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.TableOptions;
import grapevine.data.tables.loading.EncodedTable;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.data.tables.loading.TableReader;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What {@link Csv} and {@link TableSource} share: their options go to the reader, and its rows become a data set. */
final class TableSources {
    private TableSources() {}

    static List<String> names(String call, List<String> columns) {
        Records.require(
                columns != null && columns.stream().allMatch(Objects::nonNull),
                call + "(columns) needs names of columns, got " + columns);
        return columns.stream().distinct().toList();
    }

    static <T> List<T> rowMatches(List<T> rows) {
        Records.require(
                rows != null && rows.stream().allMatch(Objects::nonNull),
                "dropRows(column, cell) needs texts, got null");
        return List.copyOf(rows);
    }

    static List<String> and(List<String> before, String... more) {
        return more == null
                ? null
                : Stream.concat(before.stream(), Arrays.stream(more)).toList();
    }

    static List<String> selected(List<String> before, String... more) {
        Records.require(more != null && more.length > 0, "select(columns) needs names of columns, got none");
        return and(before, more);
    }

    static <T> List<T> plus(List<T> before, T more) {
        return Stream.concat(before.stream(), Stream.of(more)).toList();
    }

    static RowChoices rows(List<String> times, boolean last, String groups, Window window, String split) {
        Records.require(
                times.isEmpty() || !last, "a table needs holdOutLatest or holdOutLastRows, got both; leave one out");
        List<String> latest = times.isEmpty() && !last ? null : times;
        return window == null
                ? new RowChoices(latest, groups, 0, 0, null, split)
                : new RowChoices(latest, groups, window.length(), window.horizon(), window.per(), split);
    }

    static <T> T given(String call, T value) {
        Records.require(value != null, call + " needs a value, got null");
        return value;
    }

    /** Whether the labels are numbers to predict; null if the reader decides. */
    static Boolean numeric(Target target) {
        return target == Target.AUTO ? null : Boolean.valueOf(target == Target.NUMBER);
    }

    static Dataset read(
            UnaryOperator<SourceInputs> named,
            TableOptions options,
            Dialect dialect,
            ReaderRules rules,
            Function<TableReader, EncodedTable> read) {
        return withReader(options, dialect, rules, read.andThen(table -> dataset(named, table)));
    }

    static <T> T withReader(TableOptions options, Dialect dialect, ReaderRules rules, Function<TableReader, T> read) {
        try {
            return read.apply(new TableReader(
                    options, dialect, rules, Runtime.getRuntime().maxMemory()));
        } catch (OutOfMemoryError e) { // the reader's estimate does not know what else fills the heap
            throw new IllegalArgumentException(
                    "a table needs free memory, got too little; call leaveOut(columns), restart the kernel, or give Java more memory with -Xmx",
                    e);
        }
    }

    static Dataset dataset(UnaryOperator<SourceInputs> named, EncodedTable table) {
        Metadata metadata = table.metadata().splitBy(named.apply(table.inputs()));
        List<Integer> shape = table.metadata().encoding().shape();
        if (!table.classes().isEmpty())
            return new Dataset(
                    table.name(),
                    shape,
                    table.classes(),
                    classified(table.train()),
                    classified(table.test()),
                    metadata);
        Dataset ranges = Dataset.numeric(
                table.name(), shape, measured(table.train(), Scaling.NONE), measured(table.test(), Scaling.NONE));
        Scaling scale = table.inputs().label().scaling();
        return new Dataset(
                table.name(),
                shape,
                ranges.classes(),
                measured(table.train(), scale).labelled(ranges.train().labels()),
                measured(table.test(), scale).labelled(ranges.test().labels()),
                metadata.with("targetScale", scale));
    }

    private static Samples classified(EncodedTable.Rows rows) {
        return new Samples(
                        rows.features,
                        Arrays.stream(rows.labels)
                                .mapToInt(label -> (int) label)
                                .toArray())
                .of(rows.clients);
    }

    private static Samples measured(EncodedTable.Rows rows, Scaling scale) {
        float[] targets = new float[rows.labels.length];
        for (int i = 0; i < targets.length; i++) targets[i] = (float) scale.apply(rows.labels[i]);
        return Samples.numeric(rows.features, targets, targets.length).of(rows.clients);
    }
}
