package grapevine.lab.warnings;

import grapevine.core.ClientAlgorithm;
import grapevine.lab.code.Text;
import grapevine.lab.setup.Setup;
import grapevine.simulation.state.AlgorithmUsage;
import java.util.ArrayList;
import java.util.List;

/** Says what a run has assumed of an algorithm's optimizers, and which of its messages nobody has read. */
final class UsageNotes {
    private static final int MOST_NAMED = 3; // of the messages that nobody has read

    private UsageNotes() {}

    static List<String> of(Setup setup, AlgorithmUsage usage) {
        String algorithm = Text.name(setup.algorithm().getClass());
        List<String> notes = new ArrayList<>(), unread = usage.unread();
        usage.assumptions().forEach(sentence -> notes.add(algorithm + " " + sentence + "."));
        if (unread.isEmpty()) return notes;
        List<String> named = unread.size() <= MOST_NAMED ? unread : List.of(unread.get(0), unread.get(1), "others");
        notes.add("Nobody has read " + OptionWarnings.listed(named) + " of " + algorithm
                + ", so sending only costs bytes; "
                + (setup.algorithm() instanceof ClientAlgorithm
                        ? "call inbox(name) in a later phase of the same round."
                        : "use what the call that sends returns, as in X = round.mix(X)."));
        return notes;
    }
}
