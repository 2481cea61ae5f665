package grapevine.simulation.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.base.Records;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.Algorithm;
import grapevine.core.LocalOptimizer;
import grapevine.machine.fusion.SparseRows;
import grapevine.simulation.clients.OptimizerIdentity;
import grapevine.simulation.plan.ByzantineClients;
import grapevine.simulation.state.Rows;
import grapevine.simulation.state.States;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Lets one execution go on from where another one is, under a plan that may differ. The other stays as it is. */
public final class Handover<S extends Record & Algorithm.State> {
    private final Execution<?> from;
    private final Execution<S> to;
    private final List<String> notes = new ArrayList<>();

    private Handover(Execution<?> from, Execution<S> to) {
        this.from = from;
        this.to = to;
    }

    /** Returns a sentence for each thing that could not be carried over. */
    public static <S extends Record & Algorithm.State> List<String> of(Execution<?> from, Execution<S> to) {
        Handover<S> handover = new Handover<>(from, to);
        handover.run();
        return handover.notes;
    }

    private void run() {
        boolean kept = stateFits();
        NDManager fresh = to.here().newSubManager();
        to.replace(
                kept ? copy(fresh) : to.calls.init(SparseRows.copy(from.state().models(), fresh), from.round()),
                from.round());
        to.startAlgorithmAt(kept ? from.algorithmStart() : from.round());
        to.traffic.replace(from.traffic.messages, from.traffic.bytes, from.traffic.ofClients());
        if (!kept) notes.add(restart());
        if (kept) to.clientMemory.restore(from.clientMemory.save());
        else to.clientMemory.keepFrozenOf(from.clientMemory);
        carryBuffers(kept);
        if (!kept
                && from.clientMemory.entries().keySet().stream()
                        .anyMatch(key -> key.kind() != Use.MARK && key.kind() != Use.FROZEN))
            notes.add("The earlier algorithm's memory and further networks are left behind.");
        to.ledger.ifPresent(spent -> spent.restore(from.ledger.orElseThrow().save()));
        boolean messages = kept && sameMessages();
        to.options.continueAfter(
                messages && from.options.passed() && from.plan.training().equals(to.plan.training()));
        to.continueFrom(from, messages, notes::add);
        to.history().lacksReferences = messages
                && to.round() > to.algorithmStart()
                && to.plan.measuresUpdates()
                && !from.history().keepsReferences()
                && from.usage().mayNeedEarlierMessages();
        if (kept
                && !messages
                && from.plan.channel().remembers()
                && to.plan.channel().remembers())
            notes.add(
                    "Compression forgets its earlier errors and copies, since an option has changed that may decide what is sent.");
        if (messages && changesAttackInTransit())
            notes.add("The earlier attack no longer applies to the messages in transit.");
    }

    /** Late messages are forged when they arrive. */
    private boolean changesAttackInTransit() {
        ByzantineClients before = from.plan.attackers();
        return before != null
                && !before.equals(to.plan.attackers())
                && IntStream.range(
                                Math.max(0, from.round() - Math.min(from.plan.lateness(), to.plan.lateness())),
                                from.round())
                        .anyMatch(before::activeIn);
    }

    /** Whether the algorithm and the local layers are the same, and the hyperparameters give the state the same shape. */
    private boolean stateFits() {
        if (from.plan.algorithm().getClass() != to.plan.algorithm().getClass()) return false;
        if (from.state().getClass() != to.state().getClass()) return false;
        if (!from.localColumns().equals(to.localColumns())) return false;
        Map<String, Object> wanted = Records.components(to.state());
        return Records.components(from.state()).entrySet().stream()
                .allMatch(part -> !(part.getValue() instanceof NDArray is)
                        || (wanted.get(part.getKey()) instanceof NDArray like && Rows.alike(is, like)));
    }

    /** Rates and other fractions leave messages as they are; other hyperparameters may decide what is sent. */
    private boolean sameMessages() {
        Map<String, Object> now = Records.components((Record) to.plan.algorithm());
        return Records.components((Record) from.plan.algorithm()).entrySet().stream()
                .allMatch(part -> part.getValue() instanceof Double
                        || Objects.deepEquals(part.getValue(), now.get(part.getKey())));
    }

    @SuppressWarnings("unchecked") // the states have the same class
    private S copy(NDManager owner) {
        return (S) States.changed(
                from.state(), (name, value) -> value instanceof NDArray A ? SparseRows.copy(A, owner) : value);
    }

    private String restart() {
        List<String> others = Records.components(to.state()).keySet().stream()
                .filter(name -> !name.equals("models"))
                .toList();
        String algorithm = to.plan.algorithm().getClass().getSimpleName();
        if (to.plan.phased()) return "The models are kept; " + algorithm + " starts anew, with an empty memory.";
        return "The models are kept; " + algorithm
                + (others.isEmpty()
                        ? " starts anew, and has no other state."
                        : " starts anew with the rest of its state: " + String.join(", ", others) + ".");
    }

    /** The buffers of phases have come with the clients' memory. */
    private void carryBuffers(boolean stateKept) {
        LocalOptimizer before = from.plan.training().optimizer(),
                after = to.plan.training().optimizer();
        if (before == null || after == null) return;
        NDArray buffers = from.buffers.save(), wanted = to.buffers.save();
        boolean sameClass = stateKept && before.getClass() == after.getClass(),
                same = sameClass && OptimizerIdentity.kind(before).equals(OptimizerIdentity.kind(after));
        if (buffers != null && wanted != null) {
            if (same && buffers.size(1) == wanted.size(1)) to.buffers.restore(buffers);
            else noteZero(after);
        } else if (sameClass
                && !same
                && to.clientMemory.forgetOptimizer(after.getClass().getSimpleName())) noteZero(after);
    }

    private void noteZero(LocalOptimizer optimizer) {
        notes.add("The buffers of " + optimizer.getClass().getSimpleName() + " start at zero.");
    }
}
