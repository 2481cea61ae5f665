package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.Rounding.assertEqualToRounding;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.GossipSgd;
import grapevine.channel.ConstantTime;
import grapevine.channel.Quantized;
import grapevine.channel.Stragglers;
import grapevine.channel.Times;
import grapevine.core.Algorithm;
import grapevine.core.Measurement;
import grapevine.core.Round;
import grapevine.data.Digits;
import grapevine.fixtures.TestEngines;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients around a server, and what a client can do on its own. */
class FederatedTest {
    private static final Experiment DIGITS = Experiment.federated(6, 2)
            .data(new Digits(300, 100, 0))
            .dirichlet(0.5)
            .model("softmax")
            .batch(8);

    /** FedAvg with a loop of its own: H steps, then the mean. */
    record Averaging(double learningRate) implements Algorithm<Averaging.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public boolean stepsItself() {
            return true;
        }

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            NDArray X = state.models();
            for (int k = 0; k < round.local().steps(); k++)
                X = X.sub(round.local().gradients(X, k).mul(round.scheduled(learningRate)));
            return new State(round.mix(X));
        }
    }

    @Test
    void everybodyGetsTheMeanOfTheParticipants() {
        Experiment five = Experiment.federated(5, 2).task(Agreement.from(1, 2, 4, 8, 16));
        try (Run run = five.run(1)) {
            double mean = run.models()[0][0];
            for (double[] model : run.models()) assertEquals(mean, model[0]);
            List<Double> sums = List.of(3.0, 5.0, 9.0, 17.0, 6.0, 10.0, 18.0, 12.0, 20.0, 24.0);
            assertTrue(sums.contains(2 * mean), "of two of them: " + mean);
            assertEquals(2 * 2, run.history().last().messages(), "up and down");
        }
        assertEquals(
                "Experiment.federated(5, 2).gossipSgd()",
                Experiment.federated(5, 2).toString());
    }

    @Test
    void thereIsOneFedAvg() {
        try (Run called = DIGITS.gossipSgd(0.1).localSteps(5).run(4);
                Run itself = DIGITS.algorithm(new Averaging(0.1)).localSteps(5).run(4);
                Run ring = Experiment.ring(4)
                        .data(new Digits(100, 20, 0))
                        .localSteps(3)
                        .run(4);
                Run other = ring.experiment().algorithm(new Averaging(0.1)).run(4)) {
            assertEqualToRounding(called.models(), itself.models());
            assertEqualToRounding(ring.models(), other.models());
        }
    }

    @Test
    @Tag("slow")
    void faultsAndResumingGoWithAServer(@TempDir Path folder) {
        Experiment plain = DIGITS.localSteps(2);
        for (Experiment experiment : List.of(
                plain,
                plain.euclideanAdam(),
                plain.klAdam(),
                plain.channel(c -> c.drop(0.3)),
                plain.channel(c -> c.compress(new Quantized(8)).bandwidth(1e4)),
                plain.availability(a -> a.churn(0.3).crash(3, 1))))
            try (Run whole = experiment.run(6);
                    Run half = experiment.run(3).save(folder.resolve("run"));
                    Run resumed = Run.resume(folder.resolve("run")).run(3)) {
                assertArrayEquals(whole.models(), resumed.models(), experiment.toString());
                assertTrue(Arrays.stream(whole.models())
                        .flatMapToDouble(Arrays::stream)
                        .allMatch(Double::isFinite));
                assertEquals(3, half.rounds());
            }
    }

    @Test
    void federatedLearningLearns() {
        try (Run run = DIGITS.gossipSgd(0.3).localSteps(10).run(60)) {
            assertTrue(run.accuracy() > 0.7, "accuracy " + run.accuracy());
        }
    }

    /** Else their memories of gradients would fade while they wait, and hold back the next that take part. */
    @Test
    void whoDoesNotTakePartKeepsWhatItRemembers() {
        double[][] one = new double[8][1], three = new double[8][1];
        for (int i = 0; i < 8; i++) {
            one[i][0] = 1;
            three[i][0] = 3;
        }
        double[] off = new double[2];
        for (int k = 0; k < 2; k++)
            try (Run run = Experiment.federated(8, k == 0 ? 8 : 1)
                    .task(Quadratic.of(one, three))
                    .euclideanAdam(0.05)
                    .run(60)) {
                off[k] = Math.abs(run.models()[0][0] - 3);
            }
        assertTrue(off[1] < off[0] && off[0] < 1, "one at a time " + off[1] + ", all together " + off[0]);
    }

    @Test
    void aRoundTakesAsLongAsItsParticipants() {
        Times slow = new Stragglers(new ConstantTime(1), 100, 0, 1, 2, 3);
        Experiment four = Experiment.federated(8, 2).consensusOnly().timing(t -> t.compute(slow));
        try (Run run = four.run(20)) {
            List<Double> times =
                    run.history().rows().stream().map(Measurement::time).toList();
            assertTrue(times.get(times.size() - 1) < 2000, "rounds of the four others take 1: " + times);
        }
        Experiment digits = DIGITS.timing(t -> t.compute(new ConstantTime(1))).localSteps(5);
        try (Run called = digits.gossipSgd().run(2);
                Run itself = digits.algorithm(new Averaging(0.1)).run(2)) {
            assertEquals(10, called.history().last().time());
            assertEquals(10, itself.history().last().time());
        }
    }

    @Test
    void whatAServerCannotDoIsRefused() {
        Experiment two = Experiment.federated(4, 2);
        String rest = "; leave out one of the two";
        refused(
                "federated(clients, participants) needs clients that reach the server, got .split(0, 5, 1); crash(round,"
                        + " clients) and churn(q) go with it",
                () -> two.availability(a -> a.churn(0.1).split(0, 5, 1)));
        refused(
                "federated(clients, participants) needs an algorithm whose round ends with the exchange, or what others do"
                        + " after it is lost, got new GossipSgd().order(GossipSgd.Order.COMBINE_THEN_ADAPT); with all clients as participants any algorithm will do",
                () -> two.algorithm(new GossipSgd().order(GossipSgd.Order.COMBINE_THEN_ADAPT)));
        String needs = "federated(clients, participants) needs ";
        refused(needs + "from 1 to 4 participants, got 5", () -> Experiment.federated(4, 5));
        refused(needs + "at least 2 clients, got 1", () -> Experiment.federated(1, 1));
        String late = needs + "messages that arrive in their round as they were sent, got ";
        String allowed = "; drop(q), compress(compression) and bandwidth(bytes) go with it";
        refused(late + ".delay(2)" + allowed, () -> two.channel(c -> c.delay(2).drop(0.1)));
        refused(
                needs + "synchronous rounds with one exchange, got asynchronous(); leave out one of the two",
                two::asynchronous);
    }

    /** F(x) = 1/2 c (x - m)^2 for each client. */
    @Test
    void lossesAreThoseWhoseGradientsAreTaken() {
        double[][] curvature = {{1}, {2}}, center = {{3}, {5}};
        Experiment two = Experiment.complete(2).task(Quadratic.of(curvature, center));
        try (Run run = two.algorithm(new Losses(1)).run(1)) {
            assertArrayEquals(new double[][] {{4.5}, {25}}, run.models());
        }
        Experiment digits = Experiment.complete(2)
                .data(new Digits(60, 20, 0))
                .model("softmax")
                .batch(8)
                .engine("PyTorch");
        try (Run run = digits.algorithm(new Losses(1)).run(1)) {
            for (double[] model : run.models())
                assertEquals(Math.log(10), model[0], 0.3, "ten classes, nothing learned");
        }
    }

    /** Ends at its losses. */
    record Losses(double learningRate) implements Algorithm<Losses.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            return new State(state.models().zerosLike().add(round.local().losses(state.models())));
        }
    }

    @Test
    void clientsMayStartApart() {
        for (String engine : TestEngines.among("PyTorch", "MXNet")) {
            Experiment experiment = Experiment.ring(3)
                    .data(new Digits(60, 20, 0))
                    .model("mlp(8)")
                    .engine(engine);
            try (Run same = experiment.run(0);
                    Run apart = experiment.differentStarts().run(0);
                    Run again = experiment.differentStarts().run(0)) {
                assertArrayEquals(same.models()[0], same.models()[1]);
                assertNotEquals(apart.models()[0][0], apart.models()[1][0]);
                assertArrayEquals(apart.models(), again.models());
                assertEquals(norm(same.models()[0]), norm(apart.models()[2]), 0.2 * norm(same.models()[0]));
            }
        }
    }

    private static double norm(double... model) {
        return Math.sqrt(Arrays.stream(model).map(x -> x * x).sum());
    }
}
