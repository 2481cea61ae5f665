package grapevine.lab.formats;

import grapevine.base.files.TextDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The list {@code verified.txt} in a folder of shipped results. It names the files whose results of earlier revisions
 * still hold, and so need no note. A line counts for one revision, and only for the results that the file had then.
 */
public final class VerifiedResults {
    public static final String LIST = "verified.txt";
    private static final int DIGITS = 12;

    private VerifiedResults() {}

    /**
     * The line for a file: the current revision, a hash and its name.
     *
     * @param results a text that identifies its results of earlier revisions; blanks and line breaks do not count
     */
    public static String line(Path file, String results) {
        String hash = DigestUtils.sha256Hex(results.replaceAll("\\s", ""));
        return Corrections.REVISION + " " + hash.substring(0, DIGITS) + " " + file.getFileName();
    }

    /** Whether the list beside a file has its {@link #line}. */
    public static boolean lists(Path file, String results) {
        Path list = file.resolveSibling(LIST);
        if (!Files.isRegularFile(list)) return false;
        try {
            return TextDecoder.text(list).lines().map(String::strip).anyMatch(line(file, results)::equals);
        } catch (IOException e) {
            throw new UncheckedIOException("saved results need a list that can be read, got " + list + ": " + e, e);
        }
    }
}
