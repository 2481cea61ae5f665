package grapevine.simulation.local;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Layout;
import grapevine.core.LocalOptimizer;
import grapevine.machine.fusion.SparseRows;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import grapevine.simulation.state.SavedRunChecks;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The buffers of the clients' {@link LocalOptimizer} between rounds. */
public final class OptimizerBuffers {
    private final NDManager base;
    private final Shape shape;
    private final Layout layout;
    private final DataType type;
    private NDArray kept; // a row for each client; null without an optimizer, or if it starts each round at zero
    private boolean anySize; // of saved buffers

    /** @param sparse whether a client gets its own row only once it has taken part */
    public OptimizerBuffers(RunPlan plan, NDManager base, Shape models, DataType type, boolean sparse) {
        this.base = base;
        LocalOptimizer optimizer = plan.phased() ? null : plan.training().optimizer(); // phases keep their own
        layout = optimizer == null ? plan.task().layout() : plan.parameters().layout();
        if (optimizer != null) optimizer.check(layout);
        shape = optimizer == null ? models : new Shape(models.get(0), optimizer.bufferSize(layout));
        this.type = type;
        if (optimizer == null || optimizer.reset()) return;
        try (NDArray row = base.zeros(new Shape(1, shape.get(1)), type)) {
            kept = sparse ? SparseRows.repeating(row, shape.get(0)) : base.zeros(shape, type);
        }
    }

    /** The tensors of the models, as the optimizer gets them. */
    Layout layout() {
        return layout;
    }

    /** The buffers with which these clients begin a round. */
    NDArray copy(int[] clients, NDManager owner) {
        if (kept == null) return owner.zeros(new Shape(clients.length, shape.get(1)), type);
        if (!holdsJust(clients)) return Rows.some(kept, clients, owner);
        NDArray copy = kept.duplicate();
        copy.attach(owner);
        return copy;
    }

    /** Whether it keeps buffers, and these are all clients in order. */
    boolean holdsJust(int[] clients) {
        return kept != null
                && clients.length == shape.get(0)
                && IntStream.range(0, clients.length).allMatch(r -> clients[r] == r);
    }

    /** Replaces the buffers of those of these clients that took part. It may take over the array. */
    void write(NDArray rows, int[] clients, IntPredicate taking) {
        if (kept == null) return;
        if (holdsJust(clients) && Arrays.stream(clients).allMatch(taking)) {
            replace(rows);
            return;
        }
        Rows.write(kept, rows, clients, taking);
    }

    /** What has to be saved; null: nothing. */
    public NDArray save() {
        return kept;
    }

    /** Lets {@link #restore} skip saved buffers of another size, which are otherwise rejected. */
    public void acceptOtherSize() {
        anySize = true;
    }

    /** Rejects saved buffers that do not fit. */
    public void check(NDArray saved) {
        SavedRunChecks.requireFit(
                (saved == null) == (kept == null),
                saved == null ? "a state without the optimizer's buffers" : "buffers of an optimizer that is not used");
        SavedRunChecks.requireFit(
                saved == null || ((anySize || saved.getShape().equals(shape)) && saved.getDataType() == type),
                "an optimizer's buffers of another shape or type");
    }

    public void restore(NDArray saved) {
        if (kept != null && saved.getShape().equals(shape)) replace(SparseRows.copy(saved, base));
    }

    private void replace(NDArray all) {
        kept.close();
        kept = all;
        kept.attach(base);
    }
}
