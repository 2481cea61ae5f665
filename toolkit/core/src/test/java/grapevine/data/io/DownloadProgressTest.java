package grapevine.data.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time left of a download, and the choice of a source by it. */
class DownloadProgressTest {
    private static final long SECOND = 1_000_000_000, MB = 1_000_000;

    private final DownloadProgress progress = new DownloadProgress("a.gz", TimeBudget.USUAL);

    @Test
    void theTimeLeftFollowsFromTheRecentSpeedAndNotFromAnEarlierPart() throws IOException {
        progress.add(0, 49 * MB);
        assertEquals("\ra.gz: 49.0 MB", progress.line());
        progress.total(170 * MB);
        progress.add(10 * SECOND, 50 * MB); // 120 MB at 0.1 MB/s
        assertEquals("\ra.gz: 50.0 MB of 170.0 MB, 20 min left", progress.line());
        progress.requireWithinBudget(0); // it is too early to judge
        progress.add(30 * SECOND, 90 * MB); // 80 MB at 2 MB/s
        assertEquals("\ra.gz: 90.0 MB of 170.0 MB, 40 s left  ", progress.line());
        progress.requireWithinBudget(0);
        progress.add(50 * SECOND, 91 * MB); // 79 MB at 0.05 MB/s
        assertEquals(
                "a server that would take another 26 min",
                assertThrows(IOException.class, () -> progress.requireWithinBudget(0))
                        .getMessage());
    }

    @Test
    void aDownloadThatStartsAgainHasNoNegativeSpeed() {
        progress.total(10 * MB);
        progress.add(0, 5 * MB);
        progress.add(SECOND, MB);
        assertEquals("\ra.gz: 1.0 MB of 10.0 MB", progress.line());
    }

    /** Each source takes so many seconds; with a negative number, it fails after them. */
    @ParameterizedTest
    @CsvSource({
        "9, 1, a",
        "3000, 9, ab",
        "-1, 3000, ab",
        "3000, -1, aba",
        "900, 3000, aba",
        "3000, 900, abb",
        "3000, -900, abba"
    })
    void theFirstFastSourceIsTakenOrElseTheLeastSlowOne(int first, int second, String expected) throws IOException {
        List<String> asked = new ArrayList<>();
        Failover.fetch("Data", TimeBudget.USUAL, List.of(source("a", first, asked), source("b", second, asked)));
        assertEquals(expected, String.join("", asked));
    }

    private static Failover.Fetch source(String name, int seconds, List<String> asked) {
        return budget -> {
            asked.add(name);
            if (Math.abs(seconds) > budget.secondsLeft()) throw new TimeBudget.ExceededException(Math.abs(seconds));
            if (seconds < 0) throw new IOException("no file");
        };
    }
}
