package grapevine.charts;

import static grapevine.base.Records.require;

import grapevine.charts.tidy.PlotData;
import grapevine.charts.tidy.PlotKind;
import grapevine.charts.tidy.PlotMapping;
import grapevine.charts.tidy.PlotOptions;
import grapevine.charts.tidy.PlotRoles;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A plot of a sweep's results, in which any column can be x, y, the colour, the panel or the label. Immutable.
 *
 * <pre>{@code results.plot("spectralGap", "accuracy_min").colour("alpha").label("graph").save("gap.pdf");}</pre>
 *
 * <p>A column is a factor, a metric, {@code round}, {@code seed} or, for several metrics, {@code metric}. Means are taken
 * over seeds alone. If you have not said how to show a factor, its values get colours, or else panels, or else dashes. Dots are
 * joined only along a factor of numbers. Two factors with a metric as their colour are a heat map.
 */
public final class SweepPlot extends Plot {
    private final PlotData data;

    /** For the toolkit's own use; call {@code results.plot(x, y)}. */
    public SweepPlot(PlotData data, PlotRoles roles) {
        this(data, roles, PlotOptions.NONE, Optional.empty());
    }

    private SweepPlot(PlotData data, PlotRoles roles, PlotOptions options, Optional<Band> band) {
        super(roles, options, band);
        this.data = data;
    }

    @Override
    SweepPlot with(PlotRoles parts, PlotOptions more, Optional<Band> interval) {
        return new SweepPlot(data, parts, more, interval);
    }

    @Override
    void requireColumn(String call, String column) {
        data.require(call, column);
    }

    @Override
    Plot drawn(PlotKind kind) {
        if (!options.layers().isEmpty()) return super.drawn(kind);
        require(
                !kind.hasBins(),
                kind.call
                        + " needs one column, got a plot of a sweep; Plot.of(results.clients(), \"accuracy\") has one");
        return with(roles, options.with(PlotOptions::kind).to(Optional.of(kind)), band);
    }

    /** Gives each value of a column its own colour; those of further columns differ in dashes and symbols. */
    @Override
    public SweepPlot colour(String... columns) {
        return (SweepPlot) super.colour(columns);
    }

    /** Gives each value of a column its own panel. Of two columns, the first makes the rows. */
    @Override
    public SweepPlot panel(String... columns) {
        return (SweepPlot) super.panel(columns);
    }

    /** Writes the values of these columns beside each dot, or into the legend of curves. */
    @Override
    public SweepPlot label(String... columns) {
        return (SweepPlot) super.label(columns);
    }

    /** Chooses the interval over the seeds. By default, dots have the standard deviation, and curves the range. */
    @Override
    public SweepPlot band(Band band) {
        return (SweepPlot) super.band(band);
    }

    /** Draws the mean over the seeds as a bar from 0, with the colours side by side. */
    @Override
    public SweepPlot bars() {
        return (SweepPlot) super.bars();
    }

    /** Draws a box over the seeds; {@code Plot.of(results.clients(), x, y).boxes()} draws one over the clients. */
    @Override
    public SweepPlot boxes() {
        return (SweepPlot) super.boxes();
    }

    /** Draws the means over the seeds as dots, which no line joins. */
    @Override
    public SweepPlot dots() {
        return (SweepPlot) super.dots();
    }

    /** Shows only the final scores, also against the bytes or the time, which otherwise give curves. */
    public SweepPlot last() {
        return with(
                roles.with(PlotRoles::curves).to(false).with(PlotRoles::rounds).to(List.of()), options, band);
    }

    /** Shows the scores after these rounds instead of the last. Drawing rejects a round that was not measured. */
    public SweepPlot at(int... rounds) {
        require(rounds != null && rounds.length > 0, "at(rounds) needs a round, got none");
        return with(
                roles.with(PlotRoles::curves)
                        .to(false)
                        .with(PlotRoles::rounds)
                        .to(Arrays.stream(rounds).distinct().boxed().toList()),
                options,
                band);
    }

    /**
     * Shows differences from one value of a factor, paired by seed, with their 95 % confidence intervals.
     *
     * @param baseline as a legend names it, such as {@code FedAvg} or {@code alpha = 1}
     * @throws IllegalArgumentException unless exactly one factor has that value
     */
    public SweepPlot against(String baseline) {
        return with(
                roles.with(PlotRoles::baseline).to(data.find("against(baseline)", baseline)),
                options,
                band.or(() -> Optional.of(Band.CONFIDENCE)));
    }

    /** The chart, whose saved pictures {@code Results.from} computes again. */
    @Override
    public Chart chart() {
        require(
                roles.baseline().isEmpty() || !roles.curves() || roles.x().startsWith("round"),
                "against(baseline) needs curves over the rounds, by which it pairs them, got " + roles.x()
                        + "; last() pairs the final scores");
        PlotKind kind = options.kind().orElse(roles.isMap(data) ? PlotKind.HEAT_MAP : PlotKind.LINES);
        require(
                !roles.curves() || kind == PlotKind.LINES,
                kind.call + " needs final scores, got curves along " + roles.x()
                        + "; last() and at(rounds) choose scores");
        require(
                roles.isMap(data) == (kind == PlotKind.HEAT_MAP),
                kind.call
                        + (roles.isMap(data)
                                ? " needs a metric as x or y, got two factors"
                                : " needs two factors, got a metric; plot(\"alpha\", \"drop\").colour(\"accuracy\") has them"));
        Chart chart = new SweepPanels(new PlotMapping(data, roles), band, options.kind()).chart();
        return ReferenceLines.add(chart, options.references(), options.layers()).from(data.origin());
    }
}
