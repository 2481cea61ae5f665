package grapevine.training;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.StandardError.linesOf;
import static grapevine.fixtures.WrappedTask.bias;
import static grapevine.fixtures.WrappedTask.weight;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.DiLoCo;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.OuterSgd;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.Layout.Slice;
import grapevine.core.LocalOptimizer;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.fixtures.Phased;
import grapevine.fixtures.TestEngines.EngineSource;
import grapevine.fixtures.WrappedTask;
import grapevine.graph.Topology;
import grapevine.tasks.Architectures;
import grapevine.tasks.Models;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** AdamW and Muon beside torch.optim, as computed by {@code src/test/python/optimizer_reference.py}. */
class TensorOptimizersTest {
    private static final int D = 32;
    private static final Experiment PAIR = Experiment.complete(2)
            .task(new WrappedTask.Parts(
                    Quadratic.of(rows(k -> 1 + Math.cos(k) / 2), rows(k -> Math.sin(k * k))),
                    weight("wide.weight", 0, 2, 3),
                    bias("wide.bias", 6, 2),
                    weight("tall.weight", 8, 4, 2),
                    weight("conv.weight", 16, 2, 1, 2, 2),
                    weight("inner.weight", 24, 2, 2),
                    weight("out.weight", 28, 2, 2)))
            .localSteps(3)
            .gossipSgd(0.05);
    private static final Experiment DIGITS = Experiment.ring(8)
            .data(new Digits(200, 60, 0))
            .model("mlp(8)")
            .batch(8)
            .localSteps(2)
            .evaluateEvery(1000);
    private static final Muon CHANGED = new Muon()
            .momentum(0.5)
            .nesterov(false)
            .weightDecay(0.2)
            .except("out")
            .others(new AdamW().weightDecay(0.5))
            .othersRate(0.1);
    private static final Map<String, LocalOptimizer> CASES = Map.of(
            "adamw",
            new AdamW(),
            "adamw-options",
            new AdamW().weightDecay(0.3).beta1(0.8).beta2(0.95).reset(true),
            "muon",
            new Muon(),
            "muon-options",
            CHANGED,
            "muon-matched",
            new Muon().matchAdamW(true).reset(true));

    /** Gossip SGD in phases, which trains each of these parts in turn. */
    record InParts(double learningRate, List<String> parts) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                if (parts.isEmpty()) me.model().train(learningRate);
                for (String name : parts) me.model().part(name).train(learningRate);
                me.sendToNeighbors("model", me.model().weights());
            });
            all.clients(me -> me.model().set(me.inbox("model").weightedMean()));
        }
    }

    record Unfinished(boolean reset) implements LocalOptimizer {}

    private static double[][] rows(DoubleUnaryOperator entry) {
        return IntStream.range(0, 2)
                .mapToObj(i -> IntStream.range(D * i, D * i + D)
                        .asDoubleStream()
                        .map(entry)
                        .toArray())
                .toArray(double[][]::new);
    }

    private static double[] reference(String name) throws IOException {
        try (var file = TensorOptimizersTest.class.getResourceAsStream("optimizers.csv")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name + ","))
                    .flatMap(line -> Arrays.stream(line.split(",")).skip(1))
                    .mapToDouble(Double::parseDouble)
                    .toArray();
        }
    }

    private static double[] model(Experiment experiment) {
        try (Run run = experiment.run(4)) {
            return run.models()[0];
        }
    }

    @ParameterizedTest
    @EngineSource({"Java", "PyTorch", "MXNet"})
    void adamWAndMuonEqualPyTorchInBothFormsOfAnAlgorithm(String engine) throws IOException {
        for (var one : CASES.entrySet()) {
            Experiment matrix = PAIR.engine(engine).trainWith(one.getValue());
            assertArrayEquals(reference(one.getKey()), model(matrix), 1e-10, one.getKey());
            assertArrayEquals(
                    reference(one.getKey()),
                    model(matrix.algorithm(new InParts(0.05, List.of()))),
                    1e-10,
                    one.getKey());
        }
    }

    /** PyTorch's own results in bfloat16 and float64 differ by up to 0.0154, in weights of up to 0.57. */
    @Test
    void muonDiffersFromPyTorchsBfloat16OnlyByRounding() throws IOException {
        assertArrayEquals(reference("bfloat16"), model(PAIR.trainWith(new Muon())), 0.0154);
    }

    /** The tensors of a quadratic do not affect each other. The bias is a part without matrices. */
    @Test
    void muonTrainsPartsAsItTrainsTheWhole() throws IOException {
        InParts parts = new InParts(0.05, List.of("bias", "wide.weight", "tall", "conv", "inner", "out"));
        assertArrayEquals(reference("muon-options"), model(PAIR.algorithm(parts).trainWith(CHANGED)), 1e-10);
    }

    @Test
    void fedAvgWithAdamWIsDiLoCoWithoutItsOuterMomentum() {
        Experiment served = PAIR.topology(Topology.federated(2, 2));
        assertArrayEquals(
                model(served.algorithm(new DiLoCo(0.05).outer(new OuterSgd(1, 0, false)))),
                model(served.algorithm(new FedAvg(0.05))
                        .trainWith(new AdamW().weightDecay(0.1).beta2(0.95))),
                1e-10);
    }

    /** Eight such networks are large enough for operations to be fused. */
    @Test
    @Tag("slow")
    void bothFormsAgreeOnANetworkAndResumeBitForBit(@TempDir Path folder) {
        for (LocalOptimizer optimizer : List.of(new AdamW(), new Muon().except("3"))) {
            Experiment matrix = DIGITS.gossipSgd(0.001).trainWith(optimizer).channel(c -> c.drop(0.2));
            Experiment phases = matrix.algorithm(new InParts(0.001, List.of()));
            assertArrayEquals(model(matrix), model(phases), 1e-5);
            for (Experiment one : List.of(matrix, phases)) {
                try (Run run = one.run(2)) {
                    run.save(folder.resolve("run"));
                }
                try (Run run = one.resume(folder.resolve("run")).run(2)) {
                    assertArrayEquals(model(one), run.models()[0]);
                }
            }
        }
    }

    /** The matrices inner and out have one shape, so the first change leaves the size of the buffers as it is. */
    @Test
    void aForkThatGivesMuonOtherMatricesStartsItsBuffersAtZeroAndSaysSo() {
        for (Experiment one : List.of(PAIR, PAIR.algorithm(new InParts(0.05, List.of()))))
            for (Muon other : List.of(CHANGED.except("inner"), CHANGED.except("inner", "out")))
                try (Run run = one.trainWith(CHANGED).run(2);
                        Run there = run.fork(e -> e.trainWith(other)).run(1);
                        Run back = there.fork(e -> e.trainWith(CHANGED)).run(1);
                        Run reset =
                                run.fork(e -> e.trainWith(other.reset(true))).run(1);
                        Run resetBack = reset.fork(e -> e.trainWith(CHANGED.reset(true)))
                                .run(1)) {
                    assertArrayEquals(reset.models()[0], there.models()[0]);
                    assertArrayEquals(resetBack.models()[0], back.models()[0]);
                    assertTrue(saidByFork(run, other).contains("The fork goes on without the buffers of Muon."));
                    assertFalse(saidByFork(run, CHANGED.momentum(0.6)).contains("buffers"));
                }
    }

    private static String saidByFork(Run run, Muon optimizer) {
        return String.join(
                "\n", linesOf(() -> run.fork(e -> e.trainWith(optimizer)).close()));
    }

    @Test
    void aNetworkDeclaresItsEmbeddingsAndItsOutputLayer() {
        Samples two = new Samples(new float[] {0, 1, 1, 0}, new int[] {0, 1});
        Experiment.complete(2)
                .data(new Dataset("tokens", List.of(2), List.of("a", "b"), two, two))
                .model(() -> new SequentialBlock()
                        .add(Models.embedding(2, 3))
                        .add(Blocks.batchFlattenBlock())
                        .add(Linear.builder().setUnits(4).build())
                        .add(Linear.builder().setUnits(2).build()))
                .algorithm(Phased.each(me -> assertEquals(
                        List.of("0.weight", "3.weight", "3.bias"),
                        me.model().layout().slices().stream()
                                .filter(Slice::outer)
                                .map(Slice::name)
                                .toList())))
                .run(1)
                .close();
    }

    @Test
    void muonIsCheckedAgainstTheNetworkThatItTrains() {
        Experiment mixed = DIGITS.model(new Architectures("mlp(4, 4)", "mlp(4)"))
                .algorithm(Phased.each(me -> me.model().train(0.02)));
        mixed.trainWith(new Muon().except("3")).run(1).close();
        refused(
                "except(names) needs layers or parameters among 1.weight, 1.bias, 3.weight, 3.bias, got 5; layout() lists all",
                () -> mixed.trainWith(new Muon().except("5")));
        DIGITS.algorithm(Phased.each(me -> me.network("deeper", "mlp(4, 4)")
                        .with(new Muon().except("5"))
                        .batch(4)
                        .train(0.02)))
                .run(1)
                .close();
    }

    @Test
    void whatMuonCannotTrainIsRefused() {
        String unknown =
                "except(names) needs layers or parameters among wide.weight, wide.bias, tall.weight, conv.weight, inner.weight, out.weight, got head; layout() lists all";
        refused(unknown, () -> PAIR.trainWith(new Muon().except("head")));
        refused(unknown.replace("except", "include"), () -> PAIR.trainWith(new Muon().include("head")));
        String inPhase = refusal(
                () -> PAIR.algorithm(Phased.each(me -> me.model().part("out").with(new Muon().except("head")))));
        assertTrue(inPhase.contains(unknown), inPhase);
        refused(
                "Muon needs a hidden weight matrix to train, got none among x; use new AdamW(), or include(names) for a first convolution or an output layer",
                () -> PAIR.task(Quadratic.of(rows(k -> 1), rows(k -> k))).trainWith(new Muon()));
    }

    @Test
    void anOptimizerWithoutItsMethodsIsRefused() {
        String message = refusal(() -> PAIR.trainWith(new Unfinished(false)));
        assertTrue(
                message.contains(
                        "needs a method public NDArray buffers(NDArray M, NDArray G), got Unfinished without one"),
                message);
        refused(
                "AdamW needs the weights and their tensors, got only M and G; call directions(M, G, X, layout)",
                () -> new AdamW().directions(null, null));
    }
}
