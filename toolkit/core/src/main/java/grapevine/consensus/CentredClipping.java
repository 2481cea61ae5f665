package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.base.stored.Added;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import java.util.EnumSet;
import java.util.Set;

/**
 * Gossip averaging with clipped differences, so that no neighbour can move a client by more than a given distance.
 *
 * <pre>
 *   a_bar_i = a_i + sum_j w_ij (a_j - a_i) min(1, tau / ||a_j - a_i||)            (1)
 * </pre>
 *
 * <p>An attacker moves a client by at most w_ij tau. With symmetric weights and no attackers, clients agree on their
 * mean, as they do by averaging. Choose tau close to the distance between honest clients: a smaller value slows them
 * down, a larger one lets attackers through. The distance is taken over all parts of a message together.
 * At a server, a_i is the server's model, or 0 for gradients and updates, which is plain norm clipping. {@code
 * history(true)} adds the last round's merged update to that centre, as the first paper does, with one iteration.
 *
 * <p>Karimireddy, He, Jaggi, <a href="https://arxiv.org/abs/2012.10333">Learning from History for Byzantine Robust
 * Optimization</a>, ICML 2021; centred at the client's own row as in He, Karimireddy, Jaggi, <a
 * href="https://arxiv.org/abs/2202.01545">Byzantine-Robust Decentralized Learning via ClippedGossip</a>, 2022.
 *
 * @param radius tau, > 0
 * @param history whether a server centres on its last aggregate
 */
public record CentredClipping(double radius, @Added("false") boolean history) implements Consensus {

    public CentredClipping {
        if (!(radius > 0 && Double.isFinite(radius)))
            throw new IllegalArgumentException("CentredClipping(radius) needs a finite radius > 0, got " + radius);
    }

    /** Centres on the client's own row, or on the server's model. */
    public CentredClipping(double radius) {
        this(radius, false);
    }

    /** Uses radius 1. */
    public CentredClipping() {
        this(1);
    }

    /** A copy with which a server centres on its last aggregate, or does not. */
    public CentredClipping history(boolean used) {
        return new CentredClipping(radius, used);
    }

    @Override
    public boolean centresOnLastAggregate() {
        return history;
    }

    /** The client's own row is the centre, so it is not treated like the others. */
    @Override
    public Set<Promise> promises() {
        return EnumSet.complementOf(EnumSet.of(Promise.OWN_LIKE_OTHERS));
    }

    @Override
    public NDList merge(NDList parts, NDArray weights) {
        NDArray squares = Near.toOwn(parts), known = squares.lt(Float.MAX_VALUE);
        NDArray factors = squares.sqrt().maximum(radius).pow(-1).mul(radius).mul(weights);
        return new NDList(parts.stream()
                .map(part -> {
                    NDArray own = part.get(":, 0:1");
                    return own.squeeze(1).add(Near.weightedSum(part.sub(own), known, factors)); // (1)
                })
                .toList());
    }
}
