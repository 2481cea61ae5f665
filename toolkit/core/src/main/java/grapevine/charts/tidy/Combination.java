package grapevine.charts.tidy;

import java.util.Map;
import java.util.Optional;

/**
 * One combination of a sweep's factors.
 *
 * @param levels the value of each factor, and the chosen value of each tuned one
 */
public record Combination(Map<String, Level> levels, SeedAverages runs) {
    /** Empty for a column that is no factor. */
    public Optional<Level> level(String column) {
        return Optional.ofNullable(levels.get(column));
    }
}
