package grapevine.tasks.internal.layers;

import grapevine.data.Samples;
import java.util.List;

/** An objective whose loss for an example is multiplied by the weight of its class. */
record WeightedObjective(Objective plain, List<Double> weights) implements Objective {
    @Override
    public int scores() {
        return plain.scores();
    }

    @Override
    public void score(float[] outputs, Samples samples, int position, double[] sums) {
        int loss = sums.length - 1;
        double before = sums[loss];
        sums[loss] = 0;
        plain.score(outputs, samples, position, sums);
        sums[loss] = before + weight(samples, position) * sums[loss];
    }

    @Override
    public void derivatives(float[] outputs, Samples samples, int position, float factor) {
        plain.derivatives(outputs, samples, position, factor * (float) weight(samples, position));
    }

    private double weight(Samples samples, int position) {
        return weights.get(samples.labels()[position]);
    }
}
