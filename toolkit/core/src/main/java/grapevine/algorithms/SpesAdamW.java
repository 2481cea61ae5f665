package grapevine.algorithms;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import grapevine.algorithms.internal.ExpertLayout;
import grapevine.core.Algorithm;
import grapevine.core.Layout;
import grapevine.core.Local;
import grapevine.core.LocalOptimizer;
import grapevine.core.ParameterSubsets;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.Task;
import grapevine.core.TrainingOption;
import java.util.Set;

/**
 * SPES with AdamW, as in its paper: a client computes gradients and keeps optimizer state only for the shared part of a
 * mixture and for its own experts.
 *
 * <pre>
 *   x_i[s] &lt;- AdamW(x_i[s], g_i[s])   H times, for the shared part and the experts of client i   (1)
 *   the exchange and the warm-up of {@link Spes}                                                 (2)
 * </pre>
 *
 * <p>AdamW is that of {@link DiLoCo}, in which every client trains the whole model. With p of d parameters trained, a
 * client holds d + 2 p numbers instead of 3 d, and computes p gradients instead of d; {@code metric(new
 * StateMemory())} measures what it holds. Clients with fewer experts than others hold as much as those.
 *
 * <pre>{@code
 *   var experts = new Experts(8, 32, 32).topK(2).balance(0.01).zLoss(0.001);
 *   Experiment.complete(4).data(new Shakespeare(4)).model(new MoeTransformer(experts, 2)).localSteps(20)
 *       .algorithm(new SpesAdamW(0.003, 8).warmUp(new ExpertMerging(0.1, 5)))
 * }</pre>
 *
 * <p>Per round: H gradients of p numbers, 1 message of p floats per link. {@link Spes} cites the paper and says what
 * differs.
 *
 * @param learningRate of AdamW, > 0
 * @param experts E, the number of experts in a layer, >= 1
 * @param weightDecay the decoupled weight decay of AdamW, >= 0
 * @param warmUp how experts are merged in the first rounds
 */
public record SpesAdamW(double learningRate, int experts, double weightDecay, ExpertMerging warmUp)
        implements Algorithm<SpesAdamW.State> {

    /**
     * What the clients keep.
     *
     * @param models X, shape (n, d)
     * @param moments the two of AdamW for the trained parameters, shape (n, 2 p)
     * @param steps the number of steps so far, shape (n, 1)
     */
    public record State(NDArray models, NDArray moments, NDArray steps) implements Algorithm.State {}

    public SpesAdamW {
        Hyperparameters.positive("SpesAdamW", "learningRate", learningRate);
        require(experts >= 1, "SpesAdamW(experts) needs experts >= 1, got " + experts);
        require(
                weightDecay >= 0 && Double.isFinite(weightDecay),
                "SpesAdamW(weightDecay) needs a finite weightDecay >= 0, got " + weightDecay);
        require(warmUp != null, "warmUp(merging) needs an ExpertMerging, got null");
    }

    /** Uses weightDecay 0.1, and no warm-up. */
    public SpesAdamW(double learningRate, int experts) {
        this(learningRate, experts, 0.1, ExpertMerging.NONE);
    }

    /** Uses learningRate 0.001 and 8 experts. */
    public SpesAdamW() {
        this(0.001, 8);
    }

    /** A copy with this decoupled weight decay. */
    public SpesAdamW weightDecay(double lambda) {
        return new SpesAdamW(learningRate, experts, lambda, warmUp);
    }

    /** A copy that merges similar experts in the first rounds. */
    public SpesAdamW warmUp(ExpertMerging merging) {
        return new SpesAdamW(learningRate, experts, weightDecay, merging);
    }

    /** It has momentum of its own. */
    @Override
    public boolean accepts(TrainingOption option) {
        return !(option instanceof LocalOptimizer);
    }

    /** Weight decay and the warm-up move even clients without gradients. */
    @Override
    public Set<Promise> promises() {
        return weightDecay == 0 && warmUp.alpha() == 0 ? Set.of(Promise.CONSENSUS_STAYS) : Set.of();
    }

    @Override
    public boolean stepsItself() {
        return true;
    }

    @Override
    public void checkModel(Task task) {
        ExpertLayout.require("SpesAdamW", task.layout(), experts);
    }

    @Override
    public State init(NDArray X0) {
        return init(X0, Layout.flat((int) X0.size(1)));
    }

    @Override
    public State init(NDArray X0, Layout layout) {
        int n = (int) X0.size(0);
        int p = ExpertLayout.of("SpesAdamW", layout, experts, n).width();
        return new State(X0, zeros(X0, 2L * p), zeros(X0, 1));
    }

    private static NDArray zeros(NDArray X, long columns) {
        return X.getManager().zeros(new Shape(X.size(0), columns), X.getDataType());
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        ExpertLayout parts = ExpertLayout.of(
                "SpesAdamW", local.layout(), experts, round.messages().clients());
        ParameterSubsets own = parts.trained(round.messages().active());
        NDArray X = state.models();
        LocalAdamW trained = new LocalAdamW(own.pack(X), state.moments(), state.steps())
                .train(
                        local,
                        round.scheduled(learningRate),
                        weightDecay,
                        (Y, h) -> local.gradients(own.unpack(Y, X), h, own)); // (1)
        NDArray merged = parts.exchange(
                X, trained.parameters(), round.messages(), (all, first) -> warmUp.merged(all, first, local.t())); // (2)
        return new State(merged, trained.moments(), trained.steps());
    }
}
