package grapevine.algorithms.internal;

import grapevine.core.Messages.Message;
import grapevine.core.arrays.RowBuffers;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Drops extreme models, for defences that judge a model by its direction or predictions and so cannot see its size. */
public final class NormFilter {
    private static final double LARGEST_RATIO = 10;

    private NormFilter() {}

    /**
     * The first part of a message.
     *
     * @param sender the row of the client that sent it
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Model(int sender, double[] numbers) {}

    /**
     * The messages whose first part is finite, and at most ten times as long as the receiver's own model or as the median
     * of all these models. Attackers who send at most half of them cannot raise that median above the honest lengths.
     */
    public static List<Model> accepted(double[] own, List<Message> received) {
        List<Model> models = received.stream()
                .map(message -> new Model(
                        message.sender(), RowBuffers.doubles(message.parts().head())[0]))
                .toList();
        double[] norms =
                models.stream().mapToDouble(model -> norm(model.numbers())).toArray();
        double ownNorm = norm(own);
        double[] sorted = DoubleStream.concat(
                        DoubleStream.of(ownNorm), Arrays.stream(norms).filter(Double::isFinite))
                .sorted()
                .toArray();
        double limit = LARGEST_RATIO * Math.max(ownNorm, sorted[(sorted.length - 1) / 2]);
        return IntStream.range(0, norms.length)
                .filter(k -> norms[k] <= limit)
                .mapToObj(models::get)
                .toList();
    }

    private static double norm(double[] model) {
        return Math.sqrt(InnerProducts.dot(model, model, model.length));
    }
}
