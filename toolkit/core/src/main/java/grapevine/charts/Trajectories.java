package grapevine.charts;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Thinned;
import grapevine.charts.figure.Words;
import grapevine.core.History;
import grapevine.core.Measurement;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Plots one metric of one run over the rounds, with a line for each client and a dashed line for their mean.
 *
 * <p>Up to ten clients have their own names and colours; with more, the lines are thin and without a legend. Metrics
 * that spread over decades have a logarithmic axis, which leaves out zeros. A client without a number leaves a gap.
 */
public final class Trajectories {

    private static final int NAMED = 10; // clients in the legend
    private static final int MOST = 1000; // clients whose lines a browser draws quickly
    private static final int POINTS = 6000; // of all lines
    private static final int LEAST = 250; // of a line

    private Trajectories() {}

    /**
     * Draws a metric client by client.
     *
     * @param history the measurements
     * @param metric a metric with one number per client
     * @param clients how many clients there are
     */
    public static Chart of(History history, String metric, int clients) {
        require("trajectories", history, metric, clients);
        List<Measurement> rows = Curves.measured(history, metric);
        Range height = Range.of(
                metric,
                rows.stream()
                        .flatMapToDouble(row -> Arrays.stream(row.values().get(metric)))
                        .toArray());
        String summary = metric.equals("epsilon") ? "largest" : "mean";
        String words = Quantity.words(metric),
                title = words + (clients == 1 ? " of the client" : " of each client, and the " + summary + " (dashed)");
        FigureBuilder plot = new FigureBuilder(title, List.of(history), Theme.HEIGHT);
        boolean few = clients <= NAMED;
        Map<String, String> numbers = new LinkedHashMap<>();
        for (int i = 0; i < clients; i++) {
            int client = i;
            String color = Theme.palette(client);
            Look look = new Look(
                    few ? color : Css.faded(color, 0.7),
                    few && client >= Theme.PALETTE.size() ? "dot" : "solid",
                    "circle");
            List<double[]> line = line(rows, height, row -> row.values().get(metric)[client]);
            draw(plot, "client " + client, line, clients, look, few ? 1.8 : 1);
            numbers.put("client " + client, Integer.toString(client));
        }
        if (few) Words.legendTitle(plot.figure, "client", numbers);
        List<double[]> mean = line(rows, height, row -> row.mean(metric));
        if (clients > 1) draw(plot, summary, mean, clients, new Look("#000000", "dash", "circle"), 2.2);
        plot.layout.put("showlegend", clients > 1 && few);
        plot.rounds(rows.get(rows.size() - 1).round());
        height.write(plot.axis("y", words));
        Words.noteTestSamples(plot.layout, Map.of("", history), metric);
        Words.noteCrashes(plot.layout, List.of(history));
        LogGaps.declareRuns(plot);
        return Chart.of(plot.figure);
    }

    /**
     * Draws a film: the graph with its clients coloured round by round, beside the trajectories.
     *
     * @param history the measurements
     * @param metric a metric with one number per client
     * @param neighbors the neighbours of each client
     */
    public static Chart film(History history, String metric, List<List<Integer>> neighbors) {
        require("film", history, metric, neighbors.size());
        return Chart.of(new Film(history, metric, neighbors));
    }

    /** Rejects a metric that is not measured client by client. */
    static void require(String call, History history, String metric, int clients) {
        history.require(metric);
        if (clients > MOST)
            throw new IllegalArgumentException(call + "(metric) needs at most " + MOST + " clients, got " + clients
                    + "; chart(\"" + metric + "\") draws their mean");
        for (Measurement row : Curves.measured(history, metric)) {
            int numbers = row.values().get(metric).length;
            if (numbers != clients)
                throw new IllegalArgumentException(call + "(metric) needs a metric with one number per client ("
                        + clients + "), got " + metric + " with " + numbers + "; chart(\"" + metric + "\") draws it");
        }
    }

    private static List<double[]> line(List<Measurement> rows, Range height, ToDoubleFunction<Measurement> number) {
        return rows.stream()
                .map(row -> new double[] {row.round(), height.rounded(number.applyAsDouble(row))})
                .toList();
    }

    private static void draw(
            FigureBuilder plot, String name, List<double[]> line, int clients, Look look, double width) {
        List<double[]> points = Thinned.outline(line, Math.max(LEAST, POINTS / clients));
        plot.curve(name, FigureBuilder.mode(line.size()), points, look, width, line.size() == 1 ? 7 : 4)
                .put("cliponaxis", false);
    }
}
