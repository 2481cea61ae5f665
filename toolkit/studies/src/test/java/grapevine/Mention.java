package grapevine;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A name that a page shows in inline code. Such code is no whole statement, and so cannot be compiled.
 *
 * @param type the simple name of a type; empty if the page does not say whose member it is
 * @param member a method or constant, {@code new} for a constructor, or empty for the type itself
 * @param arguments their number, or {@link #ANY}
 */
record Mention(String type, String member, int arguments) {
    static final int ANY = -1;
    static final String CONSTRUCTOR = "new";

    private static final Pattern SPAN = Pattern.compile("`([^`\n]+)`");
    private static final Pattern NAME = Pattern.compile("(new )?(?:(?<![\\w.])(\\w+)(?:\\.|::))?(\\w+)(\\()?");
    private static final Pattern RECEIVER_AND_CALLS = Pattern.compile("\\| `(\\w+)` \\| (`\\w+`(?:, `\\w+`)*) \\|");

    /**
     * All that the text may mean, and so also names that never existed. A variable such as {@code run} stands for the type
     * of that name, before a dot and in a table's column before a list of names.
     */
    static List<Mention> in(String markdown) {
        List<Mention> found = new ArrayList<>();
        for (MatchResult span : SPAN.matcher(markdown).results().toList()) {
            String code = span.group(1).replaceAll("\"[^\"]*\"", "\"\"");
            NAME.matcher(code).results().forEach(name -> found.addAll(at(name, code)));
        }
        for (MatchResult row : RECEIVER_AND_CALLS.matcher(markdown).results().toList())
            SPAN.matcher(row.group(2))
                    .results()
                    .forEach(call -> found.add(new Mention(capitalised(row.group(1)), call.group(1), ANY)));
        return found;
    }

    private static List<Mention> at(MatchResult match, String code) {
        String receiver = match.group(2), name = match.group(3);
        List<Mention> found = new ArrayList<>(List.of(new Mention(name, "", ANY)));
        if (receiver != null) found.add(new Mention(capitalised(receiver), name, ANY));
        if (match.group(4) == null) return found;
        int arguments = countArguments(code.substring(match.end()));
        if (match.group(1) != null) found.add(new Mention(name, CONSTRUCTOR, arguments));
        else found.add(new Mention("", name, arguments));
        if (receiver != null) found.add(new Mention(capitalised(receiver), name, arguments));
        return found;
    }

    /** For the code after a call's opening parenthesis. */
    private static int countArguments(String code) {
        int depth = 0, commas = 0;
        for (int k = 0; k < code.length(); k++) {
            char letter = code.charAt(k);
            if (depth == 0 && code.startsWith("...", k)) return ANY;
            if (depth == 0 && letter == ')') return k == 0 ? 0 : commas + 1;
            if (depth == 0 && letter == ',') commas++;
            if (letter == '(' || letter == '{') depth++;
            if (letter == ')' || letter == '}') depth--;
        }
        return ANY;
    }

    private static String capitalised(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    @Override
    public String toString() {
        String name = type.isEmpty() || member.isEmpty() ? type + member : type + "." + member;
        return arguments == ANY ? name : name + " with " + arguments + " arguments";
    }
}
