package grapevine.tasks.blocks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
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

    /** The mean over all tokens. DJL's cross-entropy takes only one label per example on PyTorch. */
    public static final Loss NEXT_TOKEN = new Loss("nextToken") {
        @Override
        public NDArray evaluate(NDList next, NDList logits) {
            NDArray tokens = next.head().toType(DataType.INT64, false).expandDims(2);
            return logits.head().logSoftmax(2).gather(tokens, 2).mean().neg();
        }
    };

    private TaskLosses() {}
}
