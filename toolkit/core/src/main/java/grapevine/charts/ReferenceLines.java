package grapevine.charts;

import static grapevine.base.Records.require;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.LogBins;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.render.Shapes;
import grapevine.charts.render.StillAxis;
import grapevine.charts.tidy.DataColumn;
import grapevine.charts.tidy.Layer;
import grapevine.charts.tidy.PlotKind;
import grapevine.charts.tidy.PlotOptions.Reference;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Adds to a finished panel what it is compared with: constants, functions, and arrays beside a sweep. */
final class ReferenceLines {

    /** The key by which a figure says that its values lie along x. */
    static final String SIDEWAYS = "sideways";

    private static final List<String> DASHES = List.of("dash", "dot", "dashdot", "longdash");
    private static final int SAMPLES = 100; // of a function, in even steps and again in equal ratios

    private final FigureBuilder plot;

    private ReferenceLines(ObjectNode figure) {
        plot = new FigureBuilder(figure);
    }

    /** The chart with these in each of its panels. They are given as measured, also if an axis counts in kB. */
    static Chart add(Chart chart, List<Reference> lines, List<Layer> layers) {
        if (lines.isEmpty() && layers.isEmpty()) return chart;
        return chart.changeEach(figure -> {
            require(
                    !figure.at("/data/0").has("z"),
                    "a reference line or further numbers need a plot with a scale, got a heat map");
            ReferenceLines panel = new ReferenceLines(figure);
            double[] places = StillAxis.numbers(figure, "x");
            for (int k = 0; k < layers.size(); k++) panel.add(layers.get(k), k);
            for (int k = 0; k < lines.size(); k++) panel.add(lines.get(k), k, places);
        });
    }

    private void add(Reference line, int index, double[] places) {
        String letter = !line.axis().isEmpty()
                ? line.axis()
                : plot.layout.path("meta").has(SIDEWAYS) || LogBins.any(plot.figure) ? "x" : "y";
        Look look = new Look("#555555", DASHES.get(index % DASHES.size()), "circle");
        List<double[]> points;
        if (line.at().isPresent()) {
            double at = place(letter, line.at().getAsDouble());
            double[] end = letter.equals("y") ? new double[] {Double.NaN, at} : new double[] {at, Double.NaN};
            points = List.of(end, end);
        } else {
            require(
                    StillAxis.names(plot.figure, "x").isEmpty(),
                    "reference(name, function) needs numbers along x, got names; and(name, x, function) draws at them");
            double unit = Quantity.Unit.size(plot.axis("x"));
            points = samples(places)
                    .mapToObj(x -> new double[] {x, place("y", line.function().applyAsDouble(x * unit))})
                    .map(point -> Double.isFinite(point[1]) ? point : new double[] {point[0], Double.NaN})
                    .toList();
        }
        ObjectNode trace = draw(line.name(), FigureBuilder.LINES, points, look);
        if (line.at().isPresent()) FigureBuilder.span(trace, letter.equals("y") ? "x" : "y");
    }

    /** The numbers that the plot has along x, and more between them if they are few. Counts stay whole. */
    private static DoubleStream samples(double[] places) {
        double[] own = DataColumn.numbers("", places).distinct();
        if (own.length >= SAMPLES / 4 || own.length < 2) return Arrays.stream(own);
        double low = own[0], high = own[own.length - 1];
        double least = Arrays.stream(own).filter(x -> x > 0).findFirst().orElse(Double.NaN);
        boolean whole = high - low >= SAMPLES / 4.0 && Arrays.stream(own).allMatch(x -> x == Math.rint(x));
        DoubleStream more = IntStream.range(1, SAMPLES)
                .mapToDouble(k -> (double) k / SAMPLES)
                .flatMap(share -> DoubleStream.of(low + share * (high - low), least * Math.pow(high / least, share)))
                .map(x -> whole ? Math.rint(x) : x)
                .filter(x -> low != 0 || x >= least); // a logarithmic axis would have to reach them
        return Arrays.stream(DataColumn.numbers(
                        "", DoubleStream.concat(Arrays.stream(own), more).toArray())
                .distinct());
    }

    private void add(Layer layer, int index) {
        DataColumn x = layer.x().orElseGet(() -> DataColumn.index("", layer.y().size())), y = layer.y();
        PlotKind kind = layer.kind().orElse(x.isText() || y.isText() ? PlotKind.DOTS : PlotKind.LINES);
        require(
                (kind == PlotKind.DOTS || kind == PlotKind.LINES)
                        && layer.interval().isEmpty()
                        && layer.columns().isEmpty(),
                "and(name, x, y) beside a sweep needs plain lines or dots, got more; Plot.of(results.tidy(), x, y) takes all kinds");
        List<double[]> points = IntStream.range(0, y.size())
                .mapToObj(row -> new double[] {place("x", x, row), place("y", y, row)})
                .toList();
        Look look = new Look("#000000", "solid", Look.inOrder(index + 2).symbol());
        draw(
                layer.name(),
                kind == PlotKind.DOTS ? FigureBuilder.DOTS : FigureBuilder.mode(points.size()),
                points,
                look);
    }

    private double place(String letter, DataColumn column, int row) {
        List<String> names = StillAxis.names(plot.figure, letter);
        if (names.isEmpty() && !column.isText()) return place(letter, column.get(row));
        String name = column.level(column.get(row)).label();
        require(
                names.contains(name),
                "and(name, x, y) needs " + (names.isEmpty() ? "numbers" : "one of " + String.join(", ", names))
                        + " along " + letter + ", got " + name);
        return names.indexOf(name);
    }

    private double place(String letter, double number) {
        require(
                StillAxis.names(plot.figure, letter).isEmpty(),
                "a reference line needs numbers along " + letter + ", got names; reference(name, value) marks a value");
        return number / Quantity.Unit.size(plot.axis(letter));
    }

    private ObjectNode draw(String name, String mode, List<double[]> points, Look look) {
        if (!name.isEmpty() && !plot.layout.path("showlegend").asBoolean()) {
            String values = Words.title(plot.axis(plot.layout.path("meta").has(SIDEWAYS) ? "x" : "y"));
            List<JsonNode> curves = Words.curves(plot.figure);
            for (JsonNode curve : curves)
                if (curves.size() > 1 || values.isEmpty()) ((ObjectNode) curve).put("showlegend", false);
                else if (curve.path("name").asText().isEmpty()) ((ObjectNode) curve).put("name", values);
            plot.layout.put("showlegend", true);
        }
        ObjectNode trace = plot.curve(name, mode, points, look, 1.5, 8).put("showlegend", !name.isEmpty());
        hold("x", points.stream().mapToDouble(point -> point[0]));
        hold("y", points.stream().mapToDouble(point -> point[1]));
        return trace;
    }

    /** Widens an axis of numbers if some lie beyond it. */
    private void hold(String letter, DoubleStream numbers) {
        JsonNode drawn = Shapes.of(plot.figure);
        if (!StillAxis.names(drawn, letter).isEmpty()) return;
        Range ends = StillAxis.range(drawn, letter);
        if (numbers.map(ends::shown).noneMatch(number -> number < ends.low() || number > ends.high())) return;
        double[] all = StillAxis.numbers(drawn, letter);
        (ends.log() ? Range.logarithmic(all) : Range.around(all)).write(plot.axis(letter));
        plot.axis(letter).remove("dtick");
    }
}
