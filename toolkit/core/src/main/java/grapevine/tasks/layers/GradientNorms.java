package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.multiply;
import static grapevine.machine.vector.Products.multiplyAdd;
import static grapevine.machine.vector.Products.transpose;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import java.util.function.Consumer;

/**
 * The norm of each example's gradient, without storing these gradients. While it measures, a backward pass adds each
 * layer's squared norms here, and leaves the results of the pass alone. No two layers share a parameter, so the squares
 * add up.
 *
 * <p>The matrices that it gets have a column for each pixel and example, with the examples of a pixel side by side.
 */
final class GradientNorms {
    /** Adds the squares of the operand 0 to the operand 1. */
    static final Loop SQUARES = Loop.of(body -> {
        Value x = body.load(0);
        body.load(1).add(x.mul(x)).store(1);
    });

    /** Adds the product of the operands 0 and 1 to the operand 2. */
    static final Loop PRODUCT =
            Loop.of(body -> body.load(2).add(body.load(0).mul(body.load(1))).store(2));

    private final Arena arena;
    private Matrix squares; // shape (1, examples); null unless it measures

    GradientNorms(Arena arena) {
        this.arena = arena;
    }

    boolean measures() {
        return squares != null;
    }

    /**
     * The squared norms that a backward pass finds.
     *
     * @param derivatives at the output, with a row for each example; they are not changed
     */
    float[] squared(Matrix derivatives, Consumer<Matrix> backward) {
        int mark = arena.mark();
        squares = arena.matrix(1, derivatives.rows()).clear();
        backward.accept(transpose(derivatives, arena));
        float[] found = squares.toArray();
        squares = null;
        arena.release(mark);
        return found;
    }

    /** For the gradients d u' of a layer with a single pixel, whose norm is ||d|| ||u||. */
    void addOuterProducts(Matrix D, Matrix U) {
        int mark = arena.mark();
        PRODUCT.run(columnSquares(D), columnSquares(U), squares);
        arena.release(mark);
    }

    private Matrix columnSquares(Matrix A) {
        Matrix sums = arena.matrix(1, A.columns()).clear();
        SQUARES.run(A, sums);
        return sums;
    }

    /**
     * For the gradients that are sums of d u' over the pixels.
     *
     * @param D without gaps
     * @param windows U', with a row for each pixel and example
     */
    void addProducts(Matrix D, Matrix windows) {
        int mark = arena.mark(), b = squares.columns(), pixels = D.columns() / b, size = windows.columns();
        Matrix byExample = transpose(D.reshape(D.rows() * pixels), arena);
        Matrix gradient = arena.matrix(D.rows(), size),
                sums = arena.matrix(b, size).clear();
        for (int e = 0; e < b; e++) {
            Matrix own = windows.view(windows.start(e), pixels, size, windows.start(b));
            multiply(byExample.rowRange(e, 1).reshape(D.rows()), own, gradient);
            SQUARES.run(gradient, sums.rowRange(e, 1));
        }
        multiplyAdd(sums, arena.ones(size, 1), squares.reshape(b));
        arena.release(mark);
    }

    /** For the gradients that are sums of d over the pixels, as those of biases are. */
    void addSums(Matrix D) {
        int mark = arena.mark(), b = squares.columns(), pixels = D.columns() / b;
        Matrix sums = pixels == 1 ? D : arena.matrix(D.rows(), b);
        for (int r = 0; pixels > 1 && r < D.rows(); r++)
            multiply(arena.ones(1, pixels), D.rowRange(r, 1).reshape(pixels), sums.rowRange(r, 1));
        SQUARES.run(sums, squares);
        arena.release(mark);
    }
}
