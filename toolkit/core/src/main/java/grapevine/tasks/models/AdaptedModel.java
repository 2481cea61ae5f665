package grapevine.tasks.models;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import grapevine.core.networks.FrozenLayers;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A pretrained language model that is frozen, and whose parameters are adapters. */
public interface AdaptedModel extends LanguageModel, FrozenLayers {
    /** Ends the name of a changed frozen matrix in a model's file, where the library PEFT finds it. */
    String CHANGED = ".base_layer.weight";

    /** The shapes of all frozen matrices that can be changed, by the names of their layers, in the order in which these run. */
    Map<String, Shape> frozenShapes();

    /** The matrix that replaces a layer's frozen one; empty if it is unchanged. */
    Optional<NDArray> changed(String layer);

    /** Replaces a frozen matrix by that of a saved model. Call it before the block is initialised. */
    void startWith(String layer, float[] values);

    /** Identifies the frozen model. */
    String checksum();

    /** Identifies all that the parameters depend on: the frozen model, and the scale of its adapters. */
    String base();

    /** The text of the adapter_config.json with which the library PEFT loads the parameters. */
    String adapterConfig();

    /**
     * Checks that the adapters which such a file describes compute the same here.
     *
     * @throws IllegalArgumentException if they do not
     */
    void checkAdapterConfig(Path file);

    /**
     * Whether a tensor of PEFT's file is the copy of the frozen embedding or output layer that it saves after a token was added.
     *
     * @throws IllegalArgumentException if it is one of these, but has other values
     */
    boolean isFrozenCopy(String name, float[] values);
}
