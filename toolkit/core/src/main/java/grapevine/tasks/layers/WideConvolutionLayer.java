package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.multiplyAdd;
import static grapevine.machine.vector.Products.transpose;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Operation;
import grapevine.machine.vector.Scalar;
import java.util.Arrays;

/**
 * A convolution of many channels, whose windows are unfolded only along a line. The {@link LineWindows} U of a line
 * are made once, and stay in the cache for all lines of the output that see it.
 * With the weights W_i in line i of the window, the U_i under it, and the derivatives D at a line Y of the output,
 *
 * <pre>
 *   Y = sum_i W_i U_i + c 1'                                            (1)
 *   (dF/dW_ij)' = X_ij D',     dF/dX_ij = W_ij' D,     dF/dc = D 1      (2)
 * </pre>
 *
 * <p>The backward pass unfolds nothing: X_ij is the stretch of the images under place (i, j) of the windows.
 *
 * @param unfolded the same layer, which also finds the norms of the examples' gradients
 */
record WideConvolutionLayer(ConvolutionLayer unfolded) implements Layer {
    private static final int LEAST_CHANNELS = 32; // in and out; with fewer, the products are too small
    private static final int LEAST_PIXELS = 64; // of the output; with fewer, reordering the weights takes too long
    private static final Loop FILL =
            Loop.of(body -> body.compute(Operation.FILL, Scalar.ONE, null, Scalar.argument(0), null)
                    .store(0));

    /** Whether this layer can replace a convolution, and is faster. */
    static boolean suits(ConvolutionLayer layer) {
        Patches patches = layer.patches();
        return patches.overlap()
                && Math.min(patches.channels(), layer.filters()) >= LEAST_CHANNELS
                && patches.pixels() >= LEAST_PIXELS
                && patches.horizontal().stride() == 1
                && patches.vertical().dilation() == 1;
    }

    @Override
    public Output forward(Matrix input, Pass pass) {
        if (pass.norms() != null) return unfolded.forward(input, pass);
        Lines lines = new Lines(input, pass);
        return new Output(lines.output(), lines::backward);
    }

    /** One pass. */
    private final class Lines {
        private final Patches patches = unfolded.patches();
        private final Patches.Axis down = patches.vertical(), across = patches.horizontal();
        private final int channels = patches.channels(), filters = unfolded.filters();
        private final int examples, height, width; // the latter two of U
        private final LineWindows windows;
        private final Pass pass;
        private final Arena arena;
        private final Matrix input, weights; // the latter has all W_i side by side

        Lines(Matrix input, Pass pass) {
            this.input = input;
            this.pass = pass;
            arena = pass.arena();
            examples = input.columns();
            windows = new LineWindows(unfolded, examples);
            height = windows.height();
            width = windows.width();
            weights = arena.padded(filters, patches.size());
            windows.reorder(pass.parameters(), weights, arena);
        }

        private Matrix biases(Matrix model) {
            return model.view(unfolded.biases(), 1, filters);
        }

        private Matrix outputLine(Matrix output, int y) {
            return output.reshape(filters).columnRange(y * width, width);
        }

        /** (1). */
        Matrix output() {
            Matrix Y = arena.matrix(filters * patches.pixels(), examples);
            int mark = arena.mark();
            Matrix sums = arena.padded(filters, width), withGaps = sums.view(0, filters, sums.start(1));
            float[][] biases = {
                unfolded.biases() < 0
                        ? new float[filters]
                        : biases(pass.parameters()).toArray()
            };
            Matrix[] recent = new Matrix[down.kernel()]; // the U of each line under the window
            Arrays.setAll(recent, k -> arena.padded(height, width).clear());
            for (int y = 0, last = -1; y < down.outputs(); y++) {
                FILL.run(biases, 0, withGaps);
                for (int i = 0; i < down.kernel(); i++) {
                    int line = down.pixel(y, i);
                    if (!windows.inside(line)) continue;
                    Matrix U = recent[line % recent.length];
                    if (line > last) windows.unfold(input, line, U);
                    last = Math.max(last, line);
                    multiplyAdd(weights.columnRange(i * height, height), U, sums);
                }
                sums.copyTo(outputLine(Y, y));
            }
            arena.release(mark);
            return Y;
        }

        /** (2). */
        Matrix backward(Matrix derivatives) {
            Matrix back = unfolded.first()
                    ? null
                    : arena.matrix(input.rows(), examples).clear();
            int mark = arena.mark();
            Matrix gradient = arena.padded(patches.size(), filters).clear();
            Matrix transposed = transpose(weights, arena.padded(patches.size(), filters));
            Matrix D = arena.padded(filters, width), byPixel = arena.padded(width, filters);
            for (int y = 0; y < down.outputs(); y++) {
                transpose(outputLine(derivatives, y).copyTo(D), byPixel);
                if (unfolded.biases() >= 0) multiplyAdd(arena.ones(1, width), byPixel, biases(pass.results()));
                for (int k = 0; k < patches.places(); k++) {
                    int line = down.pixel(y, k / across.kernel()), j = k % across.kernel(), from = windows.from(j);
                    int count = windows.count(j);
                    if (!windows.inside(line) || count <= 0) continue;
                    multiplyAdd(
                            windows.under(input, line, j),
                            byPixel.rowRange(from, count),
                            gradient.rowRange(k * channels, channels));
                    if (back != null)
                        multiplyAdd(
                                transposed.rowRange(k * channels, channels),
                                D.columnRange(from, count),
                                windows.under(back, line, j));
                }
            }
            addToResults(gradient);
            arena.release(mark);
            return back;
        }

        /** Puts a gradient with a column for each filter back into the order of the model. */
        private void addToResults(Matrix gradient) {
            Matrix places = arena.matrix(patches.places(), filters * channels);
            for (int k = 0; k < patches.places(); k++)
                transpose(
                        gradient.rowRange(k * channels, channels),
                        places.rowRange(k, 1).reshape(filters));
            Matrix results = windows.byWindow(pass.results()).reshape(1);
            BranchSum.ADD.run(results, transpose(places, arena).reshape(1), results);
        }
    }
}
