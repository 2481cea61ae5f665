package grapevine.channel;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.core.Compression;
import grapevine.machine.rows.FloatRows;
import grapevine.machine.rows.RowQuantizer;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.random.RandomGenerator;

/**
 * Sends each number in a few bits, rounded to the nearest of 2^bits equally spaced values between the message's
 * smallest and largest number, which are sent as well.
 *
 * <pre>
 *   S = min + h round((A - min) / h),    h = (max - min) / (2^bits - 1)    (1)
 * </pre>
 *
 * <p>The error is at most h / 2, and always the same for the same number, so clients that average agree only up to
 * about h. A row of positive numbers stays positive. {@link Qsgd} rounds at random instead, which is correct in
 * expectation.
 *
 * @param bits in [1, 16]
 */
public record Quantized(int bits) implements Compression {
    private static final int MOST = 16;

    public Quantized {
        if (bits < 1 || bits > MOST)
            throw new IllegalArgumentException("Quantized(bits) needs 1 <= bits <= 16, got " + bits);
    }

    @Override
    public NDArray sent(NDArray A, NDArray known) {
        if (FloatRows.fits(A)) return RowQuantizer.rounded(A, (1 << bits) - 1);
        int[] rows = {1};
        NDArray least = A.min(rows, true), h = A.max(rows, true).subi(least).divi((1 << bits) - 1);
        NDArray safe = h.add(h.eq(0).toType(A.getDataType(), false)); // a row of equal numbers has h = 0
        return A.sub(least).divi(safe).round().muli(h).addi(least); // (1)
    }

    /** The number becomes another of the 2^bits values; the smallest and the largest arrive as they were sent. */
    @Override
    public NDArray flipped(NDArray message, int place, RandomGenerator random) {
        double[] numbers = message.toType(DataType.FLOAT64, false).toDoubleArray();
        DoubleSummaryStatistics row = Arrays.stream(numbers).summaryStatistics();
        double h = (row.getMax() - row.getMin()) / ((1 << bits) - 1);
        long sent = Math.round((numbers[place] - row.getMin()) / h), arrived = sent ^ 1L << random.nextInt(bits);
        numbers[place] = row.getMin() + h * arrived;
        return message.getManager().create(numbers, message.getShape()).toType(message.getDataType(), false);
    }

    @Override
    public long bytes(long width, DataType type, boolean first) {
        return (width * bits + Byte.SIZE - 1) / Byte.SIZE + 2L * type.getNumOfBytes();
    }

    /** In the maximum norm, since h / 2 is at most max |a| / (2^bits - 1). So one bit does not shrink the error. */
    @Override
    public double squaredError(long width) {
        return Math.pow((1 << bits) - 1, -2);
    }
}
