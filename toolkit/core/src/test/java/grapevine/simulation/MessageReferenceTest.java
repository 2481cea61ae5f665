package grapevine.simulation;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.attacks.SignFlip;
import grapevine.channel.TopK;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.WeightedMean;
import grapevine.core.MessageReference;
import grapevine.core.Messages;
import grapevine.core.Round;
import grapevine.fixtures.StepAlgorithm;
import grapevine.tasks.Quadratic;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two clients upload y = (10, 4), relative to x = (9, 0) or to nothing. */
class MessageReferenceTest {
    private static final double[][] ONES = {{1, 1}, {1, 1}};
    private static final Experiment SERVER = Experiment.federated(2, 2).task(Quadratic.of(ONES, ONES));
    private static final Experiment SPARSE = SERVER.channel(c -> c.compress(new TopK(0.5)));

    private static NDArray rows(NDArray like, int rows, double first, double second) {
        return like.getManager().create(new double[][] {{first, second}}).repeat(0, rows);
    }

    private static NDArray upload(NDArray X, Round round, MessageReference reference, String route) {
        NDArray Y = rows(X, 2, 10, 4);
        return switch (route) {
            case "mix" -> round.messages().relativeTo(reference).mix(Y);
            case "mixOrDefend" ->
                round.messages()
                        .relativeTo(reference)
                        .mixOrDefend(new NDList(Y), new WeightedMean())
                        .head();
            case "named" -> round.messages().named("y").relativeTo(reference).mix(Y);
            default -> {
                NDArray sum = X.zerosLike();
                for (var upload :
                        round.messages().named("y").relativeTo(reference).toServer(i -> new NDList(Y.get(i))))
                    sum = sum.add(upload.parts().head().mul(upload.weight()));
                yield sum;
            }
        };
    }

    /** The server's model after one round, which must print nothing about references. */
    private static double[] merged(Experiment experiment, BiFunction<NDArray, Round, NDArray> step) {
        List<double[]> model = new ArrayList<>();
        List<String> said = warningsOf(() -> {
            try (Run run = experiment.algorithm(new StepAlgorithm(step)).run(1)) {
                model.add(run.models()[0]);
            }
        });
        assertEquals(
                List.of(),
                said.stream().filter(line -> line.contains("relative")).toList());
        return model.get(0);
    }

    private static double[] relativeToX(Experiment experiment, int rows, String route) {
        return merged(experiment, (X, round) -> upload(X, round, MessageReference.of(rows(X, rows, 9, 0)), route));
    }

    private static double[] asItIs(Experiment experiment, String route) {
        return merged(experiment, (X, round) -> upload(X, round, MessageReference.ZERO, route));
    }

    /** The update (1, 4) keeps its 4; y itself keeps its 10. */
    @ParameterizedTest
    @ValueSource(strings = {"mix", "mixOrDefend", "named", "toServer"})
    void compressionActsOnTheDifference(String route) {
        assertArrayEquals(new double[] {9, 4}, relativeToX(SPARSE, 2, route), 1e-12);
        assertArrayEquals(new double[] {9, 4}, relativeToX(SPARSE, 1, route), 1e-12);
        assertArrayEquals(new double[] {10, 0}, asItIs(SPARSE, route), 1e-12);
    }

    /** One client flips its update, which cancels that of the other. */
    @ParameterizedTest
    @ValueSource(strings = {"mix", "mixOrDefend", "named", "toServer"})
    void anAttackOnUpdatesActsOnTheDifference(String route) {
        Experiment attacked = SERVER.attack(1, new SignFlip().onUpdates());
        assertArrayEquals(new double[] {9, 0}, relativeToX(attacked, 2, route), 1e-12);
        assertArrayEquals(new double[] {0, 0}, asItIs(attacked, route), 1e-12);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mix", "mixOrDefend", "named"})
    void aDefenceCentresOnTheReference(String route) {
        Experiment defended = SERVER.consensus(new CentredClipping(1));
        double near = Math.hypot(1, 4), far = Math.hypot(10, 4);
        assertArrayEquals(new double[] {9 + 1 / near, 4 / near}, relativeToX(defended, 2, route), 1e-9);
        assertArrayEquals(new double[] {10 / far, 4 / far}, asItIs(defended, route), 1e-9);
    }

    /** Round 1 gives (10, 0), and keeps the error (0, 4). Round 2 sends that and the update (0, 4). */
    @Test
    void theLastExchangeIsTheModelWithWhichTheRoundBegan() {
        StepAlgorithm algorithm =
                new StepAlgorithm((X, round) -> upload(X, round, MessageReference.LAST_EXCHANGE, "mix"));
        try (Run run = SPARSE.algorithm(algorithm).run(2)) {
            assertArrayEquals(new double[] {10, 8}, run.models()[0], 1e-12);
        }
    }

    @Test
    void aReferenceThatDoesNotFitIsRefusedEvenWhereNothingReadsIt() {
        for (Experiment experiment : List.of(SPARSE, SERVER)) {
            assertEquals(
                    "relativeTo(array) needs 2 numbers for all clients, or 2 rows of these, got the shape (2, 3) for a message of the shape (2, 2)",
                    refusal(() -> merged(experiment, (X, round) -> round.messages()
                            .relativeTo(X.getManager().zeros(new Shape(2, 3)))
                            .mix(X))));
            assertEquals(
                    "relativeTo(references) needs one reference, or one for each part, got 2 for a message of 1 part",
                    refusal(() -> merged(experiment, (X, round) -> round.messages()
                            .relativeTo(MessageReference.ZERO, MessageReference.ZERO)
                            .mix(X))));
        }
        assertEquals(
                "relativeTo(array) needs an array, got null; MessageReference.ZERO stands for none",
                refusal(() -> MessageReference.of(null)));
    }

    private static Messages sinceLastExchange(Round round) {
        return round.messages().relativeTo(MessageReference.LAST_EXCHANGE);
    }

    /** Trains before and after the exchange. */
    private static NDArray around(NDArray X, Round round) {
        return round.local().descend(sinceLastExchange(round).mix(round.local().descend(X, 0.3)), 0.3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForkThatAddsAnAttackEqualsTheScheduledOneAlsoIfTheAlgorithmTrainsAfterItMixes(boolean alsoBefore) {
        Experiment honest = SERVER.task(Quadratic.of(ONES, new double[][] {{1, 2}, {3, 5}}))
                .algorithm(new StepAlgorithm((X, round) -> alsoBefore
                        ? around(X, round)
                        : round.local().descend(sinceLastExchange(round).mix(X), 0.3)));
        var flip = new SignFlip().onUpdates().by(1);
        try (Run scheduled = honest.attack(1, flip.fromRound(3)).run(6);
                Run begun = honest.run(3);
                Run fork = begun.fork(e -> e.attack(1, flip)).run(3)) {
            assertArrayEquals(scheduled.models(), fork.models());
        }
    }
}
