package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ai.djl.nn.Blocks;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.KlAdamLiteral;
import grapevine.algorithms.NonlinearGossip;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.fixtures.TestEngines;
import grapevine.fixtures.TestSize;
import grapevine.graph.ColumnStochasticWeights;
import grapevine.graph.RandomEdges;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code engine("Java")} at the front door. */
class HeapRunTest {
    private static final double[][] CURVATURE = {{1, 2}, {3, 1}, {0.5, 1}, {2, 2}};
    private static final double[][] CENTER = {{1, 0}, {-1, 2}, {3, 3}, {0, -2}};
    private static final Experiment SMALL =
            Experiment.ring(4).task(Quadratic.of(CURVATURE, CENTER)).evaluateEvery(5);

    private static List<Experiment> experiments() {
        return List.of(
                SMALL.gossipSgd(),
                SMALL.algorithm(new GradientTracking()),
                SMALL.algorithm(new QuasiGlobalMomentum()),
                SMALL.algorithm(new PushSum()).mixing(new ColumnStochasticWeights()),
                SMALL.euclideanAdam(),
                SMALL.klAdam(),
                SMALL.algorithm(new KlAdamLiteral()),
                SMALL.algorithm(new NonlinearGossip(0.75, 0.1)),
                SMALL.graphs(new RandomEdges(0.5))
                        .channel(c -> c.drop(0.1).delay(2))
                        .klAdam(),
                SMALL.gossipUntil(0.01),
                SMALL.localSteps(3).graphs(new RandomEdges(0.5)).gossipSgd());
    }

    @Test
    @Tag("slow")
    void allEnginesAgreeUpToRounding() {
        int rounds = TestSize.LONG ? 30 : 6;
        for (Experiment experiment : experiments())
            try (Run java = experiment.engine("java").run(rounds)) {
                for (String engine : TestEngines.NATIVE)
                    try (Run other = experiment.engine(engine).run(rounds)) {
                        for (int i = 0; i < 4; i++)
                            assertArrayEquals(other.models()[i], java.models()[i], 1e-9, engine + ": " + experiment);
                        assertEquals(
                                other.history().last().bytes(),
                                java.history().last().bytes());
                        assertEquals(other.value("V"), java.value("V"), 1e-9);
                    }
            }
    }

    @Test
    void aSavedRunGoesOnBitForBit(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("run");
        for (Experiment experiment : experiments())
            try (Run whole = experiment.engine("Java").run(9);
                    Run first = experiment.engine("Java").run(4).save(file);
                    Run resumed = experiment.engine("Java").resume(file)) {
                assertArrayEquals(whole.models(), resumed.run(5).models(), experiment.toString());
                assertArrayEquals(whole.models(), first.run(5).models(), experiment.toString());
            }
    }

    @Test
    void theEngineIsPartOfTheSentence() {
        assertEquals(
                "Experiment.ring(4).consensusOnly().gossipSgd().engine(\"PyTorch\")",
                Experiment.ring(4).consensusOnly().engine("pytorch").toString());
    }

    @Test
    void modelsAreRefusedWithTheWayOut() {
        String end = "; choose engine(\"MXNet\") or engine(\"PyTorch\") for models",
                start =
                        "engine(\"Java\") needs task(task) or consensusOnly(), since it has no gradients of models, got ";
        refused(start + "model(\"mlp(64)\")" + end, Experiment.ring(4).engine("Java"));
        refused(
                start + "model(\"softmax\")" + end,
                Experiment.ring(4).engine("Java").model("softmax"));
        refused(
                start + "model(() -> block)" + end,
                Experiment.ring(4).engine("Java").model(() -> Blocks.identityBlock()));
    }

    private static void refused(String message, Experiment experiment) {
        assertEquals(
                message,
                assertThrows(IllegalArgumentException.class, () -> experiment.run(0))
                        .getMessage());
    }
}
