package grapevine.teaching;

import grapevine.base.ArrayMath;
import grapevine.core.Algorithm;
import grapevine.core.Measurement;
import grapevine.core.Task;
import grapevine.simulation.Simulation;
import grapevine.tasks.Quadratic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Tests {@link Laws#same} in one scenario. */
record Equivalence(Scenario scenario) {
    private static final String METRIC = "metric ";

    /** The values after each round by their names, and why the run has ended early. */
    private record Course(List<Map<String, double[]>> rounds, Optional<RuntimeException> failure) {}

    /** Where two algorithms part. */
    Optional<String> broken(Algorithm<?> one, Algorithm<?> other) {
        Course first = run(one), second = run(other);
        if (first.failure.isPresent() != second.failure.isPresent())
            return first.failure
                    .map(why -> "Only the second runs. The first does not. " + Findings.describe(why))
                    .or(() -> second.failure.map(
                            why -> "Only the first runs. The second does not. " + Findings.describe(why)));
        int rounds = Math.min(first.rounds.size(), second.rounds.size());
        if (rounds == 0)
            throw new IllegalArgumentException(first.failure.orElseThrow().getMessage());
        Map<String, String> apart = new LinkedHashMap<>();
        for (int t = 0; t < rounds; t++)
            for (var value : first.rounds.get(t).entrySet()) {
                String name = value.getKey(), when = " after round " + (t + 1) + ": ";
                difference(value.getValue(), second.rounds.get(t).getOrDefault(name, value.getValue()))
                        .ifPresent(numbers ->
                                apart.putIfAbsent(name.startsWith(METRIC) ? METRIC : name, name + when + numbers));
            }
        if (apart.containsKey("models")) apart.keySet().removeAll(List.of("tested model", METRIC)); // they follow
        return apart.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", apart.values()) + ".");
    }

    boolean isRefusedByOnlyOne(Algorithm<?> one, Algorithm<?> other) {
        return isRefusedBy(one) != isRefusedBy(other);
    }

    private boolean isRefusedBy(Algorithm<?> algorithm) {
        Course course = run(algorithm);
        return course.rounds.isEmpty() && course.failure.orElseThrow() instanceof IllegalArgumentException;
    }

    /** The two numbers that are farthest apart, unless rounding explains that. Networks learn in float32. */
    private Optional<String> difference(double[] one, double[] other) {
        if (one.length != other.length) return Optional.of(one.length + " and " + other.length + " numbers");
        double tolerance = scenario.data() ? 1e-4 : 1e-6;
        return IntStream.range(0, one.length)
                .filter(k -> Double.compare(one[k], other[k]) != 0)
                .filter(k -> !(Math.abs(one[k] - other[k]) <= tolerance * Math.min(1e3, 1 + Math.abs(one[k]))))
                .boxed()
                .max((k, l) -> Double.compare(Math.abs(one[k] - other[k]), Math.abs(one[l] - other[l])))
                .map(k -> Law.number(one[k], 7) + " and " + Law.number(other[k], 7));
    }

    private Course run(Algorithm<?> algorithm) {
        List<Map<String, double[]>> rounds = new ArrayList<>();
        double[][] curvature = Trial.random(1), center = Trial.random(2);
        for (double[] row : curvature) Arrays.setAll(row, k -> 1 + row[k] / 4);
        try (Task task = scenario.data() ? scenario.classification(center) : Quadratic.of(curvature, center);
                Simulation<?> run = scenario.start(algorithm, task)) {
            run.run(scenario.rounds(), t -> rounds.add(values(run)));
            return new Course(rounds, Optional.empty());
        } catch (RuntimeException failure) {
            return new Course(rounds, Optional.of(failure));
        }
    }

    private static Map<String, double[]> values(Simulation<?> run) {
        Measurement now = run.latest();
        float[] tested = run.meanModel();
        Map<String, double[]> values = new LinkedHashMap<>();
        values.put(
                "models",
                Arrays.stream(run.models()).flatMapToDouble(Arrays::stream).toArray());
        values.put("tested model", ArrayMath.doubles(tested));
        now.values().forEach((name, numbers) -> values.put(METRIC + name, numbers));
        values.put("bytes", new double[] {(double) now.bytes()});
        values.put("messages", new double[] {(double) now.messages()});
        values.put("time", new double[] {now.time()});
        return values;
    }
}
