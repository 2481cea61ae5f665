package grapevine.data.tables.formats;

import grapevine.base.Notice;
import grapevine.base.Records;
import grapevine.base.tables.CsvLayout;
import grapevine.base.tables.CsvSniffer;
import grapevine.base.tables.RowParser;
import grapevine.data.io.Reading;
import grapevine.data.tables.Advice;
import grapevine.data.tables.Cells;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.Report;
import grapevine.data.tables.RowDependence;
import grapevine.data.tables.Selection;
import grapevine.data.tables.TextTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
            table = first.readOnce();
        } catch (IllegalArgumentException refused) {
            if (!mayBeText.getAsBoolean()) throw refused;
            return Report.orThrow(refused, this::withoutQuotes);
        }
        if (!chosen && first.rows.joined() != null) {
            table.dependences.add(RowDependence.QUOTES);
            String remedy = input.advice() == Advice.NONE
                    ? "remove the stray quotes, or write a cell of several lines in one"
                    : "call quotes(false) if quotes are text in this file, or else quotes(true)";
            try {
                if (mayBeText.getAsBoolean()) return withoutQuotes();
            } catch (IllegalArgumentException refused) {
                remedy += "; without quotes, " + refused.getMessage();
            }
            input.doubt(input.name() + " needs quotes around single cells, got quotes that join " + first.rows.joined()
                    + ", which look like rows; " + remedy);
        }
        guesses.forEach(input::note);
        return table;
    }

    private TextTable withoutQuotes() {
        List<String> guesses = new ArrayList<>();
        CsvReader second = attempt(false, guesses);
        second.input.guess("read quotes as text, since they do not enclose cells", "quotes(true)");
        TextTable table = second.readOnce();
        table.guessedQuotesAsText = true;
        guesses.forEach(input::note);
        return table;
    }

    private TextTable readOnce() {
        try {
            return readTable();
        } catch (IOException e) {
            throw Reading.unreadable(input.file(), e);
        }
    }

    private TextTable readTable() throws IOException {
        boolean quotes = !Boolean.FALSE.equals(dialect.quotes());
        CsvSniffer sniffer;
        try (TextFile text = new TextFile(input.file())) {
            sniffer = new CsvSniffer(
                    text.reader(input),
                    dialect.hint() ? null : dialect.separator(),
                    dialect.separator(),
                    dialect.skipLines(),
                    quotes);
        }
        Optional<CsvLayout> named = byHeader(sniffer);
        CsvLayout layout = named.isPresent()
                ? named.get()
                : sniffer.byShape(selection.needed().isEmpty() && dialect.hasHeader());
        HeaderRow header = new HeaderRow(input);
        TextTable table = emptyTable(header, layout, named.isPresent());
        try (TextFile text = new TextFile(input.file())) {
            tabs = layout.separator().equals("\t");
            rows = new RowParser(text.reader(input), layout.separator(), layout.start(), quotes);
            fill(table, named.isPresent() || dialect.hasHeader() ? rows.nextFilled() : null, text, layout.separator());
            text.noteCharset(table, input);
        } catch (CSVException e) {
            throw rows.brokenQuotes(
                    input.name(), e, input.advice().orRewrite("correct them, or call quotes(false) if they are text"));
        }
        table.finish(layout.separator());
        List<String[]> titles = sniffer.titles(layout);
        if (!titles.isEmpty())
            header.skipTitles(
                    table,
                    titles,
                    String.join(layout.separator(), titles.get(0)),
                    layout.start(),
                    layout.body(),
                    named.isPresent());
        if (dialect.separator() == null
                && !layout.separator().equals(",")
                && table.names().size() > 1)
            input.guess("split at \"" + layout.separator().replace("\t", "\\t") + "\"", "separator(text)");
        return table;
    }

    /** The layout whose first row names a needed column, unless the options rule it out as the header. */
    private Optional<CsvLayout> byHeader(CsvSniffer sniffer) throws IOException {
        List<String> needed = selection.needed();
        boolean sought = dialect.hint()
                || dialect.header() == null
                || (dialect.header() && dialect.columns().isEmpty());
        List<String> expected = dialect.hint() ? needed : dialect.columns();
        List<String> known = needed.isEmpty() ? expected : needed;
        if (known.isEmpty() || !sought) return Optional.empty();
        String key = Cells.nameKey(known.stream()
                .filter(name -> !name.matches("(column \\d+)?"))
                .findFirst()
                .orElse(known.get(0)));
        boolean single = needed.size() == 1 && (selection.leaveOut() == null || selection.label() == null);
        return sniffer.byHeader(cell -> Cells.nameKey(cell).equals(key), single ? 1 : 2)
                .filter(found -> dialect.columns().isEmpty() // a file may have the given names as its header
                        || expected.stream().allMatch(name -> Cells.find(List.of(found.first()), name) >= 0));
    }

    private TextTable emptyTable(HeaderRow header, CsvLayout layout, boolean named) {
        List<String> first = List.of(layout.first());
        String place = input.name() + " line " + (first.isEmpty() ? 1 : layout.start() + 1);
        Records.require(
                !first.isEmpty() || !selection.needed().isEmpty(), input.name() + " needs a table, got an empty file");
        List<String> names = new ArrayList<>(header.names(first, layout.body(), named, place));
        if (layout.hasRowNames()
                && (named || (dialect.hasHeader() && dialect.columns().isEmpty()))) names.add(0, "");
        TextTable table = input.table(names, "line");
        selection.apply(table, place, layout.rows().size() > 1 ? header.remedy(names) : "");
        return table;
    }

    private void fill(TextTable table, String[] header, TextFile text, String separator) throws IOException {
        RowFilter filter = new RowFilter(table, header, input);
        int every = Math.max(1, CHECK_EVERY / table.names().size()), checked = 0, tenths = 0;
        boolean plain = separator.length() == 1 && !separator.equals(RowParser.SPACES);
        boolean large = Files.size(input.file()) >= LARGE;
        try {
            for (String[] row = rows.next(); row != null; row = rows.next()) {
                filter.accept(rows.line(), row);
                if (plain && filter.passesPlainLines()) addPlainLines(table, separator.charAt(0), every);
                if (table.rows() < checked + every) continue;
                checked = table.rows();
                TypedRows.requireNoInterrupt();
                input.budget().requireText(table, text.share());
                if (large && (int) (10 * text.share()) > tenths)
                    Notice.READING_TABLE.write("\rReading " + input.file().getFileName() + ": " + 10 * ++tenths + " %");
            }
        } finally {
            if (tenths > 0)
                Notice.READING_TABLE.print("\rReading " + input.file().getFileName() + ": " + table.rows() + " rows");
        }
        filter.finish();
    }

    /**
     * Adds up to so many lines to the table without making strings of their cells, as long as they are plain: full rows
     * in ASCII without spaces or quotes that begin like a number. Large tables mostly consist of such lines.
     */
    private void addPlainLines(TextTable table, char separator, int most) throws IOException {
        int[] ends = new int[table.names().size()];
        for (int i = 0; i < most && rows.peek() != null && RowParser.beginsLikeNumber(rows.peek()); i++) {
            byte[] line = rows.peek().getBytes(StandardCharsets.UTF_8);
            if (!findEnds(line, separator, ends)) return;
            rows.take();
            table.add(rows.line(), line, ends);
        }
    }

    private static boolean findEnds(byte[] line, char separator, int[] ends) {
        int cell = 0;
        for (int i = 0; i < line.length; i++) {
            if (line[i] == separator) {
                ends[cell++] = i;
                if (cell == ends.length) return false;
            } else if (line[i] <= '"') return false; // bytes beyond ASCII are negative
        }
        ends[cell] = line.length;
        return cell == ends.length - 1;
    }
}
