package grapevine.tasks.models;

import ai.djl.nn.Block;

/** A block that resizes images first. Its weights fit any size, but give other answers at another one. */
public interface ResizingBlock extends Block {

    /** The height and width at which it sees images. */
    int imageSize();
}
