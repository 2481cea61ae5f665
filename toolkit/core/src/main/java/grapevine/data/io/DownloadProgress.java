package grapevine.data.io;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Estimates the time left of a download from its recent speed, and words its line of progress. */
final class DownloadProgress {
    private static final double MEGABYTE = 1e6, NANOS_PER_SECOND = 1e9;

    private record Sample(long nanos, long bytes) {}

    private final String file;
    private final TimeBudget budget;
    private final List<Sample> samples = new ArrayList<>();
    private volatile long total = -1;
    private int width;

    /** The progress of a file, whose speed is averaged over the budget's window. */
    DownloadProgress(String file, TimeBudget budget) {
        this.file = file;
        this.budget = budget;
    }

    /** Sets the size of the whole file, or -1 if the server does not state it. Any thread may call this. */
    void total(long bytes) {
        total = bytes;
    }

    /** Records the size of the partial file at a time. If it has shrunk, the measurement starts again. */
    void add(long nanos, long bytes) {
        if (!samples.isEmpty() && bytes < last().bytes()) samples.clear();
        samples.add(new Sample(nanos, bytes));
        while (samples.size() > 2 && isAWindowOld(samples.get(1))) samples.remove(0);
    }

    private Sample last() {
        return samples.get(samples.size() - 1);
    }

    private boolean isAWindowOld(Sample sample) {
        return last().nanos() - sample.nanos() >= budget.window().toNanos();
    }

    /** Throws if too much time is left. The assumed total serves if the real one is unknown. */
    void requireWithinBudget(long assumedTotal) throws TimeBudget.ExceededException {
        double left = secondsLeft(assumedTotal);
        if (isAWindowOld(samples.get(0)) && left > budget.secondsLeft()) throw new TimeBudget.ExceededException(left);
    }

    private double secondsLeft(long assumedTotal) {
        Sample first = samples.get(0), last = last();
        if (last.bytes() == first.bytes()) return Double.POSITIVE_INFINITY;
        double missing = (double) Math.max(0, (total < 0 ? assumedTotal : total) - last.bytes());
        return missing
                / (double) (last.bytes() - first.bytes())
                * ((double) (last.nanos() - first.nanos()) / NANOS_PER_SECOND);
    }

    /** A line that replaces the previous one. The notebook runner's {@code download_time.py} reads its beginning. */
    String line() {
        String text = megabytes(last().bytes());
        if (total < 0) return replacing(text);
        double left = secondsLeft(total);
        return replacing(text + " of " + megabytes(total) + (Double.isFinite(left) ? ", " + time(left) + " left" : ""));
    }

    /** The last line, for a complete file of this size. */
    String finalLine(long bytes) {
        return replacing(megabytes(bytes));
    }

    /** Whether a line has been made. */
    boolean isShown() {
        return width > 0;
    }

    private String replacing(String text) {
        width = Math.max(width, text.length());
        return "\r" + file + ": " + text + " ".repeat(width - text.length());
    }

    private static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f MB", (double) bytes / MEGABYTE);
    }

    /** A rough time, such as "40 s", "57 min" or "3 h". */
    static String time(double seconds) {
        if (seconds < 100) return Math.round(seconds) + " s";
        return seconds < 7200 ? Math.round(seconds / 60) + " min" : Math.round(seconds / 3600) + " h";
    }
}
