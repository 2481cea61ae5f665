package grapevine.lab.report;

import grapevine.base.Quoted;
import grapevine.core.Measurement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Compares the final numbers that a picture carries with those of its repetition. */
public final class FinalNumbers {
    private static final int SHOWN = 8, DIGITS = 6;

    /** How near a repetition came, from the best to the worst. */
    public enum Match {
        EQUAL,
        UP_TO_ROUNDING,
        DIFFERENT
    }

    private record Pair(String name, double stored, double repeated, Match match) {
        double relative() {
            return Tolerance.relativeDifference(stored, repeated);
        }

        /** With enough digits to tell the numbers apart. */
        String line() {
            int digits = DIGITS;
            while (text(stored, digits).equals(text(repeated, digits))) digits++;
            return String.format(
                    Locale.ROOT,
                    "%n  %s: %s in the picture, %s here (%+.2g)",
                    name,
                    text(stored, digits),
                    text(repeated, digits),
                    repeated - stored);
        }

        private static String text(double number, int digits) {
            return String.format(Locale.ROOT, "%." + digits + "g", number);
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
    public void add(String run, Map<String, Double> stored, Map<String, Double> repeated, Tolerance tolerance) {
        stored.forEach((metric, then) -> {
            double now = repeated.getOrDefault(metric, Double.NaN);
            String name = Quoted.of(run.isEmpty() ? metric : metric + " of " + run);
            pairs.add(new Pair(name, then, now, match(metric, then, now, tolerance)));
        });
    }

    private static Match match(String metric, double then, double now, Tolerance tolerance) {
        if (then == now || (Double.isNaN(then) && Double.isNaN(now))) return Match.EQUAL;
        return tolerance.covers(metric, then, now) ? Match.UP_TO_ROUNDING : Match.DIFFERENT;
    }

    /** That of the worst number; {@code EQUAL} if there are none. */
    public Match match() {
        return pairs.stream().map(Pair::match).max(Comparator.naturalOrder()).orElse(Match.EQUAL);
    }

    /** Says how near the repetition came, with the largest relative differences first. */
    public String verdict() {
        if (pairs.isEmpty()) return "The picture carries no final numbers to compare with.";
        return switch (match()) {
            case EQUAL -> "All " + pairs.size() + " final numbers equal the picture's.";
            case UP_TO_ROUNDING -> "All " + pairs.size() + " final numbers agree with the picture's up to rounding.";
            case DIFFERENT -> differences();
        };
    }

    private String differences() {
        List<String> lines = pairs.stream()
                .filter(pair -> pair.match == Match.DIFFERENT)
                .sorted(Comparator.comparingDouble(Pair::relative).reversed())
                .map(Pair::line)
                .toList();
        return "The repetition differs in " + lines.size() + " of " + pairs.size() + " final numbers"
                + (lines.size() > SHOWN ? ", most in:" : ":")
                + String.join("", lines.subList(0, Math.min(SHOWN, lines.size())));
    }
}
