package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests of all modules set no limits on wall time, which a busy machine would exceed. */
class WallTimeTest {
    private static final Pattern WALL_TIME = Pattern.compile(String.join(
            "|",
            "@(?:[\\w.]+\\.)?Timeout\\b",
            "assertTimeout",
            "orTimeout\\(",
            "setSoTimeout\\(",
            "nanoTime\\b",
            "currentTimeMillis\\b",
            "Instant(?:\\.|::)now",
            "\\.join\\([1-9][\\d_]{2,}L?\\)",
            "\\.(?:get|await\\w*|waitFor|poll|offer|try\\w+)\\((?!Long\\.MAX_VALUE)[^;]{0,80}?"
                    + "(?:SECONDS|MINUTES|HOURS|Duration\\.of)"));

    /** How often a file may use wall time. No fast test fails if the time that these read is long. */
    private static final Map<String, Integer> ALLOWED = Map.ofEntries(
            // They let some time pass.
            Map.entry("InterruptTest", 2),
            Map.entry("LiveTest", 3),
            Map.entry("ProgressLineTest", 3),
            Map.entry("Relay", 3),
            Map.entry("VerificationTest", 2),
            // They assert that some time has passed.
            Map.entry("MagicsTest", 2),
            Map.entry("NeighbourhoodTest", 2),
            // They report times.
            Map.entry("ClaimRecords", 2),
            Map.entry("MetaInfTimings", 2),
            // A slow test, which names each of its calls that does not end.
            Map.entry("HostileInputTest", 1));

    @Test
    void noTestHasALimitOnWallTime() throws IOException {
        Map<String, List<String>> found = new TreeMap<>();
        List<Path> sources = testSources();
        for (Path file : sources) {
            String name = file.getFileName().toString().replace(".java", "");
            List<String> uses = uses(Files.readString(file));
            if (!name.equals("WallTimeTest") && uses.size() != ALLOWED.getOrDefault(name, 0)) found.put(name, uses);
        }
        assertEquals(
                Map.of(),
                found,
                "wait for a condition without a limit, count work, or use ProcessorTimeLimit or a fake clock;"
                        + " ALLOWED counts the uses that load cannot fail");
        assertTrue(
                sources.stream().anyMatch(file -> file.endsWith("StringChoicesTest.java")), "other modules are read");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@Timeout(60)",
                "assertTimeoutPreemptively(limit, work);",
                "long begun = System.nanoTime();",
                "process.waitFor(\n2, TimeUnit.MINUTES);",
                "future.get(limit(), MILLISECONDS);",
                "thread.join(5_000);"
            })
    void aLimitIsRecognised(String code) {
        assertFalse(uses(code).isEmpty());
    }

    private static List<String> uses(String code) {
        return WALL_TIME.matcher(code).results().map(MatchResult::group).toList();
    }

    private static List<Path> testSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.list(Path.of(".."))) {
            for (Path folder : modules.map(module -> module.resolve("src/test/java"))
                    .filter(Files::isDirectory)
                    .toList())
                try (Stream<Path> files = Files.walk(folder)) {
                    files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
                }
        }
        return sources;
    }
}
