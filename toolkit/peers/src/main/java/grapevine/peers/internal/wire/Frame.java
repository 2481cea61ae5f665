package grapevine.peers.internal.wire;

import java.nio.ByteBuffer;

/**
 * The unit that CURVE encrypts. Messages are split into frames, so that even a slow connection is never silent for long.
 *
 * @param number of the frames before it on its connection, since CURVE does not notice a missing one
 * @param credit how many {@code DATA} frames the other side may send on this connection in all
 * @param length the bytes of the whole message of which the body is a part
 */
record Frame(byte kind, int number, int credit, int length, ByteBuffer body) {
    /** The first frame in each direction, whose body tells the sender's process from its earlier ones. */
    static final byte HELLO = 1;

    static final byte DATA = 2, HEARTBEAT = 3;

    /** Asks the other side to close the connection, which shows that everything before has arrived. */
    static final byte END = 4;

    static final int HEADER = 13, BODY = 16 << 10, ENCRYPTION = 33; // bytes
    private static final int SHORT = 255; // the most bytes whose length ZeroMQ writes in one byte

    /** The frame in these bytes, or null if they are too few. */
    static Frame decode(byte[] bytes) {
        if (bytes.length < HEADER) return null;
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new Frame(in.get(), in.getInt(), in.getInt(), in.getInt(), in.slice());
    }

    byte[] encode() {
        byte[] bytes = new byte[HEADER + body.remaining()];
        ByteBuffer.wrap(bytes)
                .put(kind)
                .putInt(number)
                .putInt(credit)
                .putInt(length)
                .put(body.duplicate());
        return bytes;
    }

    /** The bytes that TCP carries for a message of this length. */
    static long bytesOnWire(int length) {
        int full = Math.max(0, length - 1) / BODY;
        return full * encrypted(BODY) + encrypted(length - full * BODY);
    }

    private static long encrypted(int body) {
        int size = HEADER + body + ENCRYPTION;
        return size + (size > SHORT ? 9L : 2L);
    }
}
