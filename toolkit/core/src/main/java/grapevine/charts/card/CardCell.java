package grapevine.charts.card;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.Html;
import grapevine.charts.figure.Quantity;
import grapevine.charts.play.Labels;

/**
 * A cell of a {@link CardTable}.
 *
 * @param style CSS declarations
 * @param numeric whether it is a number, whose decimal point the table aligns
 */
public record CardCell(String html, String text, String style, boolean numeric) {

    static final String RULE = "rgba(128,128,128,0.35)";

    public static final String BLUE = "#2F8FD0", ORANGE = "#E8730C";
    public static final CardCell EMPTY = words(""), GAP = words("…").pale();

    private static final int LONGEST = 400; // letters
    private static final double DEEPEST = 0.55; // the opacity up to which black and white text can both be read

    public static CardCell words(String text) {
        String brief = Labels.shortened(text, LONGEST).replaceAll("\\R", " ");
        return new CardCell(Html.escaped(brief), brief, "text-align:left;", false);
    }

    /** A whole number with all its digits, and any other with four. */
    public static CardCell number(double value) {
        return digits(Quantity.number(Math.abs(value) >= 1000 ? Math.rint(value) : value, 4));
    }

    /** A number that is formatted already. */
    public static CardCell digits(String number) {
        return new CardCell(number, number, "text-align:right;", true);
    }

    /** A share as a whole percentage, which is 0 or 100 only for nothing or all. */
    public static String percent(double share) {
        long whole = Math.round(100 * share);
        return (whole == 0 && share != 0 ? "< 1" : whole == 100 && share < 1 - 1e-4 ? "> 99" : "" + whole) + " %";
    }

    public static CardCell of(CardPart part) {
        return new CardCell(part.html(), part.text(), "text-align:center;", false);
    }

    /** An upright bar whose height is a share. */
    public static CardCell bar(double share, String color) {
        return of(new CardPart(
                        "<div style=\"margin:0 auto;width:28px;height:" + Math.max(1, Math.round(48 * share))
                                + "px;background-color:" + color + "\"></div>",
                        ""))
                .styled("vertical-align:bottom;height:50px");
    }

    /** Blue for a positive share and orange for a negative one, the deeper the larger it is. */
    public CardCell shaded(double share) {
        if (share == 0 || Double.isNaN(share)) return this;
        double opacity = Math.round(100 * DEEPEST * Math.min(1, Math.abs(share))) / 100.0;
        return styled("background-color:" + Css.faded(share > 0 ? BLUE : ORANGE, opacity));
    }

    public CardCell pale() {
        return styled("opacity:0.65");
    }

    public CardCell bold() {
        return styled("font-weight:bold");
    }

    public CardCell centred() {
        return styled("text-align:center");
    }

    /** Its words may take several lines. */
    public CardCell wrapped() {
        return styled("white-space:normal;word-wrap:break-word;max-width:260px");
    }

    public CardCell styled(String declarations) {
        return new CardCell(html, text, style + declarations + ";", numeric);
    }

    /** With other words in the text form, which has no colours. */
    public CardCell asText(String other) {
        return new CardCell(html, other, style, false);
    }
}
