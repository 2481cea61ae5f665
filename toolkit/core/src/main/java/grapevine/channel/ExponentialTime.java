package grapevine.channel;

import static grapevine.base.Records.require;

import java.util.random.RandomGenerator;

/**
 * Exponentially distributed durations.
 *
 * @param mean the expected duration, > 0
 */
public record ExponentialTime(double mean) implements Times {
    public ExponentialTime {
        require(mean > 0 && Double.isFinite(mean), "ExponentialTime(mean) needs a finite mean > 0, got " + mean);
    }

    @Override
    public double draw(RandomGenerator random, int... who) {
        return mean * random.nextExponential();
    }
}
