package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.tasks.blocks.TaskLosses;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.models.BlockAdapter.Outputs;
import grapevine.tasks.models.LanguageModel;
import java.util.List;

/**
 * Trains a language model to predict each next token. An example is a passage of T + 1 tokens.
 *
 * <pre>
 *   loss = -1/(N T) sum_j sum_t log p(token t + 1 of passage j | its first t tokens)        (1)
 *   perplexity = exp(loss)                                                                  (2)
 * </pre>
 *
 * <p>F_i is (1) over client i's N passages. Scores: {@code perplexity} and {@code loss}, over all test passages.
 */
public final class LanguageModelling extends ScoredTask {
    private final int tokensAtOnce;

    /**
     * For the toolkit's own use; call {@code model("transformer")} or {@code model(new Lora(name))}.
     *
     * @param data whose features are token numbers
     * @param shares for each client, the positions of its passages in {@code data.train()}
     */
    public LanguageModelling(Dataset data, List<int[]> shares, LanguageModel block, String engine, long seed) {
        super(
                data,
                shares,
                block,
                new Shape(1, length(data)),
                new NeededOutputs(
                        Outputs.EXACT,
                        new Shape(length(data), block == null ? 0 : block.vocabulary()),
                        "logits for each token"),
                TaskLosses.NEXT_TOKEN,
                engine,
                seed);
        tokensAtOnce = block.tokensAtOnce();
    }

    /** T. */
    private static int length(Dataset data) {
        return given("LanguageModelling", data).train().width() - 1;
    }

    @Override
    int atOnce() {
        return Math.max(1, tokensAtOnce / length(data));
    }

    @Override
    NDArray examples(NDManager manager, Samples samples, int[] positions, long seed) {
        return tokens(manager, samples, positions, 0);
    }

    @Override
    NDArray targets(NDManager manager, Samples samples, int[] positions) {
        return tokens(manager, samples, positions, 1);
    }

    private static NDArray tokens(NDManager manager, Samples samples, int[] positions, int first) {
        return columns(manager, samples.features(), samples.width(), positions, first, samples.width() - 1);
    }

    @Override
    List<String> scores() {
        return List.of("perplexity");
    }

    @Override
    double[] sums(NDArray logits, NDArray next) {
        double mean = TaskLosses.NEXT_TOKEN
                .evaluate(new NDList(next), new NDList(logits))
                .getFloat();
        return new double[] {mean * (double) next.size(0)};
    }

    @Override
    double score(int score, double mean) {
        return Math.exp(mean); // (2)
    }
}
