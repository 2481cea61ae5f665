package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.multiply;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Scalar;
import java.util.Arrays;
import java.util.List;

/**
 * A convolution and the maxima of its squares of 2 x 2 pixels, for tests: it has no backward pass. Two lines of the
 * convolution's output are pooled while they are in the cache, and the biases are added afterwards.
 *
 * <p>U holds the {@link LineWindows} of the lines under the window, and each new line replaces the oldest.
 * Rotating the weights accordingly makes a line of the output one product. As a first layer, it takes the filters of
 * several models in that product.
 *
 * @param relu whether a ReLU follows
 */
record PooledConvolutionLayer(ConvolutionLayer convolution, boolean relu) implements Layer {
    private static final int SIDE = 2;
    private static final int SHARED = 1 << 23; // numbers of the convolution that may be computed for several models
    private static final Loop POOL = Loop.of(body -> maximum(body).store(4)),
            POOL_AND_RELU = Loop.of(body -> maximum(body).quickRelu().store(4));

    private static LoopBody.Value maximum(LoopBody body) {
        return body.load(0).quickMax(List.of(body.load(1), body.load(2), body.load(3)), Scalar.argument(0));
    }

    /** Whether this layer can replace these two. */
    static boolean suits(ConvolutionLayer convolution, MaxPoolLayer pooling) {
        Patches patches = convolution.patches();
        return patches.overlap()
                && patches.horizontal().stride() == 1
                && patches.vertical().stride() == 1
                && patches.vertical().dilation() == 1
                && pooling.patches().vertical().kernel() == SIDE;
    }

    @Override
    public Output forward(Matrix input, Pass pass) {
        return new Output(outputs(input, List.of(pass.parameters()), pass.arena()), null);
    }

    @Override
    public Layer preparedFor(Matrix input, List<Matrix> models, Arena arena) {
        long each = (long) convolution.filters() * convolution.patches().pixels() * input.columns();
        if (each * models.size() > SHARED) return this;
        Matrix all = outputs(input, models, arena);
        int rows = all.rows() / models.size();
        return (same, pass) -> new Output(all.rowRange(models.indexOf(pass.parameters()) * rows, rows), null);
    }

    /** The outputs of the models, one below the other. */
    private Matrix outputs(Matrix input, List<Matrix> models, Arena arena) {
        Patches.Axis down = convolution.patches().vertical();
        LineWindows windows = new LineWindows(convolution, input.columns());
        int b = input.columns(),
                filters = models.size() * convolution.filters(),
                size = convolution.patches().size();
        int height = down.outputs() / SIDE,
                width = convolution.patches().horizontal().outputs() / SIDE;
        Matrix all = arena.matrix(filters * height * width, b), pooled = all.reshape(filters);
        int mark = arena.mark();
        Matrix twice = weightsTwice(windows, models, arena);
        Matrix U = arena.padded(size, windows.width()).clear();
        Matrix[] lines = {arena.padded(filters, windows.width()), arena.padded(filters, windows.width())};
        float[][] biases = {biases(models, width)};
        for (int y = 1 - down.kernel(); y < height * SIDE; y++) {
            int newest = y + down.kernel() - 1, line = down.pixel(newest, 0);
            Matrix place = U.rowRange(newest % down.kernel() * windows.height(), windows.height());
            if (windows.inside(line)) windows.unfold(input, line, place);
            else place.clear();
            if (y < 0) continue;
            multiply(twice.columnRange(size - y % down.kernel() * windows.height(), size), U, lines[y % SIDE]);
            if (y % SIDE == 1) pool(lines[0], lines[1], biases, pooled.columnRange(y / SIDE * width * b, width * b), b);
        }
        arena.release(mark);
        return all;
    }

    /** Each filter's weights twice in a row, so that every rotation of them is a range of columns. */
    private Matrix weightsTwice(LineWindows windows, List<Matrix> models, Arena arena) {
        int filters = convolution.filters(), size = convolution.patches().size();
        Matrix twice = arena.padded(models.size() * filters, 2 * size), once = twice.columnRange(0, size);
        for (int r = 0; r < models.size(); r++)
            windows.reorder(models.get(r), once.rowRange(r * filters, filters), arena);
        once.copyTo(twice.columnRange(size, size));
        return twice;
    }

    /** The bias of each filter, once for each pixel of a pooled line. */
    private float[] biases(List<Matrix> models, int width) {
        int filters = convolution.filters();
        float[] biases = new float[models.size() * filters * width];
        for (int f = 0; f < models.size() * filters && convolution.biases() >= 0; f++) {
            models.get(f / filters).read(0, convolution.biases() + f % filters, biases, f * width, 1);
            Arrays.fill(biases, f * width, (f + 1) * width, biases[f * width]);
        }
        return biases;
    }

    /** Filter by filter, so that memory is read and written in its order. */
    private void pool(Matrix upper, Matrix lower, float[][] biases, Matrix pooled, int b) {
        int width = pooled.columns() / b;
        for (int f = 0; f < pooled.rows(); f++)
            (relu ? POOL_AND_RELU : POOL)
                    .run(
                            biases,
                            f * width,
                            upper.view(upper.start(f), width, b, SIDE * b),
                            upper.view(upper.start(f) + b, width, b, SIDE * b),
                            lower.view(lower.start(f), width, b, SIDE * b),
                            lower.view(lower.start(f) + b, width, b, SIDE * b),
                            pooled.view(pooled.start(f), width, b));
    }
}
