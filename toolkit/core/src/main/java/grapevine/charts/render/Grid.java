package grapevine.charts.render;

import grapevine.charts.figure.AxisNames;
import grapevine.charts.figure.Css;
import grapevine.charts.figure.Panel;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Figures in rows and columns, with letters and one legend. Their plots are aligned, and all are equally large.
 *
 * @param columns the number of figures in a row
 * @param figures row by row
 * @param heading the title above all; empty for none
 * @param ownHeading whether the user chose it
 */
public record Grid(int columns, List<ObjectNode> figures, String heading, boolean ownHeading) {

    /** The pixels by which a title may be wider than its plot. */
    static final int BEYOND = 6;

    /** The key under which an axis keeps the title that only its neighbour shows. */
    static final String SHARED_TITLE = "sharedTitle";

    private static final Frame PADDING = new Frame(4, BEYOND, 3, 3); // around a figure and its texts

    /** The panels of a grid, on a page of this height in pixels. */
    public record Page(List<Panel> panels, int height) {}

    public int rows() {
        return (figures.size() + columns - 1) / columns;
    }

    /** The title above all, or else the titles of all figures. */
    public String title() {
        if (!heading.isEmpty()) return heading;
        return figures.stream()
                .map(figure -> Words.title(figure.path("layout")))
                .filter(title -> !title.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** The same with other figures. */
    public Grid with(List<ObjectNode> others) {
        return new Grid(columns, others, heading, ownHeading);
    }

    /** The titles and the subtitles, each with the letters of its figures unless all agree. */
    public String caption() {
        List<ObjectNode> drawn = figures.stream().map(ObjectNode::deepCopy).toList();
        HiddenValues.note(drawn);
        return Stream.of(
                        heading.isEmpty() ? CommonText.joined(figures, Words::title) : heading,
                        CommonText.joined(drawn, Words::subtitle))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /**
     * A panel for each figure, and one for each of the title, the legend and the subtitle. The page is higher than
     * asked if the texts leave too little for the plots.
     *
     * @return nothing if the page is too narrow
     */
    public Optional<Page> page(int width, int height) {
        List<ObjectNode> parts = parts(width, height);
        ObjectNode above = CommonText.of(parts.get(0), heading, Css.hex(Theme.ink(parts.get(0))), width);
        ObjectNode under = CommonText.subtitles(parts, width);
        int holder = CommonLegend.holder(figures);
        ObjectNode legend = CommonLegend.of(parts, holder < 0 ? null : figures.get(holder), width);
        LegendBox box = CommonLegend.box(legend);
        int beside = box.place() == LegendBox.Place.RIGHT ? box.width() : 0,
                below = box.place() == LegendBox.Place.BELOW ? box.height() + PADDING.bottom() : 0;
        int top = height(above), others = top + below + height(under);
        Plots plots = new Plots(parts, legend);
        if (!plots.fit(
                width - beside,
                Math.max(height - others, beside > 0 ? box.height() + Frame.LINE : 0),
                PlotLayout.leastOf(height / rows()))) return Optional.empty();
        List<Panel> panels = plots.panels(top);
        int end = Math.max(height - below - height(under), top + plots.height());
        box = CommonLegend.box(legend);
        switch (box.place()) {
            case RIGHT -> panels.add(new Panel(legend, width - beside, top + Frame.LINE));
            case BELOW -> panels.add(new Panel(legend, (width - box.width()) / 2, end));
            case INSIDE -> {
                Panel panel = panels.get(holder);
                Rectangle2D area = box.inside(PageLayout.of(panel.figure()).plot());
                panels.add(new Panel(legend, panel.left() + (int) area.getX(), panel.top() + (int) area.getY()));
            }
            case NONE -> {}
        }
        if (top > 0) panels.add(new Panel(above, 0, 0));
        if (height(under) > 0) panels.add(new Panel(under, 0, end + below));
        int room = box.place() == LegendBox.Place.INSIDE ? plots.across : width;
        boolean fits = box.width() <= room && CommonText.fits(above) && CommonText.fits(under);
        return fits ? Optional.of(new Page(panels, end + below + height(under))) : Optional.empty();
    }

    private static int height(JsonNode figure) {
        return figure.at("/layout/height").asInt();
    }

    /** Copies of the figures with letters, one font and shared axes. */
    private List<ObjectNode> parts(int width, int height) {
        List<ObjectNode> parts = figures.stream().map(ObjectNode::deepCopy).toList();
        Typesetter type = new Typesetter(
                Typesetter.of(parts.get(0)).face(),
                parts.stream().anyMatch(part -> Typesetter.of(part).math()));
        for (int i = 0; i < parts.size(); i++) {
            ObjectNode part = parts.get(i), layout = part.withObject("/layout");
            Words.title(layout, (letter(i) + " " + Words.panelTitle(part)).strip());
            if (!Typesetter.of(part).math()) {
                Words.change(part, type::literal);
                AxisNames.forbidFormulas(part);
            }
            type.write(part);
            Sized.fit(part, width / columns, height / rows());
        }
        for (int row = 0; row < rows(); row++)
            shareWithNeighbors(parts.subList(row * columns, Math.min(parts.size(), (row + 1) * columns)), "y");
        for (int column = 0; column < columns; column++)
            shareWithNeighbors(
                    IntStream.iterate(column, i -> i < parts.size(), i -> i + columns)
                            .mapToObj(parts::get)
                            .toList(),
                    "x");
        HiddenValues.note(parts);
        return parts;
    }

    private static void shareWithNeighbors(List<ObjectNode> figures, String letter) {
        List<List<Object>> axes =
                figures.stream().map(figure -> says(figure, letter)).toList();
        for (int from = 0, to = 1; to <= figures.size(); to++)
            if (to == figures.size() || !axes.get(to).equals(axes.get(from))) {
                if (to - from > 1 && !axes.get(from).isEmpty()) share(figures.subList(from, to), letter);
                from = to;
            }
    }

    /** Gives equal axes the same range. Only the leftmost or the lowest keeps its title and numbers. */
    private static void share(List<ObjectNode> figures, String letter) {
        List<Range> ranges = figures.stream()
                .map(figure -> StillAxis.range(Shapes.of(figure), letter))
                .toList();
        List<Range> used = new ArrayList<>(); // an empty panel must not widen its neighbours
        for (int i = 0; i < figures.size(); i++)
            if (!figures.get(i).path("data").isEmpty()) used.add(ranges.get(i));
        if (used.isEmpty()) used = ranges;
        double low = used.stream().mapToDouble(Range::low).min().orElseThrow(),
                high = used.stream().mapToDouble(Range::high).max().orElseThrow();
        boolean log = ranges.get(0).log(), differ = ranges.stream().distinct().count() > 1;
        for (int i = 0; i < figures.size(); i++) {
            ObjectNode axis = figures.get(i).withObject("/layout/" + letter + "axis");
            if (differ) {
                axis.remove("dtick");
                axis.putArray("range").add(log ? Math.log10(low) : low).add(log ? Math.log10(high) : high);
            }
            if (i != (letter.equals("y") ? 0 : figures.size() - 1))
                axis.put("showticklabels", false)
                        .put(SHARED_TITLE, Words.title(axis))
                        .remove("title");
        }
    }

    /**
     * What axes must have in common to be shared: title, scale, direction, names, and the ends and ticks if chosen.
     * Empty if nothing says what an axis shows.
     */
    private static List<Object> says(JsonNode figure, String letter) {
        JsonNode axis = figure.at("/layout/" + letter + "axis");
        List<String> names = StillAxis.names(Shapes.of(figure), letter);
        if (Words.title(axis).isEmpty() && names.isEmpty() && !axis.has("range")) return List.of();
        return List.of(
                Words.title(axis),
                Quantity.Unit.of(axis),
                axis.path("type").asText().equals("log"),
                StillAxis.isReversed(figure, letter),
                names,
                axis.path("visible").asBoolean(true),
                axis.path("autorange").asBoolean(true) ? "" : axis.path("range"),
                axis.path("tickvals"));
    }

    /** (a) for the first panel, (b) for the second. */
    static String letter(int i) {
        return "(" + (char) ('a' + i % 26) + ")";
    }

    /** The size of all plots, and the margins that the largest texts of each row and each column need. */
    private final class Plots {
        private final List<ObjectNode> parts;
        private final ObjectNode legend;
        private final Frame[] ofColumn = new Frame[columns], ofRow = new Frame[rows()];
        private int across;
        private int down;

        Plots(List<ObjectNode> parts, ObjectNode legend) {
            this.parts = parts;
            this.legend = legend;
            Arrays.fill(ofColumn, PADDING);
            Arrays.fill(ofRow, PADDING);
        }

        /** Lets the margins grow until they suffice, and says whether the plots are then wide enough. */
        boolean fit(int width, int height, int leastPlot) {
            for (int least = leastPlot; ; ) {
                int sides = Arrays.stream(ofColumn)
                        .mapToInt(frame -> frame.left() + frame.right())
                        .sum();
                across = (width - sides) / columns;
                down = Math.max(least, (height - margins()) / rows());
                if (across < PlotLayout.LEAST_WIDTH) return false;
                List<Frame> before = frames();
                boolean fit = true;
                for (int i = 0; i < parts.size(); i++) {
                    PlotLayout layout = new PlotLayout(parts.get(i), across, down, BEYOND);
                    Frame needed = layout.frame().plus(PADDING);
                    ofColumn[i % columns] = ofColumn[i % columns].atLeast(needed);
                    ofRow[i / columns] = ofRow[i / columns].atLeast(needed);
                    least = Math.max(least, layout.leastHeight());
                    fit &= layout.fits(across);
                }
                CommonLegend.fitInto(legend, across);
                least = Math.max(least, CommonLegend.box(legend).leastPlot());
                if (least > down) Arrays.fill(ofColumn, PADDING); // higher plots may need smaller margins
                else if (frames().equals(before)) return fit;
            }
        }

        private int margins() {
            return Arrays.stream(ofRow)
                    .mapToInt(frame -> frame.top() + frame.bottom())
                    .sum();
        }

        int height() {
            return margins() + rows() * down;
        }

        private List<Frame> frames() {
            List<Frame> frames = new ArrayList<>();
            for (int i = 0; i < parts.size(); i++) {
                Frame column = ofColumn[i % columns], row = ofRow[i / columns];
                frames.add(new Frame(column.left(), column.right(), row.top(), row.bottom()));
            }
            return frames;
        }

        List<Panel> panels(int first) {
            List<Panel> panels = new ArrayList<>();
            int left = 0, top = first;
            for (Frame frame : frames()) {
                ObjectNode part = parts.get(panels.size()), layout = part.withObject("/layout");
                int width = frame.left() + across + frame.right(), height = frame.top() + down + frame.bottom();
                frame.write(layout.put("width", width).put("height", height));
                panels.add(new Panel(part, left, top));
                left = panels.size() % columns == 0 ? 0 : left + width;
                if (left == 0) top += height;
            }
            return panels;
        }
    }
}
