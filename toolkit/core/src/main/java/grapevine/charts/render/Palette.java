package grapevine.charts.render;

import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.DataBufferByte;
import java.awt.image.DataBufferInt;
import java.awt.image.IndexColorModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Images of at most 256 colours. The edges of letters and lines have thousands of shades that nobody can tell apart;
 * without them, the images of a notebook take a third of the space.
 */
public final class Palette {

    private static final int MOST = 256;
    private static final int RGB = 0xffffff;
    private static final int CLOSE = 16; // of 441 from black to white

    private static final int AREA = 500; // pixels of a colour that stays as it is, such as that of a band
    private static final int MOST_AREAS = 8;

    private Palette() {}

    /** The same picture, each colour replaced by a frequent one close to it; it must be of TYPE_INT_RGB. */
    public static BufferedImage reduce(BufferedImage picture) {
        int width = picture.getWidth(), height = picture.getHeight();
        int[] pixels = ((DataBufferInt) picture.getRaster().getDataBuffer()).getData();
        Map<Integer, Integer> counts = new HashMap<>();
        for (int from = 0, to; from < pixels.length; from = to) {
            to = endOfRun(pixels, from);
            counts.merge(pixels[from] & RGB, to - from, Integer::sum);
        }
        List<Integer> colors = new ArrayList<>(counts.keySet());
        colors.sort(Comparator.<Integer>comparingInt(counts::get).reversed().thenComparing(Comparator.naturalOrder()));
        Map<Integer, Integer> places = new HashMap<>();
        int[] palette = {};
        for (int close = CLOSE; places.size() < colors.size(); close *= 2) palette = palette(colors, close, places);
        for (int color : colors) places.put(color, nearest(color, palette, palette.length)); // or gradients get stripes
        for (int color : colors.subList(0, Math.min(MOST_AREAS, colors.size()))) {
            if (counts.get(color) < AREA || palette[places.get(color)] == color) continue;
            palette = Arrays.copyOf(palette, palette.length + 1);
            palette[palette.length - 1] = color;
            places.put(color, palette.length - 1);
        }
        IndexColorModel model = new IndexColorModel(8, palette.length, palette, 0, false, -1, DataBuffer.TYPE_BYTE);
        BufferedImage reduced = new BufferedImage(width, height, BufferedImage.TYPE_BYTE_INDEXED, model);
        byte[] indices = ((DataBufferByte) reduced.getRaster().getDataBuffer()).getData();
        for (int from = 0, to; from < pixels.length; from = to) {
            to = endOfRun(pixels, from);
            Arrays.fill(indices, from, to, places.get(pixels[from] & RGB).byteValue());
        }
        return reduced;
    }

    /**
     * The first later pixel that has another colour. A loop over single pixels in {@link #reduce} would make Java optimise
     * that whole method, which takes longer than many pictures do.
     */
    private static int endOfRun(int[] pixels, int from) {
        int equal = Arrays.mismatch(pixels, from, pixels.length - 1, pixels, from + 1, pixels.length);
        return equal < 0 ? pixels.length : from + 1 + equal;
    }

    /** Gives each colour a place in a palette, that of a close one if there is one, until the palette is full. */
    private static int[] palette(List<Integer> colors, int close, Map<Integer, Integer> places) {
        places.clear();
        int[] palette = new int[MOST];
        int size = 0;
        for (int color : colors) {
            int nearest = nearest(color, palette, size);
            if (size == 0 || distance(color, palette[nearest]) >= close * close) {
                if (size == MOST - MOST_AREAS) break;
                nearest = size++;
                palette[nearest] = color;
            }
            places.put(color, nearest);
        }
        return Arrays.copyOf(palette, size);
    }

    /** The place of the nearest among the first colours of a palette. */
    private static int nearest(int color, int[] palette, int size) {
        int nearest = 0;
        for (int i = 1; i < size; i++) if (distance(color, palette[i]) < distance(color, palette[nearest])) nearest = i;
        return nearest;
    }

    /** The squared distance of two colours. */
    private static int distance(int one, int other) {
        int red = (one >> 16 & 255) - (other >> 16 & 255);
        int green = (one >> 8 & 255) - (other >> 8 & 255);
        int blue = (one & 255) - (other & 255);
        return red * red + green * green + blue * blue;
    }
}
