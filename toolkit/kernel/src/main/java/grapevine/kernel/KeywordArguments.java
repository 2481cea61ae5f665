package grapevine.kernel;

import grapevine.kernel.internal.advice.Habit;
import grapevine.kernel.internal.docs.Signature;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jshell.SourceCodeAnalysis;

/** Explains a call written as in Python, {@code f(rate=0.1)}, which to Java assigns a variable that is missing. */
final class KeywordArguments {
    private static final int OVERLOADS = 4;

    private KeywordArguments() {}

    /** The lines to show if the name at this place is a keyword: the correction or the rule, and the parameters. */
    static Optional<List<String>> explain(
            SourceCodeAnalysis analysis, String code, int place, String name, Optional<String> correction) {
        return CallSite.around(code, place)
                .filter(call -> call.arguments().get(call.index()).matches(Pattern.quote(name) + "(?s)\\s*=[^=].*"))
                .map(call -> Stream.concat(
                                Stream.of(correction.orElse(Habit.KEYWORD.rule())), parameters(analysis, call))
                        .toList());
    }

    /** A line for each overload that takes arguments. */
    private static Stream<String> parameters(SourceCodeAnalysis analysis, CallSite call) {
        String open = call.head() + "(";
        return analysis.documentation(open, open.length(), false).stream()
                .map(found -> Trace.readable(Signature.withoutComponents(found.signature())))
                .filter(signature -> signature.contains("(") && !signature.contains("()"))
                .map(signature -> signature.substring(signature.lastIndexOf('('), signature.lastIndexOf(')') + 1))
                .distinct()
                .limit(OVERLOADS)
                .map(list -> "the parameters are " + call.name() + list);
    }
}
