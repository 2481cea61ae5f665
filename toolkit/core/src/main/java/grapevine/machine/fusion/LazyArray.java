package grapevine.machine.fusion;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import ai.djl.pytorch.engine.PtNDArray;
import grapevine.machine.Windows;
import grapevine.machine.vector.Operation;
import java.nio.Buffer;
import java.util.Arrays;

/**
 * A PyTorch array that records element-wise operations instead of doing them.
 *
 * <p>Every other operation asks for the native handle. The array is then computed and is an ordinary one from there on,
 * with memory that no recorded operation reads. So views and changes in place mean what they always do.
 * Arrays of the state should not change, so they lend their handle and stay lazy. If one is changed all the same, what
 * was recorded is computed first.
 */
final class LazyArray extends DeferredArray {

    private final PtNDArray constant; // the array of the state that this one stands for; else null
    private Fusion fusion; // null once the array is an ordinary one, or closed
    private volatile Node node; // likewise
    private RowSource views; // null: it has none
    private boolean freed; // by the end of a step of a local loop

    /** @param constant whether the node's value belongs to the state, which a step must not change */
    LazyArray(Fusion fusion, Node node, boolean constant, Shape shape) {
        super(fusion.manager, shape);
        this.fusion = fusion;
        this.node = fusion.bounded(node);
        this.constant = constant ? (PtNDArray) node.value : null;
        fusion.register(this);
    }

    Node node() {
        return node;
    }

    @Override
    boolean deferred() {
        return node != null;
    }

    boolean isConstant() {
        return constant != null;
    }

    /** The ordinary array with the same numbers. */
    NDArray ordinary() {
        if (constant != null) return constant;
        return node == null ? this : read();
    }

    LazyArray copyOnWrite() {
        node.shared = true;
        return derived(node);
    }

    /** Records a copy of its numbers, if they may be those of a constant. */
    void unshare() {
        if (!changeable() || !node.isGiven() || !node.shared) return;
        if (views == null) become(node.times(perRow(1)));
        else materialize();
    }

    void free() {
        freed = true;
        close();
    }

    Fusion fusion() {
        return fusion;
    }

    LazyArray derived(Node result) {
        return derived(result, shape);
    }

    private LazyArray derived(Node result, Shape its) {
        LazyArray made = new LazyArray(fusion, result, false, its);
        if (fusion.isRow() && !fusion.recordsRows()) made.materialize();
        return made;
    }

    NDArray read() {
        node.shared = true; // the reader may keep a view
        NDArray value = fusion.value(node);
        return shape.dimension() == 2 ? value : value.reshape(shape);
    }

    /** Whether nothing else needs its numbers. */
    boolean alone() {
        return changeable() && !node.shared && views == null;
    }

    NDArray mixInPlace(SparseWeights weights) {
        boolean alone = alone() && node.value != null && Windows.contiguous(node.value);
        Node mix = Node.mean(weights, node);
        if (!alone) return derived(mix);
        fusion.overwriteOperand(mix);
        return become(mix);
    }

    private Node record(Arithmetic arithmetic, Number n) {
        float[] numbers = perRow(n.floatValue());
        return fusion.isRow() ? arithmetic.exactly(node, numbers) : arithmetic.withNumbers(node, numbers);
    }

    /** Null if the operand cannot be recorded. An ordinary array may change later, so only small ones are copied. */
    private Node record(Arithmetic arithmetic, NDArray operand) {
        NDArray other = RowView.resolved(operand);
        if (other instanceof LazyArray lazy && lazy.fusion == fusion) return arithmetic.of(node, lazy.node, perRow(-1));
        if (fusion.isRow() && other.size() > 1) return null;
        other = Fusion.read(other); // a view of this array may make it an ordinary one
        if (node == null || !fusion.compatible(other)) return null;
        Shape its = other.getShape();
        if (its.size() == 1 && its.dimension() <= 2) return record(arithmetic, other.toFloatArray()[0]);
        if (its.equals(new Shape(fusion.rows(), 1))) return arithmetic.withNumbers(node, other.toFloatArray());
        boolean row = its.equals(new Shape(1, fusion.columns())) || its.equals(new Shape(fusion.columns()));
        return row ? arithmetic.of(node, Node.given(fusion.copy(other.reshape(1, -1))), perRow(-1)) : null;
    }

    private PtNDArray combined(Arithmetic arithmetic, NDArray other) {
        Fusion recording = fusion;
        Node result = record(arithmetic, other);
        return result != null
                ? derived(result, widens(other) ? recording.shape : shape)
                : (PtNDArray) recording.adopt(arithmetic.eager().apply(ordinary(), other));
    }

    private boolean widens(NDArray operand) {
        return operand.getShape().dimension() > shape.dimension();
    }

    /** Records a change in place, if it can. */
    private boolean update(Arithmetic arithmetic, NDArray other) {
        Node result = changeable() && !widens(other) ? record(arithmetic, other) : null;
        if (result != null) become(result);
        return result != null;
    }

    /** A change of the state has to reach its memory, where the simulation finds and rejects it. */
    private boolean changeable() {
        return node != null && constant == null;
    }

    /** Recorded operations need the numbers that a constant had when they were called. */
    private void beforeChange() {
        if (views != null) materialize(); // they have to see the change
        if (constant != null && fusion != null) fusion.computeAll();
    }

    private LazyArray become(Node result) {
        node = fusion.bounded(result);
        fusion.register(this);
        return this;
    }

    private LazyArray derived(Operation operation) {
        return derived(Node.of(operation, node, null));
    }

    private float[] perRow(float number) {
        float[] numbers = new float[fusion.rows()];
        Arrays.fill(numbers, number);
        return numbers;
    }

    @Override
    synchronized void materialize() {
        if (!changeable()) return;
        NDArray own = fusion.own(node);
        if (views != null) views.materialized(own);
        if (shape.dimension() == 2) takeHandle(own);
        else
            try (own) {
                takeHandle(own.reshape(shape));
            }
        node = null;
        fusion = null;
    }

    @Override
    public Long getHandle() {
        if (constant != null) return constant.getHandle();
        if (freed)
            throw new IllegalStateException(
                    "iterate(X, steps, step) needs a step that keeps only its result, got a later use of"
                            + " another of its arrays; make that array before the loop and change it in place, as in M.muli(0.9).addi(G)");
        return super.getHandle();
    }

    /** Automatic differentiation sees only what the engine computes. */
    @Override
    public void setRequiresGradient(boolean requiresGradient) {
        super.setRequiresGradient(requiresGradient);
        node = null;
        fusion = null;
    }

    @Override
    public void intern(NDArray replaced) {
        beforeChange();
        if (replaced instanceof DeferredArray other) other.materialize();
        if (constant != null) constant.intern(replaced);
        else super.intern(replaced);
    }

    @Override
    public boolean isReleased() {
        return constant != null ? constant.isReleased() : super.isReleased();
    }

    @Override
    public void close() {
        node = null;
        fusion = null;
        super.close();
    }

    @Override
    public NDArray get(NDIndex index) {
        RowSource source = shape.dimension() == 2 && RowSource.rowOf(index, shape.get(0)) >= 0 ? views() : null;
        return source == null ? super.get(index) : source.view(index);
    }

    @Override
    public PtNDArray reshape(Shape wanted) {
        Shape row = shape.size() == shape.tail() ? RowView.rowShape(wanted, shape.size()) : null;
        RowSource source = row == null ? null : views();
        return source == null ? super.reshape(wanted) : new RowView(source, 0, row);
    }

    /** Null if its views are the engine's. */
    @SuppressWarnings("ReferenceEquality")
    private synchronized RowSource views() {
        if (node == null || !fusion.recordsRows() || getManager() != fusion.manager) return null;
        if (views == null) views = new RowSource(this);
        return views;
    }

    @Override
    public NDArray duplicate() {
        if (node == null) return super.duplicate();
        return derived(Node.withNumbers(Operation.SCALE, node, perRow(1)));
    }

    @Override
    public NDArray zerosLike() {
        return node == null ? super.zerosLike() : derived(Node.withNumbers(Operation.FILL, null, perRow(0)));
    }

    @Override
    public PtNDArray neg() {
        return node == null ? super.neg() : mul(-1);
    }

    @Override
    public PtNDArray abs() {
        return node == null ? super.abs() : derived(Operation.ABS);
    }

    @Override
    public PtNDArray square() {
        return node == null ? super.square() : mul(this);
    }

    @Override
    public NDArray sqrt() {
        return node == null ? super.sqrt() : derived(Operation.SQRT);
    }

    @Override
    public PtNDArray pow(Number n) {
        if (node != null && n.doubleValue() == 2) return square();
        if (node != null && n.doubleValue() == 0.5) return derived(Operation.SQRT);
        return node != null && n.doubleValue() == -1 ? derived(Operation.RECIPROCAL) : super.pow(n);
    }

    @Override
    public PtNDArray clip(Number min, Number max) {
        return node == null ? super.clip(min, max) : maximum(min).minimum(max);
    }

    @Override
    public PtNDArray add(Number n) {
        return node == null ? super.add(n) : derived(record(Arithmetic.ADD, n));
    }

    @Override
    public PtNDArray add(NDArray other) {
        return node == null ? super.add(other) : combined(Arithmetic.ADD, other);
    }

    @Override
    public PtNDArray sub(Number n) {
        return node == null ? super.sub(n) : derived(record(Arithmetic.SUBTRACT, n));
    }

    @Override
    public PtNDArray sub(NDArray other) {
        return node == null ? super.sub(other) : combined(Arithmetic.SUBTRACT, other);
    }

    @Override
    public PtNDArray mul(Number n) {
        return node == null ? super.mul(n) : derived(record(Arithmetic.MULTIPLY, n));
    }

    @Override
    public PtNDArray mul(NDArray other) {
        return node == null ? super.mul(other) : combined(Arithmetic.MULTIPLY, other);
    }

    @Override
    public PtNDArray div(Number n) {
        return node == null ? super.div(n) : derived(record(Arithmetic.DIVIDE, n));
    }

    @Override
    public PtNDArray div(NDArray other) {
        return node == null ? super.div(other) : combined(Arithmetic.DIVIDE, other);
    }

    @Override
    public PtNDArray maximum(Number n) {
        return node == null ? super.maximum(n) : derived(record(Arithmetic.MAXIMUM, n));
    }

    @Override
    public PtNDArray maximum(NDArray other) {
        return node == null ? super.maximum(other) : combined(Arithmetic.MAXIMUM, other);
    }

    @Override
    public PtNDArray minimum(Number n) {
        return node == null ? super.minimum(n) : derived(record(Arithmetic.MINIMUM, n));
    }

    @Override
    public PtNDArray minimum(NDArray other) {
        return node == null ? super.minimum(other) : combined(Arithmetic.MINIMUM, other);
    }

    @Override
    public PtNDArray addi(Number n) {
        beforeChange();
        return changeable() ? become(record(Arithmetic.ADD, n)) : super.addi(n);
    }

    @Override
    public PtNDArray addi(NDArray other) {
        beforeChange();
        return update(Arithmetic.ADD, other) ? this : super.addi(other);
    }

    @Override
    public PtNDArray subi(Number n) {
        beforeChange();
        return changeable() ? become(record(Arithmetic.SUBTRACT, n)) : super.subi(n);
    }

    @Override
    public PtNDArray subi(NDArray other) {
        beforeChange();
        return update(Arithmetic.SUBTRACT, other) ? this : super.subi(other);
    }

    @Override
    public PtNDArray muli(Number n) {
        beforeChange();
        return changeable() ? become(record(Arithmetic.MULTIPLY, n)) : super.muli(n);
    }

    @Override
    public PtNDArray muli(NDArray other) {
        beforeChange();
        return update(Arithmetic.MULTIPLY, other) ? this : super.muli(other);
    }

    @Override
    public PtNDArray divi(Number n) {
        beforeChange();
        return changeable() ? become(record(Arithmetic.DIVIDE, n)) : super.divi(n);
    }

    @Override
    public PtNDArray divi(NDArray other) {
        beforeChange();
        return update(Arithmetic.DIVIDE, other) ? this : super.divi(other);
    }

    @Override
    public PtNDArray modi(Number n) {
        beforeChange();
        return super.modi(n);
    }

    @Override
    public PtNDArray modi(NDArray other) {
        beforeChange();
        return super.modi(other);
    }

    @Override
    public PtNDArray powi(Number n) {
        beforeChange();
        return super.powi(n);
    }

    @Override
    public PtNDArray powi(NDArray other) {
        beforeChange();
        return super.powi(other);
    }

    @Override
    public PtNDArray negi() {
        beforeChange();
        return super.negi();
    }

    @Override
    public PtNDArray signi() {
        beforeChange();
        return super.signi();
    }

    @Override
    public void set(NDIndex index, NDArray value) {
        beforeChange();
        super.set(index, value);
    }

    @Override
    public void set(NDIndex index, Number value) {
        beforeChange();
        super.set(index, value);
    }

    @Override
    public void setScalar(NDIndex index, Number value) {
        beforeChange();
        super.setScalar(index, value);
    }

    @Override
    public void set(Buffer buffer) {
        beforeChange();
        if (constant != null) constant.set(buffer); // which has to keep the buffer alive
        else super.set(buffer);
    }
}
