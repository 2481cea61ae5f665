package grapevine;

import static grapevine.fixtures.SmallTasks.refused;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.DiLoCo;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedNova;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.Scaffold;
import grapevine.attacks.SignFlip;
import grapevine.channel.ConstantTime;
import grapevine.channel.LinkMatrix;
import grapevine.channel.Stragglers;
import grapevine.core.Algorithm;
import grapevine.core.Attack;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.Local;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.data.Digits;
import grapevine.fixtures.StoredFiles;
import grapevine.graph.Participants;
import grapevine.graph.ServerWeights;
import grapevine.graph.Topology;
import grapevine.tasks.Quadratic;
import grapevine.training.LocalEpochs;
import grapevine.training.Momentum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a server's rounds take and show, and what a run says where a default has two meanings. */
class RightDefaultsTest {
    /** Each model is one number of 8 bytes. */
    private static final Experiment FIVE = Experiment.federated(5, 5)
            .task(Quadratic.of(new double[][] {{1}, {1}, {1}, {1}, {1}}, new double[][] {{10}, {11}, {12}, {13}, {14}}))
            .algorithm(new FedAvg(0.1));

    private static double time(Experiment experiment) {
        try (Run run = experiment.run(1)) {
            return run.history().last().time();
        }
    }

    @Test
    void aServersRoundLastsADownloadAndAnUpload(@TempDir Path folder) throws IOException {
        Experiment slow = FIVE.channel(c -> c.bandwidth(8));
        assertEquals(2, time(slow));
        assertEquals(2 + 3, time(slow.timing(t -> t.link(new ConstantTime(3)))));
        assertEquals(2 + 4, time(slow.timing(t -> t.compute(new ConstantTime(4)).deadline(100))));
        // The client with the slow link needs 4 + 1 + 4, and the one that computes slowly 1 + 5 + 1.
        Path file = Files.writeString(folder.resolve("devices.csv"), "device,speed\n0,2\n1,8\n2,8\n3,8\n4,8\n");
        assertEquals(
                9,
                time(FIVE.channel(c -> c.bandwidth(LinkMatrix.read(file, "speed")))
                        .timing(t -> t.compute(new Stragglers(new ConstantTime(1), 5, List.of(1))))));
    }

    private record Watching(List<Double> seen) implements Attack {
        @Override
        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
            if (own.size(0) == 1 && own.size(1) == 1 && honest.size(0) > 0)
                Arrays.stream(honest.toDoubleArray()).forEach(seen::add);
            return own;
        }
    }

    private record Uploading() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(server -> server.shareModel());
            all.clients(me -> {
                me.model().train(0.1);
                me.sendToServer("model", me.model().weights());
            });
            all.server(server -> server.model().set(server.inbox("model").weightedMean()));
        }
    }

    private static List<Double> seenWithDrops(Algorithm<?> algorithm) {
        List<Double> seen = new ArrayList<>();
        FIVE.algorithm(algorithm)
                .channel(c -> c.drop(0.4))
                .attack(1, new Watching(seen).by(1).onUpdates())
                .run(1)
                .close();
        return seen.stream().map(x -> Math.round(10 * x) / 10.0).toList();
    }

    @Test
    void anAttackSeesTheUploadsThatWillBeDropped() {
        // Of the honest uploads, only that of client 4 arrives. Its gradient is -14, and its step 1.4.
        List<Double> steps = List.of(1.0, 1.2, 1.3, 1.4);
        assertEquals(List.of(1.0, 1.2, 1.3, 1.4, -10.0, -12.0, -13.0, -14.0), seenWithDrops(new Scaffold(0.1)));
        assertEquals(steps, seenWithDrops(new FedAvg(0.1)));
        assertEquals(steps, seenWithDrops(new Uploading()));
    }

    @Test
    void inspectShowsTheGradientAtTheOlderModelOnWhichAClientWorked() {
        Experiment buffered = FIVE.timing(t ->
                t.compute(new Stragglers(new ConstantTime(1), 2.5, List.of(1))).buffer(1));
        try (Run run = buffered.run(9)) { // the others finish twice before client 1, which began at 0
            String card = run.inspect(1).toString().replaceAll("\\s+", " ");
            assertTrue(card.contains("model at its first gradient 1 0 0 gradient of its loss there 1 11 -11"), card);
        }
    }

    /** It only averages in its first rounds. */
    private record WarmingUp(int rounds) implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public boolean stepsItself() {
            return true;
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            Local local = round.local();
            NDArray X = state.models();
            return init(round.mix(local.t() < rounds ? X : local.descend(X, 0.1, local.steps())));
        }
    }

    @Test
    void optionsApplyToAnAlgorithmWhoseFirstRoundsTakeNoGradient() {
        Experiment options = FIVE.trainWith(new Momentum(0.5), new LocalEpochs(2));
        try (Run plain = options.algorithm(new WarmingUp(0)).run(2)) {
            assertEquals(List.of(), warningsOf(() -> {
                try (Run late = options.algorithm(new WarmingUp(3)).run(5)) {
                    assertArrayEquals(plain.models(), late.models());
                }
            }));
        }
        assertEquals(
                List.of(),
                warningsOf(() -> options.algorithm(new WarmingUp(3)).run(2).close()));
        refused(
                "Momentum needs clients that compute gradients, got RightDefaultsTest.WarmingUp; leave out one of the two",
                () -> FIVE.trainWith(new Momentum(0.5))
                        .algorithm(new WarmingUp(1000))
                        .run(2));
    }

    /** It gives all clients the same number of steps, once it has begun. */
    private record Looping() implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public boolean stepsItself() {
            return true;
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            NDArray X = state.models();
            return init(round.mix(round.local().t() < 2 ? X : X.sub(round.gradients(X))));
        }
    }

    @Test
    void anOptionThatDoesNotFitIsRefusedAtTheFirstGradient() {
        try (Run run =
                FIVE.algorithm(new Looping()).trainWith(new LocalEpochs(2)).run(2)) {
            String message = assertThrows(IllegalArgumentException.class, () -> run.run(1))
                    .getMessage();
            assertTrue(message.contains("takes equally many for all clients"), message);
        }
    }

    private static String said(Experiment experiment) {
        List<String> warnings = new ArrayList<>();
        return StoredFiles.notes(() -> warnings.addAll(
                        warningsOf(() -> experiment.run(2).run(1).close())))
                + warnings;
    }

    private static void assertLacks(String words, Experiment experiment) {
        String said = said(experiment);
        assertFalse(said.contains(words), said);
    }

    @Test
    void anAttackAtAServerForgesUpdatesUnlessItAsksForModels() {
        assertArrayEquals(
                FIVE.attack(1, new SignFlip().onUpdates()).run(2).models(),
                FIVE.attack(1, new SignFlip()).run(2).models());
        Experiment declared = FIVE.attack(1, new SignFlip().onModels());
        assertTrue(assertThrows(IllegalArgumentException.class, () -> declared.algorithm(new FedNova(0.1))
                        .run(1))
                .getMessage()
                .contains("call onUpdates() on the attack"));
        assertTrue(declared.toString().contains("new SignFlip().onModels()"), declared.toString());
        assertEquals(
                new SignFlip().by(2).onUpdates(),
                new SignFlip().onModels().by(2).onUpdates());
        assertEquals(new SignFlip().onModels(), new SignFlip().onUpdates().onModels());
    }

    @Test
    void drawingBySizeIsRefusedUnlessTheWeightsAreChosen() {
        Experiment drawn = Experiment.federated(4, 2)
                .data(new Digits(40, 10, 0))
                .model("softmax")
                .graphs(new Participants().bySamples(true));
        refused(
                "graphs(new Participants().bySamples(true)) needs to know whether a client's size also counts in the mean, got no"
                        + " mixing(weights); call mixing(new ServerWeights(false)) for equal weights, as FedAvg needs, or"
                        + " mixing(new ServerWeights()) to count it twice",
                () -> drawn.run(1));
        assertLacks("twice", drawn.mixing(new ServerWeights()));
        assertLacks("twice", drawn.mixing(new ServerWeights(false)));
    }

    /** Counts the steps in which a client is said not to take part. */
    private record Absences() implements Algorithm<Absences.Counts> {
        record Counts(NDArray models) implements Algorithm.State {}

        @Override
        public Counts init(NDArray X0) {
            return new Counts(X0.zerosLike());
        }

        @Override
        public Counts step(Counts s, Round round) {
            return new Counts(round.mix(s.models).add(1).sub(round.messages().participating()));
        }
    }

    @Test
    void theClientsOfAPairwiseExchangeTakePartInIt() {
        Experiment pairs =
                FIVE.topology(Topology.ring(5)).algorithm(new Absences()).asynchronous();
        for (Experiment away :
                List.of(pairs.availability(a -> a.churn(0.3)), pairs.availability(a -> a.crash(10, 3)))) {
            assertArrayEquals(new double[5][1], away.run(40).models());
        }
    }

    private record Tracking(boolean declared, boolean named) implements Algorithm<Tracking.State> {
        record State(NDArray models, NDArray tracker, NDArray gradients) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0, X0.zerosLike(), X0.zerosLike());
        }

        @Override
        public State step(State s, Round round) {
            NDArray G = round.gradients(s.models);
            NDArray mixed = declared
                    ? round.messages().mix(s.tracker, MessageKind.SHARES)
                    : named ? round.messages().named("tracker").mix(s.tracker) : round.mix(s.tracker);
            NDArray Y = mixed.add(G).sub(s.gradients);
            return new State(round.mix(s.models.sub(Y.mul(0.01))), Y, G);
        }
    }

    @Test
    void severalLateArraysAreRefusedUnlessTheirKindsAreDeclared() {
        Experiment ring = FIVE.topology(Topology.ring(5)).algorithm(new Tracking(false, false)),
                stale = ring.channel(c -> c.staleness(2));
        for (Experiment late :
                List.of(stale, ring.channel(c -> c.reorder(0.2)), stale.algorithm(new Tracking(false, true))))
            assertTrue(assertThrows(IllegalArgumentException.class, () -> late.run(1))
                    .getMessage()
                    .contains("MessageKind.SHARES"));
        assertEquals(2, ring.run(2).rounds());
        assertEquals(2, stale.algorithm(new Tracking(true, false)).run(2).rounds());
    }

    @Test
    void anAlgorithmThatNeedsLocalStepsTakesTwenty() {
        try (Run usual = FIVE.algorithm(new DiLoCo()).run(1);
                Run twenty = FIVE.localSteps(20).algorithm(new DiLoCo()).run(1)) {
            assertArrayEquals(twenty.models(), usual.models());
        }
    }
}
