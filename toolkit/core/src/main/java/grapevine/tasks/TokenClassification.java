package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.training.loss.Loss;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.labels.LabelSpace;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.models.BlockAdapter.Outputs;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Trains a DJL block to predict a class for each token of an example, such as the next character or a word's tag.
 * Padding counts nowhere, as with {@code ignore_index} in PyTorch. With M the other tokens of some examples,
 *
 * <pre>
 *   loss       = -1/|M| sum_(t in M) log p(class of token t)                                (1)
 *   accuracy   = share of M whose likeliest class is right                                  (2)
 *   perplexity = exp(loss)                                                                  (3)
 * </pre>
 *
 * <p>A client's gradient is that of (1) over its batch. The scores are taken over all test examples.
 *
 * <p>The labels -100 and -1 are padding. Padding with the number of a class counts like any class, and gets a warning.
 * For two classes, the output may have the shape (b, T). Partitions by label use each example's rarest class; above
 * 1,000 classes, they group the classes into ten ranges.
 */
public final class TokenClassification extends ScoredTask {
    /** (1); 0 for a batch that is all padding. */
    private static final Loss LOSS = new Loss("tokenCrossEntropy") {
        @Override
        public NDArray evaluate(NDList labels, NDList logits) {
            NDArray y = labels.head().reshape(-1, 1), z = logits.head();
            NDArray counted = y.gte(0).toType(DataType.FLOAT32, false);
            NDIndex right = new NDIndex().addAllDim().addPickDim(y.mul(counted));
            NDArray logs = z.reshape(-1, z.getShape().tail()).logSoftmax(1).get(right);
            return logs.mul(counted).sum().neg().div(counted.sum().maximum(1f));
        }
    };

    private static final int TESTED_LOGITS = 1 << 22; // in one pass

    /**
     * An experiment makes this itself for such data.
     *
     * @param data with a class per token
     * @param shares for each client, the positions of its examples in {@code data.train()}
     * @param block the model, not yet initialised, with logits of the shape (batch, tokens, classes)
     */
    public TokenClassification(Dataset data, List<int[]> shares, Block block, String engine, long seed) {
        super(data, shares, block, needed(data), LOSS, engine, seed);
    }

    private static NeededOutputs needed(Dataset data) {
        int classes = labelSpace("TokenClassification", data, LabelSpace.Kind.PER_TOKEN)
                .names()
                .size();
        int tokens = data.train().targetWidth();
        return new NeededOutputs(
                Outputs.TOKENS,
                new Shape(tokens, classes),
                "logits for each token, (batch, " + tokens + ", " + classes + " or more classes)");
    }

    @Override
    NDArray targets(NDManager manager, Samples samples, int[] positions) {
        return targetRows(manager, samples, positions);
    }

    @Override
    int testBatch() {
        return Math.max(1, Math.min(super.testBatch(), TESTED_LOGITS / outputs()));
    }

    @Override
    long counted(Samples examples, int from, int to) {
        return IntStream.range(from * examples.targetWidth(), to * examples.targetWidth())
                .filter(k -> examples.targets()[k] >= 0)
                .count();
    }

    @Override
    boolean hasTerms() {
        return false;
    }

    @Override
    List<String> scores() {
        return List.of("accuracy", "perplexity");
    }

    @Override
    double[] sums(NDArray logits, NDArray labels) {
        float[] predicted = logits.argMax(2).toType(DataType.FLOAT32, false).toFloatArray(), y = labels.toFloatArray();
        double right = 0, counted = 0;
        for (int t = 0; t < y.length; t++) {
            if (y[t] >= 0) counted++;
            if (y[t] == predicted[t]) right++; // (2)
        }
        return new double[] {
            right,
            counted * LOSS.evaluate(new NDList(labels), new NDList(logits)).getFloat()
        };
    }

    @Override
    double score(int score, double mean) {
        return score == 0 ? mean : Math.exp(mean); // (3)
    }
}
