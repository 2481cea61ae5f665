package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.algorithms.internal.NormFilter;
import grapevine.algorithms.internal.NormFilter.Model;
import grapevine.algorithms.internal.SimilarityWeights;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.MessageKind;
import grapevine.core.Messages.Message;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.arrays.ClientJobs;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * FoolsGold in each neighbourhood: a client gives little weight to models that resemble each other, since they may come
 * from sybils, the fake identities of one attacker.
 *
 * <pre>
 *   h_j = x_j after its local steps: the sum of all its changes, for the neighbours and the client itself      (1)
 *   m_j = max_k cos(h_j, h_k),    each cosine times min(1, max_l cos(h_j, h_l) / max_l cos(h_k, h_l))          (2)
 *   w_j = ln(v / (1 - v)) + 0.5 in [0, 1],    v = (1 - m_j) / max_k (1 - m_k)                                  (3)
 *   x_i = sum_j w_j x_j / sum_j w_j                                                                            (4)
 * </pre>
 *
 * <p>It cannot detect a sybil that is the only one among a client's neighbours, and may then prefer it to the client's
 * own model; {@link SybilWall} is made for that case.
 *
 * <pre>{@code Experiment.complete(10).dirichlet(0.1).attack(4, new Sybils()).algorithm(new FoolsGold(0.1))}</pre>
 *
 * <p>Per round: H gradients, 1 message of d floats per link.
 *
 * <p>Fung, Yoon, Beschastnikh, <a href="https://arxiv.org/abs/1808.04866">The Limitations of Federated Learning in Sybil
 * Settings</a>, RAID 2020, in the form for graphs that the authors of SybilWall compare with. Differs: the paper's server
 * compares sums of gradients. A model is ignored if it is not finite, or over ten times as long as both the client's
 * own and the median one. If all weights are 0, a client keeps its model.
 *
 * @param learningRate eta of the local steps, > 0
 */
public record FoolsGold(double learningRate) implements Algorithm<FoolsGold.State> {

    /**
     * All that the clients keep.
     *
     * @param models X, shape (n, d)
     */
    public record State(NDArray models) implements Algorithm.State {}

    public FoolsGold {
        Hyperparameters.positive("FoolsGold", "learningRate", learningRate);
    }

    /** Uses learningRate 0.1. */
    public FoolsGold() {
        this(0.1);
    }

    /** Similar models get less weight, which changes the mean. */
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
        return new State(X0);
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray Y = local.descend(state.models(), round.scheduled(learningRate), local.steps());
        List<List<Message>> received =
                round.messages().relativeTo(LAST_EXCHANGE).received(new NDList(Y), MessageKind.MODEL);
        double[][] next = Rows.of(Y);
        ClientJobs.each(Y, next.length, i -> {
            List<double[]> models = new ArrayList<>();
            models.add(next[i]);
            for (Model model : NormFilter.accepted(next[i], received.get(i))) models.add(model.numbers());
            List<FloatBuffer> histories =
                    models.stream().map(SimilarityWeights::history).toList(); // (1)
            if (models.size() > 1) next[i] = SimilarityWeights.mean(models, SimilarityWeights.of(histories)); // (2)-(4)
        });
        return new State(Rows.array(next, Y));
    }
}
