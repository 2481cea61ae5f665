package grapevine.privacy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.nn.SequentialBlock;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.Algorithm;
import grapevine.core.Round;
import grapevine.data.BySubject;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.graph.Topology;
import grapevine.tasks.Models;
import grapevine.training.ClassWeights;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recorded gradients come from Opacus, by {@code src/test/python/dp_reference.py}. */
class ClippedGradientsTest {
    private static final int EXAMPLES = 20, CLASSES = 10;
    private static final List<Integer> SHAPE = List.of(1, 28, 28);
    private static final Path RECORDED = Path.of("src/test/resources/grapevine/privacy/clipped-gradients.csv");

    /** Its models after a round are the gradients at weights that the reference has too. */
    record GradientsAtWave() implements Algorithm<GradientsAtWave.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0.zerosLike()
                    .add(X0.getManager().create(wave((int) X0.size(1))).div(8)));
        }

        @Override
        public State step(State state, Round round) {
            return new State(round.gradients(state.models()));
        }
    }

    /** Layers that only the engine can compute, so that examples are taken one by one. */
    private static final class Opaque extends SequentialBlock {}

    private static float[] wave(int count) {
        float[] numbers = new float[count];
        for (int k = 0; k < count; k++) numbers[k] = (float) Math.sin((double) ((long) k * k % 10_007));
        return numbers;
    }

    private static Dataset waves() {
        float[] pixels = wave(EXAMPLES * 28 * 28);
        for (int k = 0; k < pixels.length; k++) pixels[k] = Math.abs(pixels[k]);
        Samples all = new Samples(
                pixels, IntStream.range(0, EXAMPLES).map(k -> k % CLASSES).toArray());
        List<String> classes =
                IntStream.range(0, CLASSES).mapToObj(String::valueOf).toList();
        return new Dataset("waves", SHAPE, classes, all, all);
    }

    private static Experiment clients() {
        return Experiment.ring(4).data(waves()).batch(EXAMPLES / 4).algorithm(new GradientsAtWave());
    }

    private static double[][] gradients(Experiment experiment) {
        try (Run run = experiment.run(1)) {
            return run.models();
        }
    }

    @ParameterizedTest
    @CsvSource({"mlp(64), true", "mlp(64), false", "leNet, true", "leNet, false"})
    void clippedGradientsAreThoseOfOpacus(String model, boolean atOnce) throws IOException {
        List<String[]> recorded = Files.readAllLines(RECORDED).stream()
                .map(line -> line.split(",", -1))
                .filter(cells -> cells[0].equals(model))
                .toList();
        assertTrue(recorded.size() > 100);
        Experiment named = atOnce
                ? clients().model(model)
                : clients().model(() -> new Opaque()
                        .add(model.equals("leNet") ? Models.leNet(SHAPE, CLASSES) : Models.mlp(CLASSES, 64)));
        double[] found =
                gradients(named.centralized().trainWith(new DpSgd(Double.parseDouble(recorded.get(0)[1]), 0)))[0];
        for (String[] cells : recorded)
            assertEquals(Double.parseDouble(cells[3]), found[Integer.parseInt(cells[2])], 1e-6, cells[2]);
    }

    @Test
    void unequalAndEmptyBatchesWithClassWeightsAreTheSameAtOnceAndOneByOne() {
        Experiment few = clients()
                .topology(Topology.ring(6))
                .batch(1)
                .trainWith(new DpSgd(5, 0), new ClassWeights(1, 2, 3, 0.1, 1, 2, 3, 0.1, 1, 2));
        double[][] atOnce = gradients(few.model("mlp(8)"));
        double[][] oneByOne = gradients(few.model(() -> new Opaque().add(Models.mlp(CLASSES, 8))));
        long empty = Arrays.stream(atOnce)
                .filter(row -> Arrays.stream(row).allMatch(x -> x == 0))
                .count();
        assertTrue(empty > 0 && empty < 5, empty + " batches are empty");
        for (int i = 0; i < atOnce.length; i++) assertArrayEquals(oneByOne[i], atOnce[i], 1e-5);
    }

    /** The second backward pass has to see the masks and the noise of the first. */
    @ParameterizedTest
    @CsvSource({"convNet", "patchResNet", "vae"})
    @Tag("slow")
    void oneExampleGivesAGradientOfExactlyTheClippingNorm(String model) {
        Dataset all = waves();
        Experiment each = clients()
                .topology(Topology.ring(EXAMPLES))
                .data(all.with(all.train().of(IntStream.range(0, EXAMPLES).toArray()), all.test()))
                .partition(new BySubject())
                .model(model);
        for (double[] row : gradients(each.trainWith(new DpSgd(0.01, 0))))
            assertEquals(0.01, Math.sqrt(Arrays.stream(row).map(x -> x * x).sum()), 1e-7);
    }
}
