package grapevine.channel;

import static grapevine.base.Records.require;

import java.util.random.RandomGenerator;

/**
 * Log-normally distributed durations: mostly near the median, and now and then very long.
 *
 * @param median half of all durations are shorter, > 0
 * @param sigma the standard deviation of the duration's logarithm, >= 0; 1: one in a hundred takes ten times the median
 */
public record LogNormalTime(double median, double sigma) implements Times {
    public LogNormalTime {
        require(
                median > 0 && Double.isFinite(median),
                "LogNormalTime(median, sigma) needs a finite median > 0, got " + median);
        require(
                sigma >= 0 && Double.isFinite(sigma),
                "LogNormalTime(median, sigma) needs a finite sigma >= 0, got " + sigma);
    }

    @Override
    public double draw(RandomGenerator random, int... who) {
        return median * Math.exp(sigma * random.nextGaussian());
    }
}
