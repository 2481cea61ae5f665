package grapevine;

import static grapevine.fixtures.StoredFiles.FOURTH_RELEASE;
import static grapevine.fixtures.StoredFiles.assertNear;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.later;
import static grapevine.fixtures.StoredFiles.noted;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.Measurement;
import grapevine.core.Subject;
import grapevine.fixtures.StoredFiles;
import grapevine.fixtures.TestSize;
import grapevine.internal.stored.Corrections;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored runs and pictures with faults, compression, sampling, privacy or forks give each client the model of their release. */
class StoredOptionsTest {
    /** These go on with a note: push-sum's mean, and a server's time, defences and dropped uploads were wrong. */
    static final List<String> CORRECTED = List.of("push-sum-split", "server-crash", "server-defence", "server-drops");
    /** Their release counted a client's data as often as it stepped. They keep their events, but not their models. */
    static final List<String> REWEIGHTED = List.of("langevin-star-asynchronous", "langevin-unequal-steps");

    static List<String> groups() {
        return List.of(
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
                "private");
    }

    static List<String> pictures() {
        return TestSize.LONG ? groups() : List.of("delay", "choco", "ties", "crash", "langevin");
    }

    private static List<String> names(String group) throws IOException {
        return List.of(noted(FOURTH_RELEASE, group + ".svg", String[].class));
    }

    @ParameterizedTest
    @MethodSource("groups")
    void runsGoOnAsInTheirRelease(String group) throws IOException {
        assertAll(names(group).stream().map(name -> () -> {
            try (Run resumed = Run.resume(file(FOURTH_RELEASE, name + ".run"))) {
                assertNoted(name, "resumed", resumed.run(6));
            }
        }));
    }

    @ParameterizedTest
    @MethodSource("pictures")
    void aPictureIsRepeatedAsInItsRelease(String group) throws IOException {
        try (Comparison repeated = Comparison.from(file(FOURTH_RELEASE, group + ".svg"))) {
            assertEquals(names(group), List.copyOf(repeated.runs().keySet()));
            assertAll(names(group).stream()
                    .map(name ->
                            () -> assertNoted(name, "repeated", repeated.runs().get(name))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"fork", "fork-delay", "fork-choco", "fork-private"})
    void aForkedRunAndItsPictureKeepTheirChanges(String name) throws IOException {
        List<Subject.Change> changes = List.of(noted(FOURTH_RELEASE, name + ".changes", Subject.Change[].class));
        try (Run resumed = Run.resume(file(FOURTH_RELEASE, name + ".run"));
                Run repeated = Run.from(file(FOURTH_RELEASE, name + ".svg"))) {
            assertNoted(name, "resumed", resumed.run(6));
            assertNoted(name, "repeated", repeated);
            assertEquals(changes, resumed.history().subject().changes());
            assertEquals(changes, repeated.history().subject().changes());
        }
    }

    private static void assertNoted(String name, String how, Run run) throws IOException {
        if (CORRECTED.contains(name)) {
            assertEquals(
                    later(FOURTH_RELEASE, name).bytes(), run.history().last().bytes(), name);
            assertTrue(
                    Corrections.ofFurtherRounds(2, run.experiment().toString()).isPresent(), name);
            if (name.equals("server-crash"))
                assertNear(noted(FOURTH_RELEASE, name + ".run", double[][].class), run.models(), name);
            return;
        }
        if (REWEIGHTED.contains(name)) {
            assertAll(name + ", " + how, () -> assertSameEvents(name, run));
            return;
        }
        assertAll(
                name + ", " + how,
                () -> assertNear(noted(FOURTH_RELEASE, name + ".run", double[][].class), run.models(), "models"),
                () -> assertNear(
                        StoredFiles.uncorrected(name, later(FOURTH_RELEASE, name)),
                        run.history().last()),
                () -> {
                    if (name.startsWith("langevin")) assertDraws(name, run.draws());
                });
    }

    private static void assertSameEvents(String name, Run run) throws IOException {
        Measurement expected = later(FOURTH_RELEASE, name), last = run.history().last();
        assertEquals(expected.round(), last.round());
        assertEquals(expected.bytes(), last.bytes());
        assertEquals(expected.time(), last.time(), 1e-9);
        assertNotEquals(expected.mean("error"), last.mean("error"), 1e-3);
        assertEquals(noted(FOURTH_RELEASE, name + ".draws", double[][][].class).length, run.draws().length);
    }

    private static void assertDraws(String name, double[][][] draws) throws IOException {
        double[][][] expected = noted(FOURTH_RELEASE, name + ".draws", double[][][].class);
        assertEquals(expected.length, draws.length, "draws");
        for (int k = 0; k < draws.length; k++) assertNear(expected[k], draws[k], "draws " + k);
    }
}
