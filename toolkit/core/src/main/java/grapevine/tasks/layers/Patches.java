package grapevine.tasks.layers;

import grapevine.machine.vector.Matrix;

/**
 * The windows that a convolution or a pooling slides over images. They are unfolded into a matrix (im2col) with a row
 * for each channel and place in the window, and a column for each output pixel and example.
 */
record Patches(int channels, Axis vertical, Axis horizontal) {
    /**
     * How the window moves in one direction.
     *
     * @param size of the image
     */
    public record Axis(int size, int kernel, int stride, int padding, int dilation) {
        /** Windows side by side, without padding. */
        public static Axis tiles(int size, int kernel) {
            return new Axis(size, kernel, kernel, 0, 1);
        }

        /** The size of the output. */
        public int outputs() {
            return (size + 2 * padding - dilation * (kernel - 1) - 1) / stride + 1;
        }

        /** The pixel that a place in the window sees for an output. */
        int pixel(int output, int place) {
            return output * stride + place * dilation - padding;
        }

        /** The first output for which a place sees no pixel before this one. */
        int firstFrom(int pixel, int place) {
            return -Math.floorDiv(pixel(0, place) - pixel, stride);
        }

        boolean overlaps() {
            return dilation * (kernel - 1) >= stride && outputs() > 1;
        }

        boolean pointwise() {
            return kernel == 1 && stride == 1 && padding == 0;
        }
    }

    /** The features of a dense layer, as the channels of a single pixel. */
    public static Patches flat(int features) {
        return new Patches(features, Axis.tiles(1, 1), Axis.tiles(1, 1));
    }

    /** The numbers in a window. */
    public int size() {
        return channels * vertical.kernel * horizontal.kernel;
    }

    /** The pixels in a window. */
    int places() {
        return vertical.kernel * horizontal.kernel;
    }

    /** One place of all windows of an unfolded matrix without gaps, with a row for each channel. */
    Matrix place(Matrix unfolded, int k) {
        return unfolded.view(k * unfolded.columns(), channels, unfolded.columns(), places() * unfolded.columns());
    }

    /** The pixels of the output. */
    public int pixels() {
        return vertical.outputs() * horizontal.outputs();
    }

    /** Whether images are already what unfolding would make of them. */
    boolean pointwise() {
        return vertical.pointwise() && horizontal.pointwise();
    }

    /** Whether a pixel may be in several windows. */
    public boolean overlap() {
        return vertical.overlaps() || horizontal.overlaps();
    }

    /** Fills a matrix with the windows of the output rows from this one on, and returns it. */
    Matrix unfold(Matrix images, int firstRow, Matrix unfolded) {
        if (vertical.padding > 0 || horizontal.padding > 0) unfolded.clear();
        int b = images.columns(), down = pixelStep(b), line = windowStep(b);
        pair(b, firstRow, unfolded, (pixel, window, lines, count) -> {
            for (int y = 0; y < lines; y++) images.copyTo(pixel + y * down, unfolded, window + y * line, count);
        });
        return unfolded;
    }

    /** The transpose of {@link #unfold}: adds the windows to images that began as zeros. */
    void fold(Matrix unfolded, int firstRow, Matrix images) {
        int b = images.columns(), down = pixelStep(b), line = windowStep(b);
        Runs add = (pixel, window, lines, count) -> {
            Matrix pixels = images.view(pixel, lines, count, down);
            BranchSum.ADD.run(pixels, unfolded.view(window, lines, count, line), pixels);
        };
        Runs copy = (pixel, window, lines, count) -> {
            for (int y = 0; y < lines; y++) unfolded.copyTo(window + y * line, images, pixel + y * down, count);
        };
        pair(b, firstRow, unfolded, overlap() ? add : copy);
    }

    /** How far apart in b images the windows of two output rows are. */
    private int pixelStep(int b) {
        return vertical.stride * horizontal.size * b;
    }

    /** The same in their unfolded matrix. */
    private int windowStep(int b) {
        return horizontal.outputs() * b;
    }

    /** Gets places and not views, since the garbage of so many would make Java enlarge its heap. */
    private interface Runs {
        /** Lines of numbers, one for each output row, from these offsets into the images and the unfolded matrix. */
        void visit(int pixel, int window, int lines, int count);
    }

    /** Visits all that b images and their unfolded matrix have in common. */
    private void pair(int b, int firstRow, Matrix unfolded, Runs runs) {
        int line = windowStep(b), imageLine = horizontal.size * b;
        int endRow = firstRow + unfolded.columns() / line;
        for (int i = 0; i < vertical.kernel; i++)
            for (int j = 0; j < horizontal.kernel; j++) {
                int top = Math.max(firstRow, vertical.firstFrom(0, i)), left = Math.max(0, horizontal.firstFrom(0, j));
                int bottom = Math.min(endRow, vertical.firstFrom(vertical.size, i));
                int right = Math.min(horizontal.outputs(), horizontal.firstFrom(horizontal.size, j));
                int together = horizontal.stride == 1 ? right - left : 1; // pixels that follow each other in both
                for (int c = 0; c < channels && top < bottom; c++) {
                    int row = unfolded.start((c * vertical.kernel + i) * horizontal.kernel + j);
                    for (int x = left; x < right; x += together)
                        runs.visit(
                                (c * vertical.size + vertical.pixel(top, i)) * imageLine + horizontal.pixel(x, j) * b,
                                row + (top - firstRow) * line + x * b,
                                bottom - top,
                                together * b);
                }
            }
    }
}
