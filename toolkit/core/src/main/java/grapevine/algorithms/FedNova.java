package grapevine.algorithms;

import static grapevine.core.MessageReference.ZERO;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.core.traits.EffectiveSteps;
import grapevine.core.traits.ServerModel;
import grapevine.core.traits.UploadEffects;
import java.util.Arrays;
import java.util.stream.DoubleStream;

/**
 * FedNova: the server averages each participant's change per local step, so that clients with more steps do not count
 * more.
 *
 * <pre>
 *   y_i &lt;- y_i - eta g_i(y_i)                    H_i times, from the server's x  (1)
 *   x &lt;- x + (mean_S a_i) mean_S ((y_i - x) / a_i),     a_i = H_i                (2)
 * </pre>
 *
 * <p>Both means are weighted by the size of the clients' data. With local epochs, large clients take more steps, and
 * {@link FedAvg} counts their data twice over: it converges to the optimum of another objective. If all take equally
 * many steps, FedNova is FedAvg.
 *
 * <p>With {@code new Momentum(beta).reset(true)}, as in the paper, a_i is the sum of the gradients' coefficients in y_i -
 * x: (H_i - beta (1 - beta^H_i) / (1 - beta)) / (1 - beta). For any local optimizer that resets, it is how far a constant
 * gradient of 1 moves the model. If momentum is kept between rounds, all gradients count alike in the end, so a_i = H_i.
 *
 * <pre>{@code Experiment.federated(20, 5).imbalance(0.5).trainWith(new LocalEpochs(2)).algorithm(new FedNova())}</pre>
 *
 * <p>Per round: H_i gradients, 2 messages of d + 1 floats per participant.
 *
 * <p>Wang, Liu, Liang, Joshi, Poor, <a href="https://arxiv.org/abs/2007.07481">Tackling the Objective Inconsistency
 * Problem in Heterogeneous Federated Optimization</a>, NeurIPS 2020. Differs: local steps have no proximal term.
 *
 * @param learningRate eta in (1), > 0
 */
public record FedNova(double learningRate) implements Served<FedNova.State> {

    /**
     * All that the clients keep.
     *
     * @param models X, shape (n, d)
     */
    public record State(NDArray models) implements Algorithm.State {}

    public FedNova {
        Hyperparameters.positive("FedNova", "learningRate", learningRate);
    }

    /** Uses learningRate 0.1. */
    public FedNova() {
        this(0.1);
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0);
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray X = state.models(), Y = local.descend(X, round.scheduled(learningRate), local.steps()); // (1)
        NDArray a = Rows.column(effectiveSteps(local), X);
        if (UploadEffects.of(round).sizeMatters()) a = inRounds(a, round);
        NDList means = round.messages()
                .relativeTo(ZERO)
                .mixOrDefend(
                        new NDList(Y.sub(X).div(a), a), new WeightedMean(), MessageKind.SHARES, MessageKind.COUNTER);
        if (!round.messages().reachServer()) return new State(round.messages().keepLocalLayers(X, Y));
        NDArray next = means.get(0).mul(means.get(1)).add(ServerModel.of(X, round, this)); // (2)
        return new State(round.messages().keepLocalLayers(next, Y));
    }

    /** The unit of a_i cancels in (2), but a clipping radius or an attacker's noise is meant for a whole round's update. */
    private static NDArray inRounds(NDArray a, Round round) {
        NDArray taking = round.messages().participating();
        return a.div(a.mul(taking).sum().div(taking.sum().maximum(1)).maximum(1));
    }

    /** a_i; a round from outside an experiment has no optimizer. */
    private static DoubleStream effectiveSteps(Local local) {
        return local instanceof EffectiveSteps known
                ? Arrays.stream(known.effectiveSteps())
                : Arrays.stream(local.clientSteps()).asDoubleStream();
    }
}
