package grapevine.simulation.network;

import grapevine.simulation.plan.RunPlan;
import java.util.function.IntPredicate;

/**
 * What a network knows of the rounds before its forks. It keeps references, the earlier messages from which updates are
 * measured, only for an attack on updates or for compressed uploads. So a fork that adds one of these takes them from a
 * repetition of the run.
 */
public final class ForkHistory {
    private final RunPlan plan;
    private final MessageStore store;
    private boolean forLater;
    IntPredicate honest = round -> false;

    /** Whether this fork needs references that the run before it did not keep. */
    public boolean lacksReferences;

    ForkHistory(RunPlan plan, MessageStore store) {
        this.plan = plan;
        this.store = store;
    }

    public boolean keepsReferences() {
        return forLater || plan.measuresUpdates();
    }

    /** Names the rounds before a fork in which nobody attacked. Their messages arrive as they were sent. */
    public void honestIn(IntPredicate rounds) {
        honest = rounds;
    }

    /** Keeps references from now on, even if nothing needs them yet. */
    public void keepReferences() {
        forLater = true;
    }

    /** Copies the references of a repetition that has reached the same round with the same settings. */
    public void copyReferences(ForkHistory repetition) {
        store.restore(repetition.store.save());
    }
}
