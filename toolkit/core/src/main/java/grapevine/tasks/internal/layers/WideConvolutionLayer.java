package grapevine.tasks.internal.layers;

import static grapevine.machine.internal.vector.Products.multiplyAdd;
import static grapevine.machine.internal.vector.Products.transpose;

import grapevine.machine.internal.vector.Arena;
import grapevine.machine.internal.vector.Loop;
import grapevine.machine.internal.vector.Matrix;
import grapevine.machine.internal.vector.Operation;
import grapevine.machine.internal.vector.Scalar;
import java.util.ArrayList;
import java.util.List;

/**
 * A convolution of many channels, whose windows are not unfolded. The images are stored line by line, with the channels of
 * a line below each other. One column j of all windows of an output line is then a block X_j of that matrix. With the
 * weights W_j of this column and the derivatives D at the line's output Y,
 *
 * <pre>
 *   Y = sum_j W_j X_j + c 1'                                   (1)
 *   dF/dX_j = W_j' D,   (dF/dW_j)' = X_j D',   dF/dc = D 1     (2)
 * </pre>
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

    /**
     * The part of one column of the windows that lies inside the images, for one output line.
     *
     * @param weights the first of its weights in a filter, which are ordered by column, line and channel
     * @param size the number of these weights
     * @param row where X_j begins among the lines of the images, and likewise {@code pixel}
     * @param output where its pixels begin in the output line
     * @param count the number of these pixels, times the examples
     */
    private record Block(int weights, int size, int row, int pixel, int output, int count) {
        Matrix of(Matrix images) {
            return images.rowRange(row, size).columnRange(pixel, count);
        }
    }

    /** One pass. */
    private final class Lines {
        private final Patches patches = unfolded.patches();
        private final Patches.Axis down = patches.vertical(), across = patches.horizontal();
        private final int channels = patches.channels(), filters = unfolded.filters();
        private final int tall = down.kernel() * channels; // the weights of a filter in one column
        private final int examples, width; // the latter of an output line, times the examples
        private final Pass pass;
        private final Arena arena;
        private final Matrix images, weights; // the latter has all W_j side by side

        Lines(Matrix input, Pass pass) {
            this.pass = pass;
            arena = pass.arena();
            examples = input.columns();
            width = across.outputs() * examples;
            images = roomForLines();
            for (int y = 0; y < down.size(); y++) line(input, y).copyTo(images.rowRange(y * channels, channels));
            weights = arena.padded(filters, patches.size());
            int mark = arena.mark();
            Matrix places = transpose(byWindow(pass.parameters()), arena);
            for (int k = 0; k < patches.places(); k++)
                places.rowRange(k, 1).reshape(filters).copyTo(weights.columnRange(start(k), channels));
            arena.release(mark);
        }

        private Matrix roomForLines() {
            return arena.padded(down.size() * channels, across.size() * examples);
        }

        /** A line of the input, or of its derivatives, with a row for each channel. */
        private Matrix line(Matrix input, int y) {
            int size = across.size() * examples;
            return input.reshape(channels).columnRange(y * size, size);
        }

        /** The weights in a model, with a row for each filter and channel. */
        private Matrix byWindow(Matrix model) {
            return model.view(unfolded.weights(), filters * channels, patches.places());
        }

        /** Where the channels of the k-th place in a window begin among the reordered weights of a filter. */
        private int start(int k) {
            return k % across.kernel() * tall + k / across.kernel() * channels;
        }

        private List<Block> blocks(int y) {
            int top = down.pixel(y, 0), first = Math.max(0, -top), end = Math.min(down.kernel(), down.size() - top);
            List<Block> blocks = new ArrayList<>();
            for (int j = 0; j < across.kernel(); j++) {
                int left = Math.max(0, across.firstFrom(0, j));
                int right = Math.min(across.outputs(), across.firstFrom(across.size(), j));
                if (first < end && left < right)
                    blocks.add(new Block(
                            j * tall + first * channels,
                            (end - first) * channels,
                            (top + first) * channels,
                            across.pixel(left, j) * examples,
                            left * examples,
                            (right - left) * examples));
            }
            return blocks;
        }

        /** (1). */
        Matrix output() {
            Matrix Y = arena.matrix(filters, down.outputs() * width);
            int mark = arena.mark();
            Matrix sums = arena.padded(filters, width), whole = sums.view(0, filters, sums.start(1));
            float[][] biases = {
                unfolded.biases() < 0
                        ? new float[filters]
                        : biases(pass.parameters()).toArray()
            };
            for (int y = 0; y < down.outputs(); y++) {
                FILL.run(biases, 0, whole);
                for (Block block : blocks(y))
                    multiplyAdd(
                            weights.columnRange(block.weights, block.size),
                            block.of(images),
                            sums.columnRange(block.output, block.count));
                sums.copyTo(Y.columnRange(y * width, width));
            }
            arena.release(mark);
            return Y.reshape(filters * patches.pixels());
        }

        private Matrix biases(Matrix model) {
            return model.view(unfolded.biases(), 1, filters);
        }

        /** (2). */
        Matrix backward(Matrix derivatives) {
            Matrix back = unfolded.first() ? null : arena.matrix(channels * down.size() * across.size(), examples);
            int mark = arena.mark();
            Matrix atImages = roomForLines().clear(),
                    gradient = arena.padded(patches.size(), filters).clear();
            Matrix transposed = transpose(weights, arena.padded(patches.size(), filters));
            Matrix D = arena.padded(filters, width), byPixel = arena.padded(width, filters);
            for (int y = 0; y < down.outputs(); y++) {
                transpose(
                        derivatives
                                .reshape(filters)
                                .columnRange(y * width, width)
                                .copyTo(D),
                        byPixel);
                if (unfolded.biases() >= 0) multiplyAdd(arena.ones(1, width), byPixel, biases(pass.results()));
                for (Block block : blocks(y)) {
                    multiplyAdd(
                            block.of(images),
                            byPixel.rowRange(block.output, block.count),
                            gradient.rowRange(block.weights, block.size));
                    if (back != null)
                        multiplyAdd(
                                transposed.rowRange(block.weights, block.size),
                                D.columnRange(block.output, block.count),
                                block.of(atImages));
                }
            }
            addToResults(gradient);
            for (int y = 0; back != null && y < down.size(); y++)
                atImages.rowRange(y * channels, channels).copyTo(line(back, y));
            arena.release(mark);
            return back;
        }

        /** Puts a gradient with a column for each filter back into the order of the model. */
        private void addToResults(Matrix gradient) {
            Matrix places = arena.matrix(patches.places(), filters * channels);
            for (int k = 0; k < patches.places(); k++)
                transpose(
                        gradient.rowRange(start(k), channels),
                        places.rowRange(k, 1).reshape(filters));
            Matrix results = byWindow(pass.results()).reshape(1);
            BranchSum.ADD.run(results, transpose(places, arena).reshape(1), results);
        }
    }
}
