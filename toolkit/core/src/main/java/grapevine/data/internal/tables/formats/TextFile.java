package grapevine.data.internal.tables.formats;

import grapevine.data.internal.io.Archive;
import grapevine.data.internal.tables.Dialect;
import grapevine.data.internal.tables.TextTable;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.BoundedInputStream;

/** An open text file, gzip'ed or not. Bytes that are invalid in its encoding fail instead of being replaced. */
final class TextFile implements AutoCloseable {
    private static final int BUFFER = 1 << 16, HEAD = 512;

    private final BoundedInputStream counted;
    private final Path file;
    private final long size;
    private boolean gzip;

    TextFile(Path file) throws IOException {
        this.file = file;
        size = Files.size(file);
        counted = BoundedInputStream.builder()
                .setInputStream(Files.newInputStream(file))
                .get();
    }

    /** Reads a table from a text in one encoding. */
    interface Decoding {
        TextTable read(Charset charset) throws IOException;
    }

    /** Reads UTF-8 or the user's encoding. A file that is not UTF-8 is read again as Windows-1252. */
    static TextTable decoded(TableInput input, Decoding decoding) throws IOException {
        Dialect dialect = input.dialect();
        boolean fixed = dialect.charset() != null && !dialect.hint();
        String other = Objects.requireNonNullElse(dialect.charset(), "windows-1252");
        try {
            try {
                return decoding.read(fixed ? Charset.forName(other) : StandardCharsets.UTF_8);
            } catch (CharacterCodingException e) {
                if (fixed) throw e;
                input.guess("read as " + other + ", since it is not UTF-8", "charset(name)");
                TextTable table = decoding.read(Charset.forName(other));
                table.guessedCharset = Charset.forName(other);
                return table;
            }
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(
                    input.name() + " needs text in " + (fixed ? "" : "UTF-8 or ") + other + ", got other bytes; "
                            + input.advice().orRewrite("call charset(name) with its encoding"),
                    e);
        }
    }

    private InputStream unpacked() throws IOException {
        InputStream bytes = new BufferedInputStream(counted);
        gzip = head(bytes).startsWith("\037\213");
        return gzip ? new BufferedInputStream(Archive.gunzipTable(file, bytes)) : bytes;
    }

    /** The first bytes after unpacking, one in each character. A file is read once: by this, or as text. */
    String firstBytes() throws IOException {
        return head(unpacked());
    }

    /** Whether it turned out to be gzip'ed. */
    boolean isGzip() {
        return gzip;
    }

    /** Up to so many characters, which tell the format; other bytes than those of Unicode stand for themselves. */
    String firstCharacters(int most) throws IOException {
        char[] head = new char[most];
        return new String(head, 0, IOUtils.read(reader(StandardCharsets.ISO_8859_1, CodingErrorAction.REPLACE), head));
    }

    /** Its text, in this encoding unless the first bytes show a Unicode one. */
    BufferedReader reader(Charset charset) throws IOException {
        return reader(charset, CodingErrorAction.REPORT);
    }

    private BufferedReader reader(Charset charset, CodingErrorAction invalid) throws IOException {
        InputStream bytes = unpacked();
        String head = head(bytes);
        BOMInputStream in = BOMInputStream.builder()
                .setInputStream(bytes)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_32BE,
                        ByteOrderMark.UTF_32LE)
                .get();
        Charset found = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : unmarked(head, charset);
        return new BufferedReader(new InputStreamReader(in, found.newDecoder().onMalformedInput(invalid)), BUFFER);
    }

    /** In UTF-16, every other byte of digits and separators is 0. */
    private static Charset unmarked(String head, Charset otherwise) {
        int[] zeros = new int[2];
        for (int i = 0; i < head.length(); i++) if (head.charAt(i) == 0) zeros[i % 2]++;
        if (Math.abs(zeros[0] - zeros[1]) <= head.length() / 4) return otherwise;
        return zeros[0] > zeros[1] ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }

    private static String head(InputStream in) throws IOException {
        in.mark(HEAD);
        byte[] head = in.readNBytes(HEAD);
        in.reset();
        return new String(head, StandardCharsets.ISO_8859_1);
    }

    /** The share of the file that has been read. */
    double share() {
        return Math.min(1, (double) counted.getCount() / (double) size);
    }

    @Override
    public void close() throws IOException {
        counted.close();
    }
}
