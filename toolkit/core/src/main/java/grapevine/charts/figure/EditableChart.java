package grapevine.charts.figure;

import grapevine.charts.json.ObjectNode;
import java.util.function.Consumer;

/** The changes that {@link ChartNotes} makes to a chart. They are protected, so that Tab does not offer them. */
public abstract class EditableChart<C extends EditableChart<C>> {

    /** A copy in which the figure of each plot is changed. */
    protected abstract C changeEach(Consumer<ObjectNode> change);

    /** A copy under a title that a paper's size leaves to the caption. */
    protected abstract C defaultTitle(String text);

    /** Its caption in LaTeX, with the formulas of its style. */
    protected abstract String latexCaption();
}
