package grapevine.tasks.layers;

/** A block that knows its layers itself, such as an exported model. */
public interface DirectBlock {

    /**
     * The layers that compute what it does.
     *
     * @throws UnsupportedLayer if there are none
     */
    Layer layers(LayerBuilder builder);
}
