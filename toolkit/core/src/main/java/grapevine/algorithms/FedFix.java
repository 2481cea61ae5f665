package grapevine.algorithms;

import ai.djl.ndarray.NDArray;
import grapevine.base.stored.Added;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.core.traits.ServerModel;

/**
 * Asynchronous federated averaging: the server averages the updates of the clients that have finished, and if
 * {@code fair} is true, it gives more weight to slower clients.
 *
 * <pre>
 *   Y_i &lt;- Y_i - eta G(Y_i)                 H times, from the model that client i was sent   (1)
 *   X_{t+1} = X_t + eta_g sum_S d_i (Y_i - sent_i) / n                                      (2)
 *   d_i = the rounds since client i was sent a model                                       (3)
 * </pre>
 *
 * <p>The schedule decides when the server averages: {@code graphs(new FixedInterval(0.2, 0.2))} is FedFix, {@code
 * graphs(new Buffered(0.2, 1))} is asynchronous FedAvg, and with more arrivals FedBuff. Without (3), that is with d_i =
 * 1, fast clients pull the model towards their own optimum. Every update is based on an older model, so the model
 * oscillates with many local steps or a large eta. To compare at equal virtual time, add {@code timed(true)} to the
 * schedule. The plain mean over a buffer of c clients is {@code new FedFix(eta, false).serverRate(n / c)}.
 *
 * <p>Per round: H gradients and 2 messages of d floats for each client that finishes.
 *
 * <p>Fraboni, Vidal, Kameni, Lorenzi, <a href="https://arxiv.org/abs/2206.10189">A General Theory for Federated
 * Optimization with Asynchronous and Heterogeneous Clients Updates</a>, JMLR 24, 2023. Differs: (3) counts rounds; the
 * paper knows how long each client takes. For clients of constant speed both are the same.
 *
 * @param learningRate eta in (1), > 0
 * @param fair whether to weight updates by (3)
 * @param serverRate eta_g in (2), > 0; schedules do not apply to it
 */
public record FedFix(double learningRate, boolean fair, @Added("1.0") double serverRate)
        implements Served<FedFix.State> {

    /**
     * @param models X, shape (n, d)
     * @param sent the model that each client works on, shape (n, d)
     * @param waited d of each client before this round, shape (1, n)
     */
    public record State(NDArray models, NDArray sent, NDArray waited) implements Algorithm.State {}

    public FedFix {
        Hyperparameters.positive("FedFix", "learningRate", learningRate);
        Hyperparameters.positive("serverRate", "rate", serverRate);
    }

    /** Uses serverRate 1. */
    public FedFix(double learningRate, boolean fair) {
        this(learningRate, fair, 1);
    }

    /** Uses learningRate 0.1 and weights updates by (3). */
    public FedFix() {
        this(0.1, true);
    }

    /** A copy with this learning rate at the server. */
    public FedFix serverRate(double rate) {
        return new FedFix(learningRate, fair, rate);
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0, X0.get(":, 0:1").transpose().zerosLike());
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray S = round.messages().staleModels(state.sent());
        NDArray Y = local.descend(S, round.scheduled(learningRate), local.steps()); // (1)
        NDArray moved = Y.sub(S), d = state.waited().add(1);
        NDArray sum = round.messages()
                .mix(fair ? moved.mul(Served.ofActive(d, round)) : moved, MessageKind.SHARES)
                .mul(round.messages().participantsShare());
        NDArray X = sum.mul(serverRate).add(ServerModel.of(state.models(), round, this)); // (2)
        X = round.messages().keepLocalLayers(X, Y);
        NDArray finished = round.messages().participating(),
                working = finished.mul(-1).add(1);
        NDArray waited = d.mul(Served.ofAll(finished, round).mul(-1).add(1)); // (3)
        return new State(X, X.mul(finished).add(state.sent().mul(working)), waited);
    }
}
