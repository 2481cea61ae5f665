package grapevine.charts.render;

import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;

/**
 * The margins of a figure beside others, in pixels of the page, chosen so that their plots line up.
 *
 * @param left for the axis at the left
 * @param right for half a number of the axis below
 * @param top for the title
 * @param bottom for the axis below
 */
public record Frame(int left, int right, int top, int bottom) {

    static final Frame NONE = new Frame(0, 0, 0, 0);

    /** From one line of a title to the next. */
    static final int LINE = 15;

    /** Whether a figure has such margins. */
    static boolean has(JsonNode figure) {
        return !figure.at("/layout/margin/autoexpand").asBoolean(true);
    }

    static Frame of(JsonNode figure) {
        JsonNode margin = figure.at("/layout/margin");
        return new Frame(
                margin.path("l").asInt(),
                margin.path("r").asInt(),
                margin.path("t").asInt(),
                margin.path("b").asInt());
    }

    public void write(ObjectNode layout) {
        layout.putObject("margin")
                .put("l", left)
                .put("r", right)
                .put("t", top)
                .put("b", bottom)
                .put("autoexpand", false);
    }

    /** The larger of each margin. */
    Frame atLeast(Frame other) {
        return new Frame(
                Math.max(left, other.left),
                Math.max(right, other.right),
                Math.max(top, other.top),
                Math.max(bottom, other.bottom));
    }

    Frame plus(Frame other) {
        return new Frame(left + other.left, right + other.right, top + other.top, bottom + other.bottom);
    }
}
