package grapevine.combinations;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.Unchecked;
import grapevine.channel.Clocks;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.Shift;
import grapevine.data.Source;
import grapevine.data.privacy.PublicData;
import grapevine.lab.peers.PeerSetups;
import grapevine.metrics.ClassificationScores;
import grapevine.metrics.PersonalAccuracy;
import grapevine.privacy.DpSgd;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShiftTest {
    record Mirror(int clients, int from) implements Shift {
        @Override
        public float[] input(Example e) {
            return e.rotated(e.client() < clients && e.round() >= from ? 2 : 0);
        }

        @Override
        public int label(Example e) {
            return e.client() < clients && e.round() >= from ? 1 - e.label() : e.label();
        }
    }

    record SecondClass(int from) implements Shift {
        @Override
        public boolean arrived(Example e) {
            return e.label() == 0 || e.round() >= from;
        }
    }

    private static Samples samples(int seed, boolean mirrored) {
        Random random = new Random(seed);
        float[] inputs = new float[320];
        int[] labels = new int[80];
        for (int k = 0; k < inputs.length; k++)
            inputs[mirrored ? k ^ 3 : k] = random.nextFloat() + (k / 4 % 2 == 0 ? 1 : -2);
        for (int k = 0; k < labels.length; k++) labels[k] = (k + (mirrored ? 1 : 0)) % 2;
        return new Samples(inputs, labels);
    }

    /** Public, so that private runs on both versions have the same shares and the same noise. */
    private record Tiny(boolean mirrored) implements Source, PublicData {
        @Override
        public Dataset load() {
            return new Dataset("tiny", List.of(1, 2, 2), List.of("a", "b"), samples(1, mirrored), samples(2, mirrored));
        }
    }

    private static Experiment on(Experiment graph, boolean mirrored) {
        return graph.data(new Tiny(mirrored)).model("mlp(4)").batch(4);
    }

    private static double[] scores(Run run, String name) {
        try (run) {
            return run.history().last().counted(name);
        }
    }

    private final Experiment ring = on(Experiment.ring(4), false);

    @Test
    @Tag("slow")
    void everyAlgorithmLearnsAsOnDataChangedBeforehand() {
        for (var algorithm : CaseGenerator.SHIPPED) {
            int compared = 0;
            for (Experiment graph : List.of(
                    Experiment.complete(4),
                    Experiment.star(4),
                    Experiment.federated(4, 4),
                    Experiment.ring(4).timing(t -> t.clocks(Clocks.edges(1).computing(1))))) {
                Experiment shifted = on(graph, false).algorithm(algorithm).shift(new Mirror(4, 0));
                double[] expected;
                try {
                    expected = scores(Unchecked.run(on(graph, true).algorithm(algorithm), 2), "loss");
                } catch (IllegalArgumentException unsuited) {
                    assertThrows(IllegalArgumentException.class, () -> shifted.run(2));
                    continue;
                }
                assertArrayEquals(expected, scores(Unchecked.run(shifted, 2), "loss"), algorithm.toString());
                compared++;
            }
            assertTrue(compared > 0, algorithm.toString());
        }
    }

    @Test
    @Tag("slow")
    void eachClientIsScoredOnItsOwnExamples() {
        for (String name : List.of("accuracy", "validationAccuracy", "personalAccuracy"))
            assertArrayEquals(
                    new double[] {0, 1, 1, 1},
                    scores(
                            ring.validation(0.2)
                                    .metric(new PersonalAccuracy())
                                    .shift(new Mirror(1, 59))
                                    .gossipSgd(0.05)
                                    .run(60),
                            name),
                    0.2);
    }

    @Test
    @Tag("slow")
    void resumesAndForksBitForBit(@TempDir Path folder) {
        assertArrayEquals(
                scores(ring.run(3), "loss"), scores(ring.shift(new Mirror(2, 3)).run(3), "loss"));
        int files = 0;
        for (Experiment graph : List.of(ring, ring.asynchronous()))
            for (Shift shift : List.of(new Mirror(2, 3), new SecondClass(3))) {
                Experiment shifted = graph.shift(shift);
                double[] whole = scores(shifted.run(6), "loss");
                Path file = folder.resolve("run" + files++);
                try (Run half = shifted.run(2)) {
                    half.save(file);
                    assertArrayEquals(whole, scores(shifted.resume(file).run(4), "loss"));
                    assertArrayEquals(whole, scores(half.fork(e -> e).run(4), "loss"));
                }
            }
    }

    @Test
    @Tag("slow")
    void aClassIsLearnedOnlyAfterItArrives() {
        Experiment late = ring.shift(new SecondClass(60));
        assertEquals(0, late.labels()[0][1]);
        assertTrue(scores(late.run(60), "loss")[0] > 0.3);
        assertEquals(1, scores(late.run(120), "accuracy")[0]);
    }

    @Test
    @Tag("slow")
    void whatCannotFollowIsRefused() {
        Experiment late = ring.shift(new SecondClass(3));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> PeerSetups.of(late, 1))
                .getMessage()
                .contains("shift(shift)"));
        for (Experiment refused :
                List.of(late.centralized(), late.metric(new ClassificationScores()), late.trainWith(new DpSgd(1, 1))))
            assertTrue(assertThrows(IllegalArgumentException.class, () -> refused.run(1))
                    .getMessage()
                    .contains("shift(shift)"));
    }

    @Test
    @Tag("slow")
    void privateTrainingEqualsThatOnDataChangedBeforehand() {
        for (String name : List.of("loss", "epsilon"))
            assertArrayEquals(
                    scores(
                            on(Experiment.ring(4), true)
                                    .trainWith(new DpSgd(1, 1))
                                    .run(3),
                            name),
                    scores(
                            ring.shift(new Mirror(4, 0))
                                    .trainWith(new DpSgd(1, 1))
                                    .run(3),
                            name));
    }
}
