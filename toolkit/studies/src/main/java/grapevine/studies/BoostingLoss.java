package grapevine.studies;

import static org.ejml.dense.row.CommonOps_DDRM.sumCols;

import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.studies.internal.DoubleVectors;
import java.util.Arrays;
import org.ejml.data.DMatrixRMaj;

/** The losses that {@link Gbnn} minimises. For each, the gradient by the outputs F is P - Y, with a row per example. */
enum BoostingLoss {
    /** Two classes, with one output. */
    LOGISTIC,
    /** More classes, with an output each. */
    SOFTMAX,
    /** Targets, with an output each. */
    SQUARED;

    private static final double UNSEEN = 0.5; // counts for a class without examples, whose logit would be infinite

    static BoostingLoss of(Dataset data) {
        if (data.metadata().labelSpace() != null)
            throw new IllegalArgumentException("Gbnn needs data with classes or targets, got "
                    + data.metadata().labelSpace() + " in " + data.name());
        return data.numeric() ? SQUARED : data.classes().size() == 2 ? LOGISTIC : SOFTMAX;
    }

    /** Y: the targets, the labels, or the labels one-hot. */
    DMatrixRMaj targets(Samples samples, int classes) {
        int width = this == SQUARED ? samples.targetWidth() : this == LOGISTIC ? 1 : classes;
        DMatrixRMaj Y = new DMatrixRMaj(samples.size(), width);
        Arrays.setAll(Y.data, k -> switch (this) {
            case LOGISTIC -> samples.labels()[k];
            case SOFTMAX -> samples.labels()[k / width] == k % width ? 1 : 0;
            case SQUARED -> samples.targets()[k];
        });
        return Y;
    }

    /** The constant outputs with the least loss. */
    double[] intercept(DMatrixRMaj Y) {
        return Arrays.stream(sumCols(Y, null).data)
                .map(sum -> switch (this) {
                    case LOGISTIC -> Math.log(Math.max(UNSEEN, sum) / Math.max(UNSEEN, Y.numRows - sum));
                    case SOFTMAX -> Math.log(Math.max(UNSEEN, sum) / Y.numRows);
                    case SQUARED -> sum / Y.numRows;
                })
                .toArray();
    }

    /** P: the probabilities, or the outputs themselves. */
    DMatrixRMaj predictions(DMatrixRMaj F) {
        DMatrixRMaj P = F.createLike();
        for (int i = 0, k = 0; i < F.numRows; i++, k += F.numCols)
            System.arraycopy(prediction(Arrays.copyOfRange(F.data, k, k + F.numCols)), 0, P.data, k, F.numCols);
        return P;
    }

    /** Replaces a row of F by that of P, and returns the same array. */
    double[] prediction(double[] row) {
        if (this == LOGISTIC) row[0] = 1 / (1 + Math.exp(-row[0]));
        return this == SOFTMAX ? DoubleVectors.softmax(row) : row;
    }

    private static int largest(double[] numbers, int from, int to) {
        int best = from;
        for (int k = from + 1; k < to; k++) if (numbers[k] > numbers[best]) best = k;
        return best;
    }

    /** The Newton step along f, from the residuals R = Y - P and the diagonal of the Hessian. */
    double step(double[] R, double[] P, double[] f) {
        double slope = 0, curvature = 1e-9; // avoids division by zero
        for (int k = 0; k < f.length; k++) {
            slope += R[k] * f[k];
            curvature += (this == SQUARED ? 1 : P[k] * (1 - P[k])) * f[k] * f[k];
        }
        return slope / curvature;
    }

    /** The accuracy, or the root of the mean squared error. */
    double score(DMatrixRMaj F, DMatrixRMaj Y) {
        double sum = 0;
        if (this == SQUARED) {
            for (int k = 0; k < Y.data.length; k++) sum += (F.data[k] - Y.data[k]) * (F.data[k] - Y.data[k]);
            return Math.sqrt(sum / Y.data.length);
        }
        for (int i = 0; i < Y.numRows; i++)
            if (this == LOGISTIC) sum += (F.data[i] > 0) == (Y.data[i] > 0) ? 1 : 0;
            else sum += Y.data[largest(F.data, i * F.numCols, (i + 1) * F.numCols)];
        return sum / Y.numRows;
    }
}
