package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.StoredFiles.notes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.index.NDIndex;
import grapevine.algorithms.DiLoCo;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedSpeed;
import grapevine.algorithms.FineTunedFedAvg;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.OuterSgd;
import grapevine.algorithms.Scaffold;
import grapevine.attacks.SignFlip;
import grapevine.channel.ExponentialTime;
import grapevine.channel.TopK;
import grapevine.consensus.CoordinateMedian;
import grapevine.core.Algorithm;
import grapevine.core.Messages;
import grapevine.core.Round;
import grapevine.data.Digits;
import grapevine.lab.running.RunTables;
import grapevine.training.LocalLayers;
import grapevine.training.Momentum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With a server, a run takes memory for the clients that have taken part, and computes what it would with all rows. */
class SharedRowsTest {
    private static final String LIMIT = "grapevine.memory";
    private static final int WEIGHTS = 50_095, ROW = 4 * WEIGHTS; // of mlp(63), and their bytes

    @TempDir
    Path folder;

    private static Experiment served(int clients, int participants) {
        return Experiment.federated(clients, participants)
                .data(new Digits(2 * clients, 10, 0))
                .model("mlp(63)")
                .batch(2)
                .localSteps(2)
                .engine("PyTorch");
    }

    @AfterEach
    void forgetTheLimit() {
        System.clearProperty(LIMIT);
    }

    /** Wraps an algorithm so that it gets the rows of all clients. */
    record AllRows<S extends Record & Algorithm.State>(Algorithm<S> inner) implements Algorithm<S> {
        @Override
        public S init(NDArray X0) {
            return inner.init(X0);
        }

        @Override
        public S step(S state, Round round) {
            return inner.step(state, round);
        }

        @Override
        public boolean stepsItself() {
            return inner.stepsItself();
        }
    }

    private static void assertNear(double[][] expected, double[][] found, String name) {
        assertEquals(expected.length, found.length, name);
        for (int i = 0; i < found.length; i++) assertArrayEquals(expected[i], found[i], 2e-5, name + " of client " + i);
    }

    static Stream<Algorithm<?>> algorithms() {
        return Stream.of(
                new GossipSgd(0.05),
                new FedAvg(0.05).outer(new OuterSgd(1, 0.5)),
                new Scaffold(0.05),
                new FedSpeed(),
                new FineTunedFedAvg(),
                new DiLoCo());
    }

    /** In some of these rounds nobody is there, and in others all uploads are dropped. */
    @ParameterizedTest
    @MethodSource("algorithms")
    void theStateIsThatOfARunWithAllRows(Algorithm<?> algorithm) {
        Experiment flaky = served(7, 2).availability(a -> a.churn(0.4)).channel(c -> c.drop(0.3));
        try (Run few = flaky.algorithm(algorithm).run(12);
                Run all = flaky.algorithm(new AllRows<>(algorithm)).run(12)) {
            assertEquals(all.history().last().bytes(), few.history().last().bytes());
            assertEquals(all.history().last().time(), few.history().last().time());
            for (String name : RunTables.stateNames(Insides.of(few).simulation()))
                assertNear(all.state(name), few.state(name), name);
        }
    }

    static Stream<UnaryOperator<Experiment>> withLocalLayers() {
        return Stream.of(
                e -> e,
                e -> e.algorithm(new FedAvg(0.05).outer(new OuterSgd(1, 0.5))),
                e -> e.algorithm(new Scaffold(0.05)),
                e -> e.trainWith(new LocalLayers("1.bias")).trainWith(new Momentum(0.9)),
                e -> e.channel(c -> c.compress(new TopK(0.5))),
                e -> e.consensus(new CoordinateMedian()),
                e -> e.algorithm(new GossipSgd(0.05)).differentStarts());
    }

    @ParameterizedTest
    @MethodSource("withLocalLayers")
    void localLayersAreThoseOfARunWithAllRowsAlsoAfterResuming(UnaryOperator<Experiment> option) {
        assertLikeAllRows(
                option.apply(personal(7, 3).availability(a -> a.churn(0.4)).channel(c -> c.drop(0.3))));
    }

    @Test
    void aLateClientWithLocalLayersStartsFromTheModelThatItWasSent() {
        assertLikeAllRows(
                personal(7, 4).timing(t -> t.compute(new ExponentialTime(1)).buffer(2)));
    }

    @Test
    void manyClientsWithASmallModelKeepTheirLocalLayersToo() {
        assertLikeAllRows(personal(50, 2).model("mlp(1)").channel(c -> c.drop(0.5)));
    }

    private static Experiment personal(int clients, int participants) {
        return served(clients, participants)
                .model("mlp(3)")
                .algorithm(new FedAvg(0.05))
                .trainWith(new LocalLayers(1));
    }

    private void assertLikeAllRows(Experiment experiment) {
        Path file = folder.resolve("few.run");
        experiment.run(5).save(file).close();
        try (Run few = experiment.run(12);
                Run resumed = Run.resume(file).run(7);
                Run all = experiment
                        .algorithm(new AllRows<>(
                                Insides.of(few).simulation().plan().algorithm()))
                        .run(12)) {
            assertEquals(all.history().last().bytes(), few.history().last().bytes());
            assertEquals(all.history().last().time(), few.history().last().time());
            assertEquals(all.value("consensusDistance"), few.value("consensusDistance"), 1e-6);
            for (String name : RunTables.stateNames(Insides.of(few).simulation())) {
                assertNear(all.state(name), few.state(name), name);
                assertArrayEquals(few.state(name), resumed.state(name), name);
            }
        }
    }

    static Stream<UnaryOperator<Experiment>> options() {
        return Stream.of(
                e -> e.algorithm(new FedAvg(0.05)),
                e -> e.algorithm(new FedAvg(0.05)).trainWith(new LocalLayers(1)),
                e -> e.algorithm(new Scaffold(0.05)).channel(c -> c.drop(0.7)),
                e -> e.algorithm(new FedAvg(0.05)).trainWith(new Momentum(0.9)),
                e -> e.algorithm(new FedAvg(0.05)).channel(c -> c.compress(new TopK(0.1))),
                e -> e.algorithm(new FedSpeed()).attack(100, new SignFlip()).consensus(new CoordinateMedian()));
    }

    /** One array with all rows would take 120 MB. */
    @ParameterizedTest
    @MethodSource("options")
    void aRunIsSavedResumedAndForkedInLessMemoryThanAllRowsTake(UnaryOperator<Experiment> option) throws IOException {
        System.setProperty(LIMIT, "0.1");
        Experiment experiment = option.apply(served(600, 3));
        Path file = folder.resolve("few.run");
        try (Run whole = experiment.run(4);
                Run first = experiment.run(2).save(file);
                Run resumed = Run.resume(file).run(2);
                Run fork = first.fork(e -> e).run(2)) {
            assertTrue(
                    Files.size(file) < 11 * ROW, Files.size(file) + " bytes for four shared rows and six clients' own");
            for (Run same : List.of(resumed, fork, first.run(2))) {
                assertArrayEquals(
                        Insides.of(whole).simulation().model(599),
                        Insides.of(same).simulation().model(599));
                assertEquals(whole.state().print(), same.state().print());
            }
        }
    }

    @Test
    void aStateThatOutgrowsTheMemoryIsRefusedBeforeThatRound() {
        System.setProperty(LIMIT, "0.02");
        try (Run run = served(600, 10).algorithm(new Scaffold(0.05)).run(1)) {
            String[] message = {""};
            notes(() -> message[0] = refusal(() -> run.run(100)));
            assertTrue(
                    message[0].contains("choose fewer participants, an algorithm whose clients keep less"), message[0]);
            assertTrue(run.rounds() > 1 && run.rounds() < 10, "rounds " + run.rounds());
        }
    }

    @Test
    void allModelsAtOnceAreRefusedWithTheCallForOne() {
        try (Run run =
                served(600, 2).model("mlp(600)").algorithm(new FedAvg(0.05)).run(1)) {
            String message = refusal(run::models);
            assertTrue(
                    message.endsWith(
                            "got 477,010 for each of 600 clients; model(client) gives one client's, and model() the mean"),
                    message);
            assertEquals(477_010, Insides.of(run).simulation().model(599).length);
        }
    }

    @Test
    void aRefusalNamesTheFlagThatWouldHelp() {
        System.setProperty(LIMIT, "0.1");
        String message = refusal(
                () -> served(600, 3).algorithm(new AllRows<>(new FedAvg())).run(1));
        assertTrue(message.endsWith(", or let the algorithm say that it is separable()"), message);
    }

    /** Its init writes in one of several ways, some of them through views. */
    record Writing(int way, boolean separable) implements Algorithm<Writing.State> {
        record State(NDArray models, NDArray marks) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            NDArray marks = X0.zerosLike().add(1);
            switch (way) {
                case 0 -> marks.get(2).addi(5);
                case 1 -> marks.get(":, 0:3").muli(2);
                case 2 -> marks.set(new NDIndex("4"), 7);
                default -> {
                    NDArray row = marks.get("0:1");
                    marks.muli(3);
                    marks = marks.add(row);
                }
            }
            return new State(X0, marks);
        }

        @Override
        public State step(State state, Round round) {
            return new State(round.mix(state.models()), state.marks().add(1));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void anInitThatWritesToItsArraysGetsWhatItWrote(int way) {
        try (Run few = served(6, 2).algorithm(new Writing(way, true)).run(2);
                Run all = served(6, 2).algorithm(new Writing(way, false)).run(2)) {
            assertArrayEquals(all.state("marks"), few.state("marks"));
        }
    }

    /** Mixes first if {@code late} is set, so that each participant ends with a model of its own. */
    record Stepping(boolean late) implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public boolean separable() {
            return true;
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            Messages messages = round.messages().relativeTo(state.models());
            NDArray X = late ? messages.mix(state.models()) : state.models(),
                    Y = round.local().descend(X, 0.1);
            return new GossipSgd.State(late ? Y : messages.mix(Y));
        }
    }

    @Test
    void aSeparableAlgorithmThatLeavesDifferentModelsIsRefused() {
        assertEquals(
                "Stepping.step needs to leave all clients with the server's model if it is separable(), got different"
                        + " models; say stepsItself() if it needs the model with which the round began, end each round with"
                        + " the mix, or leave out separable()",
                refusal(() -> served(6, 2).algorithm(new Stepping(true)).run(1)));
    }

    @Test
    void aForkSaysIfItLosesTheErrorsOfCompression() {
        try (Run run = served(6, 2)
                .channel(c -> c.compress(new TopK(0.1)))
                .algorithm(new Stepping(false))
                .run(1)) {
            assertTrue(
                    notes(() -> run.fork(e -> e.algorithm(new Stepping(true))).close())
                            .contains("the errors and copies of the compression"));
            assertFalse(notes(() -> run.fork(e -> e.batch(1)).close()).contains("Compression"));
        }
    }
}
