package grapevine.lab.migration;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.data.io.Reading;
import grapevine.data.sampling.Duplicates;
import grapevine.data.sampling.Pools;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.TableEncoding;
import grapevine.data.tables.TableOptions;
import grapevine.data.tables.TypedColumn;
import grapevine.data.tables.loading.EncodedTable;
import grapevine.data.tables.loading.ReaderRules;
import it.unimi.dsi.fastutil.doubles.DoubleArrayList;
import it.unimi.dsi.fastutil.doubles.DoubleList;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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

    /** Numbers, or words in the order of their first rows; NaN where a cell is missing. */
    private static final class Column {
        private final String name;
        private final boolean literal;
        private final Map<String, Integer> words = new LinkedHashMap<>();
        private final DoubleList values = new DoubleArrayList();

        Column(String name, boolean literal) {
            this.name = name;
            this.literal = literal;
        }

        void add(String cell) {
            String text = Normalizer.normalize(cell.strip(), Normalizer.Form.NFC);
            float number = literal ? Float.NaN : Reading.parse(text);
            boolean missing = literal ? text.isEmpty() : MISSING.contains(text.toLowerCase(Locale.ROOT));
            if (missing || !Float.isNaN(number)) values.add(number);
            else values.add(words.computeIfAbsent(text, first -> words.size()).doubleValue());
            if (words.size() > MOST_WORDS || (!words.isEmpty() && !Float.isNaN(number)))
                throw new IllegalArgumentException(Quoted.of(name) + " needs either numbers or few words");
        }

        TypedColumn typed() {
            return new TypedColumn(
                    words.isEmpty()
                            ? ColumnEncoding.ofFloats(name)
                            : ColumnEncoding.ofWords(name, List.copyOf(words.keySet()), literal),
                    values.toDoubleArray());
        }

        /** The column with its words sorted, as classes are. */
        TypedColumn sorted() {
            List<String> classes = words.keySet().stream().sorted(ORDER).toList();
            double[] places =
                    words.keySet().stream().mapToDouble(classes::indexOf).toArray();
            return new TypedColumn(
                    ColumnEncoding.ofWords(name, classes, literal),
                    values.doubleStream()
                            .map(word -> Double.isNaN(word) ? -1 : places[(int) word])
                            .toArray());
        }
    }

    @Override
    public EncodedTable read(Path file, TableOptions options) {
        LongList lines = new LongArrayList();
        List<Column> all = columns(file, options, lines);
        TypedColumn label = all.get(0).sorted();
        List<TypedColumn> columns = all.stream().skip(1).map(Column::typed).toList();
        List<double[]> values = columns.stream().map(column -> column.values).toList();
        int rows = lines.size();
        Records.require(rows >= 5, file.getFileName() + " needs at least 5 rows, got " + rows);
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
                null,
                false);
        Function<int[], EncodedTable.Rows> encode =
                some -> new EncodedTable.Rows(encoding.features(values, null, some), label.at(some), new double[0]);
        Function<int[], long[]> named =
                some -> Arrays.stream(some).mapToLong(lines::getLong).toArray();
        return new EncodedTable(
                file.getFileName().toString(),
                label.encoding.words(),
                encode.apply(train),
                encode.apply(test),
                Metadata.NONE.with(Metadata::encoding).to(encoding),
                new SourceInputs(
                        "", "", options.seed(), named.apply(test), named.apply(train), label.encoding, encoding));
    }

    /** The label and then the features. The line of each row is added to the list. */
    private static List<Column> columns(Path file, TableOptions options, LongList lines) {
        String label = options.label();
        try (BufferedReader reader = Reading.reader(file);
                CSVParser parser =
                        FORMAT.builder().setDelimiter(separator(file)).get().parse(reader)) {
            List<String> names =
                    parser.getHeaderNames().stream().map(String::strip).toList();
            if (!names.contains(label)) throw Reading.bad(file, 1, "the label column " + Quoted.of(label), names);
            List<Column> columns = new ArrayList<>(List.of(new Column(label, true)));
            for (String name : names)
                if (!name.equals(label) && !options.columns().leaveOut().contains(name))
                    columns.add(new Column(name, options.columns().words().contains(name)));
            int[] places = columns.stream()
                    .mapToInt(column -> names.indexOf(column.name))
                    .toArray();
            for (CSVRecord row : parser) {
                if (row.stream().allMatch(String::isBlank)) continue; // spreadsheets leave such rows at the end
                long line = parser.getCurrentLineNumber();
                if (row.size() != names.size()) throw Reading.bad(file, line, names.size() + " columns", row.size());
                for (int c = 0; c < places.length; c++) columns.get(c).add(row.get(places[c]));
                lines.add(line);
            }
            return columns;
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
