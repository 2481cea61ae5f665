package grapevine.data.tables;

import grapevine.base.stored.Persistent;
import grapevine.data.privacy.NoisyStatistics;

/** Standardisation of a number: minus the mean, divided by the standard deviation. */
@Persistent("model files and job files")
public record Scaling(double mean, double deviation) {
    /** Changes nothing. */
    public static final Scaling NONE = new Scaling(0, 1);

    public Scaling {
        if (!Double.isFinite(mean) || !Double.isFinite(deviation) || deviation <= 0)
            throw new IllegalArgumentException(
                    "a scaling needs a finite mean and a deviation > 0, got " + mean + " and " + deviation);
    }

    /** Gives these values mean 0 and variance 1. Constant values are only shifted. */
    public static Scaling fit(double[] values) {
        double mean = 0, variance = 0;
        boolean constant = true;
        for (double value : values) mean += value / values.length;
        for (double value : values) {
            variance += (value - mean) * (value - mean) / values.length;
            constant &= Math.abs(value - values[0]) <= 4 * Math.ulp(value);
        }
        return new Scaling(mean, constant || variance == 0 ? 1 : Math.sqrt(variance));
    }

    /** About the same from noisy estimates; NaN is a gap. */
    public static Scaling fit(double[] values, NoisyStatistics statistics) {
        NoisyStatistics.Scale scale = statistics.scale(values);
        return new Scaling(scale.centre(), scale.spread());
    }

    /** The standardised value. */
    public double apply(double value) {
        return (value - mean) / deviation;
    }

    /** This scaling followed by another. */
    public Scaling andThen(Scaling next) {
        return new Scaling(restore(next.mean), deviation * next.deviation);
    }

    /** The inverse of {@link #apply}. */
    public double restore(double standardised) {
        return standardised * deviation + mean;
    }
}
