package grapevine.clients;

import static grapevine.clients.ClientFixtures.DIGITS;
import static grapevine.clients.ClientFixtures.SERVED;
import static grapevine.clients.ClientFixtures.assertRefusal;
import static grapevine.clients.ClientFixtures.assertRows;
import static grapevine.fixtures.Phased.each;
import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.WrappedTask.bias;
import static grapevine.fixtures.WrappedTask.weight;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.clients.ClientFixtures.Averaging;
import grapevine.core.Algorithm;
import grapevine.core.Layout;
import grapevine.core.Learner;
import grapevine.core.ParameterSubsets.Range;
import grapevine.core.Round;
import grapevine.core.TrainingPass;
import grapevine.core.networks.ModelPart;
import grapevine.graph.Topology;
import grapevine.privacy.DpSgd;
import grapevine.training.LocalLayers;
import grapevine.training.Momentum;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parts that are chosen by a pattern, or as rows. */
class PartNamesTest {
    private static final ModelPart ALL = ModelPart.all(new Layout(List.of(
            weight("h.0.q.lora_A.weight", 0, 4, 2),
            weight("h.0.q.lora_B.weight", 8, 2, 4),
            weight("h.1.q.lora_A.weight", 16, 4, 2),
            bias("h.1.norm.bias", 24, 2),
            bias("norm.bias", 26, 2))));
    private static final String UNITS = "1[2:5]"; // of the 8 in the first layer

    /** Trains the same units in the matrix form, without sending. */
    record Units() implements Algorithm<Units.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            NDArray packed = round.local().part(UNITS).pack(state.models());
            assertEquals(
                    new Shape(4, 3, 784),
                    round.local().layout(UNITS).split(packed).get("1.weight").getShape());
            return new State(round.local().train(state.models(), round.local().part(UNITS), 0.1, 1));
        }
    }

    private static boolean inUnits(int column) {
        return (column >= 2 * 784 && column < 5 * 784) || (column >= 8 * 784 + 2 && column < 8 * 784 + 5);
    }

    private static double[][] models(Experiment experiment, int rounds) {
        try (Run run = experiment.run(rounds)) {
            return run.models();
        }
    }

    private static Experiment alone(Consumer<Learner> work) {
        return DIGITS.algorithm(each(me -> work.accept(me.model())));
    }

    @Test
    void aPatternFindsWholeWordsAnywhereUnlessALayerHasThatName() {
        assertEquals(List.of(0, 2), ALL.named("lora_A").slices());
        assertEquals(List.of(0, 1, 2), ALL.named("lora_*").slices());
        assertEquals(List.of(1, 3, 4), ALL.named("h.*.lora_B", "bias").slices());
        assertEquals(List.of(4), ALL.named("norm").slices());
        assertEquals(List.of(3, 4), ALL.named("*norm").slices());
        for (String unknown : List.of("lora", "1", "h.0.q.lora_A.weigh.", ""))
            refused(
                    "part(names) needs head, body, or layers or parameters among " + ALL + ", got " + unknown
                            + "; layout() lists all",
                    () -> ALL.named(unknown));
        assertEquals(
                List.of("h.0.lora_B.weight"),
                new LocalLayers("lora_B").among(List.of("h.0.lora_A.weight", "h.0.lora_B.weight")));
    }

    @Test
    void theErrorForALargeModelListsWholeNamesOnce() {
        ModelPart deep = ModelPart.all(new Layout(IntStream.range(0, 40)
                .mapToObj(k -> bias("transformer.h." + k / 2 + ".attn.lora_" + "AB".charAt(k % 2) + ".weight", k, 1))
                .toList()));
        refused(
                "part(names) needs head, body, or layers or parameters among transformer.h.*.attn.lora_A.weight, transformer.h.*.attn.lora_B.weight, got lora_C; layout() lists all",
                () -> deep.named("lora_C"));
    }

    @Test
    void rowsCombineAndNest() {
        ModelPart some = ALL.named("h.0.q.lora_A[3]", "lora_A[:2]");
        assertEquals(List.of(new Range(0, 4), new Range(6, 8), new Range(16, 20)), some.ranges());
        assertEquals(List.of(3L, 2L), some.layout().slices().get(0).shape());
        assertEquals(
                List.of(new Range(4, 6), new Range(8, 16), new Range(20, 28)),
                some.rest().ranges());
        assertEquals(
                List.of(new Range(2, 4), new Range(6, 8)), some.named("h.0[1:]").ranges());
        assertEquals(ALL, some.union(some.rest()));
        assertEquals(ALL.named("lora_A"), ALL.named("lora_A[0:4]"));
        refused("part(names) needs rows among the 2 of h.0.q.lora_B.weight, got h.0[1:3]", () -> ALL.named("h.0[1:3]"));
        refused(
                "part(names) needs rows such as [0:4], [4:] or [7], got lora_B[:, :2]; give several names for several ranges",
                () -> ALL.named("lora_B[:, :2]"));
    }

    @Test
    void aStepOnRowsIsTheWholeStepOnThoseRows() {
        double[][] start = models(DIGITS, 0), expected = models(alone(model -> model.train(0.1)), 1);
        double[][] whole = models(alone(model -> model.train(0.1)), 1);
        for (int i = 0; i < start.length; i++)
            for (int k = 0; k < start[i].length; k++) if (!inUnits(k)) expected[i][k] = start[i][k];
        assertRows(expected, models(alone(model -> model.part(UNITS).train(0.1)), 1), 1e-7);
        assertRows(expected, models(alone(model -> model.part(UNITS).train(0.1, TrainingPass::loss)), 1), 1e-7);
        assertRows(expected, models(DIGITS.algorithm(new Units()), 1), 1e-7);
        assertRows(
                whole,
                models(
                        alone(model ->
                                model.part(UNITS).and(model.part(UNITS).rest()).train(0.1)),
                        1),
                1e-7);
        double[] noised = models(alone(model -> model.part(UNITS).train(0.1)).trainWith(new DpSgd(1, 1)), 1)[0];
        for (int k = 0; k < noised.length; k++) assertEquals(inUnits(k), noised[k] != start[0][k], "column " + k);
    }

    /** A step of 0.25 on the sum of squares halves the weights. */
    @Test
    void aLossPassesThroughTheWeightsOfRows() {
        double[] expected = models(DIGITS, 0)[0];
        for (int k = 0; k < expected.length; k++) if (inUnits(k)) expected[k] /= 2;
        Experiment halving = alone(model -> model.minimize(
                0.25, 1, k -> model.part(UNITS).weights().square().sum()));
        assertArrayEquals(expected, models(halving, 1)[0], 1e-8);
    }

    @Test
    void aServerSharesAndIsSentOnlyTheRows() {
        for (Topology clients : List.of(Topology.federated(6, 3), Topology.federated(40, 3)))
            try (Run run = SERVED.topology(clients)
                    .algorithm(new Averaging(0.1, List.of(UNITS)))
                    .run(2)) {
                assertEquals(
                        2 * 2 * 3 * 3 * 785 * Float.BYTES, run.history().last().bytes());
                double[][] X = run.models();
                for (double[] x : X) for (int k = 0; k < x.length; k++) if (inUnits(k)) assertEquals(X[0][k], x[k]);
                assertNotEquals(
                        1,
                        List.of(X).stream().map(x -> x[x.length - 1]).distinct().count());
            }
    }

    @Test
    void rowsHaveTheirOwnBuffersAlsoAfterAResume(@TempDir Path folder) {
        Experiment halves = alone(model -> {
                    model.part("1[:4]").train(0.1);
                    model.part("1[4:]")
                            .sameBatch()
                            .at(model.part("1[4:]").weights())
                            .gradient();
                })
                .trainWith(new Momentum(0.9));
        try (Run run = halves.run(2)) {
            run.save(folder.resolve("run"));
        }
        try (Run run = halves.resume(folder.resolve("run")).run(1)) {
            assertRows(
                    models(alone(model -> model.part("1[:4]").train(0.1)).trainWith(new Momentum(0.9)), 3),
                    run.models(),
                    0);
        }
    }

    @Test
    void rowsCannotBeAppliedOrTrainedTwice() {
        assertRefusal(
                "apply(inputs) needs whole layers, got the rows 1.weight[2:5], 1.bias[2:5]",
                alone(model ->
                        model.part(UNITS).apply(model.weights().get(":784").reshape(1, 784))));
        assertRefusal("and(other) needs other parameters", alone(model -> model.part(UNITS)
                .and(model.part("1[4]"))));
    }
}
