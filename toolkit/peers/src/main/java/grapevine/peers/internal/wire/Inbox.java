package grapevine.peers.internal.wire;

import grapevine.peers.internal.wire.Tally.Count;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Joins the frames of one neighbour into messages, and passes them to the receiver's thread. */
final class Inbox {
    static final int OVERHEAD = 64; // bytes that a message in a queue takes beside its own
    private static final long LEAST_ROOM = 16L << 20; // bytes

    private final long limit;
    private final Tally tally;
    private final Executor delivery;
    private final Consumer<byte[]> receiver;
    private final AtomicLong waiting = new AtomicLong(); // bytes
    private Connection source;
    private byte[] message; // null while an oversized one is skipped
    private int length, filled;

    Inbox(long limit, Tally tally, Executor delivery, Consumer<byte[]> receiver) {
        this.limit = limit;
        this.tally = tally;
        this.delivery = delivery;
        this.receiver = receiver;
    }

    /** Whether the receiver keeps up, so that the neighbour may send more. */
    boolean hasRoom() {
        return waiting.get() < Math.max(LEAST_ROOM, limit);
    }

    @SuppressWarnings("ReferenceEquality")
    void add(Connection from, Frame frame) {
        if (from != source) {
            if (source != null) source.close(); // a neighbour sends on one connection until it gives that up
            source = from;
            filled = 0;
        }
        if (filled == 0) length = frame.length();
        int size = frame.body().remaining();
        if (frame.length() != length || size != Math.min(Frame.BODY, length - filled)) {
            tally.add(Count.MALFORMED, 1);
            from.close();
            return;
        }
        if (filled == 0) begin();
        if (message != null) frame.body().get(message, filled, size);
        filled += size;
        if (filled < length) return;
        if (message != null) deliver(message);
        message = null;
        filled = 0;
    }

    private void begin() {
        message = length > limit ? null : new byte[length];
        if (message == null) tally.add(Count.OVERSIZED, 1);
    }

    private void deliver(byte[] whole) {
        long size = (long) whole.length + OVERHEAD;
        waiting.addAndGet(size);
        delivery.execute(() -> {
            waiting.addAndGet(-size);
            receiver.accept(whole);
        });
    }
}
