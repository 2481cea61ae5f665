package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.data.Samples;
import grapevine.machine.Blas;
import grapevine.machine.Blas.Matrix;
import grapevine.machine.Parallel;
import grapevine.machine.Windows;
import java.nio.Buffer;
import java.nio.FloatBuffer;
import java.util.OptionalDouble;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;

/**
 * Softmax regression for many clients. Memory bandwidth limits the speed, so each client is finished while its model and
 * its b examples are in the processor's cache. With the examples as rows of H and their labels one-hot in the columns of Y,
 *
 * <pre>
 *   D = (softmax(W H' + c 1') - Y) / b     (1)
 *   dF/dW = D H,   dF/dc = D 1             (2)
 * </pre>
 *
 * <p>Shapes: weights W (classes, width), biases c (classes), H (b, width), Y and D (classes, b). F is the mean
 * cross-entropy. A step of gradient descent scales D by -eta and adds (2) to the model.
 */
final class SoftmaxRegression {
    private static final int JOB = 16; // clients

    private final Samples train;
    private final int classes, width;
    private final Queue<Workspace> idle = new ConcurrentLinkedQueue<>();

    SoftmaxRegression(Samples train, int classes) {
        this.train = train;
        this.classes = classes;
        width = train.width();
    }

    /** Whether it can compute with these models and batches of this size. */
    boolean takes(NDArray X, int batch) {
        boolean models =
                X.getDataType() == DataType.FLOAT32 && X.getShape().slice(1).equals(new Shape(classes * (width + 1L)));
        return models && batch > 0 && Blas.availableFor(X);
    }

    /**
     * The gradients, or the models after a step of gradient descent; shape (n, d), in X's manager.
     *
     * @param batch the batch size b
     * @param positions for each row of X, the positions of its b training examples
     * @param learningRate of the step; empty for the gradients
     */
    NDArray rows(NDArray X, int batch, IntFunction<int[]> positions, OptionalDouble learningRate) {
        NDArray all = X.getManager().create(X.getShape());
        Buffer[] from = Windows.rows(X), to = Windows.rows(all);
        Parallel.each("PyTorch", (from.length + JOB - 1) / JOB, job -> {
            Workspace space = idle.poll();
            if (space == null || space.batch != batch) space = new Workspace(batch);
            for (int r = job * JOB; r < Math.min(from.length, (job + 1) * JOB); r++)
                space.learn((FloatBuffer) from[r], (FloatBuffer) to[r], positions.apply(r), learningRate);
            idle.add(space);
        });
        return all;
    }

    /** What a thread needs for one client. */
    private final class Workspace {
        private final Matrix H, D;
        private final float[] c = new float[classes], errors;
        private final int batch;

        Workspace(int batch) {
            this.batch = batch;
            H = new Matrix(batch, width);
            D = new Matrix(classes, batch);
            errors = new float[classes * batch];
        }

        /** Writes the gradient of a model, or the model after a step. */
        void learn(FloatBuffer model, FloatBuffer result, int[] positions, OptionalDouble learningRate) {
            boolean step = learningRate.isPresent();
            float factor = (float) (step ? -learningRate.getAsDouble() : 1) / batch;
            Matrix W = new Matrix(classes, width, model), R = new Matrix(classes, width, result);
            if (!W.alignedLike(R)) W = R.copyFrom(W); // so that results do not depend on where X is in memory
            model.get(classes * width, c);
            for (int e = 0; e < batch; e++) H.numbers().put(e * width, train.features(), positions[e] * width, width);
            Blas.ofThread().multiplyTransposed(W, H, D);
            D.numbers().get(0, errors);
            for (int e = 0; e < batch; e++) error(e, train.labels()[positions[e]], factor);
            D.numbers().put(0, errors);
            if (step) R.copyFrom(W);
            Blas.ofThread().multiply(D, H, step ? 1 : 0, R); // (2)
            for (int k = 0; k < classes; k++) {
                float sum = 0;
                for (int e = 0; e < batch; e++) sum += errors[k * batch + e];
                result.put(classes * width + k, step ? c[k] + sum : sum); // (2)
            }
        }

        /** Turns column e of W H' into that of D, with this factor in place of 1 / b. */
        private void error(int e, int label, float factor) {
            float largest = Float.NEGATIVE_INFINITY, sum = 0;
            for (int k = 0, at = e; k < classes; k++, at += batch) {
                errors[at] += c[k];
                largest = Math.max(largest, errors[at]);
            }
            for (int at = e; at < errors.length; at += batch) {
                errors[at] = (float) Math.exp(errors[at] - largest);
                sum += errors[at];
            }
            for (int k = 0, at = e; k < classes; k++, at += batch)
                errors[at] = (errors[at] / sum - (k == label ? 1 : 0)) * factor; // (1)
        }
    }
}
