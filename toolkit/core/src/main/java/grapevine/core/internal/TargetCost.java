package grapevine.core.internal;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a run spends until a metric first reaches a value, such as {@code rounds until accuracy >= 0.8}; infinite if it never does. */
public record TargetCost(String axis, String metric, String relation, double value) {
    private static final Pattern NAME = Pattern.compile(
            "(rounds|messages|bytes|seconds|time) until ([^<>]++)([<>]=?) *(-?\\d+(\\.\\d+)?([eE]-?\\d+)?)");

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
        return relation.endsWith("=") ? shortfall(score) <= 0 : shortfall(score) < 0;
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
