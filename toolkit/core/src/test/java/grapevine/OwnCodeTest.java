package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.base.files.UserCache;
import grapevine.fixtures.NotebookCells;
import grapevine.lab.code.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs of an algorithm from a cell are saved under its code. Pictures need the real kernel, see lab_commands.py. */
@Tag("slow")
class OwnCodeTest {
    private static final String PULL = "double pull(double eta) { return eta * FACTOR[0]; }\n";
    private static final String MINE =
            """
            record Mine(double learningRate) implements Algorithm<GossipSgd.State> {
                public GossipSgd.State init(NDArray X0) { return new GossipSgd.State(X0); }
                public GossipSgd.State step(GossipSgd.State state, Round round) {
                    NDArray X = state.models();
                    return new GossipSgd.State(round.mix(X.sub(round.gradients(X).mul(pull(learningRate)))));
                }
            }
            """;
    private static final String HELPERS =
            """
            var bowls = Experiment.ring(3).task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{0}, {1}, {2}}));
            Sweep sweep(Algorithm<?> own) { return Sweep.of(bowls).algorithm("mine", e -> e.algorithm(own)).seeds(0); }
            void computed(int runs, Results results) { org.junit.jupiter.api.Assertions.assertEquals(runs, results.computed()); }
            void computes(int runs, Algorithm<?> own) { computed(runs, sweep(own).saveTo(folder.resolve("runs.json")).run(3)); }
            """;

    @TempDir
    Path folder;

    private NotebookCells session(String first) throws IOException {
        NotebookCells cells = new NotebookCells();
        cells.run("var folder = " + Text.of(folder) + ";\n" + first + HELPERS);
        return cells;
    }

    @Test
    void anEditRecomputesAndARestartDoesNot() throws IOException {
        try (NotebookCells cells = session("double[] FACTOR = {1};\n" + PULL + MINE)) {
            cells.run("computes(1, new Mine(0.1)); computes(0, new Mine(0.1)); computes(1, new Mine(0.2));");
            cells.run("var early = sweep(new Mine(0.1)).run(3); FACTOR[0] = 2; computes(1, new Mine(0.1));");
            cells.run("early.publish(folder.resolve(\"early.csv\"));");
            cells.run("computed(1, sweep(new Mine(0.1)).reuse(folder.resolve(\"early.csv\")).run(3));");
            cells.run("FACTOR[0] = 1;" + PULL.replace("eta * F", "2 * eta * F") + "computes(1, new Mine(0.1));");
            cells.run(PULL + MINE.replace("X.sub(", "X.add(") + "computes(1, new Mine(0.1));");
        }
        String tidied = "// a comment\n\n"
                + MINE.replace("NDArray X =", "NDArray Y =")
                        .replace("(X.", "(Y.")
                        .replace("(X)", "(Y)");
        try (NotebookCells cells = session("int other = 1; double[] FACTOR = {1};\n" + PULL + tidied)) {
            cells.run("computes(0, new Mine(0.1)); computes(0, new Mine(0.2));");
            cells.run("computed(0, sweep(new Mine(0.1)).reuse(folder.resolve(\"early.csv\")).run(3));");
        }
    }

    @Test
    void reproductionsAndClaimsSaveOwnRuns() throws IOException {
        try (NotebookCells cells = session("double[] FACTOR = {1};\n" + PULL + MINE)) {
            cells.run(
                    """
                    var paper = new Reproduction(folder.resolve(folder.getFileName()), Scale.NOTEBOOK);
                    computed(1, paper.run("first", sweep(new Mine(0.1)), 3));
                    computed(0, paper.run("second", sweep(new Mine(0.1)), 3));
                    Claim.that("mine is better").untuned().seeds(0).saveTo(folder.resolve("claim.json"))
                            .system(Contender.of("mine", bowls.algorithm(new Mine(0.3)), 3))
                            .rival(Contender.of("SGD", bowls, 3)).control(Contender.of("slow", bowls.gossipSgd(0.01), 3))
                            .floor(Contender.of("alone", bowls.algorithm(new LocalOnly()), 3)).lowest("error").run();
                    """);
        } finally {
            FileUtils.deleteDirectory(UserCache.folder("reproductions")
                    .resolve(folder.getFileName())
                    .toFile());
        }
        assertTrue(Files.readString(folder.resolve("claim.json")).contains("new Mine(0.3)"));
    }

    @Test
    void aScheduleThatBringsItsOwnWeightsIsSaved() throws IOException {
        String weights =
                """
                record Even() implements Weights {
                    public MixingMatrix on(Topology graph, Supplier<double[]> sizes) { return MixingMatrix.metropolis(graph); }
                }
                record Always() implements GraphSchedule {
                    public Topology at(int t, Topology whole, java.util.random.RandomGenerator random) { return whole; }
                    public Optional<Weights> weights() { return Optional.of(new Even()); }
                }
                """;
        try (NotebookCells cells = session(weights)) {
            String own = "Sweep.of(bowls.graphs(new Always())).algorithm(\"SGD\", e -> e).seeds(0)"
                    + ".saveTo(folder.resolve(\"runs.json\")).run(3)";
            cells.run("computed(1, " + own + "); computed(0, " + own + ".publish(folder.resolve(\"runs.csv\")));");
            cells.run(weights.replace("metropolis", "uniform") + "computed(1, " + own + ");");
        }
    }

    @Test
    void aClaimNoticesEditsOfItsFunctionsAndRefusesEqualTexts() throws IOException {
        try (NotebookCells cells = session("double sign() { return 1; }")) {
            cells.run(
                    """
                    Contender trial(String text, double value) {
                        return Contender.of("trial " + value, text, (p, seed, heldOut) -> new Contender.Outcome(sign() * value, 1000));
                    }
                    Claim claim(Contender system) {
                        return Claim.that("better").untuned().seeds(0, 1).saveTo(folder.resolve("claim.json"))
                                .system(system).rival(trial("b", 2)).control(trial("c", 1.5)).floor(trial("d", 1));
                    }
                    void is(Verdict verdict, Contender system) {
                        org.junit.jupiter.api.Assertions.assertEquals(verdict, claim(system).highest("error").run().verdict());
                    }
                    is(Verdict.HOLDS, trial("a", 3));
                    is(Verdict.DOES_NOT_HOLD, trial("a", 0));
                    is(Verdict.HOLDS, Contender.of("SGD", bowls, 1).measuredBy(run -> 3));
                    is(Verdict.DOES_NOT_HOLD, Contender.of("SGD", bowls, 1).measuredBy(run -> 0));
                    double sign() { return -1; }
                    is(Verdict.DOES_NOT_HOLD, trial("a", 3));
                    org.junit.jupiter.api.Assertions.assertThrows(IllegalArgumentException.class, () -> claim(trial("b", 3)).run());
                    """);
        }
    }

    @Test
    void codeThatReadsAVariableWhichIsNoPlainValueIsNotSaved() throws IOException {
        String pull =
                "var dice = new java.util.Random(); double pull(double eta) { return eta * dice.nextDouble(); }\n";
        try (NotebookCells cells = session(pull + MINE)) {
            List<String> warnings =
                    warningsOf(() -> cells.run("computes(1, new Mine(0.1)); computes(1, new Mine(0.1));"));
            assertEquals(2, warnings.size());
            assertTrue(warnings.get(0)
                    .contains("since its code reads dice, which holds Random, whose state cannot be read"));
        }
    }
}
