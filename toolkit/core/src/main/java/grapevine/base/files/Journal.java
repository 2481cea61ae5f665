package grapevine.base.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Lines that wait in {@code .NAME.journal} to be added to a file, which is too large to be rewritten for each. Every line
 * has a checksum, so one that a crash has cut off is left out. Writers hold the lock of the file.
 */
public record Journal(Path file) {
    private static final int DIGITS = 8; // of a checksum

    /** Adds a text without line breaks. */
    public void append(String line) throws IOException {
        if (FileAccess.isReadOnly(file)) throw new IOException("it is read-only");
        if (!Files.exists(path())) FileAccess.createLike(path(), file);
        try (OutputStream out = new FileOutputStream(path().toFile(), true)) {
            out.write(("\n" + checksum(line) + line).getBytes(UTF_8));
        }
    }

    /** The complete lines. */
    public List<String> lines() throws IOException {
        try {
            return new String(Files.readAllBytes(path()), UTF_8)
                    .lines()
                    .filter(line -> line.length() > DIGITS && line.startsWith(checksum(line.substring(DIGITS))))
                    .map(line -> line.substring(DIGITS))
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    public void delete() throws IOException {
        if (Files.exists(path())) HeldFiles.delete(path());
    }

    private Path path() {
        return file.resolveSibling("." + file.getFileName() + ".journal");
    }

    private static String checksum(String line) {
        CRC32 crc = new CRC32();
        crc.update(line.getBytes(UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
