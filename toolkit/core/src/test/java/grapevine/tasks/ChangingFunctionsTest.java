package grapevine.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.LambdaBlock;
import ai.djl.nn.SequentialBlock;
import grapevine.core.Engines;
import grapevine.machine.vector.Products;
import grapevine.tasks.blocks.TaskLosses;
import grapevine.tasks.internal.network.Network;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A notebook's variables are static fields, so a lambda can depend on them without holding anything. */
class ChangingFunctionsTest {
    @SuppressWarnings("FieldCanBeFinal") // as in a notebook
    private static float slope = 0;

    private static int calls;

    /** Each of these classes stands for a cell. */
    private static final class Reading {
        static final Function<NDArray, NDArray> FUNCTION = x -> Activation.leakyRelu(x, slope);
    }

    private static final class Counting {
        static final Function<NDArray, NDArray> FUNCTION = ChangingFunctionsTest::counted;
    }

    private static final class Drawing {
        static final Function<NDArray, NDArray> FUNCTION = x -> Math.random() < 1e-9 ? x.mul(0) : x;
    }

    private static final class DrawingOnTheEngine {
        static final Function<NDArray, NDArray> FUNCTION =
                x -> x.getManager().randomUniform(0, 1, new Shape()).getFloat() < 1e-9 ? x.mul(0) : x;
    }

    private static final class Constant {
        static final Function<NDArray, NDArray> FUNCTION = x -> rectified(x).reshape(-1, Math.max(1, 3));
    }

    private static NDArray counted(NDArray x) {
        return ++calls > 1000 ? x.stopGradient() : x;
    }

    private static NDArray rectified(NDArray x) {
        return Activation.relu(x);
    }

    private static boolean direct(Function<NDArray, NDArray> function) {
        Block block = new SequentialBlock().addAll(Models.linear(3), LambdaBlock.singleton(function));
        try (NDManager manager = Engines.manager("PyTorch");
                Network network = Networks.of(
                        manager, block, new Shape(1, 2), new Shape(1, 3), "", TaskLosses.CROSS_ENTROPY, 0)) {
            return network.direct(network.row(manager)).isPresent();
        }
    }

    @Test
    void aFunctionOfAStaticVariableIsLeftToTheEngine() {
        assertFalse(direct(Reading.FUNCTION));
        assertFalse(direct(Counting.FUNCTION));
    }

    @Test
    void aFunctionThatIsRarelyAnotherIsLeftToTheEngine() {
        assertFalse(direct(Drawing.FUNCTION));
        assertFalse(direct(DrawingOnTheEngine.FUNCTION));
    }

    @Test
    void aFunctionThatCallsOnlyPureMethodsIsComputedDirectly() {
        try (NDManager manager = Engines.manager("PyTorch")) {
            assertEquals(Products.availableFor(manager), direct(Constant.FUNCTION));
        }
    }
}
