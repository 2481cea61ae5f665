package grapevine.charts;

import static grapevine.core.Records.require;

import grapevine.charts.internal.tidy.PlotData;
import grapevine.charts.internal.tidy.PlotFactory;
import grapevine.charts.internal.tidy.PlotMapping;
import grapevine.charts.internal.tidy.PlotRoles;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A plot of a sweep's results, in which any column can be x, y, the colour, the panel or the label. Immutable.
 *
 * <pre>{@code results.plot("spectralGap", "accuracy_min").colour("alpha").label("graph").save("gap.pdf");}</pre>
 *
 * <p>A column is a factor, a metric, {@code round}, {@code seed} or, for several metrics, {@code metric}. Means are taken
 * over seeds alone: a factor without a part gets the colour, then the panels, and then the dashes. Dots are joined only
 * along a factor of numbers. Two factors with a metric as their colour are a heat map.
 */
public final class SweepPlot implements Drawable {
    private final PlotData data;
    private final PlotRoles roles;
    private final Optional<Band> band;

    static {
        PlotFactory.declare((data, roles) -> new SweepPlot(data, roles, Optional.empty()));
    }

    private SweepPlot(PlotData data, PlotRoles roles, Optional<Band> band) {
        this.data = data;
        this.roles = roles;
        this.band = band;
    }

    private SweepPlot with(String call, String... columns) {
        require(columns != null && columns.length > 0, call + "(columns) needs a column, got none");
        for (String column : columns) data.require(call + "(columns)", column);
        return new SweepPlot(data, roles.with(call + "s", List.of(columns)), band);
    }

    /** Gives each value of a column its own colour; those of further columns differ in dashes and symbols. */
    public SweepPlot colour(String... columns) {
        return with("colour", columns);
    }

    /** Gives each value of a column its own panel. Of two columns, the first makes the rows. */
    public SweepPlot panel(String... columns) {
        return with("panel", columns);
    }

    /** Writes the values of these columns beside each dot, or into the legend of curves. */
    public SweepPlot label(String... columns) {
        return with("label", columns);
    }

    /** Chooses the interval over the seeds. By default, dots have the standard deviation, and curves the range. */
    public SweepPlot band(Band band) {
        require(band != null, "band(band) needs a band, got null; Band.CONFIDENCE is one");
        return new SweepPlot(data, roles, Optional.of(band));
    }

    /** Shows only the final scores, also against the bytes or the time, which otherwise give curves. */
    public SweepPlot last() {
        return new SweepPlot(data, roles.with("curves", false).with("rounds", List.of()), band);
    }

    /** Shows the scores after these rounds instead of the last. Drawing rejects a round that was not measured. */
    public SweepPlot at(int... rounds) {
        require(rounds != null && rounds.length > 0, "at(rounds) needs a round, got none");
        return new SweepPlot(
                data,
                roles.with("curves", false)
                        .with("rounds", Arrays.stream(rounds).distinct().boxed().toList()),
                band);
    }

    /**
     * Shows differences from one value of a factor, paired by seed, with their 95 % confidence intervals.
     *
     * @param baseline as a legend names it, such as {@code FedAvg} or {@code alpha = 1}
     * @throws IllegalArgumentException unless exactly one factor has that value
     */
    public SweepPlot against(String baseline) {
        return new SweepPlot(
                data,
                roles.with("baseline", data.find("against(baseline)", baseline)),
                band.or(() -> Optional.of(Band.CONFIDENCE)));
    }

    /** The chart, whose saved pictures {@code Results.from} computes again. */
    @Override
    public Chart chart() {
        require(
                roles.baseline().isEmpty() || !roles.curves() || roles.x().startsWith("round"),
                "against(baseline) needs curves over the rounds, by which it pairs them, got " + roles.x()
                        + "; last() pairs the final scores");
        return new SweepPanels(new PlotMapping(data, roles), band).chart().from(data.origin());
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
