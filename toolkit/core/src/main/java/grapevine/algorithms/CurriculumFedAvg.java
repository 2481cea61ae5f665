package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.internal.ExampleScores;
import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.Round;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * FedAvg with a curriculum: in each round, a client starts with its easy examples and adds harder ones step by step.
 *
 * <pre>
 *   s_i(e) = the difficulty of client i's example e, by the server's x, its own last y_i, or both        (1)
 *   y_i &lt;- y_i - eta g_i(y_i)      for k = 0 .. H_i - 1, from x, on its easiest g(k / H_i) N_i examples    (2)
 *   x   &lt;- mean_S y_i                                                                                  (3)
 * </pre>
 *
 * <p>g is the {@link Pacing}. Ties in (1) are broken at random, and so is the whole order for a task without layers. Before
 * a client first takes part, y_i is x. It takes 20 local steps by default: with one step, clients only ever see their easiest
 * examples, and learn little. For a curriculum that lasts many rounds and suits any algorithm, use {@link
 * grapevine.schedules.Curriculum}.
 *
 * <pre>{@code
 *   Experiment.federated(20, 4).dirichlet(0.05).localSteps(50).algorithm(new CurriculumFedAvg(0.05)
 *       .scoring(CurriculumFedAvg.Scoring.LOCAL_LOSS).pacing(new Pacing(Pacing.Family.ROOT)))
 * }</pre>
 *
 * <p>Per round: H gradients, one or two forward passes over all examples, 2 messages of d floats per participant.
 *
 * <p>Vahidian and others, <a href="https://arxiv.org/abs/2212.12712">When Do Curricula Work in Federated Learning?</a>,
 * ICCV 2023. Differs: the share grows with each step, in the authors' code after each pass over it; the learning rate does
 * not decay within a round. The scores by predictions were not compared with the authors' code.
 *
 * @param learningRate eta in (2), > 0
 * @param order which examples come first
 * @param scoring the difficulty in (1)
 * @param pacing g in (2)
 */
public record CurriculumFedAvg(double learningRate, Order order, Scoring scoring, Pacing pacing)
        implements Served<CurriculumFedAvg.State> {

    /** Which examples come first. */
    public enum Order {
        /** The curriculum. */
        EASY_FIRST,
        /** The anti-curriculum. */
        HARD_FIRST,
        /** The random curriculum, which keeps only the pacing. */
        RANDOM
    }

    /** What makes an example hard. */
    public enum Scoring {
        /** Its cross-entropy under the server's model. */
        GLOBAL_LOSS,
        /** Its cross-entropy under the client's model after its last local training. */
        LOCAL_LOSS,
        /** The sum of the two. */
        BOTH_LOSSES,
        /** The server's model predicts a wrong class. */
        GLOBAL_PREDICTION,
        /** The client's model predicts a wrong class. */
        LOCAL_PREDICTION,
        /** The two models predict different classes. */
        BOTH_PREDICTIONS
    }

    /**
     * What the clients keep.
     *
     * @param models X, shape (n, d)
     * @param local Y, shape (n, d)
     * @param trained 1 for a client that has taken part, else 0, shape (n, 1)
     */
    public record State(NDArray models, NDArray local, NDArray trained) implements Algorithm.State {}

    public CurriculumFedAvg {
        Hyperparameters.positive("CurriculumFedAvg", "learningRate", learningRate);
        Records.require(order != null, "CurriculumFedAvg(order) needs an order, got null");
        Records.require(scoring != null, "CurriculumFedAvg(scoring) needs a scoring, got null");
        Records.require(pacing != null, "CurriculumFedAvg(pacing) needs a pacing, got null");
    }

    /** Starts with the fifth of the examples that have the least loss under the server's model, and adds linearly. */
    public CurriculumFedAvg(double learningRate) {
        this(learningRate, Order.EASY_FIRST, Scoring.GLOBAL_LOSS, new Pacing(Pacing.Family.LINEAR));
    }

    /** Uses learningRate 0.1. */
    public CurriculumFedAvg() {
        this(0.1);
    }

    /** A copy with this order. */
    public CurriculumFedAvg order(Order other) {
        return new CurriculumFedAvg(learningRate, other, scoring, pacing);
    }

    /** A copy with this scoring. */
    public CurriculumFedAvg scoring(Scoring other) {
        return new CurriculumFedAvg(learningRate, order, other, pacing);
    }

    /** A copy with this pacing. */
    public CurriculumFedAvg pacing(Pacing other) {
        return new CurriculumFedAvg(learningRate, order, scoring, other);
    }

    /** Twenty. With one step, clients would see only the start of their curriculum. */
    @Override
    public int defaultLocalSteps() {
        return 20;
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0, X0.get(":, 0:1").zerosLike());
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray X = state.models();
        int[][] ordered = ordered(state, local); // (1)
        int[] H = local.clientSteps();
        NDArray Y = local.descend(X, round.scheduled(learningRate), local.steps(), k -> pools(ordered, k, H)); // (2)
        NDArray mean = round.messages().relativeTo(LAST_EXCHANGE).mix(Y); // (3)
        return new State(mean, Y, state.trained().onesLike());
    }

    /** The examples from which each client draws in step k. */
    private int[][] pools(int[][] ordered, int k, int[] steps) {
        int[][] pools = new int[ordered.length][];
        for (int i = 0; i < pools.length; i++) {
            long count = Math.round(pacing.share((double) k / steps[i]) * ordered[i].length);
            pools[i] = Arrays.copyOf(ordered[i], (int) Math.max(1, count));
        }
        return pools;
    }

    private int[][] ordered(State state, Local local) {
        ExampleScores examples = new ExampleScores(local);
        double[][] scores =
                order == Order.RANDOM || !examples.classified() ? examples.equal() : scores(state, examples);
        SplittableRandom[] random = examples.generators();
        int sign = order == Order.HARD_FIRST ? -1 : 1;
        return IntStream.range(0, scores.length)
                .mapToObj(i -> ExampleScores.ascending(
                        IntStream.range(0, scores[i].length), e -> sign * scores[i][e], random[i]))
                .toArray(int[][]::new);
    }

    private double[][] scores(State state, ExampleScores examples) {
        NDArray X = state.models(), trained = state.trained();
        NDArray Y = state.local().mul(trained).add(X.mul(trained.neg().add(1)));
        return switch (scoring) {
            case GLOBAL_LOSS -> examples.losses(X);
            case LOCAL_LOSS -> examples.losses(Y);
            case BOTH_LOSSES -> examples.losses(X, Y);
            case GLOBAL_PREDICTION -> examples.errors(X);
            case LOCAL_PREDICTION -> examples.errors(Y);
            case BOTH_PREDICTIONS -> examples.disagreements(X, Y);
        };
    }
}
