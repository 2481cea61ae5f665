package grapevine.algorithms;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.core.Local;
import grapevine.core.arrays.RowBuffers;
import java.util.Arrays;
import java.util.stream.DoubleStream;

/** Converts arrays to Java numbers, for algorithms that treat each client or message separately. */
final class Rows {

    private Rows() {}

    /** The n rows of X, with d numbers each. */
    static double[][] of(NDArray X) {
        return RowBuffers.doubles(X);
    }

    /** One number per client, uniform in (0, 1): exp(-(a^2 + b^2) / 2) for Gaussian a and b. */
    static double[] uniform(Local local, NDArray column) {
        NDArray radius =
                local.gaussian(column).square().add(local.gaussian(column).square());
        return radius.div(-2).exp().toType(DataType.FLOAT64, false).toDoubleArray();
    }

    /** These numbers as a column, with the manager and data type of {@code like}. */
    static NDArray column(DoubleStream numbers, NDArray like) {
        return array(numbers.mapToObj(number -> new double[] {number}).toArray(double[][]::new), like);
    }

    /** H_i eta for each row, as a column: how far its local steps follow a direction of length 1. */
    static NDArray stepLengths(Local local, double eta, NDArray like) {
        return column(Arrays.stream(local.clientSteps()).mapToDouble(H -> H * eta), like);
    }

    /** Whether all rows take equally many local steps. */
    static boolean equalSteps(Local local) {
        return Arrays.stream(local.clientSteps()).allMatch(H -> H == local.steps());
    }

    /** An array of these rows, with the manager and data type of {@code like}. */
    static NDArray array(double[][] rows, NDArray like) {
        return RowBuffers.array(like.getManager(), rows, like.getDataType());
    }
}
