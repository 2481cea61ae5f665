package grapevine.charts;

import static grapevine.base.Records.require;

import grapevine.base.Component;
import grapevine.charts.figure.ChartNotes;
import grapevine.charts.tidy.DataColumn;
import grapevine.charts.tidy.Layer;
import grapevine.charts.tidy.PlotKind;
import grapevine.charts.tidy.PlotOptions;
import grapevine.charts.tidy.PlotOptions.Reference;
import grapevine.charts.tidy.PlotRoles;
import grapevine.charts.tidy.TableMapping;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tech.tablesaw.api.Table;

/**
 * A plot of arrays, of a function, or of the columns of any table. Immutable; it copies its numbers.
 *
 * <pre>{@code
 * Plot.of(rounds, errors).and("bound", rounds, bounds).y(y -> y.log());
 * Plot.of(results.clients(), "epsilon", "accuracy").colour("algorithm").boxes();
 * }</pre>
 *
 * <p>First say what is drawn and how. Calls such as {@code title}, {@code y} and {@code size} come last, since they
 * return the finished {@link Chart}. Missing and infinite numbers are left out, and the figure counts them.
 *
 * <p>It takes ten million values, and draws up to 50,000 dots in a panel, 100,000 cells, 100 colours and 26 panels. A
 * line of more than 20,000 points keeps the extremes of each stretch, and the figure says so.
 */
public sealed class Plot implements Drawable permits SweepPlot {

    private static final int SAMPLES = 400; // steps between the two ends of a function

    final PlotRoles roles;
    final PlotOptions options;
    final Optional<Band> band;

    Plot(PlotRoles roles, PlotOptions options, Optional<Band> band) {
        this.roles = roles;
        this.options = options;
        this.band = band;
    }

    private static Plot ofLayers(List<Layer> layers) {
        return new Plot(
                PlotRoles.of("", List.of(), false),
                PlotOptions.NONE.with(PlotOptions::layers).to(layers),
                Optional.empty());
    }

    /**
     * Plots columns of a table against the column x: {@code Plot.of(table, "round", "accuracy").colour("run")}. Rows with
     * the same x, colour and panel are shown as their mean, with an interval. A text column as y turns the plot sideways.
     *
     * <p>Dates, times and durations are drawn to scale, and times with a zone in UTC. Ranges, ticks
     * and {@code referenceAtX} then take seconds, for dates since 1970. Up to 25 bars or boxes
     * stand at equal distances.
     *
     * <p>If x differs between repetitions, as times and bytes do, each repetition is interpolated
     * linearly, and those that ran at an x are averaged. They are found by a column such as
     * {@code seed} or {@code run_id}; with {@code lines()}, any column will do that changes only
     * where x starts again. A repetition still counts less than one of its own steps before its
     * start and after its end.
     *
     * <p>Along x, up to 12 values such as 0.1, 1 and iid are names. Rows without a name stand under
     * one such as "no region". A colour without a finite value stays in the legend.
     *
     * @param more further columns for y, which the column {@code metric} tells apart
     * @throws IllegalArgumentException if the table lacks a column
     */
    public static Plot of(Table table, String x, String y, String... more) {
        require(more != null, "Plot.of(table, x, y) needs the names of columns, got null");
        List<String> ys =
                Stream.concat(Stream.of(y), Stream.of(more)).distinct().toList();
        return ofColumns("Plot.of(table, x, y)", table, x, ys);
    }

    /** Plots one column of a table: a histogram of numbers, or a bar that counts each text. */
    public static Plot of(Table table, String column) {
        return ofColumns("Plot.of(table, column)", table, column, List.of());
    }

    private static Plot ofColumns(String call, Table table, String x, List<String> ys) {
        Plot plot = ofLayers(Layer.of(call, table, x, ys));
        return plot.with(plot.options.withRemarksOf(table));
    }

    /** Plots numbers against their positions, a map's values against its keys, or a matrix as a heat map. */
    public static Plot of(Object y) {
        return of("", y);
    }

    /** Plots numbers against their positions, under a name: {@code Plot.of("ring", a).and("star", b).boxes()}. */
    public static Plot of(String name, Object y) {
        return ofLayers(List.of(Layer.of("Plot.of(y)", name, Optional.empty(), y)));
    }

    /**
     * Plots y against x: as a line if x only rises or only falls, and otherwise as dots. Each is an array, a list, a
     * stream, an NDArray or a table's column, of numbers or of texts. If y is a matrix, each of its rows is a repetition
     * with a number for each x, and the plot shows their mean; {@code colour("row")} shows each.
     *
     * @throws IllegalArgumentException if their lengths differ, or if there are more than ten million values
     */
    public static Plot of(Object x, Object y) {
        return of("", x, y);
    }

    /** Plots y against x, which are arrays or lists, under a name in the legend. */
    public static Plot of(String name, Object x, Object y) {
        return ofLayers(List.of(arrays("Plot.of(x, y)", name, x, y)));
    }

    /** Plots a function at the numbers of an array or a list: {@code Plot.of(rounds, t -> 1 / t)}. */
    public static Plot of(Object x, DoubleUnaryOperator function) {
        return of("", x, function);
    }

    /** Plots a function at the numbers of an array or a list, under a name in the legend. */
    public static Plot of(String name, Object x, DoubleUnaryOperator function) {
        return ofLayers(List.of(Layer.of("Plot.of(x, function)", name, x, function)));
    }

    /** Plots a function between two numbers: {@code Plot.of(0, 6.3, Math::sin)}. */
    public static Plot of(double from, double to, DoubleUnaryOperator function) {
        return of("", from, to, function);
    }

    /** Plots a function between two numbers, under a name in the legend. */
    public static Plot of(String name, double from, double to, DoubleUnaryOperator function) {
        return of(name, between("Plot.of(from, to, function)", from, to), function);
    }

    private static Layer arrays(String call, String name, Object x, Object y) {
        require(x != null, call + " needs an array or a list for x, got null");
        return Layer.of(call, name, Optional.of(x), y);
    }

    private static double[] between(String call, double from, double to) {
        require(
                from < to && Double.isFinite(to - from),
                call + " needs two finite numbers, the smaller one first, got " + from + " and " + to);
        return IntStream.rangeClosed(0, SAMPLES)
                .mapToDouble(k -> k == SAMPLES ? to : from + (to - from) * k / SAMPLES)
                .toArray();
    }

    /** A plot of the same class with other settings. */
    Plot with(PlotRoles parts, PlotOptions more, Optional<Band> interval) {
        return new Plot(parts, more, interval);
    }

    private Plot with(PlotOptions more) {
        return with(roles, more, band);
    }

    /** Adds y against x, which are arrays or lists, under a name in the legend. */
    public Plot and(String name, Object x, Object y) {
        return with(options.and(arrays("and(name, x, y)", name, x, y)));
    }

    /** Adds numbers against their positions, or a map's values against its keys, under a name in the legend. */
    public Plot and(String name, Object y) {
        return with(options.and(Layer.of("and(name, y)", name, Optional.empty(), y)));
    }

    /** Adds a function at the numbers of an array or a list, under a name in the legend. */
    public Plot and(String name, Object x, DoubleUnaryOperator function) {
        return with(options.and(Layer.of("and(name, x, function)", name, x, function)));
    }

    /** Adds a function between two numbers, under a name in the legend. */
    public Plot and(String name, double from, double to, DoubleUnaryOperator function) {
        return and(name, between("and(name, from, to, function)", from, to), function);
    }

    /** Rejects a name that is no column. */
    void requireColumn(String call, String column) {
        TableMapping.requireColumn(options.layers(), call, column);
    }

    private Plot role(String call, Component<PlotRoles, List<String>> role, String... columns) {
        require(columns != null && columns.length > 0, call + "(columns) needs a column, got none");
        for (String column : columns) requireColumn(call + "(columns)", column);
        return with(roles.with(role).to(List.of(columns)), options, band);
    }

    /**
     * Gives each value of a column its own colour; those of further columns differ in dashes and symbols. A column with
     * many different numbers shades dots, or the cells of a heat map.
     */
    public Plot colour(String... columns) {
        return role("colour", PlotRoles::colours, columns);
    }

    /** Gives each value of a column its own panel. Of two columns, the first makes the rows. */
    public Plot panel(String... columns) {
        return role("panel", PlotRoles::panels, columns);
    }

    /** Writes the values of these columns beside each dot, or into the legend of a sweep's curves. */
    public Plot label(String... columns) {
        return role("label", PlotRoles::labels, columns);
    }

    /**
     * Chooses the interval around a mean over seeds or rows. By default, dots and bars have the standard deviation, and
     * curves the range. {@code Band.LINES} shows each number instead.
     */
    public Plot band(Band band) {
        require(band != null, "band(band) needs a band, got null; Band.CONFIDENCE is one");
        return with(roles, options, Optional.of(band));
    }

    /**
     * Gives the numbers that were added last an interval that you have computed: {@code interval("low", "high")}.
     *
     * @param low the name of a column, or an array or list with a number for each y
     * @param high the same for the upper ends
     */
    public Plot interval(Object low, Object high) {
        String call = "interval(low, high)";
        return withLast(call, layer -> {
            DataColumn from = layer.numbers(call, low), to = layer.numbers(call, high);
            for (int row = 0; row < from.size(); row++)
                if (from.get(row) > to.get(row))
                    throw new IllegalArgumentException(call + " needs the lower end first, got " + from.get(row)
                            + " and " + to.get(row) + "; interval(error) takes distances from y");
            return layer.between(from, to);
        });
    }

    /**
     * Gives the numbers that were added last an interval that reaches equally far to both sides.
     *
     * @param error the name of a column, or an array or list with a number for each y, such as standard deviations
     */
    public Plot interval(Object error) {
        String call = "interval(error)";
        return withLast(call, layer -> {
            DataColumn half = layer.numbers(call, error), y = layer.upright().y();
            double[] low = new double[y.size()], high = new double[y.size()];
            for (int row = 0; row < low.length; row++) {
                if (half.get(row) < 0)
                    throw new IllegalArgumentException(call + " needs numbers of at least 0, got " + half.get(row));
                low[row] = y.get(row) - half.get(row);
                high[row] = y.get(row) + half.get(row);
            }
            return layer.between(DataColumn.numbers("± " + half.name(), low), DataColumn.numbers("", high));
        });
    }

    private Plot withLast(String call, UnaryOperator<Layer> change) {
        require(
                !options.layers().isEmpty(),
                call + " needs a table or arrays, got a sweep; band(band) chooses its interval");
        List<Layer> layers = new ArrayList<>(options.layers());
        layers.add(change.apply(layers.remove(layers.size() - 1)));
        return with(options.with(PlotOptions::layers).to(List.copyOf(layers)));
    }

    /**
     * Adds a dashed line at a value, in every panel: {@code reference("chance", 0.1)}. It is upright in a histogram and
     * beside horizontal bars. The name may be empty.
     */
    public Plot reference(String name, double value) {
        return constant("reference(name, value)", name, "", value);
    }

    /** Adds a dashed curve along the plot's x, in every panel: {@code reference("bound", t -> 1 / t)}. */
    public Plot reference(String name, DoubleUnaryOperator function) {
        require(name != null && function != null, "reference(name, function) needs a name and a function, got null");
        return with(options.and(new Reference(name, "y", OptionalDouble.empty(), function)));
    }

    /** Adds an upright dashed line at an x, in every panel: {@code referenceAtX("attack begins", 50)}. */
    public Plot referenceAtX(String name, double x) {
        return constant("referenceAtX(name, x)", name, "x", x);
    }

    private Plot constant(String call, String name, String axis, double value) {
        require(
                name != null && Double.isFinite(value),
                call + " needs a name and a finite number, got " + name + " and " + value);
        return with(options.and(new Reference(name, axis, OptionalDouble.of(value), x -> value)));
    }

    /** The same plot with another kind for what was given since the last choice of one. */
    Plot drawn(PlotKind kind) {
        return with(options.drawn(kind));
    }

    /**
     * Joins the points by lines; those of arrays in their order. Like the other kinds, it holds for all that was given
     * since the last such call: {@code Plot.of("measured", x, y).dots().and("fitted", x, z).lines()}.
     */
    public Plot lines() {
        return drawn(PlotKind.LINES);
    }

    /** Draws a dot for each row of a table; at names, or with a {@link #band}, one for each mean. At most 50,000. */
    public Plot dots() {
        return drawn(PlotKind.DOTS);
    }

    /** Draws bars from 0, with the colours side by side. */
    public Plot bars() {
        return drawn(PlotKind.BARS);
    }

    /** Draws bars from 0, with the colours on top of each other. */
    public Plot stackedBars() {
        return drawn(PlotKind.STACKED_BARS);
    }

    /**
     * Draws a box from the first to the third quartile of the numbers at each x, as NumPy computes them. Whiskers reach
     * the farthest number within 1.5 heights of the box, and those beyond are dots.
     */
    public Plot boxes() {
        return drawn(PlotKind.BOXES);
    }

    /** Counts the numbers of one column or array in bins of a round width, which all colours and panels share. */
    public Plot histogram() {
        return drawn(PlotKind.HISTOGRAM);
    }

    /** Draws a histogram with the area 1, beside which {@code reference(name, function)} can draw a known density. */
    public Plot density() {
        return drawn(PlotKind.DENSITY);
    }

    /** Gives a histogram or a density exactly this many bins, from its lowest to its highest number. */
    public Plot bins(int count) {
        require(count >= 1 && count <= 1000, "bins(count) needs 1 to 1,000 bins, got " + count);
        return with(options.with(PlotOptions::bins).to(count));
    }

    /**
     * Draws a cell for each x and y, shaded by the mean of the column that {@link #colour} names, or else by its number of
     * rows. A matrix has a cell for each number.
     */
    public Plot heatMap() {
        return drawn(PlotKind.HEAT_MAP);
    }

    /** The finished chart, which {@link Chart#row} can put beside others. */
    @Override
    public Chart chart() {
        return ChartNotes.add(new TablePanels(options, roles, band).chart(), options.remarks());
    }

    /** The chart under another title; see {@link Chart#title(String)}. */
    public Chart title(String text) {
        return chart().title(text);
    }

    /** The chart in the size in which it will be printed; see {@link Chart#size(Size)}. */
    public Chart size(Size size) {
        return chart().size(size);
    }

    /** The chart in the style of a paper; see {@link Chart#style(Style)}. */
    public Chart style(Style style) {
        return chart().style(style);
    }

    /** The chart with a colour for each entry of its legend; see {@link Chart#colors(String...)}. */
    public Chart colors(String... colors) {
        return chart().colors(colors);
    }

    /** The chart with its legend at another place; see {@link Chart#legend(Legend)}. */
    public Chart legend(Legend place) {
        return chart().legend(place);
    }

    /** The chart with a changed horizontal axis; see {@link Chart#x(UnaryOperator)}. */
    public Chart x(UnaryOperator<ChartAxis> change) {
        return chart().x(change);
    }

    /** The chart with a changed vertical axis; see {@link Chart#y(UnaryOperator)}. */
    public Chart y(UnaryOperator<ChartAxis> change) {
        return chart().y(change);
    }

    /** Writes the chart to a file whose name ends in {@code .pdf}, {@code .svg}, {@code .png}, {@code .html} or {@code .json}. */
    public Path save(Path file) {
        return chart().save(file);
    }

    /** Saves to a file by its name, such as {@code save("figure.pdf")}. */
    public Path save(String file) {
        return chart().save(file);
    }

    /** The title and the names in the legend. */
    @Override
    public String toString() {
        return chart().toString();
    }
}
