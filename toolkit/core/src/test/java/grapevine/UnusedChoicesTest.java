package grapevine;

import static grapevine.fixtures.SmallTasks.refused;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.AdomPlus;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.Monna;
import grapevine.attacks.LabelFlip;
import grapevine.attacks.SignFlip;
import grapevine.channel.Choco;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.core.Algorithm;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.Round;
import grapevine.data.Digits;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.schedules.CosineDecay;
import grapevine.tasks.Quadratic;
import grapevine.training.GradientClipping;
import grapevine.training.Momentum;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A choice acts in some run of an experiment, a comparison, a sweep, a claim or a fork, or it is refused. */
class UnusedChoicesTest {

    private static final String ONE = "; leave out one of the two";
    private static final Experiment RING = Experiment.ring(4)
            .task(Quadratic.of(new double[][] {{1}, {1}, {1}, {1}}, new double[][] {{8}, {0}, {0}, {0}}));
    private static final Experiment LOSSY = RING.channel(c -> c.drop(0.1)),
            SMALL = Experiment.federated(2, 2).data(new Digits(40, 10, 0)).model("softmax");
    private static final String NO_MESSAGES = "drop(0.1) needs an algorithm that sends messages, got LocalOnly" + ONE,
            NO_SCHEDULE =
                    "schedule(new CosineDecay(9)) needs an algorithm that calls round.scheduled(learningRate), got ";

    /** Mixes in every so many rounds, and has no learning rate. */
    record Rarely(int period) implements Algorithm<LocalOnly.State> {
        @Override
        public LocalOnly.State init(NDArray X0) {
            return new LocalOnly.State(X0);
        }

        @Override
        public LocalOnly.State step(LocalOnly.State state, Round round) {
            return (round.local().t() + 1) % period == 0 ? new LocalOnly.State(round.mix(state.models())) : state;
        }
    }

    /** Trains twice in a round, each time with two steps. */
    record TwoSteps(double learningRate) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(server -> server.shareModel());
            all.clients(me -> {
                me.model().train(learningRate, 2);
                me.model().train(learningRate, 2);
                me.sendToServer("model", me.model().weights());
            });
            all.server(server -> server.model().set(server.inbox("model").weightedMean()));
        }
    }

    @Test
    void theSettingsAloneRefuseBeforeTheFirstRound() {
        refused(NO_MESSAGES, () -> LOSSY.algorithm(new LocalOnly()).run(0));
        refused(
                "churn(0.1) needs separate clients, got centralized()" + ONE,
                () -> SMALL.availability(a -> a.churn(0.1)).centralized().run(0));
        refused(
                "learningRate(0.5) needs clients that learn, got consensusOnly()" + ONE,
                () -> RING.consensusOnly().learningRate(0.5).run(0));
        refused(
                "Momentum needs clients that learn, got consensusOnly()" + ONE,
                () -> RING.consensusOnly().trainWith(new Momentum(0.9)).run(0));
        refused(
                "GradientClipping needs clients that learn, got consensusOnly()" + ONE,
                () -> RING.consensusOnly().trainWith(new GradientClipping(1)).run(0));
        refused(
                "untilRound(round) needs to lie after the fork at round 5, got 3; rounds count from the start of the first run",
                () -> RING.run(5).fork(e -> e.attack(1, new SignFlip().untilRound(3))));
        assertEquals(
                Experiment.ring(6).centralized(),
                Experiment.ring(4).centralized().clients(6));
        refused(
                "publicStart() needs the weights of startFrom(weights), got a random start" + ONE,
                () -> SMALL.publicStart().run(0));
    }

    @Test
    void aRateInTheNameOfAnAlgorithmNeedsClientsThatLearn() {
        String refusal = "gossipSgd(0.1) needs clients that learn, got consensusOnly()" + ONE;

        refused(refusal, () -> RING.gossipSgd(0.1).consensusOnly().run(0));
        refused(refusal, () -> RING.consensusOnly().gossipSgd(0.1).run(0));
        RING.gossipSgd(0.1).consensusOnly().gossipSgd().run(0).close();
    }

    @Test
    void anAttackOnMessagesNeedsMessages() {
        Experiment flipped = SMALL.attack(1, new SignFlip()),
                poisoned = SMALL.attack(1, new LabelFlip()),
                alone = flipped.algorithm(new LocalOnly());
        String refusal = "attack(1, new SignFlip()) needs an algorithm that sends messages, got LocalOnly" + ONE;

        refused(refusal, () -> alone.run(0));
        refused(refusal, () -> Experiment.compare(poisoned, alone));
        Experiment.compare(flipped, alone).close();
        try (Run run = poisoned.algorithm(new LocalOnly()).run(1)) {
            refused(refusal, () -> run.fork(e -> e.attack(1, new SignFlip())));
        }
    }

    @Test
    void aServerRefusesTheGammaOfACompressionBeforeTheFirstRound() {
        String needs = " needs neighbours that mix their models, got a server; choose the gamma 1";

        refused("the gamma of new Choco(new Quantized(4), 0.5)" + needs, () -> SMALL.channel(
                        c -> c.compress(new Choco(new Quantized(4), 0.5)))
                .run(0));
        refused("the gamma of new TopK(0.5, 0.2)" + needs, () -> SMALL.channel(c -> c.compress(new TopK(0.5, 0.2)))
                .run(0));
        SMALL.channel(c -> c.compress(new Choco(new Quantized(4), 1))).run(1).close();
    }

    /** Averages with one of its neighbours. */
    record ByMessages(double learningRate) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                me.model().train(learningRate);
                me.sendTo(me.id() ^ 1, "model", me.model().weights());
            });
            all.clients(me ->
                    me.model().set(me.inbox("model").weightedMean(me.model().weights())));
        }
    }

    @Test
    void aGammaActsOnModelsThatAreSentToSingleNeighbours() {
        Experiment ring = SMALL.topology(Topology.ring(4)).algorithm(new ByMessages(0.1));
        try (Run half = ring.channel(c -> c.compress(new Choco(new Quantized(4), 0.5)))
                        .run(2);
                Run whole = ring.channel(c -> c.compress(new Choco(new Quantized(4), 1)))
                        .run(2)) {
            assertFalse(Arrays.deepEquals(half.models(), whole.models()));
        }
    }

    @Test
    void whatTheModelOrAMissingRateShowsIsRefusedBeforeTheFirstRound() {
        String noStatistics = "localStatistics() needs batch normalisation, got a model without it" + ONE;

        refused(noStatistics, () -> SMALL.localStatistics().run(0));
        refused(
                noStatistics,
                () -> SMALL.localStatistics().algorithm(new TwoSteps(0.1)).run(0));
        refused(NO_SCHEDULE + "AdomPlus" + ONE, () -> RING.algorithm(new AdomPlus())
                .schedule(new CosineDecay(9))
                .run(0));
    }

    @Test
    void whatAShippedAlgorithmDoesNotUseIsRefusedAfterOneRound() {
        refused(
                "mixing(weights) needs a merge that uses the weights, got Monna" + ONE,
                () -> RING.algorithm(new Monna()).mixing(new UniformWeights()).run(1_000_000));
        assertEquals(1, Run.failed().rounds());
    }

    @Test
    void anOwnAlgorithmMayUseAChoiceRarelyButNotNever() {
        LOSSY.algorithm(new Rarely(50)).run(1).run(1).close();
        LOSSY.algorithm(new Rarely(150)).run(150).close();
        refused(
                NO_SCHEDULE + "UnusedChoicesTest.Rarely" + ONE,
                () -> RING.algorithm(new Rarely(1)).schedule(new CosineDecay(9)).run(2));
    }

    @Test
    void localStepsActIfAnAlgorithmTrainsWithTheirNumber() {
        Experiment twoSteps = SMALL.algorithm(new TwoSteps(0.1));

        assertTrue(warningsOf(() -> twoSteps.localSteps(2).run(1).close()).stream()
                .noneMatch(line -> line.contains("localSteps")));
        refused(
                "localSteps(3) needs an algorithm that calls me.steps(), or train without a number of steps, got"
                        + " UnusedChoicesTest.TwoSteps" + ONE,
                () -> twoSteps.localSteps(3).run(1));
    }

    @Test
    void inAComparisonAChoiceNeedsToApplyToOneExperiment() {
        Experiment weighted = LOSSY.mixing(new UniformWeights()).learningRate(0.2);

        assertEquals(List.of(), warningsOf(() -> weighted.compare(
                        new Monna(), new LocalOnly(), new Rarely(2), new GossipSgd())
                .run(1)
                .close()));
        refused(
                "mixing(weights) needs a merge that uses the weights, got Monna" + ONE,
                () -> weighted.compare(new Monna(), new LocalOnly()));
        refused(NO_MESSAGES, () -> Experiment.compare(RING, LOSSY.algorithm(new LocalOnly())));
    }

    @Test
    void inASweepAChoiceNeedsToApplyToOneCell() {
        Sweep alone = Sweep.of(LOSSY).seeds(0).algorithm("alone", e -> e.algorithm(new LocalOnly())),
                both = alone.algorithm("rarely", e -> e.algorithm(new Rarely(2)));

        refused(NO_MESSAGES, () -> alone.run(1));
        assertEquals(0.2, both.rates(0.2).run(2).rate("alone"));
        assertEquals(1, both.where("algorithm", "alone").run(1).done());
    }

    @Test
    void aSweepRefusesRatesAndATuningSeedThatNothingUses() {
        refused("rates(grid) needs clients that learn, got consensusOnly()" + ONE, () -> Sweep.of(
                        Experiment.ring(3).consensusOnly())
                .rates(0.1, 0.2)
                .run(1));
        refused(
                "tunedOn(7) needs something to tune, got nothing; call rates with several rates, or tune",
                () -> Sweep.of(RING).rates(0.1).tunedOn(7).run(1));
    }

    @Test
    void aSweepRefusesARateOrASeedThatItWouldReplace() {
        String needs = "the learningRate 0.5 needs a run that keeps it, got ";
        Sweep fixed = Sweep.of(RING.learningRate(0.5)).seeds(0),
                plain = Sweep.of(RING).seeds(0);

        refused(needs + "rates(grid)" + ONE, () -> fixed.rates(0.1).run(1));
        refused(
                needs + "ratesOf(results)" + ONE,
                () -> fixed.ratesOf(plain.rates(0.1).run(1)).run(1));
        refused(needs + "a factor that replaces it" + ONE, () -> fixed.vary("learningRate", 0.1, 0.2)
                .run(1));
        refused(needs + "rates(grid)" + ONE, () -> plain.vary(
                        "k", (e, k) -> e.klAdam().learningRate(0.5), 1)
                .rates(0.1, 0.2)
                .run(1));
        refused(
                needs + "rates(grid)" + ONE,
                () -> plain.algorithm("KL", e -> e.klAdam(0.5)).rates(0.1).run(1));
        refused(needs + "rates(grid)" + ONE, () -> Sweep.of(RING.gossipSgd(0.5))
                .algorithm("KL", e -> e.klAdam(0.5))
                .rates(0.1)
                .run(1));
        assertEquals(
                0.1,
                Sweep.of(RING.klAdam(0.5))
                        .algorithm("KL", e -> e)
                        .seeds(0)
                        .rates(0.1)
                        .run(1)
                        .rate("KL"));
        refused(
                "seed(7) needs to be one of the seeds that are run, got [0, 1, 2]; leave it out, or call seeds(7)",
                () -> Sweep.of(RING.seed(7)).run(1));
    }

    @Test
    void aClaimRefusesWhatNoContenderUsesOrKeeps() {
        Contender plain = Contender.of("plain", RING, 1);
        Claim claim = Claim.that("It helps")
                .system(plain)
                .rival(plain)
                .control(plain)
                .lowest("loss")
                .seeds(0, 1);

        refused(NO_MESSAGES, () -> claim.floor(Contender.of("alone", LOSSY.algorithm(new LocalOnly()), 1))
                .untuned()
                .run());
        refused(
                "the learningRate 0.5 needs a run that keeps it, got the tuning of the learning rate" + ONE,
                () -> claim.floor(Contender.of("fixed", RING.learningRate(0.5), 1))
                        .rates(0.1, 0.2)
                        .run());
    }

    @Test
    void aForkRefusesOnlyWhatItChoosesItself() {
        try (Run run = LOSSY.run(1);
                Run alone = run.fork(e -> e.algorithm(new LocalOnly()))) {
            refused(NO_MESSAGES.replace("0.1", "0.2"), () -> alone.fork(e -> e.channel(c -> c.drop(0.2))));
            refused(
                    NO_SCHEDULE + "AdomPlus" + ONE,
                    () -> run.fork(e -> e.schedule(new CosineDecay(9)).algorithm(new AdomPlus())));
        }
    }

    @Test
    void aStoredRunWithAnUnusedChoiceGoesOnAndIsRepeated(@TempDir Path folder) {
        try (Run old = Unchecked.run(LOSSY.algorithm(new LocalOnly()), 2)) {
            old.save(folder.resolve("old.run"));
            old.chart().save(folder.resolve("old.svg"));
        }
        try (Run resumed = Run.resume(folder.resolve("old.run"));
                Run repeated = Run.from(folder.resolve("old.svg"))) {
            assertEquals(3, resumed.run(1).rounds());
            assertEquals(2, repeated.rounds());
        }
    }
}
