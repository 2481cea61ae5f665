package grapevine.kernel.internal.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds Python's statements, and the commands of its notebooks, in code that does not compile. */
record PythonStatements(SourceText text) {
    /** Stands for the body of a block, which is not translated. */
    static final String OMITTED = "/*...*/";

    private static final String START = "(?:^|(?<=[;{}]))[ \t]*+";
    private static final String COMMANDS =
            "ls|pwd|cd|cat|head|echo|mkdir|rm|cp|mv|wget|curl|git|unzip|python3?|nvidia-smi";

    /** What may parse as Java, too: {@code !ls} negates a variable. */
    Stream<Rewrite> commands() {
        return Stream.of(
                        explained(Habit.PIP, "\\A!?(?:pip3?|conda) +(?:install|list)\\b"),
                        explained(Habit.SHELL, "\\A!(?:" + COMMANDS + ")(?: +[-\\w./~\"'].*)?;?\\s*$"),
                        explained(
                                Habit.IMPORT,
                                "^(?:from +[\\w.]+ +import\\b|import +(?:[\\w.]+ +as +\\w+|(?!java\\b|static\\b)[a-z]\\w*) *;? *$)"))
                .flatMap(rewrites -> rewrites);
    }

    private Stream<Rewrite> explained(Habit habit, String pattern) {
        return text.find(pattern).map(found -> Rewrite.of(habit, found.start(), found.end()));
    }

    Stream<Rewrite> blocks() {
        return Stream.of(
                        explained(Habit.DELETE, "^del +\\w+ *;? *$"),
                        explained(Habit.TUPLE, "\\A\\w+(?: *, *\\w+)+ *=(?!=)"),
                        explained(Habit.EMPTY_MAP, "\\A\\w+ *= *\\{} *$"),
                        explained(Habit.METHOD, START + "def +\\w+ *\\("),
                        text.find("\\bfor *(\\() *(?:\\w+ +)?(\\w+) +in\\b(?! *[:=])")
                                .filter(loop -> text.partner(loop.start(1)) >= 0)
                                .map(this::bracketedLoop),
                        text.find(START + "(for(?= +\\w[\\w, ]* in\\b)|if|elif|else if|else|while)\\b")
                                .flatMap(keyword -> block(keyword).stream()),
                        text.find("\\belif(?= *\\()")
                                .map(word -> Rewrite.of(Habit.CONDITION, word.start(), word.end(), "else if")),
                        text.find(START + "(print) +([\\w\"'][^;\n]*)").map(print -> Rewrite.of(
                                        Habit.PRINT, print.start(1), print.end(), "print(" + text.group(print, 2) + ")")
                                .onlyIfItCompiles()))
                .flatMap(rewrites -> rewrites);
    }

    private Rewrite bracketedLoop(MatchResult loop) {
        int close = text.partner(loop.start(1));
        return Rewrite.of(
                Habit.FOR,
                loop.start(),
                close + 1,
                loop(loop.group(2), text.code().substring(loop.end(), close).strip()).stream()
                        .toArray(String[]::new));
    }

    /** A header that ends with a colon, or has no brackets before its brace. */
    private Optional<Rewrite> block(MatchResult keyword) {
        SourceText rest = text.part(keyword.end(), SourceText.lineEnd(text.code(), keyword.end()));
        return rest.outline().find("\\A([^:{;?]*+)(:(?!:)|\\{)").findFirst().flatMap(found -> {
            boolean braces = found.group(2).equals("{");
            if (braces
                    && (found.group(1).strip().startsWith("(")
                            || keyword.group(1).equals("else"))) return Optional.empty();
            String clause = rest.group(found, 1);
            if (found.group(1).strip().matches("\\(_*\\)")) clause = clause.substring(1, clause.length() - 1);
            String[] forms =
                    header(keyword.group(1), clause)
                            .map(header -> header + (braces ? " {" : " { " + OMITTED + " }"))
                            .stream()
                            .toArray(String[]::new);
            int end = braces ? keyword.end() + found.end() : indentedEnd(keyword.start(1));
            return Optional.of(Rewrite.of(
                    keyword.group(1).equals("for") ? Habit.FOR : Habit.CONDITION, keyword.start(1), end, forms));
        });
    }

    private static Optional<String> header(String keyword, String clause) {
        if (keyword.equals("else")) return Optional.of(keyword);
        if (!keyword.equals("for")) return Optional.of(keyword.replace("elif", "else if") + " (" + clause + ")");
        Matcher loop = Pattern.compile("(\\w+) +in\\b *(.*)").matcher(clause);
        return loop.matches() ? loop(loop.group(1), loop.group(2)) : Optional.empty();
    }

    private static Optional<String> loop(String variable, String values) {
        String name = variable.equals("_") ? "i" : variable;
        if (!new SourceText(values).outline().mask().matches("range\\(_+\\)"))
            return Optional.of("for (var " + name + " : " + values + ")");
        List<String> bounds =
                new ArrayList<>(new SourceText(values.substring("range(".length(), values.length() - 1)).split(','));
        if (bounds.size() == 1) bounds.add(0, "0");
        if (bounds.size() == 2) bounds.add("1");
        if (bounds.size() != 3) return Optional.empty();
        String step = bounds.get(2);
        return Optional.of(String.format(
                Locale.ROOT,
                "for (int %1$s = %2$s; %1$s %3$s %4$s; %1$s%5$s)",
                name,
                bounds.get(0),
                step.startsWith("-") ? ">" : "<",
                bounds.get(1),
                step.equals("1") ? "++" : " += " + step));
    }

    /** The end of this line and of those after it that are indented further. */
    private int indentedEnd(int start) {
        int column = start - text.code().lastIndexOf('\n', start) - 1;
        Matcher next = Pattern.compile("\n[ \t]{0," + column + "}\\S").matcher(text.mask());
        return next.find(start) ? next.start() : text.code().length();
    }

    /** Lines that end with a value, before one that begins another statement. */
    Stream<Rewrite> semicolons() {
        return text.find("^(?![ \t}]*(?:if|for|while|else|do|@\\w+)\\b)[^\n]*[\\w)\\]\"'](?=\\s*\n\\s*[\\w}])")
                .filter(line -> line.group().contains("=") || line.group().endsWith(")"))
                .map(line ->
                        Rewrite.of(Habit.SEMICOLON, line.end(), line.end(), ";").onlyIfItCompiles());
    }
}
