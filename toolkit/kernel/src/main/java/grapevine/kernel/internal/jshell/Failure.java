package grapevine.kernel.internal.jshell;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Why a cell ended early, ready to be shown.
 *
 * @param name the kind: a simple class name, {@code CompileError} or {@code Interrupted}
 * @param message one sentence
 * @param lines what the user reads, with bold words as in a terminal
 */
public record Failure(String name, String message, List<String> lines) {

    private static final String BOLD = "\u001B[1m";
    private static final String RESET = "\u001B[0m";

    private static final String COLOURS = "(?:\u001B\\[[\\d;]*m)*+";

    /** The beginning of a line of more than 90 characters, up to a space. */
    private static final Pattern TOO_LONG =
            Pattern.compile("(?=(?:" + COLOURS + ".){91})((?:" + COLOURS + ".){1,90}) ");

    public Failure {
        lines = List.copyOf(lines);
    }

    /** The text without colours. */
    public String plain() {
        return String.join("\n", lines).replaceAll(COLOURS, "");
    }

    /** The lines, wrapped because a notebook would break words; lines of code, which begin with blanks, are kept. */
    public List<String> wrapped() {
        return lines.stream().map(Failure::wrap).toList();
    }

    /** A message may have several lines itself. */
    private static String wrap(String text) {
        return Stream.of(text.split("\n", -1))
                .map(line ->
                        line.startsWith("    ") ? line : TOO_LONG.matcher(line).replaceAll("$1\n"))
                .collect(Collectors.joining("\n"));
    }

    /** Bold instead of red: on the red background of errors, red letters are hard to read in the dark theme. */
    public static String bold(String text) {
        return BOLD + text + RESET;
    }
}
