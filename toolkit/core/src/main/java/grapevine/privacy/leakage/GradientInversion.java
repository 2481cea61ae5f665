package grapevine.privacy.leakage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;

/**
 * Recovers the inputs of a dense layer from the change of its weights and biases. It sees no true example.
 *
 * <pre>
 *   change of unit u's weights = sum_e a_ue x_e,     change of its bias = sum_e a_ue       (1)
 * </pre>
 *
 * <p>This holds for any linear combination of gradients on the examples x_e, so also after several steps of SGD. The ratio
 * of the two is x_e itself if only that example has activated the unit, and a mixture otherwise. {@link Unmixing} then
 * separates the mixtures, which also averages noise over the units.
 */
public final class GradientInversion {
    private static final int MOST_SEPARATED = 128; // the cost grows with the square
    private static final double ROUNDING = 1e-5; // of float32 weights, relative to the largest singular value

    private GradientInversion() {}

    /**
     * The attacker's guesses, each an image up to a positive factor; none if the layer has not changed.
     *
     * @param weights their change, a row for each unit
     * @param biases their change
     * @param examples how many the sender is expected to have used; a random batch may have more
     */
    public static List<double[]> guesses(double[][] weights, double[] biases, long examples) {
        int[] changed = IntStream.range(0, biases.length)
                .filter(u -> Arrays.stream(weights[u]).anyMatch(w -> w != 0))
                .toArray();
        if (changed.length == 0) return List.of();
        List<double[]> guesses = new ArrayList<>();
        for (int u : changed) guesses.add(ratio(weights[u], biases[u]));
        double[][] rows = Arrays.stream(changed).mapToObj(u -> weights[u]).toArray(double[][]::new);
        guesses.addAll(Unmixing.of(span(rows, examples)));
        return Collections.unmodifiableList(guesses);
    }

    /** Noise or a mixture can give the bias the wrong sign, but images are not negative. */
    private static double[] ratio(double[] weights, double bias) {
        double divisor =
                Math.copySign(bias == 0 ? 1 : bias, Arrays.stream(weights).sum());
        return Arrays.stream(weights).map(w -> w / divisor).toArray(); // (1)
    }

    /** Orthonormal rows that span the examples, if the layer has enough units. */
    private static double[][] span(double[][] rows, long examples) {
        Svd svd = Svd.of(new DMatrixRMaj(rows));
        double[] s = svd.values();
        double most = Math.min(MOST_SEPARATED, examples + 3 * Math.sqrt((double) examples));
        return IntStream.range(0, s.length)
                .filter(k -> k < most && s[k] > ROUNDING * s[0])
                .mapToObj(k -> IntStream.range(0, rows[0].length)
                        .mapToDouble(pixel -> svd.right().get(pixel, k))
                        .toArray())
                .toArray(double[][]::new);
    }
}
