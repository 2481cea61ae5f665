package grapevine.training;

import static grapevine.base.Records.require;

import grapevine.core.LocalWork;

/**
 * Local epochs: in each round, a client goes through all its examples this many times, each time in a new random order.
 *
 * <pre>
 *   H_i = E ceil(N_i / b)          steps of a client with N_i examples, in batches of b      (1)
 * </pre>
 *
 * <p>Larger clients take more steps. The last batch of an epoch has only the examples that are left.
 *
 * <pre>{@code Experiment.federated(100, 10).batch(10).trainWith(new LocalEpochs(1))}</pre>
 *
 * <p>McMahan, Moore, Ramage, Hampson, Agüera y Arcas, <a href="https://arxiv.org/abs/1602.05629">Communication-Efficient
 * Learning of Deep Networks from Decentralized Data</a>, AISTATS 2017, Algorithm 1.
 *
 * <p>With batch normalisation, a last batch of one example holds that example twice.
 *
 * @param epochs E in (1), >= 1
 */
public record LocalEpochs(int epochs) implements LocalWork {

    public LocalEpochs {
        require(epochs >= 1, "LocalEpochs(epochs) needs epochs >= 1, got " + epochs);
    }

    @Override
    public int steps(int client, int batches) {
        long steps = (long) epochs * batches; // (1)
        if (steps > Integer.MAX_VALUE)
            throw new IllegalArgumentException("LocalEpochs(epochs) needs at most " + Integer.MAX_VALUE
                    + " steps per round, got " + epochs + " epochs of " + batches + " batches");
        return (int) steps;
    }
}
