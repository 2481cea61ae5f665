package grapevine.data.formats;

import java.io.IOException;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads an array of labels with several axes per example as masks. */
final class NpzMasks {
    private static final int LISTED = 6; // values

    private NpzMasks() {}

    /**
     * 0 or 1 for each pixel.
     *
     * @param row the shape of one example's labels
     * @param image the shape of its features
     */
    static byte[] read(NpyReader array, List<Integer> row, List<Integer> image) throws IOException {
        boolean images = image.size() == 3;
        if (!images || !row.equals(image.subList(1, 3)))
            throw array.error(
                    "a label or a row of labels per example" + (images ? ", or a mask of " + image.subList(1, 3) : ""),
                    "the shape " + array.shape() + "; save one-hot labels as y.argmax(axis), and numbers to predict as"
                            + " y.reshape(len(y), -1) for target(Target.NUMBER)");
        float[] values = array.floats();
        byte[] masks = new byte[values.length];
        float object = 0;
        for (int p = 0; p < values.length; p++) {
            if (values[p] == 0) continue;
            if (object == 0) object = values[p];
            if (values[p] != object || (object != 1 && object != 255)) throw otherValues(array, values);
            masks[p] = 1;
        }
        return masks;
    }

    private static IllegalArgumentException otherValues(NpyReader array, float[] values) {
        SortedSet<Float> found = new TreeSet<>();
        float largest = 0;
        boolean whole = true;
        for (float value : values) {
            if (found.size() <= LISTED) found.add(value);
            largest = Math.max(largest, value);
            whole &= value == Math.rint(value);
        }
        boolean many = found.size() > LISTED;
        String listed = found.stream().limit(LISTED).map(NpzMasks::text).collect(Collectors.joining(", "));
        return array.error(
                "masks of 0 and 1, or of 0 and 255",
                "the values " + listed + (many ? " and more" : "") + "; "
                        + (whole && !(many && largest == 255)
                                ? "masks with several classes are not supported, so save y > 0 for all objects, or y == "
                                        + text(largest) + " for one class"
                                : "save masks with soft edges as y > " + text(largest / 2)
                                        + ", and numbers to predict as y.reshape(len(y), -1) for target(Target.NUMBER)"));
    }

    private static String text(float value) {
        return value == Math.rint(value) ? Long.toString((long) value) : Float.toString(value);
    }
}
