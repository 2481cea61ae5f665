package grapevine.lab.tensorboard;

import static java.nio.file.StandardOpenOption.APPEND;

import grapevine.base.Notice;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.data.io.FileLocks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Appends the measurements of one run to an event file. Each file starts at round 0 and supersedes the earlier ones in its
 * folder, which stay, since TensorBoard may be reading them. The file is closed after each write, so that other machines
 * see it. A writer whose file was superseded continues the newer one, in which each round is written by the copy of the
 * run that reaches it first. An error gives one warning, and never stops the run.
 */
public final class EventWriter {
    private static final String PREFIX = "events.out.tfevents.", DIVERGED = "diverged";
    private static final Pattern NAME = Pattern.compile(Pattern.quote(PREFIX) + "\\d{10}\\.grapevine\\.\\d+");

    private final RunFolder folder;
    private Path place; // where the folder is; null: not yet known
    private List<Measurement> rows = List.of();
    private Path file; // null: none yet
    private long size; // how much of the file is known
    private int lastStep; // in that part; -1: none
    private boolean complete; // whether another copy of the run has ended the file
    private Measurement previous; // the last row at the time of the last write; null: none
    private int round;
    private boolean warned;

    /** Without a folder, it writes nothing. */
    public EventWriter(RunFolder folder) {
        this.folder = folder;
    }

    /** Writes the measurements that are new after this round. */
    public void update(int round, History history) {
        boolean more = history.rows().size() > rows.size()
                || (!rows.isEmpty()
                        && history.last().round() > rows.get(rows.size() - 1).round());
        this.round = round;
        rows = history.rows();
        if (more) write(false, false);
    }

    /** Marks the round after the last one. */
    public void diverged() {
        write(true, false);
    }

    /** Ends a run of a sweep, which has no history if it diverged. */
    public void finish(History history) {
        if (history != null) rows = history.rows();
        write(history == null, true);
    }

    /** Writes a run of a sweep that has ended, here or elsewhere, unless its folder has all of it. */
    public void finishIfMissing(History history) {
        attempt(() -> {
            if (newest().filter(EventWriter::isComplete).isEmpty()) finish(history);
        });
    }

    private void write(boolean diverged, boolean stops) {
        attempt(() -> FileLocks.update(place.resolve("events"), () -> append(diverged, stops)));
    }

    private void attempt(FileLocks.Work work) {
        if (folder == null) return;
        try {
            if (place == null) place = folder.locate();
            work.run();
        } catch (IOException e) {
            if (warned || FileLocks.isInterruptedWait(e)) return; // the next write catches up
            Notice.EVENTS_NOT_WRITTEN.print(
                    "warning: " + RunFolder.UNWRITABLE + Objects.requireNonNullElse(place, folder.path()) + ": " + e
                            + "; the run goes on, and tries again at each measurement.");
            warned = true;
        }
    }

    private void append(boolean diverged, boolean stops) throws IOException {
        Optional<Path> newest = newest();
        if (file == null || newest.isEmpty() || !follow(newest.get())) create(newest);
        if (complete) return;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (size == 0) writeHeader(out);
        writeRows(out);
        if (diverged && lastStep <= round) out.write(Events.scalars(now(), round + 1, Map.of(DIVERGED, 1.0)));
        if (stops) out.write(Events.stop());
        Files.write(file, out.toByteArray(), APPEND);
        size += out.size();
        lastStep = Math.max(lastStep, Events.lastStep(out.toByteArray()).orElseThrow());
        if (!rows.isEmpty()) previous = rows.get(rows.size() - 1);
    }

    /** Reads what other copies of the run have written since the last time; false if the file cannot be continued. */
    private boolean follow(Path newest) throws IOException {
        if (newest.compareTo(file) < 0) return false;
        if (!newest.equals(file)) turnTo(newest);
        long length = Files.size(file);
        if (length <= size) return length == size;
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(size);
            byte[] added = in.readAllBytes();
            OptionalInt step = Events.lastStep(added);
            if (step.isEmpty()) return false;
            size += added.length;
            lastStep = Math.max(lastStep, step.getAsInt());
            complete = isComplete(file);
            return true;
        }
    }

    private void turnTo(Path other) {
        file = other;
        size = 0;
        lastStep = -1;
        complete = false;
    }

    /** Readers take files in the order of their names, so the new name is the last even if clocks differ. */
    private void create(Optional<Path> newest) throws IOException {
        long last = newest.map(path -> path.getFileName().toString())
                .map(name -> Long.parseLong(name.substring(PREFIX.length(), PREFIX.length() + 10)))
                .orElse(0L);
        String name = String.format(
                Locale.ROOT,
                "%s%010d.grapevine.%d",
                PREFIX,
                Math.max((long) now(), last + 1),
                ProcessHandle.current().pid());
        turnTo(Files.createFile(Files.createDirectories(place).resolve(name)));
    }

    private void writeHeader(OutputStream out) throws IOException {
        out.write(Events.version(now()));
        out.write(Events.start(now()));
        out.write(Events.factors(now(), folder.columns()));
    }

    /** The last row that was written may have gained scores on the whole test set. */
    private void writeRows(OutputStream out) throws IOException {
        int first = rows.size();
        while (first > 0 && rows.get(first - 1).round() >= lastStep) first--;
        for (Measurement row : rows.subList(first, rows.size())) {
            Map<String, Double> values = scalars(row);
            if (row.round() == lastStep)
                values.keySet()
                        .removeAll(scalars(previous != null && previous.round() == lastStep ? previous : row)
                                .keySet());
            double age = rows.get(rows.size() - 1).seconds() - row.seconds();
            if (!values.isEmpty()) out.write(Events.scalars(now() - (age > 0 ? age : 0), row.round(), values));
        }
    }

    private static Map<String, Double> scalars(Measurement row) {
        Map<String, Double> values = new LinkedHashMap<>();
        row.values().forEach((metric, clients) -> {
            values.put(metric, row.mean(metric));
            if (clients.length < 2) return;
            values.putIfAbsent(metric + "_min", row.min(metric));
            values.putIfAbsent(metric + "_max", row.max(metric));
        });
        for (String axis : List.of("bytes", "messages", "time", "seconds")) values.put("cost/" + axis, row.on(axis));
        values.putIfAbsent(DIVERGED, 0.0);
        return values;
    }

    private Optional<Path> newest() throws IOException {
        if (!Files.isDirectory(place)) return Optional.empty();
        try (Stream<Path> files = Files.list(place)) {
            return files.filter(
                            one -> NAME.matcher(one.getFileName().toString()).matches())
                    .max(Comparator.naturalOrder());
        }
    }

    private static boolean isComplete(Path file) {
        byte[] stop = Events.stop();
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Files.size(file) - stop.length);
            return Arrays.equals(stop, in.readAllBytes());
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static double now() {
        return System.currentTimeMillis() / 1e3;
    }
}
