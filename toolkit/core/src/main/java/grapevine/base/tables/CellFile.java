package grapevine.base.tables;

import grapevine.base.files.TextDecoder;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.csv.CSVException;
import org.dhatim.fastexcel.reader.Sheet;

/** Opens a file of links, devices, times or results for a reader without options, and splits it as {@code Csv} does. */
public final class CellFile {
    private static final int MEGABYTE = 1_000_000, HEAD = 4096, SAMPLE = 120; // bytes, bytes, lines
    private static final Pattern COMMENT =
            Pattern.compile("#(?!\\d|N/A|[A-Z/0]++[!?]|[,;\t]).*|\"?sep=.\"?[,;\\s]*|\\s*+\\x1A");
    private static final Pattern SPACED_NUMBERS = Pattern.compile("(?m)^ *+\\d++ ++\\d++(?!\\S)");

    private final Path file;
    private final String name;
    private final ForeignFormats foreign;
    private final String text;

    /**
     * Reads the file's text, which may be gzip'ed.
     *
     * @param contents what errors say that it needs
     * @param megabytes the most that it may have when it is unpacked
     */
    public CellFile(Path file, String contents, int megabytes) throws IOException {
        this.file = file;
        name = String.valueOf(file.getFileName());
        foreign = new ForeignFormats(name, contents);
        byte[] bytes;
        boolean gzip;
        try (InputStream raw = new BufferedInputStream(Files.newInputStream(file))) {
            gzip = isGzip(raw);
            try (InputStream in = gzip ? new GZIPInputStream(raw) : raw) {
                bytes = in.readNBytes(megabytes * MEGABYTE + 1);
            }
        }
        String head = new String(bytes, 0, Math.min(HEAD, bytes.length), StandardCharsets.ISO_8859_1);
        foreign.refuseBytes(head);
        if (bytes.length > megabytes * MEGABYTE)
            throw new IllegalArgumentException(name + " needs at most " + megabytes + " MB of text, got more");
        if (ForeignFormats.isZip(head)) {
            if (gzip) throw foreign.refusal("a gzip'ed workbook or zip file; unpack it");
            foreign.requireWorkbook(file);
        }
        text = ForeignFormats.isZip(head) ? null : TextDecoder.text(bytes, name);
        if (text != null && text.indexOf(0) >= 0) throw foreign.refusal("a file that is not text");
    }

    /** Whether a stream that can be reset is gzip'ed. */
    public static boolean isGzip(InputStream in) throws IOException {
        in.mark(2);
        int start = in.read() | (in.read() << 8);
        in.reset();
        return start == GZIPInputStream.GZIP_MAGIC;
    }

    /** Its text; empty for a workbook. */
    public String text() {
        return text == null ? "" : text;
    }

    /** Whether its last line has an end, as it has in all files that this toolkit writes and that were not cut. */
    public boolean endsWithLine() {
        return text == null || text.endsWith("\n") || text.endsWith("\r");
    }

    /** The table below a header that has this name. No line is a comment. */
    public CellTable withHeader(String column) throws IOException {
        if (text == null) return workbook();
        CsvSniffer sniffer = new CsvSniffer(reader(text), null, null, null, true);
        Optional<CsvLayout> named = sniffer.byHeader(column::equals, 2);
        CellRows rows = new CellRows();
        split(
                text,
                named.map(CsvLayout::separator).orElse(","),
                named.map(CsvLayout::start).orElse(0),
                rows,
                null);
        return new CellTable(name, rows, 0, null);
    }

    /** The table of a network, which need not have a header, in its text after this change. */
    public CellTable ofNetwork(UnaryOperator<String> change) throws IOException {
        if (text == null) return workbook();
        foreign.refuseMarkup(text);
        foreign.refuseNetwork(text);
        String bare =
                change.apply(Normalizer.normalize(text, Normalizer.Form.NFC).replace('\u00A0', ' '));
        if (bare.indexOf('\t') >= 0 && SPACED_NUMBERS.matcher(bare).find()) bare = bare.replace('\t', ' ');
        List<String> head = bare.lines()
                .filter(line -> !line.startsWith("#") || !COMMENT.matcher(line).matches())
                .dropWhile(String::isBlank)
                .limit(SAMPLE)
                .toList();
        CsvLayout layout = new CsvSniffer(reader(String.join("\n", head)), null, null, null, true).byShape(false);
        String separator = layout.separator();
        CellRows rows = new CellRows();
        List<CellRow> comments = new ArrayList<>();
        split(separator.equals(RowParser.SPACES) ? bare.replace('\t', ' ') : bare, separator, 0, rows, comments);
        int start = IntStream.range(0, Math.min(SAMPLE, rows.size()))
                .filter(k -> rows.get(k).cells().equals(List.of(layout.first())))
                .findFirst()
                .orElse(0);
        return new CellTable(name, rows, start, comments.isEmpty() ? null : comments.get(comments.size() - 1));
    }

    private static BufferedReader reader(String text) {
        return new BufferedReader(new StringReader(text));
    }

    /** Adds the rows, and the comments above them unless that list is null. */
    private void split(String all, String separator, int skip, CellRows rows, List<CellRow> comments)
            throws IOException {
        RowParser parser = new RowParser(reader(all), separator, skip, true);
        Matcher comment = COMMENT.matcher("");
        try {
            for (boolean above = true; parser.peek() != null; ) {
                if (comments != null && comment.reset(parser.peek()).matches()) {
                    String line = parser.take();
                    if (above && line.startsWith("#"))
                        comments.add(new CellRow(parser.line(), names(line.substring(1), separator)));
                    continue;
                }
                String[] cells = parser.next();
                above &= RowParser.used(cells) == 0;
                rows.append(parser.line(), cells);
            }
        } catch (CSVException e) {
            throw parser.brokenQuotes(name, e, "correct them");
        }
        if (comments != null && parser.joined() != null)
            throw new IllegalArgumentException(
                    name + " needs quotes around single cells, got quotes that join " + parser.joined()
                            + ", which look like rows; remove the stray quotes, or write the cell in one line");
    }

    /** NumPy writes a header as it was typed, whatever separates the numbers. */
    private static List<String> names(String comment, String separator) {
        String between =
                comment.contains(",") ? "," : separator.equals(RowParser.SPACES) ? "\\s+" : Pattern.quote(separator);
        return Stream.of(comment.strip().split(between, -1)).map(String::strip).toList();
    }

    private CellTable workbook() throws IOException {
        return Workbook.read(file, name, book -> {
            List<Sheet> tables = new ArrayList<>();
            for (Sheet sheet : book.sheets())
                if (SheetRows.isTable(SheetRows.head(book, sheet, null, 0))) tables.add(sheet);
            if (tables.size() != 1 && book.sheets().size() > 1)
                throw foreign.refusal("the sheets "
                        + book.sheets().stream().map(Sheet::getName).toList()
                        + "; save the right one as a workbook of its own");
            return new CellTable(
                    name, rows(new SheetSurvey(book, (tables.isEmpty() ? book.sheets() : tables).get(0))), 0, null);
        });
    }

    private CellRows rows(SheetSurvey survey) throws IOException {
        CellRows rows = new CellRows();
        try (SheetRows sheet = new SheetRows(survey, 0, false)) {
            SheetRows.Row row = sheet.next();
            int[] columns = row == null ? new int[0] : survey.columns(row, true);
            for (; row != null; row = sheet.next()) {
                if (row.cells().stream().anyMatch(cell -> cell.kind() == TypedCell.Kind.UNUSABLE))
                    throw foreign.refusal("a formula without its result in row " + row.number()
                            + "; recalculate and save the workbook");
                while (rows.size() + 1 < row.number()) rows.append(rows.size() + 1L, new String[] {""});
                rows.append(row.number(), row.texts(columns));
            }
        }
        return rows;
    }
}
