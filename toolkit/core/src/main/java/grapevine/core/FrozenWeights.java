package grapevine.core;

import ai.djl.ndarray.NDArray;
import java.util.List;

/**
 * The frozen matrices W that the adapters of {@code Lora} lie on, so that a layer computes {@code W x + scale B A x}. All
 * clients and the server share one copy of them. This merges the server's adapters into them:
 *
 * <pre>{@code
 * FrozenWeights frozen = server.frozen();
 * var adapters = server.model().layout().split(server.model().weights());
 * for (String layer : frozen.layers()) {
 *     NDArray A = adapters.get(layer + ".lora_A.weight"), B = adapters.get(layer + ".lora_B.weight");
 *     frozen.add(layer, B.mul(frozen.scale(0)), A);
 *     server.model().part(layer + ".lora_B").set(B.zerosLike());
 * }
 * }</pre>
 *
 * <p>Changes belong to the run: it is tested, saved and forked with them, and other runs do not see them.
 *
 * <p>The server sees a change at once, and the clients in the next phase. Changes need a server, and refuse {@code
 * buffer(uploads)} and {@code allReduce(true)}. The run holds one more copy of each changed matrix, and a second during
 * a round. Forks keep the changes, also with another algorithm. {@code run.model()} has each changed matrix as {@code
 * LAYER.base_layer.weight}, which {@code save}, {@code load}, {@code startFrom} and PEFT all use.
 */
public interface FrozenWeights {

    /**
     * The names of the layers that have adapters in any client's model, in the order in which they run. The names of a
     * layer's adapters go on with {@code .lora_A.weight} and {@code .lora_B.weight}.
     */
    List<String> layers();

    /** The factor of B A in the model of a client, which is alpha / rank. */
    double scale(int client);

    /** A copy of a layer's W as it is now, shape (outputs, inputs). */
    NDArray get(String layer);

    /**
     * Adds a change of the shape (outputs, inputs) to a layer's W, for all clients. The server sends it to each
     * participant, uncompressed. A client that has sat out gets what it has missed when it next takes part, or the changed
     * matrices if they are smaller.
     *
     * @throws IllegalArgumentException unless the server calls it
     */
    void add(String layer, NDArray change);

    /**
     * Adds the product B A to a layer's W, for all clients. The server sends only the two factors, by the rules of {@link
     * #add(String, NDArray)}.
     *
     * @param B shape (outputs, k)
     * @param A shape (k, inputs)
     */
    void add(String layer, NDArray B, NDArray A);
}
