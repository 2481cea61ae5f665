package grapevine.machine.fusion;

import ai.djl.ndarray.NDArray;
import grapevine.machine.vector.Operation;
import java.util.function.BinaryOperator;

/** An operator with two operands: as the engine computes it, and as nodes. */
enum Arithmetic {
    ADD,
    SUBTRACT,
    MULTIPLY,
    DIVIDE,
    MAXIMUM,
    MINIMUM;

    /** The engine's operator. */
    BinaryOperator<NDArray> eager() {
        return switch (this) {
            case ADD -> NDArray::add;
            case SUBTRACT -> NDArray::sub;
            case MULTIPLY -> NDArray::mul;
            case DIVIDE -> NDArray::div;
            case MAXIMUM -> NDArray::maximum;
            case MINIMUM -> NDArray::minimum;
        };
    }

    /** @param minusOne -1 for each row */
    Node of(Node a, Node b, float[] minusOne) {
        return switch (this) {
            case ADD -> Node.of(Operation.ADD, a, b);
            case SUBTRACT -> Node.of(Operation.ADD, a, b.times(minusOne));
            case MULTIPLY -> Node.of(Operation.MULTIPLY, a, b);
            case DIVIDE -> Node.of(Operation.DIVIDE, a, b);
            case MAXIMUM -> Node.of(Operation.MAXIMUM, a, b);
            case MINIMUM -> Node.of(Operation.MINIMUM, a, b);
        };
    }

    /** The same with one number per row as the second operand. */
    Node withNumbers(Node a, float[] numbers) {
        return switch (this) {
            case ADD -> Node.withNumbers(Operation.SHIFT, a, numbers);
            case SUBTRACT -> Node.withNumbers(Operation.SHIFT, a, negated(numbers));
            case MULTIPLY -> a.times(numbers);
            case DIVIDE -> divided(a, numbers);
            case MAXIMUM -> Node.withNumbers(Operation.AT_LEAST, a, numbers);
            case MINIMUM -> Node.withNumbers(Operation.AT_MOST, a, numbers);
        };
    }

    /** The same with the engine's rounding: factors are not combined, and a division stays one. */
    Node exactly(Node a, float[] numbers) {
        if (this == DIVIDE) return Node.of(Operation.DIVIDE, a, Node.withNumbers(Operation.FILL, null, numbers));
        return this == MULTIPLY ? Node.withNumbers(Operation.SCALE, a, numbers) : withNumbers(a, numbers);
    }

    private static float[] negated(float[] numbers) {
        float[] negated = new float[numbers.length];
        for (int i = 0; i < negated.length; i++) negated[i] = -numbers[i];
        return negated;
    }

    /** Multiplies by the reciprocals, which is several times as fast, unless one leaves the range of floats. */
    private static Node divided(Node a, float[] divisors) {
        float[] factors = new float[divisors.length];
        for (int i = 0; i < factors.length; i++) {
            factors[i] = 1 / divisors[i];
            if (!Node.normal(factors[i])) return DIVIDE.exactly(a, divisors);
        }
        return a.times(factors);
    }
}
