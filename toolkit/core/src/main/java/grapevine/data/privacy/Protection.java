package grapevine.data.privacy;

import grapevine.base.Records;
import java.util.Optional;

/**
 * What a private run asks of the readers of a user's data. They then split by {@link RowHashes}, and take scales and
 * categories from {@link NoisyStatistics}.
 *
 * <p>Test and validation rows are drawn by their hashes, and partitions deal each row by its hash
 * and its class. Label skew assumes equally large classes, so clients with rare classes get fewer
 * rows. The estimates of scales and categories cost about one pass over the data, and up to 16 for
 * a small table.
 *
 * @param noise the run's noise multiplier
 * @param drawn the examples of one batch of each client together, or the participants of a round
 * @param clients their number if whole clients are protected; otherwise 0
 * @param delta the run's
 * @param fixed whether it stays when the run's settings change, as it does in a fork
 */
public record Protection(double noise, long drawn, int clients, double delta, boolean fixed) {
    /** The data are read as usual although the run is private. */
    public static final Protection NONE = new Protection(0, 0, 0, 0, true);

    /** The estimates are good if their noise is so many times smaller than the number of rows. */
    private static final double PRECISION = 40;

    /** They cost about as much privacy as one pass over the data, or else up to so many. */
    private static final double MOST_EPOCHS = 16;

    /** That of the readers within a source; empty if they read as usual. */
    public static Optional<Protection> within(Object source) {
        if (source instanceof Protection found) return Optional.of(found);
        if (!(source instanceof Record made)) return Optional.empty();
        return Records.withTransients(made).values().stream()
                .flatMap(part -> within(part).stream())
                .findFirst();
    }

    /** The noise multiplier of one Gaussian mechanism that costs as much as so many questions to so many rows. */
    double estimateNoise(int rows, int questions) {
        double protectedOnes = clients > 0 ? clients : rows,
                ofEpoch = noise / Math.sqrt(Math.min(1, drawn / protectedOnes));
        return Math.min(
                ofEpoch, Math.max(ofEpoch / Math.sqrt(MOST_EPOCHS), protectedOnes / PRECISION / Math.sqrt(questions)));
    }
}
