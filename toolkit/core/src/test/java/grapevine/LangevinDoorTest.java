package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GossipLangevin;
import grapevine.data.Digits;
import grapevine.metrics.DrawsPredictive;
import grapevine.tasks.GaussianMean;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that sample a posterior, from the front door. */
class LangevinDoorTest {
    private static final Experiment RING = Experiment.ring(3);
    private static final Experiment LEARN =
            RING.data(new Digits(60, 20, 0)).model("softmax").batch(4).engine("PyTorch");

    @Test
    void theCallsAreTold() {
        told("new GossipLangevin()", new GossipLangevin(1e-4));
        told("new GossipLangevin(0.001)", new GossipLangevin(1e-3, 0.5, 0.5, 1));
        told("new GossipLangevin(0.001, 0.3, 0.4, 5)", new GossipLangevin(1e-3, 0.3, 0.4, 5));
        told("new GossipLangevin().steps(1, 2, 3)", new GossipLangevin().steps(1, 2, 3));
        told(
                "new GossipLangevin().priorVariance(Double.POSITIVE_INFINITY)",
                new GossipLangevin().priorVariance(Double.POSITIVE_INFINITY));
        assertEquals(
                "Experiment.ring(3).asynchronous().algorithm(new GossipLangevin().temperature(0.0)).draws(10, 2, 5)",
                RING.asynchronous()
                        .draws(10, 2, 5)
                        .algorithm(new GossipLangevin().temperature(0))
                        .toString());
    }

    private static void told(String algorithm, GossipLangevin chosen) {
        assertEquals(
                "Experiment.ring(3).algorithm(" + algorithm + ")",
                RING.algorithm(chosen).toString());
    }

    @Test
    void whatIsToldMakesTheSame() {
        assertEquals(
                RING.algorithm(
                        new GossipLangevin(1e-3, 0.3, 0.4, 5).steps(1, 2, 3).priorVariance(10)),
                RING.algorithm(
                        new GossipLangevin(1e-3, 0.3, 0.4, 1).priorVariance(10).steps(1, 2, 3)));
        assertEquals(
                new GossipLangevin(0.2, 0.3, 0.4, List.of(1, 2, 3), 10, 0.1),
                RING.algorithm(new GossipLangevin(1e-3, 0.3, 0.4, 5)
                                .steps(1, 2, 3)
                                .priorVariance(10)
                                .temperature(0.1))
                        .learningRate(0.2)
                        .setup()
                        .algorithm());
    }

    @Test
    void aSavedRunGoesOnWithItsMeetingsNoiseAndDraws(@TempDir Path folder) {
        Experiment experiment = LEARN.asynchronous()
                .algorithm(new GossipLangevin(1e-4, 0.3, 0.4, 1)
                        .steps(1, 2, 3)
                        .priorVariance(10)
                        .temperature(0.5))
                .draws(5, 3, 4);
        Path file = folder.resolve("run");
        try (Run run = experiment.run(13).save(file);
                Run resumed = Run.resume(file)) {
            assertEquals(experiment.toString(), resumed.experiment().toString());
            assertArrayEquals(run.draws(), resumed.draws());
            assertEquals(2, resumed.draws().length, "those of the rounds 8 and 11");
            run.run(10);
            resumed.run(10);
            assertArrayEquals(run.models(), resumed.models());
            assertArrayEquals(run.draws(), resumed.draws());
            assertEquals(4, run.draws().length, "those of the rounds 14, 17, 20 and 23; earlier ones are gone");
            assertArrayEquals(run.models(), run.draws()[3]);
            assertEquals(run.history().last().bytes(), resumed.history().last().bytes());
        }
    }

    @Test
    void theFirstDrawIsThatOfTheFirstRoundAfterTheBurnIn() {
        Experiment experiment = LEARN.algorithm(new GossipLangevin());
        try (Run run = experiment.draws(3, 1, 10).run(3);
                Run thinned = experiment.draws(3, 2, 10).run(5)) {
            assertEquals(0, run.draws().length);
            double[][] fourth = run.run(1).models();
            assertEquals(1, run.draws().length);
            assertArrayEquals(fourth, run.draws()[0]);
            double[][] fifth = run.run(1).models();
            assertEquals(1, thinned.draws().length);
            assertArrayEquals(fifth, thinned.draws()[0]);
        }
        try (Run run = experiment.draws(0, 1, 2).run(1)) {
            assertArrayEquals(run.models(), run.draws()[0], "without a burn-in the first round is kept");
        }
    }

    @Test
    void aRunThatKeepsNoDrawsHasNone() {
        try (Run run = LEARN.algorithm(new GossipLangevin()).run(2)) {
            assertEquals(0, run.draws().length);
        }
    }

    @Test
    void aMessageIsTheModelAndTheNumberOfMeetings() {
        try (Run run = Experiment.ring(4)
                .task(GaussianMean.random(4, 3, 1, 0, 0).replicas(7))
                .algorithm(new GossipLangevin().steps(3))
                .asynchronous()
                .run(5)) {
            assertEquals(10, run.history().last().messages());
            assertEquals(10 * (7 + 1) * 8, run.history().last().bytes());
        }
    }

    @Test
    void ratesAreTunedAsThoseOfOthers() {
        // without noise the rate that comes nearest to the summit in ten rounds is 0.5 / L; 3 / L diverges
        double precision = 15;
        GaussianMean task = GaussianMean.random(3, 5, 1, 0, 1).startVariance(4);
        Results results = Sweep.of(RING.task(task).batch(5))
                .algorithm(
                        "Langevin",
                        e -> e.algorithm(new GossipLangevin().temperature(0).priorVariance(Double.POSITIVE_INFINITY)))
                .rates(0.01 / precision, 0.5 / precision, 3e3 / precision)
                .seeds(0)
                .run(10);
        assertEquals(0.5 / precision, results.rate("", "Langevin"), 1e-15);
        assertEquals("[Langevin]", results.table().columnNames().toString());
    }

    @Test
    void otherEnginesAndCentralizedRunsSampleToo() {
        try (Run run = LEARN.algorithm(new GossipLangevin(1e-5).steps(2))
                .centralized()
                .draws(1, 1, 9)
                .run(4)) {
            assertEquals(3, run.draws().length);
            assertEquals(1, run.models().length);
            assertTrue(Arrays.stream(run.models()[0]).allMatch(Double::isFinite));
        }
        try (Run warm = LEARN.algorithm(new GossipLangevin(1e-5)).seed(1).run(2);
                Run cold = LEARN.algorithm(new GossipLangevin(1e-5).temperature(0))
                        .seed(1)
                        .run(2)) {
            assertFalse(Arrays.equals(warm.models()[0], cold.models()[0]));
        }
    }

    @Test
    void whatDoesNotFitIsRefusedAtTheCall() {
        refused(
                "GossipLangevin(learningRate) needs learningRate > 0, got 0.0",
                () -> RING.algorithm(new GossipLangevin(0)));
        refused(
                "GossipLangevin(learningRate) needs learningRate > 0, got -1.0",
                () -> RING.algorithm(new GossipLangevin()).learningRate(-1));
        refused("GossipLangevin(...) needs steps >= 1, got 0", () -> RING.algorithm(new GossipLangevin().steps(0)));
        refused(
                "GossipLangevin(...) needs priorVariance > 0, got 0.0",
                () -> RING.algorithm(new GossipLangevin().priorVariance(0)));
        refused(
                "GossipLangevin(...) needs a finite temperature >= 0, got NaN",
                () -> RING.algorithm(new GossipLangevin().temperature(Double.NaN)));
        refused("draws(burnIn, every, most) needs burnIn >= 0, got -1", () -> RING.draws(-1, 1, 1));
        refused("draws(burnIn, every, most) needs every >= 1, got 0", () -> RING.draws(0, 0, 1));
        refused("draws(burnIn, every, most) needs most >= 1, got 0", () -> RING.draws(0, 1, 0));
        refused(
                "GossipLangevin(...) needs one number of steps or one for each of 3 clients, got [1, 2]",
                () -> LEARN.algorithm(new GossipLangevin().steps(1, 2)).run(0));
        refused(
                "DrawsPredictive needs a run that keeps draws, got none; call draws(burnIn, every, most)",
                () -> LEARN.algorithm(new GossipLangevin())
                        .metric(new DrawsPredictive())
                        .run(0));
        GaussianMean task = GaussianMean.of(new double[][] {{1}, {2}, {3}}, 1);
        refused("DrawsPredictive needs a task with classes, got " + task + "; choose data(\"digits\")", () -> RING.task(
                        task)
                .algorithm(new GossipLangevin())
                .draws(0, 1, 1)
                .metric(new DrawsPredictive())
                .run(0));
    }
}
