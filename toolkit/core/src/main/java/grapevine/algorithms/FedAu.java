package grapevine.algorithms;

import ai.djl.ndarray.NDArray;
import grapevine.base.stored.Added;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.core.traits.ServerModel;

/**
 * FedAU: the server gives more weight to clients that participate rarely, using the mean number of rounds between their
 * updates.
 *
 * <pre>
 *   Y &lt;- Y - eta G(Y)                            H times, from Y = X_t            (1)
 *   X_{t+1} = X_t + eta_g sum_S w_i (Y_i - X_t) / n                              (2)
 *   w_i = mean length of the gaps of client i that have ended; 1 at first         (3)
 * </pre>
 *
 * <p>The mean over participants converges to the optimum of the clients that participate most. (2) converges to the
 * optimum of all clients, without knowing how likely each one is to participate. If all are equally likely, FedAvg
 * ({@code gossipSgd()}) has less noise. A gap ends after {@code longest} rounds at the latest, which limits the weight
 * of rare clients.
 *
 * <p>Per round: H gradients, 2 messages of d floats per participant.
 *
 * <p>Wang, Ji, <a href="https://arxiv.org/abs/2306.03401">A Lightweight Method for Tackling Unknown Participation
 * Statistics in Federated Averaging</a>, ICLR 2024, Algorithms 1 and 2. Differs: clients are weighted by the size of
 * their data.
 *
 * @param learningRate eta in (1), > 0
 * @param longest K, the largest gap in rounds that (3) can count, >= 1
 * @param serverRate eta_g in (2), > 0; schedules do not apply to it
 */
public record FedAu(double learningRate, int longest, @Added("1.0") double serverRate) implements Served<FedAu.State> {

    /**
     * @param models X, shape (n, d)
     * @param weight w of each client, shape (1, n)
     * @param gaps number of gaps that have ended, shape (1, n)
     * @param gap length of the current gap, shape (1, n)
     */
    public record State(NDArray models, NDArray weight, NDArray gaps, NDArray gap) implements Algorithm.State {}

    public FedAu {
        Hyperparameters.positive("FedAu", "learningRate", learningRate);
        if (longest < 1) throw new IllegalArgumentException("FedAu(longest) needs longest >= 1, got " + longest);
        Hyperparameters.positive("serverRate", "rate", serverRate);
    }

    /** Uses serverRate 1. */
    public FedAu(double learningRate, int longest) {
        this(learningRate, longest, 1);
    }

    /** Counts gaps of at most 50 rounds. */
    public FedAu(double learningRate) {
        this(learningRate, 50);
    }

    /** Uses learningRate 0.1. */
    public FedAu() {
        this(0.1);
    }

    /** A copy with this learning rate at the server. */
    public FedAu serverRate(double rate) {
        return new FedAu(learningRate, longest, rate);
    }

    @Override
    public State init(NDArray X0) {
        NDArray zeros = X0.get(":, 0:1").transpose().zerosLike();
        return new State(X0, zeros.add(1), zeros, zeros);
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray X = state.models(), Y = local.descend(X, round.scheduled(learningRate), local.steps()); // (1)
        NDArray sum = round.messages()
                .mix(Y.sub(X).mul(Served.ofActive(state.weight(), round)), MessageKind.SHARES)
                .mul(round.messages().participantsShare());
        NDArray participants = Served.ofAll(round.messages().arrived(), round),
                gap = state.gap().add(1);
        NDArray ends = participants.maximum(gap.gte(longest).toType(gap.getDataType(), false)),
                continues = ends.mul(-1).add(1);
        NDArray mean =
                state.weight().mul(state.gaps()).add(gap).div(state.gaps().add(1));
        return new State(
                round.messages().keepLocalLayers(sum.mul(serverRate).add(ServerModel.of(X, round, this)), Y), // (2)
                mean.mul(ends).add(state.weight().mul(continues)), // (3)
                state.gaps().add(ends),
                gap.mul(continues));
    }
}
