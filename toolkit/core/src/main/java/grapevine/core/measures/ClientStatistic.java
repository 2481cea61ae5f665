package grapevine.core.measures;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/** A statistic of a metric over the clients, such as {@code accuracy_min} or {@code loss_p90}. */
public record ClientStatistic(String metric, String kind) {
    private static final Pattern NAME = Pattern.compile("(.+)_(min|max|median|std|p[1-9]\\d?)");

    /** Empty for other names. */
    public static Optional<ClientStatistic> of(String name) {
        Matcher parts = NAME.matcher(String.valueOf(name));
        return parts.matches() ? Optional.of(new ClientStatistic(parts.group(1), parts.group(2))) : Optional.empty();
    }

    /** The metric of a statistic, or any other name itself. */
    public static String base(String name) {
        return of(name).map(ClientStatistic::metric).orElse(name);
    }

    /** As NumPy computes it by default. */
    public double value(double[] clients) {
        if (Arrays.stream(clients).anyMatch(Double::isNaN)) return Double.NaN;
        return switch (kind) {
            case "min" -> StatUtils.min(clients);
            case "max" -> StatUtils.max(clients);
            case "std" -> Math.sqrt(StatUtils.populationVariance(clients));
            default ->
                new Percentile()
                        .withEstimationType(Percentile.EstimationType.R_7)
                        .evaluate(clients, kind.equals("median") ? 50 : Integer.parseInt(kind.substring(1)));
        };
    }

    /** Such as "worst client", for a metric of this kind. */
    public String words(MetricInfo base) {
        boolean max = kind.equals("max");
        return switch (kind) {
            case "min", "max" ->
                base.highestIsBest()
                                .filter(high -> base.declared())
                                .map(high -> high == max ? "best" : "worst")
                                .orElse(max ? "highest" : "lowest")
                        + " client";
            case "median" -> "median client";
            case "std" -> "deviation over clients";
            default -> "client at " + kind.substring(1) + " %";
        };
    }

    MetricInfo info(MetricInfo base) {
        return kind.equals("std")
                ? new MetricInfo(
                        "deviation of " + base.label() + " over clients",
                        MetricInfo.Direction.LOWER,
                        MetricInfo.Scale.LINEAR,
                        base.declared())
                : new MetricInfo(
                        base.label() + " of the " + words(base), base.direction(), base.scale(), base.declared());
    }
}
