package grapevine.kernel.internal.advice;

import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises a path that was pasted into a string with its backslashes, which Java takes for escapes. */
public final class WindowsPath {
    private static final String NAME = "[\\p{L}\\d_][\\p{L}\\d_ .()-]*";

    /** With a drive, with a server, or with a folder and the ending of a file; a regular expression has none of these. */
    private static final Pattern LITERAL =
            Pattern.compile("\"(?:[A-Za-z]:\\\\[^\"\n]*|\\\\\\\\[\\w.-]{2,}\\\\[^\"\n]*|(?:\\.\\.?|" + NAME
                    + ")(?:\\\\(?:\\.\\.|" + NAME + "))+\\.\\p{Alpha}\\w*)\"");

    private WindowsPath() {}

    /** How to write the path that holds an illegal escape at this offset; empty if the string there is no path. */
    public static Optional<String> advice(String code, long offset) {
        return LITERAL.matcher(code)
                .results()
                .filter(found -> found.start() <= offset && offset < found.end())
                .findFirst()
                .map(found -> "a backslash in a string begins an escape, so write the path with /, also on Windows: "
                        + found.group().replaceAll("(?<!^\")\\\\+|\\\\", "/"));
    }
}
