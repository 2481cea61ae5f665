package grapevine.studies.internal.experts;

import grapevine.base.ArrayMath;
import grapevine.data.Samples;
import java.util.Arrays;
import org.apache.commons.math3.util.MathArrays;

/** Arithmetic on examples that are rows of numbers. */
public final class Rows {

    private Rows() {}

    /** The features of each example. */
    public static double[][] of(Samples samples) {
        int width = samples.width();
        double[][] rows = new double[samples.size()][width];
        for (int p = 0; p < rows.length; p++)
            for (int d = 0; d < width; d++) rows[p][d] = samples.features()[p * width + d];
        return rows;
    }

    /** The mean of the rows with these weights, whose sum is positive. */
    public static double[] mean(double[][] rows, double[] weights) {
        double[] mean = new double[rows[0].length];
        double total = Arrays.stream(weights).sum();
        for (int p = 0; p < rows.length; p++) if (weights[p] > 0) ArrayMath.add(mean, weights[p] / total, rows[p]);
        return mean;
    }

    /** Copies of the rows with length 1; none is zero. */
    public static double[][] normalised(double[][] rows) {
        return Arrays.stream(rows)
                .map(row -> MathArrays.scale(1 / MathArrays.safeNorm(row), row))
                .toArray(double[][]::new);
    }

    /** Copies of the rows, all moved alike, whose mean is that of the others. */
    public static double[][] shifted(double[][] rows, double[][] others) {
        double[] shift = new double[rows[0].length];
        for (double[] other : others) ArrayMath.add(shift, 1.0 / others.length, other);
        for (double[] row : rows) ArrayMath.add(shift, -1.0 / rows.length, row);
        return Arrays.stream(rows).map(row -> MathArrays.ebeAdd(row, shift)).toArray(double[][]::new);
    }

    /** Zeros, and 1 at this position. */
    public static double[] oneHot(int position, int length) {
        double[] row = new double[length];
        row[position] = 1;
        return row;
    }

    /** The largest absolute difference between two matrices. */
    public static double largestDifference(double[][] A, double[][] B) {
        double largest = 0;
        for (int p = 0; p < A.length; p++) largest = Math.max(largest, MathArrays.distanceInf(A[p], B[p]));
        return largest;
    }
}
