package grapevine.charts.figure;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Gives a finished chart a lasting note or a default title, so that its class needs no public methods for this. */
public final class ChartNotes {
    private static BiFunction<Object, Consumer<ObjectNode>, Object> editor;
    private static BiFunction<Object, String, Object> titler;

    private ChartNotes() {}

    /** Called by the class of charts. */
    public static void declare(
            BiFunction<Object, Consumer<ObjectNode>, Object> layouts, BiFunction<Object, String, Object> title) {
        editor = layouts;
        titler = title;
    }

    /** The chart under a title that a paper's size leaves to the caption. */
    @SuppressWarnings("unchecked") // the titler gives a chart for a chart
    public static <C> C defaultTitle(C chart, String text) {
        return (C) titler.apply(chart, text);
    }

    /** The chart with these remarks on all its numbers; the same chart if there are none. */
    public static <C> C add(C chart, List<String> remarks) {
        return remarks.isEmpty()
                ? chart
                : edit(chart, layout -> MissingSeeds.note(layout, MissingSeeds.ALL, String.join("; ", remarks)));
    }

    /** The chart with its subtitle in the picture, also at a paper's size. */
    public static <C> C withSubtitle(C chart) {
        return edit(chart, layout -> Words.keep(layout, "subtitle"));
    }

    @SuppressWarnings("unchecked") // the editor gives a chart for a chart
    private static <C> C edit(C chart, Consumer<ObjectNode> ofLayout) {
        return (C) editor.apply(chart, ofLayout);
    }
}
