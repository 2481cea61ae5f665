package grapevine.data;

import grapevine.base.Records;
import grapevine.base.stored.StoredOrder;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.RowChoices;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.SettledDoubts;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.SplitChoices;
import grapevine.data.tables.TableChoices;
import grapevine.data.tables.TableCorrections;
import grapevine.data.tables.TableOptions;
import grapevine.data.tables.loading.EncodedTable;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.data.tables.loading.TableReader;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What {@link Csv} and {@link TableSource} share: their options go to the reader, and its rows become a data set. */
final class TableSources {
    /** How the {@link StoredOrder} of both ends. */
    static final String LAST_STORED =
            "replace missingIn rescale dropUnlabelled holdOutLatest holdOutLastRows holdOutGroups"
                    + " window splitBy select scaleBySite asWritten dropRows holdOutRandom";

    private TableSources() {}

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

    /** Rejects choices that contradict each other. */
    static void check(String label, Target target, Window window, boolean hasTestRows, TableChoices choices) {
        given("target(target)", target);
        choices.columns().check(label);
        rows(choices.split(), window).check(label, hasTestRows, choices.split().holdOutRandom());
    }

    static TableOptions options(
            String label, long seed, Target target, Window window, TableChoices choices, ReaderRules rules) {
        TableCorrections corrections = choices.corrections();
        return new TableOptions(
                label,
                seed,
                target == Target.AUTO ? null : Boolean.valueOf(target == Target.NUMBER),
                choices.columns(),
                choices.format(),
                corrections.edits(),
                corrections.dropUnlabelled(),
                rows(choices.split(), window),
                rules.undeclared(),
                rules.totalsByName(),
                new SettledDoubts(
                        corrections.asWritten(),
                        corrections.dropRows(),
                        choices.split().holdOutRandom(),
                        rules.lenient()));
    }

    private static RowChoices rows(SplitChoices split, Window window) {
        return window == null ? split.rows(0, 0, null) : split.rows(window.length(), window.horizon(), window.per());
    }

    static <T> T given(String call, T value) {
        Records.require(value != null, call + " needs a value, got null");
        return value;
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
                metadata.with(Metadata::targetScale).to(scale));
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
