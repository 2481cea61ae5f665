package grapevine.kernel.internal.advice;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises Python in code that does not parse. Its words are also names in Java, as in {@code p.and(q)}. */
record PythonSyntax(SourceText text) {
    private static final String STATEMENT = "(?:^|(?<=[;{}]))[ \t]*+";
    private static final String VALUE = "(?:\\A|[=(,:]|->|\\b(?:return|in)\\b) *";
    private static final String AFTER_VALUE = "(?<=[\\w)\\]\"'] )(?<!\\b(?:return|boolean|int|double|void|var|new) )";
    private static final String BEFORE_VALUE = "(?= +[-\\w(\\[\"'!])";
    private static final String PROGRAMS =
            "ls|pwd|cd|cat|head|echo|mkdir|rm|cp|mv|wget|curl|git|unzip|python3?|nvidia-smi";
    private static final Pattern CHARACTER = Pattern.compile("'(?:[^\\\\]|\\\\.|\\\\[0-7]{2,3}|\\\\u+\\p{XDigit}{4})'");
    /** A sentence, or a comment that lacks a slash. */
    private static final String PROSE =
            "\\A\\p{Lu}\\p{Ll}+ (?!and |or |if )\\p{L}+ [\\p{L} ,.:;'?!]+$|" + STATEMENT + "/ ";

    /** A habit, and the pattern by which it shows in the {@linkplain SourceText#mask masked} code. */
    private record Sign(Habit habit, String pattern) {}

    private static final List<Sign> COMMANDS = List.of(
            new Sign(Habit.HELP, "\\A(?:[\\w.]+\\?{1,2}|\\?{1,2}[\\w.]+);?\\s*\\z"),
            new Sign(Habit.PIP, "\\A!?(?:pip3?|conda) +(?:install|list)\\b"),
            new Sign(Habit.SHELL, "\\A!(?:" + PROGRAMS + ")(?: +[-\\w./~\"'].*)?;?\\s*$"),
            new Sign(
                    Habit.IMPORT,
                    "\\A(?:from +[\\w.]+ +import\\b|import +(?:[\\w.]+ +as +\\w+|(?!java\\b|static\\b)[a-z]\\w*) *;? *$)"));

    private static final List<Sign> SIGNS = List.of( // the first that a line has counts
            new Sign(Habit.DELETE, "^del +\\w+ *;? *$"),
            new Sign(Habit.TUPLE, "\\A\\w+(?: *, *\\w+)+ *=(?!=)"),
            new Sign(Habit.EMPTY_MAP, "\\A\\w+ *= *\\{} *$"),
            new Sign(Habit.METHOD, STATEMENT + "def +\\w+ *\\("),
            new Sign(Habit.RANGE, STATEMENT + "for[ (]+[\\w ]+ in range\\("),
            new Sign(Habit.FOR, STATEMENT + "for[ (]+[\\w, ]+ in\\b(?! *[:=])"),
            new Sign(Habit.CONDITION, STATEMENT + "(?:elif\\b|(?:if|while) +[\\w!]|(?:if|while|else)\\b[^{;?\n]*: *$)"),
            new Sign(Habit.PRINT, STATEMENT + "print +[\\w\"']"),
            new Sign(Habit.COMMENT, "#"),
            new Sign(Habit.COMPREHENSION, AFTER_VALUE + "for [\\w, ]+ in "),
            new Sign(Habit.EMPTY_LIST, VALUE + "\\[ *]"),
            new Sign(Habit.LIST, VALUE + "\\["),
            new Sign(Habit.MAP, VALUE + "\\{\\s*(?:\"+|'+|[-\\d.]+)\\s*:"),
            new Sign(Habit.SLICE, "[\\w)\\]]\\[[-+\\w, ]*:[-+\\w, :]*]"),
            new Sign(Habit.INDICES, "[\\w)\\]]\\[[-+\\w ]+,[-+\\w, ]+]"),
            new Sign(Habit.FORMAT, "\\bf(?:''|\"\")"),
            new Sign(Habit.EQUALS, "(?<=[=!]= ?)'{2,}|'{2,}(?= ?[=!]=)"),
            new Sign(Habit.QUOTES, "(?<!'|\\bchar \\w{1,30} = )'{2,}"),
            new Sign(Habit.LAMBDA, "\\blambda(?: +\\w+(?: *, *\\w+)*|(?<=[=(,] ?lambda)) *:(?!:)"),
            new Sign(Habit.CONDITIONAL, AFTER_VALUE + "(?<!else )if [^;{}\n]+ else "),
            new Sign(Habit.CONTAINS, AFTER_VALUE + "in" + BEFORE_VALUE),
            new Sign(Habit.NULL, AFTER_VALUE + "is(?: not)? (?:None|null)\\b"),
            new Sign(Habit.LOGIC, AFTER_VALUE + "(?:and|or)" + BEFORE_VALUE + "|(?<![\\w$.])not +[\\w(]"),
            new Sign(Habit.POWER, "[\\w)\\]] *\\*\\* *[-\\w(.]"),
            new Sign(Habit.PRODUCT, "[\\w)\\]] @ [\\w(]"),
            new Sign(Habit.CAST, "(?<![\\w.])(?<!new )(?:int|float)\\("),
            new Sign(
                    Habit.SEMICOLON,
                    "^(?![ \t}]*(?:if|for|while|else|do|@\\w+)\\b)(?:.*=.*[\\w\\]\"']|.*\\))(?=\\s*\n\\s*[\\w}])"));

    /** A command of Python's notebooks. It may parse as Java, too: {@code !ls} negates a variable. */
    Optional<Habit> command() {
        return first(COMMANDS, 0);
    }

    /** The habit in a line, which is counted from 0. */
    Optional<Habit> inLine(int line) {
        return text.isBalanced() && !text.has(PROSE) ? first(SIGNS, line) : Optional.empty();
    }

    private Optional<Habit> first(List<Sign> signs, int line) {
        return signs.stream()
                .filter(sign -> text.find(sign.pattern)
                        .filter(found ->
                                !CHARACTER.matcher(text.group(found, 0)).matches())
                        .anyMatch(found -> SourceText.line(text.code(), found.start()) == line))
                .map(Sign::habit)
                .findFirst();
    }
}
