package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.AdomPlus;
import grapevine.algorithms.D2;
import grapevine.algorithms.Dadao;
import grapevine.algorithms.Extra;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.algorithms.Scaffold;
import grapevine.attacks.ALittleIsEnough;
import grapevine.channel.Clocks;
import grapevine.data.Digits;
import grapevine.fixtures.StoredFiles;
import grapevine.graph.Topology;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs and pictures of 0.7.0 keep the rules that have been corrected since. */
class StoredRulesTest {
    private static final String FOLDER = "0.7.0/rules";
    private static final Experiment SERVER = Experiment.federated(5, 5)
            .task(Quadratic.of(new double[][] {{1}, {2}, {1}, {3}, {1}}, new double[][] {{10}, {11}, {2}, {13}, {5}}));
    private static final Experiment RING = SERVER.topology(Topology.ring(5)).localSteps(3);

    @TempDir
    Path folder;

    static Stream<Arguments> corrected() {
        return Stream.of(
                Arguments.of("bandwidth", "halfBytesAtServer", SERVER.channel(c -> c.bandwidth(8))),
                Arguments.of("momentum", "momentumInEveryStep", RING.algorithm(new QuasiGlobalMomentum(0.1))),
                Arguments.of("d2", "correctionInEveryStep", RING.algorithm(new D2(0.1))),
                Arguments.of("extra", "correctionInEveryStep", RING.algorithm(new Extra(0.1))),
                Arguments.of("adom", "correctionInEveryStep", RING.algorithm(new AdomPlus(3, 1, 0.4))),
                Arguments.of(
                        "dadao",
                        "absencesByEvent",
                        SERVER.topology(Topology.ring(5))
                                .algorithm(new Dadao(3, 1, Topology.ring(5)))
                                .timing(t -> t.clocks(Clocks.edges(0.1).computing(9)))
                                .availability(a -> a.crash(1, 0, 1))
                                .seed(1)),
                Arguments.of(
                        "attack",
                        "attacksSeeDroppedUploads",
                        SERVER.algorithm(new Scaffold(0.1))
                                .channel(c -> c.drop(0.3))
                                .attack(1, new ALittleIsEnough(1))));
    }

    /** The first client's model and the time. */
    private static double[] end(Run run) {
        try (run) {
            return new double[] {run.models()[0][0], run.history().last().time()};
        }
    }

    @ParameterizedTest
    @MethodSource("corrected")
    void runsAndPicturesKeepTheirRuleAlsoWhenSavedAgain(String name, String rule, Experiment typed) throws IOException {
        double[] noted = StoredFiles.noted(FOLDER, name, double[].class);
        Path old = StoredFiles.file(FOLDER, name + ".run"), again = folder.resolve("again.run");
        assertTrue(StoredFiles.notes(() -> Run.resume(old).close()).contains("legacy(\"" + rule + "\")"));
        try (Run run = Run.resume(old)) {
            assertEquals(typed.legacy(rule).toString(), run.experiment().toString());
            assertArrayEquals(noted, end(run.fork(e -> e.evaluateEvery(1)).run(3)), 1e-12);
            run.run(1).save(again);
        }
        assertArrayEquals(noted, end(Run.resume(again).run(2)), 1e-12);
        assertArrayEquals(noted, end(typed.resume(again).run(2)), 1e-12);
        assertArrayEquals(noted, end(typed.resume(old).run(3)), 1e-12);
        assertArrayEquals(noted, end(typed.legacy(rule).resume(old).run(3)), 1e-12);
        assertArrayEquals(noted, end(Run.from(StoredFiles.file(FOLDER, name + ".svg"))), 1e-12);
    }

    @ParameterizedTest
    @MethodSource("corrected")
    void aNewRunKeepsTodaysRuleWhenSaved(String name, String rule, Experiment typed) throws IOException {
        Path file = folder.resolve("new.run");
        try (Run run = typed.run(3)) {
            run.save(file);
        }
        double[] today = end(typed.run(6));
        assertFalse(Arrays.equals(StoredFiles.noted(FOLDER, name, double[].class), today));
        assertArrayEquals(today, end(Run.resume(file).run(3)));
        assertThrows(IllegalArgumentException.class, () -> typed.legacy(rule).resume(file));
    }

    @Test
    @Tag("slow")
    void aRunKeepsItsTestSampleWithEveryClass() throws IOException {
        Experiment typed = Experiment.complete(2)
                .data(new Digits(20, 50, 0))
                .model("softmax")
                .evaluateOn(12);
        double noted = StoredFiles.noted(FOLDER, "sample", double.class);
        try (Run old = Run.resume(StoredFiles.file(FOLDER, "sample.run")).run(3);
                Run today = typed.run(6)) {
            assertEquals(
                    typed.legacy("everyClassInSample").toString(),
                    old.experiment().toString());
            assertEquals(noted, old.history().last().mean("loss"), 1e-4);
            assertNotEquals(noted, today.history().last().mean("loss"), 1e-3);
        }
    }

    @Test
    void anUnknownRuleIsRefusedWithTheKnownOnes() {
        String message = assertThrows(IllegalArgumentException.class, () -> SERVER.legacy("0.7.0"))
                .getMessage();
        assertTrue(message.matches("legacy\\(rule\\) needs one of halfBytesAtServer, .*, got \"0.7.0\""), message);
    }
}
