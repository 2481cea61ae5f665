package grapevine.charts;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.tidy.Mark;
import grapevine.charts.tidy.PlotKind;
import grapevine.charts.tidy.PlotMapping;
import grapevine.charts.tidy.PlotOptions.Reference;
import grapevine.core.History;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A panel of a sweep's plot with a dot, a bar or a box for each mark, and an interval over its seeds. */
final class DotPanel {

    private final PlotMapping mapping;
    private final List<Mark> marks;
    private final Map<String, List<Mark>> entries;
    private final Band band;
    private final PlotKind kind;
    private final String along, quantity; // the column of the places, and the words for the values
    private final boolean sideways; // whether the metric is on the horizontal axis
    private final boolean scale; // whether the places are numbers, and not names

    DotPanel(PlotMapping mapping, List<Mark> marks, Band band, Optional<PlotKind> chosen) {
        this.mapping = mapping;
        this.marks = marks;
        kind = chosen.map(how -> how == PlotKind.LINES ? PlotKind.JOINED_DOTS : how)
                .orElse(mapping.line.isPresent() ? PlotKind.JOINED_DOTS : PlotKind.DOTS);
        this.band =
                band.filled() || (band == Band.LINES && chosen.equals(Optional.of(PlotKind.DOTS))) ? band : Band.RANGE;
        entries = PlotMapping.grouped(marks, mapping::entry);
        quantity = mapping.quantity(marks);
        sideways =
                !mapping.roles.metrics(mapping.data).contains(mapping.roles.ys().get(0));
        along = sideways ? mapping.roles.ys().get(0) : mapping.roles.x();
        scale = mapping.isNumeric(along) && !kind.isWide();
    }

    /** What some marks show, such as "accuracy against alpha". */
    static String title(PlotMapping mapping, List<Mark> marks) {
        String x = mapping.roles.x(),
                other =
                        mapping.roles.metrics(mapping.data).equals(mapping.roles.ys())
                                ? x
                                : mapping.roles.ys().get(0);
        return Quantity.words(mapping.quantity(marks))
                + (mapping.isNumeric(other) ? " against " : " by ")
                + words(mapping, other);
    }

    private static String words(PlotMapping mapping, String column) {
        return mapping.data.isMeasure(column) ? Quantity.words(column) : Quantity.column(column);
    }

    Chart chart(Map<String, Look> looks) {
        List<History> runs =
                marks.stream().filter(Mark::shown).map(Mark::numbers).toList();
        FigureBuilder plot = new FigureBuilder(title(mapping, marks), runs, Theme.height(entries.size()));
        String metric = marks.get(0).metric();
        PlotAxis values = axis(metric, true, mapping.isNumeric(metric));
        PlotPanel panel = new PlotPanel(plot, axis(along, false, scale), values, sideways);
        entries.forEach((name, own) -> panel.add(new Series(name, looks.get(name), points(own)), kind, band));
        panel.draw();
        notes(plot, runs);
        panel.markFailures(
                !mapping.data.highestIsBest().test(metric),
                TargetCost.of(metric).isPresent()
                        ? "did not reach the target"
                        : metric.matches("epsilon|maxEpsilon") ? "infinite or failed" : "diverged or failed");
        entries.forEach((name, own) ->
                MissingSeeds.note(plot.layout, name.isEmpty() ? Quantity.words(metric) : name, missing(own)));
        plot.layout.put("showlegend", !mapping.legend.isEmpty());
        Chart chart = Chart.of(plot.figure);
        return mapping.roles.baseline().isEmpty()
                ? chart
                : ReferenceLines.add(chart, List.of(Reference.ZERO), List.of());
    }

    /** On a scale, a mark without a score keeps its place, where it breaks the line and gets a cross. */
    private List<Series.Point> points(List<Mark> own) {
        return own.stream()
                .filter(mark -> mark.shown()
                        || (!sideways
                                && scale
                                && mark.of().runs().failed(mark.metric())
                                && place(mark, along, true).length > 0))
                .sorted(Comparator.comparingDouble(mark ->
                        mapping.line.map(column -> mark.level(column).number()).orElse(0.0)))
                .map(mark -> new Series.Point(0, mark.shown() ? values(mark) : new double[] {Double.NaN})
                        .across(place(mark, along, scale))
                        .labelled(mark.shown() ? mark.name(mapping.labels) : ""))
                .toList();
    }

    private double[] values(Mark mark) {
        return place(mark, mark.metric(), mapping.isNumeric(mark.metric()));
    }

    /** The numbers of a mark in a column, or the position of its name there. */
    private double[] place(Mark mark, String column, boolean numbers) {
        if (!numbers)
            return new double[] {
                mapping.categories(column).indexOf(mark.level(column).label())
            };
        if (!mapping.data.isMeasure(column))
            return Stream.ofNullable(mark.level(column).number())
                    .mapToDouble(number -> number)
                    .toArray();
        return Arrays.stream(mark.values(column))
                .map(value -> value / unit(column).size())
                .toArray();
    }

    /** Bytes are shown in kB, MB or GB, the same in all panels. */
    private Quantity.Unit unit(String column) {
        String axis = TargetCost.of(column).map(TargetCost::axis).orElse(column);
        if (!axis.equals("bytes")
                || !mapping.data.isMeasure(column)
                || (!column.equals(along) && mapping.roles.ys().size() > 1)) return PlotAxis.AS_MEASURED;
        return Quantity.unit(
                axis,
                mapping.marks.stream()
                        .flatMapToDouble(mark -> Arrays.stream(mark.values(column)))
                        .filter(Double::isFinite)
                        .max()
                        .orElse(0));
    }

    /** A scale is logarithmic for a metric that spreads over decades, and for another column whose values are far apart. */
    private PlotAxis axis(String column, boolean metric, boolean numbers) {
        if (!numbers) {
            boolean titled = marks.stream().map(mark -> mark.level(column)).anyMatch(level -> !level.name()
                    .equals(level.label()));
            return PlotAxis.names(titled ? words(mapping, column) : "", mapping.categories(column));
        }
        boolean factor = !mapping.data.isMeasure(column);
        double[] means = (factor ? mapping.marks : marks)
                .stream()
                        .mapToDouble(mark -> mean(metric ? values(mark) : place(mark, column, true)))
                        .toArray();
        if (!metric)
            return PlotAxis.scale(words(mapping, column), PlotAxis.spread(means, factor), factor)
                    .in(unit(column));
        return (kind.hasBars()
                        ? PlotAxis.scale(Quantity.words(quantity), false, false)
                        : PlotAxis.metric(quantity, means))
                .in(unit(column));
    }

    private void notes(FigureBuilder plot, List<History> runs) {
        List<Series.Point> seeds = marks.stream()
                .map(mark -> new Series.Point(0, mark.values(mark.metric())))
                .filter(point -> point.numbers().length > 1)
                .toList();
        String spans = seeds.isEmpty() ? "" : band.describe(runs, seeds);
        Words.subtitle(plot.layout, spans.replace(band.over(), kind.summary(band.over())));
        if (!MetricTable.coversCrashed(quantity)) Words.noteCrashes(plot.layout, runs);
        Map<String, History> examples = new LinkedHashMap<>();
        marks.stream().filter(Mark::shown).forEach(mark -> examples.putIfAbsent(mapping.entry(mark), mark.numbers()));
        Words.noteTestSamples(plot.layout, examples, quantity);
    }

    /** Says where an entry of the legend lacks dots, and why. */
    private String missing(List<Mark> own) {
        String x = mapping.roles.x();
        List<String> others = mapping.data.factors().stream()
                .filter(factor -> !mapping.legend.contains(factor) && !mapping.panels.contains(factor))
                .filter(factor -> factor.equals(x) || mapping.categories(factor).size() > 1)
                .toList();
        boolean onScale = others.equals(List.of(x)) && mapping.isNumeric(x);
        Map<String, History> places = new LinkedHashMap<>();
        own.forEach(mark -> places.put(onScale ? mark.level(x).label() : mark.name(others), mark.numbers()));
        return MissingSeeds.text(places, own.get(0).metric(), onScale ? "at " + x : "in");
    }

    private static double mean(double[] numbers) {
        return Arrays.stream(numbers).average().orElse(Double.NaN);
    }
}
