package grapevine.tasks.models;

import ai.djl.nn.Block;

/** A block that the user did not write as {@code () -> block}. */
public interface NamedBlock extends Block {

    /** The call that the user typed for it. */
    String call();

    /** What errors call a block. */
    static String call(Block block) {
        return block instanceof NamedBlock named ? named.call() : "model(() -> block)";
    }
}
