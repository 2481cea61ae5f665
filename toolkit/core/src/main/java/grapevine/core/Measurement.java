package grapevine.core;

import grapevine.base.Quoted;
import grapevine.base.stored.Added;
import grapevine.core.measures.CrashedClients;
import grapevine.core.measures.SiteTests;
import grapevine.core.text.NumberText;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * What was measured after one round.
 *
 * @param round the number of rounds done, from 0 (the start)
 * @param messages messages sent since the start, over all directed links
 * @param bytes bytes sent since the start, over all directed links
 * @param seconds wall-clock time spent in rounds since the start, without evaluations, in seconds
 * @param time virtual time since the start; the number of rounds, unless durations were chosen
 * @param values the values of each metric: one number, one per client in order, or one for each of a sample of clients
 * @param crashed the clients whose numbers are not {@linkplain #counted counted}; null if none has crashed
 */
public record Measurement(
        int round,
        long messages,
        long bytes,
        double seconds,
        double time,
        Map<String, double[]> values,
        @Added CrashedClients crashed) {

    /** Copies the map, but not its arrays. */
    public Measurement {
        if (values != null) values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** A measurement in which all numbers count. */
    public Measurement(
            int round, long messages, long bytes, double seconds, double time, Map<String, double[]> values) {
        this(round, messages, bytes, seconds, time, values, null);
    }

    /** A measurement whose virtual time is the number of rounds. */
    public Measurement(int round, long messages, long bytes, double seconds, Map<String, double[]> values) {
        this(round, messages, bytes, seconds, round, values);
    }

    /**
     * The numbers behind a metric's mean, minimum and maximum: its values without those of crashed clients, and without the
     * own scores of clients that have no test rows. For {@code epsilon}, it is only the largest, since that is the guarantee.
     */
    public double[] counted(String metric) {
        if ("epsilon".equals(metric) && values.containsKey("maxEpsilon")) return ofClients("maxEpsilon");
        return ofClients(metric);
    }

    /** The values of a metric without those that are not {@linkplain #counted counted}, also those of each client's epsilon. */
    public double[] ofClients(String metric) {
        double[] all = values.getOrDefault(metric, new double[0]);
        BitSet leftOut = SiteTests.untested(values, metric);
        if (crashed != null) leftOut.or(crashed.leftOut(metric));
        if (leftOut.isEmpty()) return all;
        return IntStream.range(0, all.length)
                .filter(k -> !leftOut.get(k))
                .mapToDouble(k -> all[k])
                .toArray();
    }

    /** The mean of a metric over clients, or its only number; NaN if it was not measured. */
    public double mean(String metric) {
        return Arrays.stream(counted(metric)).average().orElse(Double.NaN);
    }

    /** The lowest number over clients; NaN if the metric was not measured. */
    public double min(String metric) {
        return Arrays.stream(ofClients(metric)).min().orElse(Double.NaN);
    }

    /** The highest number over clients; NaN if the metric was not measured. */
    public double max(String metric) {
        return Arrays.stream(counted(metric)).max().orElse(Double.NaN);
    }

    /** The value on an axis: {@code rounds, messages, bytes, seconds} or virtual {@code time}. */
    public double on(String axis) {
        return switch (axis) {
            case "rounds" -> round;
            case "messages" -> messages;
            case "bytes" -> bytes;
            case "seconds" -> seconds;
            case "time" -> time;
            default ->
                throw new IllegalArgumentException(
                        "an axis needs to be one of rounds, messages, bytes, seconds, time, got " + Quoted.of(axis));
        };
    }

    /** The round and its traffic, and a line for each metric with its mean and range. */
    @Override
    public String toString() {
        String heading = "round " + round + ": " + NumberText.count(messages, "message") + ", "
                + NumberText.count(bytes, "byte") + ", " + NumberText.of(seconds) + " s"
                + (time == round ? "" : ", virtual time " + NumberText.of(time))
                + (crashed == null ? "" : "; " + crashed);
        if (values == null) return heading;
        return heading
                + NumberText.lines(values.keySet().stream().map(this::line).toList());
    }

    private String line(String metric) {
        int numbers = counted(metric).length;
        String range = " (mean of " + numbers + ", from " + NumberText.of(min(metric)) + " to "
                + NumberText.of(max(metric)) + ")";
        return metric + " " + NumberText.of(mean(metric)) + (numbers > 1 ? range : "");
    }
}
