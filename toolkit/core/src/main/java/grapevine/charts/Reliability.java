package grapevine.charts;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.Theme;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.render.PointLabels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A reliability diagram: whether a model is right as often as it is confident. Each bin of confidence is a disc, whose
 * size and number show how many examples it has. Discs on the dashed diagonal are calibrated, those below it are
 * overconfident. The lines to the diagonal, weighted by the numbers of examples, add up to the calibration error.
 *
 * <pre>{@code
 * Prediction.Bins bins = prediction.reliability(10);
 * Reliability.of("softmax", bins.counts(), bins.confidence(), bins.accuracy());
 * }</pre>
 */
public final class Reliability {
    private static final int SIZE = 500;
    private static final double SMALLEST = 5, LARGEST = 12; // pixels across
    private static final double AIR = 0.06; // beyond 0 and 1, so that discs at the ends are whole

    private Reliability() {}

    /**
     * Draws the bins.
     *
     * @param title the model
     * @param counts the number of examples in each bin
     * @param confidence their mean confidence; any number for a bin without examples
     * @param accuracy the share of them that is right; any number for a bin without examples
     */
    public static Chart of(String title, int[] counts, double[] confidence, double[] accuracy) {
        if (counts.length != confidence.length || counts.length != accuracy.length)
            throw new IllegalArgumentException(
                    "a reliability diagram needs as many confidences and accuracies as counts, " + counts.length
                            + ", got " + confidence.length + " and " + accuracy.length);
        int most = Arrays.stream(counts).max().orElse(0);
        if (most <= 0) throw new IllegalArgumentException("a reliability diagram needs at least 1 example, got none");
        FigureBuilder plot = new FigureBuilder("reliability of " + title, SIZE, SIZE);
        List<double[]> discs = new ArrayList<>(), gaps = new ArrayList<>();
        ArrayNode sizes = new ArrayNode(), examples = new ArrayNode();
        for (int bin = 0; bin < counts.length; bin++) {
            if (counts[bin] == 0) continue;
            double x = confidence[bin], y = accuracy[bin];
            double size = Math.max(SMALLEST, LARGEST * Math.sqrt((double) counts[bin] / most));
            discs.add(new double[] {x, y});
            gaps.addAll(List.of(new double[] {x, x}, new double[] {x, y}, FigureBuilder.gap()));
            sizes.add(Math.round(size));
            examples.add(counts[bin]);
            PointLabels.mark(plot.note(x, y, String.format(Locale.ROOT, "%,d", counts[bin]), 11), size / 2, y >= x);
        }
        List<double[]> diagonal = List.of(new double[] {0, 0}, new double[] {1, 1});
        plot.silent("calibrated", diagonal, Theme.LINE, 1.4).withObject("/line").put("dash", "dash");
        plot.silent("gaps", gaps, Theme.palette(5), 1.4);
        ObjectNode trace = plot.points("bins", FigureBuilder.DOTS, discs)
                .put("showlegend", false)
                .put("cliponaxis", false);
        trace.put("hovertemplate", "%{customdata} examples: confidence %{x:.3f}, accuracy %{y:.3f}<extra></extra>");
        trace.set("customdata", examples);
        trace.putObject("marker")
                .put("color", Theme.palette(0))
                .put("opacity", 1)
                .set("size", sizes);
        for (ObjectNode axis :
                List.of(plot.axis("x", "confidence (mean of the bin)"), plot.axis("y", "accuracy (share of the bin)")))
            axis.put("dtick", 0.2).putArray("range").add(-AIR).add(1 + AIR);
        return Chart.of(plot.figure);
    }
}
