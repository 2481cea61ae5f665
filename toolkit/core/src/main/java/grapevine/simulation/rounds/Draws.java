package grapevine.simulation.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.core.Thinning;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The models that a run keeps as draws, the oldest first. */
public final class Draws {
    private final Thinning thinning;
    private final NDManager manager;
    private final Deque<NDArray> kept = new ArrayDeque<>();

    /** @param thinning which models to keep; null: none */
    public Draws(Thinning thinning, NDManager base) {
        this.thinning = thinning;
        manager = base.newSubManager();
    }

    public void look(int round, NDArray X) {
        if (thinning == null || !due(round - thinning.burnIn())) return;
        keep(X.duplicate());
        while (kept.size() > thinning.most()) kept.removeFirst().close();
    }

    /** @param learned rounds since the burn-in */
    private boolean due(int learned) {
        return learned > 0 && learned % thinning.every() == 0;
    }

    private void keep(NDArray copy) {
        copy.attach(manager);
        kept.addLast(copy);
    }

    /** X, shape (n, d), of each round that was kept. */
    public List<NDArray> all() {
        return List.copyOf(kept);
    }

    /** Moves the draws to this scope, which then also owns everything computed from them. */
    public void lend(NDManager scope) {
        kept.forEach(draw -> draw.attach(scope));
    }

    public void takeBack() {
        lend(manager);
    }

    /** Takes copies of the newest draws of another run, as many as this one keeps; false if others were due by now. */
    public boolean continueFrom(Draws other, int round) {
        int most = thinning == null ? 0 : thinning.most();
        restore(other.kept.stream()
                .skip(Math.max(0, other.kept.size() - most))
                .map(NDArray::duplicate)
                .toList());
        if (thinning == null || thinning.equals(other.thinning)) return true;
        int due = Math.min(most, Math.max(0, round - thinning.burnIn()) / thinning.every());
        return kept.size() >= due && (due == 0 || other.thinning.every() == thinning.every());
    }

    public void restore(List<NDArray> saved) {
        kept.forEach(NDArray::close);
        kept.clear();
        saved.forEach(this::keep);
    }
}
