package grapevine.charts;

import static grapevine.base.Records.require;

import grapevine.charts.figure.Bins;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.HoverText;
import grapevine.charts.figure.LogBins;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Thinned;
import grapevine.charts.figure.TimeScale;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.tidy.DataColumn;
import grapevine.charts.tidy.Layer;
import grapevine.charts.tidy.Level;
import grapevine.charts.tidy.PlotKind;
import grapevine.charts.tidy.PlotMapping;
import grapevine.charts.tidy.PlotOptions;
import grapevine.charts.tidy.PlotRoles;
import grapevine.charts.tidy.Repetitions;
import grapevine.charts.tidy.RowGroup;
import grapevine.charts.tidy.TableMapping;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Draws the panels of a plot of tables and arrays. */
final class TablePanels {

    private static final int MOST_DOTS = 50_000, MOST_BARS = 2_000, MOST_LABELS = 500, MOST_CELLS = 100_000;
    private static final int MOST_NAMED = 3; // columns in which the rows of a mean differ
    private static final int MOST_POINTS = 20_000; // of a line; a longer one is drawn by its outline

    private final TableMapping mapping;
    private final PlotOptions options;
    private final Optional<Band> band;
    private final Map<String, Look> looks;
    private final Optional<Bins> bins;
    private final Optional<LogBins> logBins;
    private final PlotAxis along;

    TablePanels(PlotOptions options, PlotRoles roles, Optional<Band> band) {
        this.options = options;
        this.band = band;
        mapping = new TableMapping(options.layers(), roles);
        looks = mapping.looks();
        if (!options.references().isEmpty()
                && mapping.groups.stream().allMatch(group -> group.legend().size() < 2))
            looks.replaceAll((entry, look) -> new Look(look.color(), "solid", look.symbol())); // dashes mark references
        double[] binned = mapping.groups.stream()
                .filter(group -> group.kind().hasBins())
                .flatMapToDouble(group -> Arrays.stream(group.values()))
                .toArray();
        require(
                binned.length > 0 || options.bins() == 0,
                "bins(count) needs a histogram, got none; histogram() draws one");
        along = along(binned);
        Arrays.setAll(binned, k -> binned[k] / along.unit().size());
        bins = binned.length == 0
                ? Optional.empty()
                : Optional.of(options.bins() > 0 ? Bins.exactly(binned, options.bins()) : Bins.round(binned, 0));
        logBins = bins.map(linear -> new LogBins(binned, options.bins()));
    }

    Chart chart() {
        Map<String, FigureBuilder> plots = new LinkedHashMap<>();
        mapping.byPanel().forEach((name, groups) -> plots.put(name, mapping.isMap() ? heatMap(groups) : panel(groups)));
        for (String letter : List.of("x", "y")) share(plots.values(), letter);
        Map<String, Chart> panels = new LinkedHashMap<>();
        plots.forEach((name, plot) -> panels.put(name, Chart.of(plot.figure)));
        Chart chart = SweepPanels.joined(panels, mapping.panelRows(), title(mapping.groups));
        return ReferenceLines.add(chart, options.references(), List.of());
    }

    /** Gives one range to all axes that show the same, and also to that of an empty panel. */
    private static void share(Collection<FigureBuilder> plots, String letter) {
        List<ObjectNode> used = plots.stream()
                .filter(plot -> plot.figure.has("data"))
                .map(plot -> plot.axis(letter))
                .filter(axis -> axis.has("range") && !axis.has("ticktext"))
                .toList();
        if (used.stream()
                        .map(axis -> List.of(Words.title(axis), axis.path("type")))
                        .distinct()
                        .count()
                != 1) return;
        double low = used.stream()
                .mapToDouble(axis -> axis.at("/range/0").asDouble())
                .min()
                .orElseThrow();
        double high = used.stream()
                .mapToDouble(axis -> axis.at("/range/1").asDouble())
                .max()
                .orElseThrow();
        ObjectNode common = used.get(0).deepCopy();
        common.putArray("range").add(low).add(high);
        if (!used.stream().allMatch(axis -> axis.has("dtick"))) common.remove("dtick");
        plots.forEach(plot -> plot.layout.set(letter + "axis", common.deepCopy()));
    }

    private String title(List<RowGroup> groups) {
        String values = mapping.valueTitle(groups), along = mapping.alongTitle();
        if (along.isEmpty() || values.isEmpty()) return "";
        if (mapping.isMap())
            return Quantity.column(mapping.shade.orElseThrow().name()) + " by " + along + " and " + values;
        if (bins.isPresent()) return "distribution of " + along;
        return values + (mapping.names.isEmpty() ? " against " : " by ") + along;
    }

    private FigureBuilder panel(List<RowGroup> groups) {
        FigureBuilder plot = new FigureBuilder(title(groups), Theme.WIDTH, height(groups));
        PlotAxis values = values(groups);
        PlotPanel panel = new PlotPanel(plot, along, values, mapping.sideways);
        Map<String, IntSummaryStatistics> sizes = new LinkedHashMap<>(); // of the points, by what is shown of them
        Set<String> limits = new LinkedHashSet<>(), pooled = new LinkedHashSet<>(), lost = new LinkedHashSet<>();
        int dots = 0, bars = 0, labels = 0;
        boolean interpolated = false;
        boolean mixed = false; // whether a mean may be over a factor that was forgotten
        for (RowGroup group : groups) {
            Optional<Repetitions> seeds = group.repetitions();
            List<int[]> rows = seeds.map(all ->
                            List.of(all.runs().stream().mapToInt(run -> run[0]).toArray()))
                    .orElseGet(() -> rows(group));
            double unit = values.unit().size();
            List<Series.Point> points = group.kind().hasBins()
                    ? counts(group)
                    : seeds.map(all -> interpolated(all, unit)).orElseGet(() -> points(group, rows, unit));
            if (seeds.isPresent()) interpolated = true;
            if (group.values().length == 0) lost.add(group.entry());
            if (band.equals(Optional.of(Band.LINES))
                    && (group.kind() == PlotKind.DOTS || group.kind() == PlotKind.BOXES)) dots += group.size();
            else if (group.kind() == PlotKind.DOTS) dots += points.size();
            bars += group.kind().isWide() && !group.kind().hasBins() ? points.size() : 0;
            labels += mapping.roles.labels().isEmpty() ? 0 : points.size();
            requireFew(
                    "dots",
                    dots,
                    MOST_DOTS,
                    "histogram() shows more, and so does heatMap() of rounded x and y, or take table.sampleN(rows)");
            requireFew("bars or boxes", bars, MOST_BARS, "histogram() counts numbers in bins, and lines() takes more");
            requireFew("labels", labels, MOST_LABELS, "label fewer rows");
            Band around = band.orElse(group.kind() == PlotKind.LINES ? Band.RANGE : Band.DEVIATION);
            if (points.stream().anyMatch(point -> point.numbers().length > 1)) {
                IntSummaryStatistics all =
                        sizes.computeIfAbsent(group.kind().summary(around.over()), words -> new IntSummaryStatistics());
                points.forEach(point -> all.accept(point.numbers().length));
                pooled.addAll(group.pooledFactors(rows));
                mixed |= group.kind() != PlotKind.BOXES && !pooled.stream().allMatch(Repetitions::isColumn);
            }
            if (points.size() > MOST_POINTS && group.kind() == PlotKind.LINES) {
                limits.add("long lines keep only the extremes of each stretch");
                points = Thinned.outline(points, MOST_POINTS / 2, Series.Point::mean);
            }
            Series series = new Series(group.entry(), looks.get(group.entry()), points);
            if (points.isEmpty() && !group.entry().isEmpty()) panel.addToLegend(series, group.kind());
            else panel.add(series, group.kind(), around);
        }
        panel.draw();
        logBins.ifPresent(other -> {
            Iterator<JsonNode> drawn = plot.figure.path("data").findParents("width").stream()
                    .filter(trace -> trace.path("type").asText().equals("bar"))
                    .iterator();
            for (RowGroup group : groups)
                if (group.kind().hasBins() && group.values().length > 0)
                    other.declare((ObjectNode) drawn.next(), binned(group), group.kind() == PlotKind.DENSITY);
        });
        sizes.forEach((words, all) -> Words.addToSubtitle(plot.layout, words + rows(all, pooled)));
        if (interpolated) Words.addToSubtitle(plot.layout, "interpolated to common x");
        mixed |= groups.stream()
                        .allMatch(group -> group.kind() == PlotKind.LINES || group.kind() == PlotKind.JOINED_DOTS)
                && sizes.values().stream().anyMatch(all -> all.getMin() < all.getMax()); // a seed has stopped early
        if (mixed && mapping.fromTable()) Words.keep(plot.layout, "subtitle");
        limits.add(missing(groups));
        limits.remove("");
        MissingSeeds.note(plot.layout, MissingSeeds.ALL, String.join("; ", limits));
        lost.remove("");
        lost.forEach(entry -> MissingSeeds.note(plot.layout, entry, "no finite value"));
        plot.layout.put("showlegend", mapping.hasLegend());
        if (mapping.hasLegend())
            Words.curves(plot.figure).stream()
                    .filter(curve -> curve.path("name").asText().isEmpty())
                    .forEach(curve -> ((ObjectNode) curve).put("showlegend", false));
        PlotMapping.nameLegend(plot.figure, mapping.entries(), mapping.roles.colours());
        mapping.shade.ifPresent(column -> shade(plot, groups, column));
        return plot;
    }

    private int height(List<RowGroup> groups) {
        return Theme.height(Math.max(groups.size(), mapping.sideways ? Math.min(40, mapping.names.size()) : 0));
    }

    private static void requireFew(String what, long count, int most, String remedy) {
        require(
                count <= most,
                "a plot needs at most " + Quantity.number(most) + " " + what + ", got "
                        + Quantity.number((double) count) + "; " + remedy);
    }

    /** An array's axis is logarithmic only if the user says so. */
    private PlotAxis along(double[] binned) {
        if (!mapping.names.isEmpty()) return PlotAxis.names(mapping.alongTitle(), mapping.names);
        if (binned.length > 0) return PlotAxis.column(mapping.alongTitle(), binned, false, false, mapping.time());
        boolean log = mapping.fromTable()
                && mapping.places.length <= DataColumn.FEW
                && PlotAxis.growByFactors(mapping.places);
        return PlotAxis.column(mapping.alongTitle(), mapping.places, log, mapping.factor || log, mapping.time());
    }

    /** A metric that usually spreads over decades gets the same axis as in the chart of a run, if it does so here. */
    private PlotAxis values(List<RowGroup> groups) {
        boolean log = groups.stream()
                        .allMatch(group -> !group.kind().hasBars()
                                && Quantity.spreads(group.layer().y().name()))
                && PlotAxis.spread(mapping.values(groups), true);
        List<RowGroup> unbinned =
                groups.stream().filter(group -> !group.kind().hasBins()).toList();
        Optional<TimeScale> time = unbinned.stream()
                .flatMap(group -> group.layer().y().time().stream())
                .findFirst();
        return PlotAxis.column(mapping.valueTitle(groups), mapping.values(unbinned), log, false, time);
    }

    /** The rows of each point: a single one, or those that share a place. */
    private List<int[]> rows(RowGroup group) {
        if (group.kind().hasBins()) return List.of();
        Layer layer = group.layer();
        boolean pooled = group.kind().isWide()
                || !mapping.names.isEmpty()
                || band.isPresent()
                || layer.source() == Layer.Source.MATRIX
                || (layer.source() == Layer.Source.TABLE && group.kind() != PlotKind.DOTS);
        if (mapping.shade.isPresent()) pooled = false;
        boolean gaps = !pooled && group.kind() == PlotKind.LINES;
        return group.split(row -> mapping.place(group, row), pooled, gaps);
    }

    /** @param unit that of the axis of the values */
    private List<Series.Point> points(RowGroup group, List<int[]> split, double unit) {
        Layer layer = group.layer();
        List<Series.Point> points = new ArrayList<>();
        for (int[] rows : split) {
            Series.Point point = new Series.Point(
                    mapping.place(group, rows[0]) / along.unit().size(),
                    layer.y().isCount()
                            ? new double[] {rows.length}
                            : Arrays.stream(rows)
                                    .mapToDouble(
                                            row -> group.has(row) ? layer.y().get(row) / unit : Double.NaN)
                                    .toArray());
            if (!layer.interval().isEmpty()) {
                require(
                        rows.length == 1,
                        "interval(...) needs one row for each x, got " + rows.length
                                + "; colour(columns) tells rows apart, and band(band) computes an interval over them");
                point = point.between(
                        layer.interval().get(0).get(rows[0]) / unit,
                        layer.interval().get(1).get(rows[0]) / unit);
            }
            points.add(mapping.roles.labels().isEmpty() ? point : point.labelled(mapping.label(layer, rows)));
        }
        return points;
    }

    /** A point for each x at which one of the repetitions was measured. */
    private List<Series.Point> interpolated(Repetitions all, double unit) {
        double[] places = all.places();
        List<double[]> runs =
                all.runs().stream().map(run -> all.values(run, places)).toList();
        return IntStream.range(0, places.length)
                .mapToObj(k -> new Series.Point(
                        places[k] / along.unit().size(),
                        runs.stream()
                                .mapToDouble(run -> run[k] / unit)
                                .filter(Double::isFinite)
                                .toArray()))
                .toList();
    }

    /** A point for each bin. */
    private List<Series.Point> counts(RowGroup group) {
        Bins all = bins.orElseThrow();
        double[] values = binned(group), counts = all.count(values);
        double unit = group.kind() == PlotKind.DENSITY ? values.length * all.size() : 1;
        return IntStream.range(0, values.length == 0 ? 0 : counts.length)
                .mapToObj(bin -> new Series.Point(0, counts[bin] / unit).across(all.edge(bin), all.edge(bin + 1)))
                .toList();
    }

    private double[] binned(RowGroup group) {
        return Arrays.stream(group.values())
                .map(value -> value / along.unit().size())
                .toArray();
    }

    /** The rows behind each point, such as "6 rows, which differ in alpha and seed". */
    private String rows(IntSummaryStatistics sizes, Set<String> pooled) {
        return Quantity.number(sizes.getMin())
                + (sizes.getMin() == sizes.getMax() ? "" : " to " + Quantity.number(sizes.getMax()))
                + (mapping.fromTable() ? " rows" + differences(List.copyOf(pooled)) : " values");
    }

    private static String differences(List<String> pooled) {
        return pooled.isEmpty() ? "" : ", which differ in " + listed(pooled);
    }

    private static String listed(List<String> names) {
        int more = names.size() - MOST_NAMED;
        return String.join(", ", more > 0 ? names.subList(0, MOST_NAMED) : names)
                + (more > 0 ? " and " + more + " more" : "");
    }

    /** Counts the values that are left out, and names the curves or bars whose means lack them. */
    private String missing(List<RowGroup> groups) {
        long all = groups.stream().mapToLong(RowGroup::size).sum();
        long lost =
                all - groups.stream().mapToLong(group -> group.values().length).sum();
        if (lost == 0) return "";
        List<String> owners = groups.stream()
                .filter(group -> group.values().length > 0) // the others have a note of their own
                .flatMap(group -> Arrays.stream(group.rows())
                        .filter(row -> !group.has(row))
                        .mapToObj(row -> owner(group, row)))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return Quantity.number((double) lost) + " of " + Quantity.number((double) all) + " values "
                + (lost == 1 ? "is" : "are") + " missing or infinite, and not shown"
                + (owners.isEmpty() ? "" : ": in " + listed(owners));
    }

    private String owner(RowGroup group, int row) {
        if (!group.entry().isEmpty() || mapping.isMap() || mapping.names.isEmpty()) return group.entry();
        double place = mapping.place(group, row);
        return Double.isFinite(place) ? mapping.names.get((int) place) : "";
    }

    /** Shades the dots of the first layer by a column of numbers, on one scale for all panels. */
    private void shade(FigureBuilder plot, List<RowGroup> groups, DataColumn column) {
        if (mapping.values(groups).length == 0) return;
        JsonNode dots = Words.curves(plot.figure).get(0);
        if (dots.has("hovertemplate")) HoverText.addLine(dots, Quantity.column(column.name()), "marker.color");
        ObjectNode marker = dots.withObject("/marker").put("showscale", true);
        Arrays.stream(groups.get(0).rows())
                .filter(groups.get(0)::has)
                .mapToDouble(column::get)
                .forEach(marker.putArray("color")::add);
        double[] all = column.distinct();
        marker.put("cmin", all[0]).put("cmax", all[all.length - 1]);
        Theme.writeScale(marker.putArray("colorscale"), Look.ORDERED);
        marker.putObject("colorbar")
                .put("thickness", 14)
                .put("outlinewidth", 0)
                .put("title", Quantity.column(column.name()));
    }

    private FigureBuilder heatMap(List<RowGroup> groups) {
        Layer layer = mapping.groups.get(0).layer();
        RowGroup own =
                groups.isEmpty() ? new RowGroup(layer, new int[0], List.of(), List.of(), mapping.shade) : groups.get(0);
        DataColumn across = layer.x().orElseThrow(), down = layer.y(), shade = mapping.shade.orElseThrow();
        double[] columns = across.distinct(), rows = down.distinct();
        requireFew("cells", (long) columns.length * rows.length, MOST_CELLS, "round x and y to fewer values");
        double[][] all = mapping.groups.stream()
                .flatMap(group -> Arrays.stream(group.cells(shade, rows, columns)))
                .toArray(double[][]::new);
        double[][] cells = own.cells(shade, rows, columns);
        FigureBuilder plot = HeatMap.numbers(
                parameter(down, rows), parameter(across, columns), cells, Quantity.column(shade.name()), all);
        plot.layout.put("title", title(mapping.groups));
        long filled = Arrays.stream(cells)
                .flatMapToDouble(Arrays::stream)
                .filter(Double::isFinite)
                .count();
        if (filled < own.values().length && !shade.isCount()) {
            List<String> pooled = own.pooledFactors(own.split(
                    row -> Arrays.binarySearch(rows, down.get(row) + 0.0) * (double) columns.length
                            + Arrays.binarySearch(columns, across.get(row) + 0.0),
                    true,
                    false));
            Words.subtitle(plot.layout, "mean over the rows of each cell" + differences(pooled));
            if (!pooled.stream().allMatch(Repetitions::isColumn)) Words.keep(plot.layout, "subtitle");
        }
        MissingSeeds.note(plot.layout, MissingSeeds.ALL, missing(groups));
        return plot;
    }

    private static HeatMap.Parameter parameter(DataColumn column, double[] values) {
        return new HeatMap.Parameter(
                Quantity.column(column.name()),
                Arrays.stream(values).mapToObj(column::level).map(Level::label).toList());
    }
}
