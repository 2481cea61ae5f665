package grapevine.tasks.internal;

import ai.djl.ndarray.NDManager;
import ai.djl.nn.Block;
import ai.djl.training.ParameterStore;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/** A block that predicts each next token: from token numbers (batch, T) to logits (batch, T, vocabulary). */
public interface LanguageModel extends Block {

    /** The number of different tokens. */
    int vocabulary();

    /** Identifies all that the parameters depend on: the frozen model, and the scale of its adapters. */
    String base();

    /** The text of the adapter_config.json with which the library PEFT loads the parameters. */
    String adapterConfig();

    /**
     * Checks that the adapters which such a file describes compute the same here.
     *
     * @param warn gets what the user should know about them
     * @throws IllegalArgumentException if they do not
     */
    void checkAdapterConfig(Path file, Consumer<String> warn);

    /**
     * The text that follows a prompt, up to the token that ends a text.
     *
     * @param tokens the most tokens to add
     * @param choice picks a token by the logits of all
     */
    String generate(ParameterStore store, NDManager scope, String prompt, int tokens, ToIntFunction<float[]> choice);
}
