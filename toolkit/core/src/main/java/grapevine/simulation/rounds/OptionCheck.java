package grapevine.simulation.rounds;

import ai.djl.ndarray.NDArray;
import grapevine.base.Records;
import grapevine.simulation.local.LocalRound;
import grapevine.simulation.local.Requests;
import grapevine.simulation.network.UsageRecorder;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.AlgorithmUsage;
import java.util.function.Consumer;

/** Rejects options that do not fit what the algorithm has just done, before its round takes effect. */
final class OptionCheck {
    private final RunPlan plan;
    private final UsageRecorder usage;
    private Consumer<AlgorithmUsage> ofSettings = used -> {};
    private int seenChanges; // of the usage
    private boolean passed; // the check of the training options, which is made once
    private boolean awaitsSteps; // whether the rounds of that check have taken no local steps

    OptionCheck(RunPlan plan, UsageRecorder usage) {
        this.plan = plan;
        this.usage = usage;
    }

    /** Adds a check that is shown each change of what the algorithm uses. */
    void add(Consumer<AlgorithmUsage> check) {
        ofSettings = ofSettings.andThen(check);
    }

    boolean passed() {
        return passed;
    }

    /** Goes on from a run whose training options have passed, or not. */
    void continueAfter(boolean theirsPassed) {
        passed = theirsPassed;
    }

    /**
     * Checks a round that has ended with this step.
     *
     * @param whole whether the round had all that the algorithm may wait for: a partner, or an answer of the server
     * @param state that of all clients before the round
     */
    void check(Step last, LocalRound local, boolean whole, Record state) {
        if (usage.changes() != seenChanges) ofSettings.accept(usage.usage().soFar());
        seenChanges = usage.changes();
        if (plan.phased()) return;
        Requests requests = local.requests();
        usage.worked(!requests.ignoresStepCounts(), !requests.leavesOptionsUnused());
        if (!whole) return;
        if (!passed || awaitsSteps) {
            if (plan.shipped()) requests.requireGradients(); // another may take its first in any round
            awaitsSteps = !plan.shipped() && requests.gradientCalls() == 0;
            if (!awaitsSteps) requests.requireCountedSteps();
        }
        if (passed) return;
        if (last.execution.localColumns().any() && plan.clients() > 1) {
            if (!plan.shipped() && !usage.hasSent()) return; // what it does with messages is not known yet
            requireLocalLayersApart(last, state);
        }
        passed = true;
    }

    /** A row that a server keeps, or gives to all, holds some client's local layers unless the step says otherwise. */
    private void requireLocalLayersApart(Step last, Record state) {
        boolean serverMemory = Records.components(state).values().stream()
                .anyMatch(value -> value instanceof NDArray A && !A.isScalar() && A.size(0) != plan.clients());
        if (last.messages().keepsLocalLayers(serverMemory) || plan.shipped()) return;
        if (plan.served())
            throw plan.localLayersRefusal(
                    "calls keepLocalLayers if its models are not the result of a mix"
                            + (serverMemory ? ", and zeroLocalLayers for what its server keeps" : ""),
                    "does not",
                    true);
    }
}
