package grapevine.benchmarks;

import grapevine.charts.Chart;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.apache.commons.math3.stat.regression.SimpleRegression;
import tech.tablesaw.plotly.components.Axis;
import tech.tablesaw.plotly.components.Figure;
import tech.tablesaw.plotly.components.Layout;
import tech.tablesaw.plotly.traces.ScatterTrace;

/**
 * The time of a round against the number of clients, both on logarithmic axes.
 *
 * @param rows those in which clients average ten numbers; others are left out
 */
record Growth(List<Row> rows) {
    private static final String WORKLOAD = "consensus d=10";
    private static final double MANY = 10_000; // clients; for fewer, a round multiplies by the full matrix

    Growth {
        rows = rows.stream().filter(row -> row.workload().equals(WORKLOAD)).toList();
    }

    /** The exponent p of time ~ clients^p, fitted by least squares to the logarithms; NaN for fewer than two rows. */
    double exponent() {
        SimpleRegression line = new SimpleRegression();
        rows.stream()
                .filter(row -> row.clients() >= MANY)
                .forEach(row -> line.addData(Math.log(row.clients()), Math.log(row.milliseconds())));
        return line.getSlope();
    }

    /** Draws the growth; its title says the exponent. */
    Chart chart() {
        ScatterTrace times = ScatterTrace.builder(numbers(Row::clients), numbers(Row::milliseconds))
                .mode(ScatterTrace.Mode.LINE_AND_MARKERS)
                .build();
        String title =
                String.format(Locale.ROOT, "From 10,000 clients on, a round takes time ~ clients^%.2f", exponent());
        Layout layout = Layout.builder(title)
                .xAxis(logarithmic("clients, ten numbers each"))
                .yAxis(logarithmic("milliseconds per round"))
                .build();
        return Chart.of(new Figure(layout, times));
    }

    private double[] numbers(ToDoubleFunction<Row> number) {
        return rows.stream().mapToDouble(number).toArray();
    }

    private static Axis logarithmic(String title) {
        return Axis.builder().type(Axis.Type.LOG).title(title).build();
    }
}
