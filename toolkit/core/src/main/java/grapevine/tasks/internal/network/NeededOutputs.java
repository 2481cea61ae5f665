package grapevine.tasks.internal.network;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import grapevine.base.Notice;
import grapevine.tasks.blocks.KnownFunction;
import grapevine.tasks.models.BlockAdapter;
import grapevine.tasks.models.BlockAdapter.Outputs;
import grapevine.tasks.models.NamedBlock;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What a task needs a block to give.
 *
 * @param shape for one example
 * @param words the same for the error message
 */
public record NeededOutputs(Outputs kind, Shape shape, String words) {

    /**
     * The adapter for an initialised block.
     *
     * @param made the shapes of its outputs for a batch of this size
     * @throws IllegalArgumentException if they do not fit
     */
    public BlockAdapter adapter(Block block, long batch, Shape... made) {
        Optional<BlockAdapter> found = made.length == 1 && made[0].dimension() > 0 && made[0].get(0) == batch
                ? BlockAdapter.of(block, kind, shape, made[0].slice(1))
                : Optional.empty();
        String call = NamedBlock.call(block);
        BlockAdapter adapter = found.orElseThrow(() -> new IllegalArgumentException(call + " needs " + words
                + ", got the shape " + Arrays.toString(made) + " for a batch of " + batch + remedy(made)));
        if (adapter.oneLogit() || kind == Outputs.LABELS) requireLogits(block, "output would count as yes");
        if (kind == Outputs.TOKENS && adapter.isPlain() && adapter.shape().get(1) == shape.get(0))
            Notice.TOKENS_OR_CLASSES.print(
                    call + " has as many classes as tokens, and is read as (batch, tokens, classes); if its"
                            + " classes come first, transpose its output.");
        return adapter;
    }

    private String remedy(Shape... made) {
        if (made.length != 1) return "; return only one array";
        if (kind == Outputs.CLASSES) return "; end it in a dense layer with " + shape.get(0) + " outputs";
        if (kind == Outputs.NUMBERS && shape.get(0) == 1)
            return "; end it in a dense layer with 1 output, or call target(Target.CLASSES) if a file's labels are classes";
        boolean tagging = made[0].dimension() == 3 && made[0].get(1) == shape.get(0) && made[0].get(2) == 2;
        return kind == Outputs.LABELS && tagging ? "; for a class per token, call target(Target.CLASSES)" : "";
    }

    /** Refuses a block that ends in a sigmoid, with which every output would have the same sign. */
    public static void requireLogits(Block block, String effect) {
        List<Block> layers = Stack.layers(block);
        if (!layers.isEmpty() && KnownFunction.SIGMOID.matches(layers.getLast()))
            throw new IllegalArgumentException(
                    NamedBlock.call(block) + " needs to give logits, got a model that ends in a sigmoid, so that every "
                            + effect + "; leave that layer out");
    }
}
