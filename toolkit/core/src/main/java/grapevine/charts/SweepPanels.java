package grapevine.charts;

import grapevine.charts.figure.ChartNotes;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Words;
import grapevine.charts.tidy.Mark;
import grapevine.charts.tidy.PlotKind;
import grapevine.charts.tidy.PlotMapping;
import grapevine.charts.tidy.PlotRoles;
import grapevine.charts.tidy.SeedAverages;
import grapevine.core.History;
import grapevine.core.evaluation.DerivedMetrics;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Draws the panels of a sweep's plot: curves, dots or heat maps.
 *
 * @param band empty for the usual one
 * @param kind empty if the columns decide
 */
record SweepPanels(PlotMapping mapping, Optional<Band> band, Optional<PlotKind> kind) {
    private static final int MOST_COLUMNS = 3;

    Chart chart() {
        Map<String, Look> looks = mapping.looks();
        Map<String, Chart> panels = new LinkedHashMap<>();
        mapping.byPanel().forEach((name, marks) -> panels.put(name, panel(marks, looks)));
        String shown = mapping.roles.curves() || mapping.roles.isMap(mapping.data)
                ? Quantity.words(mapping.quantity(mapping.marks))
                : DotPanel.title(mapping, mapping.marks);
        int rows = mapping.panels.size() > 1
                ? mapping.categories(mapping.panels.get(0)).size()
                : 0;
        return mapping.panels.isEmpty()
                ? panels.get("")
                : joined(panels, rows, Words.title(shown, runs(mapping.marks)));
    }

    /** Panels by their titles, in so many rows or, for 0, in as few as suit them. One without a title stands alone. */
    static Chart joined(Map<String, Chart> panels, int asked, String title) {
        if (panels.keySet().equals(Set.of(""))) return panels.get("");
        int rows = asked > 0 ? asked : (panels.size() + MOST_COLUMNS - 1) / MOST_COLUMNS;
        Chart[] all = panels.entrySet().stream()
                .map(one -> one.getValue().title(one.getKey()))
                .toArray(Chart[]::new);
        return Chart.grid((all.length + rows - 1) / rows, all).defaultTitle(title);
    }

    private static List<History> runs(List<Mark> marks) {
        return marks.stream().map(Mark::numbers).toList();
    }

    private Chart panel(List<Mark> marks, Map<String, Look> looks) {
        List<String> limits = SeedAverages.limits(
                marks.stream().map(mark -> mark.of().runs()).distinct().toList(),
                mapping.roles.columns().stream().filter(mapping.data::isMeasure).toList());
        Chart chart = ChartNotes.add(drawn(marks, looks), limits);
        return chart.changeEach(figure -> {
            PlotMapping.nameLegend(figure, mapping.entries(), mapping.legend());
            if (!mapping.fixed().isEmpty())
                Words.addToSubtitle(figure.withObject("/layout"), String.join(", ", mapping.fixed()));
        });
    }

    private Chart drawn(List<Mark> marks, Map<String, Look> looks) {
        if (mapping.roles.isMap(mapping.data)) return heatMap(marks);
        if (!mapping.roles.curves())
            return new DotPanel(mapping, marks, band.orElse(Band.DEVIATION), kind).chart(looks);
        String quantity = mapping.quantity(marks), x = mapping.roles.x();
        Map<String, History> curves = new LinkedHashMap<>();
        for (Mark mark : marks)
            curves.put(
                    mapping.entry(mark),
                    DerivedMetrics.mapped(
                            mark.numbers(),
                            row -> row.values().containsKey(mark.metric())
                                    ? DerivedMetrics.plus(row, quantity, row.counted(mark.metric()))
                                    : row));
        return Curves.of(curves, quantity, x.equals("round") ? "rounds" : x, band.orElse(null), looks);
    }

    private Chart heatMap(List<Mark> marks) {
        String x = mapping.roles.x(), y = mapping.roles.ys().get(0);
        List<String> columns = mapping.categories(x), rows = mapping.categories(y);
        double[][] means = new double[rows.size()][columns.size()];
        for (double[] row : means) Arrays.fill(row, Double.NaN);
        for (Mark mark : marks)
            means[rows.indexOf(mark.level(y).label())][
                    columns.indexOf(mark.level(x).label())] = mean(mark);
        double[][] all = {mapping.marks.stream().mapToDouble(SweepPanels::mean).toArray()};
        return HeatMap.of(
                new HeatMap.Parameter(title(y), rows),
                new HeatMap.Parameter(title(x), columns),
                means,
                mapping.quantity(marks),
                runs(marks),
                all);
    }

    /** The names of settings and algorithms speak for themselves. */
    private static String title(String factor) {
        return List.of("setting", PlotRoles.ALGORITHM).contains(factor) ? "" : Quantity.column(factor);
    }

    private static double mean(Mark mark) {
        return Arrays.stream(mark.values(mark.metric())).average().orElse(Double.NaN);
    }
}
