package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.simulation.plan.RunPlan;
import java.util.List;
import java.util.Optional;

/**
 * A message that is kept after its round, in one list with what an attack needs to forge it when it arrives.
 *
 * @param references from which the update in each part is measured; empty unless updates are forged
 * @param start the senders' models before the round; empty unless an attack that takes a context was there to need them
 */
record KeptMessage(NDList parts, NDList references, Optional<NDArray> start) {

    /** Reads the list that {@link #joined} has made under a plan. */
    public static KeptMessage of(NDList kept, RunPlan plan) {
        boolean models = plan.attackSeesModels() && !kept.isEmpty();
        int end = kept.size() - (models ? 1 : 0), parts = plan.forgesUpdates() ? end / 2 : end;
        return new KeptMessage(
                kept.subNDList(0, parts),
                kept.subNDList(parts, end),
                models ? Optional.of(kept.get(end)).filter(X -> X.getDataType().isFloating()) : Optional.empty());
    }

    /** The message as saved runs hold it. A column of integers fills the place of a start that the plan needs in vain. */
    NDList joined(RunPlan plan) {
        NDList all = new NDList(parts);
        if (plan.forgesUpdates()) all.addAll(references.isEmpty() ? parts : references); // which counts as no update
        if (plan.attackSeesModels())
            all.add(start.orElseGet(() ->
                    parts.head().getManager().create(new int[(int) parts.head().size(0)][1])));
        return all;
    }

    /** Messages that a fork takes over. */
    static List<NDList> carried(List<NDList> sent, RunPlan from, RunPlan to) {
        return sent.stream()
                .map(one -> one.isEmpty() ? one : of(one, from).joined(to))
                .toList();
    }
}
