package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;
import static grapevine.core.MessageReference.ZERO;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.Round;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.core.traits.UploadEffects;

/**
 * SCAFFOLD: clients correct their local steps by the difference between the mean gradient of all clients and their own.
 *
 * <pre>
 *   Y  &lt;- Y - eta (G(Y) - C + c)              H times, from Y = X_t                (1)
 *   C' =  C - c + (X_t - Y) / (H eta)         for participants                    (2)
 *   X_{t+1} = mean_S Y,   c &lt;- c + sum_S (C' - C) / n                              (3)
 * </pre>
 *
 * <p>With full gradients it converges to the optimum, however different the clients' data; FedAvg does not. Clients have to store C between the rounds in which they participate. A client changes C only if
 * its upload has arrived, which the server acknowledges.
 *
 * <p>Under compression a client changes C by what the server gets, so that c stays their mean. For an unbiased compressor
 * it first divides that change by 1 + the relative squared error, as in DIANA. No defence keeps that mean, so with one,
 * clients send C' - c instead of C' - C, and c follows the defence's merge of the C'.
 *
 * <p>Per round: H gradients, 2 messages of 2 d floats per participant.
 *
 * <p>Karimireddy, Kale, Mohri, Reddi, Stich, Suresh, <a href="https://arxiv.org/abs/1910.06378">SCAFFOLD: Stochastic
 * Controlled Averaging for Federated Learning</a>, ICML 2020, Algorithm 1 with option II. Differs: clients are weighted
 * by the size of their data.
 *
 * @param learningRate eta, > 0
 */
@Guarantee(
        to = Guarantee.OPTIMUM,
        unless = {Condition.LARGE_COMPRESSION_ERROR, Condition.CRASHES, Condition.DEFENCE})
public record Scaffold(double learningRate) implements Served<Scaffold.State> {

    /**
     * @param models X, shape (n, d)
     * @param own C, shape (n, d)
     * @param common c, shape (1, d)
     */
    public record State(NDArray models, NDArray own, NDArray common) implements Algorithm.State {}

    public Scaffold {
        Hyperparameters.positive("Scaffold", "learningRate", learningRate);
    }

    /** Uses learningRate 0.1. */
    public Scaffold() {
        this(0.1);
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0.zerosLike(), X0.get("0:1").zerosLike());
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        double eta = round.scheduled(learningRate);
        NDArray X = state.models(), correction = state.own().mul(-1).add(state.common());
        NDArray Y = local.iterate(
                X,
                local.steps(),
                (y, k) -> y.sub(local.gradients(y, k).add(correction).mul(eta))); // (1)
        NDArray participants = round.messages().participating();
        NDArray change = eta == 0
                ? X.zerosLike() // steps of length 0 say nothing about the gradient
                : meanGradient(X.sub(Y), local, eta).sub(state.common()).mul(participants); // (2)
        change = round.messages().zeroLocalLayers(change);
        UploadEffects effects = UploadEffects.of(round);
        if (effects.contraction() < 1 && !effects.defended()) change = change.mul(effects.contraction());
        NDArray sent = effects.defended() ? change.sub(correction) : change;
        NDList mixed =
                round.messages().relativeTo(LAST_EXCHANGE, ZERO).mixOrDefend(new NDList(Y, sent), new WeightedMean());
        if (!effects.defended())
            change = effects.compressionError(1).map(change::add).orElse(change);
        return new State(
                mixed.get(0),
                state.own().add(change.mul(round.messages().arrived())),
                state.common()
                        .add(Served.answer(mixed.get(1)).mul(round.messages().participantsShare()))); // (3)
    }

    /** (X_t - Y) / (H eta), with each client's own H. */
    private static NDArray meanGradient(NDArray moved, Local local, double eta) {
        return Rows.equalSteps(local) ? moved.div(local.steps() * eta) : moved.div(Rows.stepLengths(local, eta, moved));
    }
}
