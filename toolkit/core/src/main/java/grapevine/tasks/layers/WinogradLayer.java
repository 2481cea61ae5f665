package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.multiply;
import static grapevine.machine.vector.Products.multiplyAdd;
import static grapevine.machine.vector.Products.transpose;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Operation;
import grapevine.machine.vector.Scalar;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A 3 x 3 convolution that keeps the size of its images, in half the multiplications. Four lines Y of the output need
 * six lines X of the input. With the three lines W of the weights, and the derivatives D at Y,
 *
 * <pre>
 *   V = B' X,   U = G W,   Y = A' M,   M_k = U_k convolved with V_k along the line        (1)
 *   dF/dW = G' E,   E_kj = (A D)_k (V_k, moved by j - 1 pixels)'                          (2)
 * </pre>
 *
 * <p>dF/dX is (1) for D, with the weights transposed and mirrored.
 *
 * <p>It has no biases. Where a window sees only zeros, (1) may be off by rounding, and a ReLU after it would then pass
 * derivatives to a bias that is still 0.
 *
 * <p>Lavin, Gray, <a href="https://arxiv.org/abs/1509.09308">Fast Algorithms for Convolutional Neural Networks</a>, CVPR
 * 2016, F(4, 3) in equation (15).
 *
 * @param unfolded the same layer, which also finds the norms of the examples' gradients
 */
record WinogradLayer(ConvolutionLayer unfolded) implements Layer {
    private static final int LEAST_CHANNELS = 16; // in and out; with fewer, the products are too small
    private static final int LEAST_PIXELS = 64; // with fewer, transforming the weights takes too long
    private static final int TILE = 4, TERMS = 6, KERNEL = 3;
    private static final float[][] A = {
        {1, 0, 0, 0}, {1, 1, 1, 1}, {1, -1, 1, -1}, {1, 2, 4, 8}, {1, -2, 4, -8}, {0, 0, 0, 1}
    };
    private static final float[][] B_TRANSPOSED = {
        {4, 0, -5, 0, 1, 0}, {0, -4, -4, 1, 1, 0}, {0, 4, -4, -1, 1, 0},
        {0, -2, -1, 2, 1, 0}, {0, 2, -1, -2, 1, 0}, {0, 4, 0, -5, 0, 1}
    };
    private static final float[][] G = {
        {1 / 4f, 0, 0}, {-1 / 6f, -1 / 6f, -1 / 6f}, {-1 / 6f, 1 / 6f, -1 / 6f},
        {1 / 24f, 1 / 12f, 1 / 6f}, {1 / 24f, -1 / 12f, 1 / 6f}, {0, 0, 1}
    };
    private static final Loop INPUTS = product(B_TRANSPOSED), DERIVATIVES = product(A), WEIGHTS = product(G);
    private static final Loop OUTPUTS = product(transposed(A)), GRADIENTS = product(transposed(G));
    private static final Loop ZEROS = Loop.of(body -> {
        Value zero = body.compute(Operation.FILL, Scalar.ONE, null, Scalar.of(0), null);
        zero.store(0);
        zero.store(1);
    });

    /** Whether this layer can replace a convolution, and is faster. */
    static boolean suits(ConvolutionLayer layer) {
        Patches patches = layer.patches();
        return layer.biases() < 0
                && Math.min(patches.channels(), layer.filters()) >= LEAST_CHANNELS
                && patches.pixels() >= LEAST_PIXELS
                && Stream.of(patches.vertical(), patches.horizontal())
                        .allMatch(axis -> axis.equals(new Patches.Axis(axis.size(), KERNEL, 1, 1, 1)));
    }

    /** Writes the product of a matrix and its last operands to its first ones. */
    private static Loop product(float[][] matrix) {
        return Loop.of(body -> {
            List<Value> factors = IntStream.range(0, matrix[0].length)
                    .mapToObj(c -> body.load(matrix.length + c))
                    .toList();
            for (int r = 0; r < matrix.length; r++) {
                Value sum = null;
                for (int c = 0; c < factors.size(); c++) {
                    if (matrix[r][c] == 0) continue;
                    Scalar entry = Scalar.of(matrix[r][c]);
                    sum = sum == null ? factors.get(c).mul(entry) : sum.add(entry, factors.get(c));
                }
                sum.store(r);
            }
        });
    }

    private static float[][] transposed(float[][] matrix) {
        float[][] other = new float[matrix[0].length][matrix.length];
        for (int r = 0; r < matrix.length; r++) for (int c = 0; c < other.length; c++) other[c][r] = matrix[r][c];
        return other;
    }

    private static void apply(Loop product, Matrix[] from, Matrix[] to) {
        Matrix[] operands = Arrays.copyOf(to, to.length + from.length);
        System.arraycopy(from, 0, operands, to.length, from.length);
        product.run(operands);
    }

    private static Matrix[] each(int count, IntFunction<Matrix> matrix) {
        Matrix[] all = new Matrix[count];
        Arrays.setAll(all, matrix);
        return all;
    }

    private static Matrix[] rows(Matrix matrix, int count) {
        return each(count, k -> matrix.reshape(count).rowRange(k, 1));
    }

    @Override
    public Output forward(Matrix input, Pass pass) {
        if (pass.norms() != null) return unfolded.forward(input, pass);
        Tiles tiles = new Tiles(input, pass);
        return new Output(tiles.convolved(input, false), D -> {
            Matrix back = unfolded.first() ? null : tiles.convolved(D, true);
            tiles.addGradient(D);
            return back;
        });
    }

    /** One pass. */
    private final class Tiles {
        private final int channels = unfolded.patches().channels(), filters = unfolded.filters();
        private final int height = unfolded.patches().vertical().size(), examples, width; // the latter of a line
        private final Matrix input;
        private final Pass pass;
        private final Arena arena;

        Tiles(Matrix input, Pass pass) {
            this.input = input;
            this.pass = pass;
            arena = pass.arena();
            examples = input.columns();
            width = unfolded.patches().horizontal().size() * examples;
        }

        /** (1). */
        Matrix convolved(Matrix images, boolean backward) {
            int in = backward ? filters : channels, out = backward ? channels : filters;
            Matrix Y = arena.matrix(out * unfolded.patches().pixels(), examples);
            int mark = arena.mark();
            Matrix[] U = weights(backward), V = withMargins(in), M = each(TERMS, _ -> arena.padded(out, width));
            Matrix zeros = arena.matrix(1, width).clear(), unused = arena.matrix(1, width);
            for (int top = 0; top < height; top += TILE) {
                transform(images, top, zeros, V);
                for (int k = 0; k < TERMS; k++) {
                    multiply(U[k].view(0, out, in), moved(V[k], 0), M[k]);
                    for (int j = 1; j < KERNEL; j++)
                        multiplyAdd(U[k].view(j * out * in, out, in), moved(V[k], j), M[k]);
                }
                apply(OUTPUTS, M, lines(Y, top, TILE, unused));
            }
            arena.release(mark);
            return Y;
        }

        /** (2). */
        void addGradient(Matrix D) {
            int mark = arena.mark(), size = filters * channels;
            Matrix E = arena.matrix(TERMS * KERNEL, size).clear();
            Matrix[] V = withMargins(channels), M = each(TERMS, _ -> arena.padded(filters, width));
            Matrix zeros = arena.matrix(1, width).clear(), byPixel = arena.padded(V[0].columns(), channels);
            for (int top = 0; top < height; top += TILE) {
                transform(input, top, zeros, V);
                apply(DERIVATIVES, lines(D, top, TILE, zeros), M);
                for (int k = 0; k < TERMS; k++) {
                    transpose(V[k], byPixel);
                    for (int j = 0; j < KERNEL; j++)
                        multiplyAdd(
                                M[k],
                                byPixel.rowRange(j * examples, width),
                                E.rowRange(k * KERNEL + j, 1).reshape(filters));
                }
            }
            Matrix places = E.rowRange(0, KERNEL * KERNEL),
                    results = windows(pass.results()).reshape(1);
            apply(GRADIENTS, rows(E, TERMS), rows(places, KERNEL));
            Matrix byWindow = transpose(places, E.view(places.size(), size, places.rows()));
            BranchSum.ADD.run(results, byWindow.reshape(1), results);
            arena.release(mark);
        }

        /** U. Each of its rows has a matrix for each column of the window. */
        private Matrix[] weights(boolean backward) {
            int count = KERNEL * KERNEL;
            Matrix U = arena.matrix(2 * count, filters * channels);
            Matrix places = U.rowRange(0, count), before = U.rowRange(count, count);
            transpose(windows(pass.parameters()), backward ? before : places);
            for (int k = 0; backward && k < count; k++)
                transpose(
                        before.rowRange(k, 1).reshape(filters),
                        places.rowRange(count - 1 - k, 1).reshape(channels));
            apply(WEIGHTS, rows(places, KERNEL), rows(U, TERMS));
            return rows(U, TERMS);
        }

        private Matrix windows(Matrix model) {
            return model.view(unfolded.weights(), filters * channels, KERNEL * KERNEL);
        }

        /** Room for V, with the zeros of the padding at both ends of its lines. */
        private Matrix[] withMargins(int rows) {
            return each(TERMS, _ -> {
                Matrix room = arena.padded(rows, width + 2 * examples);
                ZEROS.run(room.columnRange(0, examples), room.columnRange(width + examples, examples));
                return room;
            });
        }

        private void transform(Matrix images, int top, Matrix zeros, Matrix[] V) {
            apply(INPUTS, lines(images, top - 1, TERMS, zeros), each(TERMS, k -> moved(V[k], 1)));
        }

        /** What column j of the windows sees of a line with margins. */
        private Matrix moved(Matrix line, int j) {
            return line.columnRange(j * examples, width);
        }

        /** Lines with a row for each channel. A single row stands for those outside the images. */
        private Matrix[] lines(Matrix images, int top, int count, Matrix outside) {
            Matrix all = images.reshape(images.size() / (height * width));
            return each(
                    count, k -> top + k < 0 || top + k >= height ? outside : all.columnRange((top + k) * width, width));
        }
    }
}
