package grapevine.data.images;

import grapevine.base.files.LfsPointer;
import grapevine.data.io.Reading;
import java.awt.Dimension;
import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.ColorModel;
import java.awt.image.ComponentColorModel;
import java.awt.image.DataBuffer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.plugins.tiff.BaselineTIFFTagSet;
import javax.imageio.plugins.tiff.TIFFDirectory;
import javax.imageio.plugins.tiff.TIFFField;
import javax.imageio.stream.FileImageInputStream;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;

/**
 * A decoded image file of any colour model.
 *
 * @param image as it is stored
 * @param orientation how it is turned or mirrored, as in EXIF
 */
record ImageFile(BufferedImage image, int orientation) {
    private static final int MOST_PIXELS = 64_000_000;
    private static final int MOST_BYTES = 256_000_000;
    private static final int FIRST_TRANSPOSED = 5; // of the orientations

    /** An image that may be intact, but is above a limit. */
    private static final class ImageTooLarge extends IOException {
        private static final long serialVersionUID = 1;

        ImageTooLarge(String most, String got) {
            super("at most " + most + ", got " + got);
        }
    }

    static ImageFile read(Path file) {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("interrupted");
        try {
            if (!Files.isRegularFile(file)) throw new IOException("no such file");
            if (Files.size(file) > MOST_BYTES)
                throw new ImageTooLarge(
                        MOST_BYTES / 1_000_000 + " MB", String.format(Locale.ROOT, "%,d bytes", Files.size(file)));
            byte[] bytes = Files.readAllBytes(file);
            return new ImageFile(decode(bytes), ExifOrientation.of(bytes));
        } catch (ImageTooLarge e) {
            throw new IllegalArgumentException(
                    file + " needs " + e.getMessage() + "; save a smaller copy in its place", e);
        } catch (IOException | RuntimeException e) { // ImageIO throws both at damaged files
            throw new IllegalArgumentException(
                    file + " needs to be a whole PNG, JPEG, BMP, GIF or TIFF image, got "
                            + (e.getClass() == IOException.class
                                    ? e.getMessage()
                                    : "one that cannot be decoded (" + e.getMessage() + ")"),
                    e);
        }
    }

    /** The larger of height and width, from the header alone; 0 for a file that {@link #read} refuses as damaged. */
    static int longerSide(Path file) {
        Dimension stored = storedSize(file);
        return Math.max(stored.width, stored.height);
    }

    /** The size of an upright image that {@link #read} takes, without decoding it. */
    static String size(Path file) {
        try {
            return size(storedSize(file), ExifOrientation.of(Files.readAllBytes(file)));
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
    }

    private static String size(Dimension stored, int orientation) {
        return orientation >= FIRST_TRANSPOSED
                ? stored.height + " x " + stored.width
                : stored.width + " x " + stored.height;
    }

    private static Dimension storedSize(Path file) {
        try (ImageInputStream stream = new FileImageInputStream(file.toFile())) {
            Iterator<ImageReader> readers = ImageIO.getImageReaders(stream);
            if (!readers.hasNext()) return new Dimension();
            ImageReader reader = readers.next();
            try {
                reader.setInput(stream, true, true);
                return new Dimension(reader.getWidth(0), reader.getHeight(0));
            } finally {
                reader.dispose();
            }
        } catch (IOException | RuntimeException damaged) {
            return new Dimension();
        }
    }

    private static BufferedImage decode(byte[] bytes) throws IOException {
        try (ImageInputStream stream = new MemoryCacheImageInputStream(new ByteArrayInputStream(bytes))) {
            Iterator<ImageReader> readers = ImageIO.getImageReaders(stream);
            if (!readers.hasNext())
                throw new IOException(LfsPointer.is(bytes) ? LfsPointer.DESCRIPTION : "a file of another kind");
            ImageReader reader = readers.next();
            try {
                reader.setInput(stream, true, true);
                return firstImage(reader);
            } finally {
                reader.dispose();
            }
        }
    }

    private static BufferedImage firstImage(ImageReader reader) throws IOException {
        if ((long) reader.getWidth(0) * reader.getHeight(0) > MOST_PIXELS)
            throw new ImageTooLarge(
                    MOST_PIXELS / 1_000_000 + " million pixels", reader.getWidth(0) + " x " + reader.getHeight(0));
        if (isCielab(reader)) throw new IOException("CIELAB colours; save it as RGB");
        List<String> warnings = new ArrayList<>();
        reader.addIIOReadWarningListener((source, warning) -> warnings.add(warning));
        BufferedImage image = reader.read(0);
        // ImageIO only warns of a cut JPEG, and fills it with gray.
        if (warnings.stream().anyMatch(warning -> warning.matches("(?i).*(truncated|premature end).*")))
            throw new IOException("a cut file");
        int type = image.getRaster().getTransferType();
        if (image.getColorModel() instanceof ComponentColorModel
                && type != DataBuffer.TYPE_BYTE
                && type != DataBuffer.TYPE_USHORT)
            throw new IOException("signed or 32-bit pixels, which have no fixed range; save them for new Npz(file)");
        return image;
    }

    /** ImageIO decodes such TIFF files to wrong colours. */
    private static boolean isCielab(ImageReader reader) throws IOException {
        if (!reader.getFormatName().startsWith("tif")) return false;
        TIFFField colors = TIFFDirectory.createFromMetadata(reader.getImageMetadata(0))
                .getTIFFField(BaselineTIFFTagSet.TAG_PHOTOMETRIC_INTERPRETATION);
        return colors != null && colors.getAsInt(0) == BaselineTIFFTagSet.PHOTOMETRIC_INTERPRETATION_CIELAB;
    }

    /** Whether stored rows are columns of the upright image. */
    boolean transposed() {
        return orientation >= FIRST_TRANSPOSED;
    }

    /** The width and height of the upright image, for messages. */
    String size() {
        return size(new Dimension(image.getWidth(), image.getHeight()), orientation);
    }

    /** Where a stored pixel lies, row by row, in an upright image of this size. */
    int upright(int x, int y, int height, int width) {
        int column = transposed() ? y : x, row = transposed() ? x : y;
        boolean mirrored = orientation % 4 >= 2, upsideDown = (orientation - 1) % 4 >= 2;
        return (upsideDown ? height - 1 - row : row) * width + (mirrored ? width - 1 - column : column);
    }

    /** Red, green and blue of each pixel of a stored row, in [0, 1], on white where the image is transparent. */
    double[] row(int y) {
        ColorModel model = image.getColorModel();
        int space = model.getColorSpace().getType(), width = image.getWidth();
        boolean samples = model instanceof ComponentColorModel
                && !model.isAlphaPremultiplied()
                && (space == ColorSpace.TYPE_GRAY || space == ColorSpace.TYPE_RGB || space == ColorSpace.TYPE_CMYK);
        if (samples) return rowOfSamples(y, space);
        int[] pixels = image.getRGB(0, y, width, 1, null, 0, width);
        double[] colors = new double[3 * width];
        for (int x = 0; x < width; x++)
            for (int c = 0; c < 3; c++)
                colors[3 * x + c] = onWhite(((pixels[x] >> (16 - 8 * c)) & 255) / 255.0, (pixels[x] >>> 24) / 255.0);
        return colors;
    }

    /** The values in the file, since {@code getRGB} brightens gray and CMYK, and keeps only 8 bits. */
    private double[] rowOfSamples(int y, int space) {
        int width = image.getWidth(), bands = image.getRaster().getNumBands();
        int[] samples = image.getRaster().getPixels(0, y, width, 1, (int[]) null);
        double most = (1 << image.getColorModel().getComponentSize(0)) - 1;
        double[] colors = new double[3 * width];
        for (int x = 0; x < width; x++) {
            double alpha = image.getColorModel().hasAlpha() ? samples[(x + 1) * bands - 1] / most : 1;
            for (int c = 0; c < 3; c++) {
                double value = samples[x * bands + (space == ColorSpace.TYPE_GRAY ? 0 : c)] / most;
                if (space == ColorSpace.TYPE_CMYK) value = (1 - value) * (1 - samples[x * bands + 3] / most);
                colors[3 * x + c] = onWhite(value, alpha);
            }
        }
        return colors;
    }

    private static double onWhite(double value, double alpha) {
        return alpha * value + (1 - alpha);
    }
}
