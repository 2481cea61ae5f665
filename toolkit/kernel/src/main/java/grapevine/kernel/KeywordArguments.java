package grapevine.kernel;

import grapevine.kernel.internal.docs.Signature;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jshell.SourceCodeAnalysis;

/** Explains a call written as in Python, {@code f(rate=0.1)}, which to Java assigns a variable that is missing. */
final class KeywordArguments {
    private static final Pattern KEYWORD = Pattern.compile("([\\w$]+)\\s*=(?!=)\\s*");
    private static final int OVERLOADS = 4;

    private KeywordArguments() {}

    /** The lines to show if the name at this place is a keyword: the call without keywords, and its parameters. */
    static Optional<List<String>> explain(SourceCodeAnalysis analysis, String code, int place, String name) {
        return CallSite.around(code, place)
                .filter(call -> keyword(call.arguments().get(call.index())).equals(name))
                .map(call -> lines(call, parameters(analysis, call)));
    }

    private static List<String> lines(CallSite call, List<String> overloads) {
        String values = ordered(call.arguments(), overloads).stream()
                .map(argument -> keyword(argument).isEmpty()
                        ? argument
                        : KEYWORD.matcher(argument).replaceFirst(""))
                .map(String::strip)
                .collect(Collectors.joining(", "));
        return Stream.concat(
                        Stream.of("Java has no keyword arguments; pass the values by position: " + call.name() + "("
                                + values + ")"),
                        overloads.stream().limit(OVERLOADS).map(list -> "the parameters are " + call.name() + list))
                .toList();
    }

    /** The parameter lists of the overloads that take arguments, such as {@code (int count)}. */
    private static List<String> parameters(SourceCodeAnalysis analysis, CallSite call) {
        String open = call.head() + "(";
        return analysis.documentation(open, open.length(), false).stream()
                .map(found -> Trace.readable(Signature.withoutComponents(found.signature())))
                .filter(signature -> signature.contains("(") && !signature.contains("()"))
                .map(signature -> signature.substring(signature.lastIndexOf('('), signature.lastIndexOf(')') + 1))
                .distinct()
                .toList();
    }

    /** In the order of the first overload that fits all keywords; as they were typed if there is none. */
    private static List<String> ordered(List<String> arguments, List<String> overloads) {
        for (String overload : overloads) {
            List<String> names = Pattern.compile("[\\w$]+(?=[,)])")
                    .matcher(Signature.withoutTypeArguments(overload))
                    .results()
                    .map(name -> name.group())
                    .toList();
            if (names.size() == arguments.size()
                    && arguments.stream()
                            .map(KeywordArguments::keyword)
                            .allMatch(k -> k.isEmpty() || names.contains(k))) {
                List<String> sorted = new ArrayList<>(arguments);
                sorted.sort(Comparator.comparingInt(argument -> names.indexOf(keyword(argument))));
                return sorted;
            }
        }
        return arguments;
    }

    /** The keyword of an argument; empty if it has none. */
    private static String keyword(String argument) {
        Matcher keyword = KEYWORD.matcher(argument);
        return keyword.lookingAt() ? keyword.group(1) : "";
    }
}
