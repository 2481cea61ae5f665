package grapevine.charts;

import static grapevine.core.Records.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.charts.internal.figure.CurveColors;
import grapevine.charts.internal.figure.Panel;
import grapevine.charts.internal.figure.PlotlyText;
import grapevine.charts.internal.figure.StrictJson;
import grapevine.charts.internal.figure.Theme;
import grapevine.charts.internal.figure.Words;
import grapevine.charts.internal.render.Grid;
import grapevine.charts.internal.render.GridPage;
import grapevine.charts.internal.render.Labels;
import grapevine.charts.internal.render.MissingGlyphs;
import grapevine.charts.internal.render.Palette;
import grapevine.charts.internal.render.Paper;
import grapevine.charts.internal.render.Png;
import grapevine.charts.internal.render.Sized;
import grapevine.charts.internal.render.Still;
import grapevine.internal.names.FileNames;
import grapevine.internal.names.StoredPaths;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tech.tablesaw.plotly.components.Figure;

/**
 * An immutable chart, live in notebooks and browsers, and a still image elsewhere; both are drawn from the same
 * numbers.
 *
 * <p>{@link Curves}, {@link Trajectories}, {@link Film}, {@link TopologyDrawing} and {@link LabelsChart} make the
 * charts of a run. Any other tablesaw figure becomes a chart by {@link #of(Figure)}:
 *
 * <pre>{@code
 * Chart.of(new Figure(Layout.builder("mine").build(), ScatterTrace.builder(x, y).build())).save(Path.of("mine.png"));
 * }</pre>
 */
public final class Chart implements Drawable {
    private static final Supplier<String> NOWHERE = () -> "";
    private static final int WIDTH = 420; // of a panel, on a screen
    private static final int HEIGHT = 300;

    private final ObjectNode figure; // drawn by plotly
    private final List<Panel> still; // the figures of the still image, several for a film or a grid
    private final Grid grid; // null for all but a grid
    private final Size size;
    private final Supplier<String> origin;
    private String base64;

    private Chart(ObjectNode figure, List<Panel> still, Grid grid, Size size, Supplier<String> origin) {
        this.figure = figure;
        this.still = still;
        this.grid = grid;
        this.size = size != null ? size : Size.screen(width(), height());
        this.origin = origin;
    }

    /** A tablesaw figure in the colours and fonts of this toolkit, unless it has its own. */
    public static Chart of(Figure figure) {
        return of(StrictJson.of(figure));
    }

    /** A figure that plotly can read, in the colours and fonts of this toolkit. */
    static Chart of(ObjectNode figure) {
        ObjectNode dressed = Theme.dressed(figure);
        return new Chart(dressed, List.of(new Panel(dressed, 0, 0)), null, null, NOWHERE);
    }

    /** A film, whose still image is made of other figures. */
    static Chart of(ObjectNode live, List<Panel> still) {
        return new Chart(live, still, null, null, NOWHERE);
    }

    /** Charts side by side, with letters and one legend: {@code Chart.row(a, b).size(Size.TWO_COLUMNS)}. */
    public static Chart row(Chart... charts) {
        return joined("row(charts)", charts.length, charts);
    }

    /** Charts in rows and columns, with letters and one legend. Equal axes are shared. */
    public static Chart grid(int columns, Chart... charts) {
        return joined("grid(columns, charts)", columns, charts);
    }

    private static Chart joined(String call, int columns, Chart... charts) {
        require(charts.length > 0, call + " needs at least one chart, got none; Chart.row(a, b)");
        require(columns > 0, call + " needs at least 1 column, got " + columns + "; Chart.grid(2, a, b, c, d) has two");
        for (Chart chart : charts) {
            String other = chart.grid != null ? "a grid; Chart.grid(2, a, b, c, d) takes all at once" : "a film";
            require(
                    chart.still.size() == 1 && chart.grid == null,
                    call + " needs charts of one plot each, got " + other);
            Still.require(chart.figure);
        }
        Grid grid = new Grid(
                Math.min(columns, charts.length),
                Arrays.stream(charts).map(chart -> chart.figure).toList());
        return of(grid, WIDTH * grid.columns(), HEIGHT * grid.rows(), null, () -> common(charts));
    }

    private static Chart of(Grid grid, int width, int height, Size size, Supplier<String> origin) {
        List<Panel> panels = grid.panels(width, height);
        return new Chart(GridPage.of(panels, width, height), panels, grid, size, origin);
    }

    /** The origin that all panels share; empty if they differ. */
    private static String common(Chart... charts) {
        List<String> origins = Arrays.stream(charts)
                .map(chart -> chart.origin.get())
                .distinct()
                .toList();
        return origins.size() == 1 ? origins.get(0) : "";
    }

    /** The figure, to be copied and not to be changed. */
    JsonNode figure() {
        return figure;
    }

    /** The title, or those of all panels; empty if there is none. */
    public String title() {
        return grid == null ? Words.title(figure.path("layout")) : grid.title();
    }

    /** The width of the picture in pixels of the page. */
    public int width() {
        return figure.at("/layout/width").asInt();
    }

    /** The height of the picture in pixels of the page. */
    public int height() {
        return figure.at("/layout/height").asInt();
    }

    /** The figure as plotly reads it, strict JSON: {@code data, layout, config}, and the {@code frames} of a film. */
    public String json() {
        return PlotlyText.escape(Labels.live(figure)).toString();
    }

    /** The same chart under another title; empty for none. */
    public Chart title(String text) {
        return change("title(text)", figure -> Words.title(figure.withObject("/layout"), Words.text(text)));
    }

    /** The same chart with another line below its title, where it says what its bands span; empty for none. */
    public Chart subtitle(String text) {
        require(text != null, "subtitle(text) needs a text, got null; subtitle(\"\") is none");
        return change("subtitle(text)", figure -> Words.subtitle(figure.withObject("/layout"), text));
    }

    /**
     * The same chart with other colours of its curves and their bands: {@code chart.colors("black", "#D55E00")}.
     *
     * @param colors one for each curve, in the order of the legend: {@code #rrggbb}, {@code rgb(r,g,b)} or a basic name
     */
    public Chart colors(String... colors) {
        return change("colors(colors)", figure -> CurveColors.set(figure, colors));
    }

    /**
     * The same by the curves' names, so that one map serves all charts of a paper: {@code chart.colors(Map.of("ours",
     * "black"))}. Other curves keep their colours.
     */
    public Chart colors(Map<String, String> byName) {
        return change("colors(byName)", figure -> CurveColors.set(figure, byName));
    }

    /** The same chart with other names of its curves, in the order of the legend. */
    public Chart names(String... names) {
        return change("names(names)", figure -> Words.names(figure, names));
    }

    /** The same chart with its legend at another place. */
    public Chart legend(Legend place) {
        return change("legend(place)", figure -> place.place(figure.withObject("/layout")));
    }

    /** The same chart with a changed horizontal axis: {@code chart.x(x -> x.title("round").range(0, 50))}. */
    public Chart x(UnaryOperator<ChartAxis> change) {
        return change("x(change)", figure -> change.apply(ChartAxis.SAME).change(figure, "x"));
    }

    /** The same chart with a changed vertical axis: {@code chart.y(y -> y.log())}. */
    public Chart y(UnaryOperator<ChartAxis> change) {
        return change("y(change)", figure -> change.apply(ChartAxis.SAME).change(figure, "y"));
    }

    /** The same heat map with a star at the cell of these two values: {@code map.star("0.9", "0.3")}. */
    public Chart star(String down, String across) {
        return change("star(down, across)", figure -> HeatMap.star(figure, down, across));
    }

    private Chart change(String call, Consumer<ObjectNode> change) {
        int plots = grid == null ? 1 : grid.figures().size();
        require(
                grid == null,
                call + " needs a chart of one plot, got " + plots + " of them; change each before Chart.row(a, b)");
        require(
                still.size() == 1,
                call + " needs a chart without frames, got a film; run.trajectories(metric) draws the same numbers");
        ObjectNode changed = figure.deepCopy();
        change.accept(changed);
        JsonNode layout = changed.path("layout");
        int width = layout.path("width").asInt(), height = layout.path("height").asInt();
        if (Sized.is(changed)) Sized.fit(changed, width, height); // room and letters for new titles
        return new Chart(changed, List.of(new Panel(changed, 0, 0)), null, size, origin);
    }

    /** The same chart in the size in which it will be printed: {@code chart.size(Size.ONE_COLUMN)}. */
    public Chart size(Size size) {
        if (grid != null) return of(grid, size.across(), size.down(), size, origin);
        Chart sized = change("size(size)", figure -> Sized.fit(figure, size.across(), size.down()));
        return new Chart(sized.figure, sized.still, null, size, origin);
    }

    /** The still image, with two dots per pixel of the page unless {@link #size} chose another resolution. */
    public byte[] png() {
        return Png.of(Paper.image(still, size.page()), size.dots(), "");
    }

    /** The still image for pages and notebooks, in few colours; drawn once. */
    synchronized String base64() {
        if (base64 == null) {
            Size screen = Size.screen(width(), height());
            byte[] png = Png.of(Palette.reduce(Paper.image(still, screen.page())), screen.dots(), "");
            base64 = Base64.getEncoder().encodeToString(png);
        }
        return base64;
    }

    /** Part of a page that loads nothing from elsewhere: the still image, or the live chart if scripts run. */
    public String html() {
        return Page.part(this, true);
    }

    /**
     * Writes the chart in the format that the file's name ends in, completely or not at all. Characters that the font
     * of a PDF or PNG lacks are reported on {@link System#err}.
     *
     * @param file a name that ends in {@code .pdf}, {@code .svg}, {@code .png}, {@code .html} or {@code .json}
     * @return the file
     */
    public Path save(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        require(
                folder == null || Files.isDirectory(folder),
                "save(file) needs a folder that is there, got " + file + "; Files.createDirectories(Path.of(\""
                        + StoredPaths.text(folder) + "\")) makes it");
        return Paper.save("a chart needs", file, bytes(file));
    }

    /** Saves to a file by its name, such as {@code save("figure.pdf")}. */
    public Path save(String file) {
        return save(FileNames.path("save(file)", file));
    }

    private byte[] bytes(Path file) {
        String name = String.valueOf(file.getFileName());
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "pdf" -> Paper.pdf(still, size.page(), origin.get());
            case "svg" -> Paper.svg(still, size.page(), origin.get());
            case "png" -> {
                MissingGlyphs.reportPng(still);
                yield Png.of(Paper.image(still, size.page()), size.dots(), origin.get());
            }
            case "html" -> Page.whole(this).getBytes(StandardCharsets.UTF_8);
            case "json" -> json().getBytes(StandardCharsets.UTF_8);
            default ->
                throw new IllegalArgumentException(
                        "save(file) needs a name that ends in .pdf, .svg, .png, .html or .json, got " + name);
        };
    }

    /** The same chart, whose PNG, PDF and SVG files contain this text in their metadata. */
    public Chart from(Supplier<String> origin) {
        return new Chart(figure, still, grid, size, origin);
    }

    /** The same chart, whose files do not say how it was made. */
    public Chart withoutOrigin() {
        return from(NOWHERE);
    }

    /** This chart. */
    @Override
    public Chart chart() {
        return this;
    }

    /** Whether the still image can be drawn; plotly knows more kinds of traces. */
    boolean isDrawn() {
        return still.stream().allMatch(panel -> Still.knows(panel.figure()));
    }

    /** The title and the names in the legend. */
    @Override
    public String toString() {
        String legend = Words.curves(figure).stream()
                .map(trace -> trace.path("name").asText())
                .filter(name -> !name.isEmpty())
                .collect(Collectors.joining(", "));
        return "Chart: " + title() + (legend.isEmpty() ? "" : " (" + legend + ")");
    }

    /** @deprecated use {@code save("chart.html")} */
    @Deprecated
    public String page() {
        return Page.whole(this);
    }
}
