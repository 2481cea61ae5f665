package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.transpose;

import grapevine.data.Samples;
import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Matrix;

/**
 * The mean cross-entropy of the next token over a passage, from logits for one token after the other. The network gets
 * all tokens but the last. Its score is the loss once more, from which the task finds the perplexity.
 */
public record NextToken(int vocabulary) implements Objective {
    @Override
    public int scores() {
        return 2;
    }

    @Override
    public int inputs(Samples samples) {
        return samples.width() - 1;
    }

    @Override
    public void score(float[] outputs, Samples samples, int position, double[] sums) {
        Arena arena = Arena.ofThread();
        int mark = arena.mark(), tokens = inputs(samples);
        ColumnSoftmax softmax = ColumnSoftmax.of(columns(outputs, arena), arena);
        float[] largest = softmax.largest().toArray(), totals = softmax.sums().toArray();
        arena.release(mark);
        double loss = 0;
        for (int t = 0; t < tokens; t++) loss += Math.log(totals[t]) + largest[t] - outputs[next(samples, position, t)];
        sums[0] += loss / tokens;
        sums[1] += loss / tokens;
    }

    @Override
    public void derivatives(float[] outputs, Samples samples, int position, float factor) {
        Arena arena = Arena.ofThread();
        int mark = arena.mark(), tokens = inputs(samples);
        Matrix probabilities = columns(outputs, arena);
        ColumnSoftmax.of(probabilities, arena);
        transpose(probabilities, arena).reshape(1).read(0, 0, outputs, 0, outputs.length);
        arena.release(mark);
        for (int t = 0; t < tokens; t++) outputs[next(samples, position, t)]--;
        for (int k = 0; k < outputs.length; k++) outputs[k] *= factor / tokens;
    }

    /** The logits with a column for each token. */
    private Matrix columns(float[] outputs, Arena arena) {
        return transpose(arena.matrix(outputs.length / vocabulary, vocabulary).set(outputs), arena);
    }

    /** Where the outputs for token t have the logit of the token that follows it. */
    private int next(Samples samples, int position, int t) {
        return t * vocabulary + (int) samples.features()[position * samples.width() + t + 1];
    }
}
