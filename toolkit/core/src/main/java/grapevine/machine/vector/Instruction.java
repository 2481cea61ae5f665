package grapevine.machine.vector;

/** A line of a {@link Loop}'s body. Its value is named by its position in the body. */
sealed interface Instruction {
    /** In place of a value that an operation does not have. */
    int NONE = -1;

    /** Reads a number of an operand. */
    record Load(int operand) implements Instruction {}

    /** Writes a value to an operand. */
    record Store(int operand, int value) implements Instruction {}

    /** An operation on the values a and b with the scalars u and v. */
    record Compute(Operation operation, Scalar u, int a, Scalar v, int b) implements Instruction {}
}
