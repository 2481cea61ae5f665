package grapevine.internal.migration;

import grapevine.core.Quoted;
import grapevine.core.Records;
import grapevine.data.internal.io.Reading;
import grapevine.data.internal.sampling.Duplicates;
import grapevine.data.internal.sampling.Pools;
import grapevine.data.internal.tables.ColumnEncoding;
import grapevine.data.internal.tables.Dialect;
import grapevine.data.internal.tables.Metadata;
import grapevine.data.internal.tables.SourceInputs;
import grapevine.data.internal.tables.TableEncoding;
import grapevine.data.internal.tables.TableOptions;
import grapevine.data.internal.tables.TypedColumn;
import grapevine.data.internal.tables.loading.EncodedTable;
import grapevine.data.internal.tables.loading.ReaderRules;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * The reader of tables in releases 0.1 and 0.2: plain CSV with numbers and words, without dates, units or other guesses.
 *
 * @param split how the test rows are drawn
 */
record CsvFile(OldSplit split) implements ReaderRules.FileReader {
    private static final int MOST_WORDS = 1000;
    private static final Set<String> MISSING = Set.of("", "na", "n/a", "#n/a", "nan", "null", "?");
    private static final CSVFormat FORMAT = CSVFormat.DEFAULT
            .builder()
            .setHeader()
            .setSkipHeaderRecord(true)
            .setIgnoreSurroundingSpaces(true)
            .setAllowMissingColumnNames(true)
            .get();

    /** 2 before 10, and words after numbers. */
    private static final Comparator<String> ORDER = Comparator.<String>comparingDouble(
                    label -> label.matches("-?\\d+(\\.\\d*)?") ? Double.parseDouble(label) : Double.POSITIVE_INFINITY)
            .thenComparing(Comparator.naturalOrder());

    /** The names of the columns, and the rows with the line of each. */
    private record Cells(List<String> names, List<CSVRecord> rows, List<Long> lines) {
        List<String> column(String name) {
            int at = names.indexOf(name);
            return rows.stream()
                    .map(row -> Normalizer.normalize(row.get(at).strip(), Normalizer.Form.NFC))
                    .toList();
        }

        long[] lines(int[] some) {
            return Arrays.stream(some)
                    .mapToLong(row -> SourceInputs.row(0, lines.get(row)))
                    .toArray();
        }
    }

    @Override
    public EncodedTable read(Path file, TableOptions options) {
        Cells cells = cells(file, options.label());
        List<String> labels = cells.column(options.label()),
                classes = labels.stream().distinct().sorted(ORDER).toList();
        TypedColumn label = new TypedColumn(
                ColumnEncoding.ofWords(options.label(), classes, true),
                labels.stream().mapToDouble(classes::indexOf).toArray());
        List<TypedColumn> columns = cells.names().stream()
                .filter(name ->
                        !name.equals(options.label()) && !options.leaveOut().contains(name))
                .map(name -> column(name, cells.column(name), options.words().contains(name)))
                .toList();
        List<double[]> values = columns.stream().map(column -> column.values).toList();
        int rows = labels.size();
        List<int[]> parts = split.draw(
                Pools.order(rows, new SplittableRandom(options.seed())),
                Duplicates.equalRows(rows, values.size(), (row, c) -> values.get(c)[row]),
                new int[rows],
                new int[] {rows / 5});
        int[] test = parts.get(0), train = parts.get(1);
        TableEncoding encoding = TableEncoding.of(
                options.label(),
                columns.stream()
                        .map(column -> column.encoding.fitted(column.at(train)))
                        .toList(),
                options,
                Dialect.AUTO.asHint(List.of()),
                null);
        Function<int[], EncodedTable.Rows> encode =
                some -> new EncodedTable.Rows(encoding.features(values, null, some), label.at(some), new double[0]);
        return new EncodedTable(
                file.getFileName().toString(),
                classes,
                encode.apply(train),
                encode.apply(test),
                Metadata.NONE.with("encoding", encoding),
                new SourceInputs("", options.seed(), cells.lines(test), cells.lines(train), label.encoding, encoding));
    }

    /** Numbers, or else words in the order of their first rows; NaN where a cell is missing. */
    private static TypedColumn column(String name, List<String> cells, boolean named) {
        List<String> known = cells.stream()
                .filter(cell -> named ? !cell.isEmpty() : !MISSING.contains(cell.toLowerCase(Locale.ROOT)))
                .distinct()
                .toList();
        if (!named && known.stream().noneMatch(cell -> Float.isNaN(Reading.parse(cell))))
            return new TypedColumn(
                    ColumnEncoding.ofFloats(name),
                    cells.stream().mapToDouble(Reading::parse).toArray());
        Records.require(known.size() <= MOST_WORDS, Quoted.of(name) + " needs numbers or few words, got neither");
        return new TypedColumn(
                ColumnEncoding.ofWords(name, known, named),
                cells.stream()
                        .mapToDouble(known::indexOf)
                        .map(word -> word < 0 ? Double.NaN : word)
                        .toArray());
    }

    private static Cells cells(Path file, String label) {
        try (BufferedReader reader = Reading.reader(file);
                CSVParser parser =
                        FORMAT.builder().setDelimiter(separator(file)).get().parse(reader)) {
            List<String> names =
                    parser.getHeaderNames().stream().map(String::strip).toList();
            if (!names.contains(label)) throw Reading.bad(file, 1, "the label column " + Quoted.of(label), names);
            Cells cells = new Cells(names, new ArrayList<>(), new ArrayList<>());
            for (CSVRecord row : parser) {
                if (row.stream().allMatch(String::isBlank)) continue; // spreadsheets leave such rows at the end
                long line = parser.getCurrentLineNumber();
                if (row.size() != names.size()) throw Reading.bad(file, line, names.size() + " columns", row.size());
                cells.rows().add(row);
                cells.lines().add(line);
            }
            Records.require(cells.rows().size() >= 5, file.getFileName() + " needs at least 5 rows, got fewer");
            return cells;
        } catch (IOException | UncheckedIOException e) {
            throw new IllegalArgumentException(file.getFileName() + " needs to be plain CSV, got " + e.getMessage(), e);
        }
    }

    /** The most frequent of comma, semicolon and tab in the header, quoted names aside. */
    private static String separator(Path file) throws IOException {
        try (BufferedReader reader = Reading.reader(file)) {
            String header =
                    reader.lines().filter(line -> !line.isBlank()).findFirst().orElse("");
            String unquoted = header.replaceAll("\"[^\"]*\"", "");
            Comparator<String> frequency = Comparator.comparing(one -> unquoted.split(one, -1).length);
            return Stream.of(",", ";", "\t")
                    .reduce(BinaryOperator.maxBy(frequency))
                    .orElseThrow();
        }
    }
}
