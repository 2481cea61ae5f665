package grapevine.core.measures;

import grapevine.core.text.NumberText;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a run spends until a metric first reaches a value, such as {@code rounds until accuracy >= 0.8}; infinite if it never does. */
public record TargetCost(String axis, String metric, String relation, double value) {
    /** Ends the name of a target that may have been watched on a sample of the test examples or of the clients. */
    public static final String SAMPLED = " on the sample";

    private static final Pattern NAME = Pattern.compile(
            "(rounds|messages|bytes|seconds|time) until ([^<>]++)([<>]=?) *(-?\\d+(\\.\\d+)?([eE]-?\\d+)?)(" + SAMPLED
                    + ")?");

    /** Empty for other names. */
    public static Optional<TargetCost> of(String name) {
        Matcher parts = NAME.matcher(String.valueOf(name));
        return parts.matches()
                ? Optional.of(new TargetCost(
                        parts.group(1), parts.group(2).strip(), parts.group(3), Double.parseDouble(parts.group(4))))
                : Optional.empty();
    }

    /** By how much a score misses the target; negative beyond it. */
    public double shortfall(double score) {
        return (relation.startsWith(">") ? 1 : -1) * (value - score);
    }

    public boolean reachedBy(double score) {
        return switch (relation) {
            case ">=" -> Thresholds.atLeast(score, value);
            case "<=" -> Thresholds.atMost(score, value);
            case ">" -> Thresholds.above(score, value);
            default -> Thresholds.below(score, value);
        };
    }

    /** The remark on a cost whose measurements were up to this many rounds apart; empty if the cost is exact. */
    public static String coarseness(int interval) {
        return interval > 1 ? "measured up to " + interval + " rounds apart" : "";
    }

    MetricInfo info(MetricInfo base) {
        return new MetricInfo(
                axis + " until " + base.label() + " "
                        + relation.replace(">=", "≥").replace("<=", "≤") + " " + NumberText.of(value),
                MetricInfo.Direction.LOWER,
                MetricInfo.Scale.LINEAR,
                true);
    }
}
