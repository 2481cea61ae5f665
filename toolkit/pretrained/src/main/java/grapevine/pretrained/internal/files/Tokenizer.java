package grapevine.pretrained.internal.files;

import ai.djl.engine.EngineException;
import ai.djl.huggingface.tokenizers.Encoding;
import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import ai.djl.huggingface.tokenizers.jni.CharSpan;
import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.core.Engines;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The tokenizer in a model's tokenizer.json, with the settings in its tokenizer_config.json. It never pads. */
public final class Tokenizer implements AutoCloseable {
    private final String model;
    private final int maxTokens;
    private final boolean cutsLeft, cleansUp;
    private final HuggingFaceTokenizer tokenizer;

    /**
     * Keeps {@code maxTokens} of a text, or all if that is 0.
     *
     * @param withSettings whether tokenizer_config.json counts
     */
    Tokenizer(ModelFolder folder, int maxTokens, boolean withSettings) {
        model = folder.name();
        this.maxTokens = maxTokens;
        requireLibrary(System.getProperty("os.name"), System.getProperty("os.arch"));
        Path libraries = Engines.cache(); // this also turns off DJL's downloads and telemetry
        Json file = TokenizerFile.read(folder);
        TokenizerSettings settings = withSettings ? new TokenizerSettings(folder, file) : null;
        if (withSettings) settings.apply();
        cutsLeft = withSettings && settings.cutsLeft();
        cleansUp = withSettings && settings.cleansUp();
        byte[] json = TokenizerFile.checked(file).getBytes(StandardCharsets.UTF_8);
        try (InputStream in = new ByteArrayInputStream(json)) {
            tokenizer = HuggingFaceTokenizer.newInstance(in, Map.of("padding", "false", "truncation", "false"));
        } catch (EngineException | LinkageError e) {
            throw new IllegalStateException(
                    "a tokenizer needs its native library in " + libraries + ", got none that can be loaded", e);
        } catch (IOException | RuntimeException e) {
            throw damaged(e);
        }
    }

    static void requireLibrary(String system, String processor) {
        boolean arm = processor.equals("aarch64"), intel = processor.equals("amd64") || processor.equals("x86_64");
        String name = system.toLowerCase(Locale.ROOT);
        if (name.startsWith("linux") ? arm || intel : name.startsWith("mac") ? arm : name.startsWith("win") && intel)
            return;
        throw new IllegalStateException("pretrained models for texts need Linux, Windows on x86-64 or a Mac with Apple"
                + " silicon, got " + system + " on " + processor + ", for which DJL has no tokenizer; use the word"
                + " counts of data(source), or another machine");
    }

    private IllegalArgumentException damaged(Exception e) {
        return new IllegalArgumentException(
                model + " needs an intact " + ModelFolder.TOKENIZER + ", got "
                        + Quoted.of(String.valueOf(e.getMessage())).replaceAll("\\R", " "),
                e);
    }

    /**
     * The numbers of the tokens of a text.
     *
     * @param special whether the model's marks, such as [CLS] and [SEP], are added
     */
    public long[] encode(String text, boolean special) {
        return cut(encoding(text, special));
    }

    /** The tokens of a text, all of which a model with a vocabulary of this size knows. */
    public long[] encode(String text, boolean special, int vocabulary) {
        long[] tokens = encode(text, special);
        long largest = Arrays.stream(tokens).max().orElse(0);
        Records.require(
                largest < vocabulary,
                "a language model needs a tokenizer.json for its " + vocabulary + " tokens, got one with the token "
                        + largest);
        return tokens;
    }

    /**
     * A token, and the characters of the word that it is part of.
     *
     * @param end exclusive
     */
    public record Token(long id, int start, int end) {}

    /** All tokens of a text with their places, without the model's marks. */
    public List<Token> tokens(String text) {
        Encoding encoding = encoding(text, false);
        long[] ids = encoding.getIds(), words = encoding.getWordIds();
        CharSpan[] spans = encoding.getCharTokenSpans(); // they count code points
        int[] places = IntStream.rangeClosed(0, text.length())
                .filter(k ->
                        k == 0 || k == text.length() || !Character.isSurrogatePair(text.charAt(k - 1), text.charAt(k)))
                .toArray();
        List<Token> tokens = new ArrayList<>();
        for (int first = 0, last = 0; first < ids.length; first = ++last) {
            while (last + 1 < ids.length && words[last + 1] == words[first]) last++;
            for (int k = first; k <= last; k++)
                tokens.add(new Token(ids[k], places[spans[first].getStart()], places[spans[last].getEnd()]));
        }
        return tokens;
    }

    /** The library would take a text with half a surrogate pair for damaged as a whole. */
    private Encoding encoding(String text, boolean special) {
        try {
            return tokenizer.encode(
                    new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8), special, false);
        } catch (RuntimeException e) {
            throw damaged(e);
        }
    }

    /** Drops the end or the beginning of a long text, but not the marks around it. */
    private long[] cut(Encoding encoding) {
        long[] ids = encoding.getIds();
        if (maxTokens == 0 || ids.length <= maxTokens) return ids;
        long marks = LongStream.of(encoding.getSpecialTokenMask()).sum(), first = cutsLeft ? ids.length - maxTokens : 0;
        return window(encoding, first, first + maxTokens - marks);
    }

    /** All tokens of a text, in the fewest windows of equal length that fit. Each has the model's marks around it. */
    public List<long[]> windows(String text) {
        Encoding encoding = encoding(text, true);
        if (encoding.getIds().length <= maxTokens) return List.of(encoding.getIds());
        long marks = LongStream.of(encoding.getSpecialTokenMask()).sum(), words = encoding.getIds().length - marks;
        long room = Math.max(1, maxTokens - marks), count = Math.max(1, (words + room - 1) / room);
        return LongStream.range(0, count)
                .mapToObj(k -> window(encoding, k * words / count, (k + 1) * words / count))
                .toList();
    }

    /** The marks, and the other tokens from one position among themselves up to another. */
    private static long[] window(Encoding encoding, long from, long to) {
        long[] ids = encoding.getIds(), marks = encoding.getSpecialTokenMask();
        LongStream.Builder kept = LongStream.builder();
        for (int k = 0, word = 0; k < ids.length; k++) {
            if (marks[k] == 1 || (word >= from && word < to)) kept.add(ids[k]);
            if (marks[k] != 1) word++;
        }
        return kept.build().toArray();
    }

    /** The text of some tokens, without the special ones. */
    public String decode(long... tokens) {
        try {
            String text = tokenizer.decode(tokens, true);
            return cleansUp ? text.replaceAll(" (') | ([.?!,]|n't|'(?:m|s|ve|re))", "$1$2") : text;
        } catch (RuntimeException e) {
            throw damaged(e);
        }
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
