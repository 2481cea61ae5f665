package grapevine.charts.figure;

import java.util.List;

/** Gives a finished chart a lasting note or a default title, so that its class needs no public methods for this. */
public final class ChartNotes {
    private ChartNotes() {}

    /** The chart under a title that a paper's size leaves to the caption. */
    public static <C extends EditableChart<C>> C defaultTitle(C chart, String text) {
        return chart.defaultTitle(text);
    }

    /** The chart with these remarks on all its numbers; the same chart if there are none. */
    public static <C extends EditableChart<C>> C add(C chart, List<String> remarks) {
        if (remarks.isEmpty()) return chart;
        return chart.changeEach(figure ->
                MissingSeeds.note(figure.withObject("/layout"), MissingSeeds.ALL, String.join("; ", remarks)));
    }

    /** A chart's caption in LaTeX, with the formulas of its style. */
    public static String latexCaption(EditableChart<?> chart) {
        return chart.latexCaption();
    }

    /** The chart with its subtitle in the picture, also at a paper's size. */
    public static <C extends EditableChart<C>> C withSubtitle(C chart) {
        return chart.changeEach(figure -> Words.keep(figure.withObject("/layout"), "subtitle"));
    }
}
