package grapevine.kernel.internal.values;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One version of a declaration.
 *
 * @param key what its versions have in common, such as {@code method f(int)}
 * @param code its source without comments and layout
 * @param value the number or string with which a variable began; otherwise null
 */
public record Definition(String key, String name, String code, Object value) {
    private static final String TYPE = "type ";
    private static final Pattern TOKEN = Pattern.compile(
            "//[^\n]*+|/\\*.*?\\*/|\"\"\"(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\""
                    + "|'(?:[^'\\\\]++|\\\\.)*+'|\\p{javaJavaIdentifierPart}++|\\+\\+|--|\\S",
            Pattern.DOTALL);
    private static final int LONGEST_STRING = 1000; // a longer one would be kept in memory for little gain

    public static Definition ofType(String name, String source) {
        return new Definition(TYPE + name, name, tokens(source), null);
    }

    public static Definition ofMethod(String name, String parameters, String source) {
        return new Definition("method " + name + "(" + parameters + ")", name, tokens(source), null);
    }

    static Definition ofVariable(String name, String source, Object value) {
        boolean kept = isPlain(value) && value.toString().length() <= LONGEST_STRING;
        return new Definition(name, name, tokens(source), kept ? value : null);
    }

    /** Whether a value is a string or a boxed primitive. */
    static boolean isPlain(Object value) {
        return value instanceof String
                || value instanceof Boolean
                || value instanceof Character
                || (value instanceof Number && value.getClass().getPackageName().equals("java.lang"));
    }

    boolean isType() {
        return key.startsWith(TYPE);
    }

    /** In {@code int n = 8, rounds = 50;} an edit of one variable is none of the other. */
    boolean differsFrom(Definition other) {
        return !code.equals(other.code) && (value == null || !value.equals(other.value));
    }

    private static String tokens(String source) {
        return TOKEN.matcher(source)
                .results()
                .map(MatchResult::group)
                .filter(token -> !token.startsWith("//") && !token.startsWith("/*"))
                .collect(Collectors.joining(" "));
    }
}
