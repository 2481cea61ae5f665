package grapevine;

import static grapevine.CardsTest.assertHas;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.Scaffold;
import grapevine.attacks.SignFlip;
import grapevine.channel.Quantized;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.CoordinateMedian;
import grapevine.consensus.Krum;
import grapevine.consensus.NearestNeighbours;
import grapevine.consensus.TrimmedMean;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Consensus;
import grapevine.core.Federation;
import grapevine.core.Task;
import grapevine.data.Digits;
import grapevine.graph.Topology;
import grapevine.metrics.ClassificationReport;
import grapevine.tasks.Agreement;
import grapevine.tasks.Architectures;
import grapevine.tasks.Quadratic;
import grapevine.training.LocalLayers;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The view inside a round, against rounds that are computed by hand. */
class RoundViewTest {

    /** With the rate 1, each client sends its centre. */
    private static final Quadratic FIVE = Quadratic.of(
            new double[][] {{1, 1}, {1, 1}, {1, 1}, {1, 1}, {1, 1}},
            new double[][] {{1, 5}, {2, 3}, {3, 4}, {4.5, 1}, {50, 2}});

    private static final Experiment ALL = Experiment.complete(5).task(FIVE).gossipSgd(1);
    private static final Experiment SERVED = ALL.topology(Topology.federated(5, 5));

    record Phased(boolean server) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                me.model().train(1);
                me.memory().put("mine", me.model().weights());
                if (server) me.sendToServer("x", me.model().weights());
                else for (int j : me.neighbors()) me.sendTo(j, "x", me.model().weights());
            });
            if (server) all.server(it -> it.model().set(it.inbox("x").weightedMean()));
            else all.clients(me -> me.model().set(me.inbox("x").weightedMean()));
        }
    }

    record Largest() implements Consensus {
        @Override
        public NDList merge(NDList parts, NDArray weights) {
            return new NDList(parts.head().max(new int[] {1}));
        }
    }

    @Test
    void aRoundOfGossipSgdIsTheOneByHand() {
        // x = 0, g = -(3, 4), y = (1.5, 2); the neighbours send (1, 1.5) and (2.25, 0.5)
        assertHas(
                ALL.topology(Topology.ring(5)).gossipSgd(0.5).run(1).inspect(2),
                "before the round 2 0 0 0",
                "gradient of its loss there 2 5 -3 -4",
                "sent: message 0 2 2.5 1.5 2",
                "client 1 message 0 arrived 0.3333 2 1.803 1 1.5",
                "after the round 2 2.07 1.583 1.333");
    }

    @Test
    void eachDefenceShowsWhatItKeptWhereverItMerges() {
        for (Experiment e : List.of(
                ALL,
                SERVED,
                SERVED.algorithm(new FedAvg(1)),
                ALL.algorithm(new Phased(false)),
                SERVED.algorithm(new Phased(true)))) {
            Function<Consensus, RoundView> view = how -> e.consensus(how).run(1).inspect(0);
            assertHas(
                    view.apply(new CoordinateMedian()),
                    "discarded 100 % 50 % 50 % 100 % 100 %",
                    "[0] (1) (2) 3 (4.5) (50) 3");
            assertHas(
                    view.apply(new TrimmedMean(1)),
                    "discarded 100 % 0 % 0 % 50 % 50 %",
                    "result 0 % 33 % 33 % 17 % 17 %");
            assertHas(view.apply(new Krum(1, 2)), "result 0 % 50 % 50 % 0 % 0 %");
            assertHas(view.apply(new NearestNeighbours(1)), "result 25 % 25 % 25 % 25 % 0 %");
            assertHas(view.apply(new Largest()), "result 50 % 0 % 0 % 0 % 50 %");
        }
    }

    @Test
    void aClientShowsItsOwnMemoryAndNamedMessages() {
        assertHas(ALL.algorithm(new Phased(false)).run(1).inspect(2), "mine 2 5 3 4", "sent: x 2 5 3 4");
    }

    @Test
    void eachMessageHasEitherArrivedOrBeenDropped() {
        for (Experiment e :
                List.of(ALL, SERVED, ALL.algorithm(new Phased(false)), SERVED.algorithm(new Phased(true)))) {
            Run run = e.channel(c -> c.drop(0.5)).run(0);
            for (int round = 0; round < 10; round++) {
                String text = run.run(1).inspect(0).toString().replaceAll(" +", " ");
                for (int j = 1; j < 5; j++)
                    assertEquals(run.received(0, j).length == 0, text.contains("client " + j + " dropped"), text);
            }
        }
    }

    @Test
    void lateMessagesAndAbsentClientsAreNamed() {
        assertHas(
                ALL.channel(c -> c.staleness(2)).run(4).inspect(0),
                "2 rounds late",
                "still in transit, sent in round 4");
        Run crashed = ALL.availability(a -> a.crash(1, 3)).run(3);
        assertHas(crashed.inspect(0), "client 3 was absent");
        assertHas(crashed.inspect(3), "took no part");
        assertFalse(crashed.inspect(3).toString().contains("sent:"));
        assertFalse(crashed.inspect(3).toString().contains("gradient"));
        assertHas(ALL.availability(a -> a.split(0, 9, 3)).run(1).inspect(0), "client 3 was beyond a network partition");
    }

    @Test
    void recallIsThatOfTheScoresAndALoneClientMissesWhatItNeverHad() {
        Experiment skewed = Experiment.ring(5)
                .data(new Digits(200, 100, 0))
                .model("softmax")
                .shards(2);
        Run run = skewed.run(20);
        ClassificationReport scores = run.scores(1);
        assertHas(
                run.inspect(1),
                scores.classes().stream()
                        .map(c -> Math.round(100 * scores.of(c).recall()) + " %")
                        .collect(Collectors.joining(" ")));
        assertHas(
                skewed.algorithm(new LocalOnly(0.1)).run(20).inspect(1),
                "8 of the 10 classes. Its mean recall for them is 0 %.");
    }

    @Test
    void lookingChangesNoResultAndALoggedRoundEqualsARepeatedOne() {
        Experiment e = Experiment.ring(5).data(new Digits(100, 30, 0));
        for (Experiment one : List.of(
                e.klAdam(),
                e.asynchronous(),
                e.localSteps(3).channel(c -> c.reorder(0.3).compress(new Quantized(8))),
                e.attack(1, new SignFlip()).consensus(new CentredClipping()),
                e.trainWith(new LocalLayers(1)),
                e.model(new Architectures("softmax", "mlp(4)")).algorithm(new LocalOnly(0.1)),
                e.topology(Topology.federated(20, 3)).algorithm(new Scaffold(0.1)))) {
            Run watched = one.run(0), plain = one.run(3);
            assertHas(watched.inspect(1), "before round 1");
            for (int client = 0; client < 3; client++) watched.run(1).inspect(client);
            assertArrayEquals(
                    Insides.of(plain).simulation().models(),
                    Insides.of(watched).simulation().models(),
                    one.toString());
            assertEquals(
                    plain.history().last().bytes(), watched.history().last().bytes());
            assertEquals(plain.inspect(1).toString(), watched.inspect(1).toString());
            assertHas(plain.inspect(1), "recall on test examples");
        }
    }

    @Test
    void aNewForkShowsTheRoundAsItWas() {
        Run run = ALL.run(2);
        assertEquals(
                run.inspect(1).toString(),
                run.fork(e -> e.attack(1, new SignFlip()).consensus(new Krum()))
                        .inspect(1)
                        .toString());
        assertEquals(
                "inspect(client) needs a client in 0 .. 4, got 5",
                assertThrows(IllegalArgumentException.class, () -> run.inspect(5))
                        .getMessage());
    }

    @Test
    void aPlaygroundShowsTheChosenClientAtOnce() {
        try (Playground playground = ALL.play().step(3).choose("client", 2)) {
            assertEquals(ALL.run(3).inspect(2).html(), playground.session().clientCard());
            assertEquals("", playground.choose("client", "none").session().clientCard());
        }
    }

    @Test
    void aPlaygroundBeginsWithWhatTheDefenceKept() {
        try (Playground playground =
                ALL.consensus(new CoordinateMedian()).play().step(1).choose("client", 2)) {
            String card = playground.session().clientCard();
            assertEquals(card.indexOf("What "), card.indexOf("What CoordinateMedian kept"));
        }
    }

    @Test
    void samplesOfNumbersAreFoldedAndTheFateOfEachMessageIsNot() {
        Experiment crashed = ALL.availability(a -> a.crash(0, 3));
        assertFalse(crashed.run(1).inspect(0).html().contains("<details"), "these two numbers are the whole model");
        double[][] ones = new double[5][];
        Arrays.fill(ones, new double[] {1, 1, 1, 1, 1});
        RoundView view = crashed.task(Quadratic.of(ones, ones)).run(1).inspect(0);
        String open = view.html().replaceAll("(?s)<details>.*?</details>", "").replaceAll("<[^>]*>", " ");
        assertHas(open, "It took 1 gradient", "clients 1, 2, 4 arrived", "client 3 was absent");
        assertFalse(open.contains("norm"), open);
        assertHas(view, "model before the round 5 0", "client 1 message 0 arrived");
    }

    @Test
    void aClippedMessageIsNotCalledDiscardedAndShowsItsPull() {
        // Its weight 1/4 times the radius 1.
        Task far = Agreement.from(new double[][] {{1, 1}, {1, 1}, {1, 1}, {3e6, 4e6}});
        assertHas(
                Experiment.complete(4)
                        .task(far)
                        .consensus(new CentredClipping(1))
                        .run(1)
                        .inspect(0),
                "discarded 0 % 0 % 0 % 0 %",
                "< 1 %",
                "moves by 0 0 0.25");
    }

    @Test
    void attackersWhoStandInForEachOtherShowTheirJointEffect() {
        // The median of -5, -4, 1, 2 and 3 is 1, and that of the honest values is 2.
        Experiment e =
                Experiment.complete(5).task(Agreement.from(1, 2, 3, 4, 5)).attack(2, new SignFlip().by(3, 4));
        assertHas(
                e.consensus(new CoordinateMedian()).run(1).inspect(0), "Without all attackers, the result moves by 1.");
    }

    @Test
    void aTieIsShownAsTheDefenceBrokeIt() {
        Run run = Experiment.complete(3)
                .task(Agreement.from(0, 1, 2))
                .consensus(new NearestNeighbours(1))
                .run(1);
        assertHas(run.inspect(1), "[0] 0 1 (2) 0.5");
    }
}
