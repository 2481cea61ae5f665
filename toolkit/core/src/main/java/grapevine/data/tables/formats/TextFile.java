package grapevine.data.tables.formats;

import grapevine.base.files.TextDecoder;
import grapevine.base.tables.CellFile;
import grapevine.data.io.Archive;
import grapevine.data.tables.Advice;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.TextTable;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.input.BoundedInputStream;

/** An open text file of a table, gzip'ed or not. It is read once: as its first bytes, or as text. */
final class TextFile implements AutoCloseable {
    private static final int BUFFER = 1 << 16, HEAD = 4096;

    private final BoundedInputStream counted;
    private final Path file;
    private final long size;
    private boolean gzip;
    private TextDecoder decoder;

    TextFile(Path file) throws IOException {
        this.file = file;
        size = Files.size(file);
        counted = BoundedInputStream.builder()
                .setInputStream(Files.newInputStream(file))
                .get();
    }

    private InputStream unpacked() throws IOException {
        InputStream bytes = new BufferedInputStream(counted);
        gzip = CellFile.isGzip(bytes);
        return gzip ? Archive.gunzipTable(file, bytes) : bytes;
    }

    /** The first bytes after unpacking, one in each character. */
    String firstBytes() throws IOException {
        return new String(unpacked().readNBytes(HEAD), StandardCharsets.ISO_8859_1);
    }

    /** Whether it turned out to be gzip'ed. */
    boolean isGzip() {
        return gzip;
    }

    BufferedReader reader(TableInput input) throws IOException {
        return reader(
                input.name(), input.dialect(), input.advice(), input.selection().lenient());
    }

    /** Its text. The encoding of another file counts only if this one is not in Unicode. If lenient, no script is refused. */
    BufferedReader reader(String name, Dialect dialect, Advice advice, boolean lenient) throws IOException {
        Charset charset = dialect.charset() == null ? null : Charset.forName(dialect.charset());
        String remedy = TextDecoder.SAVE_AS_UTF_8 + advice.orCall("charset(name) with its encoding");
        decoder = new TextDecoder(
                unpacked(),
                name,
                dialect.hint() ? null : charset,
                charset == null && lenient ? TextDecoder.WESTERN : charset,
                remedy);
        return new BufferedReader(decoder, BUFFER);
    }

    /** Notes the encoding of a table that was read from it, if that was guessed. */
    void noteCharset(TextTable table, TableInput input) {
        table.guessedCharset = decoder.guessed();
        if (table.guessedCharset != null)
            input.guess("read as " + table.guessedCharset + ", since it is not UTF-8", "charset(name)");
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
