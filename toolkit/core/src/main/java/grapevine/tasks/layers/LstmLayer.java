package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.multiply;
import static grapevine.machine.vector.Products.multiplyAdd;
import static grapevine.machine.vector.Products.transpose;
import static grapevine.machine.vector.SigmoidFunctions.sigmoid;
import static grapevine.machine.vector.SigmoidFunctions.tanh;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import java.util.List;

/**
 * One layer of an LSTM that begins at zero, with PyTorch's order of the gates:
 *
 * <pre>
 *   [i f g o] = [sigmoid sigmoid tanh sigmoid](x_t W' + h_{t-1} U' + b)     (1)
 *   c_t = f c_{t-1} + i g,     h_t = o tanh(c_t)                            (2)
 * </pre>
 *
 * <p>Inside, each example of each step is a row, so that vectors are full also in a small batch. Only the products with U
 * are taken step by step.
 *
 * @param weights where W begins in the model, and likewise {@code recurrent} for U
 * @param biases where the vectors begin whose sum is b
 * @param first whether no earlier layer needs derivatives
 */
record LstmLayer(int inputs, int units, int weights, int recurrent, List<Integer> biases, boolean first)
        implements Layer {
    /** The numbers that a pass keeps for each unit, step and example. */
    static final int KEPT = 7;

    private static final int WIDTH = 256; // columns of a product at a time, whose factor then stays in the cache
    private static final Loop SIGMOID = Loop.of(body -> sigmoid(body.load(0)).store(0));
    private static final Loop TANH = Loop.of(body -> tanh(body.load(0)).store(0));

    /** (2), from i, f, g, o and c_{t-1} to c_t, tanh(c_t) and h_t. */
    private static final Loop CELL = Loop.of(body -> {
        Value c = body.load(1).mul(body.load(4)).add(body.load(0).mul(body.load(2))), squashed = tanh(c);
        c.store(5);
        squashed.store(6);
        body.load(3).mul(squashed).store(7);
    });

    /** Replaces i, f, g and o by the derivatives at their arguments. It gets c_{t-1}, tanh(c_t), and those at h_t and c_t. */
    private static final Loop CELL_BACKWARD = Loop.of(body -> {
        Value i = body.load(0), f = body.load(1), g = body.load(2), o = body.load(3), squashed = body.load(5);
        Value atH = body.load(6),
                atC = body.load(7).add(atH.mul(o).mul(squashed.mul(squashed).affine(-1, 1)));
        atC.mul(g).mul(i.mul(i.affine(-1, 1))).store(0);
        atC.mul(body.load(4)).mul(f.mul(f.affine(-1, 1))).store(1);
        atC.mul(i).mul(g.mul(g).affine(-1, 1)).store(2);
        atH.mul(squashed).mul(o.mul(o.affine(-1, 1))).store(3);
        atC.mul(f).store(7);
    });

    @Override
    public Output forward(Matrix input, Pass pass) {
        Steps steps = new Steps(input, pass);
        return new Output(steps.output(), steps::backward);
    }

    /** C = C + A B. Blocks alternate in their order, so that a product begins with those that the last has left in the cache. */
    private static void addProduct(Matrix A, Matrix B, Matrix C, boolean backwards) {
        for (int k = 0, blocks = (C.columns() + WIDTH - 1) / WIDTH; k < blocks; k++) {
            int from = (backwards ? blocks - 1 - k : k) * WIDTH, count = Math.min(WIDTH, C.columns() - from);
            multiplyAdd(A, B.columnRange(from, count), C.columnRange(from, count));
        }
    }

    /** One pass. */
    private final class Steps {
        private final Pass pass;
        private final Arena arena;
        private final int examples, length;
        private final Matrix X, gates, squashed;
        private final Matrix cells, hidden; // with a step of zeros at the beginning

        Steps(Matrix input, Pass pass) {
            this.pass = pass;
            arena = pass.arena();
            examples = input.columns();
            length = input.rows() / inputs;
            X = asRows(input, inputs);
            gates = arena.padded(length * examples, 4 * units);
            squashed = arena.padded(length * examples, units);
            cells = arena.padded((length + 1) * examples, units);
            hidden = arena.padded((length + 1) * examples, units);
        }

        private Matrix step(Matrix all, int t) {
            return all.rowRange(t * examples, examples);
        }

        private Matrix gate(int t, int k) {
            return step(gates, t).columnRange(k * units, units);
        }

        private Matrix asRows(Matrix sequence, int width) {
            Matrix rows = arena.padded(length * examples, width);
            for (int t = 0; t < length; t++) transpose(sequence.rowRange(t * width, width), step(rows, t));
            return rows;
        }

        /** The reverse, into a matrix of shape (features, b). */
        private Matrix asColumns(Matrix rows, Matrix sequence) {
            int width = rows.columns();
            for (int t = 0; t < length; t++) transpose(step(rows, t), sequence.rowRange(t * width, width));
            return sequence;
        }

        private Matrix transposed(Matrix A) {
            return transpose(A, arena.padded(A.columns(), A.rows()));
        }

        private Matrix weights(Matrix model) {
            return model.view(weights, 4 * units, inputs);
        }

        private Matrix recurrent(Matrix model) {
            return model.view(recurrent, 4 * units, units);
        }

        Matrix output() {
            Matrix Y = arena.matrix(length * units, examples), model = pass.parameters();
            int mark = arena.mark();
            Matrix b = arena.matrix(1, 4 * units).clear(), U = transposed(recurrent(model));
            for (int start : biases) BranchSum.ADD.run(b, model.view(start, 1, 4 * units), b);
            for (int row = 0; row < gates.rows(); row++) b.copyTo(gates.rowRange(row, 1));
            addProduct(X, transposed(weights(model)), gates, false);
            step(cells, 0).clear();
            step(hidden, 0).clear();
            for (int t = 0; t < length; t++) {
                if (t > 0) addProduct(step(hidden, t), U, step(gates, t), t % 2 == 0);
                SIGMOID.run(step(gates, t).columnRange(0, 2 * units)); // (1)
                TANH.run(gate(t, 2));
                SIGMOID.run(gate(t, 3));
                CELL.run(
                        gate(t, 0),
                        gate(t, 1),
                        gate(t, 2),
                        gate(t, 3),
                        step(cells, t),
                        step(cells, t + 1),
                        step(squashed, t),
                        step(hidden, t + 1));
            }
            arena.release(mark);
            return asColumns(hidden.rowRange(examples, length * examples), Y);
        }

        Matrix backward(Matrix derivatives) {
            Matrix back = first ? null : arena.matrix(length * inputs, examples), model = pass.parameters();
            int mark = arena.mark();
            Matrix atH = asRows(derivatives, units),
                    atC = arena.padded(examples, units).clear();
            Matrix U = recurrent(model).copyTo(arena.padded(4 * units, units));
            for (int t = length - 1; t >= 0; t--) {
                CELL_BACKWARD.run(
                        gate(t, 0),
                        gate(t, 1),
                        gate(t, 2),
                        gate(t, 3),
                        step(cells, t),
                        step(squashed, t),
                        step(atH, t),
                        atC);
                for (int k = 0; t > 0 && k < 4; k++) {
                    int which = t % 2 == 0 ? k : 3 - k; // as in addProduct
                    multiplyAdd(gate(t, which), U.rowRange(which * units, units), step(atH, t - 1));
                }
            }
            if (back != null) {
                Matrix W = weights(model).copyTo(arena.padded(4 * units, inputs));
                asColumns(multiply(gates, W, arena.padded(length * examples, inputs)), back);
            }
            Matrix D = transposed(gates),
                    sums = multiply(arena.ones(1, gates.rows()), gates, arena.matrix(1, 4 * units));
            addProduct(D, X, weights(pass.results()), false);
            addProduct(D, hidden.rowRange(0, length * examples), recurrent(pass.results()), false);
            for (int start : biases) {
                Matrix b = pass.results().view(start, 1, 4 * units);
                BranchSum.ADD.run(b, sums, b);
            }
            arena.release(mark);
            return back;
        }
    }
}
