package grapevine.internal.report;

import grapevine.core.Measurement;
import grapevine.core.Quoted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Compares the final numbers that a picture carries with those of its repetition. */
public final class FinalNumbers {
    private static final int SHOWN = 8;

    private record Pair(String name, double stored, double repeated) {
        boolean differs() {
            return Double.compare(stored, repeated) != 0;
        }

        double relative() {
            return Math.abs(stored - repeated) / Math.max(Math.abs(stored), Math.abs(repeated));
        }

        String line() {
            return String.format(
                    Locale.ROOT,
                    "%n  %s: %.6g in the picture, %.6g here (%+.2g)",
                    name,
                    stored,
                    repeated,
                    repeated - stored);
        }
    }

    private final List<Pair> pairs = new ArrayList<>();

    /** The mean of each metric. */
    public static Map<String, Double> of(Measurement last) {
        Map<String, Double> means = new LinkedHashMap<>();
        for (String metric : last.values().keySet()) means.put(metric, last.mean(metric));
        return means;
    }

    /** Adds the numbers of a run. One that the repetition lacks counts as NaN. */
    public void add(String run, Map<String, Double> stored, Map<String, Double> repeated) {
        stored.forEach((metric, value) -> pairs.add(new Pair(
                Quoted.of(run.isEmpty() ? metric : metric + " of " + run),
                value,
                repeated.getOrDefault(metric, Double.NaN))));
    }

    /** Whether some number of the repetition is not the picture's. */
    public boolean differ() {
        return pairs.stream().anyMatch(Pair::differs);
    }

    /** Says how near the repetition came, with the largest relative differences first. */
    public String verdict() {
        if (pairs.isEmpty()) return "The picture carries no final numbers to compare with.";
        List<String> lines = pairs.stream()
                .filter(Pair::differs)
                .sorted(Comparator.comparingDouble(Pair::relative).reversed())
                .map(Pair::line)
                .toList();
        if (lines.isEmpty()) return "All " + pairs.size() + " final numbers equal the picture's.";
        return "The repetition differs in " + lines.size() + " of " + pairs.size() + " final numbers"
                + (lines.size() > SHOWN ? ", most in:" : ":")
                + String.join("", lines.subList(0, Math.min(SHOWN, lines.size())));
    }
}
