package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.multiply;
import static grapevine.machine.vector.Products.multiplyAdd;
import static grapevine.machine.vector.Products.transpose;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Scalar;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/**
 * Causal self-attention with rotary positions, for the only passage of a pass. Its input has the queries, the keys and
 * the values one below the other, with a column for each token. With the rotated Q and K of a head, of which Q is divided
 * by the root of its height, and the derivatives D at the output Y,
 *
 * <pre>
 *   P = softmax of each column of (K' Q + mask),   Y = V P                (1)
 *   S = P * (V' D - 1 sum of each column of (D * Y))                      (2)
 *   dF/dV' = P D',   dF/dK' = S Q',   dF/dQ = K S                         (3)
 * </pre>
 *
 * <p>It takes a block of queries at a time, with only the keys that these may see.
 *
 * <p>Touvron et al., <a href="https://arxiv.org/abs/2302.13971">LLaMA</a>, 2023, section 2.2.
 */
final class AttentionLayer implements Layer {
    private static final int BLOCK = 32; // queries
    private static final Matrix MASK = table(BLOCK, BLOCK, k -> k / BLOCK > k % BLOCK ? Double.NEGATIVE_INFINITY : 0);

    /** Turns the pairs in the operands 0 and 1 into 2 and 3, by multiples of the cosines in 4 and the sines in 5. */
    private static final Loop ROTATE = Loop.of(body -> {
        Value x = body.load(0), y = body.load(1);
        Value cos = body.load(4).mul(Scalar.argument(0)), sin = body.load(5).mul(Scalar.argument(1));
        x.mul(cos).sub(y.mul(sin)).store(2);
        y.mul(cos).add(x.mul(sin)).store(3);
    });

    /** Replaces V' D in the operand 0 by (2), from P and the sums. */
    private static final Loop SLOPES =
            Loop.of(body -> body.load(0).sub(body.load(2)).mul(body.load(1)).store(0));

    private final int heads, height, tokens; // the height is that of a head
    private final Matrix cosines, sines;

    /** Takes a frequency for each two rows of a head. */
    AttentionLayer(int heads, List<Double> frequencies, int tokens) {
        this.heads = heads;
        this.tokens = tokens;
        height = 2 * frequencies.size();
        IntToDoubleFunction angle = k -> k % tokens * frequencies.get(k / tokens);
        cosines = table(1, height / 2 * tokens, k -> Math.cos(angle.applyAsDouble(k)));
        sines = table(1, height / 2 * tokens, k -> Math.sin(angle.applyAsDouble(k)));
    }

    private static Matrix table(int rows, int columns, IntToDoubleFunction entry) {
        float[] numbers = new float[rows * columns];
        for (int k = 0; k < numbers.length; k++) numbers[k] = (float) entry.applyAsDouble(k);
        return Matrix.allocate(numbers.length).set(numbers).reshape(rows);
    }

    @Override
    public Output forward(Matrix input, Pass pass) {
        Arena arena = pass.arena();
        Matrix output = arena.matrix(input.rows() / 3, 1);
        Head[] all = new Head[heads];
        for (int h = 0; h < heads; h++) all[h] = new Head(h, input, output, arena);
        for (Head head : all) head.forward();
        return new Output(output, D -> {
            Matrix back = arena.matrix(input.rows(), 1);
            for (int h = 0, mark = arena.mark(); h < heads; h++, arena.release(mark)) all[h].backward(D, back);
            return back;
        });
    }

    /** Turns queries or keys to their positions, or their derivatives back if the direction is -1. */
    private Matrix rotate(Matrix from, Matrix to, float scale, int direction) {
        Matrix pairs = from.reshape(2), turned = to.reshape(2);
        float[][] factors = {{scale}, {scale * direction}};
        ROTATE.run(
                factors,
                0,
                pairs.rowRange(0, 1),
                pairs.rowRange(1, 1),
                turned.rowRange(0, 1),
                turned.rowRange(1, 1),
                cosines,
                sines);
        return to;
    }

    /** One head in one pass. */
    private final class Head {
        private final int number;
        private final float scale = (float) (1 / Math.sqrt(height));
        private final Arena arena;
        private final Matrix queries, keys, values, output;
        private final Matrix[] probabilities = new Matrix[Math.ceilDiv(tokens, BLOCK)]; // P of each block

        Head(int number, Matrix input, Matrix outputs, Arena arena) {
            this.number = number;
            this.arena = arena;
            queries = rotate(own(input, 0), arena.matrix(height, tokens), scale, 1);
            keys = rotate(own(input, 1), arena.matrix(height, tokens), 1, 1);
            values = own(input, 2);
            output = own(outputs, 0);
            for (int k = 0; k < probabilities.length; k++) {
                int end = Math.min(tokens, (k + 1) * BLOCK);
                probabilities[k] = arena.matrix(end, end - k * BLOCK);
            }
        }

        /** Its rows of the queries (0), keys (1) or values (2). */
        private Matrix own(Matrix all, int part) {
            return all.view((part * heads + number) * height * tokens, height, tokens);
        }

        /** (1). */
        void forward() {
            int mark = arena.mark();
            Matrix byKey = transpose(keys, arena);
            for (Matrix P : probabilities) {
                int seen = P.rows(), count = P.columns(), from = seen - count;
                multiply(byKey.rowRange(0, seen), queries.columnRange(from, count), P);
                Matrix diagonal = P.rowRange(from, count);
                BranchSum.ADD.run(diagonal, MASK.view(0, count, count, BLOCK), diagonal);
                ColumnSoftmax.of(P, arena);
                multiply(values.columnRange(0, seen), P, output.columnRange(from, count));
            }
            arena.release(mark);
        }

        /** (2) and (3). */
        void backward(Matrix derivatives, Matrix back) {
            Matrix D = own(derivatives, 0), sums = arena.matrix(1, tokens).clear();
            GradientNorms.PRODUCT.run(D, output, sums);
            Matrix byToken = transpose(D, arena), byQuery = transpose(queries, arena);
            Matrix byValue = transpose(values, arena), atQueries = own(back, 0);
            Matrix atKeys = arena.matrix(tokens, height).clear(),
                    atValues = arena.matrix(tokens, height).clear();
            Matrix room = arena.matrix(tokens, BLOCK);
            for (Matrix P : probabilities) {
                int seen = P.rows(), count = P.columns(), from = seen - count;
                Matrix S = multiply(byValue.rowRange(0, seen), D.columnRange(from, count), room.view(0, seen, count));
                SLOPES.run(S, P, sums.columnRange(from, count));
                multiplyAdd(P, byToken.rowRange(from, count), atValues.rowRange(0, seen));
                multiplyAdd(S, byQuery.rowRange(from, count), atKeys.rowRange(0, seen));
                multiply(keys.columnRange(0, seen), S, atQueries.columnRange(from, count));
            }
            rotate(atQueries, atQueries, scale, -1);
            rotate(transpose(atKeys, own(back, 1)), own(back, 1), 1, -1);
            transpose(atValues, own(back, 2));
        }
    }
}
