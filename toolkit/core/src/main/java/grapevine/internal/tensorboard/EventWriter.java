package grapevine.internal.tensorboard;

import static java.nio.file.StandardOpenOption.APPEND;

import grapevine.core.History;
import grapevine.core.Measurement;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Appends the measurements of one run to an event file. Each file starts at round 0 and supersedes the earlier ones in its
 * folder, which stay, since TensorBoard may be reading them. The file is closed after each write, so that other machines
 * see it. An error gives one warning, and never stops the run.
 */
public final class EventWriter {
    private static final String PREFIX = "events.out.tfevents.", DIVERGED = "diverged";
    private static final Pattern NAME = Pattern.compile(Pattern.quote(PREFIX) + "\\d{10}\\.grapevine\\.\\d+");

    private final RunFolder folder;
    private List<Measurement> rows = List.of();
    private Path file; // null: none yet
    private long size; // of the file after the last write that succeeded
    private Measurement written; // the last in the file; null: none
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
        if (more) write();
    }

    /** Marks the round after the last one. */
    public void diverged() {
        write(divergence());
    }

    /** Ends a run of a sweep, which has no history if it diverged. */
    public void finish(History history) {
        if (history != null) rows = history.rows();
        write(history == null ? divergence() : new byte[0], Events.stop());
    }

    /** Writes a run of a sweep that has ended, here or elsewhere, unless its folder has all of it. */
    public void finishIfMissing(History history) {
        if (folder != null && newest().filter(EventWriter::isComplete).isEmpty()) finish(history);
    }

    private byte[] divergence() {
        return Events.scalars(now(), round + 1, Map.of(DIVERGED, 1.0));
    }

    private void write(byte[]... ending) {
        if (folder == null) return;
        try {
            Optional<Path> newest = newest();
            if (newest.isEmpty() || !newest.get().equals(file) || Files.size(file) != size) create(newest);
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file, APPEND))) {
                if (size == 0) writeHeader(out);
                writeRows(out);
                for (byte[] event : ending) out.write(event);
            }
            size = Files.size(file);
            if (!rows.isEmpty()) written = rows.get(rows.size() - 1);
        } catch (IOException e) {
            if (!warned)
                System.err.println("warning: " + RunFolder.UNWRITABLE + folder.path() + ": " + e
                        + "; the run goes on, and tries again at each measurement.");
            warned = true;
        }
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
        file = Files.createFile(Files.createDirectories(folder.path()).resolve(name));
        size = 0;
        written = null;
    }

    private void writeHeader(OutputStream out) throws IOException {
        out.write(Events.version(now()));
        out.write(Events.start(now()));
        out.write(Events.factors(now(), folder.factors()));
    }

    /** The last row that was written may have gained scores on the whole test set. */
    private void writeRows(OutputStream out) throws IOException {
        int first = rows.size();
        while (first > 0 && (written == null || rows.get(first - 1).round() >= written.round())) first--;
        for (Measurement row : rows.subList(first, rows.size())) {
            Map<String, Double> values = scalars(row);
            if (written != null && row.round() == written.round())
                values.keySet().removeAll(scalars(written).keySet());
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

    private Optional<Path> newest() {
        return Stream.ofNullable(folder.path().toFile().list())
                .flatMap(Arrays::stream)
                .filter(NAME.asMatchPredicate())
                .max(Comparator.naturalOrder())
                .map(folder.path()::resolve);
    }

    private static boolean isComplete(Path file) {
        byte[] stop = Events.stop(), end = new byte[stop.length];
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(in.length() - end.length);
            in.readFully(end);
            return Arrays.equals(stop, end);
        } catch (IOException shortOrUnreadable) {
            return false;
        }
    }

    private static double now() {
        return System.currentTimeMillis() / 1e3;
    }
}
