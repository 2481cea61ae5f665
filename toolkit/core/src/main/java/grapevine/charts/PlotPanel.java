package grapevine.charts;

import grapevine.charts.figure.Crosses;
import grapevine.charts.figure.Css;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.HoverText;
import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.render.PointLabels;
import grapevine.charts.tidy.PlotKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws the series of one panel as lines, dots, bars or boxes, whether they come from a sweep, a table or arrays. */
final class PlotPanel {

    private static final double FOR_LABELS = 0.07; // of an axis, on each side
    private static final double ROOM = 0.7, APART = 0.14; // of a name: what its dots share, and the most between two
    private static final double WIDE = 0.8; // of a place, which its bars or boxes share
    private static final double SHIFT = 4, MOST_SHIFT = 16; // pixels between error bars at one number, and across all
    private static final double ROW = 0.09; // of the vertical axis, for a row of crosses
    private static final int MOST_WITH_EDGES = 60; // bins; edges would cover narrower ones
    private static final int MANY_DOTS = 100; // which are drawn small

    private static final int MOST_TEXTS = 2000; // for the pointer; more marks at plain numbers show their coordinates

    private record Part(Series series, PlotKind kind, Band band) {}

    private final FigureBuilder plot;
    private final PlotAxis along, values;
    private final boolean sideways;
    private final List<Part> parts = new ArrayList<>();
    private final Map<List<Object>, Double> stacks = new HashMap<>(); // the ends of bars, by place and sign
    private double spacing; // between two places that have bars or boxes
    private Range width, height;

    /** @param sideways whether the values lie along the horizontal axis */
    PlotPanel(FigureBuilder plot, PlotAxis along, PlotAxis values, boolean sideways) {
        this.plot = plot;
        this.along = along;
        this.values = values;
        this.sideways = sideways;
    }

    void add(Series series, PlotKind kind, Band band) {
        boolean each = band == Band.LINES && (kind == PlotKind.DOTS || kind == PlotKind.BOXES);
        if (!series.points().isEmpty())
            parts.add(new Part(series, kind, band.filled() || each || kind == PlotKind.LINES ? band : Band.RANGE));
    }

    /** Adds a series without points, which keeps its place in the legend. */
    void addToLegend(Series series, PlotKind kind) {
        parts.add(new Part(series, kind, Band.RANGE));
    }

    /** Draws the series and both axes. */
    void draw() {
        double[] places = parts.stream()
                .flatMap(part -> part.series.points().stream())
                .mapToDouble(Series.Point::x)
                .toArray();
        spacing = along.hasNames() ? 1 : leastDistance();
        boolean labels = parts.stream()
                .flatMap(part -> part.series.points().stream())
                .anyMatch(point -> !point.label().isEmpty());
        width = along.range(parts.stream().flatMapToDouble(this::widths).toArray());
        height = values.range(parts.stream().flatMapToDouble(this::heights).toArray());
        if (labels && !along.hasNames()) width = width.widened(FOR_LABELS);
        if (labels && !values.hasNames()) height = height.widened(FOR_LABELS);
        stacks.clear();
        for (int k = 0; k < parts.size(); k++) draw(k);
        if (sideways) turn();
        along.write(plot, sideways ? "y" : "x", width, places);
        values.write(plot, sideways ? "x" : "y", height, new double[] {0.5});
        if (parts.stream().anyMatch(part -> part.kind.hasBars())) {
            plot.layout.put("barmode", "overlay");
            if (height.low() == 0)
                plot.axis(sideways ? "x" : "y").withArray("/range").set(0, 0);
        }
    }

    private double leastDistance() {
        double[] places = parts.stream()
                .filter(part -> part.kind.isWide())
                .flatMap(part -> part.series.points().stream())
                .mapToDouble(Series.Point::x)
                .distinct()
                .sorted()
                .toArray();
        return IntStream.range(1, places.length)
                .mapToDouble(k -> places[k] - places[k - 1])
                .min()
                .orElse(1);
    }

    /** What the axis of the places has to hold. */
    private DoubleStream widths(Part part) {
        return part.series.points().stream()
                .flatMapToDouble(point -> part.kind.hasBins()
                        ? Arrays.stream(point.across())
                        : part.kind.isWide()
                                ? DoubleStream.of(point.x() - spacing / 2, point.x() + spacing / 2)
                                : ends(part.band.around(point.across()), point.x(), along));
    }

    /** What the axis of the values has to hold. */
    private DoubleStream heights(Part part) {
        DoubleStream ends = part.series.points().stream().flatMapToDouble(point -> switch (part.kind) {
            case BOXES -> Arrays.stream(point.numbers());
            case STACKED_BARS -> DoubleStream.of(stack(point) + point.mean());
            default ->
                DoubleStream.concat(DoubleStream.of(point.mean()), ends(point.around(part.band), point.mean(), values));
        });
        return part.kind.hasBars() ? DoubleStream.concat(ends, DoubleStream.of(0)) : ends;
    }

    /** An interval that reaches below a logarithmic axis counts down to half its mean. */
    private static DoubleStream ends(double[] interval, double mean, PlotAxis axis) {
        return Arrays.stream(interval).map(end -> axis.log() && end <= 0 ? mean / 2 : end);
    }

    /** Puts a bar on those at its place, and returns where it begins. */
    private double stack(Series.Point point) {
        List<Object> place = List.of(point.x(), point.mean() < 0);
        double base = stacks.getOrDefault(place, 0.0);
        if (Double.isFinite(point.mean())) stacks.put(place, base + point.mean());
        return base;
    }

    /** The parts that stand side by side with one: all of its kind, unless no two of them share a place. */
    private List<Integer> neighbours(int index) {
        PlotKind kind = parts.get(index).kind;
        if (kind == PlotKind.LINES || kind == PlotKind.STACKED_BARS || kind.hasBins()) return List.of(index);
        List<Integer> same = IntStream.range(0, parts.size())
                .filter(k -> parts.get(k).kind == kind)
                .boxed()
                .toList();
        Set<Double> taken = new HashSet<>();
        for (int k : same) {
            Band band = parts.get(k).band;
            for (double place : parts.get(k).series.points().stream()
                    .filter(point -> along.hasNames() || kind.isWide() || point.hasInterval(band))
                    .mapToDouble(Series.Point::x)
                    .distinct()
                    .toArray()) if (!taken.add(place)) return same;
        }
        return List.of(index);
    }

    private void draw(int index) {
        Part part = parts.get(index);
        if (part.series.points().isEmpty()) {
            ObjectNode entry = plot.curve(
                    part.series.name(),
                    part.kind == PlotKind.DOTS ? FigureBuilder.DOTS : FigureBuilder.BOTH,
                    List.of(FigureBuilder.gap()),
                    part.series.look(),
                    2.2,
                    6);
            entry.put("legendgroup", part.series.name());
            return;
        }
        List<Integer> group = neighbours(index);
        double rank = group.indexOf(index) - (group.size() - 1) / 2.0, room = WIDE * spacing / group.size();
        double step = part.kind.isWide() ? room : along.hasNames() ? Math.min(APART, ROOM / group.size()) : 0;
        Series series = part.series.moved(rank * step);
        int first = plot.figure.path("data").size();
        switch (part.kind) {
            case LINES -> {
                series.surroundings(plot, part.band, height);
                int size = series.points().size();
                describe(series.means(plot, FigureBuilder.mode(size), 2.2, size == 1 ? 9 : 6), part);
            }
            case BOXES -> {
                double wide = Math.min(0.5 * spacing, 0.8 * room);
                Boxes.draw(
                        plot,
                        series,
                        wide,
                        part.band != Band.LINES,
                        k -> place(part, part.series.points().get(k)),
                        this::value);
                if (part.band == Band.LINES)
                    LogGaps.declareNotPositive(each(series, part, wide / 2), 0); // the boxes have counted them
            }
            case DOTS, JOINED_DOTS -> dots(series, part);
            default -> bars(series, part, part.kind.hasBins() ? spacing : room);
        }
        if (step == 0 && rank != 0 && !sideways)
            for (int k = first; k < plot.figure.path("data").size(); k++)
                plot.figure
                        .at("/data/" + k)
                        .withObject("/meta")
                        .put(FigureBuilder.SHIFT, rank * Math.min(SHIFT, MOST_SHIFT / (group.size() - 1)));
        series.points().forEach(this::label);
    }

    private void dots(Series series, Part part) {
        if (part.band == Band.LINES) each(series, part, along.hasNames() ? APART / 2 : 0);
        else series.bars(plot, part.band, height, series.look().color());
        List<double[]> across = new ArrayList<>();
        for (Series.Point point : series.points())
            if (Double.isFinite(point.mean())
                    && Arrays.stream(point.across()).distinct().count() > 1) {
                for (double end : part.band.around(point.across()))
                    across.add(new double[] {width.floor(end), point.mean()});
                across.add(FigureBuilder.gap());
            }
        if (!across.isEmpty())
            plot.silent("", across, series.look().color(), 1.6).put("legendgroup", series.name());
        boolean joined = part.kind == PlotKind.JOINED_DOTS,
                many = series.points().size() > MANY_DOTS;
        ObjectNode dots =
                series.means(plot, joined ? FigureBuilder.BOTH : FigureBuilder.DOTS, 2, many ? 4 : joined ? 7 : 9);
        describe(dots, part);
        if (many)
            dots.withObject("/marker").put("color", Css.faded(series.look().color(), 0.6));
    }

    private void bars(Series series, Part part, double wide) {
        ObjectNode bars = plot.points(series.name(), "", series.means()).put("type", "bar");
        bars.remove("mode");
        describe(bars, part);
        double[] bin = series.points().get(0).across();
        bars.put("width", part.kind.hasBins() ? bin[1] - bin[0] : wide).put("legendgroup", series.name());
        bars.putObject("marker").put("color", series.look().color()).put("opacity", part.kind.hasBins() ? 0.6 : 0.85);
        if (part.kind.hasBins() && series.points().size() <= MOST_WITH_EDGES)
            bars.withObject("/marker/line").put("color", "#FFFFFF").put("width", 0.5);
        if (part.kind == PlotKind.STACKED_BARS)
            series.points().forEach(point -> bars.withArray("/base").add(stack(point)));
        else if (series.points().stream().anyMatch(point -> point.hasInterval(part.band)))
            series.bars(plot, part.band, height, "#000000").remove("legendgroup");
    }

    private ObjectNode each(Series series, Part part, double wide) {
        ObjectNode dots = series.each(plot, wide);
        HoverText.write(
                dots,
                part.series.points().stream()
                        .flatMap(point -> Arrays.stream(point.numbers())
                                .mapToObj(number -> new HoverText(place(part, point), value(number))))
                        .toList());
        return dots;
    }

    /** Lets the pointer show the place, the value, the interval and the label of each point. */
    private void describe(ObjectNode trace, Part part) {
        boolean plain = Stream.of(along, values)
                .allMatch(axis -> !axis.hasNames() && axis.time().isEmpty());
        if (plain && part.series.points().size() > MOST_TEXTS) return;
        List<HoverText> texts = new ArrayList<>();
        for (Series.Point point : part.series.points()) {
            double[] ends = point.around(part.band);
            String interval = ends[0] < ends[1] && part.kind != PlotKind.STACKED_BARS
                    ? " (" + value(ends[0]) + " to " + value(ends[1]) + ")"
                    : "";
            String label = point.label().isEmpty() ? "" : "\n" + point.label();
            texts.add(new HoverText(place(part, point), value(point.mean()) + interval + label));
        }
        HoverText.write(trace, texts);
    }

    private String place(Part part, Series.Point point) {
        return part.kind.hasBins()
                ? along.text(point.across()[0], width) + " to " + along.text(point.across()[1], width)
                : along.text(point.x(), width);
    }

    private String value(double number) {
        return values.text(number, height);
    }

    /** Dots that stand close above each other share a label. */
    private void label(Series.Point point) {
        if (point.label().isEmpty() || !Double.isFinite(point.x() + point.mean())) return;
        for (JsonNode note : plot.layout.path("annotations"))
            if (note.path("text").asText().equals(point.label())
                    && note.path("x").asDouble() == point.x()
                    && Math.abs(height.share(note.path("y").asDouble()) - height.share(point.mean())) < FOR_LABELS)
                return;
        PointLabels.mark(plot.note(point.x(), point.mean(), point.label(), 11), 4.5);
    }

    /** Exchanges x and y in all that was drawn. */
    private void turn() {
        for (JsonNode list : List.of(plot.figure.path("data"), plot.layout.path("annotations")))
            for (JsonNode node : list) {
                ObjectNode shape = (ObjectNode) node;
                shape.set("y", shape.replace("x", shape.get("y")));
                if (shape.path("type").asText().equals("bar")) shape.put("orientation", "h");
            }
        plot.layout.withObject("/meta").put(ReferenceLines.SIDEWAYS, true);
    }

    /** Puts a cross beyond the worst score wherever one is missing, with a row for each series that needs one. */
    void markFailures(boolean above, String why) {
        DoubleUnaryOperator beyond = rows -> above
                ? height.widened(rows * ROW).high()
                : height.widened(rows * ROW).low();
        int row = 0;
        for (Part part : parts) {
            double y = beyond.applyAsDouble(row + 0.5);
            List<double[]> crosses = part.series.points().stream()
                    .filter(point -> !Double.isFinite(point.mean()))
                    .map(point -> new double[] {point.x(), y})
                    .toList();
            if (crosses.isEmpty()) continue;
            Look cross = new Look(part.series.look().color(), "solid", "x");
            Crosses.declare(plot.curve("", FigureBuilder.DOTS, crosses, cross, 0, 8), above)
                    .put("showlegend", false)
                    .put("legendgroup", part.series.name())
                    .put("cliponaxis", false)
                    .put("hovertemplate", "%{x}: " + why + "<extra>%{fullData.legendgroup}</extra>");
            row++;
        }
        if (row == 0) return;
        plot.figure.findParents(FigureBuilder.INFINITE).forEach(meta -> ((ObjectNode) meta)
                .remove(FigureBuilder.INFINITE)); // crosses show them
        double edge = beyond.applyAsDouble(row);
        new Range(Math.min(edge, height.low()), Math.max(edge, height.high()), height.log()).write(plot.axis("y"));
        Words.addLimit(plot.layout, "×: " + why + ", so it has no score");
    }
}
