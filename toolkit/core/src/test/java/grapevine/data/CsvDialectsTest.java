package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.TableEncoding;
import grapevine.fixtures.TestSize;
import grapevine.lab.migration.OldReaders;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;
import org.apache.commons.csv.QuoteMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random tables, written in random dialects, are read as the reader of plain CSV reads their plain twins. */
class CsvDialectsTest {
    private static final List<String> WORDS =
            List.of("clay", "löss", "deep blue", "a, b", "c;d", "say \"hi\"", "two\nlines", "x|y");
    private static final List<String> DATES = List.of(
            "yyyy-MM-dd", "d.M.yyyy", "dd/MM/yyyy", "M/d/yy", "d-MMM-yyyy", "MMMM d, yyyy", "yyyy-MM-dd'T00:00:00Z'");

    @TempDir
    Path folder;

    private Random random;

    /** A column with its header, written plainly and untidily. */
    private record Twins(List<String> plain, List<String> untidy) {
        Twins(String name) {
            this(new ArrayList<>(List.of(name)), new ArrayList<>(List.of(name)));
        }

        void add(Object one, String other) {
            plain.add(one.toString());
            untidy.add(other);
        }
    }

    @Test
    @Tag("slow")
    void aTableIsReadAlikeInEveryDialect() throws IOException {
        for (int seed = 0; seed < Integer.getInteger("grapevine.tables", TestSize.LONG ? 200 : 70); seed++) {
            random = new Random(new SplittableRandom(seed).nextLong());
            List<Twins> columns = table();
            Path plain = Files.writeString(
                    folder.resolve("plain.csv"),
                    text(columns.stream().map(Twins::plain).toList(), CSVFormat.DEFAULT, 0));
            Dataset expected = OldReaders.plain(new Csv(plain, "label", seed).fillMissing(true))
                    .read();
            Csv csv = untidy(columns, seed);
            String which = "seed " + seed;
            Dataset read = assertDoesNotThrow(OldReaders.equalRowsTogether(csv)::read, which); // split alike
            assertEquals(expected.checksum(), read.checksum(), () -> which + "\n" + read);
            TableEncoding stored =
                    new Gson().fromJson(new Gson().toJson(read.metadata().encoding()), TableEncoding.class);
            assertEquals(read.metadata().encoding(), stored, which);
            Dataset both = assertDoesNotThrow(csv.test(plainOrSame(csv, plain, stored))::read, which);
            assertArrayEquals(both.train().features(), both.test().features(), which);
            assertArrayEquals(both.train().labels(), both.test().labels(), which);
        }
    }

    /** The plain twin has numbers of days for dates, so it is no test file for a table with dates. */
    private Path plainOrSame(Csv csv, Path plain, TableEncoding encoding) {
        boolean dates = encoding.columns().stream().anyMatch(column -> column.type() == ColumnEncoding.Type.DATE);
        return dates || random.nextBoolean() ? csv.file() : plain;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private boolean sometimes() {
        return random.nextInt(4) == 0;
    }

    private List<Twins> table() {
        int rows = 30 + random.nextInt(40);
        boolean comma = random.nextBoolean();
        List<Twins> columns = new ArrayList<>(List.of(numbers("size", rows, comma), words("label", rows)));
        for (int c = random.nextInt(5); c > 0; c--)
            columns.add(
                    sometimes()
                            ? dates("day " + c, rows)
                            : sometimes() ? words("größe, " + c, rows) : numbers("x" + c, rows, comma));
        Collections.shuffle(columns, random);
        return columns;
    }

    private Twins numbers(String name, int rows, boolean comma) {
        Twins column = new Twins(name);
        String format = any(List.of("%.2f", "%,.2f", "%.9E", "%+.4f", "%,.2f kg", "€%,.2f", "%.2f%%", "%(,.2f"));
        String thousands = any(List.of(comma ? "." : ",", "'", "\u00a0"));
        int range = any(List.of(1000, 500_000_000));
        for (int row = 0; row < rows; row++) {
            BigDecimal value = BigDecimal.valueOf(random.nextInt(range) - range / 3, 2);
            if (random.nextInt(25) == 0) column.add("", any(List.of("", "NA", "-", "?", "#DIV/0!", "null")));
            else
                column.add(
                        value,
                        String.format(Locale.ROOT, format, value)
                                .replace(',', '_')
                                .replace('.', comma ? ',' : '.')
                                .replace("_", thousands));
        }
        return column;
    }

    private Twins dates(String name, int rows) {
        Twins column = new Twins(name);
        DateTimeFormatter format = DateTimeFormatter.ofPattern(any(DATES), Locale.US);
        for (int row = 0; row < rows; row++) {
            int day = random.nextInt(20_000);
            column.add(day, LocalDate.ofEpochDay(day).format(format));
        }
        return column;
    }

    /** Only the last rows have other spellings, so that the plain one is the most frequent. */
    private Twins words(String name, int rows) {
        Twins column = new Twins(name);
        int first = random.nextInt(WORDS.size() - 2);
        for (int row = 0; row < rows; row++) {
            String word = WORDS.get(first + (row < 15 ? row % 3 : random.nextInt(3)));
            column.add(
                    word,
                    row < rows - 4
                            ? word
                            : any(List.of(word.toUpperCase(Locale.ROOT), word + ".", word + "\u00a0", " " + word)));
        }
        return column;
    }

    private Csv untidy(List<Twins> table, int seed) throws IOException {
        List<List<String>> columns =
                new ArrayList<>(table.stream().map(Twins::untidy).toList());
        int lines = columns.get(0).size();
        boolean header = !sometimes();
        if (header && sometimes())
            columns.add(
                    0,
                    IntStream.range(0, lines)
                            .mapToObj(i -> i == 0 ? any(List.of("", "id", "Unnamed: 0")) : "" + i)
                            .toList());
        if (header && sometimes()) columns.add(random.nextInt(columns.size() + 1), Collections.nCopies(lines, ""));
        String separator = any(List.of(",", ";", "\t", "|")), end = any(List.of("\n", "\r\n", "\r"));
        CSVFormat format = CSVFormat.DEFAULT
                .builder()
                .setDelimiter(separator)
                .setRecordSeparator(end)
                .setQuoteMode(any(List.of(QuoteMode.MINIMAL, QuoteMode.ALL)))
                .get();
        String padding = separator.repeat(columns.size() - 1) + end;
        String text = (sometimes() ? "sep=" + separator + end : "")
                + (sometimes() ? "Each label of 2024" + any(List.of(end, padding)) + end : "")
                + text(columns, format, header ? 0 : 1)
                + (sometimes() ? padding + end : "");
        String charset = any(List.of("UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252"));
        if (charset.startsWith("UTF") && random.nextBoolean()) text = "\uFEFF" + text;
        boolean packed = sometimes();
        Path file = folder.resolve(packed ? "untidy.csv.gz" : "untidy.csv");
        try (OutputStream out =
                packed ? new GZIPOutputStream(Files.newOutputStream(file)) : Files.newOutputStream(file)) {
            out.write(text.getBytes(Charset.forName(charset)));
        }
        Csv csv = new Csv(file, "label", seed).fillMissing(true);
        return header
                ? csv
                : csv.columns(columns.stream().map(column -> column.get(0)).toArray(String[]::new));
    }

    private static String text(List<List<String>> columns, CSVFormat format, int from) throws IOException {
        StringBuilder text = new StringBuilder();
        try (CSVPrinter printer = format.print(text)) {
            for (int row = from; row < columns.get(0).size(); row++) {
                for (List<String> column : columns) printer.print(column.get(row));
                printer.println();
            }
        }
        return text.toString();
    }
}
