package grapevine.algorithms;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.LocalOptimizer;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.TrainingOption;
import java.util.Set;

/**
 * DiLoCo: clients take many AdamW steps, and the server applies their mean change with Nesterov momentum.
 *
 * <pre>
 *   M &lt;- b1 M + (1 - b1) G(Y),     V &lt;- b2 V + (1 - b2) G(Y)^2                   (1)
 *   Y &lt;- (1 - eta lambda) Y - eta M / (1 - b1^k) / (sqrt(V / (1 - b2^k)) + eps)  (2)
 *   x &lt;- x + outer(mean_S Y - x)      after H steps (1), (2) from Y = x          (3)
 * </pre>
 *
 * <p>It is {@link FedAvg} with another inner optimizer, made for language models and hundreds of local steps. Each
 * client keeps M, V and its number of steps k from round to round, and never sends them. b1 = 0.9, b2 = 0.95 and eps =
 * 1e-8. It takes 20 local steps by default: with one step, the server's momentum acts on that of (1), and the accuracy
 * oscillates by ten points and more.
 *
 * <pre>{@code Experiment.federated(8, 8).localSteps(50).algorithm(new DiLoCo(0.001))}</pre>
 *
 * <p>Per round: H gradients, 2 messages of d floats per participant.
 *
 * <p>Douillard et al., <a href="https://arxiv.org/abs/2311.08105">DiLoCo: Distributed Low-Communication Training of
 * Language Models</a>, 2023, Algorithm 1. Differs: clients are weighted by the size of their data.
 *
 * @param learningRate eta in (2), > 0
 * @param weightDecay lambda in (2), >= 0
 * @param outer the server's optimizer in (3)
 */
public record DiLoCo(double learningRate, double weightDecay, OuterOptimizer outer) implements Served<DiLoCo.State> {

    /**
     * What the clients and the server keep.
     *
     * @param models X, shape (n, d)
     * @param moments M beside V, shape (n, 2 d)
     * @param steps k, shape (n, 1)
     * @param memory that of the outer optimizer, one row
     */
    public record State(NDArray models, NDArray moments, NDArray steps, NDArray memory) implements Algorithm.State {}

    public DiLoCo {
        Hyperparameters.positive("DiLoCo", "learningRate", learningRate);
        if (!(weightDecay >= 0 && Double.isFinite(weightDecay)))
            throw new IllegalArgumentException(
                    "DiLoCo(weightDecay) needs a finite weightDecay >= 0, got " + weightDecay);
        Hyperparameters.outer(outer);
    }

    /** Uses weightDecay 0.1, and at the server the rate 0.7 with Nesterov momentum 0.9. */
    public DiLoCo(double learningRate) {
        this(learningRate, 0.1, new OuterSgd(0.7, 0.9, true));
    }

    /** Uses learningRate 0.001. */
    public DiLoCo() {
        this(0.001);
    }

    /** A copy with this decoupled weight decay. */
    public DiLoCo weightDecay(double lambda) {
        return new DiLoCo(learningRate, lambda, outer);
    }

    /** A copy with this optimizer at the server. */
    public DiLoCo outer(OuterOptimizer optimizer) {
        return new DiLoCo(learningRate, weightDecay, optimizer);
    }

    /** It has momentum of its own. */
    @Override
    public boolean accepts(TrainingOption option) {
        return !(option instanceof LocalOptimizer);
    }

    /** Weight decay moves even clients without gradients. */
    @Override
    public Set<Promise> promises() {
        return weightDecay == 0 ? Served.super.promises() : Set.of(Promise.ENDS_WITH_EXCHANGE);
    }

    /** Twenty. With one step, the server's momentum would act on top of Adam's. */
    @Override
    public int defaultLocalSteps() {
        return 20;
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0.concat(X0, 1).zerosLike(), X0.get(":, 0:1").zerosLike(), outer.init(Served.answer(X0)));
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        LocalAdamW trained = new LocalAdamW(state.models(), state.moments(), state.steps())
                .train(local, round.scheduled(learningRate), weightDecay, local::gradients); // (1), (2)
        FedAvg.State served = FedAvg.served(
                new FedAvg.State(state.models(), state.memory()), trained.parameters(), outer, round); // (3)
        return new State(served.models(), trained.moments(), trained.steps(), served.memory());
    }
}
