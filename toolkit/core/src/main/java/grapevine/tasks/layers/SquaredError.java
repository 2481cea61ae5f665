package grapevine.tasks.layers;

import grapevine.data.Samples;

/** The mean squared error over the targets, which is also its score. */
public record SquaredError() implements Objective {
    @Override
    public int scores() {
        return 2;
    }

    @Override
    public void score(float[] outputs, Samples samples, int position, double[] sums) {
        double sum = 0;
        for (int k = 0; k < outputs.length; k++) {
            double error = (double) outputs[k] - samples.targets()[position * outputs.length + k];
            sum += error * error;
        }
        sums[0] += sum / outputs.length;
        sums[1] += sum / outputs.length;
    }

    @Override
    public void derivatives(float[] outputs, Samples samples, int position, float factor) {
        for (int k = 0; k < outputs.length; k++)
            outputs[k] = (outputs[k] - samples.targets()[position * outputs.length + k]) * 2 * factor / outputs.length;
    }
}
