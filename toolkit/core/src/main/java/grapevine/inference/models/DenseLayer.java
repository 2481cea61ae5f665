package grapevine.inference.models;

import ai.djl.nn.Parameter;
import grapevine.inference.safetensors.Tensor;
import grapevine.tasks.models.ParameterNames;
import grapevine.tasks.models.ParameterRole;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tensors of a dense layer among the weights of a model.
 *
 * @param name that of its weight
 * @param weight of the shape (units, inputs)
 * @param bias zeros if it has none
 */
record DenseLayer(String name, Tensor weight, Tensor bias) {

    /** The first layer with a matrix or a filter, if it is dense and has so many inputs. */
    static Optional<DenseLayer> first(Map<String, Tensor> weights, int inputs) {
        return all(weights).stream()
                .findFirst()
                .filter(layer -> layer.weight.shape().equals(List.of((long) layer.units(), (long) inputs)));
    }

    /** The last layer with a matrix or a filter, if it has so many units. */
    static Optional<DenseLayer> last(Map<String, Tensor> weights, int units) {
        return all(weights).stream().reduce((earlier, later) -> later).filter(layer -> layer.units() == units);
    }

    /** The layers with a matrix or a filter, in their order. */
    static List<DenseLayer> all(Map<String, Tensor> weights) {
        return weights.entrySet().stream()
                .filter(entry -> entry.getKey().endsWith("weight")
                        && entry.getValue().shape().size() > 1)
                .map(entry -> {
                    long units = entry.getValue().shape().get(0);
                    Tensor zeros = new Tensor(List.of(units), new float[(int) units]);
                    return new DenseLayer(
                            entry.getKey(), entry.getValue(), weights.getOrDefault(biasName(entry.getKey()), zeros));
                })
                .toList();
    }

    private static String biasName(String weight) {
        return weight.replaceFirst("weight$", "bias");
    }

    int units() {
        return Math.toIntExact(weight.shape().get(0));
    }

    /** Whether neither of its tensors is frozen in this model. */
    boolean isTrained(Predictor model) {
        Map<String, Parameter> parameters = ParameterNames.of(model.block().get());
        return Stream.of(name, biasName(name))
                .filter(parameters::containsKey)
                .allMatch(key -> ParameterRole.of(parameters.get(key)) == ParameterRole.TRAINED);
    }

    /** A copy of a model's weights with this layer in its place. */
    Map<String, Tensor> in(Map<String, Tensor> weights) {
        Map<String, Tensor> all = new LinkedHashMap<>(weights);
        all.put(name, weight);
        all.replace(biasName(name), bias);
        return all;
    }
}
