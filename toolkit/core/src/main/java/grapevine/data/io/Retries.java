package grapevine.data.io;

import grapevine.base.Notice;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How often a request is repeated, and after what pause.
 *
 * <p>After the HTTP status 408, 429 or 5xx, a download is tried four times in all. It waits as long as {@code
 * Retry-After} asks, up to a minute. If the Hugging Face Hub asks for a longer pause, the error says when to try again.
 */
public final class Retries {
    /** The most attempts without progress. */
    public static final int ATTEMPTS = 4;

    /** The usual pause before the second attempt; each further one waits twice as long. */
    public static final Duration PAUSE = Duration.ofMillis(500);

    private static final Duration LONGEST = Duration.ofSeconds(60); // that a server may ask for
    private static final int REQUEST_TIMEOUT = 408, TOO_MANY_REQUESTS = 429, SERVER_ERRORS = 500;
    private static final Pattern RESET = Pattern.compile("\\br=0\\s*;\\s*t=(\\d{1,18})\\b"); // in RateLimit

    private static volatile Duration firstPause = PAUSE;

    private Retries() {}

    /** The pause before the second attempt: {@link #PAUSE}, unless a test has set another. */
    public static Duration firstPause() {
        return firstPause;
    }

    /** For tests, whose servers need no time to recover. A pause that a server asks for is still kept. */
    public static void setFirstPause(Duration pause) {
        firstPause = pause;
    }

    /** An answer that says to come back later. */
    public static final class ServerBusy extends IOException {
        private static final long serialVersionUID = 1;
        private final Duration asked;

        private ServerBusy(int status, Duration asked) {
            super("HTTP status " + status + "; try again "
                    + (asked.isZero() ? "later" : "in " + asked.toSeconds() + " s"));
            this.asked = asked;
        }
    }

    /** Throws if the server is overloaded or failing. */
    static void requireReady(HttpResponse<?> answer) throws ServerBusy {
        int status = answer.statusCode();
        if (status == REQUEST_TIMEOUT || status == TOO_MANY_REQUESTS || status >= SERVER_ERRORS)
            throw new ServerBusy(status, asked(answer.headers()));
    }

    /** The pause that the headers ask for; zero if they name none. */
    private static Duration asked(HttpHeaders headers) {
        String after = headers.firstValue("Retry-After").orElse("").strip();
        if (after.matches("\\d{1,18}")) return Duration.ofSeconds(Long.parseLong(after));
        Optional<ZonedDateTime> then = date(after);
        if (then.isPresent()) {
            ZonedDateTime now = headers.firstValue("Date")
                    .flatMap(Retries::date)
                    .orElseGet(() -> ZonedDateTime.now(then.get().getZone()));
            return now.isBefore(then.get()) ? Duration.between(now, then.get()) : Duration.ZERO;
        }
        Matcher reset = RESET.matcher(headers.firstValue("RateLimit").orElse(""));
        return Duration.ofSeconds(reset.find() ? Long.parseLong(reset.group(1)) : 0);
    }

    private static Optional<ZonedDateTime> date(String text) {
        try {
            return Optional.of(ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME));
        } catch (DateTimeParseException noDate) {
            return Optional.empty();
        }
    }

    /**
     * Waits for the next attempt, or throws the failure if there is none.
     *
     * @param attempt the one that failed, from 1
     * @param first the pause after the first attempt, unless the server asks for a longer one
     */
    public static void pause(URI address, IOException failure, int attempt, Duration first)
            throws IOException, InterruptedException {
        Duration asked = failure instanceof ServerBusy busy ? busy.asked : Duration.ZERO;
        if (attempt >= ATTEMPTS || asked.compareTo(LONGEST) > 0 || Connections.untrusted(failure)) throw failure;
        if (!asked.isZero())
            Notice.SERVER_BUSY.print(address.getHost() + " is busy; waiting " + asked.toSeconds() + " s, as it asks");
        Thread.sleep(Math.max(asked.toMillis(), first.toMillis() << (attempt - 1)));
    }
}
