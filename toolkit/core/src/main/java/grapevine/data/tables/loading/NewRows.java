package grapevine.data.tables.loading;

import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.data.tables.Advice;
import grapevine.data.tables.CellEdits;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.MemoryBudget;
import grapevine.data.tables.MemoryTable;
import grapevine.data.tables.Report;
import grapevine.data.tables.RowChoices;
import grapevine.data.tables.RowDependence;
import grapevine.data.tables.Selection;
import grapevine.data.tables.SettledDoubts;
import grapevine.data.tables.TableChoices;
import grapevine.data.tables.TableCorrections;
import grapevine.data.tables.TableEncoding;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.TrainingRange;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** Rows to predict, encoded like the training rows. */
public final class NewRows {
    /** Example by example. */
    public final float[] features;

    /** The row, from 0, at which each window ends; empty if each row is an example. */
    public final int[] ends;

    /** What the reader did, and what limits the predictions. */
    public final Report report;

    /** The position of each row's class, or its number; empty unless the rows were read {@link Reader#labelled}. */
    public double[] labels = {};

    /** How one row could change the reading of others; empty unless {@link Reader#labelled} was asked for them. */
    public List<RowDependence> dependences = List.of();

    /** Encodes the table; {@code search} is null unless {@link #dependences} are wanted. */
    private NewRows(Reader reader, TextTable table, Report report, RowDependences search) {
        this.report = report;
        TableEncoding encoding = reader.encoding;
        String name = table.name();
        CellFormat format = reader.format;
        reader.correct(table, report);
        if (search != null) dependences = search.afterCorrections();
        // Such a dependence is the cause of any odd numbers, and the caller names it.
        float[] rows = encoding.features(
                table,
                format,
                dependences.stream().anyMatch(RowDependence::unusual) ? Map.of() : reader.ranges,
                report);
        RowChoices windows = encoding.windows();
        if (windows == null) {
            features = rows;
            ends = new int[0];
            return;
        }
        Series series = Series.of(table, windows, encoding.clients(), format, report);
        report.requireNoProblems();
        ends = series.ends();
        Records.require(
                ends.length > 0, name + " needs a series of " + windows.length() + " rows for a window, got fewer");
        MemoryBudget.ofHeap(Advice.NONE)
                .requireFeatures(name, (long) ends.length * windows.length(), encoding.columns());
        features = series.windows(rows, encoding.rowWidth(), ends);
    }

    /**
     * Reads new rows for a model.
     *
     * @param ranges of the training rows, where they are known
     * @param edits corrections that come before those of the training rows
     */
    public record Reader(
            TableEncoding encoding,
            Map<String, TrainingRange> ranges,
            CellFormat format,
            CellEdits edits,
            SettledDoubts settled) {
        /** A reader with the options of the training rows. */
        public Reader(TableEncoding encoding, Map<String, TrainingRange> ranges) {
            this(
                    encoding,
                    ranges,
                    new CellFormat(null, null, encoding.missing()),
                    CellEdits.NONE,
                    Change.of(SettledDoubts.NONE, SettledDoubts::asWritten).to(encoding.asWritten()));
        }

        /** The same with further options for the new rows. Corrections that the training rows had too are made once. */
        public Reader with(TableChoices choices) {
            CellFormat cells = choices.format();
            TableCorrections own = choices.corrections();
            return new Reader(
                    Change.of(encoding, TableEncoding::fillMissing)
                            .to(choices.columns().fillMissing() || encoding.fillMissing()),
                    ranges,
                    new CellFormat(
                            cells.decimal(),
                            cells.dayFirst(),
                            Stream.concat(format.missing().stream(), cells.missing().stream())
                                    .toList()),
                    own.edits().without(trainedEdits()),
                    new SettledDoubts(
                            Stream.concat(settled.asWritten().stream(), own.asWritten().stream())
                                    .toList(),
                            own.dropRows(),
                            false,
                            false));
        }

        private CellEdits trainedEdits() {
            return Objects.requireNonNullElse(encoding.edits(), CellEdits.NONE);
        }

        /**
         * The rows of a file. One that has the labels too may need the rules of the training file.
         *
         * @param dialect {@link Dialect#AUTO} takes that of the training file, where this one shows no other
         */
        public NewRows read(Path file, Dialect dialect) {
            Function<List<String>, NewRows> read = more -> {
                Report report = new Report(settled, option -> "predict(new Csv(file)." + option + ")");
                return new NewRows(
                        this,
                        cells(
                                file,
                                dialect.equals(Dialect.AUTO) ? encoding.dialect() : dialect,
                                selection(more, true).with(Selection::predicted).to(true),
                                report),
                        report,
                        null);
            };
            try {
                return read.apply(List.of());
            } catch (
                    IllegalArgumentException
                            refused) { // with the labels, a last total is skipped as it was in training
                return Report.orThrow(refused, () -> read.apply(List.of(encoding.label())));
            }
        }

        /** The rows of a table. */
        public NewRows read(MemoryTable table) {
            return inMemory(table.read(selection(List.of(), false)));
        }

        /** Rows that map names of columns to numbers, strings or dates. */
        public NewRows read(List<? extends Map<String, ?>> rows) {
            return inMemory(MemoryTable.read(rows, selection(List.of(), false)));
        }

        private NewRows inMemory(TextTable table) {
            Report report = new Report(settled, option -> "predict(new TableSource(table)." + option + ")");
            settled.drop(table, report);
            return new NewRows(this, table, report, null);
        }

        /**
         * The rows of a file, with their labels.
         *
         * @param classes their names; empty if the labels are numbers to predict
         * @param dependences whether to look for {@link #dependences}
         * @param rowByRow whether no row may decide if another is read
         */
        public NewRows labelled(
                Path file, List<String> classes, boolean dependences, boolean rowByRow, ReaderRules rules) {
            SettledDoubts own = Change.of(settled, SettledDoubts::lenient).to(rules.lenient());
            Report report = new Report(own, option -> option + " on the plan's table");
            Selection selection = selection(List.of(encoding.label()), rules.totalsByName())
                    .with(Selection::settled)
                    .to(own)
                    .knowing(Stream.concat(
                                    Stream.of(ColumnEncoding.ofWords(encoding.label(), classes, false)),
                                    encoding.columns().stream())
                            .flatMap(ColumnEncoding::categories));
            Map<String, Boolean> known = new HashMap<>();
            if (rowByRow)
                selection = selection.rowByRow(cell ->
                        known.computeIfAbsent(cell, first -> RowDependences.mayBeLabel(cell, encoding, classes)));
            TextTable table = cells(file, encoding.dialect(), selection, report);
            table.column(encoding.label())
                    .toSeconds(); // which are refused, since a plan does not know its target's unit
            NewRows rows = new NewRows(
                    this, table, report, dependences ? new RowDependences(table, encoding, classes, format) : null);
            rows.labels = LabelColumn.read(table, encoding.label(), classes, format, report);
            return rows;
        }

        private TextTable cells(Path file, Dialect dialect, Selection selection, Report report) {
            TextTable table =
                    SiteFile.alone(file).read(dialect, selection, MemoryBudget.ofHeap(Advice.NONE), report::note);
            settled.drop(table, report);
            for (ColumnEncoding column : encoding.columns())
                if (!column.unit().isEmpty()) table.column(column.name()).toSeconds();
            List<String> numeric = encoding.columns().stream()
                    .filter(column -> column.type() != ColumnEncoding.Type.WORDS)
                    .map(column -> table.column(column.name()).name())
                    .toList();
            // Further down, a row that corrections make an example of would stay, and privacy forbids that its place
            // decides.
            boolean corrected = selection.labels() != null
                    && UnitRow.find(table, numeric, format).stream().anyMatch(cell -> trainedEdits().columns().stream()
                            .anyMatch(column -> trainedEdits().mentions(column, cell)));
            if (!corrected) UnitRow.take(table, numeric, format, report);
            return table;
        }

        private Selection selection(List<String> more, boolean totalsByName) {
            List<String> optional = Stream.of(
                            Stream.ofNullable(encoding.clients()),
                            encoding.siteColumn(),
                            Objects.requireNonNullElse(encoding.windows(), RowChoices.NONE).columns().stream())
                    .flatMap(Function.identity())
                    .toList();
            List<String> needed = Stream.of(more, encoding.columnNames(), edits.columns(), settled.dropColumns())
                    .flatMap(List::stream)
                    .toList();
            return new Selection(encoding.label(), needed, optional, Selection.Totals.LAST, totalsByName)
                    .with(Selection::settled)
                    .to(settled);
        }

        private void correct(TextTable table, Report report) {
            for (CellEdits some : List.of(edits, trainedEdits()))
                if (!some.equals(CellEdits.NONE))
                    new CellEditor(some, encoding.clients(), format, report).correctLike(table, encoding.columns());
            for (CellEdits.Rescaling converted : edits.rescalings()) {
                table.column(converted.column()).unit = "";
                table.column(converted.column()).duration = null;
            }
        }
    }
}
