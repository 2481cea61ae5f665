package grapevine.data.images;

import grapevine.base.Records;
import java.nio.file.Path;
import java.util.List;

/**
 * Turns an image file into features, for training and prediction alike: upright, on white, stretched to one size by
 * area averaging, in [0, 1], channel by channel.
 *
 * @param channels 1 for gray, 3 for red, green and blue
 * @param height in pixels
 * @param width in pixels
 */
public record ImageEncoding(int channels, int height, int width) {
    /** The longest side, in pixels. */
    public static final int LONGEST = 4096;

    private static final int SAMPLED = 256; // images
    private static final double[] LUMA = {0.299, 0.587, 0.114}; // ITU-R BT.601

    public ImageEncoding {
        Records.require(channels == 1 || channels == 3, "images need 1 or 3 channels, got " + channels);
        Records.require(
                Math.min(height, width) >= 1 && Math.max(height, width) <= LONGEST,
                "images need sides of 1 to " + LONGEST + " pixels, got " + height + " x " + width);
    }

    /** The encoding for a data set of this shape. */
    public static ImageEncoding of(List<Integer> shape) {
        Records.require(shape.size() == 3, "images need the shape (channels, height, width), got " + shape);
        return new ImageEncoding(shape.get(0), shape.get(1), shape.get(2));
    }

    /** The largest height or width among evenly spaced ones of these images; 0 if none can be read. */
    public static int longestSide(List<Path> images) {
        int sampled = Math.min(SAMPLED, images.size()), longest = 0;
        for (long k = 0; k < sampled; k++)
            longest = Math.max(longest, ImageFile.longerSide(images.get((int) (k * images.size() / sampled))));
        return longest;
    }

    /** The shape of one example. */
    public List<Integer> shape() {
        return List.of(channels, height, width);
    }

    /** The number of features of one example. */
    public int features() {
        return channels * height * width;
    }

    /** The features of an image. */
    public float[] encode(Path image) {
        return encode(ImageFile.read(image));
    }

    float[] encode(ImageFile file) {
        int rows = file.transposed() ? width : height, columns = file.transposed() ? height : width;
        double[][] resized = new double[rows][3 * columns];
        int stored = file.image().getHeight();
        for (int v = 0; v < stored; v++) {
            double[] row = resize(file.row(v), columns);
            for (int y = first(v, stored, rows); overlap(v, stored, y, rows) > 0; y++) {
                double share = overlap(v, stored, y, rows);
                for (int k = 0; k < row.length; k++) resized[y][k] += share * row[k];
            }
        }
        float[] features = new float[features()];
        for (int y = 0; y < rows; y++)
            for (int x = 0; x < columns; x++)
                for (int c = 0; c < channels; c++)
                    features[c * height * width + file.upright(x, y, height, width)] =
                            (float) (channels == 3 ? resized[y][3 * x + c] : gray(resized[y], 3 * x));
        return features;
    }

    private static double gray(double[] row, int at) {
        return LUMA[0] * row[at] + LUMA[1] * row[at + 1] + LUMA[2] * row[at + 2];
    }

    private static double[] resize(double[] row, int columns) {
        int stored = row.length / 3;
        double[] resized = new double[3 * columns];
        for (int x = 0; x < columns; x++)
            for (int u = first(x, columns, stored); u < stored; u++) {
                double share = overlap(u, stored, x, columns);
                if (share <= 0) break;
                for (int c = 0; c < 3; c++) resized[3 * x + c] += share * row[3 * u + c];
            }
        return resized;
    }

    /** The first pixel of a line of {@code others} that a pixel of an equally long line of {@code pixels} touches. */
    private static int first(int pixel, int pixels, int others) {
        return (int) ((long) pixel * others / pixels);
    }

    /** The share of new pixel k of n that stored pixel j of m covers; at most 0 if they are apart. */
    private static double overlap(long j, long m, long k, long n) {
        return (double) (Math.min((j + 1) * n, (k + 1) * m) - Math.max(j * n, k * m)) / (double) m;
    }
}
