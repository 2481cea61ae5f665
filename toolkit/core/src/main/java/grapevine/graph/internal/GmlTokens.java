package grapevine.graph.internal;

import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits GML into brackets, strings with their quotes, and other words. */
final class GmlTokens {
    private static final Pattern ENTITY = Pattern.compile("&(#\\d{1,6}|#x\\p{XDigit}{1,5}|\\w{2,6});");
    private static final Map<String, String> MARKUP =
            Map.of("amp", "&", "quot", "\"", "apos", "'", "lt", "<", "gt", ">");

    /** The entities of the characters from U+00C0 on. */
    private static final List<String> LATIN_1 = List.of(("Agrave Aacute Acirc Atilde Auml Aring AElig Ccedil Egrave"
                    + " Eacute Ecirc Euml Igrave Iacute Icirc Iuml ETH Ntilde Ograve Oacute Ocirc Otilde Ouml times"
                    + " Oslash Ugrave Uacute Ucirc Uuml Yacute THORN szlig agrave aacute acirc atilde auml aring aelig"
                    + " ccedil egrave eacute ecirc euml igrave iacute icirc iuml eth ntilde ograve oacute ocirc otilde"
                    + " ouml divide oslash ugrave uacute ucirc uuml yacute thorn yuml")
            .split(" ", -1));

    private final String text;
    private final NamedGraph graph;
    private int at;
    private int line = 1;

    GmlTokens(String text, NamedGraph graph) {
        this.text = text.replace("\r\n", "\n").replace('\r', '\n');
        this.graph = graph;
    }

    /** The line in which the last token ends. */
    int line() {
        return line;
    }

    /** Skips blanks and comments, and tells whether anything follows. */
    boolean hasNext() {
        for (boolean comment = false; at < text.length(); at++) {
            char next = text.charAt(at);
            comment = next == '#' || (comment && next != '\n');
            if (next == '\n') line++;
            if (!comment && !isBlank(next)) return true;
        }
        return false;
    }

    private static boolean isBlank(char letter) {
        return Character.isWhitespace(letter) || letter == '\u00A0';
    }

    String next() {
        if (!hasNext()) throw graph.error(line, "a value or a closing ] of GML", "the end of the file");
        int start = at++;
        char first = text.charAt(start);
        if (first == '"') skipString();
        else if (first != '[' && first != ']')
            while (at < text.length() && !isBlank(text.charAt(at)) && "[]\"".indexOf(text.charAt(at)) < 0) at++;
        return text.substring(start, at);
    }

    private void skipString() {
        int end = text.indexOf('"', at);
        if (end < 0) throw graph.error(line, "a closing quote", "none");
        for (; at <= end; at++) if (text.charAt(at) == '\n') line++;
    }

    /** The token after a key: a number, a string, or the bracket that opens a list. */
    String value() {
        String value = next();
        if (value.equals("]")) throw graph.error(line, "a value after each key of GML", "]");
        return value;
    }

    /** Skips to the end of the list that was just opened. */
    void skipList() {
        for (int depth = 1; depth > 0; ) {
            String token = next();
            depth += token.equals("[") ? 1 : token.equals("]") ? -1 : 0;
        }
    }

    /** A value without its quotes, and with characters in place of HTML entities. */
    static String text(String value) {
        if (!value.startsWith("\"")) return value;
        String plain = ENTITY.matcher(value.substring(1, value.length() - 1))
                .replaceAll(entity -> Matcher.quoteReplacement(character(entity.group(1))));
        return Normalizer.normalize(plain, Normalizer.Form.NFC).strip();
    }

    private static String character(String entity) {
        if (entity.startsWith("#x")) return Character.toString(Integer.parseInt(entity.substring(2), 16));
        if (entity.startsWith("#")) return Character.toString(Integer.parseInt(entity.substring(1)));
        if (LATIN_1.contains(entity)) return Character.toString(0xC0 + LATIN_1.indexOf(entity));
        return MARKUP.getOrDefault(entity, "&" + entity + ";");
    }
}
