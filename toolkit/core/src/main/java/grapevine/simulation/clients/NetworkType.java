package grapevine.simulation.clients;

import grapevine.core.ClientAlgorithm;
import grapevine.core.Task;
import grapevine.core.networks.Architecture;
import grapevine.core.networks.ModelPart;
import grapevine.core.networks.NetworkTask;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a network is, apart from its weights.
 *
 * @param task trains it on the clients' data; empty if it takes other inputs
 * @param layers empty if the task has no neural network
 */
record NetworkType(ModelPart parameters, Optional<Task> task, Optional<Architecture> layers) {

    static NetworkType of(Task task) {
        return task instanceof NetworkTask network
                ? new NetworkType(
                        network.architecture().parameters(), Optional.of(task), Optional.of(network.architecture()))
                : new NetworkType(
                        ModelPart.all(task.layout(), task.parameterNames()), Optional.of(task), Optional.empty());
    }

    static NetworkType of(Architecture layers) {
        return new NetworkType(layers.parameters(), Optional.empty(), Optional.of(layers));
    }

    int size() {
        return parameters.whole().size();
    }

    Task task(String call) {
        return task.orElseThrow(
                () -> new IllegalArgumentException(
                        call
                                + " needs a network for the experiment's examples, got one with an input shape of its own; call minimize, or train it together with the model by me.model().and(network)"));
    }

    Architecture layers(String call) {
        return layers.orElseGet(() -> NetworkTask.of(call, task(call)).architecture());
    }

    /**
     * A key that is equal only for suppliers of equal blocks. A lambda is known by its code and by the values that it has
     * captured. Any other object, such as the client itself, may stand for anything, so its owner gets a block of its own.
     */
    static Object key(Supplier<?> blocks, int owner) {
        if (blocks instanceof Record) return blocks;
        List<Object> key = new ArrayList<>(List.of(blocks.getClass()));
        for (Field field : blocks.getClass().getDeclaredFields())
            try {
                Object value = field.trySetAccessible() ? field.get(blocks) : field;
                boolean plain = value instanceof Number
                        || value instanceof String
                        || value instanceof Boolean
                        || value instanceof ClientAlgorithm;
                key.add(plain ? value : List.of(owner));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("Bug: an accessible field cannot be read", e);
            }
        return key;
    }
}
