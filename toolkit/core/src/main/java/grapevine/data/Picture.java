package grapevine.data;

import grapevine.data.io.Jpeg;
import grapevine.data.io.Reading;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * A picture of any size from a file.
 *
 * @param image gray, or red, green and blue
 */
record Picture(BufferedImage image) {

    private static final int MOST_PIXELS = 50_000_000;

    /** The pictures in a folder of the data folder, by name. */
    static List<Path> list(String folder, String ending, int least) {
        if (!DataFolder.has(folder)) throw DataFolder.none(folder);
        Path path = DataFolder.path().resolve(folder);
        try (Stream<Path> files = Files.list(path)) {
            List<Path> pictures = files.filter(file -> file.toString().endsWith(ending))
                    .sorted(Comparator.comparing(Path::toString)) // Windows compares paths without case
                    .toList();
            if (pictures.size() >= least) return pictures;
            throw DataFolder.broken(path, "at least " + least + " pictures *" + ending, pictures.size());
        } catch (IOException e) {
            throw Reading.unreadable(path, e);
        }
    }

    static Picture read(Path file) {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("interrupted");
        if (!Files.isRegularFile(file)) throw DataFolder.broken("a data set", file.toString(), "no such file");
        try {
            BufferedImage image = Jpeg.decode(Reading.bytes(file), MOST_PIXELS);
            int bands = image == null ? 0 : image.getRaster().getNumBands();
            if (bands == 1 || bands == 3) return new Picture(image);
        } catch (IOException | RuntimeException e) { // readers throw both at damaged files
            throw DataFolder.broken(file, "to be a JPEG picture", e.getMessage());
        }
        throw DataFolder.broken(file, "to be a JPEG picture", "a file of another kind");
    }

    int width() {
        return image.getWidth();
    }

    int height() {
        return image.getHeight();
    }

    /** Such as {@code 622 x 529}. */
    String size() {
        return width() + " x " + height();
    }

    /** Red, green and blue in [0, 1], each side x side: means over the area below each new pixel. */
    float[] colors(int side) {
        double[] sums = new double[3 * side * side];
        double tall = (double) height() / side, wide = (double) width() / side;
        for (int y = 0; y < side; y++)
            for (int x = 0; x < side; x++)
                add(sums, y * side + x, side * side, x * wide, (x + 1) * wide, y * tall, (y + 1) * tall);
        float[] colors = new float[sums.length];
        for (int p = 0; p < sums.length; p++) colors[p] = (float) Math.min(1, sums[p] / (255 * tall * wide));
        return colors;
    }

    /** Adds the colors of a rectangle, and a part of the pixels at its border. */
    private void add(double[] sums, int at, int plane, double left, double right, double top, double bottom) {
        for (int v = (int) top; v < Math.min(height(), bottom); v++) {
            double tall = Math.min(v + 1, bottom) - Math.max(v, top);
            for (int u = (int) left; u < Math.min(width(), right); u++) {
                double area = tall * (Math.min(u + 1, right) - Math.max(u, left));
                for (int c = 0; c < 3; c++) sums[at + c * plane] += area * shade(u, v, c);
            }
        }
    }

    /** The value in the file, since {@code getRGB} would brighten gray pictures. */
    private int shade(int x, int y, int color) {
        return image.getRaster().getSample(x, y, image.getRaster().getNumBands() == 1 ? 0 : color);
    }
}
