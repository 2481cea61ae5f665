package grapevine.data.images;

import static grapevine.base.Records.require;

import java.awt.image.BufferedImage;
import java.awt.image.ColorModel;
import java.awt.image.DataBufferByte;
import java.awt.image.IndexColorModel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Reads the mask files of one data set. The background is black or transparent. The object is white, perhaps with soft
 * edges, or has the value 1 or one other colour in all files.
 */
public final class MaskReader {
    private static final int GRAY = 0x010101, WHITE = 255 * GRAY;
    private static final int FEW = 4; // colours, which are then classes and no soft edges
    private static final int JPEG_NOISE = 48; // of 255

    private final ImageEncoding encoding;
    private final boolean lenient;
    private int object; // the colour of earlier objects, white for 1; 0 before the first
    private Path first; // the file that had it
    private int vanished;

    /**
     * For masks of this size, in pixels.
     *
     * @param lenient whether an object that is too small vanishes instead of keeping a pixel, as a stored run may need
     */
    public MaskReader(int height, int width, boolean lenient) {
        encoding = new ImageEncoding(1, height, width);
        this.lenient = lenient;
    }

    /** 1 for each pixel that the object covers at least half, and 0 for the others. */
    public byte[] read(Path mask, Path image) {
        ImageFile file = ImageFile.read(mask);
        int width = file.image().getWidth(), height = file.image().getHeight();
        int[] colours = colours(file.image());
        IntPredicate inside = inside(mask, colours, width);
        BufferedImage binary = new BufferedImage(width, height, BufferedImage.TYPE_BYTE_GRAY);
        byte[] marked = ((DataBufferByte) binary.getRaster().getDataBuffer()).getData();
        for (int p = 0; p < colours.length; p++) if (inside.test(colours[p])) marked[p] = (byte) 255;
        String size = ImageFile.size(image);
        require(
                size.equals(file.size()),
                mask + " needs the size of its image, " + size + ", got " + file.size() + "; save it at that size");
        float[] shares = encoding.encode(new ImageFile(binary, file.orientation()));
        byte[] pixels = new byte[shares.length];
        int most = 0;
        for (int p = 0; p < pixels.length; p++) {
            pixels[p] = (byte) (shares[p] >= 0.5f - 1e-6f ? 1 : 0);
            if (shares[p] > shares[most]) most = p;
        }
        if (pixels[most] == 1 || shares[most] == 0) return pixels;
        vanished++;
        if (!lenient) pixels[most] = 1;
        return pixels;
    }

    /** How many masks had an object that is too small for this size. */
    public int vanished() {
        return vanished;
    }

    /** The stored values as 0xRRGGBB, since {@code getRGB} brightens gray. */
    private static int[] colours(BufferedImage image) {
        ColorModel model = image.getColorModel();
        int width = image.getWidth(), bands = image.getRaster().getNumBands();
        int[] colours = new int[width * image.getHeight()];
        for (int y = 0; y < image.getHeight(); y++) {
            int[] samples = image.getRaster().getPixels(0, y, width, 1, (int[]) null);
            for (int x = 0; x < width; x++) {
                int at = x * bands, colour;
                if (model instanceof IndexColorModel palette) colour = indexed(palette, samples[at]);
                else if (model.hasAlpha() && samples[at + bands - 1] < 1 << (model.getComponentSize(0) - 1)) colour = 0;
                else if (model.getNumColorComponents() == 1) colour = level(samples[at]) * GRAY;
                else colour = level(samples[at]) << 16 | level(samples[at + 1]) << 8 | level(samples[at + 2]);
                colours[y * width + x] = colour;
            }
        }
        return colours;
    }

    /** Files of 16 bits hold small class numbers as they are, and white as 65,535. */
    private static int level(int sample) {
        return sample > 255 ? sample >> 8 : sample;
    }

    /** In a palette without colours, the index is the value. */
    private static int indexed(IndexColorModel palette, int index) {
        if (palette.getAlpha(index) < 128) return 0;
        int colour = palette.getRGB(index) & WHITE;
        return colour == 0 && (palette.getRGB(0) & WHITE) == 0 ? index * GRAY : colour;
    }

    private IntPredicate inside(Path mask, int[] colours, int width) {
        boolean jpeg = mask.toString().matches("(?is).*\\.(jpe?g|jfif)");
        SortedSet<Integer> found = new TreeSet<>();
        for (int p = 0; p < colours.length && found.size() <= FEW; p++)
            if (p == 0 || colours[p] != colours[p - 1]) found.add(colours[p]);
        boolean soft = jpeg || (found.size() > FEW && Arrays.stream(colours).anyMatch(colour -> colour == WHITE));
        if (soft) found = areas(colours, width, jpeg ? JPEG_NOISE : 0);
        found.remove(0);
        if (found.size() > 1) throw severalClasses(mask + " has", found);
        if (found.isEmpty()) return colour -> false;
        int own = found.first() == GRAY ? WHITE : found.first();
        if (object != 0 && own != object)
            throw severalClasses(first + " and " + mask + " have", new TreeSet<>(Set.of(object, own)));
        if (object == 0) first = mask;
        object = own;
        return soft ? colour -> distance(colour, own) < distance(colour, 0) : colour -> colour != 0;
    }

    /** White if it occurs, and the colours that fill 3 x 3 pixels, which a soft edge does not. */
    private static SortedSet<Integer> areas(int[] colours, int width, int noise) {
        SortedSet<Integer> areas = new TreeSet<>();
        boolean white = false;
        for (int p = 0; p < colours.length && areas.size() <= FEW; p++) {
            int colour = colours[p];
            if (distance(colour, WHITE) <= noise) white = true;
            else if (distance(colour, 0) > noise
                    && fills(colours, width, p, noise / 6)
                    && areas.stream().allMatch(area -> distance(area, colour) > noise)) areas.add(colour);
        }
        if (white) areas.add(WHITE);
        return areas;
    }

    private static boolean fills(int[] colours, int width, int corner, int noise) {
        if (corner % width + 2 >= width || corner + 2 * width >= colours.length) return false;
        for (int k = 1; k < 9; k++)
            if (distance(colours[corner + k / 3 * width + k % 3], colours[corner]) > noise) return false;
        return true;
    }

    /** The largest difference in red, green or blue. */
    private static int distance(int one, int other) {
        int largest = 0;
        for (int shift = 0; shift <= 16; shift += 8)
            largest = Math.max(largest, Math.abs(((one >> shift) & 255) - ((other >> shift) & 255)));
        return largest;
    }

    private static IllegalArgumentException severalClasses(String files, SortedSet<Integer> colours) {
        String values = colours.stream()
                .map(colour -> colour % GRAY == 0
                        ? Integer.toString(colour / GRAY)
                        : String.format(Locale.ROOT, "#%06x", colour))
                .collect(Collectors.joining(", "));
        return new IllegalArgumentException("masks(folder) needs masks of one class on black, got several: " + files
                + " the values " + values + "; save each mask with 0 for the background and 255 for the object");
    }
}
