package grapevine.kernel;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads scripts as editors save them: in UTF-8 or UTF-16, with or without a byte order mark, with any line ends. */
final class ScriptText {
    private ScriptText() {}

    /** A script in another encoding. Which one cannot be told from its bytes, and a guess would change its strings. */
    static final class WrongEncoding extends IOException {
        private static final long serialVersionUID = 1;

        private WrongEncoding(String name, long line) {
            super("a script in UTF-8 or UTF-16, got " + name + ", whose line " + line
                    + " is in another encoding, such as Windows-1252; save it as UTF-8");
        }

        /** The error of the command that reads it. */
        String of(String command) {
            return command + " needs " + getMessage();
        }
    }

    static String read(Path file) throws IOException {
        return decode(file.toString(), Files.readAllBytes(file));
    }

    /** The text, whose lines end with {@code \n}. */
    static String decode(String name, byte[] bytes) throws WrongEncoding {
        CharBuffer letters = CharBuffer.allocate(bytes.length);
        boolean failed = charset(bytes)
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes), letters, true)
                .isError();
        String text = letters.flip().toString().replaceFirst("^\uFEFF", "").replaceAll("\r\n?", "\n");
        if (failed)
            throw new WrongEncoding(
                    name, text.chars().filter(letter -> letter == '\n').count() + 1);
        return text;
    }

    /** Without a mark, a script begins with a letter of ASCII, which UTF-16 and UTF-32 fill up with zeros. */
    private static Charset charset(byte[] bytes) {
        if (bytes.length < 2) return UTF_8;
        if (bytes.length >= 4 && bytes[0] == 0 && bytes[1] == 0) return Charset.forName("UTF-32BE");
        if (bytes.length >= 4 && bytes[2] == 0 && bytes[3] == 0) return Charset.forName("UTF-32LE");
        int mark = ByteBuffer.wrap(bytes).getChar();
        if (mark == 0xFEFF || bytes[0] == 0) return UTF_16BE;
        return mark == 0xFFFE || bytes[1] == 0 ? UTF_16LE : UTF_8;
    }
}
