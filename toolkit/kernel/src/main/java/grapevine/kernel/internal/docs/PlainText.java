package grapevine.kernel.internal.docs;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the HTML that {@link Javadoc} makes to text for terminals. */
public final class PlainText {

    private static final Pattern TOKEN = Pattern.compile("<(/?)(\\w+)>|[^<]+");

    private final StringBuilder text = new StringBuilder();
    private boolean preformatted;

    private PlainText() {}

    public static String of(String html) {
        PlainText plain = new PlainText();
        Matcher token = TOKEN.matcher(html);
        while (token.find()) {
            if (token.group(2) == null) plain.words(token.group());
            else plain.element(token.group(1) + token.group(2));
        }
        return plain.text
                .toString()
                .replaceAll("[ \t]+\n", "\n")
                .replaceAll("\n{3,}", "\n\n")
                .strip();
    }

    private void element(String name) {
        if (name.endsWith("pre")) preformatted = !name.startsWith("/");
        if (name.matches("/?h[1-6]")) text.append("\n\n");
        switch (name) {
            case "p", "pre", "/pre", "blockquote", "dl", "hr" -> text.append("\n\n");
            case "/ul", "/ol", "br", "tr", "dt" -> text.append("\n");
            case "li" -> text.append("\n- ");
            case "td", "th" -> text.append("  ");
            case "dd" -> text.append("\n    ");
            default -> {}
        }
    }

    private void words(String escaped) {
        String words = escaped.replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&quot;", "\"")
                .replace("&amp;", "&");
        if (preformatted) {
            text.append(words);
            return;
        }
        String single = words.replaceAll("\\s+", " ");
        boolean fresh = text.length() == 0 || Character.isWhitespace(text.charAt(text.length() - 1));
        text.append(fresh ? single.stripLeading() : single);
    }
}
