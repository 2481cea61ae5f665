package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.multiplyAdd;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Scalar;
import java.util.Arrays;

/**
 * Group or batch normalisation. With means over the channels and pixels of one group, and the derivatives D at y,
 *
 * <pre>
 *   r = 1 / sqrt(mean((x - mean(x))^2) + epsilon)                         (1)
 *   z = r (x - mean(x)),   y = gamma z + beta                             (2)
 *   dF/dgamma = sum D z,   dF/dbeta = sum D,   for each channel           (3)
 *   dF/dx = r (gamma D - mean(gamma D) - z mean(gamma D z))               (4)
 * </pre>
 *
 * <p>In its loops a group has a row for each channel, and a column for each pixel and example. They take a strip of
 * pixels at a time, so that their means and sums stay in the cache.
 *
 * @param wholeBatch whether the means also go over the examples of the pass, as in batch normalisation
 * @param gamma where it begins in the model, and likewise beta
 */
record NormalisationLayer(int channels, int groups, boolean wholeBatch, float epsilon, int gamma, int beta)
        implements Layer {
    private static final int STRIP = 512; // columns, unless there are more examples
    private static final int X = 0, MEAN = 1, R = 2; // places of operands
    private static final Scalar GAMMA = Scalar.argument(0), BETA = Scalar.argument(1);

    /** Adds x to the operand 1. */
    private static final Loop SUM =
            Loop.of(body -> body.load(1).add(body.load(X)).store(1));

    /** Adds the squares of (1) to the operand 2. */
    private static final Loop SQUARES = Loop.of(body -> {
        Value centred = body.load(X).sub(body.load(MEAN));
        body.load(2).add(centred.mul(centred)).store(2);
    });

    /** Writes y to the operand 3. */
    private static final Loop NORMALISE =
            Loop.of(body -> z(body).affine(GAMMA, BETA).store(3));

    /** From D in the operand 3, adds D z to 4 and D to 5. */
    private static final Loop TERMS = Loop.of(body -> {
        Value D = body.load(3);
        body.load(4).add(D.mul(z(body))).store(4);
        body.load(5).add(D).store(5);
    });

    /** Adds gamma times the operand 0 to the operand 1. */
    private static final Loop WEIGHTED =
            Loop.of(body -> body.load(1).add(GAMMA, body.load(0)).store(1));

    /** Replaces D in the operand 3 by (4), whose means are the operands 4 and 5. */
    private static final Loop BACKWARD = Loop.of(body -> body.load(3)
            .mul(GAMMA)
            .sub(body.load(4).add(z(body).mul(body.load(5))))
            .mul(body.load(R))
            .store(3));

    private static Value z(LoopBody body) {
        return body.load(X).sub(body.load(MEAN)).mul(body.load(R));
    }

    @Override
    public Output forward(Matrix input, Pass pass) {
        Groups all = new Groups(input, pass);
        Matrix Y = pass.arena().matrix(channels, all.columns);
        for (int g = 0; g < groups; g++) all.normalise(g, Y);
        return new Output(Y.reshape(input.rows()), D -> {
            for (int g = 0; g < groups; g++) all.backward(g, D.reshape(channels));
            return D;
        });
    }

    /** The groups of one input. */
    private final class Groups {
        private final Pass pass;
        private final Arena arena;
        private final Matrix input, means, reciprocals; // the latter two with a row for each group, as wide as a strip
        private final int each = channels / groups, examples, columns, strip;
        private final float[][] scalars;
        private final float[] numbers; // of a strip

        Groups(Matrix input, Pass pass) {
            this.pass = pass;
            this.input = input.reshape(channels);
            arena = pass.arena();
            examples = input.columns();
            columns = this.input.columns();
            strip = Math.min(columns, Math.max(1, STRIP / examples) * examples);
            numbers = new float[strip];
            means = arena.matrix(groups, strip).clear();
            reciprocals = arena.matrix(groups, strip).clear();
            scalars = new float[][] {
                pass.parameters().view(gamma, 1, channels).toArray(),
                pass.parameters().view(beta, 1, channels).toArray()
            };
        }

        /** (1) and (2). */
        void normalise(int g, Matrix Y) {
            Matrix x = group(input, g), mean = means.rowRange(g, 1), r = reciprocals.rowRange(g, 1);
            run(SUM, g, x, mean);
            repeat(mean(mean), mean);
            run(SQUARES, g, x, mean, r);
            float[] factors = mean(r);
            for (int e = 0; e < examples; e++) factors[e] = (float) (1 / Math.sqrt(factors[e] + epsilon));
            run(NORMALISE, g, x, mean, repeat(factors, r), group(Y, g));
        }

        /** (3) and (4). */
        void backward(int g, Matrix derivatives) {
            int mark = arena.mark();
            Matrix x = group(input, g), mean = means.rowRange(g, 1), r = reciprocals.rowRange(g, 1);
            Matrix D = group(derivatives, g);
            Matrix products = arena.matrix(each, strip).clear(),
                    sums = arena.matrix(each, strip).clear();
            run(TERMS, g, x, mean, r, D, products, sums);
            addGradient(products, gamma + g * each);
            addGradient(sums, beta + g * each);
            run(BACKWARD, g, x, mean, r, D, weightedMean(sums, g), weightedMean(products, g));
            arena.release(mark);
        }

        /** Runs a loop on each strip of a group. An operand that is as wide as a strip stands for all strips. */
        private void run(Loop loop, int g, Matrix... operands) {
            Matrix[] parts = new Matrix[operands.length];
            for (int from = 0; from < columns; from += strip) {
                int count = Math.min(strip, columns - from);
                for (int k = 0; k < parts.length; k++) {
                    boolean narrow = operands[k].columns() == strip;
                    parts[k] =
                            narrow && count == strip ? operands[k] : operands[k].columnRange(narrow ? 0 : from, count);
                }
                loop.run(scalars, g * each, parts);
            }
        }

        /** The sums in (3), for the parameters that begin here. */
        private void addGradient(Matrix terms, int start) {
            if (pass.measures()) pass.norms().addSums(terms);
            else multiplyAdd(terms, arena.ones(strip, 1), pass.results().view(start, each, 1));
        }

        private Matrix weightedMean(Matrix terms, int g) {
            Matrix sum = arena.matrix(1, strip).clear();
            WEIGHTED.run(scalars, g * each, terms, sum);
            return repeat(mean(sum), sum);
        }

        private Matrix group(Matrix all, int g) {
            return all.rowRange(g * each, each);
        }

        /** For each example, the mean over a group, from the sum of its rows and strips. */
        private float[] mean(Matrix sum) {
            sum.read(0, 0, numbers, 0, strip);
            float[] found = new float[examples];
            for (int k = 0; k < strip; k += examples) for (int e = 0; e < examples; e++) found[e] += numbers[k + e];
            float total = 0, count = (float) each * columns;
            for (int e = 0; e < examples; e++) {
                total += found[e];
                found[e] *= examples / count;
            }
            if (wholeBatch) Arrays.fill(found, total / count);
            return found;
        }

        /** Writes a number for each example to all pixels of a strip, and returns that. */
        private Matrix repeat(float[] values, Matrix row) {
            for (int k = 0; k < strip; k += examples) System.arraycopy(values, 0, numbers, k, examples);
            return row.set(numbers);
        }
    }
}
