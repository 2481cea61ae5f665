package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.Round;
import grapevine.core.traits.EqualJobs;
import grapevine.core.traits.ServerModel;
import grapevine.core.traits.StatelessServer;

/**
 * FedAvg: participants take local SGD steps, and the server moves to their mean; with an outer optimizer it is FedAvgM
 * or FedAdam.
 *
 * <pre>
 *   Y &lt;- Y - eta G(Y)                            H times, from the server's x    (1)
 *   Delta = mean_S Y - x,     x &lt;- x + outer(Delta)                              (2)
 * </pre>
 *
 * <p>The mean is weighted by the size of the clients' data. By default outer(Delta) = Delta, which gives the models of
 * {@link GossipSgd} around a server. If the clients' data differ, local steps lead away from the optimum; {@link
 * Scaffold} corrects that. If their numbers of steps differ, use {@link FedNova}. The server starts at the model of
 * client 0, and does nothing in a round in which no message reaches it. With {@code timing(t -> t.buffer(uploads))}, Delta
 * is the mean of updates from older models, which is FedBuff.
 *
 * <pre>{@code Experiment.federated(100, 10).localSteps(20).algorithm(new FedAvg(0.1).outer(new OuterAdam(0.01)))}</pre>
 *
 * <p>Per round: H gradients, 2 messages of d floats per participant.
 *
 * <p>McMahan, Moore, Ramage, Hampson, Aguera y Arcas, <a href="https://arxiv.org/abs/1602.05629">Communication-Efficient
 * Learning of Deep Networks from Decentralized Data</a>, AISTATS 2017, Algorithm 1; the outer optimizer as in Reddi et
 * al., <a href="https://arxiv.org/abs/2003.00295">Adaptive Federated Optimization</a>, ICLR 2021 (FedOpt).
 *
 * @param learningRate eta in (1), > 0
 * @param outer the server's optimizer in (2), such as {@link OuterSgd} or {@link OuterAdam}
 */
public record FedAvg(double learningRate, OuterOptimizer outer)
        implements Served<FedAvg.State>, EqualJobs, StatelessServer {

    /**
     * What the clients and the server keep.
     *
     * @param models X, shape (n, d)
     * @param memory that of the outer optimizer, one row
     */
    public record State(NDArray models, NDArray memory) implements Algorithm.State {}

    public FedAvg {
        Hyperparameters.positive("FedAvg", "learningRate", learningRate);
        Hyperparameters.outer(outer);
    }

    /** The server takes the participants' mean. */
    public FedAvg(double learningRate) {
        this(learningRate, new OuterSgd(1));
    }

    /** Uses learningRate 0.1. */
    public FedAvg() {
        this(0.1);
    }

    /** A copy with this optimizer at the server. */
    public FedAvg outer(OuterOptimizer optimizer) {
        return new FedAvg(learningRate, optimizer);
    }

    /** Whether the outer step has no momentum, and so never reads its memory. */
    @Override
    public boolean serverIsStateless() {
        return outer instanceof OuterSgd sgd && sgd.momentum() == 0;
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, outer.init(Served.answer(X0)));
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray X = state.models(), S = round.messages().staleModels(X);
        NDArray Y = local.descend(S, round.scheduled(learningRate), local.steps()); // (1)
        return served(state, S == X ? Y : Y.sub(S).add(X), outer, round);
    }

    /** Sends the participants' models Y to the server, which takes an outer step. */
    static State served(State state, NDArray Y, OuterOptimizer outer, Round round) {
        NDArray X = state.models(),
                mean = Served.answer(round.messages().relativeTo(LAST_EXCHANGE).mix(Y));
        if (!round.messages().reachServer())
            return new State(ServerModel.exists(round) ? round.messages().keepLocalLayers(X, Y) : Y, state.memory());
        // An outer step needs a model to begin at.
        if (!ServerModel.exists(round))
            return new State(round.messages().keepLocalLayers(X.zerosLike().add(mean), Y), state.memory());
        NDArray x = Served.answer(X);
        OuterOptimizer.Update update = outer.step(round.messages().zeroLocalLayers(mean.sub(x)), state.memory());
        NDArray next = X.zerosLike().add(x.add(update.change())); // (2)
        return new State(round.messages().keepLocalLayers(next, Y), update.memory());
    }
}
