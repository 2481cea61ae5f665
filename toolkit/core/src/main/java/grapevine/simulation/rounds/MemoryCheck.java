package grapevine.simulation.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Notice;
import grapevine.base.Records;
import grapevine.core.LocalOptimizer;
import grapevine.core.networks.NetworkTask;
import grapevine.machine.engines.MemoryLimit;
import grapevine.machine.fusion.InitialRows;
import grapevine.machine.fusion.SparseRows;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;

/**
 * Refuses a run whose arrays cannot fit into memory, since Linux would kill the process instead. It counts only a language
 * model's own needs, the copies for compressed answers, and arrays with a row per client that must exist at the same time,
 * so the estimate is a lower bound.
 *
 * <p>The limit is the memory and swap space of the machine or its container, or {@code ulimit -v}; the card's memory on
 * a GPU; and Java's heap, at 8 bytes for each number, in the engine Java. A run that needs more than half of it gets a
 * warning. macOS and Windows add swap space as needed, so there a run only warns.
 *
 * <p>The estimate includes the optimizer's buffers and the other open runs of the process. It leaves out data,
 * activations, delayed messages, the copies for compressed uploads and for answers to single clients, and the samples
 * of {@code draws}. With a server, a state that grows from round to round stops the run before the round that cannot
 * fit; that check leaves out the errors of compression.
 */
public final class MemoryCheck {
    private static final int SMALL = 64; // if the models fit so many times, the state is not estimated in advance
    private static final Set<MemoryCheck> OPEN = Collections.newSetFromMap(new WeakHashMap<>());

    private final RunPlan plan;
    private final MemoryLimit limit;
    private final boolean heap;
    private final long weights;
    private final boolean shared; // whether the arrays are SparseRows
    private final CohortRules cohorts;
    private final double fixed; // the bytes of a language model's frozen weights and of one pass
    private double cohort; // the bytes that a round of such arrays needs beside them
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
        cohorts = CohortRules.of(plan, base);
        cohorts.requireFewEnough(plan, participants());
        limit = MemoryLimit.of(base);
        heap = MemoryLimit.isHeap(base);
        weights = plan.task().layout().size();
        models = (double) plan.clients() * weights * (heap ? Double.BYTES : Float.BYTES);
        shared = cohorts.sharesRows();
        fixed = plan.task() instanceof NetworkTask task
                ? task.networks().bytesBesideRows(plan.training().batch())
                : 0;
        boolean large = SMALL * models > limit.bytes() && plan.clients() > 2;
        if (shared) {
            models /= plan.clients();
            cohort = models * participants();
        }
        state = models;
        if (large && models <= limit.bytes()) state = Math.max(models, plan.clients() * statePerClient(base));
        require(rounds ? Math.max(atStart(), inRound()) : atStart());
    }

    private int participants() {
        return plan.mixing().usual().topology().participants();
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
            Function<NDArray, Record> init = X0 -> plan.init(plan.algorithm(), X0, 0);
            NDArray row = scope.zeros(new Shape(1, weights));
            Record made = (shared
                            ? InitialRows.given((SparseRows) SparseRows.repeating(row, clients), init)
                            : Optional.<Record>empty())
                    .orElseGet(() -> init.apply(row.repeat(0, clients)));
            Map<String, Double> rows = new HashMap<>();
            arrays(made).forEach((array, name) -> {
                if (SparseRows.of(array).isEmpty() && Rows.perClient(array, clients))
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
        if (SparseRows.of(array).isPresent()) return (double) ((SparseRows) array).bytes();
        return (double) array.size()
                * (heap ? Double.BYTES : array.getDataType().getNumOfBytes());
    }

    private double buffers() {
        LocalOptimizer optimizer = plan.training().optimizer();
        return optimizer == null || optimizer.reset() || shared || plan.phased()
                ? 0
                : models * optimizer.bufferSize(plan.parameters().layout()) / (double) weights;
    }

    /** Pairwise exchanges begin with a copy of the state. */
    private double atStart() {
        return (!plan.pairwise() ? state : 2 * state) + buffers();
    }

    /** Whether a round may compute the rows of a few clients only, and write them into the state. */
    private boolean inPlace() {
        return plan.pairwise() || cohorts.allowed();
    }

    /** The first step keeps the state and a copy of it, and makes new models; a round copies the optimizer's buffers. */
    private double inRound() {
        return answers() + (inPlace() ? state + buffers() + cohort : 2 * state + models + 2 * buffers());
    }

    /** For compressed answers, phases keep the first model and the clients' copy, and a mix at most its residual. */
    private double answers() {
        if (!plan.compressesAnswers()) return 0;
        int rows = plan.phased() ? 2 : plan.channel().compressAnswers().remembers() ? 1 : 0;
        return (double) rows * weights * (heap ? Double.BYTES : Float.BYTES);
    }

    /** Replaces the estimate by the sizes of the real state, which other runs then have to reckon with. */
    public void allocated(Execution<?> run) {
        measure(run);
        synchronized (OPEN) {
            OPEN.add(this);
        }
    }

    private void measure(Execution<?> run) {
        List<NDArray> all = new ArrayList<>(arrays(run.state()).keySet());
        if (shared && run.buffers.save() != null) all.add(run.buffers.save());
        if (shared) // the participants' new models, and their rows of each array that is kept for single clients
        cohort = all.stream()
                .filter(A -> SparseRows.of(A).isPresent())
                .mapToDouble(A -> (double) participants() * A.size(1) * Float.BYTES)
                .sum();
        else models = (double) run.state().models().size() * (heap ? Double.BYTES : run.type.getNumOfBytes());
        state = all.stream().mapToDouble(this::bytes).sum() + (double) run.clientMemory.bytes();
        held = state + buffers();
    }

    /** A saved state is read beside the initial one. */
    public void beforeRestoring() {
        require(2 * (state + buffers()));
    }

    /** Checks the first round, or each if the state grows with the clients that have taken part. Warns close to the limit. */
    public void beforeRound(Execution<?> run) {
        if (shared || plan.phased()) measure(run);
        else if (roundsFit) return;
        require(inRound());
        if (2 * inRound() + fixed + others() > limit.bytes()) warn(inRound() + fixed);
        roundsFit = true;
        if (plan.served() && !shared)
            held = state + buffers() - models; // the server's model may stand for all rows from now on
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

    private void require(double ofRows) {
        double bytes = ofRows + fixed;
        if (bytes + others() <= limit.bytes()) return;
        if (bytes <= limit.bytes()) System.gc(); // frees the runs that nobody refers to
        double others = others();
        if (bytes + others <= limit.bytes()) return;
        String remedy = shared
                ? "; choose fewer participants, an algorithm whose clients keep less, or a smaller model"
                : "; choose fewer clients or a smaller model";
        if (cohorts.sparse() && !shared && !plan.shipped())
            remedy += ", or let the algorithm say that it is separable()";
        if (bytes <= limit.bytes())
            remedy = ", of which other runs hold " + MemoryLimit.text(others) + remedy
                    + ", or close() runs that you no longer need";
        if (limit.strict())
            throw new IllegalArgumentException("a run needs " + need(bytes) + ", got " + limit + remedy);
        warn(bytes);
    }

    private void warn(double bytes) {
        if (!warned)
            Notice.LOW_MEMORY.print(
                    "This run needs " + need(bytes) + ", and may need twice as much; there are " + limit + ".");
        warned = true;
    }

    private String need(double bytes) {
        return String.format(
                Locale.ROOT,
                "at least %s of memory for %,d clients with %,d weights each%s",
                MemoryLimit.text(bytes),
                plan.clients(),
                weights,
                fixed > 0
                        ? ", of which the language model takes " + MemoryLimit.text(fixed)
                                + " for any frozen weights and one pass"
                        : "");
    }
}
