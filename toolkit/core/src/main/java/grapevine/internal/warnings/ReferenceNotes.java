package grapevine.internal.warnings;

import grapevine.channel.Channel;
import grapevine.core.ClientAlgorithm;
import grapevine.core.OnUpdates;
import grapevine.core.Promise;
import grapevine.internal.code.Text;
import grapevine.internal.settings.Setup;
import grapevine.simulation.internal.AlgorithmUsage;
import java.util.ArrayList;
import java.util.List;

/** Says what undeclared messages were taken for, where the results depend on that, and which ones nobody has read. */
record ReferenceNotes(Setup setup, AlgorithmUsage usage) {
    private static final String UPLOADS = "compressed uploads";
    private static final int MOST_NAMED = 3; // of the messages that nobody has read

    /** A sentence for each message that has always looked the same, for each other assumption, and for unread messages. */
    List<String> notes() {
        List<String> notes = new ArrayList<>(sentences(false));
        String algorithm = Text.name(setup.algorithm().getClass());
        usage.assumptions().forEach(sentence -> notes.add(algorithm + " " + sentence + "."));
        if (!usage.unread().isEmpty()) notes.add(unread(algorithm, usage.unread()));
        return notes;
    }

    private String unread(String algorithm, List<String> messages) {
        List<String> named =
                messages.size() <= MOST_NAMED ? messages : List.of(messages.get(0), messages.get(1), "others");
        return "Nobody has read " + OptionWarnings.listed(named) + " of " + algorithm
                + ", so sending only costs bytes; "
                + (setup.algorithm() instanceof ClientAlgorithm
                        ? "call inbox(name) in a later phase of the same round."
                        : "use what the call that sends returns, as in X = round.mix(X).");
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

    /** The guess may be wrong, so the note gives both declarations and recommends neither. */
    private String assumed(AlgorithmUsage.Guessed guess) {
        String taken = guess.varies()
                ? "taken for a model in some rounds and not in others"
                : guess.model() ? "taken for a model" : "taken as it is, like an update";
        return taken
                + (setup.algorithm() instanceof ClientAlgorithm
                        ? ". If it is a model, send it with .relativeTo(the weights before its training), and otherwise with .relativeTo(array.zerosLike())."
                        : ". If it is a model, declare messages().relativeTo(MessageReference.LAST_EXCHANGE), and otherwise MessageReference.ZERO.");
    }

    /** The options that read references. */
    private List<String> options() {
        List<String> options = new ArrayList<>();
        Channel channel = setup.channel();
        if (setup.served() && channel.compress() != null) options.add(UPLOADS);
        if (channel.compressAnswers() != null) options.add("compressed answers");
        if (setup.attack() != null && setup.attack().attack() instanceof OnUpdates)
            options.add("the attack on updates");
        if (setup.served()
                && setup.consensus() != null
                && !setup.consensus().promises().contains(Promise.OWN_LIKE_OTHERS))
            options.add("the centre of the defence");
        return options;
    }
}
