package grapevine.teaching;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import grapevine.algorithms.DFedSam;
import grapevine.algorithms.GossipSgd;
import grapevine.core.Algorithm;
import grapevine.core.Messages.Message;
import grapevine.core.Round;
import grapevine.graph.MixingMatrix;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Typical wrong solutions of "write gossip SGD": each breaks the law that names its mistake. */
class LawsTest {

    interface Homework extends Algorithm<Homework.Models> {
        record Models(NDArray models) implements Algorithm.State {}

        double learningRate();

        NDArray next(NDArray X, Round round);

        default NDArray descent(NDArray X, Round round) {
            return X.sub(round.gradients(X).mul(round.scheduled(learningRate())));
        }

        @Override
        default Models init(NDArray X0) {
            return new Models(X0);
        }

        @Override
        default Models step(Models state, Round round) {
            return new Models(next(state.models(), round));
        }
    }

    record Right(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return round.mix(descent(X, round));
        }
    }

    record NeverMixes(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return descent(X, round);
        }
    }

    record ClimbsUp(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return round.mix(X.add(round.gradients(X).mul(round.scheduled(learningRate))));
        }
    }

    record MixesOnlyGradients(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return X.sub(round.mix(round.gradients(X)).mul(round.scheduled(learningRate)));
        }
    }

    /** The mean of the neighbours' models only. */
    record ForgetsItself(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            NDList means = new NDList();
            for (List<Message> received : round.messages().received(new NDList(descent(X, round)))) {
                NDArray sum = received.get(0).parts().get(0);
                for (Message message : received.subList(1, received.size()))
                    sum = sum.add(message.parts().get(0));
                means.add(sum.div(received.size()));
            }
            return ai.djl.ndarray.NDArrays.concat(means, 0);
        }
    }

    /** Adds the neighbours' average to the own model instead of taking it. */
    record AddsInsteadOfAveraging(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return descent(X, round).add(round.mix(X)).mul(0.6);
        }
    }

    record AveragesBehindTheChannelsBack(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return X.zerosLike().add(descent(X, round).mean(new int[] {0}, true));
        }
    }

    record ChangesTheOldState(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return round.mix(X.subi(round.gradients(X).mul(round.scheduled(learningRate))));
        }
    }

    record RollsItsOwnDice(double learningRate) implements Homework {
        private static final Random DICE = new Random();

        @Override
        public NDArray next(NDArray X, Round round) {
            return X.add(round.mix(descent(X, round)).sub(X).mul(DICE.nextDouble()));
        }
    }

    record IgnoresTheSchedule(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return round.mix(X.sub(round.gradients(X).mul(learningRate)));
        }
    }

    record IgnoresRateAndSchedule(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return round.mix(X.sub(round.gradients(X).mul(0.1)));
        }
    }

    record DescendsRarely(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return round.mix(round.local().t() % 20 == 19 ? descent(X, round) : X);
        }
    }

    record LetsTheFirstClientLead(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            NDArray first = X.getManager()
                    .arange((int) X.getShape().get(0))
                    .eq(0)
                    .toType(DataType.FLOAT64, false)
                    .reshape(-1, 1);
            NDArray Y = round.mix(descent(X, round));
            return Y.add(X.sub(Y).mul(first));
        }
    }

    /** Sends as often as it likes, and copies from the row of another client. */
    record Peeks(double learningRate, int exchanges, int offset, int fromRound) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            NDArray Y = descent(X, round);
            for (int k = 0; k < exchanges; k++) Y = round.mix(Y);
            if (round.local().t() < fromRound) return Y;
            return Y.add(X.get(offset + ":").concat(X.get(":" + offset))).div(2);
        }
    }

    /** Passes on in one exchange what takes two. */
    record AsksTheNeighboursOfNeighbours(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            List<List<Message>> inboxes = round.messages().received(new NDList(X));
            NDList rows = new NDList();
            for (List<Message> inbox : inboxes)
                rows.add(inboxes.get(inbox.get(0).sender()).get(0).parts().head());
            return descent(X, round)
                    .add(ai.djl.ndarray.NDArrays.concat(rows, 0))
                    .div(2);
        }
    }

    record MixesOften(double learningRate, int exchanges) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            NDArray Y = descent(X, round);
            for (int k = 0; k < exchanges; k++) Y = round.mix(Y);
            return Y;
        }
    }

    record MixesRarely(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return round.local().t() % 10 == 9 ? round.mix(descent(X, round)) : descent(X, round);
        }
    }

    record MixesGently(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return descent(X, round).add(round.mix(X).sub(X).mul(0.1));
        }
    }

    record Decays(double learningRate, double weightDecay) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return round.mix(descent(X, round).sub(X.mul(round.scheduled(learningRate) * weightDecay)));
        }
    }

    record NeedsAllLinks(double learningRate) implements Homework {
        @Override
        public void check(MixingMatrix W) {
            int n = W.topology().clients();
            if (W.topology().links() != n * (n - 1) || W.topology().participants() > 0)
                throw new IllegalArgumentException("needs all links");
        }

        @Override
        public NDArray next(NDArray X, Round round) {
            return round.mix(descent(X, round));
        }
    }

    record CallsItEta(float eta) implements Homework {
        @Override
        public double learningRate() {
            return eta;
        }

        @Override
        public NDArray next(NDArray X, Round round) {
            return round.mix(descent(X, round));
        }
    }

    record AddsNoise(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return round.mix(descent(X, round)).add(round.local().gaussian(X).mul(round.scheduled(learningRate)));
        }
    }

    record MissesTheMinimum(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return round.mix(descent(X, round).add(0.01 * round.scheduled(learningRate)));
        }
    }

    record MixesInPairsOnly(double learningRate) implements Homework {
        @Override
        public NDArray next(NDArray X, Round round) {
            return round.messages().clients() == 2 ? round.mix(descent(X, round)) : descent(X, round);
        }
    }

    static Stream<Algorithm<?>> right() {
        return Stream.of(
                new DFedSam(4),
                new MixesOften(0.1, 20),
                new MixesRarely(0.1),
                new MixesGently(0.1),
                new Right(0.0005),
                new Decays(0.1, 0.01),
                new NeedsAllLinks(0.1),
                new CallsItEta(0.1f));
    }

    @ParameterizedTest
    @MethodSource("right")
    @Tag("slow")
    void anUnusualRightSolutionKeepsAllLaws(Algorithm<?> right) {
        assertEquals(Set.of(), broken(right));
    }

    @Test
    void aRateThatActsLateOrIsZeroFollowsTheSchedule() {
        assertEquals(Optional.empty(), Law.SCHEDULE.brokenBy(new DescendsRarely(0.1)));
        assertEquals(Optional.empty(), Law.SCHEDULE.brokenBy(new Right(0)));
    }

    @Test
    void noiseIsNotTakenForUnequalTreatment() {
        assertEquals(false, Law.CLIENTS_ALIKE.appliesTo(new AddsNoise(0.1)));
    }

    @Test
    void aFailureThatTwoClientsDoNotShowIsShownWithEight() {
        Algorithm<?> wrong = new MixesInPairsOnly(0.1);
        assertEquals(
                "Eight clients stand in a ring, and their gradients are 0. After 300 rounds, one of yours is still",
                Law.AGREEMENT.brokenBy(wrong).orElseThrow().replaceAll(" \\d\\.\\d.*", ""));
    }

    static Stream<Arguments> wrong() {
        return Stream.of(
                Arguments.of(new NeverMixes(0.1), Law.AGREEMENT),
                Arguments.of(new ClimbsUp(0.1), Law.OPTIMUM),
                Arguments.of(new MixesOnlyGradients(0.1), Law.AGREEMENT),
                Arguments.of(new ForgetsItself(0.1), Law.AGREEMENT),
                Arguments.of(new AddsInsteadOfAveraging(0.1), Law.CONSENSUS_STAYS),
                Arguments.of(new AveragesBehindTheChannelsBack(0.1), Law.ONE_LINK),
                Arguments.of(new Peeks(0.1, 1, 1, 0), Law.ONE_LINK),
                Arguments.of(new Peeks(0.1, 20, 2, 0), Law.ONE_LINK),
                Arguments.of(new Peeks(0.1, 4, 4, 0), Law.ONE_LINK),
                Arguments.of(new Peeks(0.1, 1, 4, 5), Law.ONE_LINK),
                Arguments.of(new AsksTheNeighboursOfNeighbours(0.1), Law.ONE_LINK),
                Arguments.of(new MissesTheMinimum(0.1), Law.OPTIMUM),
                Arguments.of(new ChangesTheOldState(0.1), Law.STEPS),
                Arguments.of(new RollsItsOwnDice(0.1), Law.REPEATS),
                Arguments.of(new IgnoresTheSchedule(0.1), Law.SCHEDULE),
                Arguments.of(new IgnoresRateAndSchedule(0.1), Law.SCHEDULE),
                Arguments.of(new LetsTheFirstClientLead(0.1), Law.CLIENTS_ALIKE));
    }

    @ParameterizedTest
    @MethodSource("wrong")
    @Tag("slow")
    void aWrongSolutionBreaksTheLawThatNamesItsMistake(Algorithm<?> wrong, Law law) {
        assertEquals(false, Laws.of(wrong).hold(law));
    }

    @Test
    void rightSolutionsKeepAllLaws() {
        assertEquals(Set.of(), broken(new Right(0.1)));
        assertEquals(Set.of(), broken(new GossipSgd()));
    }

    private static Set<Law> broken(Algorithm<?> algorithm) {
        Laws laws = Laws.of(algorithm);
        return Arrays.stream(Law.values()).filter(law -> !laws.hold(law)).collect(Collectors.toSet());
    }
}
