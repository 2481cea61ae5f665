package grapevine.kernel.internal.advice;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/** Says what to do about the exceptions that a habit of Python causes in Java's arrays and collections. */
public final class ExceptionAdvice {
    private static final String NEGATIVE = "Java has no negative indices";
    private static final String VARIABLE = "(?<![\\w.])(\\w+)";
    private static final String DIFFERENCE = "([^()\\[\\]]*-[^()\\[\\]]+)";
    private static final String ENTRY = VARIABLE + "(?:\\[|\\.get\\()" + DIFFERENCE + "[\\])]";
    private static final String CHANGE = VARIABLE + "\\.(?:add|remove|set|put|clear|sort|replace)\\w*\\(";
    private static final Map<String, String> REFUSALS = Map.of(
            "java.util.ImmutableCollections", "the results of List.of, Map.of and toList() cannot be changed",
            "java.util.AbstractList", "this list has a fixed size");

    private ExceptionAdvice() {}

    /** The advice for an exception at a line of code. It names a variable only if the line leaves no doubt which. */
    public static Optional<String> of(Throwable thrown, String message, String line) {
        SourceText text = new SourceText(line);
        if (thrown instanceof IndexOutOfBoundsException && message.matches("Index:? -\\d.*"))
            return only(text.find(ENTRY))
                    .map(entry -> Corrections.advice(NEGATIVE + "; count from the end", wrappedAround(entry)))
                    .or(() -> Optional.of(NEGATIVE + "; Math.floorMod(i, n) turns -1 into n - 1"));
        if (!(thrown instanceof UnsupportedOperationException)) return Optional.empty();
        String name = only(text.find(CHANGE)).map(change -> change.group(1)).orElse("...");
        String copy = (text.has("\\.put\\w*\\(") ? "new HashMap<>(" : "new ArrayList<>(") + name + ")";
        return Stream.of(thrown.getStackTrace())
                .findFirst()
                .map(frame -> REFUSALS.get(frame.getClassName()))
                .map(reason -> Corrections.advice(reason + "; change a copy", copy));
    }

    private static String wrappedAround(MatchResult entry) {
        boolean array = entry.group().endsWith("]");
        String name = entry.group(1), index = entry.group(2).strip(), length = name + (array ? ".length" : ".size()");
        String wrapped = index.matches("-\\d+")
                ? length + " - " + index.substring(1)
                : "Math.floorMod(" + index + ", " + length + ")";
        return array ? name + "[" + wrapped + "]" : name + ".get(" + wrapped + ")";
    }

    private static Optional<MatchResult> only(Stream<MatchResult> matches) {
        List<MatchResult> all = matches.toList();
        return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
    }
}
