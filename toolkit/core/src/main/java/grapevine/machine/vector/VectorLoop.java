package grapevine.machine.vector;

/** A {@link Loop} as a class that {@link VectorLoopWriter} has generated. */
interface VectorLoop {
    /**
     * Computes the first rows.
     *
     * @param operands all with the same number of columns
     * @param scalars the scalar argument k of row r is {@code scalars[k][first + r]}
     */
    void run(int rows, Matrix[] operands, float[][] scalars, int first);
}
