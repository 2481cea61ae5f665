package grapevine.machine.fusion;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDScope;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.pytorch.engine.PtNDArray;
import ai.djl.pytorch.engine.PtNDManager;
import ai.djl.pytorch.jni.JniUtils;
import grapevine.machine.RawMemory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records what one step does to arrays of the shape of the models, and computes it when it is needed.
 *
 * <p>The step gets {@link LazyArray}s in place of its arrays. This happens for large float32 models on PyTorch's CPU;
 * everywhere else, all methods here return the arrays that they are given.
 *
 * <p>Arithmetic on single {@linkplain RowView rows} is recorded by a second fusion, of shape (1, d), if a row is large.
 *
 * <p>It records {@code add}, {@code sub}, {@code mul}, {@code div} and their in-place forms, {@code neg}, {@code abs},
 * {@code square}, {@code sqrt}, {@code pow} by -1, 0.5 or 2, {@code maximum}, {@code minimum}, {@code clip}, {@code
 * zerosLike} and {@code duplicate}, with numbers, columns and rows as further operands. Mixing is recorded among up to
 * 64 clients: with a server, on a complete graph, or if each mixes up to 8 rows on average. This needs d &gt;= 512 and
 * n d &gt;= 50,000, and single rows need d &gt;= 50,000. Any other operation computes its operands, and runs on the
 * engine.
 */
public final class Fusion implements AutoCloseable {
    private static final int LEAST = 50_000; // numbers; with fewer, threads take longer to start than to work
    private static final int LEAST_COLUMNS = 512; // shorter loops take longer to start than to run
    private static final int DEEPEST = 64; // operations in a row

    final Shape shape;
    final PtNDManager manager; // null: nothing is recorded
    private final boolean sharesRows; // whether results with equal rows are kept as one, as the models are
    private final boolean gradMode; // of this thread before
    private final List<Version> made = new ArrayList<>();
    private final Set<NDArray> finite = identitySet();
    private final Thread thread = Thread.currentThread();
    private final Fusion ofModels; // this one, unless it records rows
    private final Fusion ofRows; // null: rows are left to the engine
    private int loops; // that have begun and not ended
    private int results; // that it keeps in memory

    /** What an array stood for when it was made, or after a change in place. */
    private record Version(LazyArray array, Node node) {}

    /** @param models X, shape (n, d); its manager owns all that is computed */
    public Fusion(NDArray models) {
        shape = models.getShape();
        sharesRows = SparseRows.isOneRow(models);
        boolean pays = SparseRows.possible(models) && pays(shape);
        manager = pays ? (PtNDManager) models.getManager() : null;
        gradMode = pays && JniUtils.isGradMode();
        if (gradMode) JniUtils.setGradMode(false); // so that it is on only while the step has a gradient collector
        ofModels = this;
        ofRows = pays && rows() > 1 && columns() >= LEAST ? new Fusion(this) : null;
    }

    private Fusion(Fusion ofModels) {
        this.ofModels = ofModels;
        ofRows = this;
        shape = new Shape(1, ofModels.columns());
        manager = ofModels.manager;
        gradMode = false;
        sharesRows = false;
    }

    /** Whether models of this shape are large enough for operations to be recorded. */
    public static boolean pays(Shape shape) {
        return shape.size() >= LEAST && shape.get(1) >= LEAST_COLUMNS;
    }

    boolean isRow() {
        return ofModels != this;
    }

    Fusion ofRows() {
        return ofRows;
    }

    /**
     * Whether arithmetic on rows is recorded now. Its results stay in memory until the step ends, so this stops in a loop
     * that frees its steps, and once they are as large as the models. Other threads would wait for each other.
     */
    boolean recordsRows() {
        return ofRows != null
                && Thread.currentThread() == thread
                && ofModels.loops == 0
                && ofRows.results < ofModels.rows();
    }

    /** Ends the step. */
    @Override
    public void close() {
        if (gradMode) JniUtils.setGradMode(true);
    }

    /** Whether anything is recorded. */
    public boolean records() {
        return manager != null;
    }

    /** A lazy array for one that the step must not change. */
    public NDArray constant(NDArray array) {
        return fits(array) ? new LazyArray(this, Node.given(array), true, shape) : array;
    }

    /** A lazy array for a new one that the caller does not use any more. */
    public NDArray adopt(NDArray array) {
        if (!fits(array)) return array;
        array.attach(manager);
        NDScope.unregister(array); // recorded operations may need it after a scope of the algorithm has ended
        return new LazyArray(this, Node.given(array), false, shape);
    }

    private boolean fits(NDArray array) {
        return records()
                && !isRow()
                && !isLazy(array)
                && compatible(array)
                && array.getShape().equals(shape);
    }

    /** Whether its numbers can be an operand: not if automatic differentiation may be following them. */
    boolean compatible(NDArray array) {
        return array instanceof PtNDArray
                && array.getDataType() == DataType.FLOAT32
                && !array.isSparse()
                && RawMemory.usable(array)
                && !JniUtils.isGradMode();
    }

    /** Whether operations on this array are recorded. */
    public static boolean isLazy(NDArray array) {
        return array instanceof LazyArray lazy && lazy.node() != null;
    }

    /** The numbers of an array as an ordinary one, which must not be changed. */
    public static NDArray read(NDArray array) {
        if (RowView.resolved(array) instanceof LazyArray lazy) return lazy.ordinary();
        if (array instanceof RowView view) view.materialize();
        return array;
    }

    /** The numbers of an array as an ordinary one that may be changed. The array must not be used any more. */
    public static NDArray take(NDArray array) {
        return isLazy(array) && ((LazyArray) array).alone() ? read(array) : array;
    }

    /** A copy, so that either array can be changed without the other. That of a lazy array costs nothing until then. */
    public static NDArray duplicate(NDArray array) {
        return isLazy(array) ? ((LazyArray) array).copyOnWrite() : array.duplicate();
    }

    /** W A; empty if A is not lazy or W is better applied on its own. */
    public static Optional<NDArray> mean(SparseWeights W, NDArray A) {
        if (!isLazy(A) || !W.fusable()) return Optional.empty();
        LazyArray lazy = (LazyArray) A;
        return Optional.of(lazy.derived(Node.mean(W, lazy.node())));
    }

    /** W A for a {@linkplain SparseWeights#rowByRow large, sparse} W and a lazy A, which is computed first. */
    public static NDArray meanByRows(SparseWeights W, NDArray A) {
        LazyArray lazy = (LazyArray) A;
        lazy.read();
        return lazy.derived(Node.mean(W, lazy.node()));
    }

    /** W A and the spread of its terms, sum_j w_ij (a_j - (W A)_i)^2; empty as for {@link #mean}. */
    public static Optional<NDList> moments(SparseWeights W, NDArray A) {
        return mean(W, A).map(mean -> {
            LazyArray lazy = (LazyArray) A;
            return new NDList(mean, lazy.derived(Node.spread(W, lazy.node(), ((LazyArray) mean).node())));
        });
    }

    /** The same as {@link #mean}, but written over A if nothing else needs its numbers. */
    public static Optional<NDArray> meanInPlace(SparseWeights W, NDArray A) {
        return isLazy(A) && W.fusable() ? Optional.of(((LazyArray) A).mixInPlace(W)) : Optional.empty();
    }

    /** A lazy array for a new one that was computed from {@code source}, if that is lazy. */
    public static NDArray adoptLike(NDArray source, NDArray array) {
        return isLazy(source) ? ((LazyArray) source).fusion().adopt(array) : array;
    }

    /** Computes those of these arrays that are lazy, all in one pass. */
    public synchronized void compute(Collection<NDArray> arrays) {
        for (Node node : computed(arrays)) if (node.finite) finite.add(node.value);
    }

    private List<Node> computed(Collection<? extends NDArray> arrays) {
        List<Node> nodes = arrays.stream()
                .filter(array -> isLazy(array) && ((LazyArray) array).fusion() == this)
                .map(array -> ((LazyArray) array).node())
                .distinct()
                .toList();
        List<Node> pending = nodes.stream().filter(node -> node.value == null).toList();
        if (!pending.isEmpty()) StripProgram.compute(pending, rows(), columns(), this::room);
        return nodes;
    }

    /** Whether this result of {@link #compute} was seen to have no NaN or infinity. */
    public synchronized boolean knownFinite(NDArray array) {
        return finite.contains(array);
    }

    synchronized void register(LazyArray array) {
        made.add(new Version(array, array.node()));
    }

    /** Begins a loop, and returns the present moment for {@link #freeSince}. */
    public synchronized int mark() {
        loops++;
        return made.size();
    }

    /** Ends the loop of the last {@link #mark}. */
    public synchronized void endLoop() {
        loops--;
    }

    /**
     * Computes one array and the older ones that were changed in place after the mark. Frees all other lazy arrays
     * that were made since then, and the numbers that those changes have replaced.
     */
    public synchronized void freeSince(int mark, NDArray kept) {
        if (!records()) return;
        List<Version> older = made.subList(0, mark), newer = made.subList(mark, made.size());
        Set<NDArray> staying = identitySet(), needed = identitySet(), seen = identitySet();
        staying.add(kept);
        for (Version version : older) staying.add(version.array);
        List<LazyArray> changed = new ArrayList<>();
        for (Version version : newer)
            if (staying.contains(version.array) && seen.add(version.array)) changed.add(version.array);
        for (Node node : computed(changed)) needed.add(node.value);
        needed.add(read(kept));
        for (Version version : older) needed.add(ownedValue(version)); // a task may return its input
        for (Version version : newer) {
            NDArray value = ownedValue(version);
            if (value != null && needed.add(value)) value.close();
            if (!staying.contains(version.array)) version.array.free();
        }
        newer.clear();
        changed.forEach(this::register);
    }

    /** Null if it was not computed, or if an array that became an ordinary one has taken its memory. */
    @SuppressWarnings("ReferenceEquality")
    private NDArray ownedValue(Version version) {
        NDArray value = version.node == null ? null : version.node.value;
        return value != null && value.getManager() == manager ? value : null;
    }

    /** Computes all that was recorded, before the memory of a constant changes. Other constants may share it. */
    synchronized void computeAll() {
        List<LazyArray> arrays = made.stream().map(Version::array).toList();
        arrays.forEach(LazyArray::unshare);
        computed(arrays);
        if (ofRows != null && !isRow()) ofRows.computeAll();
    }

    private static Set<NDArray> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    synchronized NDArray value(Node node) {
        if (node.value == null) StripProgram.compute(List.of(node), rows(), columns(), this::room);
        return node.value;
    }

    /** The numbers of a node in memory that nothing else reads. */
    synchronized NDArray own(Node node) {
        NDArray value = value(node);
        if (node.shared || node.isGiven() || value instanceof SparseRows) return value.duplicate();
        results--;
        return value;
    }

    /** Computes a mix into the memory of its operand: all rows of a strip are read before one is written. */
    synchronized void overwriteOperand(Node mix) {
        NDArray operand = mix.a.value;
        StripProgram.compute(List.of(mix), rows(), columns(), any -> operand);
    }

    /** The node, computed if the chain behind it is long. */
    Node bounded(Node node) {
        if (node.depth() > DEEPEST) value(node);
        return node;
    }

    /** A copy that lives as long as the step. */
    NDArray copy(NDArray array) {
        NDArray copy = array.duplicate();
        copy.attach(manager);
        NDScope.unregister(copy);
        return copy;
    }

    private NDArray room(Node node) {
        NDArray room = sharesRows && node.equalRows
                ? new SparseRows(manager.create(new Shape(1, columns()), DataType.FLOAT32), rows(), manager)
                : manager.create(shape, DataType.FLOAT32);
        NDScope.unregister(room);
        results++;
        return room;
    }

    int rows() {
        return (int) shape.get(0);
    }

    int columns() {
        return (int) shape.get(1);
    }
}
