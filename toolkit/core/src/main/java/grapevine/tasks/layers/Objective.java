package grapevine.tasks.layers;

import grapevine.data.Samples;

/** A task's loss and scores for one example, from the network's outputs for it. */
public interface Objective {
    /** The number of scores, with the loss. */
    int scores();

    /** Adds the example's scores to the sums, in the order of the task's, and its loss to the last sum. */
    void score(float[] outputs, Samples samples, int position, double[] sums);

    /** Replaces the outputs by the derivatives of the loss at them, times the factor. */
    void derivatives(float[] outputs, Samples samples, int position, float factor);

    /** How many of an example's first features the network gets. */
    default int inputs(Samples samples) {
        return samples.width();
    }

    /** The random inputs that follow the features, equally many for each example in turn. */
    default float[] noise(Examples examples) {
        return new float[0];
    }
}
