package grapevine.teaching;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import grapevine.algorithms.GossipSgd;
import grapevine.core.Algorithm;
import grapevine.core.Messages.Message;
import grapevine.core.Round;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    static Stream<Arguments> wrong() {
        return Stream.of(
                Arguments.of(new NeverMixes(0.1), Law.AGREEMENT),
                Arguments.of(new ClimbsUp(0.1), Law.OPTIMUM),
                Arguments.of(new MixesOnlyGradients(0.1), Law.AGREEMENT),
                Arguments.of(new ForgetsItself(0.1), Law.AGREEMENT),
                Arguments.of(new AddsInsteadOfAveraging(0.1), Law.CONSENSUS_STAYS),
                Arguments.of(new AveragesBehindTheChannelsBack(0.1), Law.ONE_LINK),
                Arguments.of(new ChangesTheOldState(0.1), Law.STEPS),
                Arguments.of(new RollsItsOwnDice(0.1), Law.REPEATS),
                Arguments.of(new IgnoresTheSchedule(0.1), Law.SCHEDULE),
                Arguments.of(new LetsTheFirstClientLead(0.1), Law.CLIENTS_ALIKE));
    }

    @ParameterizedTest
    @MethodSource("wrong")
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
