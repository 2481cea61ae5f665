package grapevine.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Timer;
import java.util.TimerTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The peak memory of a process and its descendants, of which shared pages count once. Linux alone reports it. */
final class ProcessTreeMemory implements AutoCloseable {
    private static final long PERIOD = 2000; // milliseconds; each look takes some of the processes' time
    private static final Pattern SHARE = Pattern.compile("(?m)^Pss:\\s+(\\d+) kB");
    private static final double KIB = 1024;

    private final Timer timer = new Timer("memory", true);
    private long peak; // KiB

    ProcessTreeMemory(ProcessHandle root) {
        TimerTask look = new TimerTask() {
            @Override
            public void run() {
                look(root);
            }
        };
        timer.schedule(look, PERIOD, PERIOD);
    }

    private synchronized void look(ProcessHandle root) {
        long sum = Stream.concat(Stream.of(root), root.descendants())
                .mapToLong(ProcessTreeMemory::kibibytes)
                .sum();
        peak = Math.max(peak, sum);
    }

    private static long kibibytes(ProcessHandle process) {
        try {
            Matcher found =
                    SHARE.matcher(Files.readString(Path.of("/proc", String.valueOf(process.pid()), "smaps_rollup")));
            return found.find() ? Long.parseLong(found.group(1)) : 0;
        } catch (IOException endedOrNoLinux) {
            return 0;
        }
    }

    /** The peak since the last call, in MiB; NaN if none was seen. */
    synchronized double takePeak() {
        long most = peak;
        peak = 0;
        return most == 0 ? Double.NaN : (double) most / KIB;
    }

    @Override
    public void close() {
        timer.cancel();
    }
}
