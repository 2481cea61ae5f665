package grapevine.tasks.layers;

import grapevine.data.Samples;

/** The softmax cross-entropy. Its score is 1 if the first of the largest outputs is the label's. */
public record CrossEntropy() implements Objective {
    @Override
    public int scores() {
        return 2;
    }

    @Override
    public void score(float[] outputs, Samples samples, int position, double[] sums) {
        int best = 0, label = samples.labels()[position];
        for (int k = 1; k < outputs.length; k++) if (outputs[k] > outputs[best]) best = k;
        double sum = 0;
        for (float output : outputs) sum += output - outputs[best] == 0 ? 1 : Math.exp(output - outputs[best]);
        if (best == label) sums[0]++;
        sums[1] += Math.log(sum) + (outputs[best] - outputs[label]);
    }

    @Override
    public void derivatives(float[] outputs, Samples samples, int position, float factor) {
        float largest = Float.NEGATIVE_INFINITY, sum = 0;
        for (float output : outputs) largest = Math.max(largest, output);
        for (int k = 0; k < outputs.length; k++) {
            outputs[k] = (float) Math.exp(outputs[k] - largest);
            sum += outputs[k];
        }
        int label = samples.labels()[position];
        for (int k = 0; k < outputs.length; k++) outputs[k] = (outputs[k] / sum - (k == label ? 1 : 0)) * factor;
    }
}
