package grapevine.tasks.models;

import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.nn.core.Embedding;
import ai.djl.nn.transformer.IdEmbedding;
import java.util.List;

/** A block that looks up rows of its parameters by their numbers. */
public interface EmbeddingBlock extends Block {

    /** The parameters in which it looks up rows; by default all. */
    default List<Parameter> embeddings() {
        return getParameters().values();
    }

    /** The embeddings anywhere in a block, including DJL's own. */
    static List<Parameter> embeddingsIn(Block block) {
        if (block instanceof EmbeddingBlock own) return own.embeddings();
        if (block instanceof Embedding<?> || block instanceof IdEmbedding)
            return block.getParameters().values();
        return block.getChildren().values().stream()
                .flatMap(child -> embeddingsIn(child).stream())
                .toList();
    }
}
