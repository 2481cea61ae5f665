package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.MessageKind;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.relay.Relaying;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import java.util.Set;

/**
 * RelaySum (RelaySGD): clients on a tree pass on sums of models, so that each client averages all models with equal
 * weights, although those of distant clients are some rounds old.
 *
 * <pre>
 *   y_i   = x_i after H steps of SGD with rate eta                               (1)
 *   m'_ij = y_i + sum_{k != j} m_ki,      c'_ij = 1 + sum_{k != j} c_ki          (2)
 *   x_i   = (y_i + sum_k m'_ki) / (1 + sum_k c'_ki)                              (3)
 * </pre>
 *
 * <p>Client i sends the sum m'_ij of c'_ij models to its neighbour j; m and c are those of the round before. Gossip
 * weakens a model at each link, but here it only grows a round older, so different data do less harm. The delay
 * shortens the steps, which calls for a higher learning rate. A message that does not arrive counts as m = 0 and c = 0.
 * It ignores the mixing weights, and needs synchronous rounds.
 *
 * <pre>{@code Experiment.on(Topology.torus(4, 4).spanningTree()).dirichlet(0.1).algorithm(new RelaySum(0.3))}</pre>
 *
 * <p>Per round: H gradients, 1 message of d + 1 floats per link.
 *
 * <p>Vogels, He, Koloskova, Lin, Karimireddy, Stich, Jaggi, <a href="https://arxiv.org/abs/2110.04175">RelaySum for
 * Decentralized Deep Learning on Heterogeneous Data</a>, NeurIPS 2021, Algorithm 1. Differs: one tree, where the
 * paper's experiments divide the model between two.
 *
 * @param learningRate eta in (1), > 0
 */
public record RelaySum(double learningRate) implements Algorithm<RelaySum.State> {

    /**
     * The models, and the last messages: one for each direction of each link, all in one row.
     *
     * @param models X, shape (n, d)
     * @param sums m, shape (1, 2 n d)
     * @param links sender, receiver and c of each message, shape (1, 6 n)
     */
    public record State(NDArray models, NDArray sums, NDArray links) implements Algorithm.State {}

    public RelaySum {
        Hyperparameters.positive("RelaySum", "learningRate", learningRate);
    }

    /** Uses learningRate 0.1. */
    public RelaySum() {
        this(0.1);
    }

    /** Rejects cycles, around which a model would be counted again and again. */
    @Override
    public void check(MixingMatrix W) {
        Topology graph = W.topology();
        if (graph.participants() > 0 || !graph.acyclic())
            throw new IllegalArgumentException("RelaySum needs a tree without a server, got " + graph
                    + "; Topology.tree(16, 2) is one, and spanningTree() makes one of another graph");
    }

    /** Clients agree, but not on the mean of their initial models. */
    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.CONSENSUS_STAYS);
    }

    @Override
    public boolean stepsItself() {
        return true;
    }

    @Override
    public State init(NDArray X0) {
        NDArray links = X0.getManager().zeros(new Shape(1, 6 * X0.getShape().get(0)), X0.getDataType());
        return new State(X0, X0.concat(X0).reshape(1, -1).zerosLike(), links);
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray Y = local.descend(state.models(), round.scheduled(learningRate), local.steps()); // (1)
        Relays before = Relays.of(state.sums(), state.links());
        Relays after = Relays.of(Relaying.relay(
                round.messages().relativeTo(LAST_EXCHANGE),
                (i, j) -> before.sum(Y, i, j),
                MessageKind.MODEL,
                MessageKind.COUNTER)); // (2)
        NDList X = new NDList();
        for (int i = 0; i < round.messages().clients(); i++) {
            NDList all = after.sum(Y, i, Relays.NOBODY);
            X.add(all.get(0).div(all.get(1))); // (3)
        }
        return new State(NDArrays.concat(X), after.sums(state.sums()), after.links(state.links()));
    }
}
