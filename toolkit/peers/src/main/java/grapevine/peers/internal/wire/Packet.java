package grapevine.peers.internal.wire;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A message between peers: plain arrays of numbers, and never objects. All numbers are little-endian.
 *
 * <pre>
 *   "GVP1", plan (8 bytes), kind (1), round (4), call (4), parts (1)
 *   for each part: type (1), width (4), its numbers
 * </pre>
 */
final class Packet {
    /** The bytes before the parts, and before each part's numbers. */
    public static final int HEAD = 22, PART_HEAD = 5;

    static final int MOST_PARTS = Byte.MAX_VALUE;
    private static final int MAGIC = 0x31505647, MOST_CALLS = 1 << 20;
    private static final List<Kind> KINDS =
            List.of(Kind.DATA, Kind.JOINING, Kind.RUNNING, Kind.REPORT, Kind.DONE, Kind.STOPPED);
    private static final List<DataType> TYPES =
            List.of(DataType.FLOAT32, DataType.FLOAT64, DataType.INT32, DataType.INT64);

    /** Each kind also says that its sender has done the earlier rounds, and has sent what it has up to this call. */
    public enum Kind {
        /** The message of an algorithm. */
        DATA,
        /** A peer has started, and waits for its neighbours. */
        JOINING,
        /** A peer has begun its rounds. */
        RUNNING,
        /** A site has done its last round; the one part is that of {@link Absence#encode}. */
        REPORT,
        /** A peer has the reports of all sites. */
        DONE,
        /** A limit of epsilon, its own or another site's, has stopped a peer. It sends nothing more until it joins again. */
        STOPPED;

        /** Whether it has no parts, and only says what its sender is doing. */
        boolean isStatus() {
            return this != DATA && this != REPORT;
        }
    }

    private record Part(DataType type, int width, ByteBuffer numbers) {}

    final Kind kind;
    final int round, call, size;
    private final List<Part> parts;

    private Packet(Kind kind, int round, int call, int size, List<Part> parts) {
        this.kind = kind;
        this.round = round;
        this.call = call;
        this.size = size;
        this.parts = parts;
    }

    /** Orders the exchanges of a run; the call -1 is the beginning of a round. */
    static long position(int round, int call) {
        return (long) round * (MOST_CALLS + 1) + call + 1;
    }

    long position() {
        return position(round, call);
    }

    /** Each row has the shape (1, p). There are none unless the kind is {@code DATA}. */
    public static byte[] encode(long plan, Kind kind, int round, int call, NDList rows) {
        long size = HEAD;
        for (NDArray row : rows) {
            if (!TYPES.contains(row.getDataType()))
                throw new IllegalArgumentException("real peers need messages of the types " + TYPES + ", got "
                        + row.getDataType() + "; convert them with toType");
            size += PART_HEAD + row.size() * row.getDataType().getNumOfBytes();
        }
        if (rows.size() > MOST_PARTS || size > Integer.MAX_VALUE / 4)
            throw new IllegalArgumentException("real peers need messages of at most " + MOST_PARTS
                    + " arrays and 500 MB, got " + rows.size() + " with " + size + " bytes");
        ByteBuffer bytes = ByteBuffer.allocate((int) size);
        head(bytes, plan, kind, round, call).put((byte) rows.size());
        for (NDArray row : rows) {
            bytes.put((byte) TYPES.indexOf(row.getDataType())).putInt((int) row.size());
            switch (row.getDataType()) {
                case FLOAT32 -> bytes.asFloatBuffer().put(row.toFloatArray());
                case FLOAT64 -> bytes.asDoubleBuffer().put(row.toDoubleArray());
                case INT32 -> bytes.asIntBuffer().put(row.toIntArray());
                default -> bytes.asLongBuffer().put(row.toLongArray());
            }
            bytes.position(
                    bytes.position() + (int) row.size() * row.getDataType().getNumOfBytes());
        }
        return bytes.array();
    }

    private static ByteBuffer head(ByteBuffer bytes, long plan, Kind kind, int round, int call) {
        return bytes.order(ByteOrder.LITTLE_ENDIAN)
                .putInt(MAGIC)
                .putLong(plan)
                .put((byte) KINDS.indexOf(kind))
                .putInt(round)
                .putInt(call);
    }

    static byte[] report(long plan, int round, long[] numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(HEAD + PART_HEAD + numbers.length * Long.BYTES);
        head(bytes, plan, Kind.REPORT, round, -1)
                .put((byte) 1)
                .put((byte) TYPES.indexOf(DataType.INT64))
                .putInt(numbers.length);
        bytes.asLongBuffer().put(numbers);
        return bytes.array();
    }

    /** The numbers of a report; none if its parts are others. */
    long[] report() {
        if (parts.size() != 1 || parts.get(0).type != DataType.INT64) return new long[0];
        long[] numbers = new long[parts.get(0).width];
        parts.get(0).numbers.asLongBuffer().get(numbers);
        return numbers;
    }

    /** Empty unless these bytes are exactly one message of this plan. */
    static Optional<Packet> decode(long plan, byte[] message) {
        ByteBuffer bytes = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN);
        if (message.length < HEAD || bytes.getInt() != MAGIC || bytes.getLong() != plan) return Optional.empty();
        int kind = bytes.get(), round = bytes.getInt(), call = bytes.getInt(), count = bytes.get();
        if (kind < 0 || kind >= KINDS.size() || round < 0 || call < -1 || call >= MOST_CALLS) return Optional.empty();
        if ((KINDS.get(kind).isStatus() ? count != 0 : count < 1) || (KINDS.get(kind) == Kind.DATA && call < 0))
            return Optional.empty();
        List<Part> parts = new ArrayList<>();
        for (int k = 0; k < count; k++) {
            if (bytes.remaining() < PART_HEAD) return Optional.empty();
            int type = bytes.get(), width = bytes.getInt();
            if (type < 0 || type >= TYPES.size() || width < 0) return Optional.empty();
            long length = (long) width * TYPES.get(type).getNumOfBytes();
            if (length > bytes.remaining()) return Optional.empty();
            ByteBuffer numbers = bytes.slice(bytes.position(), (int) length).order(ByteOrder.LITTLE_ENDIAN);
            parts.add(new Part(TYPES.get(type), width, numbers));
            bytes.position(bytes.position() + (int) length);
        }
        return bytes.hasRemaining()
                ? Optional.empty()
                : Optional.of(new Packet(KINDS.get(kind), round, call, message.length, parts));
    }

    /** Whether these bytes begin like a message of another plan. */
    static boolean isOfAnotherPlan(long plan, byte[] message) {
        ByteBuffer bytes = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN);
        return message.length >= HEAD && bytes.getInt() == MAGIC && bytes.getLong() != plan;
    }

    /** Whether it has no NaN and no infinity. */
    boolean finite() {
        for (Part part : parts)
            for (int k = 0; k < part.width && part.type.isFloating(); k++) {
                double number = part.type == DataType.FLOAT32
                        ? part.numbers.getFloat(k * Float.BYTES)
                        : part.numbers.getDouble(k * Double.BYTES);
                if (!Double.isFinite(number)) return false;
            }
        return true;
    }

    /** Its arrays, in the manager of the peer's own; empty unless they have the same types and sizes as those. */
    Optional<NDList> like(NDList own) {
        if (parts.size() != own.size()) return Optional.empty();
        for (int k = 0; k < own.size(); k++)
            if (parts.get(k).type != own.get(k).getDataType()
                    || parts.get(k).width != own.get(k).size()) return Optional.empty();
        NDList arrays = new NDList();
        for (int k = 0; k < own.size(); k++) arrays.add(array(parts.get(k), own.get(k)));
        return Optional.of(arrays);
    }

    private static NDArray array(Part part, NDArray like) {
        return switch (part.type) {
            case FLOAT32 -> {
                float[] numbers = new float[part.width];
                part.numbers.asFloatBuffer().get(numbers);
                yield like.getManager().create(numbers, like.getShape());
            }
            case FLOAT64 -> {
                double[] numbers = new double[part.width];
                part.numbers.asDoubleBuffer().get(numbers);
                yield like.getManager().create(numbers, like.getShape());
            }
            case INT32 -> {
                int[] numbers = new int[part.width];
                part.numbers.asIntBuffer().get(numbers);
                yield like.getManager().create(numbers, like.getShape());
            }
            default -> {
                long[] numbers = new long[part.width];
                part.numbers.asLongBuffer().get(numbers);
                yield like.getManager().create(numbers, like.getShape());
            }
        };
    }
}
