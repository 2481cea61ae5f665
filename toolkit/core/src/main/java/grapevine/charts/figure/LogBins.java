package grapevine.charts.figure;

import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.util.Arrays;
import java.util.List;

/**
 * The bins that a histogram has on a logarithmic axis, where equal ratios are equally wide. A figure holds counts and not
 * the numbers, so its bars carry both kinds of bins, and change over with their axis.
 */
public final class LogBins {
    private static final String OTHER = "otherBins";
    private static final List<String> PARTS = List.of("x", "y", "width", HoverText.PLACES, HoverText.VALUES);

    private final Bins exponents;

    /** @param asked the number of bins; 0 for round ones */
    public LogBins(double[] all, int asked) {
        double[] logs = logarithms(all);
        exponents = logs.length == 0 ? new Bins(0, 1, 0) : asked > 0 ? Bins.exactly(logs, asked) : Bins.round(logs, 0);
    }

    private static double[] logarithms(double[] numbers) {
        return Arrays.stream(numbers).filter(x -> x > 0).map(Math::log10).toArray();
    }

    /** Gives the bars of a histogram the counts or densities of their numbers in these bins. */
    public void declare(ObjectNode bars, double[] numbers, boolean density) {
        double[] logs = logarithms(numbers), counts = exponents.count(logs);
        ObjectNode other = bars.withObject("/meta").putObject(OTHER);
        PARTS.forEach(other::putArray);
        for (int bin = 0; bin < counts.length; bin++) {
            double low = Math.pow(10, exponents.edge(bin)),
                    high = Math.min(Double.MAX_VALUE, Math.pow(10, exponents.edge(bin + 1)));
            other.withArray("/x").add(low / 2 + high / 2);
            double height = density ? counts[bin] / numbers.length / (high - low) : counts[bin];
            other.withArray("/y").add(FigureBuilder.number(height));
            other.withArray("/" + HoverText.PLACES).add(Quantity.number(low) + " to " + Quantity.number(high));
            other.withArray("/" + HoverText.VALUES).add(Quantity.number(height));
            other.withArray("/width").add(high - low);
        }
        bars.withObject("/meta").put(LogGaps.NOT_POSITIVE + "x", numbers.length - logs.length);
    }

    /** Whether a figure has a histogram. */
    public static boolean any(JsonNode figure) {
        return !figure.path("data").findValues(OTHER).isEmpty();
    }

    /** Exchanges both kinds of bins in the histograms of a figure, and says whether it has any. */
    public static boolean exchange(JsonNode figure) {
        boolean any = false;
        for (JsonNode trace : figure.path("data"))
            if (trace.path("meta").path(OTHER) instanceof ObjectNode other) {
                PARTS.forEach(part -> other.set(part, ((ObjectNode) trace).replace(part, other.get(part))));
                any = true;
            }
        return any;
    }
}
