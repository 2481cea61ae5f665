package grapevine.charts;

import grapevine.charts.figure.Panel;
import grapevine.charts.figure.PlotlyText;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.render.FreeCorner;
import grapevine.charts.render.Grid;
import grapevine.charts.render.GridPage;
import grapevine.charts.render.HiddenValues;
import grapevine.charts.render.Labels;
import grapevine.charts.render.PageLayout;
import grapevine.charts.render.PageSize;
import grapevine.charts.render.PointLabels;
import grapevine.charts.render.Sized;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A chart laid out on a page of pixels. If its texts leave too little for its plots, the page is larger than asked: higher
 * if that is enough, and otherwise wider too.
 */
final class ChartLayout {
    private static final int WIDTH = 420, HEIGHT = 300; // of a panel, on a screen
    private static final int NARROW = 400; // fits beside the file browser in a window of 900 pixels
    private static final double STEP = 1.06; // from one page that is too narrow to the next
    private static final double WIDEST = 10_000; // times the page that was asked for

    /** What plotly draws. */
    final ObjectNode figure;

    /** The figures of the still image, several for a film or a grid. */
    final List<Panel> still;

    final int width;
    private int height; // 0 until it is needed

    private ChartLayout(ObjectNode figure, List<Panel> still, int width, int height) {
        this.figure = figure;
        this.still = still;
        this.width = width;
        this.height = height;
    }

    /** @param size null for that of the figure */
    static ChartLayout of(ObjectNode plot, Size size) {
        if (size == null) return of(HiddenValues.noted(plot));
        return withLegend(
                prepared(List.of(plot), size, false),
                size,
                figures -> narrowest(
                        size.across(), width -> fitted(HiddenValues.noted(figures.get(0)), width, size.down(width))));
    }

    private static Optional<ChartLayout> fitted(ObjectNode plot, int width, int height) {
        ObjectNode fitted = plot.deepCopy();
        Sized.fit(fitted, width, height);
        return PageLayout.fits(fitted) ? Optional.of(of(fitted)) : Optional.empty();
    }

    /** This single plot with its legend below it, as narrow as its texts allow. */
    ChartLayout narrow() {
        if (width <= NARROW) return this;
        ObjectNode plot = figure.deepCopy();
        if (FreeCorner.hasLegend(plot)) Legend.BELOW.place(plot);
        int high = plot.at("/layout/height").asInt();
        return narrowest(
                NARROW,
                wide -> wide >= width
                        ? Optional.of(this)
                        : fitted(plot, wide, high)
                                .filter(form -> Sized.lacksNumbers(form.figure) == Sized.lacksNumbers(figure)));
    }

    /** The figure as plotly reads it. */
    JsonNode live() {
        return PlotlyText.escape(Labels.live(figure));
    }

    private static ChartLayout of(ObjectNode plot) {
        return new ChartLayout(
                plot, List.of(new Panel(plot, 0, 0)), plot.at("/layout/width").asInt(), 0);
    }

    /** @param size null for a screen */
    static ChartLayout of(Grid grid, Size size) {
        if (size == null) return laidOut(grid, null);
        String heading = size.isPaper() && !grid.ownHeading() ? "" : grid.heading();
        return withLegend(
                prepared(grid.figures(), size, true),
                size,
                figures -> laidOut(
                        new Grid(grid.columns(), figures, heading, true), size.forPanels(grid.rows(), grid.columns())));
    }

    private static ChartLayout laidOut(Grid grid, Size size) {
        return narrowest(size == null ? WIDTH * grid.columns() : size.across(), width -> grid.page(
                        width, size == null ? HEIGHT * grid.rows() : size.down(width))
                .map(page -> new ChartLayout(
                        GridPage.of(page.panels(), width, page.height()), page.panels(), width, page.height())));
    }

    /** @param size of the still image; null for that of the live film */
    static ChartLayout of(Film original, Size size) {
        Film film = original.with(HiddenValues.noted(original.lines()));
        ObjectNode live = film.live();
        if (size == null)
            return new ChartLayout(live, film.still(), live.at("/layout/width").asInt(), 0);
        Film printed = film.with(HiddenValues.noted(
                prepared(List.of(original.lines()), size, false).get(0)));
        return narrowest(size.across(), width -> Optional.of(printed.still(width, size.down(width)))
                .filter(panels -> panels.stream().allMatch(panel -> PageLayout.fits(panel.figure())))
                .map(panels -> new ChartLayout(live, panels, width, 0)));
    }

    /** Copies of figures with the texts that they have at a size. */
    private static List<ObjectNode> prepared(List<ObjectNode> figures, Size size, boolean panels) {
        List<ObjectNode> copies = figures.stream().map(ObjectNode::deepCopy).toList();
        if (size.isPaper()) copies.forEach(figure -> Words.leaveToCaption(figure, panels));
        copies.forEach(PointLabels::shorten);
        Words.shortenLegend(copies.stream().filter(FreeCorner::hasLegend).toList());
        return copies;
    }

    /** Puts a legend whose place nobody chose into a free corner, or else where it takes least from the plots. */
    private static ChartLayout withLegend(
            List<ObjectNode> figures, Size size, Function<List<ObjectNode>, ChartLayout> layOut) {
        List<Integer> holders = IntStream.range(0, figures.size())
                .filter(i -> FreeCorner.hasLegend(figures.get(i)))
                .boxed()
                .toList();
        if (holders.isEmpty()
                || holders.stream().anyMatch(i -> figures.get(i).path("layout").has("legend")))
            return layOut.apply(figures);
        BiFunction<Integer, Legend, ChartLayout> at = (holder, place) -> {
            List<ObjectNode> placed = new ArrayList<>(figures);
            placed.set(holder, figures.get(holder).deepCopy());
            place.place(placed.get(holder));
            placed.get(holder)
                    .withObject("/layout/legend")
                    .put("bgcolor", Theme.NO_COLOR); // plotly's legend is larger, and must hide nothing
            return layOut.apply(placed);
        };
        ChartLayout inside = at.apply(holders.get(0), Legend.TOP_RIGHT);
        return FreeCorner.of(inside.still, holders)
                .filter(corner -> inside.width == size.across())
                .map(corner -> at.apply(corner.panel(), Legend.corner(corner.left(), corner.top())))
                .orElseGet(() -> Stream.of(Legend.BELOW, Legend.RIGHT)
                        .map(place -> at.apply(holders.get(0), place))
                        .min(Comparator.<ChartLayout>comparingInt(layout -> layout.width)
                                .thenComparing(layout -> PageLayout.breaksLegend(
                                        layout.still.get(0).figure()))
                                .thenComparingInt(ChartLayout::height)
                                .thenComparingDouble(layout -> -layout.plotShare()))
                        .orElseThrow());
    }

    /** How much of the page the first plot takes. Its height counts twice, since pages are wider than high. */
    private double plotShare() {
        Rectangle2D plot = PageLayout.of(still.get(0).figure()).plot();
        return plot.getWidth() / width * Math.pow(plot.getHeight() / height(), 2);
    }

    private static ChartLayout narrowest(int asked, IntFunction<Optional<ChartLayout>> atWidth) {
        for (double scale = 1; scale < WIDEST; scale *= STEP) {
            Optional<ChartLayout> layout = atWidth.apply((int) Math.round(scale * Math.max(1, asked)));
            if (layout.isPresent()) return layout.get();
        }
        throw new IllegalStateException("Bug: no page is wide enough for this chart");
    }

    synchronized int height() {
        if (height == 0)
            for (Panel panel : still) height = Math.max(height, panel.top() + PageLayout.height(panel.figure()));
        return height;
    }

    /** Its page on a screen, or on paper if only a font size was chosen; NaN if there is none. */
    PageSize screen(double fontSize) {
        return Size.screen(width, height(), fontSize).page(width, height());
    }
}
