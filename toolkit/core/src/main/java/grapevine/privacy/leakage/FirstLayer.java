package grapevine.privacy.leakage;

import grapevine.core.Layout;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The first layer of a model, if it is dense, reads the whole example, and has a bias.
 *
 * @param weights of shape (units, inputs)
 * @param biases one per unit
 */
public record FirstLayer(Layout.Slice weights, Layout.Slice biases) {

    /** Empty if the model begins with another layer. */
    public static Optional<FirstLayer> of(Layout layout, int inputs) {
        List<Layout.Slice> slices = layout.slices();
        boolean dense = slices.size() >= 2
                && slices.get(1).kind() == Layout.Kind.BIAS
                && slices.get(0).shape().equals(List.of((long) slices.get(1).size(), (long) inputs));
        return dense ? Optional.of(new FirstLayer(slices.get(0), slices.get(1))) : Optional.empty();
    }

    /** The {@link GradientInversion} of a change of the whole model. */
    public List<double[]> guesses(double[] change, long examples) {
        int units = biases.size(), inputs = weights.size() / units, first = weights.offset();
        double[][] rows = IntStream.range(0, units)
                .mapToObj(u -> Arrays.copyOfRange(change, first + u * inputs, first + (u + 1) * inputs))
                .toArray(double[][]::new);
        return GradientInversion.guesses(
                rows, Arrays.copyOfRange(change, biases.offset(), biases.offset() + units), examples);
    }

    /**
     * A change without its multiple of the start, which weight decay adds. The factor is the median over the weights: most
     * of them get no gradient from a dark background, and the others get gradients of both signs.
     */
    public double[] withoutDecay(double[] change, double[] start) {
        double[] ratios = IntStream.range(weights.offset(), weights.offset() + weights.size())
                .filter(k -> start[k] != 0)
                .mapToDouble(k -> change[k] / start[k])
                .sorted()
                .toArray();
        double factor = ratios.length == 0 ? 0 : ratios[ratios.length / 2];
        return IntStream.range(0, change.length)
                .mapToDouble(k -> change[k] - factor * start[k])
                .toArray();
    }
}
