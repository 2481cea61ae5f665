package grapevine.lab.report;

import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.evaluation.TestSample;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Recognises a run whose numbers are finite, but whose loss has exploded or whose models are at chance level.
 *
 * @param chance null for a task without data
 * @param localSteps the steps of a round
 * @param suspect a likelier cause than the learning rate, such as "The attackers"; null: none
 */
public record FailedTraining(ChanceLevel chance, int localSteps, String suspect) {
    /** For a run that minimises a loss of the user's, of whose success the task's scores say nothing. */
    public static final FailedTraining NO_VERDICT = new FailedTraining(null, 0, null);

    private static final String LOSS = "loss";
    private static final double EXPLODED = 100; // times the initial loss, or times 1 if that is smaller
    private static final double CLEARLY = 0.2; // of the way from chance level to a perfect score
    private static final int FEWEST_STEPS = 20; // before them, chance level is no surprise

    /** What to tell the user about the end of a run; empty if nothing is amiss. */
    public Optional<String> warning(History history) {
        if (history.rows().isEmpty() || equals(NO_VERDICT)) return Optional.empty();
        Measurement first = history.rows().get(0), last = history.last();
        if (exploded(first, last)) return Optional.of(explosion(first, last) + " " + remedy());
        if (chance == null || personalised(last)) return Optional.empty();
        boolean risen = last.mean(LOSS) > 2 * first.mean(LOSS);
        return atChance(
                last.mean(chance.goal().metric()),
                last.round(),
                " after " + rounds(last) + TestSample.remark(last, LOSS),
                risen);
    }

    /** The same, but further scores are measured before a run is said to be at chance level. */
    public Optional<String> warning(History history, Supplier<Map<String, double[]>> personal) {
        return warning(history)
                .filter(sentence -> suspect != null
                        || exploded(history.rows().get(0), history.last())
                        || !personalised(new Measurement(0, 0, 0, 0, personal.get())));
    }

    /** Whether clients do clearly better on examples like their own, if that was measured. */
    private boolean personalised(Measurement last) {
        String score = chance.goal().metric(), capital = Character.toUpperCase(score.charAt(0)) + score.substring(1);
        double clear = chance.goal().highest() ? CLEARLY * (1 - chance.value()) : -CLEARLY * chance.value();
        return Stream.of("own", "personal")
                .mapToDouble(prefix -> last.mean(prefix + capital))
                .anyMatch(own -> !Double.isNaN(own) && !chance.covers(own - clear));
    }

    /** The same for a run of at most so many rounds, of which only one final score is known. */
    public Optional<String> warning(String metric, double score, int rounds) {
        boolean comparable = chance != null && chance.goal().metric().equals(metric);
        return comparable ? atChance(score, rounds, "", false) : Optional.empty();
    }

    /** One line for the warnings of several seeds: the first, and how many more there are. */
    public static Optional<String> summary(String name, Map<Long, String> bySeed) {
        String others = bySeed.size() > 1 ? " (and " + (bySeed.size() - 1) + " more)" : "";
        return bySeed.entrySet().stream()
                .findFirst()
                .map(first -> name + ", seed " + first.getKey() + others + ": " + first.getValue());
    }

    private String remedy() {
        return suspect != null ? suspect + " may be the cause." : "Try a smaller learning rate.";
    }

    private Optional<String> atChance(double score, int rounds, String when, boolean risen) {
        if ((long) rounds * localSteps < FEWEST_STEPS || !chance.covers(score)) return Optional.empty();
        String advice = suspect != null || risen ? remedy() : "It may need more rounds or another learning rate.";
        return Optional.of(String.format(
                Locale.ROOT,
                "The run is at chance level%s: its %s is %.3g, and %s gives %.3g. %s",
                when,
                chance.goal().metric(),
                score,
                chance.answer(),
                chance.value(),
                advice + (chance.imbalanced() ? " If a class is rare, scores() tells more than accuracy." : "")));
    }

    /** Finite models can also have a loss that overflows. */
    private static boolean exploded(Measurement first, Measurement last) {
        double start = first.mean(LOSS);
        return Double.isFinite(start)
                && last.values().containsKey(LOSS)
                && !(last.mean(LOSS) <= EXPLODED * Math.max(1, Math.abs(start)));
    }

    private static String explosion(Measurement first, Measurement last) {
        return String.format(
                Locale.ROOT,
                "The loss has exploded: it was %.3g at the start, and is %.3g after %s.",
                first.mean(LOSS),
                last.mean(LOSS),
                rounds(last) + TestSample.remark(last, LOSS));
    }

    private static String rounds(Measurement last) {
        return last.round() + (last.round() == 1 ? " round" : " rounds");
    }
}
