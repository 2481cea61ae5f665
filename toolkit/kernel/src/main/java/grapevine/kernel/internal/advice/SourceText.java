package grapevine.kernel.internal.advice;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Code that does not parse, read by its quotes and brackets.
 *
 * @param mask the code with blanks for comments and only quotes for strings; a Python comment keeps its {@code #}
 */
public record SourceText(String code, String mask) {
    private static final Pattern OPAQUE = Pattern.compile(
            "//[^\n]*+|/\\*.*?\\*/|(?<![\\w$])#[^\n]*+|\"\"\".*?\"\"\"|\"(?:[^\"\\\\\n]++|\\\\.)*+\"?|'(?:[^'\\\\\n]++|\\\\.)*+'",
            Pattern.DOTALL);

    public SourceText(String code) {
        this(code, OPAQUE.matcher(code).replaceAll(found -> masked(found.group())));
    }

    private static String masked(String text) {
        return switch (text.charAt(0)) {
            case '/' -> " ".repeat(text.length());
            case '#' -> "#" + " ".repeat(text.length() - 1);
            default -> text.substring(0, 1).repeat(text.length());
        };
    }

    /** The matches outside strings and comments; {@code ^} and {@code $} are the ends of a line. */
    Stream<MatchResult> find(String pattern) {
        return Pattern.compile(pattern, Pattern.MULTILINE).matcher(mask).results();
    }

    boolean has(String pattern) {
        return find(pattern).findAny().isPresent();
    }

    String group(MatchResult match, int group) {
        return code.substring(match.start(group), match.end(group)).strip();
    }

    /** Whether all strings and brackets are closed. Otherwise the mask cannot be trusted. */
    boolean isBalanced() {
        return IntStream.range(0, mask.length()).map(this::nesting).sum() == 0 && hasClosedStrings();
    }

    boolean hasClosedStrings() {
        return find("\"+").allMatch(string -> group(string, 0).matches("(?s)\".*\""));
    }

    /** 1 at an opening bracket, -1 at a closing one, otherwise 0. */
    private int nesting(int offset) {
        return "([{".indexOf(mask.charAt(offset)) >= 0 ? 1 : ")]}".indexOf(mask.charAt(offset)) >= 0 ? -1 : 0;
    }

    /** Whether there is an equals sign outside all brackets. */
    public boolean assigns() {
        for (int i = 0, depth = 0; i < mask.length(); depth += nesting(i++))
            if (depth == 0 && mask.charAt(i) == '=') return true;
        return false;
    }

    /** The line of an offset, counted from 0. */
    public static int line(String code, int offset) {
        return (int)
                code.chars().limit(Math.max(0, offset)).filter(c -> c == '\n').count();
    }
}
