package grapevine.schedules;

import static grapevine.base.Records.require;

import grapevine.core.Schedule;

/**
 * Multiplies the learning rate by {@code by} after every {@code every} rounds.
 *
 * @param every number of rounds between two changes, >= 1
 * @param by the factor, in (0, 1]
 */
public record StepDecay(int every, double by) implements Schedule {
    public StepDecay {
        require(every >= 1, "StepDecay(every, by) needs every >= 1, got " + every);
        require(by > 0 && by <= 1, "StepDecay(every, by) needs 0 < by <= 1, got " + by);
    }

    @Override
    public double factor(int t) {
        return Math.pow(by, t / every);
    }
}
