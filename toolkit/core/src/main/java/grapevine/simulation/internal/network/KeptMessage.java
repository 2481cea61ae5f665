package grapevine.simulation.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.List;
import java.util.Optional;

/**
 * A message that is kept after its round, in one list with what an attack needs to forge it when it arrives.
 *
 * @param references from which the update in each part is measured; empty unless updates are forged
 * @param start the senders' models before the round; empty unless the attack takes a context, and a column of integers
 *     if a fork added that attack later
 */
public record KeptMessage(NDList parts, NDList references, Optional<NDArray> start) {
    public static KeptMessage of(NDList kept, RunPlan plan) {
        boolean models = plan.attackSeesModels() && !kept.isEmpty();
        int end = kept.size() - (models ? 1 : 0), parts = plan.forgesUpdates() ? end / 2 : end;
        return new KeptMessage(
                kept.subNDList(0, parts),
                kept.subNDList(parts, end),
                models ? Optional.of(kept.get(end)) : Optional.empty());
    }

    NDList joined() {
        NDList all = new NDList(parts).addAll(references);
        start.ifPresent(all::add);
        return all;
    }

    boolean predatesAttack() {
        return start.isPresent() && !start.get().getDataType().isFloating();
    }

    /** Messages that a fork takes over. One from before an attack on updates counts as no update. */
    static List<NDList> carried(List<NDList> sent, RunPlan from, RunPlan to) {
        return sent.stream()
                .map(one -> one.isEmpty() ? one : of(one, from).under(to).joined())
                .toList();
    }

    private KeptMessage under(RunPlan plan) {
        NDList from = references.isEmpty() ? parts : references;
        Optional<NDArray> models = plan.attackSeesModels()
                ? start.or(() -> Optional.of(parts.head()
                        .getManager()
                        .create(new int[(int) parts.head().size(0)][1])))
                : Optional.empty();
        return new KeptMessage(parts, plan.forgesUpdates() ? from : new NDList(), models);
    }
}
