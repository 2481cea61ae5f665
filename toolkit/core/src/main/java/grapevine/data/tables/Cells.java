package grapevine.data.tables;

import grapevine.base.Quoted;
import grapevine.base.files.FileLabels;
import grapevine.base.tables.CellText;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The text of a cell: how it is cleaned, compared and quoted in messages. */
public final class Cells {
    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");
    private static final int MAX_LISTED = 20;
    private static final int MAX_LIST_LENGTH = 400;

    private Cells() {}

    /** Without surrounding spaces of any kind. */
    public static String strip(String text) {
        return CellText.strip(text);
    }

    /** With each accented letter as one character. */
    public static String composed(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC);
    }

    /** What the spellings of a word share: no letter case, no final full stop, plain spaces and punctuation. */
    public static String key(String text) {
        String plain = Normalizer.normalize(strip(text), Normalizer.Form.NFKC)
                .replace('‘', '\'')
                .replace('’', '\'')
                .replace('“', '"')
                .replace('”', '"')
                .replace('–', '-');
        String key = SPACES.matcher(plain).replaceAll(" ").toLowerCase(Locale.ROOT);
        return key.length() > 1 && key.endsWith(".") ? key.substring(0, key.length() - 1) : key;
    }

    /** What the spellings of a column's name share. NumPy's savetxt puts "# " before the first. */
    public static String nameKey(String name) {
        return key(name.startsWith("# ") ? name.substring(2) : name);
    }

    /** The position of a name: as it is written, or else in its only other spelling; -1 if there is none. */
    public static int find(List<String> names, String name) {
        if (name == null) return -1;
        int exact = names.indexOf(name);
        if (exact >= 0) return exact;
        String key = nameKey(name);
        int[] alike = IntStream.range(0, names.size())
                .filter(i -> nameKey(names.get(i)).equals(key))
                .toArray();
        return alike.length == 1 ? alike[0] : -1;
    }

    /** A call to paste, such as {@code words("grade")}. */
    public static String call(String method, String... arguments) {
        return method + Stream.of(arguments).map(Cells::literal).collect(Collectors.joining(", ", "(", ")"));
    }

    /** A text as Java writes it. */
    static String literal(String text) {
        return FileLabels.literal(Quoted.of(text));
    }

    /** A cell on one line of a message. */
    public static String shown(String text) {
        return text.isEmpty() ? "none" : SPACES.matcher(Quoted.of(text)).replaceAll(" ");
    }

    /** The first few, with commas. */
    public static String listed(List<String> texts) {
        StringJoiner list = new StringJoiner(", ");
        int listed = 0;
        while (listed < Math.min(texts.size(), MAX_LISTED) && list.length() < MAX_LIST_LENGTH) {
            list.add(shown(texts.get(listed++)));
        }
        return list + (listed < texts.size() ? " and " + (texts.size() - listed) + " more" : "");
    }

    /** Such as {@code 1 line} or {@code 2 lines}. */
    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
