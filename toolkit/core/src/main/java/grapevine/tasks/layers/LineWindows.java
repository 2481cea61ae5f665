package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.transpose;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Matrix;

/**
 * The windows of a convolution, unfolded only along a line of the images. The unfolded line U has a row for each column of
 * the window and each channel, and a column for each output pixel and example.
 *
 * @param convolution whose windows move along a line by one pixel
 */
record LineWindows(ConvolutionLayer convolution, int examples) {
    /** The rows of U. */
    int height() {
        return across().kernel() * channels();
    }

    /** The columns of U. */
    int width() {
        return across().outputs() * examples;
    }

    /** The weights in a model, with a row for each filter and channel. */
    Matrix byWindow(Matrix model) {
        return model.view(
                convolution.weights(),
                convolution.filters() * channels(),
                convolution.patches().places());
    }

    /** Writes a model's weights with a row for each filter, in the order of the rows of U, line after line. */
    void reorder(Matrix model, Matrix weights, Arena arena) {
        int mark = arena.mark();
        Matrix places = transpose(byWindow(model), arena);
        for (int k = 0; k < places.rows(); k++)
            places.rowRange(k, 1).reshape(weights.rows()).copyTo(weights.columnRange(k * channels(), channels()));
        arena.release(mark);
    }

    /** The first of the columns of U in which column j of the window lies inside the images. */
    int from(int j) {
        return left(j) * examples;
    }

    /** The number of these columns; there may be none. */
    int count(int j) {
        return (Math.min(across().outputs(), across().firstFrom(across().size(), j)) - left(j)) * examples;
    }

    /** The stretch of a line of the images, or of their derivatives, that lies under column j of the windows. */
    Matrix under(Matrix images, int line, int j) {
        return images.reshape(channels())
                .columnRange((line * across().size() + across().pixel(left(j), j)) * examples, count(j));
    }

    /** Whether a line belongs to the images, and not to their padding. */
    boolean inside(int line) {
        return line >= 0 && line < convolution.patches().vertical().size();
    }

    /** Writes U for a line of the images, and leaves the zeros of the padding as they are. */
    void unfold(Matrix images, int line, Matrix U) {
        for (int j = 0; j < across().kernel(); j++)
            if (count(j) > 0)
                under(images, line, j)
                        .copyTo(U.rowRange(j * channels(), channels()).columnRange(from(j), count(j)));
    }

    private int left(int j) {
        return Math.max(0, across().firstFrom(0, j));
    }

    private Patches.Axis across() {
        return convolution.patches().horizontal();
    }

    private int channels() {
        return convolution.patches().channels();
    }
}
