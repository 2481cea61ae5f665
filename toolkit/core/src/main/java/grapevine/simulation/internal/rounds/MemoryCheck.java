package grapevine.simulation.internal.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.LocalOptimizer;
import grapevine.core.Records;
import grapevine.machine.internal.MemoryLimit;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CancellationException;

/**
 * Refuses a run whose arrays cannot fit into memory, since Linux would kill the process instead. It counts only arrays
 * with a row per client that must exist at the same time, so the estimate is a lower bound.
 */
public final class MemoryCheck {
    private static final int SMALL = 64; // if the models fit so many times, the state is not estimated in advance
    private static final Set<MemoryCheck> OPEN = Collections.newSetFromMap(new WeakHashMap<>());

    private final RunPlan plan;
    private final MemoryLimit limit;
    private final boolean heap;
    private final long weights;
    private double models; // the bytes of X
    private double state; // the bytes of the algorithm's state, with X
    private volatile double held; // the bytes that the run holds between rounds
    private boolean roundsFit;
    private boolean warned;

    /**
     * Checks a run of which nothing is allocated yet.
     *
     * @param rounds whether it is meant to do rounds
     */
    public MemoryCheck(RunPlan plan, NDManager base, boolean rounds) {
        this.plan = plan;
        limit = MemoryLimit.of(base);
        heap = MemoryLimit.isHeap(base);
        weights = plan.task().layout().size();
        models = (double) plan.clients() * weights * (heap ? Double.BYTES : Float.BYTES);
        state = models;
        if (SMALL * models > limit.bytes() && models <= limit.bytes() && plan.clients() > 2)
            state = Math.max(models, plan.clients() * statePerClient(base));
        require(rounds ? Math.max(atStart(), inRound()) : atStart());
    }

    /** The bytes of a row of each array that has one row in a state of one client, and two in a state of two. */
    private double statePerClient(NDManager base) {
        try {
            Map<String, Double> rows = rowBytes(1, base);
            rows.keySet().retainAll(rowBytes(2, base).keySet());
            return rows.values().stream().mapToDouble(bytes -> bytes).sum();
        } catch (CancellationException interrupted) {
            throw interrupted;
        } catch (RuntimeException needsAllClients) { // its real state is checked before the first round
            return 0;
        }
    }

    private Map<String, Double> rowBytes(int clients, NDManager base) {
        try (NDManager scope = base.newSubManager()) {
            Record made = plan.init(plan.algorithm(), scope.zeros(new Shape(clients, weights)), 0);
            Map<String, Double> rows = new HashMap<>();
            arrays(made).forEach((array, name) -> {
                if (array.getShape().dimension() > 0 && array.getShape().get(0) == clients)
                    rows.put(name, bytes(array) / clients);
            });
            return rows;
        }
    }

    /** The arrays of a state with their names; one that serves several components is there once. */
    private static IdentityHashMap<NDArray, String> arrays(Record state) {
        IdentityHashMap<NDArray, String> arrays = new IdentityHashMap<>();
        Records.components(state).forEach((name, value) -> {
            if (value instanceof NDArray array) arrays.putIfAbsent(array, name);
        });
        return arrays;
    }

    private double bytes(NDArray array) {
        return (double) array.size()
                * (heap ? Double.BYTES : array.getDataType().getNumOfBytes());
    }

    private double buffers() {
        LocalOptimizer optimizer = plan.training().optimizer();
        return optimizer == null || optimizer.reset() ? 0 : models;
    }

    /** Pairwise exchanges begin with a copy of the state. */
    private double atStart() {
        return (!plan.pairwise() ? state : 2 * state) + buffers();
    }

    /** Whether a round may compute the rows of a few clients only, and write them into the state. */
    private boolean inPlace() {
        return plan.pairwise() || (!plan.mixing().complete() && Cohort.allowed(plan, weights));
    }

    /** The first step keeps the state and a copy of it, and makes new models; a round copies the optimizer's buffers. */
    private double inRound() {
        return inPlace() ? state + buffers() : 2 * state + models + 2 * buffers();
    }

    /** Replaces the estimate by the sizes of the real state, which other runs then have to reckon with. */
    public void allocated(Record real, NDArray X) {
        models = bytes(X);
        state = arrays(real).keySet().stream().mapToDouble(this::bytes).sum();
        held = state + buffers();
        synchronized (OPEN) {
            OPEN.add(this);
        }
    }

    /** A saved state is read beside the initial one. */
    public void beforeRestoring() {
        require(2 * (state + buffers()));
    }

    /** Checks the first round, and warns if it is close to the limit. */
    public void beforeRound() {
        if (roundsFit) return;
        require(inRound());
        if (2 * inRound() + others() > limit.bytes()) warn(inRound());
        roundsFit = true;
        if (plan.served()) held = state + buffers() - models; // the server's model may stand for all rows from now on
    }

    public void close() {
        synchronized (OPEN) {
            OPEN.remove(this);
        }
    }

    /** The bytes that other runs hold in the same memory. */
    private double others() {
        synchronized (OPEN) {
            return OPEN.stream()
                    .filter(other -> other != this && other.limit.source().equals(limit.source()))
                    .mapToDouble(other -> other.held)
                    .sum();
        }
    }

    private void require(double bytes) {
        if (bytes + others() <= limit.bytes()) return;
        if (bytes <= limit.bytes()) System.gc(); // frees the runs that nobody refers to
        double others = others();
        if (bytes + others <= limit.bytes()) return;
        String remedy = "; choose fewer clients or a smaller model";
        if (bytes <= limit.bytes())
            remedy = ", of which other runs hold " + MemoryLimit.text(others) + remedy
                    + ", or close() runs that you no longer need";
        if (limit.strict())
            throw new IllegalArgumentException("a run needs " + need(bytes) + ", got " + limit + remedy);
        warn(bytes);
    }

    private void warn(double bytes) {
        if (!warned)
            System.err.println(
                    "This run needs " + need(bytes) + ", and may need twice as much; there are " + limit + ".");
        warned = true;
    }

    private String need(double bytes) {
        return String.format(
                Locale.ROOT,
                "at least %s of memory for %,d clients with %,d weights each",
                MemoryLimit.text(bytes),
                plan.clients(),
                weights);
    }
}
