package grapevine.tasks.blocks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.training.loss.Loss;

/** The losses of the tasks that have faster gradients than the engine's, which know them by their identity. */
public final class TaskLosses {
    public static final Loss CROSS_ENTROPY = Loss.softmaxCrossEntropyLoss();
    public static final Loss SQUARED_ERROR = Loss.l2Loss("loss", 1);
    public static final Loss BINARY_CROSS_ENTROPY = new Loss("binaryCrossEntropy") {
        @Override
        public NDArray evaluate(NDList labels, NDList logits) {
            return MaskLoss.entropy(logits.head(), labels.head()).mean();
        }
    };

    private TaskLosses() {}
}
