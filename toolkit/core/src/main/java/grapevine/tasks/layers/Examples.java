package grapevine.tasks.layers;

import grapevine.data.Samples;
import java.util.List;

/**
 * A batch, or a test set.
 *
 * @param positions in the samples; at least one, except in a Poisson batch
 * @param seed of dropout and of the objective's noise
 * @param classWeights in the loss; empty: none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record Examples(Samples samples, int[] positions, long seed, List<Double> classWeights) {

    public Examples(Samples samples, int[] positions, long seed) {
        this(samples, positions, seed, List.of());
    }

    /** The weight in the loss of the example at this place. */
    double weight(int place) {
        return classWeights.isEmpty() ? 1 : classWeights.get(samples.labels()[positions[place]]);
    }
}
