package grapevine.machine.fusion;

import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Scalar;
import java.util.Arrays;

/** Weighted sums of rows, added in the order of their terms, a few terms in each pass. */
final class MixLoops {
    private static final int TERMS = 4; // of a pass
    private static final int SUM = 0, MEAN = 1, FIRST_TERM = 2; // places of operands

    /** By whether they sum squares, whether they continue a sum, and their terms less one. */
    private static final Loop[] LOOPS = new Loop[2 * 2 * TERMS];

    static {
        Arrays.setAll(
                LOOPS, k -> Loop.of(body -> write(body, k / (2 * TERMS) == 1, k / TERMS % 2 == 1, k % TERMS + 1)));
    }

    private final float[][][] weights; // the scalars of each pass
    private final boolean squares;

    /** For a term with each of these weights. */
    MixLoops(double[] w, boolean squares) {
        this.squares = squares;
        weights = new float[(w.length + TERMS - 1) / TERMS][][];
        Arrays.setAll(weights, pass -> new float[Math.min(TERMS, w.length - pass * TERMS)][]);
        for (int k = 0; k < w.length; k++) weights[k / TERMS][k % TERMS] = new float[] {(float) w[k]};
    }

    /** sum = sum_k w[k] terms[k], or sum_k w[k] (terms[k] - mean)^2; the mean is needed only for squares. */
    void sum(Matrix[] terms, Matrix mean, Matrix sum) {
        if (terms.length == 0) sum.clear();
        for (int pass = 0; pass < weights.length; pass++) {
            int count = weights[pass].length;
            Matrix[] operands = new Matrix[FIRST_TERM + count];
            operands[SUM] = sum;
            operands[MEAN] = squares ? mean : sum;
            System.arraycopy(terms, pass * TERMS, operands, FIRST_TERM, count);
            LOOPS[(squares ? 2 * TERMS : 0) + (pass == 0 ? 0 : TERMS) + count - 1].run(weights[pass], 0, operands);
        }
    }

    private static void write(LoopBody body, boolean squares, boolean continues, int terms) {
        Value sum = continues ? body.load(SUM) : null, mean = squares ? body.load(MEAN) : null;
        for (int k = 0; k < terms; k++) {
            Value term = body.load(FIRST_TERM + k);
            if (squares) {
                Value apart = term.sub(mean);
                term = apart.mul(apart);
            }
            sum = sum == null ? term.affine(Scalar.argument(k), Scalar.of(0)) : sum.add(Scalar.argument(k), term);
        }
        sum.store(SUM);
    }
}
