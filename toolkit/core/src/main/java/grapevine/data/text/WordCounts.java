package grapevine.data.text;

import com.ibm.icu.text.BreakIterator;
import grapevine.data.io.Reading;
import java.nio.charset.StandardCharsets;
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
    private static final Pattern IN_DICTIONARY = Pattern.compile("[\\u0E00-\\u0EFF\\u1000-\\u109F\\u1780-\\u17FF]+");

    /** It has none for the Tai scripts, Balinese, Javanese and Yi, in which each written syllable counts as a word. */
    private static final Pattern SYLLABIC = Pattern.compile(
            "[\\u1950-\\u19DF\\u1A20-\\u1AAF\\u1B00-\\u1B7F\\uA000-\\uA48F\\uA980-\\uA9DF\\uAA80-\\uAADF]+");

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
            String text = texts.get(k).toLowerCase(Locale.ROOT);
            Matcher words = WORD.matcher(lenient ? text : spaced(text));
            while (words.find()) {
                int hash = MurmurHash3.hash32x86(words.group().getBytes(StandardCharsets.UTF_8));
                counts[k * WIDTH + Math.floorMod(hash, WIDTH)]++;
            }
        }
        return counts;
    }

    /** A text with spaces between the words of scripts that have none. */
    private static String spaced(String text) {
        int k = 0;
        while (k < text.length() && text.charAt(k) < FIRST_UNSPACED) k++;
        if (k == text.length()) return text;
        String words = IN_DICTIONARY
                .matcher(text)
                .replaceAll(run -> split(run.group(), BreakIterator.getWordInstance(Locale.ROOT)));
        return SYLLABIC.matcher(words)
                .replaceAll(run -> split(run.group(), BreakIterator.getCharacterInstance(Locale.ROOT)));
    }

    private static String split(String letters, BreakIterator breaks) {
        StringBuilder words = new StringBuilder(" ");
        breaks.setText(letters);
        for (int from = 0, to = breaks.next(); to != BreakIterator.DONE; from = to, to = breaks.next())
            words.append(letters, from, to).append(' ');
        return words.toString();
    }
}
