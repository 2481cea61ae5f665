package grapevine.simulation.rounds;

import java.util.Arrays;

/** Names an array operation that DJL lacks, of which it says only "Not implemented", and the way round it. */
public final class MissingOperations {
    private MissingOperations() {}

    /** A clearer exception if an array of DJL threw this one; otherwise the same. */
    public static RuntimeException explained(RuntimeException thrown) {
        if (!(thrown instanceof UnsupportedOperationException) || thrown.getStackTrace().length == 0) return thrown;
        StackTraceElement top = thrown.getStackTrace()[0];
        if (!top.getClassName().matches("ai\\.djl\\..*NDArray.*")) return thrown;
        RuntimeException clear = new UnsupportedOperationException("DJL lacks this form of " + top.getMethodName()
                + " (" + thrown.getMessage() + "); " + instead(top.getMethodName()));
        clear.setStackTrace(Arrays.stream(thrown.getStackTrace())
                .dropWhile(frame -> frame.getClassName().startsWith("ai.djl."))
                .toArray(StackTraceElement[]::new));
        return clear;
    }

    private static String instead(String operation) {
        return switch (operation) {
            case "tile" -> "give a count for each axis, as in tile(new long[] {n, 1})";
            case "max", "min", "prod", "mean", "median", "percentile" -> "reduce one axis at a time, or reshape first";
            case "batchDot" -> "call matMul";
            case "oneHot" -> "call oneHot(depth), and scale the result";
            case "trace" -> "call diagonal().sum()";
            case "booleanMask", "sequenceMask" -> "call NDArrays.where with a mask of the array's shape";
            default ->
                "compute it from other operations, or in Java from toType(DataType.FLOAT64, false).toDoubleArray()";
        };
    }
}
