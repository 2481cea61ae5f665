package grapevine.core.measures;

import java.util.Optional;

/**
 * What the {@link MetricTable} knows about a metric.
 *
 * @param label its name on an axis and in a caption
 * @param declared false if the table has no entry for it, so that its direction is a guess
 */
public record MetricInfo(String label, Direction direction, Scale scale, boolean declared) {
    /** Which values are better. */
    public enum Direction {
        HIGHER,
        LOWER,
        NEITHER
    }

    /** How the numbers lie on an axis. */
    public enum Scale {
        LINEAR,
        /** Between 0 and 1. */
        SHARE,
        /** Positive, and spread over decades. */
        LOGARITHMIC,
        /** Linear, and never falling during a run. */
        CUMULATIVE
    }

    /** Whether the highest value is best; empty if neither end is known to be. */
    public Optional<Boolean> highestIsBest() {
        return direction == Direction.NEITHER ? Optional.empty() : Optional.of(direction == Direction.HIGHER);
    }
}
