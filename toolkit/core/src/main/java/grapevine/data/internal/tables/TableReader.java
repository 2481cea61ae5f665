package grapevine.data.internal.tables;

import grapevine.core.Quoted;
import grapevine.core.Records;
import grapevine.data.internal.io.Reading;
import grapevine.internal.names.NaturalOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads a table from start to end: cells, column types, the split, and the encoding fitted on the training rows. */
public final class TableReader {
    private static final Pattern EXTENSION = Pattern.compile("(?i)\\.(csv|tsv|data)(\\.gz)?$");

    private final TableOptions options;
    private final Dialect dialect;
    private final MemoryBudget budget;
    private final Report report = new Report(), testReport = new Report();

    /** A reader for one table, which may use a heap of so many bytes. */
    public TableReader(TableOptions options, Dialect dialect, long heap) {
        this.options = options;
        this.dialect = dialect;
        budget = new MemoryBudget(heap);
    }

    /** The file itself, or the tables in a folder, by name and without the test file, which may be null. */
    public static List<Path> files(Path path, Path test) {
        if (!Files.isDirectory(path)) return List.of(path);
        try (Stream<Path> all = Files.list(path)) {
            List<Path> files = all.filter(file ->
                            EXTENSION.matcher(name(file)).find() && !name(file).matches("[.~].*"))
                    .filter(file -> test == null
                            || !file.toAbsolutePath()
                                    .normalize()
                                    .equals(test.toAbsolutePath().normalize()))
                    .sorted(Comparator.comparing(TableReader::stem, NaturalOrder.comparator())
                            .thenComparing(TableReader::name))
                    .toList();
            Records.require(
                    !files.isEmpty(),
                    "the folder " + name(path) + " needs a .csv, .tsv or .data file for each client, got none");
            return files;
        } catch (IOException e) {
            throw Reading.unreadable(path, e);
        }
    }

    private static String stem(Path file) {
        return EXTENSION.matcher(name(file)).replaceFirst("");
    }

    private static String name(Path path) {
        return String.valueOf(path.toAbsolutePath().normalize().getFileName());
    }

    /** Reads a file, or a folder with a file per client; {@code test} may be null. */
    public EncodedTable read(Path path, Path test) {
        boolean folder = Files.isDirectory(path);
        List<TextTable> tables = tables(path, test, Selection.of(options, folder));
        for (String column : options.leaveOut())
            Records.require(
                    tables.stream().anyMatch(table -> table.find(column) >= 0),
                    name(path) + " needs the column " + Quoted.of(column) + " in a file, got it in none");
        return encode(name(path), tables, folder, testTable(test, tables));
    }

    private List<TextTable> tables(Path path, Path test, Selection selection) {
        boolean folder = Files.isDirectory(path);
        List<TextTable> tables = new ArrayList<>();
        MemoryBudget left = budget;
        for (Path file : files(path, test)) {
            TextTable table = TableFiles.read(
                    file,
                    dialect,
                    selection,
                    left,
                    folder ? note -> report.note("{}: " + note, name(file)) : report::note);
            Records.require(!folder || table.rows() > 0, table.name() + " needs at least 1 row, got none");
            tables.add(table);
            left = left.minus(table);
        }
        return tables;
    }

    /** Reads a test file in the format of the training tables; null if there is none. */
    private Function<Selection, TextTable> testTable(Path test, List<TextTable> tables) {
        if (test == null) return null;
        Dialect hint = dialect.asHint(tables.get(0).names());
        MemoryBudget left = budget;
        for (TextTable table : tables) left = left.minus(table);
        MemoryBudget rest = left;
        return selection -> TableFiles.read(test, hint, selection, rest, testReport::note);
    }

    /** Reads one column as texts, with the classes and clients that {@link #read(Path, Path)} gives their rows. */
    public TextRows readTexts(Path path, Path test, String column) {
        String name = name(path);
        List<String> needed = List.of(options.label(), column),
                named = Stream.ofNullable(options.clients()).toList();
        List<String> all = Stream.concat(needed.stream(), named.stream()).toList();
        List<TextTable> tables = tables(path, test, new Selection(options.label(), all, List.of(), null));
        Function<Selection, TextTable> testTable = testTable(test, tables);
        TextSchema schema = new TextSchema(name, tables, column, options, report);
        TypedColumn clients =
                schema.clients == null && Files.isDirectory(path) ? clientPerFile(name, tables) : schema.clients;
        List<TextRows.Row> train =
                TextSchema.rows(schema.texts, schema.label.values, clients == null ? new double[0] : clients.values);
        List<TextRows.Row> tested;
        if (testTable == null) {
            RowSplit split = new RowSplit(name, List.of(schema.numbered()), clients, options.seed(), report);
            tested = Arrays.stream(split.test).mapToObj(train::get).toList();
            train = Arrays.stream(split.train).mapToObj(train::get).toList();
        } else {
            TextTable table = testTable.apply(new Selection(options.label(), needed, named, null));
            Records.require(table.rows() > 0, table.name() + " needs at least 1 row, got none");
            tested = TextSchema.rows(
                    schema.texts(List.of(table), testReport),
                    testLabels(table, schema.label),
                    testClients(table, schema.clients));
            testReport.requireNoProblems();
            passOnNotes(table);
        }
        return new TextRows(
                name,
                schema.label.encoding.words(),
                clients == null ? List.of() : clients.encoding.words(),
                train,
                tested,
                report.notes());
    }

    /** Reads a table in memory; {@code test} may be null. */
    public EncodedTable read(MemoryTable table, MemoryTable test) {
        return encode(
                table.toString(),
                List.of(table.read(Selection.of(options, false))),
                false,
                test == null ? null : test::read);
    }

    private EncodedTable encode(
            String name, List<TextTable> tables, boolean perFile, Function<Selection, TextTable> testTable) {
        Schema schema = new Schema(name, tables, options, report);
        TypedColumn clients = schema.clients == null && perFile ? clientPerFile(name, tables) : schema.clients;
        int rows = schema.label.values.length;
        budget.requireFeatures(
                name,
                rows,
                schema.features.stream().map(column -> column.encoding).toList());
        RowSplit split =
                testTable == null ? new RowSplit(name, schema.features, clients, options.seed(), report) : null;
        int[] training = split == null ? IntStream.range(0, rows).toArray() : split.train;
        TableEncoding encoding = new TableEncoding(
                schema.label.encoding.name(),
                fit(name, schema.features, training),
                options.fillMissing(),
                options.format().missing(),
                dialect.asHint(tables.get(0).names()));
        List<double[]> values =
                schema.features.stream().map(column -> column.values).toList();
        Function<int[], EncodedTable.Rows> encode = some -> new EncodedTable.Rows(
                encoding.features(values, some),
                schema.label.at(some),
                clients == null ? new double[0] : clients.at(some));
        EncodedTable.Rows test = split == null ? testRows(name, testTable, encoding, schema) : encode.apply(split.test);
        Metadata metadata = Metadata.NONE
                .with("encoding", encoding)
                .with("columns", schema.summary)
                .with("notes", report.notes())
                .with("clients", clients == null ? List.of() : clients.encoding.words());
        return new EncodedTable(name, schema.label.encoding.words(), encode.apply(training), test, metadata);
    }

    private static TypedColumn clientPerFile(String folder, List<TextTable> tables) {
        List<String> names = tables.stream()
                .map(table -> EXTENSION.matcher(table.name()).replaceFirst(""))
                .toList();
        Records.require(
                Set.copyOf(names).size() == names.size(),
                folder + " needs one file for each client, got "
                        + Cells.listed(tables.stream().map(TextTable::name).toList()));
        return new TypedColumn(
                ColumnEncoding.ofWords("file", names, true),
                IntStream.range(0, tables.size())
                        .flatMap(i -> IntStream.range(0, tables.get(i).rows()).map(row -> i))
                        .asDoubleStream()
                        .toArray());
    }

    private List<ColumnEncoding> fit(String name, List<TypedColumn> columns, int[] training) {
        List<ColumnEncoding> fitted = new ArrayList<>();
        for (TypedColumn column : columns) {
            double[] values = column.at(training);
            if (Arrays.stream(values).anyMatch(Double::isFinite)) fitted.add(column.encoding.fitted(values));
            else
                report.problem(name + " needs a value in " + column.encoding.name()
                        + " in at least one training row, got none; call "
                        + Cells.call("leaveOut", column.encoding.name()));
        }
        report.requireNoProblems();
        return fitted;
    }

    private EncodedTable.Rows testRows(
            String name, Function<Selection, TextTable> source, TableEncoding encoding, Schema schema) {
        List<String> needed = Stream.concat(Stream.of(encoding.label()), encoding.columnNames().stream())
                .toList();
        TextTable table = source.apply(new Selection(
                encoding.label(), needed, Stream.ofNullable(options.clients()).toList(), null));
        Records.require(table.rows() > 0, table.name() + " needs at least 1 row, got none");
        budget.requireFeatures(name, (long) table.rows() + schema.label.values.length, encoding.columns());
        double[] labels = testLabels(table, schema.label);
        EncodedTable.Rows rows = new EncodedTable.Rows(
                encoding.features(table, options.format(), testReport), labels, testClients(table, schema.clients));
        passOnNotes(table);
        return rows;
    }

    private void passOnNotes(TextTable test) {
        for (String note : testReport.notes()) report.note(test.name() + ": " + Report.withoutOption(note));
    }

    private double[] testLabels(TextTable table, TypedColumn label) {
        TextColumn text = table.column(table.find(label.encoding.name()));
        double[] labels = label.encoding.read(text, options.format(), testReport);
        boolean classes = label.isWords();
        if (testReport.problems() == 0)
            IntStream.range(0, labels.length)
                    .filter(row -> Double.isNaN(labels[row]) || (classes && labels[row] == ColumnEncoding.UNKNOWN))
                    .findFirst()
                    .ifPresent(row -> testReport.problem(text.problem(
                            row,
                            classes ? "a label of the training rows" : "a number to predict",
                            "correct or remove the row")));
        return labels;
    }

    /** Empty unless every test row names a client of the training rows. */
    private double[] testClients(TextTable table, TypedColumn clients) {
        if (clients == null || table.find(options.clients()) < 0) return new double[0];
        double[] found =
                clients.encoding.read(table.column(table.find(options.clients())), options.format(), testReport);
        if (Arrays.stream(found).allMatch(client -> client >= 0)) return found;
        testReport.note("some rows name no client of the training rows, so the test rows belong to none");
        return new double[0];
    }
}
