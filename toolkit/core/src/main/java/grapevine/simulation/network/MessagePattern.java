package grapevine.simulation.network;

import grapevine.simulation.plan.RunPlan;
import java.util.List;

/** Refuses messages that a network with a memory cannot recognise: unnamed ones that differ from those before. */
final class MessagePattern {
    private final RunPlan plan;
    private List<String> last = List.of(); // of the last exchange that had any

    MessagePattern(RunPlan plan) {
        this.plan = plan;
    }

    boolean matters() {
        return plan.keepsMessages()
                || plan.compressesUpdates()
                || plan.compressesAnswers()
                || (plan.forgesUpdates() && plan.forgesMessages())
                || plan.centresOnLastAggregate();
    }

    /** Looks at the unnamed messages that an exchange has sent so far. */
    void sending(List<String> sent, int round) {
        requireSame(last.isEmpty() || sent.equals(last.subList(0, Math.min(sent.size(), last.size()))), round);
    }

    /** Looks at all unnamed messages of an exchange, which has not taken effect yet. */
    void sent(List<String> all, int round) {
        requireSame(all.isEmpty() || all.size() >= last.size(), round);
    }

    private void requireSame(boolean same, int round) {
        if (!same)
            throw new IllegalArgumentException("round " + (round + 1)
                    + ": a network that remembers messages needs the same unnamed ones in each round, got others from "
                    + plan.algorithm().getClass().getSimpleName()
                    + "; give each a name, as in round.messages().named(\"model\").mix(X)");
    }

    /** The exchange took place, with these unnamed messages. */
    void ended(List<String> unnamed) {
        if (!unnamed.isEmpty()) last = unnamed;
    }
}
