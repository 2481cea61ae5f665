package grapevine.schedules;

import static grapevine.base.Records.require;

import grapevine.core.Schedule;

/**
 * Multiplies the learning rate by a / (a + t), as in convergence proofs with decreasing steps.
 *
 * @param a the round at which the factor is one half, > 0
 */
public record InverseDecay(double a) implements Schedule {
    public InverseDecay {
        require(a > 0 && Double.isFinite(a), "InverseDecay(a) needs a > 0, got " + a);
    }

    @Override
    public double factor(int t) {
        return a / (a + t);
    }
}
