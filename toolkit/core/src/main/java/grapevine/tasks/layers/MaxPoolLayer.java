package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.transpose;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;

/**
 * The maximum of each window. Its derivative goes to the first of the largest pixels, as in PyTorch.
 *
 * @param patches squares side by side, without padding, and with more than one pixel each
 */
record MaxPoolLayer(Patches patches) implements Layer {
    private static final Loop MAXIMUM =
            Loop.of(body -> body.load(0).max(body.load(1)).store(2));

    /** Gives a pixel its derivative, and leaves the rest to the later pixels of its window. */
    private static final Loop TAKE = Loop.of(body -> {
        Value pixel = body.load(0), largest = body.load(1), derivative = body.load(2);
        Value rest = derivative.mul(largest.sub(pixel).sign());
        derivative.sub(rest).store(3);
        rest.store(2);
    });

    private static final int VECTOR = 16; // floats

    /** The loops run over the examples of a pixel. If these fill no whole vectors, they run over its channels too. */
    @Override
    public Output forward(Matrix input, Pass pass) {
        Arena arena = pass.arena();
        int b = input.columns(),
                channels = patches.channels(),
                height = patches.vertical().outputs();
        Matrix Y = arena.matrix(channels * patches.pixels(), b);
        if (b % VECTOR == 0) {
            Matrix lines = arena.matrix(height, used(b));
            for (int c = 0; c < channels; c++)
                maxima(top(input, c, 0), lines, Y.rowRange(c * patches.pixels(), patches.pixels()));
            return new Output(Y, D -> {
                Matrix back = roomForDerivatives(input, arena);
                for (int c = 0; c < channels; c++)
                    for (int y = 0; y < height; y++)
                        share(top(input, c, y), line(Y, c, y), line(D, c, y), top(back, c, y));
                return back;
            });
        }
        Lines lines = new Lines(b, arena);
        for (int y = 0; y < height; y++) transpose(lines.maxima(input, y), ofAllChannels(Y, y, windows()));
        return new Output(Y, D -> lines.backward(input, Y, D, roomForDerivatives(input, arena)));
    }

    private int side() {
        return patches.vertical().kernel();
    }

    /** In a line. */
    private int windows() {
        return patches.horizontal().outputs();
    }

    /** The numbers of a line that are in windows, if a pixel has so many. */
    private int used(int numbers) {
        return windows() * side() * numbers;
    }

    /** The pixels of a channel's input in which a line of windows lies. */
    private Matrix top(Matrix images, int c, int y) {
        int width = patches.horizontal().size();
        return images.rowRange((c * patches.vertical().size() + y * side()) * width, side() * width);
    }

    /** A line of a channel's output. */
    private Matrix line(Matrix output, int c, int y) {
        return output.rowRange(c * patches.pixels() + y * windows(), windows());
    }

    /** The y-th stretch of so many pixels, with a row for each channel. */
    private Matrix ofAllChannels(Matrix images, int y, int pixels) {
        int size = pixels * images.columns();
        return images.reshape(patches.channels()).columnRange(y * size, size);
    }

    private Matrix roomForDerivatives(Matrix input, Arena arena) {
        Matrix back = arena.matrix(input.rows(), input.columns());
        return patches.size() * patches.pixels() < back.rows() ? back.clear() : back; // some pixels may be in no window
    }

    /** The maxima of as many lines of windows as {@code lines} has rows, from these pixels on. */
    private void maxima(Matrix pixels, Matrix lines, Matrix result) {
        maximum(pixels, side(), patches.horizontal().size() * pixels.columns(), lines);
        maximum(lines, side(), pixels.columns(), result);
    }

    /** Writes the derivatives of one line of windows to their pixels, and uses them up. */
    private void share(Matrix pixels, Matrix largest, Matrix derivatives, Matrix back) {
        int size = pixels.columns(), step = side() * size;
        for (int k = 0; k < patches.places(); k++) {
            int start = (k / side() * patches.horizontal().size() + k % side()) * size;
            TAKE.run(
                    pixels.view(start, windows(), size, step),
                    largest,
                    derivatives,
                    back.view(start, windows(), size, step));
        }
    }

    /** One line of windows at a time, transposed in the cache, so that a pixel holds all channels of all examples. */
    private final class Lines {
        private final int count = side() * patches.horizontal().size(); // pixels
        private final Matrix pixels, line, largest, derivatives, back;

        Lines(int examples, Arena arena) {
            int channels = patches.channels();
            pixels = arena.matrix(count * examples, channels);
            back = arena.matrix(count * examples, channels);
            line = arena.matrix(1, used(examples * channels));
            largest = arena.matrix(windows() * examples, channels);
            derivatives = arena.matrix(windows() * examples, channels);
        }

        Matrix maxima(Matrix input, int y) {
            MaxPoolLayer.this.maxima(read(input, y, count, pixels), line, largest.reshape(windows()));
            return largest;
        }

        private Matrix read(Matrix images, int y, int size, Matrix room) {
            return transpose(ofAllChannels(images, y, size), room).reshape(size);
        }

        Matrix backward(Matrix input, Matrix Y, Matrix D, Matrix all) {
            back.clear();
            for (int y = 0; y < patches.vertical().outputs(); y++) {
                share(
                        read(input, y, count, pixels),
                        read(Y, y, windows(), largest),
                        read(D, y, windows(), derivatives),
                        back.reshape(count));
                transpose(back, ofAllChannels(all, y, count));
            }
            return all;
        }
    }

    /** Each row of the result is the maximum of the next {@code count} rows of numbers, which are {@code step} apart. */
    private static void maximum(Matrix numbers, int count, int step, Matrix result) {
        Matrix first = numbers.view(0, result.rows(), result.columns(), count * step);
        for (int k = 1; k < count; k++)
            MAXIMUM.run(
                    k == 1 ? first : result,
                    first.view(k * step, result.rows(), result.columns(), count * step),
                    result);
    }
}
