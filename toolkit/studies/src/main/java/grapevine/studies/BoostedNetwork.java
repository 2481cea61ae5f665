package grapevine.studies;

import static grapevine.base.Records.require;

import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import grapevine.core.Engines;
import grapevine.core.History;
import grapevine.inference.TrainedModel;
import grapevine.inference.models.ModelDescription;
import grapevine.inference.models.Predictor;
import grapevine.inference.safetensors.Tensor;
import grapevine.studies.internal.SmallNet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The network that {@link Gbnn} has trained, with one hidden layer, from which smaller networks are cut. Immutable.
 *
 * <pre>{@code
 *   var network = new Gbnn(new Sine()).intercept(true).fit(10, 0);
 *   network.model().predict(new double[] {1.5}).values();
 *   network.model(10).save(Path.of("small.safetensors"));
 *   TrainedModel.load(Path.of("small.safetensors"), () -> BoostedNetwork.block(10, 1));
 * }</pre>
 */
public final class BoostedNetwork {

    /** Hidden units that were trained together, and the factor of their outputs. */
    record Group(SmallNet net, double factor) {}

    private final List<Group> groups;
    private final double[] intercept;
    private final int unitsPerStep;
    private final Supplier<ModelDescription> description;
    private final History history;

    BoostedNetwork(
            List<Group> groups,
            double[] intercept,
            int unitsPerStep,
            Supplier<ModelDescription> description,
            History history) {
        this.groups = List.copyOf(groups);
        this.intercept = intercept.clone();
        this.unitsPerStep = unitsPerStep;
        this.description = description;
        this.history = history;
    }

    /**
     * An untrained network of this architecture, for loading a saved one: a linear layer, tanh and a linear layer.
     *
     * @param outputs the number of classes or targets
     */
    public static Block block(int units, int outputs) {
        require(
                units >= 1 && outputs >= 1,
                "block(units, outputs) needs numbers >= 1, got " + units + " and " + outputs);
        return new SequentialBlock()
                .add(Blocks.batchFlattenBlock())
                .add(Linear.builder().setUnits(units).build())
                .add(Activation.tanhBlock())
                .add(Linear.builder().setUnits(outputs).build());
    }

    /** The test scores while it was trained; see {@link Gbnn#run}. */
    public History history() {
        return history;
    }

    /** The number of hidden units. */
    public int units() {
        return groups.size() * groups.get(0).net.matrix(0)[0].length;
    }

    /** The whole network, which predicts and saves like the model of a run. */
    public TrainedModel model() {
        return model(units());
    }

    /**
     * The network with only its first hidden units. If it was boosted, this is the network of an earlier step.
     *
     * @throws IllegalArgumentException unless the units are those of one or more whole steps
     */
    public TrainedModel model(int units) {
        require(
                units >= 1 && units <= units() && units % unitsPerStep == 0,
                "model(units) needs a multiple of " + unitsPerStep + " from " + unitsPerStep + " to " + units()
                        + ", got " + units);
        ModelDescription described = description.get();
        int outputs = described.output().width();
        return new TrainedModel(
                new Predictor(described, () -> block(units, outputs), weights(units, outputs), Engines.standard()));
    }

    /** Two classes have one trained output, the logit of the second; that of the first stays 0. */
    private Map<String, Tensor> weights(int units, int outputs) {
        float[][] first = groups.get(0).net.matrix(0);
        int inputs = first.length - 1, each = first[0].length, offset = outputs - intercept.length;
        float[] hidden = new float[units * inputs], hiddenBias = new float[units], output = new float[outputs * units];
        double[] bias = intercept.clone();
        for (int from = 0; from < units; from += each) {
            Group group = groups.get(from / each);
            float[][] V = group.net.matrix(0), W = group.net.matrix(1);
            for (int u = from; u < Math.min(units, from + each); u++) {
                for (int c = 0; c < inputs; c++) hidden[u * inputs + c] = V[c][u - from];
                hiddenBias[u] = V[inputs][u - from];
                for (int o = 0; o < bias.length; o++)
                    output[(offset + o) * units + u] = (float) (group.factor * W[u - from][o]);
            }
            for (int o = 0; o < bias.length; o++) bias[o] += group.factor * W[each][o];
        }
        float[] outputBias = new float[outputs];
        for (int o = 0; o < bias.length; o++) outputBias[offset + o] = (float) bias[o];
        Map<String, Tensor> weights = new LinkedHashMap<>();
        weights.put("1.weight", new Tensor(List.of((long) units, (long) inputs), hidden));
        weights.put("1.bias", new Tensor(List.of((long) units), hiddenBias));
        weights.put("3.weight", new Tensor(List.of((long) outputs, (long) units), output));
        weights.put("3.bias", new Tensor(List.of((long) outputs), outputBias));
        return weights;
    }

    /** Its size. */
    @Override
    public String toString() {
        return "a network of " + units() + " hidden units, in steps of " + unitsPerStep;
    }
}
