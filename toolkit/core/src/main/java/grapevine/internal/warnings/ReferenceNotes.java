package grapevine.internal.warnings;

import grapevine.channel.Channel;
import grapevine.core.OnUpdates;
import grapevine.core.Promise;
import grapevine.internal.code.Text;
import grapevine.internal.settings.Setup;
import grapevine.simulation.internal.AlgorithmUsage;
import java.util.ArrayList;
import java.util.List;

/** Says what undeclared messages were taken for, where the results depend on that. */
record ReferenceNotes(Setup setup, AlgorithmUsage usage) {
    private static final String UPLOADS = "compressed uploads";

    /** A sentence for each message that has always looked the same. */
    List<String> notes() {
        return sentences(false);
    }

    /** A sentence for each message that was taken for different things in different rounds, and for each doubt. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>(sentences(true));
        for (AlgorithmUsage.Doubt doubt : usage.doubts()) {
            List<String> options = options();
            if (doubt == AlgorithmUsage.Doubt.PIECE) options.remove(UPLOADS); // the first one is sent in full
            if (!options.isEmpty())
                warnings.add(Text.name(setup.algorithm().getClass()) + " " + use(doubt)
                        + ", so LAST_EXCHANGE may be the wrong reference for " + OptionWarnings.listed(options)
                        + "; give what the receivers know of it, as in messages().relativeTo(array).");
        }
        return warnings;
    }

    private static String use(AlgorithmUsage.Doubt doubt) {
        return switch (doubt) {
            case PIECE -> "sends an array that is not a whole model";
            case RARE -> "sends its model in some rounds only";
            case REPEATED -> "sends several models in one step";
            case STEPS_AFTER -> "changes its model after it has mixed it";
        };
    }

    private List<String> sentences(boolean varying) {
        List<String> options = options();
        if (options.isEmpty()) return List.of();
        return usage.guesses().stream()
                .filter(guess -> guess.varies() == varying)
                .map(guess -> Text.name(setup.algorithm().getClass()) + " does not say what " + guess.part()
                        + " is relative to, which matters for " + OptionWarnings.listed(options)
                        + ". By its numbers, it was "
                        + assumed(guess))
                .toList();
    }

    private static String assumed(AlgorithmUsage.Guessed guess) {
        if (guess.varies())
            return "taken for a model in some rounds and not in others; declare it with"
                    + " messages().relativeTo(MessageReference.LAST_EXCHANGE) if it is one, and with ZERO if not.";
        return guess.model()
                ? "taken for a model; messages().relativeTo(MessageReference.LAST_EXCHANGE) declares that."
                : "taken as it is, like an update; messages().relativeTo(MessageReference.ZERO) declares that.";
    }

    /** The options that read references. */
    private List<String> options() {
        List<String> options = new ArrayList<>();
        Channel channel = setup.channel();
        if (setup.served() && channel.compress() != null && !channel.legacy() && !channel.legacyUploads())
            options.add(UPLOADS);
        if (setup.attack() != null && setup.attack().attack() instanceof OnUpdates)
            options.add("the attack on updates");
        if (setup.served()
                && setup.consensus() != null
                && !setup.consensus().promises().contains(Promise.OWN_LIKE_OTHERS))
            options.add("the centre of the defence");
        return options;
    }
}
