package grapevine.graph;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Epidemic Learning: in every round, each client sends its model to a few neighbours that it draws at random, and takes
 * the plain mean of its own and those it receives.
 *
 * <pre>
 *   x_i &lt;- (x_i + sum_{j in R_i} x_j) / (1 + |R_i|),    R_i the clients that drew i    (1)
 * </pre>
 *
 * <p>Changing links mix faster than a fixed graph with as many messages. Clients need not coordinate, but some receive
 * more messages than others, so the mean of the models is kept only in expectation. This is EL-Local; {@link
 * RandomRegular} is EL-Oracle, which keeps it.
 *
 * <pre>{@code Experiment.complete(32).graphs(new EpidemicLearning(4)).gossipSgd(0.1)}</pre>
 *
 * <p>De Vos, Farhadkhani, Guerraoui, Kermarrec, Pires, Sharma, <a href="https://arxiv.org/abs/2310.01972">Epidemic
 * Learning: Boosting Decentralized Learning with Randomized Communication</a>, NeurIPS 2023.
 *
 * @param peers s, >= 1
 */
public record EpidemicLearning(int peers) implements GraphSchedule {

    public EpidemicLearning {
        if (peers < 1) throw new IllegalArgumentException("EpidemicLearning(peers) needs peers >= 1, got " + peers);
    }

    /** The equal weights of (1). */
    @Override
    public Optional<Weights> weights() {
        return Optional.of(new UniformWeights());
    }

    @Override
    public void check(Topology whole) {
        int fewest = whole.listeners().stream().mapToInt(List::size).min().orElseThrow();
        if (fewest < peers)
            throw new IllegalArgumentException("EpidemicLearning(" + peers + ") needs clients with at least " + peers
                    + " neighbours to draw from, got " + fewest + " in " + whole + "; use complete(clients)");
    }

    @Override
    public Topology at(int t, Topology whole, RandomGenerator random) {
        List<List<Integer>> listeners = whole.listeners(), senders = new ArrayList<>();
        for (int i = 0; i < whole.clients(); i++) senders.add(new ArrayList<>());
        for (int j = 0; j < whole.clients(); j++) {
            List<Integer> others = listeners.get(j);
            for (int k = 0; k < peers; k++) {
                Collections.swap(others, k, random.nextInt(k, others.size()));
                senders.get(others.get(k)).add(j);
            }
        }
        return new Topology("epidemicLearning(" + peers + ") of " + whole.name(), senders);
    }
}
