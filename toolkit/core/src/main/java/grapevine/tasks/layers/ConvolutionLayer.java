package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.multiply;
import static grapevine.machine.vector.Products.multiplyAdd;
import static grapevine.machine.vector.Products.transpose;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Matrix;
import java.util.Arrays;
import java.util.List;

/**
 * A convolution as a matrix product; a dense layer is one over a single pixel. With the unfolded {@link Patches} U, the
 * weights W with a row for each filter, the biases c and the derivatives D at the output Y,
 *
 * <pre>
 *   Y = W U + c 1'                                   (1)
 *   dF/dU = W' D,   dF/dW = D U',   dF/dc = D 1      (2)
 * </pre>
 *
 * <p>U is made in blocks of output rows that stay in the cache. If windows overlap, U is larger than the input, and the
 * backward pass makes its blocks again.
 *
 * @param weights where W begins in the model
 * @param biases where c begins; -1 for none
 * @param first whether no earlier layer needs derivatives
 */
record ConvolutionLayer(Patches patches, int filters, int weights, int biases, boolean first) implements Layer {
    private static final int BLOCK = 1 << 16; // numbers of U at a time, unless one output row has more
    private static final int SHARED = 1 << 21; // numbers of U that may be kept for several models
    private static final int LARGE = 1 << 20; // weights of a dense layer, which then come from main memory
    private static final int DEPTH = 512; // inputs of such a layer at a time; all at once take up to four times as long

    @Override
    public Layer preparedFor(Matrix input, List<Matrix> models, Arena arena) {
        if ((long) patches.size() * patches.pixels() * input.columns() > SHARED) return this;
        Blocks blocks = new Blocks(input, arena);
        Arrays.setAll(blocks.kept, blocks::unfolded);
        return (same, pass) -> forward(blocks, pass);
    }

    @Override
    public Output forward(Matrix input, Pass pass) {
        return forward(new Blocks(input, pass.arena()), pass);
    }

    private Output forward(Blocks blocks, Pass pass) {
        Arena arena = pass.arena();
        Matrix Y = arena.matrix(filters, patches.pixels() * blocks.input.columns()), W = weights(pass.parameters());
        for (int k = 0; k < blocks.number; k++) {
            int mark = arena.mark();
            Matrix U = blocks.unfolded(k), part = blocks.columns(Y, k);
            int depth = patches.pixels() == 1 && W.size() >= LARGE ? DEPTH : U.rows();
            if (biases >= 0) multiply(biases(pass.parameters()), arena.ones(1, U.columns()), part);
            for (int from = 0; from < U.rows(); from += depth) { // (1)
                int count = Math.min(depth, U.rows() - from);
                if (biases < 0 && from == 0) multiply(W.columnRange(from, count), U.rowRange(from, count), part);
                else multiplyAdd(W.columnRange(from, count), U.rowRange(from, count), part);
            }
            if (patches.overlap()) arena.release(mark);
        }
        return new Output(Y.reshape(filters * patches.pixels()), D -> backward(D.reshape(filters), blocks, pass));
    }

    /** (2). */
    private Matrix backward(Matrix D, Blocks blocks, Pass pass) {
        Arena arena = pass.arena();
        if (pass.measures()) measure(D, blocks, pass);
        Matrix back = first ? null : arena.matrix(blocks.input.rows(), blocks.input.columns());
        if (!first && !patches.pointwise()) back.clear();
        int start = arena.mark();
        Matrix W = weights(pass.parameters());
        boolean few = blocks.number == 1 && D.columns() < filters; // then D and W' D are cheaper to transpose than W
        Matrix left = first
                ? null
                : few
                        ? multiply(transposed(D, arena), W, arena.padded(D.columns(), W.columns()))
                        : transposed(W, arena);
        for (int k = 0, mark = arena.mark(); k < blocks.number; k++, arena.release(mark)) {
            Matrix part = blocks.columns(D, k);
            if (!pass.measures()) {
                multiplyAdd(part, transposed(blocks.unfolded(k), arena), weights(pass.results()));
                arena.release(mark);
                if (biases >= 0) multiplyAdd(part, arena.ones(part.columns(), 1), biases(pass.results()));
            }
            if (first) continue;
            Matrix atU = patches.pointwise() ? blocks.columns(back.reshape(patches.size()), k) : blocks.room(k);
            if (few) transpose(left, atU);
            else multiply(left, part, atU);
            if (!patches.pointwise()) patches.fold(atU, k * blocks.rows, back);
        }
        arena.release(start);
        return back;
    }

    /** Adds the squared norms of each example's dF/dW and dF/dc. */
    private void measure(Matrix D, Blocks blocks, Pass pass) {
        Arena arena = pass.arena();
        int start = arena.mark();
        if (biases >= 0) pass.norms().addSums(D);
        if (patches.pixels() == 1) pass.norms().addOuterProducts(D, blocks.unfolded(0));
        else {
            Matrix windows = arena.matrix(D.columns(), patches.size());
            for (int k = 0, mark = arena.mark(); k < blocks.number; k++, arena.release(mark))
                transpose(blocks.unfolded(k), windows.rowRange(k * blocks.rows * blocks.line, blocks.width(k)));
            pass.norms().addProducts(D, windows);
        }
        arena.release(start);
    }

    private static Matrix transposed(Matrix A, Arena arena) {
        return transpose(A, arena.padded(A.columns(), A.rows()));
    }

    private Matrix weights(Matrix model) {
        return model.view(weights, filters, patches.size());
    }

    private Matrix biases(Matrix model) {
        return model.view(biases, filters, 1);
    }

    /** The blocks of U for one input. */
    private final class Blocks {
        private final Matrix input;
        private final Arena arena;
        private final int line, rows, number; // columns for an output row; output rows of a block; blocks
        private final Matrix[] kept;

        Blocks(Matrix input, Arena arena) {
            this.input = input;
            this.arena = arena;
            line = patches.horizontal().outputs() * input.columns();
            rows = Math.max(1, BLOCK / (line * patches.size()));
            number = (patches.vertical().outputs() + rows - 1) / rows;
            kept = new Matrix[number];
        }

        Matrix unfolded(int block) {
            if (patches.pointwise()) return columns(input.reshape(patches.size()), block);
            if (kept[block] != null) return kept[block];
            Matrix U = patches.unfold(input, block * rows, room(block));
            if (!patches.overlap()) kept[block] = U;
            return U;
        }

        Matrix room(int block) {
            return arena.padded(patches.size(), width(block));
        }

        /** A block's part of a matrix with a column for each output pixel and example. */
        Matrix columns(Matrix all, int block) {
            return all.columnRange(block * rows * line, width(block));
        }

        private int width(int block) {
            return Math.min(rows, patches.vertical().outputs() - block * rows) * line;
        }
    }
}
