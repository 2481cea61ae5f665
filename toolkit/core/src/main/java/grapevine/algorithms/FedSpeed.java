package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.Messages;
import grapevine.core.Round;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.core.traits.ServerModel;

/**
 * FedSpeed: a penalty keeps each client near the server's model, and a correction removes the bias of that penalty, so
 * that clients can take many local steps.
 *
 * <pre>
 *   G' = G(Y + rho G / ||G||)                                                    (1)
 *   Y  &lt;- Y - eta (G' + lambda (Y - X_t + H))     from Y = X_t                    (2)
 *   H  &lt;- H + Y - X_t                            for participants                 (3)
 *   X_{t+1} = mean_S Y + mean of H over all clients                             (4)
 * </pre>
 *
 * <p>(1) seeks flat minima, as in {@link DFedSam}. It takes 20 local steps by default. With K local steps, (3) and (4) act
 * as momentum (1 - eta lambda)^K, which is 0.99 for one step at the defaults; {@code leNet} then collapses to chance
 * level, also at a lower learning rate. With few local steps, use {@link Scaffold}, which needs half as many gradients.
 *
 * <p>Per round: 2 gradients per local step, 2 messages of d floats per participant.
 *
 * <p>Sun, Shen, Huang, Ding, Tao, <a href="https://arxiv.org/abs/2302.10429">FedSpeed: Larger Local Interval, Less
 * Communication Round, and Higher Generalization Accuracy</a>, ICLR 2023, Algorithm 1 with alpha = 1. Differs: clients
 * are weighted by the size of their data. The authors' code clips gradients and decays weights, which is {@code
 * trainWith(new GradientClipping(10), new WeightDecay(1e-3))}; here these act on both gradients of (1), there on G' alone.
 *
 * @param learningRate eta in (2), > 0
 * @param lambda lambda in (2), the strength of the pull, >= 0
 * @param rho rho in (1), the distance to the worst point, >= 0
 */
@Guarantee(
        to = "correct the drift of local steps",
        unless = {Condition.ROUNDING, Condition.CRASHES, Condition.DEFENCE})
public record FedSpeed(double learningRate, double lambda, double rho) implements Served<FedSpeed.State> {
    private static final double TINY = 1e-12; // avoids division by zero

    /**
     * @param models X, shape (n, d)
     * @param held H, shape (n, d)
     * @param mean the mean of H over all clients, shape (1, d)
     */
    public record State(NDArray models, NDArray held, NDArray mean) implements Algorithm.State {}

    public FedSpeed {
        Hyperparameters.positive("FedSpeed", "learningRate", learningRate);
        if (!(lambda >= 0 && rho >= 0 && Double.isFinite(lambda + rho)))
            throw new IllegalArgumentException(
                    "FedSpeed(lambda, rho) needs finite numbers >= 0, got " + lambda + " and " + rho);
    }

    /** Uses 0.1 for learningRate, lambda and rho. */
    public FedSpeed() {
        this(0.1, 0.1, 0.1);
    }

    @Override
    public int gradients(int client) {
        return rho == 0 ? 1 : 2;
    }

    /** Twenty. With one step, its correction would act as a very large momentum. */
    @Override
    public int defaultLocalSteps() {
        return 20;
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0.zerosLike(), X0.get("0:1").zerosLike());
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray X = state.models();
        NDArray Y = local.iterate(X, local.steps(), (y, k) -> {
            NDArray G = local.gradients(y, k);
            if (rho > 0) {
                NDArray length = G.square().sum(new int[] {1}, true).sqrt().maximum(TINY);
                G = local.gradients(y.add(G.div(length).mul(rho)), k); // (1)
            }
            NDArray pull = y.sub(X).add(state.held()).mul(lambda);
            return y.sub(G.add(pull).mul(round.scheduled(learningRate))); // (2)
        });
        Messages messages = round.messages();
        NDArray average = round.messages().relativeTo(LAST_EXCHANGE).mix(Y),
                moved = messages.zeroLocalLayers(Y.sub(X)).mul(messages.arrived());
        NDArray mean = state.mean()
                .add(messages.zeroLocalLayers(Served.answer(average).sub(ServerModel.of(X, round, this)))
                        .mul(messages.participantsShare()));
        return new State(average.add(mean), state.held().add(moved), mean); // (3), (4)
    }
}
