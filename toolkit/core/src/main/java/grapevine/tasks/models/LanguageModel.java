package grapevine.tasks.models;

import ai.djl.ndarray.NDManager;
import ai.djl.nn.Block;
import ai.djl.training.ParameterStore;
import java.util.function.ToIntFunction;

/** A block that predicts each next token: from token numbers (batch, T) to logits (batch, T, vocabulary). */
public interface LanguageModel extends Block {

    /** The number of different tokens. */
    int vocabulary();

    /** The most tokens of one pass. Each takes memory until its gradient is known. */
    int tokensAtOnce();

    /** A lower bound on the bytes that a pass over so many tokens needs for its gradient, with any frozen weights. */
    double bytesOfPass(long tokens);

    /**
     * The text that follows a prompt, up to the token that ends a text.
     *
     * @param tokens the most tokens to add
     * @param choice picks a token by the logits of all
     */
    String generate(ParameterStore store, NDManager scope, String prompt, int tokens, ToIntFunction<float[]> choice);
}
