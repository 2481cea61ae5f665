package grapevine.data.internal.text;

import com.ibm.icu.text.BreakIterator;
import grapevine.data.internal.io.Reading;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.MurmurHash3;

/** The hashing trick: a word in lower case adds 1 to the feature that its MurmurHash3 selects. */
public final class WordCounts {
    /** The number of features. */
    public static final int WIDTH = 1024;

    /** Chinese and Japanese have no spaces, so each of their characters counts as a word. */
    private static final Pattern WORD = Pattern.compile("[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}]"
            + "|[\\p{L}\\p{M}\\p{N}&&[^\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}]]+");

    /** Thai, Lao, Burmese and Khmer have no spaces either, and ICU finds their words in its dictionaries. */
    private static final Pattern IN_DICTIONARY = Pattern.compile("[\\u0E00-\\u0EFF\\u1000-\\u109F\\u1780-\\u17FF]");

    /** It has none for the Tai scripts, Balinese, Javanese and Yi, in which each written syllable counts as a word. */
    private static final Pattern SYLLABIC = Pattern.compile(
            "[\\u1950-\\u19DF\\u1A20-\\u1AAF\\u1B00-\\u1B7F\\uA000-\\uA48F\\uA980-\\uA9DF\\uAA80-\\uAADF]");

    private static final char FIRST_UNSPACED = 0x0E00;

    private WordCounts() {}

    /** The features of all texts, one text after the other. */
    public static float[] of(List<String> texts) {
        return of(texts, false);
    }

    /**
     * The features of all texts, one text after the other.
     *
     * @param lenient whether letters without spaces between them are one word even in Thai, as a stored run may need
     */
    public static float[] of(List<String> texts, boolean lenient) {
        Reading.requireMemory(
                "counting words", texts.size(), WIDTH, Runtime.getRuntime().maxMemory() / 2);
        float[] counts = new float[texts.size() * WIDTH];
        for (int k = 0; k < texts.size(); k++) {
            Matcher letters = WORD.matcher(texts.get(k).toLowerCase(Locale.ROOT));
            while (letters.find())
                for (String word : lenient ? List.of(letters.group()) : words(letters.group())) {
                    int hash = MurmurHash3.hash32x86(word.getBytes(StandardCharsets.UTF_8));
                    counts[k * WIDTH + Math.floorMod(hash, WIDTH)]++;
                }
        }
        return counts;
    }

    /** The words in letters that have no space between them. */
    private static List<String> words(String letters) {
        int k = 0;
        while (k < letters.length() && letters.charAt(k) < FIRST_UNSPACED) k++;
        if (k == letters.length()) return List.of(letters);
        if (IN_DICTIONARY.matcher(letters).find()) return split(letters, BreakIterator.getWordInstance(Locale.ROOT));
        return SYLLABIC.matcher(letters).find()
                ? split(letters, BreakIterator.getCharacterInstance(Locale.ROOT))
                : List.of(letters);
    }

    private static List<String> split(String letters, BreakIterator breaks) {
        List<String> words = new ArrayList<>();
        breaks.setText(letters);
        for (int from = 0, to = breaks.next(); to != BreakIterator.DONE; from = to, to = breaks.next())
            words.add(letters.substring(from, to));
        return words;
    }
}
