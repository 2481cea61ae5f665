package grapevine.kernel.internal.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds Python's comments, strings, lists and dicts in code that does not parse. */
record PythonLiterals(SourceText text) {
    private static final Pattern CHARACTER = Pattern.compile("'(?:[^\\\\]|\\\\.|\\\\[0-7]{2,3}|\\\\u+\\p{XDigit}{4})'");
    private static final Pattern FIELD = Pattern.compile("\\{([^{}:!=]+)(?::(\\d*(?:\\.\\d+)?[dfe]))?}");
    private static final String BEFORE_VALUE = "(?:\\A|[=(,:]|->|\\b(?:return|in)\\b)\\s*";

    Stream<Rewrite> comments() {
        return text.find("#").map(sign -> Rewrite.of(Habit.COMMENT, sign.start(), sign.end(), "//"));
    }

    Stream<Rewrite> strings() {
        Stream<Rewrite> formats = text.find("\\bf('{2,}|\"{2,})").map(this::format);
        Stream<Rewrite> quotes = text.find("(\\bchar\\s+\\w+\\s*=\\s*)?([=!]=\\s*)?('{2,})(\\s*[=!]=)?")
                .filter(string -> string.group(1) == null
                        && !CHARACTER.matcher(text.group(string, 3)).matches())
                .map(string -> string.group(2) != null || string.group(4) != null
                        ? Rewrite.of(Habit.EQUALS, string.start(), string.end())
                        : Rewrite.of(Habit.QUOTES, string.start(), string.end(), doubleQuoted(text.group(string, 3))));
        return Stream.concat(formats, quotes);
    }

    /** A value in double quotes if it is in single ones, and otherwise as it is. */
    static String doubleQuoted(String value) {
        if (!new SourceText(value).mask().matches("'{2,}")) return value;
        return '"' + value.substring(1, value.length() - 1).replaceAll("(?<!\\\\)\"", "\\\\\"") + '"';
    }

    private Rewrite format(MatchResult string) {
        String template = doubleQuoted(text.group(string, 1));
        String values =
                FIELD.matcher(template).results().map(field -> field.group(1)).collect(Collectors.joining(", "));
        String format = FIELD.matcher(template.replace("%", "%%"))
                .replaceAll(field -> field.group(2) == null ? "%s" : "%" + field.group(2));
        if (format.contains("{")) return Rewrite.of(Habit.FORMAT, string.start(), string.end());
        return Rewrite.of(
                Habit.FORMAT,
                string.start(),
                string.end(),
                values.isEmpty() ? template : format + ".formatted(" + values + ")");
    }

    Stream<Rewrite> collections() {
        return Stream.of(
                        brackets(BEFORE_VALUE + "\\[").map(this::list),
                        brackets(BEFORE_VALUE + "\\{(?=\\s*(?:\"+|'+|[-\\d.]+)\\s*:)")
                                .map(this::map),
                        brackets("[\\w)\\]]\\[").flatMap(open -> subscript(open).stream()))
                .flatMap(rewrites -> rewrites);
    }

    /** The offsets of the opening brackets with which a pattern ends, if they are closed. */
    private Stream<Integer> brackets(String pattern) {
        return text.find(pattern).map(found -> found.end() - 1).filter(open -> text.partner(open) >= 0);
    }

    private SourceText inside(int open) {
        return text.part(open + 1, text.partner(open));
    }

    private Rewrite list(int open) {
        int end = text.partner(open) + 1;
        SourceText inside = inside(open);
        if (inside.outline().has("\\bfor\\b")) return Rewrite.of(Habit.COMPREHENSION, open, end);
        String source = text.code().substring(open, end);
        String braces = nested(source, "{", "}");
        if (text.part(0, open).has("]\\s*\\w*\\s*=\\s*\\z")
                && text.part(0, open).has("\\[]")) return Rewrite.of(Habit.LIST, open, end, braces);
        if (inside.mask().isBlank()) return Rewrite.of(Habit.EMPTY_LIST, open, end);
        String array = braces.replaceFirst("(?s)[^{].*", "").replace("{", "[]") + " " + braces;
        return Rewrite.of(
                Habit.LIST,
                open,
                end,
                nested(source, "List.of(", ")"),
                "new double" + array,
                "new int" + array,
                "new String" + array);
    }

    private static String nested(String value, String open, String close) {
        if (!value.startsWith("[") || !value.endsWith("]")) return doubleQuoted(value);
        List<String> items = new SourceText(value.substring(1, value.length() - 1)).split(',');
        boolean fractions = items.stream().anyMatch(item -> item.matches("-?(\\d*\\.\\d*|[\\d.]+e-?\\d+)"));
        return items.stream()
                .map(item -> fractions && item.matches("-?\\d+") ? item + ".0" : nested(item, open, close))
                .collect(Collectors.joining(", ", open, close));
    }

    private Rewrite map(int open) {
        String entries = inside(open).split(',').stream()
                .flatMap(entry -> new SourceText(entry).split(':').stream())
                .map(PythonLiterals::doubleQuoted)
                .collect(Collectors.joining(", "));
        return Rewrite.of(Habit.MAP, open, text.partner(open) + 1, "Map.of(" + entries + ")");
    }

    /** A slice, or several indices. */
    private Optional<Rewrite> subscript(int open) {
        SourceText inside = inside(open).outline();
        int end = text.partner(open) + 1;
        if (inside.has("\\?") || !inside.has("[:,]")) return Optional.empty();
        if (!inside.has(":"))
            return Optional.of(Rewrite.of(Habit.INDICES, open, end, "[" + String.join("][", inside.split(',')) + "]")
                    .onlyIfItCompiles());
        int start = text.operandStart(open);
        String value = text.code().substring(start, open);
        List<String> forms = new ArrayList<>();
        if (inside.mask().matches("\\w*:\\w+")) {
            String bounds = inside.code().replaceFirst("^:", "0:").replace(":", ", ") + ")";
            forms.addAll(List.of(
                    "Arrays.copyOfRange(" + value + ", " + bounds,
                    value + ".subList(" + bounds,
                    value + ".substring(" + bounds));
        }
        if (inside.mask().matches("[-\\d:, ]+")) forms.add(value + ".get(\"" + inside.code() + "\")");
        return Optional.of(new Rewrite(Habit.SLICE, start, end, forms, true));
    }
}
