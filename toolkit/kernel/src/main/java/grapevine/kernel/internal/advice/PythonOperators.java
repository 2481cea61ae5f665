package grapevine.kernel.internal.advice;

import java.util.regex.MatchResult;
import java.util.stream.Stream;

/** Finds Python's operators in code that does not parse. Their words are also names in Java, as in {@code p.and(q)}. */
record PythonOperators(SourceText text) {
    private static final String AFTER_VALUE = "(?<=[\\w)\\]\"'] )(?<!\\b(?:return|boolean|int|double|void|var|new) )";
    private static final String BEFORE_VALUE = "(?= +[-\\w(\\[\"'!])";

    Stream<Rewrite> all() {
        return Stream.of(
                        text.find("\\blambda( +\\w+(?: *, *\\w+)*|(?<=[=(,] ?lambda)) *:(?!:)")
                                .map(PythonOperators::lambda),
                        text.find(AFTER_VALUE + "(?<!else )if [^;{}\n]+ else ")
                                .map(found -> replaced(Habit.CONDITIONAL, found)),
                        text.find(AFTER_VALUE + "for [\\w, ]+ in ").map(found -> replaced(Habit.COMPREHENSION, found)),
                        text.find(AFTER_VALUE + "in" + BEFORE_VALUE)
                                .filter(found -> !text.has("\\bfor +\\w"))
                                .map(found -> replaced(Habit.CONTAINS, found)),
                        text.find(AFTER_VALUE + "is( not)? (?:None|null)\\b")
                                .map(found ->
                                        replaced(Habit.NULL, found, found.group(1) == null ? "== null" : "!= null")),
                        text.find(AFTER_VALUE + "(and|or)" + BEFORE_VALUE).map(found -> replaced(
                                        Habit.LOGIC, found, found.group().equals("or") ? "||" : "&&")
                                .onlyIfItCompiles()),
                        text.find("(?<![\\w$.])(?<!\\bis )not +(?=[\\w(])").map(this::not),
                        text.find("(?<=[\\w)\\]]) *\\*\\* *(?=[-\\w(.])").map(this::power),
                        text.find("(?<=[\\w)\\]]) @ (?=[\\w(])").map(this::matrixProduct),
                        text.find("(?<![\\w.])(?<!new )(int|float)\\(")
                                .map(found -> replaced(
                                        Habit.CAST, found, found.group(1).equals("int") ? "(int) (" : "(double) (")))
                .flatMap(rewrites -> rewrites);
    }

    private static Rewrite replaced(Habit habit, MatchResult found, String... forms) {
        return Rewrite.of(habit, found.start(), found.end(), forms);
    }

    private static Rewrite lambda(MatchResult found) {
        String names = found.group(1).strip();
        return replaced(Habit.LAMBDA, found, (names.matches("\\w+") ? names : "(" + names + ")") + " ->");
    }

    /** Python's {@code not} applies to a whole comparison. */
    private Rewrite not(MatchResult word) {
        int end = word.end() + text.length(word.end(), "(?:\\(_*\\)|\\[_*]|[^-&|,;?:)\\]{}\n ]|-| +(?=[^&|? \n]))++");
        String operand = text.code().substring(word.end(), end);
        return Rewrite.of(
                Habit.LOGIC,
                word.start(),
                end,
                text.operandEnd(word.end()) == end ? "!" + operand : "!(" + operand + ")");
    }

    private Rewrite power(MatchResult sign) {
        int start = text.operandStart(sign.start());
        int end = text.operandEnd(sign.end());
        for (int more = text.length(end, " *\\*\\* *"); more > 0; more = text.length(end, " *\\*\\* *"))
            end = text.operandEnd(end + more); // from the right
        return Rewrite.of(
                Habit.POWER,
                start,
                end,
                "Math.pow(" + argument(start, sign.start()) + ", " + argument(sign.end(), end) + ")");
    }

    private Rewrite matrixProduct(MatchResult sign) {
        int end = text.operandEnd(sign.end());
        boolean afterFactor =
                text.part(0, text.operandStart(sign.start())).has("[*/]\\s*\\z"); // which Python applies first
        return afterFactor
                ? replaced(Habit.OPERATOR, sign)
                : Rewrite.of(Habit.OPERATOR, sign.start(), end, ".matMul(" + argument(sign.end(), end) + ")")
                        .onlyIfItCompiles();
    }

    private String argument(int start, int end) {
        boolean bracketed = text.mask().charAt(start) == '(' && text.partner(start) == end - 1;
        return bracketed
                ? text.code().substring(start + 1, end - 1)
                : text.code().substring(start, end);
    }
}
