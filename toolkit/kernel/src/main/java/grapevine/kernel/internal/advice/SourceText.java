package grapevine.kernel.internal.advice;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Code that does not parse, read by its quotes and brackets.
 *
 * @param mask the code with blanks for comments and only quotes for strings; a Python comment keeps its {@code #}
 */
record SourceText(String code, String mask) {
    private static final Pattern OPAQUE = Pattern.compile(
            "//[^\n]*+|/\\*.*?\\*/|(?<![\\w$])#[^\n]*+|\"\"\".*?\"\"\"|\"(?:[^\"\\\\\n]++|\\\\.)*+\"?|'(?:[^'\\\\\n]++|\\\\.)*+'",
            Pattern.DOTALL);

    SourceText(String code) {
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

    SourceText part(int start, int end) {
        return new SourceText(code.substring(start, end), mask.substring(start, end));
    }

    /** The offset of the bracket that belongs to the one at this offset, or -1. */
    int partner(int bracket) {
        int step = nesting(bracket);
        int depth = 0;
        for (int i = bracket; i >= 0 && i < mask.length(); i += step) {
            depth += nesting(i);
            if (depth == 0) return i;
        }
        return -1;
    }

    /** Whether all strings and brackets are closed. Otherwise the mask cannot be trusted. */
    boolean isBalanced() {
        return IntStream.range(0, mask.length()).map(this::nesting).sum() == 0
                && find("\"+").allMatch(string -> group(string, 0).matches("(?s)\".*\""));
    }

    /** 1 at an opening bracket, -1 at a closing one, otherwise 0. */
    int nesting(int offset) {
        return "([{".indexOf(mask.charAt(offset)) >= 0 ? 1 : ")]}".indexOf(mask.charAt(offset)) >= 0 ? -1 : 0;
    }

    /** The same code, with the insides of brackets masked too. */
    SourceText outline() {
        StringBuilder outline = new StringBuilder(mask);
        int depth = 0;
        for (int i = 0; i < mask.length(); i++) {
            if (Math.min(depth, depth + nesting(i)) > 0) outline.setCharAt(i, '_');
            depth += nesting(i);
        }
        return new SourceText(code, outline.toString());
    }

    /** The parts between those separators that are outside brackets, without blank ones. */
    List<String> split(char separator) {
        return outline()
                .find("[^" + separator + "]+")
                .map(part -> group(part, 0))
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /** The end of the number, name, call or bracket that begins here, with its sign. */
    int operandEnd(int start) {
        return start + length(start, "-?(?:[\\d.]+[eE][-+]\\d+|(?:[\\p{javaJavaIdentifierPart}.]|\\(_*\\)|\\[_*])++)");
    }

    int operandStart(int end) {
        Optional<MatchResult> number =
                part(0, end).find("\\b[\\d.]+[eE][-+]\\d+\\z").findFirst();
        if (number.isPresent()) return number.get().start();
        int start = end;
        while (start > 0) {
            char before = mask.charAt(start - 1);
            if ((before == ')' || before == ']') && partner(start - 1) >= 0) start = partner(start - 1);
            else if (before == '.' || Character.isJavaIdentifierPart(before)) start--;
            else break;
        }
        return start;
    }

    /** How much of the outline from here on a pattern matches. */
    int length(int start, String pattern) {
        return part(start, code.length())
                .outline()
                .find("\\A(?:" + pattern + ")")
                .mapToInt(MatchResult::end)
                .sum();
    }

    static int lineEnd(String code, int offset) {
        int end = code.indexOf('\n', offset);
        return end < 0 ? code.length() : end;
    }

    /** The line of an offset, counted from 0. */
    static int line(String code, int offset) {
        return (int)
                code.chars().limit(Math.max(0, offset)).filter(c -> c == '\n').count();
    }
}
