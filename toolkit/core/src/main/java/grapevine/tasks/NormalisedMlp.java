package grapevine.tasks;

import ai.djl.nn.Block;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.norm.BatchNorm;
import grapevine.base.Records;
import grapevine.tasks.blocks.KnownFunction;
import java.util.function.Supplier;

/**
 * A perceptron whose features are normalised before the last layer, as {@link grapevine.algorithms.FedGela} needs them.
 *
 * <pre>
 *   h = W_2 relu(W_1 x + b_1) + b_2,     z = W_3 normalise(h) + b_3              (1)
 * </pre>
 *
 * <pre>{@code Experiment.federated(10, 10).model(new NormalisedMlp(10, 64, 32))}</pre>
 *
 * @param classes the number of outputs, >= 1
 * @param units the size of the hidden layer, >= 1
 * @param features the size of h, >= 1
 * @param norm how h is normalised
 */
public record NormalisedMlp(int classes, int units, int features, Norm norm) implements Supplier<Block> {
    /** How the features are normalised. */
    public enum Norm {
        /** Each example's features are divided by their Euclidean norm. */
        UNIT_LENGTH,
        /** Batch normalisation, the default of FedGELA's code. */
        BATCH
    }

    public NormalisedMlp {
        Records.require(
                classes >= 1 && units >= 1 && features >= 1,
                "NormalisedMlp(classes, units, features) needs numbers >= 1, got " + classes + ", " + units + " and "
                        + features);
        Records.require(norm != null, "NormalisedMlp(norm) needs a norm, got null");
    }

    /** With features of length 1. */
    public NormalisedMlp(int classes, int units, int features) {
        this(classes, units, features, Norm.UNIT_LENGTH);
    }

    /** A copy with this normalisation. */
    public NormalisedMlp norm(Norm other) {
        return new NormalisedMlp(classes, units, features, other);
    }

    @Override
    public Block get() {
        Block normalise = norm == Norm.BATCH ? BatchNorm.builder().build() : KnownFunction.unitLengthBlock();
        return new SequentialBlock()
                .addAll(Models.mlp(features, units).getChildren().values())
                .add(normalise)
                .add(Models.linear(classes));
    }
}
