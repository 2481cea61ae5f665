package grapevine.studies.internal.gbrl;

import grapevine.studies.internal.DoubleVectors;
import java.util.Arrays;

/**
 * An action that was tried, and how much better it did than the critic expected.
 *
 * @param before the outputs of actor and critic before the action
 * @param target the return that the critic should learn
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record Trial(double[] state, double[] before, int action, double advantage, double target) {
    private static final double CLIP = 0.2;

    /** The gradient of PPO's loss with respect to the outputs, with this weight of the entropy bonus. */
    public double[] slope(double[] outputs, double entropy) {
        double[] pi = policy(outputs), slope = new double[outputs.length];
        double ratio = pi[action] / policy(before)[action];
        boolean clipped = advantage > 0 ? ratio > 1 + CLIP : ratio < 1 - CLIP;
        for (int a = 0; a < pi.length && !clipped; a++) slope[a] = -advantage * ratio * ((a == action ? 1 : 0) - pi[a]);
        if (entropy > 0) {
            double[] terms = Arrays.stream(pi)
                    .map(p -> p == 0 ? 0 : p * StrictMath.log(p))
                    .toArray();
            double sum = Arrays.stream(terms).sum();
            for (int a = 0; a < pi.length; a++) slope[a] += entropy * (terms[a] - pi[a] * sum);
        }
        slope[pi.length] = outputs[pi.length] - target;
        return slope;
    }

    /** The softmax of the logits, which are all outputs but the last. */
    public static double[] policy(double[] outputs) {
        return DoubleVectors.softmax(Arrays.copyOf(outputs, outputs.length - 1));
    }

    /** The action that a uniform number in [0, 1) draws from these probabilities. */
    public static int draw(double[] pi, double uniform) {
        double u = uniform - pi[0];
        int action = 0;
        while (u >= 0 && action < pi.length - 1) u -= pi[++action];
        return action;
    }
}
