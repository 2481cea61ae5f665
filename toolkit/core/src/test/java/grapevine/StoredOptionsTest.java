package grapevine;

import static grapevine.fixtures.StoredFiles.FIFTH_RELEASE;
import static grapevine.fixtures.StoredFiles.FOURTH_RELEASE;
import static grapevine.fixtures.StoredFiles.assertNear;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.later;
import static grapevine.fixtures.StoredFiles.noted;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import grapevine.core.Measurement;
import grapevine.core.Subject;
import grapevine.fixtures.StoredFiles;
import grapevine.fixtures.TestSize;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Stored runs and pictures with faults, compression, sampling, privacy or forks give each client the model of their release. */
class StoredOptionsTest {
    /** Those of 0.4.0 go on with a note: push-sum's mean, and a server's time, defences and dropped uploads were wrong. */
    private static final List<String> CORRECTED =
            List.of("push-sum-split", "server-crash", "server-defence", "server-drops");
    /** 0.4.0 counted a client's data as often as it stepped. Its runs keep their events, but not their models. */
    private static final List<String> REWEIGHTED = List.of("langevin-star-asynchronous", "langevin-unequal-steps");

    static boolean isCorrected(String release, String name) {
        return StoredFiles.isBeforeFifth(release) && CORRECTED.contains(name);
    }

    static boolean isReweighted(String release, String name) {
        return StoredFiles.isBeforeFifth(release) && REWEIGHTED.contains(name);
    }

    private static Stream<Arguments> of(String release, String... names) {
        return Stream.of(names).map(name -> Arguments.of(release, name));
    }

    static Stream<Arguments> groups() {
        return Stream.of(
                        of(
                                FOURTH_RELEASE,
                                "delay",
                                "push-sum",
                                "top-k",
                                "quantized",
                                "choco",
                                "ties",
                                "quantized-parts",
                                "crash",
                                "server",
                                "langevin",
                                "private"),
                        StoredFiles.sinceFifth().stream()
                                .flatMap(release -> of(
                                        release,
                                        "staleness",
                                        "shares",
                                        "legacy",
                                        "corrected",
                                        "server",
                                        "ties",
                                        "langevin",
                                        "private")),
                        StoredFiles.sinceSixth().stream()
                                .flatMap(release -> of(release, "networks", "uploads", "learning")),
                        StoredFiles.sinceSeventh().stream().flatMap(release -> of(release, "stragglers", "rows")))
                .flatMap(groups -> groups);
    }

    static Stream<Arguments> pictures() {
        if (TestSize.LONG) return groups();
        return Stream.concat(
                of(FOURTH_RELEASE, "delay", "choco", "ties", "crash", "langevin"),
                of(FIFTH_RELEASE, "legacy", "corrected"));
    }

    static Stream<Arguments> forks() {
        return StoredFiles.sinceFourth().stream()
                .flatMap(release -> of(release, "fork", "fork-delay", "fork-choco", "fork-private"));
    }

    private static List<String> names(String release, String group) throws IOException {
        return List.of(noted(release, group + ".svg", String[].class));
    }

    @ParameterizedTest
    @MethodSource("groups")
    void runsGoOnAsInTheirRelease(String release, String group) throws IOException {
        assertAll(names(release, group).stream().map(name -> () -> {
            try (Run resumed = Run.resume(file(release, name + ".run"))) {
                assertNoted(release, name, "resumed", resumed.run(6));
            }
        }));
    }

    @ParameterizedTest
    @MethodSource("pictures")
    void aPictureIsRepeatedAsInItsRelease(String release, String group) throws IOException {
        try (Comparison repeated = Comparison.from(file(release, group + ".svg"))) {
            assertEquals(names(release, group), List.copyOf(repeated.runs().keySet()));
            assertAll(names(release, group).stream()
                    .map(name -> () -> assertNoted(
                            release, name, "repeated", repeated.runs().get(name))));
        }
    }

    @ParameterizedTest
    @MethodSource("forks")
    void aForkedRunAndItsPictureKeepTheirChanges(String release, String name) throws IOException {
        List<Subject.Change> changes = List.of(noted(release, name + ".changes", Subject.Change[].class));
        try (Run resumed = Run.resume(file(release, name + ".run"));
                Run repeated = Run.from(file(release, name + ".svg"))) {
            assertNoted(release, name, "resumed", resumed.run(6));
            assertNoted(release, name, "repeated", repeated);
            assertEquals(changes, resumed.history().subject().changes());
            assertEquals(changes, repeated.history().subject().changes());
        }
    }

    private static void assertNoted(String release, String name, String how, Run run) throws IOException {
        if (isCorrected(release, name)) {
            assertEquals(later(release, name).bytes(), run.history().last().bytes(), name);
            if (name.equals("server-crash"))
                assertNear(noted(release, name + ".run", double[][].class), run.models(), name);
            return;
        }
        if (isReweighted(release, name)) {
            assertAll(name + ", " + how, () -> assertSameEvents(release, name, run));
            return;
        }
        assertAll(
                name + ", " + how,
                () -> assertNear(noted(release, name + ".run", double[][].class), run.models(), "models"),
                () -> assertNear(
                        StoredFiles.uncorrected(release, name, later(release, name)),
                        run.history().last()),
                () -> {
                    if (name.startsWith("langevin")) assertDraws(release, name, run.draws());
                });
    }

    private static void assertSameEvents(String release, String name, Run run) throws IOException {
        Measurement expected = later(release, name), last = run.history().last();
        assertEquals(expected.round(), last.round());
        assertEquals(expected.bytes(), last.bytes());
        assertEquals(expected.time(), last.time(), 1e-9);
        assertNotEquals(expected.mean("error"), last.mean("error"), 1e-3);
        assertEquals(noted(release, name + ".draws", double[][][].class).length, run.draws().length);
    }

    private static void assertDraws(String release, String name, double[][][] draws) throws IOException {
        double[][][] expected = noted(release, name + ".draws", double[][][].class);
        assertEquals(expected.length, draws.length, "draws");
        for (int k = 0; k < draws.length; k++) assertNear(expected[k], draws[k], "draws " + k);
    }
}
