package grapevine;

import static grapevine.ExperimentTest.SMALL;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.Dropout;
import cell.Mine;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.KlAdamLiteral;
import grapevine.algorithms.NonlinearGossip;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.consensus.Geometry;
import grapevine.data.ClassesPerClient;
import grapevine.data.Digits;
import grapevine.data.DirichletSizes;
import grapevine.fixtures.ForgedRuns;
import grapevine.fixtures.Refusals;
import grapevine.fixtures.TestEngines;
import grapevine.fixtures.TestSize;
import grapevine.graph.ColumnStochasticWeights;
import grapevine.graph.DataScaledWeights;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.schedules.StepDecay;
import grapevine.schedules.Warmup;
import grapevine.tasks.Agreement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs that are saved and go on later. */
class SavedExperimentTest {
    private static final Experiment NARROW = SMALL.model("mlp(4)");

    @Test
    void dropoutIsTheSameInARunThatWasResumed(@TempDir Path folder) {
        Path file = folder.resolve("run");
        for (String engine : TestEngines.NATIVE) {
            Experiment noisy = SMALL.engine(engine).model(() -> new SequentialBlock()
                    .add(Blocks.batchFlattenBlock())
                    .add(Linear.builder().setUnits(20).build())
                    .add(Dropout.builder().optRate(0.5f).build())
                    .add(Linear.builder().setUnits(10).build()));
            try (Run run = noisy.run(2).save(file);
                    Run resumed = noisy.resume(file)) {
                assertArrayEquals(run.run(2).models(), resumed.run(2).models(), engine);
            }
        }
    }

    @Test
    @Tag("slow")
    void aSavedRunGoesOnBitForBit(@TempDir Path folder) {
        Path file = folder.resolve("deep/er/ring.run");
        for (String engine : TestSize.LONG ? TestEngines.NATIVE : List.of("PyTorch")) {
            Experiment experiment = SMALL.dirichlet(0.5)
                    .imbalance(new DirichletSizes(2))
                    .mixing(new DataScaledWeights())
                    .model("leNet")
                    .klAdam(0.002)
                    .engine(engine)
                    .schedule(new Warmup(2, new StepDecay(3, 0.5)))
                    .localSteps(2)
                    .seed(4);
            try (Run run = experiment.run(3).save(file);
                    Run resumed = Run.resume(file)) {
                assertEquals(run.toString(), resumed.toString());
                assertEquals(run.table().print(), resumed.table().print());
                assertArrayEquals(run.run(4).models(), resumed.run(4).models(), engine);
            }
        }
    }

    @Test
    @Tag("slow")
    void everyShippedPartIsFoundAgainInASavedRun(@TempDir Path folder) {
        Path file = folder.resolve("run");
        List<Experiment> experiments = List.of(
                NARROW.shards(2),
                NARROW.partition(new ClassesPerClient(2)).algorithm(new KlAdam().geometry(Geometry.WASSERSTEIN2)),
                NARROW.mixing(MixingMatrix.metropolis(Topology.ring(4)).lazy()),
                NARROW.algorithm(new KlAdamLiteral()),
                NARROW.algorithm(new GossipSgd().order(GossipSgd.Order.SIMULTANEOUS)),
                NARROW.algorithm(new GradientTracking()),
                NARROW.algorithm(new QuasiGlobalMomentum()),
                NARROW.algorithm(new NonlinearGossip(0.6, 0.02).order(GossipSgd.Order.SIMULTANEOUS)),
                Experiment.ring(4).consensusOnly().algorithm(new NonlinearGossip()),
                Experiment.complete(2).task(Agreement.from(new double[][] {{1, 2}, {3, 4}})),
                NARROW.mixing(new ColumnStochasticWeights()).algorithm(new PushSum()),
                NARROW.klAdam().centralized(),
                Experiment.on(Topology.directed(new int[][] {{0, 1}, {1, 2}, {2, 0}, {0, 2}}))
                        .data(new Digits(200, 100, 0))
                        .model("mlp(4)")
                        .algorithm(new PushSum()),
                NARROW.algorithm(new KlAdam(
                        0.1,
                        0.9,
                        0.99,
                        1e-8,
                        Double.POSITIVE_INFINITY,
                        Geometry.FORWARD_KL,
                        true,
                        GossipSgd.Order.SIMULTANEOUS,
                        true)));
        for (Experiment experiment : experiments)
            try (Run run = experiment.run(1).save(file);
                    Run resumed = Run.resume(file)) {
                assertEquals(run.toString(), resumed.toString());
                assertArrayEquals(run.run(2).models(), resumed.run(2).models());
            }
    }

    @Test
    @Tag("slow")
    void whatIsKeptBetweenRoundsIsSavedOnBothEngines(@TempDir Path folder) {
        Path file = folder.resolve("run");
        List<Experiment> experiments = List.of(
                Experiment.on(Topology.directedExponential(4))
                        .data(new Digits(200, 100, 0))
                        .model("mlp(4)")
                        .batch(8)
                        .algorithm(new PushSum()),
                NARROW.algorithm(new GradientTracking()),
                NARROW.algorithm(new QuasiGlobalMomentum()),
                NARROW.algorithm(new GossipSgd().order(GossipSgd.Order.COMBINE_THEN_ADAPT)),
                NARROW.gossipSgd().centralized());
        for (String engine : TestEngines.NATIVE)
            for (Experiment experiment : experiments)
                try (Run run = experiment
                                .engine(engine)
                                .dirichlet(1)
                                .localSteps(2)
                                .run(3)
                                .save(file);
                        Run resumed = Run.resume(file)) {
                    assertArrayEquals(run.run(3).models(), resumed.run(3).models(), run.toString());
                }
    }

    @Test
    void whatWasTypedIntoACellIsResumedByItsExperiment(@TempDir Path folder) {
        Path file = folder.resolve("run");
        Experiment mine = SMALL.algorithm(new Mine(0.1));
        try (Run run = mine.run(2).save(file);
                Run resumed = mine.resume(file)) {
            assertArrayEquals(run.run(2).models(), resumed.run(2).models());
        }
        Refusals.assertOnlyOpens(
                "Run.resume(path) needs an experiment of this toolkit's own parts, got Mine as its algorithm; make the experiment again and call experiment.resume(path)",
                file);
        refused(
                "resume(path) needs the experiment that was saved, " + mine + ", got " + SMALL,
                () -> SMALL.resume(file));
    }

    @Test
    void aSavedRunThatNamesAForeignClassIsRefused(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("run");
        SMALL.run(0).save(file).close();
        String chosen = "\"GossipSgd\"";
        for (String name : List.of(
                "java.lang.ProcessBuilder",
                "ai.djl.util.Pair",
                "com.google.gson.JsonObject",
                "Simulation",
                "Digits",
                "gossipSgd")) {
            Path forged = ForgedRuns.replaced(file, chosen, '"' + name + '"');
            Refusals.assertOnlyOpens(
                    "Run.resume(path) needs an experiment of this toolkit's own parts, got " + name
                            + " as its algorithm; make the experiment again and call experiment.resume(path)",
                    forged);
        }
        Path nameless = ForgedRuns.replaced(file, "{\"record\":" + chosen + ",", "{");
        assertTrue(Refusals.refusal(() -> Run.resume(nameless)).endsWith("damaged or something else"));
        Refusals.assertOnlyOpens(
                "needs an experiment that this version knows, got null as its batch",
                ForgedRuns.replaced(file, "\"batch\":8", "\"batch\":null"));
        Path speechless = ForgedRuns.replaced(file, "\"call\":", "\"calls\":");
        String damaged = "resume needs a whole file written by save(path), got " + speechless
                + ", which is damaged or something else";
        refused(damaged, () -> Run.resume(speechless));
        refused(damaged, () -> SMALL.resume(speechless));
    }
}
