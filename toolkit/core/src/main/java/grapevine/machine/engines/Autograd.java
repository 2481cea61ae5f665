package grapevine.machine.engines;

import ai.djl.engine.Engine;
import ai.djl.engine.EngineException;
import ai.djl.ndarray.NDArray;
import ai.djl.pytorch.engine.PtNDArray;
import ai.djl.pytorch.jni.JniUtils;
import ai.djl.training.GradientCollector;
import java.util.function.Consumer;
import java.util.function.Function;

/** Automatic differentiation on the calling thread. DJL allows PyTorch only one gradient collector for all threads. */
public final class Autograd {
    private Autograd() {}

    /** Records the work, which gets the function that starts a backward pass from a loss. */
    public static <T> T record(Engine engine, Function<Consumer<NDArray>, T> work) {
        if (!engine.getEngineName().equals("PyTorch"))
            try (GradientCollector collector = engine.newGradientCollector()) {
                return work.apply(collector::backward);
            }
        boolean before = JniUtils.isGradMode();
        JniUtils.setGradMode(true);
        try {
            return PinnedOperands.during(() -> work.apply(Autograd::backward));
        } finally {
            JniUtils.setGradMode(before);
        }
    }

    /** A user's loss as a scalar; rejects anything but one number. */
    public static NDArray scalar(NDArray loss) {
        if (loss == null || loss.size() != 1)
            throw new IllegalArgumentException("a loss needs to return one number, got "
                    + (loss == null ? null : "the shape " + loss.getShape()) + "; take the mean() over the examples");
        return loss.sum();
    }

    private static void backward(NDArray loss) {
        try (NDArray one = loss.onesLike()) {
            JniUtils.backward((PtNDArray) loss, (PtNDArray) one, false, false);
        } catch (EngineException failed) {
            if (!String.valueOf(failed.getMessage()).contains("does not require grad")) throw failed;
            throw new IllegalArgumentException(
                    "a loss needs to depend on the trained weights, got a constant; compute the network's outputs inside the loss",
                    failed);
        }
    }
}
