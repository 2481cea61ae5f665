package grapevine.metrics;

import grapevine.base.Records;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Whether each client's gradient has the same direction at its own model as at the mean model.
 *
 * <pre>
 *   mean_i cos(g_i(x_i), g_i(x_bar))                                             (1)
 * </pre>
 *
 * <p>{@code clientAlignment}, in [-1, 1], over the honest clients. It is 1 if all models are equal, and a client whose
 * gradient is zero counts as 0. {@link GradientAlignment} compares the sums of these gradients instead, which largely
 * cancel if the clients' data differ.
 *
 * <pre>{@code Experiment.ring(8).dirichlet(0.1).metric(new ClientAlignment(100)).run(50).chart("clientAlignment")}</pre>
 *
 * @param examples how many of its first training examples each client uses, >= 1
 */
public record ClientAlignment(int examples) implements Metric {

    public ClientAlignment {
        Records.require(examples >= 1, "ClientAlignment(examples) needs examples >= 1, got " + examples);
    }

    @Override
    public Map<String, double[]> measure(Snapshot snapshot) {
        GradientPairs G = GradientPairs.of(snapshot, examples);
        double mean = IntStream.range(0, (int) G.own().size(0))
                .mapToDouble(
                        i -> GradientPairs.cosine(G.own().get(i), G.atMean().get(i)))
                .average()
                .orElse(Double.NaN); // (1)
        return Map.of("clientAlignment", new double[] {mean});
    }
}
