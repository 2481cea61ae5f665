package grapevine.tasks.layers;

import grapevine.data.Samples;

/** The mean binary cross-entropy over several labels, from a logit for each. It has no other score. */
public record BinaryCrossEntropy() implements Objective {

    /** Of one logit z and its label y, written so that no exponential overflows. */
    public static double of(double z, double y) {
        return Math.max(z, 0) - z * y + StrictMath.log1p(StrictMath.exp(-Math.abs(z)));
    }

    @Override
    public int scores() {
        return 1;
    }

    @Override
    public void score(float[] outputs, Samples samples, int position, double[] sums) {
        for (int k = 0; k < outputs.length; k++)
            sums[0] += of(outputs[k], samples.targets()[position * outputs.length + k]) / outputs.length;
    }

    @Override
    public void derivatives(float[] outputs, Samples samples, int position, float factor) {
        for (int k = 0; k < outputs.length; k++) {
            double p = 1 / (1 + StrictMath.exp(-outputs[k]));
            outputs[k] = (float) (p - samples.targets()[position * outputs.length + k]) * factor / outputs.length;
        }
    }
}
