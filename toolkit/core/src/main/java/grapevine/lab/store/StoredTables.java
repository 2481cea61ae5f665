package grapevine.lab.store;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import grapevine.base.Records;
import grapevine.charts.Tables;
import grapevine.checkpoint.Checkpoint;
import grapevine.checkpoint.parts.KeptCopies;
import grapevine.core.History;
import grapevine.core.Subject;
import grapevine.core.text.ColumnNames;
import grapevine.lab.migration.Migrations;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** Reads the results of any store as a table, whether they still hold or not. */
public final class StoredTables {
    private static final String CALL = "StoredResults.table(file)";

    private StoredTables() {}

    /** The table of a file, or of a folder of answers. */
    public static Table of(Path file) {
        Records.require(Files.exists(file), CALL + " needs stored results, got no file " + file);
        try {
            if (Files.isDirectory(file)) return table(file, answers(file));
            if (Checkpoint.sealed(file)) return table(file, checkpoints(file));
            if (!isJson(file))
                return table(
                        file,
                        new PublishedRuns(CALL, List.of(file))
                                .entries()
                                .map(entry -> entry.whole(Subject.NONE))
                                .toList());
            Optional<double[][]> numbers = SavedNumbers.read(file).filter(rows -> rows.length > 0);
            return numbers.isPresent() ? numbers(file, numbers.get()) : table(file, SavedRuns.all(CALL, file));
        } catch (JsonParseException e) {
            throw new IllegalArgumentException(CALL + " needs stored results, got something else in " + file, e);
        } catch (IOException e) {
            throw new UncheckedIOException(CALL + " needs a file that can be read, got " + file + ": " + e, e);
        }
    }

    /** The file of a sweep is empty as long as its runs are in its journal. */
    private static boolean isJson(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(1), StandardCharsets.ISO_8859_1).matches("[\\[{]?");
        }
    }

    private static List<RunResult> answers(Path folder) throws IOException {
        Records.require(
                folder.toString().endsWith(".answers"),
                CALL + " needs a file or a cluster's answers, got the folder " + folder + "; name one of its files");
        List<RunResult> runs = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder, 2)) {
            for (Path file : files.filter(it -> it.toString().matches(".*(\\.json|\\.outdated|-unknown)"))
                    .sorted()
                    .toList())
                Optional.ofNullable(RunResult.parse(Files.readString(file))).ifPresent(runs::add);
        }
        return runs;
    }

    private static List<RunResult> checkpoints(Path file) throws IOException {
        List<RunResult> runs = new ArrayList<>();
        List<Path> all = new ArrayList<>(new KeptCopies(file).runs().reversed());
        all.add(file);
        for (Path one : all) {
            Checkpoint saved = Migrations.read(one);
            JsonObject json = saved.experiment().getAsJsonObject();
            History history = new History(Saved.withLastMeasurement(saved).history());
            runs.add(new RunResult(Saved.call(json), saved.seconds(), history, null, null, RunIdentity.revision(json)));
        }
        return runs;
    }

    private static Table table(Path file, List<RunResult> runs) {
        Map<String, History> histories = new LinkedHashMap<>();
        for (int k = 0; k < runs.size(); k++)
            if (runs.get(k).history() != null) histories.put("" + k, runs.get(k).history());
        Table table = Tables.of(histories).setName("" + file.getFileName());
        int[] results = table.stringColumn("run").asList().stream()
                .mapToInt(Integer::parseInt)
                .toArray();
        return table.replaceColumn(
                        "run", StringColumn.create("run", IntStream.of(results).mapToObj(k -> runs.get(k)
                                .experiment())))
                .insertColumn(0, IntColumn.create(ColumnNames.unique("result", table.columnNames()), results))
                .insertColumn(
                        2,
                        IntColumn.create(
                                ColumnNames.unique("revision", table.columnNames()),
                                IntStream.of(results).map(k -> runs.get(k).revision())));
    }

    private static Table numbers(Path file, double[][] rows) {
        IntColumn row = IntColumn.create("row"), column = IntColumn.create("column");
        DoubleColumn value = DoubleColumn.create("value");
        for (int i = 0; i < rows.length; i++)
            for (int k = 0; k < rows[i].length; k++) {
                row.append(i);
                column.append(k);
                value.append(rows[i][k]);
            }
        return Table.create("" + file.getFileName(), row, column, value);
    }
}
