package grapevine.data.internal.tables.formats;

import grapevine.base.internal.UserNotes;
import grapevine.data.internal.io.Reading;
import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.Dialect;
import grapevine.data.internal.tables.NumberParser;
import grapevine.data.internal.tables.Report;
import grapevine.data.internal.tables.RowDependence;
import grapevine.data.internal.tables.Selection;
import grapevine.data.internal.tables.TextTable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.commons.csv.CSVException;

/** Reads the cells of a delimited file in one pass. */
final class CsvReader {

    private static final long LARGE = 20_000_000; // bytes from which progress is shown
    private static final int CHECK_EVERY = 1 << 16; // cells
    private static final String NO_HEADER = "if the file has no header, call columns(names) or header(false)";

    private final TableInput input;
    private final Dialect dialect;
    private final Selection selection;

    private RowParser rows;
    private boolean tabs;

    CsvReader(TableInput input) {
        this.input = input;
        dialect = input.dialect();
        selection = input.selection();
    }

    /** A reader that takes quotes in this way, and whose notes are held back until its table is chosen. */
    private CsvReader attempt(Boolean quotes, List<String> notes) {
        Dialect tried = dialect.with(dialect.skipLines(), quotes);
        return new CsvReader(new TableInput(input.file(), input.name(), tried, selection, input.budget(), notes::add));
    }

    /** Many programs write files with tabs without quoting. If quotes break such a file or join its rows, they are text. */
    TextTable read() {
        boolean chosen = dialect.quotes() != null && (!dialect.hint() || dialect.quotes());
        List<String> guesses = new ArrayList<>();
        CsvReader first = attempt(chosen ? dialect.quotes() : null, guesses);
        BooleanSupplier mayBeText = () ->
                !chosen && first.rows != null && first.rows.sawQuote() && (first.tabs || dialect.quotes() != null);
        TextTable table;
        try {
            table = first.inAnyEncoding();
        } catch (IllegalArgumentException refused) {
            if (!mayBeText.getAsBoolean()) throw refused;
            return Report.orThrow(refused, () -> withoutQuotes());
        }
        String joined = chosen ? null : first.rows.joined();
        if (joined != null) {
            table.dependences.add(RowDependence.QUOTES);
            String warning = "warning: quotes join " + joined + ", which look like rows";
            try {
                if (mayBeText.getAsBoolean()) return withoutQuotes();
                guesses.add(warning + "; call quotes(false) if quotes are text in this file, or else quotes(true)");
            } catch (IllegalArgumentException refused) {
                guesses.add(warning + "; without quotes, " + refused.getMessage());
            }
        }
        guesses.forEach(input::note);
        return table;
    }

    private TextTable withoutQuotes() {
        List<String> guesses = new ArrayList<>();
        CsvReader second = attempt(false, guesses);
        second.input.guess("read quotes as text, since they do not enclose cells", "quotes(true)");
        TextTable table = second.inAnyEncoding();
        table.guessedQuotesAsText = true;
        guesses.forEach(input::note);
        return table;
    }

    private TextTable inAnyEncoding() {
        try {
            return TextFile.decoded(input, this::read);
        } catch (IOException e) {
            throw Reading.unreadable(input.file(), e);
        }
    }

    private TextTable read(Charset charset) throws IOException {
        CsvSniffer sniffer;
        try (TextFile text = new TextFile(input.file())) {
            sniffer = new CsvSniffer(text.reader(charset), dialect);
        }
        String known = selection.needed().stream()
                .filter(name -> !name.matches("(column \\d+)?"))
                .findFirst()
                .or(() -> selection.needed().stream().findFirst())
                .orElse(null);
        Optional<CsvLayout> named = known != null
                        && (dialect.hint()
                                || dialect.header() == null
                                || (dialect.header() && dialect.columns().isEmpty()))
                ? sniffer.byHeader(
                        known,
                        selection.leaveOut() == null && selection.needed().size() == 1 ? 1 : 2)
                : Optional.empty();
        List<String> expected = dialect.hint() ? selection.needed() : dialect.columns();
        if (!dialect.columns().isEmpty()) // a file may have the given names as its header
        named = named.filter(
                found -> expected.stream().allMatch(name -> Cells.find(List.of(found.first()), name) >= 0));
        CsvLayout layout = named.isPresent() ? named.get() : sniffer.byShape();
        TextTable table = emptyTable(layout, named.isPresent());
        try (TextFile text = new TextFile(input.file())) {
            tabs = layout.separator().equals("\t");
            rows = new RowParser(
                    text.reader(charset), layout.separator(), layout.start(), !Boolean.FALSE.equals(dialect.quotes()));
            String[] header = named.isPresent() || dialect.hasHeader() ? rows.next() : null;
            fill(table, header, text);
        } catch (CSVException e) {
            throw new IllegalArgumentException(
                    input.name() + " needs quotes that open and close around a field, got "
                            + e.getMessage().replaceFirst(", position: .*", "")
                            + "; " + input.advice().orRewrite("correct them, or call quotes(false) if they are text"),
                    e);
        }
        table.finish(layout.separator());
        List<String> titles = sniffer.titles(layout);
        if (!titles.isEmpty() && (named.isEmpty() || !dialect.hasHeader())) table.dependences.add(RowDependence.TITLES);
        if (!titles.isEmpty())
            input.guess(
                    "skipped " + Cells.count(titles.size(), "line") + " above the table, from \""
                            + Cells.shown(titles.get(0)) + "\"",
                    "skipLines(lines)");
        if (dialect.separator() == null
                && !layout.separator().equals(",")
                && table.names().size() > 1)
            input.guess("split at \"" + layout.separator().replace("\t", "\\t") + "\"", "separator(text)");
        return table;
    }

    private TextTable emptyTable(CsvLayout layout, boolean named) {
        List<String> names = new ArrayList<>(List.of(layout.first()));
        String place = input.name() + " line " + (names.isEmpty() ? 1 : layout.start() + 1), remedy = "";
        if (!named && !dialect.columns().isEmpty()) {
            if (dialect.header() == null && !dialect.hint() && layout.beginsWithNames())
                throw new IllegalArgumentException(place + " needs values, got the names [" + Cells.listed(names)
                        + "]; call header(true) to rename them, or header(false) if they are values");
            names = new ArrayList<>(dialect.columns());
            if (dialect.hint() && layout.first().length == names.size() - 1) names.remove(selection.label());
        } else if (!named && !dialect.hasHeader()) {
            for (int c = 0; c < names.size(); c++) names.set(c, TextTable.defaultName(c));
        } else {
            if (named
                    && dialect.header() == null
                    && !dialect.hint()
                    && layout.beginsWithData(Cells.find(names, selection.label())))
                throw new IllegalArgumentException(place + " needs names of columns, got the values ["
                        + Cells.listed(names) + "]; " + input.advice().orRewrite(NO_HEADER + ", else header(true)"));
            if (layout.rows().size() > 1 && names.stream().anyMatch(NumberParser::isNumber))
                remedy = "; " + input.advice().orRewrite(NO_HEADER);
            if (layout.hasRowNames()) names.add(0, "");
        }
        TextTable table = input.table(names, "line");
        selection.apply(table, place, remedy);
        return table;
    }

    private void fill(TextTable table, String[] header, TextFile text) throws IOException {
        RowFilter filter = new RowFilter(table, header, input);
        int every = Math.max(1, CHECK_EVERY / table.names().size()), checked = 0, tenths = 0;
        boolean large = Files.size(input.file()) >= LARGE;
        try {
            for (String[] row = rows.next(); row != null; row = rows.next()) {
                filter.accept(rows.line(), row);
                if (filter.passesPlainLines()) rows.addPlainLines(table, every);
                if (table.rows() < checked + every) continue;
                checked = table.rows();
                TypedRows.requireNoInterrupt();
                input.budget().requireText(table, text.share());
                if (large && (int) (10 * text.share()) > tenths)
                    UserNotes.stream().print("\rReading " + input.file().getFileName() + ": " + 10 * ++tenths + " %");
            }
        } finally {
            if (tenths > 0) UserNotes.print("\rReading " + input.file().getFileName() + ": " + table.rows() + " rows");
        }
        filter.finish();
        filter.warnOfGap(rows.firstGap());
    }
}
