package grapevine.lab.store;

import com.google.gson.JsonParseException;
import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.base.files.WholeFile;
import grapevine.base.stored.Persistent;
import grapevine.base.tables.CellFile;
import grapevine.base.tables.CellRow;
import grapevine.base.tables.CellTable;
import grapevine.base.tables.CellText;
import grapevine.charts.csv.SpreadsheetCsv;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Subject;
import grapevine.core.text.ColumnNames;
import grapevine.data.io.FileLocks;
import grapevine.data.io.PublishedFiles;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.migration.OldKeys;
import grapevine.lab.setup.Setup;
import grapevine.lab.verify.SavedResult;
import grapevine.lab.verify.Verification;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;

/**
 * The numbers of the runs of a sweep or a claim, as {@code Results.publish} writes them: a CSV file with a line per run. With curves, the
 * earlier measurements of a run precede that line, without its name and data. Unlike {@link SavedRuns}, it is only read,
 * and finds a run without loading its data.
 */
@Persistent(value = "published sweeps", name = "grapevine.PublishedRuns")
public final class PublishedRuns {
    private static final List<String> COLUMNS = ColumnNames.PUBLISHED;
    private static final String REUSE = "reuse(path)";
    private static final String COPY = "@"; // in the column of the data, before a copy that is not the published one
    private static final int LARGEST = 1 << 27; // bytes, about a million runs
    private static final int KEY = 13; // characters of a UUID, which are 48 random bits

    /** A column after the metrics, which a file has only if a run has a user's code. */
    private static final String FIRST_ROUNDS = "firstRounds.json";

    /** The very last column. Only the last line has a value in it: the number of the file's other cells that have one. */
    private static final String CELLS = "cells.count";

    public static final MathContext CURVE = new MathContext(5); // digits of earlier measurements

    private final String call;
    private final IdentityHashMap<Entry, Path> files = new IdentityHashMap<>();
    private final Map<Path, String> checksums = new LinkedHashMap<>();
    private final Map<String, List<Entry>> runs = new LinkedHashMap<>();
    private final OldKeys oldKeys;
    private boolean uncounted; // whether a file has runs, but no count of its cells

    /**
     * One run.
     *
     * @param name its setting and algorithm, and its seed or the rate that it tried
     * @param key see {@link #key}; null if nothing identifies the run
     * @param data the {@link DataIdentity} of its data
     * @param rows its measurements, or only the last; none if it diverged
     * @param first see {@link RunResult#first}
     * @param obstacle why it has no key; else null
     * @param copy see {@link PublishedFiles#copy}
     */
    public record Entry(
            String name,
            String key,
            String data,
            int revision,
            double seconds,
            List<Measurement> rows,
            FirstRounds first,
            String obstacle,
            String copy) {

        /** Whether it is the run of a key, under today's name or an old one. */
        public boolean isOf(StoredKey run) {
            return key.equals(run.name())
                    || new OldKeys(Set.of(key), null).find(run).isPresent();
        }

        /** Rejects a run that nothing identifies. */
        public void requireKey(String remedy) {
            Records.require(
                    key != null,
                    "publish(path) needs runs that can be recognised, got " + name + ", which cannot, since " + obstacle
                            + "; " + remedy);
        }

        /**
         * Whether it has tried a rate, which the file says by the end of its name. Such a run keeps only its score, and the
         * checksum of all data, so it is no reported run on the held-out part.
         */
        public boolean tunes() {
            return name.startsWith(", rate ", name.lastIndexOf(", "));
        }

        /** Whether it has this metric, or diverged. */
        public boolean measured(String metric) {
            return rows.isEmpty() || rows.get(rows.size() - 1).values().containsKey(metric);
        }

        /** Whether it is the same result with at least the same scores. A run that tried a rate keeps only a single score. */
        boolean replaces(Entry other) {
            return key.equals(other.key)
                    && tunes() == other.tunes()
                    && revision == other.revision
                    && DataIdentity.matches(other.data, data)
                    && Objects.equals(firstNumbers(), other.firstNumbers())
                    && other.rows.stream()
                            .flatMap(row -> row.values().keySet().stream())
                            .allMatch(this::measured);
        }

        private Map<String, Double> firstNumbers() {
            return first == null ? null : first.numbers();
        }

        public RunResult whole(Subject subject) {
            History history = rows.isEmpty() ? null : new History(rows, subject);
            return new RunResult(name, seconds, history, rows.isEmpty() ? "diverged" : null, null, revision)
                    .with(RunResult::first)
                    .to(first);
        }
    }

    /** Reads the files for {@code reuse(path)}. */
    public PublishedRuns(List<Path> files) {
        this(REUSE, files);
    }

    /** Reads the files for the call that errors name. */
    public PublishedRuns(String call, List<Path> files) {
        this.call = call;
        files.forEach(this::read);
        oldKeys = new OldKeys(runs.keySet(), null);
    }

    /** Whether these are the files that it has read, and none has changed. */
    public boolean isOf(List<Path> now) {
        return List.copyOf(checksums.keySet()).equals(now)
                && now.stream().allMatch(file -> checksums.get(file).equals(checksum(file)));
    }

    private void read(Path file) {
        checksums.put(file, checksum(file));
        try {
            CellFile opened = new CellFile(file, "to hold runs", LARGEST / 1_000_000 + 1);
            CellTable table = opened.withHeader(COLUMNS.get(0));
            List<String> header = table.filled().isEmpty()
                    ? List.of()
                    : List.copyOf(table.filled().get(0).used());
            if (!header.stream().limit(COLUMNS.size()).toList().equals(COLUMNS))
                throw new IllegalArgumentException("its first columns are not " + String.join(", ", COLUMNS));
            List<Line> lines = table.filled().stream()
                    .skip(1)
                    .map(row -> new Line(row, header))
                    .toList();
            for (Line line : lines)
                if (line.row().cells().size() < header.size() || line.row().width() > header.size())
                    throw damaged(line, "has other columns");
            Records.require(
                    header.contains(CELLS) || opened.endsWithLine(), "it is cut within its last line; copy it again");
            List<String> metrics = header.stream()
                    .skip(COLUMNS.size())
                    .filter(name -> !name.equals(FIRST_ROUNDS) && !name.equals(CELLS))
                    .toList();
            List<Line> run = new ArrayList<>();
            for (Line line : lines) {
                if (!run.isEmpty() && !run.get(0).get("key").equals(line.get("key")))
                    throw damaged(line, "needs to go on with the run before it");
                run.add(line);
                if (line.get("data").isEmpty() && line.get("run").isEmpty()) continue;
                add(entry(run, metrics), file);
                run.clear();
            }
            if (!run.isEmpty()) throw damaged(run.get(0), "begins a run that has no end");
            if (header.contains(CELLS)) requireCount(lines, header.indexOf(CELLS));
            else uncounted |= !lines.isEmpty();
        } catch (IOException | IllegalArgumentException | JsonParseException damaged) {
            throw new IllegalArgumentException(
                    call + " needs a file that results.publish(path) wrote, got " + file + ": "
                            + (damaged.getClass() == IllegalArgumentException.class
                                    ? damaged.getMessage()
                                    : Quoted.of(damaged.getMessage())),
                    damaged);
        }
    }

    /** A line of a file. A spreadsheet may have given its numbers decimal commas. */
    private record Line(CellRow row, List<String> header) {
        String get(String column) {
            return header.contains(column) ? row.cell(header.indexOf(column)) : "";
        }

        double number(String column) {
            return Double.parseDouble(get(column).replace(',', '.'));
        }
    }

    /** Files that were joined have a count at the end of each. */
    private static void requireCount(List<Line> lines, int column) {
        long cells = 0;
        for (Line line : lines) {
            cells += filled(line.row().cells().subList(0, column));
            String count = line.row().cell(column);
            if (count.isEmpty()) continue;
            if (CellText.value(count) != cells)
                throw damaged(
                        line,
                        "counts " + Quoted.of(count) + " values, but " + cells
                                + " are there; copy the file again, or remove the column " + CELLS
                                + " if you have edited it");
            cells = 0;
        }
        Records.require(
                cells == 0 && !lines.isEmpty(),
                "it is cut, since its last line has no " + CELLS
                        + "; copy it again, or remove that column if you have edited it");
    }

    private static long filled(List<?> cells) {
        return cells.stream()
                .filter(cell -> !CellText.strip(cell.toString()).isEmpty())
                .count();
    }

    private String checksum(Path file) {
        try {
            Records.require(
                    Files.size(file) <= LARGEST,
                    call + " needs a file of at most " + LARGEST + " bytes, got " + Files.size(file));
            return DigestUtils.sha256Hex(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(call + " needs a file that can be read, got " + file + ": " + e, e);
        }
    }

    private static IllegalArgumentException damaged(Line line, String how) {
        return new IllegalArgumentException("line " + line.row().line() + " " + how);
    }

    private void add(Entry entry, Path file) {
        runs.computeIfAbsent(entry.key(), key -> new ArrayList<>()).add(entry);
        files.put(entry, file);
    }

    private static Entry entry(List<Line> lines, List<String> metrics) {
        List<Measurement> rows = new ArrayList<>();
        for (Line line : lines) {
            Map<String, double[]> values = new LinkedHashMap<>();
            for (String metric : metrics)
                if (!line.get(metric).isEmpty())
                    values.put(SpreadsheetCsv.unescape(metric), new double[] {line.number(metric)});
            if (values.isEmpty() == line.get("diverged").isEmpty() || (values.isEmpty() && lines.size() > 1))
                throw damaged(line, "needs scores or \"diverged\"");
            if (values.isEmpty()) continue;
            int round = Integer.parseInt(line.get("rounds"));
            if (!rows.isEmpty() && round <= rows.get(rows.size() - 1).round())
                throw damaged(line, "needs a later round than the line before");
            rows.add(new Measurement(
                    round,
                    Long.parseLong(line.get("messages")),
                    Long.parseLong(line.get("bytes")),
                    line.number("seconds"),
                    line.number("time"),
                    values));
        }
        Line last = lines.get(lines.size() - 1);
        String[] data = last.get("data").split(COPY, 2);
        return new Entry(
                SpreadsheetCsv.unescape(last.get("run")),
                last.get("key"),
                data[0],
                Integer.parseInt(last.get("revision")),
                last.number("seconds"),
                rows,
                RunResult.GSON.fromJson(last.get(FIRST_ROUNDS), FirstRounds.class),
                null,
                data.length == 1 ? "" : data[1]);
    }

    /** The key under which a run is published, from one that leaves out the contents of its data. */
    public static StoredKey key(StoredKey withoutData) {
        return withoutData.map(name -> name.substring(0, KEY));
    }

    /** The key of a run that this text identifies. */
    public static String key(String text) {
        return StoredKey.hash(text).substring(0, KEY);
    }

    public boolean isEmpty() {
        return runs.isEmpty();
    }

    /**
     * A run with these of its measurements. If these files have it under an old name that is as good as its key, it
     * keeps that name, and so replaces its line.
     */
    public Entry entry(String name, StoredKey key, String data, String copy, RunResult run, List<Measurement> rows) {
        String stored = oldName(key)
                .filter(OldKeys.Found::exact)
                .map(OldKeys.Found::name)
                .orElse(key.name());
        return new Entry(name, stored, data, run.revision(), run.seconds(), rows, run.first(), key.obstacle(), copy);
    }

    private Optional<OldKeys.Found> oldName(StoredKey key) {
        return runs.containsKey(key.name()) ? Optional.empty() : oldKeys.find(key);
    }

    /** The entries under a key, or else under an old name of it. */
    public Stream<Entry> find(StoredKey key) {
        return runs.getOrDefault(oldName(key).map(OldKeys.Found::name).orElse(key.name()), List.of()).stream();
    }

    /** Why an entry of a key cannot be reused; empty if it can. */
    public Optional<ReuseCheck.Objection> objection(
            ReuseCheck check, ReuseCheck.Repeatable run, StoredKey key, Entry entry) {
        boolean coversLess = oldName(key).filter(OldKeys.Found::coversLess).isPresent();
        return check.objection(run, key.pieces(), coversLess, entry.whole(Subject.NONE));
    }

    /** The entries of the run, those with most measurements first. */
    public Stream<Entry> find(StoredKey key, boolean tunes) {
        return find(key).filter(entry -> entry.tunes() == tunes).sorted(Comparator.comparingInt(entry -> -entry.rows()
                .size()));
    }

    /**
     * Takes the first of a run's entries that is not outdated, and to which a check does not object.
     *
     * @param setup null for a computation that is no experiment
     * @param notes is told why there is none
     * @param recomputed gives what {@code verify} checks of it
     */
    public Optional<Entry> take(
            Stream<Entry> entries,
            Setup setup,
            Function<Entry, Optional<ReuseCheck.Objection>> check,
            Consumer<String> notes,
            Function<Entry, SavedResult> recomputed) {
        List<String> objections = new ArrayList<>();
        for (Entry entry : entries.toList()) {
            // verify recomputes runs itself
            Optional<ReuseCheck.Objection> objection = ReuseCheck.outdated(entry.revision(), setup)
                    .or(() -> Verification.current().isPresent() ? Optional.empty() : check.apply(entry));
            if (objection.isEmpty()) {
                Verification.current()
                        .ifPresent(verification -> verification.offer(entry.key(), recomputed.apply(entry)));
                return Optional.of(entry);
            }
            objections.add(objection.get().note(files.get(entry)));
        }
        objections.stream().limit(1).forEach(notes);
        return Optional.empty();
    }

    /** The name of the file that holds the run. */
    public String fileName(Entry entry) {
        return String.valueOf(files.get(entry).getFileName());
    }

    /** All runs of its files. */
    public Stream<Entry> entries() {
        return runs.values().stream().flatMap(List::stream);
    }

    /** Writes runs to a file. If it is one of those that were read, it also keeps its other runs. */
    public void publish(List<Entry> entries, Path file) {
        Path wanted = file.toAbsolutePath().normalize();
        if (checksums.keySet().stream()
                .anyMatch(read -> read.toAbsolutePath().normalize().equals(wanted)))
            addTo("publish(path)", file, entries);
        else write(entries, file, true);
    }

    /** Writes these runs, and after them those of the file that they do not replace. */
    public static void addTo(String call, Path file, List<Entry> entries) {
        try {
            FileLocks.update(file, () -> merge(file, entries));
        } catch (IOException e) {
            throw new UncheckedIOException(call + " needs a place that can be written, got " + file + ": " + e, e);
        }
    }

    /** A file without a count of its cells gets none, so that its lines stay as they are. */
    private static void merge(Path file, List<Entry> entries) {
        PublishedRuns earlier = new PublishedRuns(Files.exists(file) ? List.of(file) : List.of());
        Stream<Entry> kept = earlier.entries().filter(old -> entries.stream().noneMatch(entry -> entry.replaces(old)));
        write(Stream.concat(entries.stream(), kept).toList(), file, !earlier.uncounted);
    }

    /** Writes the runs, completely or not at all. */
    private static void write(Collection<Entry> entries, Path file, boolean counted) {
        List<String> metrics = entries.stream()
                .flatMap(entry -> entry.rows().stream())
                .flatMap(row -> row.values().keySet().stream())
                .distinct()
                .toList();
        for (String metric : metrics)
            if (COLUMNS.contains(metric) || metric.equals(FIRST_ROUNDS) || metric.equals(CELLS))
                throw new IllegalArgumentException(
                        "publish(path) needs metrics with other names than its columns, got " + Quoted.of(metric));
        StringBuilder text = new StringBuilder();
        try (CSVPrinter csv = new CSVPrinter(
                text, CSVFormat.DEFAULT.builder().setRecordSeparator('\n').get())) {
            List<Object> header = new ArrayList<>(COLUMNS);
            metrics.stream().map(SpreadsheetCsv::escape).forEach(header::add);
            boolean ownCode = entries.stream().anyMatch(entry -> entry.first() != null);
            if (ownCode) header.add(FIRST_ROUNDS);
            if (counted && !entries.isEmpty()) header.add(CELLS);
            csv.printRecord(header);
            long cells = 0;
            int written = 0;
            for (Entry entry : entries) {
                written++;
                for (int row = 0, last = Math.max(0, entry.rows().size() - 1); row <= last; row++) {
                    List<Object> line =
                            row < last ? earlierLine(entry, entry.rows().get(row), metrics) : line(entry, metrics);
                    if (ownCode)
                        line.add(row < last || entry.first() == null ? "" : RunResult.GSON.toJson(entry.first()));
                    cells += filled(line);
                    if (counted) line.add(row == last && written == entries.size() ? Long.toString(cells) : "");
                    csv.printRecord(line);
                }
            }
            WholeFile.write(file, beside -> Files.writeString(beside, text));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "publish(path) needs a place that can be written, got " + file + ": " + e, e);
        }
    }

    private static List<Object> earlierLine(Entry entry, Measurement row, List<String> metrics) {
        List<Object> line = new ArrayList<>(List.of(
                "",
                entry.key(),
                "",
                "",
                "",
                row.round(),
                row.messages(),
                row.bytes(),
                row.time(),
                rounded(row.seconds())));
        for (String metric : metrics) line.add(row.values().containsKey(metric) ? rounded(row.mean(metric)) : "");
        return line;
    }

    private static double rounded(double number) {
        return Double.isFinite(number) ? BigDecimal.valueOf(number).round(CURVE).doubleValue() : number;
    }

    private static List<Object> line(Entry entry, List<String> metrics) {
        Measurement last =
                entry.rows().isEmpty() ? null : entry.rows().get(entry.rows().size() - 1);
        String data = entry.copy().isEmpty() ? entry.data() : entry.data() + COPY + entry.copy();
        List<Object> line =
                new ArrayList<>(List.of(SpreadsheetCsv.escape(entry.name()), entry.key(), data, entry.revision()));
        line.addAll(
                last == null
                        ? List.of("diverged", "", "", "", "")
                        : List.of("", last.round(), last.messages(), last.bytes(), last.time()));
        line.add(Math.round(entry.seconds() * 100) / 100.0);
        for (String metric : metrics)
            line.add(last != null && last.values().containsKey(metric) ? last.mean(metric) : "");
        return line;
    }
}
