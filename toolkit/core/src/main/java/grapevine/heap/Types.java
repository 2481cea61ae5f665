package grapevine.heap;

import ai.djl.ndarray.types.DataType;
import java.util.List;

/** The type of a result, by PyTorch's rules, and rounding to a type. */
final class Types {
    private static final List<DataType> RISING = List.of(
            DataType.BOOLEAN, DataType.INT8, DataType.INT32, DataType.INT64, DataType.FLOAT32, DataType.FLOAT64);
    private static final double MOST = 1L << 53; // whole numbers below it are exact in a double

    private Types() {}

    /** Rejects types that this engine does not have. */
    static DataType require(DataType type) {
        if (!RISING.contains(type))
            throw new IllegalArgumentException("an array of engine(\"Java\") needs a type of " + RISING + ", got "
                    + type + "; choose engine(\"PyTorch\") for others");
        return type;
    }

    /** The type of a single number. */
    static DataType of(Number number) {
        if (number instanceof Double) return DataType.FLOAT64;
        if (number instanceof Float) return DataType.FLOAT32;
        return number instanceof Long ? DataType.INT64 : DataType.INT32;
    }

    /** The larger type of two arrays; a single number changes an array's type only to a higher {@link #category}. */
    static DataType common(StoredArray a, StoredArray b) {
        DataType u = a.getDataType(), v = b.getDataType();
        if (u == v) return u;
        boolean single = a.getShape().dimension() == 0;
        if (single == (b.getShape().dimension() == 0)) return larger(u, v);
        DataType number = single ? u : v, array = single ? v : u;
        return category(number) > category(array) ? number : array;
    }

    static DataType larger(DataType a, DataType b) {
        return RISING.indexOf(a) > RISING.indexOf(b) ? a : b;
    }

    /** 0: boolean, 1: whole, 2: real. */
    static int category(DataType type) {
        return type == DataType.BOOLEAN ? 0 : real(type) ? 2 : 1;
    }

    static boolean real(DataType type) {
        return type == DataType.FLOAT64 || type == DataType.FLOAT32;
    }

    /** The type of roots, means and quotients. */
    static DataType fraction(DataType type) {
        return real(type) ? type : DataType.FLOAT32;
    }

    /** Rounds numbers to a type, in place. Whole numbers wrap around, as in other engines. */
    static double[] round(double[] numbers, DataType type) {
        switch (type) {
            case FLOAT32 -> {
                for (int k = 0; k < numbers.length; k++) numbers[k] = (float) numbers[k];
            }
            case INT64 -> {
                for (int k = 0; k < numbers.length; k++) numbers[k] = whole(numbers[k]);
            }
            case INT32 -> {
                for (int k = 0; k < numbers.length; k++) numbers[k] = (int) whole(numbers[k]);
            }
            case INT8 -> {
                for (int k = 0; k < numbers.length; k++) numbers[k] = (byte) whole(numbers[k]);
            }
            case BOOLEAN -> {
                for (int k = 0; k < numbers.length; k++) numbers[k] = numbers[k] != 0 ? 1 : 0;
            }
            default -> {} // a double is FLOAT64 as it is
        }
        return numbers;
    }

    private static long whole(double x) {
        if (Math.abs(x) >= MOST)
            throw new ArithmeticException("whole numbers on engine(\"Java\") need to be below 2^53, got " + x
                    + "; choose engine(\"PyTorch\") for larger ones");
        return (long) x;
    }
}
