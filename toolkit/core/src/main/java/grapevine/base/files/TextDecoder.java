package grapevine.base.files;

import com.ibm.icu.text.CharsetDetector;
import com.ibm.icu.text.CharsetMatch;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Turns bytes into text, for all files that users write. ASCII passes as it is. At the first other byte, ICU tells
 * whether the bytes are Unicode; all others are Windows-1252, as Excel saves them. Invalid bytes are refused.
 *
 * <p>Read it through a buffer, since single bytes do not show their encoding.
 */
public final class TextDecoder extends Reader {
    /** What to do about a file whose reader takes no name of an encoding. */
    public static final String SAVE_AS_UTF_8 = "save it in UTF-8";

    /** The encoding in which Excel saves in the languages of Western Europe. */
    public static final Charset WESTERN = Charset.forName("windows-1252");

    private static final int BLOCK = 1 << 13, SAMPLE = 1 << 16; // bytes

    /** ICU's confidence, out of 100: that for UTF-16 after one stray zero, and the least for a language. */
    private static final int NO_EVIDENCE = 20, LIKELY = 30;

    /** Five different bytes beyond ASCII in a row, which no word in Windows-1252 has. */
    private static final Pattern FOREIGN_WORD = Pattern.compile("(?:([\\x81-\\x9F\\xA1-\\xFF])(?!\\1)){5}");

    private static final char INVALID = '\uFFFF'; // Unicode reserves it for such uses

    private final BufferedInputStream bytes;
    private final String name, remedy;
    private final Charset presumed;
    private Reader decoded; // null while all bytes are ASCII
    private Charset charset;
    private boolean guessed;
    private long line = 1;

    /** The refusal of bytes that are no text in the encoding of their file. */
    public static final class WrongEncoding extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private WrongEncoding(String message) {
            super(message);
        }
    }

    /**
     * Starts to read.
     *
     * @param name of the file, for errors
     * @param given the encoding, unless a byte order mark names another; null: it is detected
     * @param presumed the encoding of bytes that are not Unicode; null: Windows-1252
     * @param remedy the end of an error
     */
    public TextDecoder(InputStream content, String name, Charset given, Charset presumed, String remedy)
            throws IOException {
        BOMInputStream marked = BOMInputStream.builder()
                .setInputStream(content)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_32BE,
                        ByteOrderMark.UTF_32LE)
                .get();
        bytes = new BufferedInputStream(marked, 2 * SAMPLE);
        this.name = name;
        this.presumed = presumed;
        this.remedy = remedy;
        if (marked.hasBOM()) decodeAs(Charset.forName(marked.getBOMCharsetName()));
        else if (given != null) decodeAs(given);
    }

    /** The text of a stream, whose errors name this file. */
    public static BufferedReader reader(InputStream content, String name) throws IOException {
        return new BufferedReader(new TextDecoder(content, name, null, null, SAVE_AS_UTF_8));
    }

    /** The text of the bytes of a file with this name. */
    public static String text(byte[] content, String name) throws IOException {
        return IOUtils.toString(reader(new ByteArrayInputStream(content), name));
    }

    /** The text of a file. */
    public static String text(Path file) throws IOException {
        return text(Files.readAllBytes(file), file.toString());
    }

    /** The encoding of the text so far if it is not Unicode and was not given; otherwise null. */
    public Charset guessed() {
        return guessed ? charset : null;
    }

    @Override
    public int read(char[] to, int at, int length) throws IOException {
        int count = decoded == null ? readAscii(to, at, length) : decoded.read(to, at, length);
        for (int i = at; i < at + count; i++) {
            if (to[i] == '\n') line++;
            if (to[i] == INVALID)
                throw new WrongEncoding(name + " line " + line + " needs text in " + (guessed ? "UTF-8 or " : "")
                        + charset + ", got other bytes; " + remedy);
        }
        return count;
    }

    private int readAscii(char[] to, int at, int length) throws IOException {
        bytes.mark(SAMPLE);
        byte[] block = bytes.readNBytes(Math.min(length, BLOCK));
        for (int i = 0; i < block.length; i++) {
            to[at + i] = (char) block[i];
            if (block[i] > 0) continue;
            bytes.reset();
            decodeAs(detected(bytes.readNBytes(SAMPLE)));
            bytes.reset();
            return decoded.read(to, at, length);
        }
        return block.length == 0 && length > 0 ? -1 : block.length;
    }

    /** ICU checks whether bytes are Unicode, but only guesses other encodings from languages, which tables lack. */
    private Charset detected(byte[] sample) {
        CharsetMatch[] matches = new CharsetDetector().setText(sample).detectAll();
        for (CharsetMatch match : matches)
            if (match.getName().startsWith("UTF") && match.getConfidence() > NO_EVIDENCE)
                return Charset.forName(match.getName());
        guessed = true;
        if (presumed != null) return presumed;
        boolean western = Arrays.stream(matches)
                .anyMatch(
                        match -> match.getName().matches("ISO-8859-1|windows-1252") && match.getConfidence() >= LIKELY);
        if (western
                || !FOREIGN_WORD
                        .matcher(new String(sample, StandardCharsets.ISO_8859_1))
                        .find()) return WESTERN;
        boolean named = matches.length > 0 && matches[0].getConfidence() >= LIKELY;
        throw new WrongEncoding(name + " needs text in UTF-8 or " + WESTERN + ", got what looks like "
                + (named ? matches[0].getName() : "another script") + "; " + remedy);
    }

    private void decodeAs(Charset found) {
        charset = found;
        decoded = new InputStreamReader(
                bytes,
                found.newDecoder()
                        .replaceWith(String.valueOf(INVALID))
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE));
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
