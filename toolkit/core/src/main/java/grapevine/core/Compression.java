package grapevine.core;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.base.Records;
import grapevine.core.traits.Overrides;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/**
 * Compresses messages. Each client sends the same message to all its neighbours and remembers it. Averages use only
 * differences between sent values, so the mean over clients is kept, whatever is left out:
 *
 * <pre>
 *   A' = A + gamma (W S - S),    S what the neighbours know    (1)
 * </pre>
 *
 * <p>Every other consensus operator takes the same step, with its merge of S in place of W S. What is compressed depends
 * on the {@link MessageKind}. Compressions are records.
 */
public interface Compression {

    /**
     * S, the neighbours' copy of A after the message arrives. Every compression implements this, unless it draws
     * random numbers or works on tensors.
     *
     * @param A shape (n, d)
     * @param known their copy before it, shape (n, d); null before the first message
     */
    default NDArray sent(NDArray A, NDArray known) {
        throw new IllegalArgumentException(
                "compress(compression) needs a method public NDArray sent(NDArray A, NDArray known), got "
                        + getClass().getSimpleName() + " without one");
    }

    /**
     * The neighbours' copy of A for a compression that draws random numbers; by default {@code sent(A, known)}.
     *
     * @param random gives the generator of a row, which follows from the seed, the sender and the message
     */
    default NDArray sent(NDArray A, NDArray known, IntFunction<RandomGenerator> random) {
        return sent(A, known);
    }

    /**
     * The neighbours' copy of A for a compression that works tensor by tensor, as with {@link Layout#map}; by default
     * {@code sent(A, known, random)}.
     *
     * @param layout the tensors in a row of A: those of the model, or of the part that was sent. Other arrays are one tensor.
     */
    default NDArray sent(NDArray A, NDArray known, Layout layout, IntFunction<RandomGenerator> random) {
        return sent(A, known, random);
    }

    /**
     * The size of the message for one row. Every compression implements this, or the method that takes a layout.
     *
     * @param width d, the length of the row
     * @param first whether this is the first message
     */
    default long bytes(long width, DataType type, boolean first) {
        Records.require(
                Overrides.has(this, Compression.class, "bytes", Layout.class, DataType.class, boolean.class),
                "compress(compression) needs a method public long bytes(long width, DataType type, boolean first), got "
                        + getClass().getSimpleName() + " without one");
        return bytes(Layout.flat(Math.toIntExact(width)), type, first);
    }

    /** The size of the message for one row with these tensors; by default that for their number of weights. */
    default long bytes(Layout layout, DataType type, boolean first) {
        return bytes(layout.size(), type, first);
    }

    /**
     * A neighbour's copy if one bit of the message was flipped on its way; by default, a bit of an uncompressed number.
     *
     * @param sent the row as it was sent, shape (1, d)
     * @param place the position of the damaged number
     */
    default NDArray flipped(NDArray sent, int place, RandomGenerator random) {
        return withFlippedBit(sent, place, random);
    }

    /** Flips one random bit of one number in the row. */
    static NDArray withFlippedBit(NDArray row, int place, RandomGenerator random) {
        ByteBuffer sent = row.toByteBuffer(), arrived = row.getManager().allocateDirect(sent.remaining());
        int size = row.getDataType().getNumOfBytes(), bit = random.nextInt(Byte.SIZE * size);
        int at = place * size + bit / Byte.SIZE; // the lowest byte comes first
        arrived.put(sent).rewind().put(at, (byte) (arrived.get(at) ^ 1 << bit % Byte.SIZE));
        return row.getManager().create(arrived, row.getShape(), row.getDataType());
    }

    /** gamma in (1), in (0, 1]. */
    default double step() {
        return 1;
    }

    /**
     * Whether messages build on earlier ones. A neighbour that has missed some is sent them again, which is counted. With {@code asynchronous()}, the two messages of an exchange are compressed one by one.
     *
     * <p>Only then does {@code sent} get its earlier result as {@code known}; otherwise that is
     * null, and {@code first} is true. For uploads to a server, the run instead remembers what
     * earlier ones left out: A is the update plus that remainder, {@code known} is all zeros, and
     * gamma is not used.
     */
    default boolean remembers() {
        return false;
    }

    /**
     * A bound on E ||Q(a) - a||^2 / ||a||^2, the relative error of one message Q(a); by default NaN, for unknown. Error
     * feedback and gossip of models need less than 1, and a run warns otherwise.
     *
     * @param width d, the length of the row a
     */
    default double squaredError(long width) {
        return Double.NaN;
    }

    /**
     * Whether E Q(a) = a; by default false. {@code Choco} divides such a message by 1 + {@link #squaredError}, which
     * brings its error below 1.
     */
    default boolean unbiased() {
        return false;
    }
}
