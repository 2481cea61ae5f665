package grapevine.data.io;

import java.io.IOException;
import java.time.Duration;

/**
 * When a download is so slow that another source should be tried.
 *
 * @param window the time over which the speed is measured; no download is judged sooner
 * @param secondsLeft the longest estimate of the remaining time with which it goes on
 */
public record TimeBudget(Duration window, double secondsLeft) {
    /** The budget of a download that has an alternative. */
    public static final TimeBudget USUAL = new TimeBudget(Duration.ofSeconds(15), 300);

    /** The budget of a download that goes on as long as data arrive. */
    public static final TimeBudget UNLIMITED = new TimeBudget(USUAL.window(), Double.POSITIVE_INFINITY);

    /** A download was stopped because it is slow. Its partial file is kept. */
    public static final class ExceededException extends IOException {
        private static final long serialVersionUID = 1;
        final double secondsLeft;

        ExceededException(double secondsLeft) {
            super(
                    Double.isFinite(secondsLeft)
                            ? "a server that would take another " + DownloadProgress.time(secondsLeft)
                            : "a server that sends nothing");
            this.secondsLeft = secondsLeft;
        }
    }
}
