package grapevine.simulation.plain;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.FedAvg;
import grapevine.core.LocalWork;
import grapevine.core.Measurement;
import grapevine.fixtures.StandardError;
import grapevine.fixtures.TestSize;
import grapevine.graph.Topology;
import grapevine.simulation.plain.PhasedScript.Action;
import grapevine.simulation.plain.PhasedScript.Answer;
import grapevine.simulation.plain.PhasedScript.Phase;
import grapevine.simulation.plain.PhasedScript.Step;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs generated algorithms in phases on the product and on {@link PlainPhases}: straight, forked and resumed. */
class PlainPhasesTest {
    private static final long FIRST = Long.getLong("grapevine.firstSeed", 0);
    private static final int ROUNDS = 8, MIDDLE = 3;
    private static final double ROUNDING = 1e-9;

    @TempDir
    Path folder;

    @Test
    void overlapCompressedAnswersAndRingsAgreeWithThePlainSimulator() {
        forSeeds(Integer.getInteger("grapevine.seeds", TestSize.LONG ? 1500 : 36), seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            boolean served = seed % 4 > 0, ring = seed % 3 == 0;
            Scenario s = scenario(seed, random, served, ring);
            PhasedScript script = PhasedScript.generated(random, served, !ring);
            check(s, script, ring, experiment(s, ring).algorithm(script));
        });
    }

    @Test
    void theCompressedMeanOfAServerAgreesInBothForms() {
        PhasedScript script = new PhasedScript(List.of(
                new Phase(Answer.NONE, List.of(new Step(Action.TRAIN, 1), new Step(Action.TO_NEIGHBOURS, 0))),
                new Phase(Answer.NONE, List.of(new Step(Action.READ_MEAN, 0)))));
        forSeeds(
                TestSize.LONG ? 300 : 15,
                seed -> { // with seed 14, all clients miss the first round
                    boolean ring = seed % 3 == 0;
                    Scenario s = scenario(seed, new SplittableRandom(seed), true, ring);
                    check(s, script, ring, experiment(s, ring).algorithm(script));
                    check(
                            s,
                            script,
                            ring,
                            experiment(s, ring)
                                    .trainWith(new OddClientsStepTwice())
                                    .algorithm(new FedAvg(PhasedScript.RATE)));
                });
    }

    public record OddClientsStepTwice() implements LocalWork {
        @Override
        public int steps(int client, int batches) {
            return 1 + client % 2;
        }
    }

    private static void forSeeds(int count, LongConsumer check) {
        for (long seed = FIRST; seed < FIRST + count; seed++) {
            long one = seed;
            StandardError.linesOf(() -> check.accept(one)); // many cases rightly warn
        }
    }

    private static Scenario scenario(long seed, SplittableRandom random, boolean served, boolean ring) {
        int n = random.nextInt(3, 6), answers = served ? random.nextInt(4) : 0;
        return new Scenario(
                seed,
                new Script(List.of(), 1, false, false, false, false),
                false,
                Topology.complete(n).neighbors(),
                !served ? 0 : ring ? n : random.nextInt(2, n + 1),
                false,
                1,
                served ? maybe(random, 0.3) : 0,
                0,
                0,
                maybe(random, 0.2),
                served ? (int) maybe(random, 6) : 0,
                0,
                0,
                false,
                random.nextInt(5) > 0 ? 0.1 : 0,
                maybe(random, 0.2),
                maybe(random, 200),
                answers == 1 ? 4 : 0,
                answers > 1 ? 0.2 * (answers - 1) : 0);
    }

    private static double maybe(SplittableRandom random, double value) {
        return random.nextBoolean() ? value : 0;
    }

    private static Experiment experiment(Scenario s, boolean ring) {
        return PlainSimulatorTest.experiment(s)
                .channel(c -> c.allReduce(ring))
                .engine(s.seed() % 11 == 1 ? "PyTorch" : "Java");
    }

    private void check(Scenario s, PhasedScript script, boolean ring, Experiment experiment) {
        PlainPhases plain = new PlainPhases(s, script, ring);
        String where = " in " + s + ", ring " + ring + ", " + script;
        Path file = folder.resolve("middle.run");
        try (Run run = experiment.run(0)) {
            for (int t = 0; t < MIDDLE; t++) follow(plain, t, where, run);
            try (Run fork = run.save(file).fork(e -> e);
                    Run resumed = experiment.resume(file)) {
                for (int t = MIDDLE; t < ROUNDS; t++) follow(plain, t, where, run, fork, resumed);
            }
        }
    }

    private static void follow(PlainPhases plain, int t, String scenario, Run... runs) {
        plain.round(t);
        for (int k = 0; k < runs.length; k++) {
            String where = " of run " + k + " in round " + t + scenario;
            Measurement last = runs[k].run(1).history().last();
            assertEquals(plain.messages, last.messages(), "messages" + where);
            assertEquals(plain.bytes, last.bytes(), "bytes" + where);
            assertEquals(plain.time, last.time(), ROUNDING, "time" + where);
            assertArrayEquals(plain.busy, last.values().get("busyTime"), ROUNDING, "busy" + where);
            double[][] models = runs[k].models();
            for (int i = 0; i < models.length; i++)
                assertArrayEquals(plain.models[i], models[i], ROUNDING, "model " + i + where);
        }
    }
}
