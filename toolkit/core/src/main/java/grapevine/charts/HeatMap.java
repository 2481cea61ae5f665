package grapevine.charts;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.charts.figure.AxisNames;
import grapevine.charts.figure.CellShades;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.HeatCells;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.render.StillAxis;
import grapevine.core.History;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.MetricTable;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/** One metric for each pair of values of two parameters; darker is higher. */
public final class HeatMap {
    private static final int MOST_NOTES = 3;

    /**
     * One of the two parameters.
     *
     * @param name such as {@code gamma}
     * @param values as they are written along the axis
     */
    public record Parameter(String name, List<String> values) {
        HeatCells.Side side() {
            return new HeatCells.Side(name, values);
        }
    }

    private HeatMap() {}

    /**
     * Draws the cells.
     *
     * @param down the parameter on the vertical axis, its first value at the top
     * @param across the parameter on the horizontal axis
     * @param cells a row for each value of the first; NaN if there is no number
     * @param metric the metric; if it usually spreads over decades, so do the shades
     * @param runs the measurements; the title says what all of them share
     * @param all the cells of all maps that share the shades
     */
    static Chart of(
            Parameter down,
            Parameter across,
            double[][] cells,
            String metric,
            Collection<History> runs,
            double[][] all) {
        double[][] read = Arrays.stream(all)
                .map(row -> Arrays.stream(row).map(HeatMap::brief).toArray())
                .toArray(double[][]::new); // equal texts have equal shades
        boolean log = Quantity.spreads(metric)
                && Arrays.stream(read).flatMapToDouble(Arrays::stream).noneMatch(number -> number <= 0);
        String words = Quantity.words(metric);
        FigureBuilder plot = HeatCells.plot(
                Words.title(words, runs), down.side(), across.side(), 34, (log ? "log₁₀ of " : "") + words);
        DoubleFunction<String> text = log ? HeatMap::briefText : format(read);
        DoubleUnaryOperator shade = number -> log ? Math.log10(brief(number)) : brief(number);
        for (double[] row : cells) HeatCells.cells(plot, row, k -> shade.applyAsDouble(row[k]), text);
        Range scale = Range.exactly(
                Arrays.stream(all).flatMapToDouble(Arrays::stream).map(shade).toArray());
        ((ObjectNode) plot.figure.at("/data/0")).put("zmin", scale.low()).put("zmax", scale.high());
        plot.layout.put(
                "width", Math.max(Theme.WIDTH, 300 + 46 * across.values().size()));
        AxisNames.allowFormulas(plot.figure, down.values());
        AxisNames.allowFormulas(plot.figure, across.values());
        note(plot, metric, runs);
        return Chart.of(plot.figure);
    }

    /** A map of any numbers, which are written into its cells if these are few. The shades span all numbers. */
    static FigureBuilder numbers(Parameter down, Parameter across, double[][] cells, String name, double[][] all) {
        FigureBuilder plot = HeatCells.plot("", down.side(), across.side(), 34, name);
        boolean written = cells.length * across.values().size() <= HeatCells.MOST_WITH_NUMBERS;
        Range scale =
                Range.exactly(Arrays.stream(all).flatMapToDouble(Arrays::stream).toArray());
        boolean fine = scale.high() - scale.low() < 0.05 * Math.abs(scale.high()); // three digits would look alike
        boolean counts = Arrays.stream(all)
                .flatMapToDouble(Arrays::stream)
                .allMatch(number -> Double.isNaN(number) || (number == Math.rint(number) && Math.abs(number) < 1e6));
        DoubleFunction<String> text = fine || counts ? Quantity::number : format(all);
        for (double[] row : cells) HeatCells.cells(plot, row, k -> row[k], written ? text : null);
        ObjectNode map = (ObjectNode) plot.figure.at("/data/0");
        map.put("zmin", scale.low()).put("zmax", scale.high());
        CellShades.paint(plot.figure, Theme.DEEP_SHADES.subList(1, 5)); // white is for cells without a number
        return plot;
    }

    /**
     * Draws scores that can be compared only within a column. The shade is the distance from the best of the column;
     * the farthest quarter of all cells share the lightest one, so that a few failures do not hide the other differences.
     * The colour bar then ends in "≤".
     *
     * @param cells a row for each value of {@code down}; NaN if there is no number
     * @param highest whether the highest score is the best, or the lowest
     */
    public static Chart byColumn(
            Parameter down,
            Parameter across,
            double[][] cells,
            String metric,
            boolean highest,
            Collection<History> runs) {
        double sign = highest ? 1 : -1;
        double[] best = new double[across.values().size()];
        Arrays.setAll(best, column -> Arrays.stream(cells)
                .mapToDouble(row -> sign * row[column])
                .filter(Double::isFinite)
                .max()
                .orElse(Double.NaN));
        double[] behind = Arrays.stream(cells)
                .flatMapToDouble(row -> IntStream.range(0, best.length).mapToDouble(k -> best[k] - sign * row[k]))
                .filter(distance -> distance > 0 && Double.isFinite(distance))
                .sorted()
                .toArray();
        double farthest = behind.length == 0 ? 1 : behind[behind.length * 3 / 4];
        boolean clipped = behind.length > 0 && behind[behind.length - 1] > farthest;
        FigureBuilder plot = HeatCells.plot(
                Words.title(Quantity.words(metric), runs),
                down.side(),
                across.side(),
                26,
                "behind the best of the column");
        plot.layout.put("width", Math.max(Theme.WIDTH, 300 + 46 * best.length));
        plot.layout.put("height", Math.max(300, 250 + 26 * cells.length));
        DoubleFunction<String> text = format(cells);
        for (double[] row : cells) HeatCells.cells(plot, row, k -> Math.max(-farthest, sign * row[k] - best[k]), text);
        AxisNames.allowFormulas(plot.figure, down.values());
        AxisNames.allowFormulas(plot.figure, across.values());
        if (clipped) markClipped(plot.figure.at("/data/0").withObject("/colorbar"), farthest);
        note(plot, metric, runs);
        return Chart.of(plot.figure);
    }

    /** Says which clients are not counted, and why cells are empty. */
    private static void note(FigureBuilder plot, String metric, Collection<History> runs) {
        if (!MetricTable.coversCrashed(metric)) Words.noteCrashes(plot.layout, runs);
        runs.stream()
                .filter(run -> !run.rows().isEmpty())
                .map(run -> TestSample.words(run.last(), metric))
                .filter(words -> !words.isEmpty())
                .distinct()
                .forEach(words -> Words.addToSubtitle(plot.layout, words));
        List<String> notes = runs.stream()
                .filter(run -> !MissingSeeds.isShown(run))
                .map(run -> run.subject().missingSeeds())
                .distinct()
                .toList();
        MissingSeeds.note(
                plot.layout,
                HeatCells.EMPTY,
                notes.size() > MOST_NOTES
                        ? "not shown, since some seeds have no score"
                        : MissingSeeds.joined(" or ", notes));
    }

    /** Labels a colour bar from 0 down to a distance, whose shade all larger distances have too. */
    private static void markClipped(ObjectNode bar, double distance) {
        BigDecimal end = new BigDecimal(distance).round(new MathContext(2));
        bar.put("tickmode", "array")
                .putArray("tickvals")
                .add(-distance)
                .add(-end.doubleValue() / 2)
                .add(0);
        bar.putArray("ticktext")
                .add("≤ −" + Quantity.number(end.doubleValue()))
                .add("−" + Quantity.number(end.doubleValue() / 2))
                .add("0");
    }

    /** Shares, such as accuracies, all get three decimals; other numbers get as many as they need. */
    private static DoubleFunction<String> format(double[][] cells) {
        DoubleSummaryStatistics all = Arrays.stream(cells)
                .flatMapToDouble(Arrays::stream)
                .filter(Double::isFinite)
                .summaryStatistics();
        boolean shares = all.getMin() >= 0 && all.getMax() >= 0.1 && all.getMax() <= 1;
        return shares ? share -> String.format(Locale.ROOT, "%.3f", share) : HeatMap::briefText;
    }

    private static String briefText(double number) {
        return Quantity.number(brief(number));
    }

    /** Puts a star at the number of one cell, named by its values along both axes. */
    static void star(ObjectNode figure, String down, String across) {
        int row = place(figure, "y", down), column = place(figure, "x", across);
        for (JsonNode number : figure.at("/layout/annotations"))
            if (number.path("x").asInt() == column && number.path("y").asInt() == row)
                ((ObjectNode) number).put("text", number.path("text").asText() + " ★");
    }

    private static int place(ObjectNode figure, String axis, String value) {
        boolean map = figure.at("/data/0/type").asText().equals("heatmap");
        List<String> values = map ? StillAxis.names(figure, axis) : List.of();
        Records.require(
                values.contains(value),
                "star(down, across) needs a heat map with this value, got " + Quoted.of(value) + "; there is "
                        + (values.isEmpty() ? "none" : String.join(", ", values)));
        return values.indexOf(value);
    }

    /** With three significant digits; NaN if it is not finite. */
    private static double brief(double number) {
        if (!Double.isFinite(number)) return Double.NaN;
        double rounded = BigDecimal.valueOf(number).round(new MathContext(3)).doubleValue();
        return Double.isFinite(rounded) ? rounded : number;
    }
}
