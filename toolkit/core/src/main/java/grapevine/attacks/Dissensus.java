package grapevine.attacks;

import ai.djl.ndarray.NDArray;
import grapevine.charts.play.NetworkState.Link;
import grapevine.core.LinkAttack;

/**
 * Dissensus: attackers send each neighbour what cancels the pull of its honest neighbours, so that it never agrees with them.
 *
 * <pre>
 *   a'_ji = a_i - epsilon sum_k w_ik (a_k - a_i) / sum_j w_ij,    over the honest k and the attackers j    (1)
 * </pre>
 *
 * <p>With epsilon = 1, an honest client with an attacking neighbour keeps its own model under the weighted mean. Larger values
 * push it away from the others. A server has no message of its own, so a_i = 0 there.
 *
 * <pre>{@code Experiment.ring(8).attack(2, new Dissensus())}</pre>
 *
 * <p>He, Karimireddy, Jaggi, <a href="https://arxiv.org/abs/2202.01545">Byzantine-Robust Decentralized Learning via
 * ClippedGossip</a>, 2022.
 *
 * @param epsilon the strength in (1), > 0
 */
public record Dissensus(double epsilon) implements LinkAttack {
    public Dissensus {
        if (!(epsilon > 0 && Double.isFinite(epsilon)))
            throw new IllegalArgumentException("Dissensus(epsilon) needs a finite epsilon > 0, got " + epsilon);
    }

    /** Uses epsilon = 1. */
    public Dissensus() {
        this(1);
    }

    @Override
    public NDArray forge(Link link) {
        NDArray own = link.messageOf(link.receiver()).orElseGet(link.own()::zerosLike), pull = own.zerosLike();
        double attacking = 0;
        for (var sender : link.weights().entrySet())
            if (link.attackers().contains(sender.getKey())) attacking += sender.getValue();
            else
                pull = pull.add(
                        link.messageOf(sender.getKey()).orElse(own).sub(own).mul(sender.getValue()));
        return attacking == 0 ? own : own.sub(pull.mul(epsilon / attacking)); // (1)
    }
}
