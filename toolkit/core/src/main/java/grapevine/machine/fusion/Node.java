package grapevine.machine.fusion;

import ai.djl.ndarray.NDArray;
import grapevine.machine.vector.Operation;

/**
 * An array of shape (n, d) in a recorded computation: either its numbers, or how to compute them. What it stands for
 * never changes.
 */
final class Node {
    /** Element-wise on a, and on b or the numbers; null for a mix and for given arrays. */
    final Operation operation;

    /** For a mix: W a, or, if b is W a, the spread of its terms around it. */
    final SparseWeights weights;

    /** The second operand if that is one number per row. */
    final float[] numbers;

    /** The operands, until the value is known. */
    Node a, b;

    /** Null until computed. A given array may have a single row, which stands for all. */
    NDArray value;

    /** Whether more than one array or node may need the value. */
    boolean shared;

    /** Whether it was computed on the way to another node, and not kept. */
    boolean computedBefore;

    /** Whether the value is known to have no NaN or infinity. */
    boolean finite;

    /** Whether all rows are known to have the same bits. */
    final boolean equalRows;

    private final int depth;

    private Node(Operation operation, SparseWeights weights, Node a, Node b, float[] numbers, NDArray value) {
        this.value = value;
        this.operation = operation;
        this.weights = weights;
        this.a = a;
        this.b = b;
        this.numbers = numbers;
        if (a != null) a.shared = true;
        if (b != null) b.shared = true;
        depth = 1 + Math.max(a == null ? 0 : a.depth(), b == null ? 0 : b.depth());
        if (value != null) equalRows = value.size(0) == 1 || SparseRows.isOneRow(value);
        else if (weights != null) equalRows = weights.equalRows() && (b == null || b.equalRows);
        else equalRows = (a == null || a.equalRows) && (b == null || b.equalRows) && allEqual(numbers);
    }

    private static boolean allEqual(float[] numbers) {
        for (int i = 1; numbers != null && i < numbers.length; i++)
            if (Float.compare(numbers[i], numbers[0]) != 0) return false;
        return true;
    }

    /** An array that nobody changes. */
    static Node given(NDArray value) {
        return new Node(null, null, null, null, null, value);
    }

    static Node of(Operation operation, Node a, Node b) {
        return new Node(operation, null, a, b, null, null);
    }

    static Node withNumbers(Operation operation, Node a, float[] numbers) {
        return new Node(operation, null, a, null, numbers, null);
    }

    /** W a. */
    static Node mean(SparseWeights weights, Node a) {
        return new Node(null, weights, a, null, null, null);
    }

    /** Row i is sum_j w_ij (a_j - mean_i)^2. */
    static Node spread(SparseWeights weights, Node a, Node mean) {
        return new Node(null, weights, a, mean, null, null);
    }

    /** Each row times its factor. Two factors in a row become one, unless their product leaves the range of floats. */
    Node times(float[] factors) {
        Node unscaled = a;
        if (unscaled == null || operation != Operation.SCALE) return withNumbers(Operation.SCALE, this, factors);
        float[] products = new float[factors.length];
        for (int i = 0; i < products.length; i++) {
            products[i] = numbers[i] * factors[i];
            if (!normal(products[i])) return withNumbers(Operation.SCALE, this, factors);
        }
        return withNumbers(Operation.SCALE, unscaled, products);
    }

    /** Whether a number is finite and has its full precision. */
    static boolean normal(float number) {
        return Float.isFinite(number) && Math.abs(number) >= Float.MIN_NORMAL;
    }

    /** Whether this is a multiple of another node, which operations can use in its place. */
    boolean pendingScale() {
        return value == null && operation == Operation.SCALE;
    }

    /** Whether the value comes from elsewhere, and so may share its memory with other arrays. */
    boolean isGiven() {
        return operation == null && weights == null;
    }

    /** At most how many operations in a row are still to be computed. */
    int depth() {
        return value == null ? depth : 0;
    }

    void computed(NDArray result, boolean allFinite) {
        value = result;
        finite = allFinite;
        a = null;
        b = null;
    }
}
