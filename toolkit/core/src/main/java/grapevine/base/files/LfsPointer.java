package grapevine.base.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Recognises the few lines of text that a clone without Git LFS has instead of a large file. */
public final class LfsPointer {
    /** The pattern of its first bytes, and what errors say about it. */
    public static final String START = "version https://git-lfs\\S+\\r?\\noid ",
            NAME = "a pointer of Git LFS instead of the file",
            REMEDY = "run git lfs pull",
            DESCRIPTION = NAME + "; " + REMEDY;

    private static final Pattern PATTERN = Pattern.compile(START);
    private static final int MAX_BYTES = 1024;

    private LfsPointer() {}

    /** Whether these are the bytes of one. */
    public static boolean is(byte[] bytes) {
        return bytes.length <= MAX_BYTES
                && PATTERN.matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                        .lookingAt();
    }

    /** Whether this file is one. */
    public static boolean is(Path file) throws IOException {
        return Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES && is(Files.readAllBytes(file));
    }

    /** Throws an {@link IllegalArgumentException} if this file is one. */
    public static void refuse(Path file) throws IOException {
        if (is(file))
            throw new IllegalArgumentException(file.getFileName() + " needs to hold data, got " + DESCRIPTION);
    }
}
