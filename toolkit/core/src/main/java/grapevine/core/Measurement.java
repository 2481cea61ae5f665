package grapevine.core;

import grapevine.core.internal.NumberText;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What was measured after one round.
 *
 * @param round the number of rounds done, from 0 (the start)
 * @param messages messages sent since the start, over all directed links
 * @param bytes bytes sent since the start, over all directed links
 * @param seconds wall-clock time spent in rounds since the start, without evaluations, in seconds
 * @param time virtual time since the start; the number of rounds, unless durations were chosen
 * @param values the values of each metric: one number, one per client in order, or one for each of a sample of clients
 */
public record Measurement(
        int round, long messages, long bytes, double seconds, double time, Map<String, double[]> values) {

    /** Copies the map, but not its arrays. */
    public Measurement {
        if (values != null) values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** A measurement whose virtual time is the number of rounds. */
    public Measurement(int round, long messages, long bytes, double seconds, Map<String, double[]> values) {
        this(round, messages, bytes, seconds, round, values);
    }

    /** The mean of a metric over clients, or its only number; NaN if it was not measured. */
    public double mean(String metric) {
        return Arrays.stream(values.getOrDefault(metric, new double[0]))
                .average()
                .orElse(Double.NaN);
    }

    /** The lowest number over clients; NaN if the metric was not measured. */
    public double min(String metric) {
        return Arrays.stream(values.getOrDefault(metric, new double[0])).min().orElse(Double.NaN);
    }

    /** The highest number over clients; NaN if the metric was not measured. */
    public double max(String metric) {
        return Arrays.stream(values.getOrDefault(metric, new double[0])).max().orElse(Double.NaN);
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
                + (time == round ? "" : ", virtual time " + NumberText.of(time));
        if (values == null) return heading;
        return heading
                + NumberText.lines(values.keySet().stream().map(this::line).toList());
    }

    private String line(String metric) {
        int numbers = values.get(metric).length;
        String range = " (mean of " + numbers + ", from " + NumberText.of(min(metric)) + " to "
                + NumberText.of(max(metric)) + ")";
        return metric + " " + NumberText.of(mean(metric)) + (numbers > 1 ? range : "");
    }
}
