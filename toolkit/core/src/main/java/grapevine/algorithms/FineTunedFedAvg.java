package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Round;

/**
 * FedAvg in which each client uses its model after local training, the baseline for methods with personal models.
 *
 * <pre>
 *   Y &lt;- Y - eta G(Y)        H times, from the server's x; y_i is client i's personal model    (1)
 *   x &lt;- mean_S Y                                                                            (2)
 * </pre>
 *
 * <p>The server's model is that of {@link FedAvg}. Under label skew, {@link grapevine.metrics.PersonalAccuracy} is much
 * higher for y_i than for x, at no cost. A client keeps y_i until it takes part again, and the initial model before it first
 * does.
 *
 * <pre>{@code
 *   Experiment.federated(10, 10).dirichlet(0.1).localSteps(20).algorithm(new FineTunedFedAvg()).metric(new PersonalAccuracy())
 * }</pre>
 *
 * <p>Per round: H gradients, 2 messages of d floats per participant.
 *
 * @param learningRate eta in (1), > 0
 */
public record FineTunedFedAvg(double learningRate) implements Served<FineTunedFedAvg.State> {

    /**
     * What the clients keep.
     *
     * @param models X, shape (n, d)
     * @param personal Y, shape (n, d)
     */
    public record State(NDArray models, NDArray personal) implements Algorithm.State {}

    public FineTunedFedAvg {
        Hyperparameters.positive("FineTunedFedAvg", "learningRate", learningRate);
    }

    /** Uses learningRate 0.1. */
    public FineTunedFedAvg() {
        this(0.1);
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0);
    }

    @Override
    public State step(State state, Round round) {
        NDArray X = state.models();
        NDArray Y = round.local()
                .descend(X, round.scheduled(learningRate), round.local().steps()); // (1)
        NDArray mean = round.messages().relativeTo(LAST_EXCHANGE).mix(Y); // (2)
        return new State(mean, Y);
    }
}
