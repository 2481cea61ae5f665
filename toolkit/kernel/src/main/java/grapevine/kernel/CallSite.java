package grapevine.kernel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;

/**
 * The call around a place in code. It is found by brackets, since the code may be unfinished or wrong.
 *
 * @param head the code before the opening parenthesis
 * @param arguments the code of each argument, without the comments and blanks before it
 * @param index the argument that contains the place
 */
record CallSite(String head, List<String> arguments, int index) {
    private static final String COMMENT = "//[^\n]*+|/\\*.*?(?:\\*/|\\z)";
    private static final String OPEN_STRING = "\"(?:[^\"\\\\\n]++|\\\\.)*+";
    private static final String LITERAL = "\"\"\".*?(?:\"\"\"|\\z)|" + OPEN_STRING + "\"?|'(?:[^'\\\\\n]++|\\\\.)*+'?";
    private static final Pattern TOKEN = Pattern.compile(COMMENT + "|" + LITERAL + "|[(){}\\[\\],]", Pattern.DOTALL);

    /** The call of which the place is directly in an argument, if there is one. */
    static Optional<CallSite> around(String code, int place) {
        Deque<List<Integer>> open = new ArrayDeque<>(); // of each open bracket, its own offset and those of its commas
        for (MatchResult token : TOKEN.matcher(code).results().toList()) {
            char sign = code.charAt(token.start());
            if ("({[".indexOf(sign) >= 0) open.push(new ArrayList<>(List.of(token.start())));
            else if (sign == ',' && !open.isEmpty()) open.peek().add(token.start());
            else if (")}]".indexOf(sign) >= 0 && !open.isEmpty()) {
                List<Integer> marks = open.pop();
                if (marks.get(0) < place && place <= token.start()) return of(code, marks, token.start(), place);
            }
        }
        return open.stream()
                .filter(marks -> marks.get(0) < place)
                .findFirst()
                .flatMap(marks -> of(code, marks, code.length(), place));
    }

    private static Optional<CallSite> of(String code, List<Integer> marks, int end, int place) {
        List<String> arguments = new ArrayList<>();
        for (int i = 0; i < marks.size(); i++) {
            String argument = code.substring(marks.get(i) + 1, i + 1 < marks.size() ? marks.get(i + 1) : end);
            arguments.add(argument.substring(Pieces.skipBlank(argument, 0)));
        }
        int index = (int) marks.stream().filter(mark -> mark < place).count() - 1;
        CallSite call = new CallSite(code.substring(0, marks.get(0)).stripTrailing(), arguments, index);
        boolean isCall = code.charAt(marks.get(0)) == '(' && SourceVersion.isName(call.name());
        return isCall ? Optional.of(call) : Optional.empty();
    }

    /** The text since the quote, if the code ends inside a string. */
    static Optional<String> openString(String code) {
        return TOKEN.matcher(code)
                .results()
                .filter(token -> token.end() == code.length() && token.group().matches(OPEN_STRING))
                .map(token -> token.group().substring(1))
                .findFirst();
    }

    /** The name of the method, or of the class whose constructor is called. */
    String name() {
        return Cursor.name(head, head.length());
    }

    /** The name before the dot, if the method is called on a bare name; otherwise empty. */
    String receiver() {
        String before = head.substring(0, head.length() - name().length()).stripTrailing();
        if (!before.endsWith(".")) return "";
        before = before.substring(0, before.length() - 1).stripTrailing();
        String name = Cursor.name(before, before.length());
        return before.substring(0, before.length() - name.length())
                        .stripTrailing()
                        .endsWith(".")
                ? ""
                : name;
    }
}
