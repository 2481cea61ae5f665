package grapevine.lab.tensorboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Makes the start of a folder's name from labels. TensorBoard shows that name as the legend of a run's curves. */
final class FolderNames {
    private static final int LONGEST = 80; // characters, since Windows allows a path 260
    private static final int MOST_BYTES = 180; // since Linux allows a name 255
    private static final Pattern RESERVED = Pattern.compile("[<>:\"/\\\\|?*]");
    private static final int TO_FULL_WIDTH = 0xFEE0; // from a character of ASCII to one that looks like it

    private FolderNames() {}

    /** A label, and those from which it has to be told apart. */
    record Word(String label, List<String> others) {}

    /** A name that every system allows: not too long, not hidden, and no device of Windows. */
    static String of(List<Word> words) {
        List<int[]> labels = words.stream().map(word -> portable(word.label)).toList();
        for (int share = LONGEST; ; share--) {
            List<String> parts = new ArrayList<>();
            for (int k = 0; k < words.size(); k++) parts.add(shortened(labels.get(k), words.get(k).others, share));
            String name =
                    String.join(",", parts).replaceFirst("(?i)^(?=[.-]|(con|prn|aux|nul|(com|lpt)[\\d¹²³])\\.)", "_");
            if (name.length() <= LONGEST && name.getBytes(UTF_8).length <= MOST_BYTES) return name;
            if (share == 1) return shortened(name.codePoints().toArray(), List.of(), LONGEST / 2);
        }
    }

    /** Keeps the letters and signs of all scripts. */
    private static int[] portable(String label) {
        String visible = Normalizer.normalize(label, Normalizer.Form.NFC)
                .replaceAll(" *([=,]) *", "$1")
                .replaceAll("[_\\p{Z}\\p{C}]+", "_");
        return RESERVED.matcher(visible)
                .replaceAll(sign -> Character.toString(sign.group().charAt(0) + TO_FULL_WIDTH))
                .codePoints()
                .toArray();
    }

    /** Keeps what is nearest to the places where a label parts from each of the others, and to its ends. */
    private static String shortened(int[] label, List<String> others, int length) {
        if (label.length <= length) return new String(label, 0, label.length);
        int[] partings = others.stream()
                .mapToInt(other -> Arrays.mismatch(label, portable(other)))
                .filter(place -> place >= 0)
                .distinct()
                .toArray();
        int[] distance = new int[label.length];
        Arrays.setAll(distance, k -> IntStream.concat(
                        IntStream.of(partings).map(place -> Math.abs(place - k)), IntStream.of(k + 1, label.length - k))
                .min()
                .orElseThrow());
        int[] kept = IntStream.range(0, label.length)
                .boxed()
                .sorted(Comparator.comparingInt(k -> distance[k]))
                .limit(length)
                .mapToInt(k -> k)
                .sorted()
                .toArray();
        StringBuilder text = new StringBuilder();
        int next = 0;
        for (int k : kept) {
            text.append(k > next ? "…" : "").appendCodePoint(label[k]);
            next = k + 1;
        }
        return text.append(next < label.length ? "…" : "").toString();
    }
}
