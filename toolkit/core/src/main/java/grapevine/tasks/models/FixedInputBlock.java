package grapevine.tasks.models;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;

/** A block that takes examples of only one shape. */
public interface FixedInputBlock extends Block {
    /** The shape of one example. */
    Shape exampleShape();
}
