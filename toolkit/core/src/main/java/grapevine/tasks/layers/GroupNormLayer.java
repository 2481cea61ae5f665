package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.multiply;
import static grapevine.machine.vector.Products.multiplyAdd;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Scalar;

/**
 * Group normalisation. With means over the channels and pixels of one group and example, and the derivatives D at y,
 *
 * <pre>
 *   r = 1 / sqrt(mean((x - mean(x))^2) + epsilon)                         (1)
 *   z = r (x - mean(x)),   y = gamma z + beta                             (2)
 *   dF/dgamma = sum D z,   dF/dbeta = sum D,   for each channel           (3)
 *   dF/dx = r (gamma D - mean(gamma D) - z mean(gamma D z))               (4)
 * </pre>
 *
 * <p>In its loops a group has a row for each channel, and a column for each pixel and example.
 *
 * @param gamma where it begins in the model, and likewise beta
 */
record GroupNormLayer(int channels, int groups, float epsilon, int gamma, int beta) implements Layer {
    private static final int X = 0, MEAN = 1, R = 2; // places of operands
    private static final Scalar GAMMA = Scalar.argument(0), BETA = Scalar.argument(1);

    /** Adds the squares of (1) to the operand 2. */
    private static final Loop SQUARES = Loop.of(body -> {
        Value centred = body.load(X).sub(body.load(MEAN));
        body.load(2).add(centred.mul(centred)).store(2);
    });

    /** Writes y to the operand 3. */
    private static final Loop NORMALISE =
            Loop.of(body -> z(body).affine(GAMMA, BETA).store(3));

    /** From D in the operand 3, writes D z to 4, and adds gamma D to 5 and gamma D z to 6. */
    private static final Loop SUMS = Loop.of(body -> {
        Value D = body.load(3), product = D.mul(z(body));
        product.store(4);
        body.load(5).add(GAMMA, D).store(5);
        body.load(6).add(GAMMA, product).store(6);
    });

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
        private final Matrix input, means, reciprocals; // the latter two with a row for each group
        private final int each = channels / groups, pixels, examples, columns;
        private final float[][] scalars;

        Groups(Matrix input, Pass pass) {
            this.pass = pass;
            this.input = input.reshape(channels);
            arena = pass.arena();
            pixels = input.rows() / channels;
            examples = input.columns();
            columns = pixels * examples;
            means = arena.matrix(groups, columns);
            reciprocals = arena.matrix(groups, columns);
            scalars = new float[][] {
                pass.parameters().view(gamma, 1, channels).toArray(),
                pass.parameters().view(beta, 1, channels).toArray()
            };
        }

        /** (1) and (2). */
        void normalise(int g, Matrix Y) {
            int mark = arena.mark();
            Matrix x = group(input, g), mean = means.rowRange(g, 1), r = reciprocals.rowRange(g, 1);
            repeat(mean(x), mean);
            SQUARES.run(x, mean, r.clear());
            float[] numbers = mean(r);
            for (int e = 0; e < examples; e++) numbers[e] = (float) (1 / Math.sqrt(numbers[e] + epsilon));
            repeat(numbers, r);
            NORMALISE.run(scalars, g * each, x, mean, r, group(Y, g));
            arena.release(mark);
        }

        /** (3) and (4). */
        void backward(int g, Matrix derivatives) {
            int mark = arena.mark();
            Matrix x = group(input, g), mean = means.rowRange(g, 1), r = reciprocals.rowRange(g, 1);
            Matrix D = group(derivatives, g), products = arena.matrix(each, columns);
            Matrix first = arena.matrix(1, columns).clear(),
                    second = arena.matrix(1, columns).clear();
            SUMS.run(scalars, g * each, x, mean, r, D, products, first, second);
            addGradient(products, gamma + g * each);
            addGradient(D, beta + g * each);
            repeat(mean(first), first);
            repeat(mean(second), second);
            BACKWARD.run(scalars, g * each, x, mean, r, D, first, second);
            arena.release(mark);
        }

        /** The sums in (3), for the parameters that begin here. */
        private void addGradient(Matrix terms, int start) {
            if (pass.measures()) pass.norms().addSums(terms);
            else multiplyAdd(terms, arena.ones(columns, 1), pass.results().view(start, each, 1));
        }

        private Matrix group(Matrix all, int g) {
            return all.rowRange(g * each, each);
        }

        /** For each example, the mean over a group, from the group's rows or from their sum. */
        private float[] mean(Matrix rows) {
            Matrix sum = rows.rows() == 1 ? rows : multiply(arena.ones(1, each), rows, arena.matrix(1, columns));
            float[] sums = multiply(arena.ones(1, pixels), sum.reshape(pixels), arena.matrix(1, examples))
                    .toArray();
            for (int e = 0; e < examples; e++) sums[e] /= (float) (each * pixels);
            return sums;
        }

        /** Writes a number for each example to all pixels of a row. */
        private void repeat(float[] numbers, Matrix row) {
            multiply(arena.ones(pixels, 1), arena.matrix(1, examples).set(numbers), row.reshape(pixels));
        }
    }
}
