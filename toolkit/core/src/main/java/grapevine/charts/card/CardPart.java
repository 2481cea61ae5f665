package grapevine.charts.card;

import grapevine.charts.figure.Html;
import grapevine.charts.play.Labels;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A card, or a part of one, as HTML and as text. The HTML has no scripts and only inline styles, so Jupyter also shows it
 * in a notebook that is not trusted. It inherits the page's colours and shades them translucently, and so suits any theme.
 */
public record CardPart(String html, String text) {

    public static final CardPart NONE = new CardPart("", "");

    private static final int LONGEST = 400; // letters of a title or a note

    /** A whole card, whose text begins with its whole title. */
    public static CardPart card(String title, CardPart... parts) {
        CardPart body = column(List.of(parts));
        return new CardPart(
                "<div class=\"grapevine-card\" style=\"max-width:960px;margin:4px 0;padding:6px 10px;font-size:13px;"
                        + "line-height:1.4;text-align:left;border:1px solid " + CardCell.RULE + "\">"
                        + "<div style=\"font-weight:bold;word-wrap:break-word\">" + escaped(title) + "</div>\n"
                        + body.html + "</div>\n",
                title + "\n" + body.text);
    }

    /** A sentence in pale letters; nothing if it is empty. */
    public static CardPart note(String words) {
        return words.isEmpty()
                ? NONE
                : new CardPart(
                        "<div style=\"max-width:760px;margin:2px 0;opacity:0.75;font-size:12px\">" + escaped(words)
                                + "</div>\n",
                        words);
    }

    private static String escaped(String words) {
        return Html.escaped(Labels.shortened(words, LONGEST));
    }

    /** Parts under a heading. Sections stand side by side as far as there is room. */
    public static CardPart section(String heading, CardPart... parts) {
        CardPart body = column(List.of(parts));
        return new CardPart(
                "<div style=\"display:inline-block;vertical-align:top;max-width:100%;margin:8px 20px 2px 0\">"
                        + "<div style=\"font-weight:bold;font-size:12px\">" + escaped(heading) + "</div>" + body.html
                        + "</div>\n",
                ("\n" + heading + "\n" + body.text).stripTrailing());
    }

    /** This part behind a line that a click opens. The text form cannot fold, and has the whole part. */
    public CardPart folded(String line) {
        return new CardPart(
                "<details><summary style=\"cursor:pointer;font-size:12px;opacity:0.75\">" + escaped(line) + "</summary>"
                        + html + "</details>\n",
                text);
    }

    /** Parts that begin on a new line. */
    public static CardPart column(List<CardPart> parts) {
        return new CardPart(
                parts.stream().map(CardPart::html).collect(Collectors.joining("", "<div>", "</div>")),
                parts.stream()
                        .map(CardPart::text)
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining("\n")));
    }

    /** A picture in a format such as {@code png}. The text form leaves it out. */
    public static CardPart image(String format, byte[] bytes, int width, int height, String description) {
        return new CardPart(
                "<img alt=\"" + escaped(description) + "\" width=\"" + width + "\" height=\"" + height
                        + "\" style=\"margin:0;max-width:none;vertical-align:middle;background:none\" src=\"data:image/"
                        + format + ";base64,"
                        + Base64.getEncoder().encodeToString(bytes) + "\">",
                "");
    }
}
