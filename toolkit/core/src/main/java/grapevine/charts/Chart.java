package grapevine.charts;

import static grapevine.base.Records.require;

import grapevine.base.Notice;
import grapevine.base.files.FileNames;
import grapevine.base.files.StoredPaths;
import grapevine.charts.figure.EditableChart;
import grapevine.charts.figure.JsonFigure;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.NamedCurve;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.latex.LatexText;
import grapevine.charts.render.Grid;
import grapevine.charts.render.MissingGlyphs;
import grapevine.charts.render.Paper;
import grapevine.charts.render.Still;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tech.tablesaw.plotly.components.Figure;

/**
 * An immutable chart, live in notebooks and browsers, and a still image elsewhere; both are drawn from the same
 * numbers.
 *
 * <p>{@link Curves}, {@link Trajectories}, {@code Film}, {@code TopologyDrawing} and {@code LabelsChart} make the
 * charts of a run. Any other tablesaw figure becomes a chart by {@link #of(Figure)}:
 *
 * <pre>{@code
 * Chart.of(new Figure(Layout.builder("mine").build(), ScatterTrace.builder(x, y).build())).save(Path.of("mine.png"));
 * }</pre>
 */
public final class Chart extends EditableChart<Chart> implements Drawable {
    private final ChartLayout layout;
    private final ObjectNode plot; // before it is laid out; null for a grid or a film
    private final Grid grid; // null for all but a grid
    private final Film film; // null for all but a film
    private final Export export;
    private boolean warned;
    private String base64;

    private Chart(ChartLayout layout, ObjectNode plot, Grid grid, Film film, Export export) {
        this.layout = layout;
        this.plot = plot;
        this.grid = grid;
        this.film = film;
        this.export = export;
    }

    /**
     * A tablesaw figure in the colours and fonts of this toolkit, unless it has its own.
     *
     * <p>A second y axis needs its title and range in tablesaw's builder, since {@code y(...)}
     * changes only the left axis. Give the layout {@code yAxis2(axis)}, where the axis has
     * {@code side(Axis.Side.right)} and {@code overlaying(ScatterTrace.YAxis.Y)}, and give the
     * trace {@code yAxis(ScatterTrace.YAxis.Y2)}.
     */
    public static Chart of(Figure figure) {
        ObjectNode json = StrictJson.of(figure);
        if (!(figure instanceof JsonFigure)) Words.keep(json.withObject("/layout"), "title");
        return of(json);
    }

    /** A figure that plotly can read, in the colours and fonts of this toolkit. */
    static Chart of(ObjectNode figure) {
        return of(Theme.dressed(figure), Export.SCREEN);
    }

    private static Chart of(ObjectNode plot, Export export) {
        return new Chart(ChartLayout.of(plot, export.size()), plot, null, null, export);
    }

    /** A film, whose still image is made of other figures. */
    static Chart of(Film film) {
        return of(film, Export.SCREEN);
    }

    private static Chart of(Film film, Export export) {
        return new Chart(ChartLayout.of(film, export.size()), null, null, film, export);
    }

    /** Charts side by side, with letters and one legend: {@code Chart.row(a, b).size(Size.TWO_COLUMNS)}. */
    public static Chart row(Chart... charts) {
        return joined("row(charts)", charts.length, charts);
    }

    /**
     * Charts in rows and columns, with letters and one legend. Neighbours share an equal axis.
     *
     * <p>It takes only charts of one plot, so no films and no charts that have panels already. An axis is shared if it
     * has the same title and scale, unless you chose different ranges or ticks.
     */
    public static Chart grid(int columns, Chart... charts) {
        return joined("grid(columns, charts)", columns, charts);
    }

    /** Plots, runs or other things with a chart side by side: {@code Chart.row(Plot.of(x, y), run)}. */
    public static Chart row(Drawable... plots) {
        return row(charts(plots));
    }

    /** Plots, runs or other things with a chart in rows and columns, with letters and one legend. */
    public static Chart grid(int columns, Drawable... plots) {
        return grid(columns, charts(plots));
    }

    private static Chart[] charts(Drawable... plots) {
        return Arrays.stream(plots).map(Drawable::chart).toArray(Chart[]::new);
    }

    private static Chart joined(String call, int columns, Chart... charts) {
        require(charts.length > 0, call + " needs at least one chart, got none; Chart.row(a, b)");
        require(columns > 0, call + " needs at least 1 column, got " + columns + "; Chart.grid(2, a, b, c, d) has two");
        for (Chart chart : charts) {
            String other = chart.grid != null ? "a grid; Chart.grid(2, a, b, c, d) takes all at once" : "a film";
            require(
                    chart.film == null && chart.grid == null && !chart.layout.figure.has("frames"),
                    call + " needs charts of one plot each, got " + other);
            Still.require(chart.layout.figure);
        }
        Grid grid = new Grid(
                Math.min(columns, charts.length),
                Arrays.stream(charts).map(chart -> chart.plot).toList(),
                "",
                false);
        double fontSize = charts[0].export.fontSize();
        return of(grid, new Export(null, fontSize, () -> common(charts)));
    }

    private static Chart of(Grid grid, Export export) {
        return new Chart(ChartLayout.of(grid, export.size()), null, grid, null, export);
    }

    /** The origin that all panels share; empty if they differ. */
    private static String common(Chart... charts) {
        List<String> origins = Arrays.stream(charts)
                .map(chart -> chart.export.origin().get())
                .distinct()
                .toList();
        return origins.size() == 1 ? origins.get(0) : "";
    }

    /** The figure as it is drawn, to be copied and not to be changed. */
    JsonNode figure() {
        return layout.figure;
    }

    /** The title, or those of all panels; empty if there is none. */
    public String title() {
        return grid == null ? Words.title(plots().get(0).path("layout")) : grid.title();
    }

    /**
     * The title and the subtitle as one text, for the caption of the figure in a paper, such as "accuracy over rounds:
     * digits, ring(8); mean and range over 3 seeds". A paper's {@link #size} leaves the default ones out of the picture.
     */
    public String caption() {
        return (grid != null ? grid : new Grid(1, plots(), "", false)).caption();
    }

    @Override
    protected String latexCaption() {
        return Typesetter.of(plots().getFirst()).math()
                ? LatexText.withFormulas(caption())
                : LatexText.escape(caption());
    }

    /** The width of the picture in pixels of the page. */
    public int width() {
        return layout.width;
    }

    /** The height of the picture in pixels of the page. It grows if the texts leave too little for the plot. */
    public int height() {
        return layout.height();
    }

    /** The figure as plotly reads it, strict JSON: {@code data, layout, config}, and the {@code frames} of a film. */
    public String json() {
        return live().toString();
    }

    JsonNode live() {
        return layout.live();
    }

    /** The same chart under another title, which stands above all panels if there are several; empty for none. It stays at every size. */
    public Chart title(String text) {
        return title(Words.text(text), true);
    }

    /** The same chart under a title that a paper's size leaves to the caption. */
    @Override
    protected Chart defaultTitle(String text) {
        return title(text, false);
    }

    private Chart title(String text, boolean kept) {
        if (grid != null) return of(new Grid(grid.columns(), grid.figures(), text, kept), export);
        return changeEach(figure -> {
            Words.title(figure.withObject("/layout"), text);
            if (kept) Words.keep(figure.withObject("/layout"), "title");
        });
    }

    /**
     * The same chart with another line below its title, where it says what its bands span; empty for none. A note on
     * missing seeds, such as "2 of 6 seeds", stays.
     */
    public Chart subtitle(String text) {
        require(text != null, "subtitle(text) needs a text, got null; subtitle(\"\") is none");
        return changeEach(figure -> {
            MissingSeeds.subtitle(figure.withObject("/layout"), text);
            Words.keep(figure.withObject("/layout"), "subtitle");
        });
    }

    /**
     * The same chart with other colours of its curves and their bands: {@code chart.colors("black", "#D55E00")}. For a heat
     * map, two or more colours are its scale, from the lowest number to the highest; with numbers of both signs, a middle colour stands for 0.
     *
     * <p>By default, up to eight curves differ in hue, and dashes and symbols tell more of them apart. An algorithm has
     * the same colour in every chart, unless an earlier curve has that hue. Three or more curves whose names differ in
     * one number run from purple for the lowest to yellow.
     *
     * <p>Bars and boxes take one colour for all, or one for each; in a {@code Plot}, call {@code colour(x)} first to
     * give each its own. A graph and a reliability diagram refuse this call. If a style colours the same curve, the
     * later call wins.
     *
     * @param colors one for each curve, in the order of the legend, or for each bar or box: {@code #rrggbb}, {@code rgb(r,g,b)} or a basic name
     */
    public Chart colors(String... colors) {
        return change(figures -> NamedCurve.paint(figures, colors));
    }

    /**
     * The same by the curves' names, so that one map serves all charts of a paper: {@code chart.colors(Map.of("ours",
     * "black"))}. Other curves keep their colours.
     */
    public Chart colors(Map<String, String> byName) {
        return change(figures -> NamedCurve.paint(figures, byName));
    }

    /**
     * The same chart with other names of its curves, in the order of the legend. Without curves, they replace the names
     * of bars or boxes, or the methods or classes along a heat map.
     */
    public Chart names(String... names) {
        return change(figures -> NamedCurve.rename(figures, names));
    }

    /** The same chart with its legend at another place. Panels have one legend; a corner is that of the last panel. */
    public Chart legend(Legend place) {
        require(place != null, "legend(place) needs a place, got null; legend(Legend.NONE) is none");
        return changeEach(place::place);
    }

    /** The same chart with a changed horizontal axis: {@code chart.x(x -> x.title("round").range(0, 50))}. */
    public Chart x(UnaryOperator<ChartAxis> change) {
        return change(figures -> change.apply(ChartAxis.SAME).change(figures, "x"));
    }

    /** The same chart with a changed vertical axis: {@code chart.y(y -> y.log())}. */
    public Chart y(UnaryOperator<ChartAxis> change) {
        return change(figures -> change.apply(ChartAxis.SAME).change(figures, "y"));
    }

    /** The same heat map with a star at the cell of these two values: {@code map.star("0.9", "0.3")}. */
    public Chart star(String down, String across) {
        return changeEach(figure -> HeatMap.star(figure, down, across));
    }

    /**
     * The same chart in the style of a paper: {@code chart.style(Style.SERIF.lineWidth("ours", 2))}. The style finds
     * curves by their present names, so call {@link #names} first. It overrules the colours of earlier calls.
     */
    public Chart style(Style style) {
        require(style != null, "style(style) needs a style, got null; style(Style.SERIF)");
        return change(style::apply, new Export(export.chosen(), style.points(), export.origin()));
    }

    /**
     * The same chart with one of its panels changed, while the other calls change all of them:
     * {@code chart.panel(2, p -> p.y(y -> y.log()))}.
     *
     * @param index 0 for panel (a), 1 for (b); a chart of one plot has only panel 0
     */
    public Chart panel(int index, UnaryOperator<Chart> change) {
        String call = "panel(index, change)";
        int count = plots().size();
        require(index >= 0 && index < count, call + " needs an index from 0 to " + (count - 1) + ", got " + index);
        require(change != null, call + " needs a change, got null; panel(0, p -> p.title(\"ring\"))");
        if (grid == null) return change.apply(this);
        Chart panel = change.apply(of(plots().get(index), Export.SCREEN.from(export.origin())));
        require(
                panel != null && panel.grid == null && panel.film == null,
                call + " needs a change that returns a chart of one plot, got " + panel);
        Still.require(panel.layout.figure);
        List<ObjectNode> figures = new ArrayList<>(plots());
        figures.set(index, panel.plot);
        Export shared = panel.export.origin() == export.origin() ? export : export.from(() -> common(this, panel));
        return of(grid.with(figures), shared);
    }

    /**
     * The same chart in the size in which it will be printed: {@code chart.size(Size.ONE_COLUMN)}. If its texts need
     * more room, it grows downwards or its font shrinks, and {@code save} says so. The size of a film is that of its still image.
     *
     * <p>The legend names its factor once, and stands in a free corner of the plot if there is one, unless you chose
     * its place. At every size but {@link Size#SLIDE}, the default title and subtitle are left to the {@link #caption}.
     * Your own stay, and so do the titles of panels and notes that limit the result.
     *
     * <p>The plots keep at least 45 % of the chosen height. Titles and names break into lines, and names below a plot
     * slant if they do not fit side by side. An axis leaves out names only if they number clients or classes, or if
     * there are more than 100. Numbers in a heat map and labels of dots are left out if they have no room. {@code save}
     * says what is missing. Calls such as {@code colors} still take the long names of curves, as
     * in {@code drop = 0.1}.
     */
    public Chart size(Size size) {
        require(size != null, "size(size) needs a size, got null; size(Size.ONE_COLUMN)");
        return change(figures -> {}, new Export(size, export.fontSize(), export.origin()));
    }

    /** The figures that calls change: the only one, those of all panels, or the curves of a film. */
    List<ObjectNode> plots() {
        return grid != null ? grid.figures() : List.of(film != null ? film.lines() : plot);
    }

    @Override
    protected Chart changeEach(Consumer<ObjectNode> change) {
        return change(figures -> figures.forEach(change));
    }

    private Chart change(Consumer<List<ObjectNode>> change) {
        return change(change, export);
    }

    private Chart change(Consumer<List<ObjectNode>> change, Export next) {
        List<ObjectNode> changed = plots().stream().map(ObjectNode::deepCopy).toList();
        change.accept(changed);
        changed.forEach(Words::requireFormulas);
        if (grid != null) return of(grid.with(changed), next);
        return film != null ? of(film.with(changed.get(0)), next) : of(changed.get(0), next);
    }

    /** The still image, with two dots per pixel of the page unless {@link #size} chose another resolution. */
    public byte[] png() {
        return export.from(Export.NOWHERE).png(layout);
    }

    /** Its forms for narrow windows: the panels of a grid in two columns and in one, or a narrow plot. */
    List<ChartLayout> narrower() {
        if (film != null || !isDrawn() || layout.figure.has("frames")) return List.of();
        Stream<ChartLayout> forms = grid == null
                ? Stream.of(layout.narrow())
                : Stream.of(2, 1)
                        .filter(columns ->
                                columns < grid.columns() || (columns == grid.columns() && export.size() != null))
                        .map(columns -> ChartLayout.of(
                                new Grid(columns, grid.figures(), grid.heading(), grid.ownHeading()), null));
        return forms.filter(form -> form.width < layout.width).toList();
    }

    /** The still image for pages and notebooks, in few colours; drawn once. */
    synchronized String base64() {
        if (base64 == null) base64 = ScreenImages.SMALLEST.of(layout);
        return base64;
    }

    /** The same, larger but sooner, for a picture that the next one replaces. */
    String preview() {
        return ScreenImages.PREVIEWS.of(layout);
    }

    /** Part of a page that loads nothing from elsewhere: the still image, or the live chart if scripts run. */
    public String html() {
        return Page.part(this, true);
    }

    /**
     * Writes the chart in the format that the file's name ends in, completely or not at all. It warns on {@link
     * System#err} of characters that the font lacks, of a size or font that had to change, and of labels that have no room.
     *
     * <p>Names are never read as markup. The fonts come with Grapevine and are embedded, so every system draws the same
     * figure. For characters that they lack, such as Chinese ones, SVG and HTML use the viewer's fonts.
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
        String ending = FileNames.ending("save(file)", file, "pdf", "svg", "png", "html", "json");
        Paper.save("a chart needs", file, bytes(ending));
        if (ending.matches("pdf|svg|png")) warnOnce();
        return file;
    }

    private synchronized void warnOnce() {
        int rows = grid == null ? 1 : grid.rows(), columns = grid == null ? 1 : grid.columns();
        if (!warned) export.warnings(layout, rows, columns).forEach(Notice.CROWDED_FIGURE::print);
        warned = true;
    }

    /** Saves to a file by its name, such as {@code save("figure.pdf")}. */
    public Path save(String file) {
        return save(FileNames.path("save(file)", file));
    }

    private byte[] bytes(String ending) {
        return switch (ending) {
            case "pdf" -> export.pdf(layout);
            case "svg" -> export.svg(layout);
            case "png" -> {
                MissingGlyphs.reportPng(layout.still);
                yield export.png(layout);
            }
            case "html" -> Page.whole(this).getBytes(StandardCharsets.UTF_8);
            default -> json().getBytes(StandardCharsets.UTF_8);
        };
    }

    /** The same chart, whose PNG, PDF and SVG files contain this text in their metadata. */
    public Chart from(Supplier<String> origin) {
        return new Chart(layout, plot, grid, film, export.from(origin));
    }

    /** The same chart, whose files do not say how it was made. */
    public Chart withoutOrigin() {
        return from(Export.NOWHERE);
    }

    /** This chart. */
    @Override
    public Chart chart() {
        return this;
    }

    /** Whether the still image can be drawn; plotly knows more kinds of traces. */
    boolean isDrawn() {
        return layout.still.stream().allMatch(panel -> Still.knows(panel.figure()));
    }

    /** The title and the names in the legend. */
    @Override
    public String toString() {
        String legend = Words.curves(layout.figure).stream()
                .map(trace -> trace.path("name").asText())
                .filter(name -> !name.isEmpty())
                .collect(Collectors.joining(", "));
        return "Chart: " + title() + (legend.isEmpty() ? "" : " (" + legend + ")");
    }
}
