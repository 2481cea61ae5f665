package grapevine.simulation.internal.network;

import grapevine.simulation.internal.plan.RunPlan;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Warns, once, if a network with a memory cannot recognise messages: the unnamed ones differ from those before, or the
 * names are new in every round.
 */
final class MessagePattern {
    private static final int MANY_ROUNDS = 20;

    private final Set<String> names = new HashSet<>();
    private int withNewNames; // exchanges in a row
    private final RunPlan plan;
    private boolean warned;
    List<String> last = List.of(); // of the last exchange that had any

    MessagePattern(RunPlan plan) {
        this.plan = plan;
    }

    boolean matters() {
        return plan.keepsMessages() || plan.measuresUpdates() || plan.centresOnLastAggregate();
    }

    /** Looks at the messages that an exchange has sent so far. */
    void sending(List<String> sent, int round) {
        if (!last.isEmpty() && !sent.equals(last.subList(0, Math.min(sent.size(), last.size())))) warn(round);
    }

    /** The exchange took place. */
    void ended(List<String> sent, int round) {
        if (sent.isEmpty()) return;
        if (sent.size() < last.size()) warn(round);
        last = sent;
    }

    /** An exchange has used these names. */
    void named(List<String> used) {
        if (warned || used.isEmpty() || !plan.keepsMessages()) return;
        withNewNames = names.addAll(used) ? withNewNames + 1 : 0;
        warned = withNewNames == MANY_ROUNDS;
        if (warned)
            System.err.println("warning: " + plan.algorithm().getClass().getSimpleName()
                    + " has used a new name in each of " + MANY_ROUNDS
                    + " rounds. Late messages and compressed copies wait for the next call with the same name.");
    }

    private void warn(int round) {
        if (!warned)
            System.err.println("warning: In round " + (round + 1) + ", "
                    + plan.algorithm().getClass().getSimpleName()
                    + " sends other messages than before. This network remembers messages between rounds, and knows"
                    + " unnamed ones only by their order, so it may take one for another. Give each a name, as in"
                    + " round.messages().named(\"model\").mix(X).");
        warned = true;
    }
}
