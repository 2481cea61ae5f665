package grapevine.machine.vector;

import java.util.ArrayList;
import java.util.List;

/** Records what a {@link Loop} does with one number of each of its operands. */
public final class LoopBody {
    final List<Instruction> instructions = new ArrayList<>();

    /** The number of the operand at this place. */
    public Value load(int operand) {
        return add(new Instruction.Load(operand));
    }

    /**
     * An operation on u a and v b, or on u a and v.
     *
     * @param a null if the operation has none, and likewise b
     */
    public Value compute(Operation operation, Scalar u, Value a, Scalar v, Value b) {
        return add(new Instruction.Compute(operation, u, position(a), v, position(b)));
    }

    private static int position(Value value) {
        return value == null ? Instruction.NONE : value.position;
    }

    private Value add(Instruction instruction) {
        instructions.add(instruction);
        return new Value(instructions.size() - 1);
    }

    /** A number that was read or computed. */
    public final class Value {
        private final int position;

        private Value(int position) {
            this.position = position;
        }

        /** Writes it to the operand at this place. */
        public void store(int operand) {
            LoopBody.this.add(new Instruction.Store(operand, position));
        }

        /** This plus the other. */
        public Value add(Value other) {
            return add(Scalar.ONE, other);
        }

        /** This plus a multiple of the other. */
        public Value add(Scalar factor, Value other) {
            return compute(Operation.ADD, Scalar.ONE, this, factor, other);
        }

        /** This minus the other. */
        public Value sub(Value other) {
            return add(Scalar.of(-1), other);
        }

        /** This times the other. */
        public Value mul(Value other) {
            return compute(Operation.MULTIPLY, Scalar.ONE, this, Scalar.ONE, other);
        }

        /** This times a scalar. */
        public Value mul(Scalar factor) {
            return compute(Operation.SCALE, Scalar.ONE, this, factor, null);
        }

        /** This times the factor, plus the shift. */
        public Value affine(Scalar factor, Scalar shift) {
            return compute(Operation.SHIFT, factor, this, shift, null);
        }

        /** The same with constants. */
        public Value affine(float factor, float shift) {
            return affine(Scalar.of(factor), Scalar.of(shift));
        }

        /** This divided by the other. */
        public Value div(Value other) {
            return compute(Operation.DIVIDE, Scalar.ONE, this, Scalar.ONE, other);
        }

        /** 1 divided by this. */
        public Value reciprocal() {
            return compute(Operation.RECIPROCAL, Scalar.ONE, this, Scalar.ONE, null);
        }

        /** The nearest number in [-bound, bound]; NaN stays. */
        public Value clip(float bound) {
            Value above = compute(Operation.AT_LEAST, Scalar.ONE, this, Scalar.of(-bound), null);
            return compute(Operation.AT_MOST, Scalar.ONE, above, Scalar.of(bound), null);
        }

        /** The larger of this and the other; NaN if one is. */
        public Value max(Value other) {
            return compute(Operation.MAXIMUM, Scalar.ONE, this, Scalar.ONE, other);
        }

        /**
         * The largest of this and the others, plus a shift, in half the instructions of {@link #max}. It is NaN if one of
         * them is, and also if the sum of the others is infinite. A zero may have either sign.
         */
        public Value quickMax(List<Value> others, Scalar shift) {
            Value largest = others.stream().reduce(this, Value::greater);
            Value sum = others.stream().reduce(Value::add).orElseThrow();
            return largest.add(sum.affine(Scalar.of(0), shift)); // brings back a NaN that a comparison has lost
        }

        /** As {@link #relu} in fewer instructions, but -0 may stay. */
        public Value quickRelu() {
            return greater(compute(Operation.FILL, Scalar.ONE, null, Scalar.of(0), null));
        }

        private Value greater(Value other) {
            return compute(Operation.GREATER, Scalar.ONE, this, Scalar.ONE, other);
        }

        /** The smaller of this and the other; NaN if one is. */
        public Value min(Value other) {
            return compute(Operation.MINIMUM, Scalar.ONE, this, Scalar.ONE, other);
        }

        /** The larger of this and 0. */
        public Value relu() {
            return compute(Operation.AT_LEAST, Scalar.ONE, this, Scalar.of(0), null);
        }

        /** For a number that is not negative: 0 if it is zero, and otherwise 1. It needs no branch. */
        public Value sign() {
            return compute(Operation.AT_MOST, Scalar.of(1 / Float.MIN_NORMAL), this, Scalar.ONE, null);
        }
    }
}
