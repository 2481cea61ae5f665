package grapevine.tasks.blocks;

import ai.djl.ndarray.NDArray;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.LambdaBlock;
import grapevine.tasks.models.BlockFields;
import java.util.Arrays;
import java.util.Optional;

/**
 * Blocks of DJL and of this toolkit that have no parameters and treat each example separately. All are of the class
 * {@link LambdaBlock}, and anyone can give a block their names, so each is known by the class of its lambda.
 */
public enum KnownFunction {
    FLATTEN(Blocks.batchFlattenBlock()),
    IDENTITY(Blocks.identityBlock()),
    RELU(Activation.reluBlock()),
    RELU6(Activation.relu6Block()),
    SIGMOID(Activation.sigmoidBlock()),
    TANH(Activation.tanhBlock()),
    SOFT_PLUS(Activation.softPlusBlock()),
    SOFT_SIGN(Activation.softSignBlock()),
    SELU(Activation.seluBlock()),
    GELU(Activation.geluBlock()),
    UNIT_LENGTH(unitLengthBlock());

    private static final Class<?> FLATTEN_TO_SIZE = lambdaClass(Blocks.batchFlattenBlock(1));

    private final Class<?> lambda;

    KnownFunction(Block block) {
        lambda = lambdaClass(block);
    }

    public static Block unitLengthBlock() {
        return LambdaBlock.singleton(KnownFunction::unitLength, "unitLength");
    }

    private static NDArray unitLength(NDArray H) {
        return H.div(H.square().sum(new int[] {1}, true).add(1e-12).sqrt());
    }

    /** Void, which has no instances, if the lambda cannot be read. */
    private static Class<?> lambdaClass(Block block) {
        return function(block).<Class<?>>map(Object::getClass).orElse(Void.class);
    }

    private static Optional<Object> function(Block block) {
        return block.getClass() == LambdaBlock.class ? BlockFields.function((LambdaBlock) block) : Optional.empty();
    }

    /** Which of them a block is; empty for any other, also for a subclass. */
    public static Optional<KnownFunction> of(Block block) {
        return Arrays.stream(values()).filter(known -> known.matches(block)).findAny();
    }

    public boolean matches(Block block) {
        Object function = function(block).orElse(null);
        if (this == FLATTEN && FLATTEN_TO_SIZE.isInstance(function)) // another size would cut or join examples
        return block.isInitialized()
                    && BlockFields.captured(function)
                            .contains(block.getInputShapes()[0].slice(1).size());
        return lambda.isInstance(function);
    }
}
