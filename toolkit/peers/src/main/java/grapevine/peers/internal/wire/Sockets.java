package grapevine.peers.internal.wire;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;
import zmq.Msg;

/**
 * The ZeroMQ sockets of a transport. One thread makes, uses and closes them all, and it is never interrupted, which
 * JeroMQ would not survive. Other threads may only {@link #wake} it.
 */
final class Sockets implements AutoCloseable {
    static final int BATCH = 64; // messages that are read from a socket before the others have their turn
    private static final int LARGEST = Frame.HEADER + Frame.BODY + Frame.ENCRYPTION; // bytes
    private static final long TICK = 100; // milliseconds
    private static final long LONGEST_STEP = TimeUnit.MILLISECONDS.toNanos(3 * TICK);
    private static final int QUEUED = 4 * Connection.WINDOW; // frames; JeroMQ reports free room in halves of this

    private final ZContext context = new ZContext();
    private final Map<ZMQ.Socket, SelectionKey> open = new HashMap<>();
    private final String process = unguessable();
    private final Selector selector;
    private long elapsed, last = System.nanoTime();

    /** The handler learns what has ended a thread of JeroMQ, such as a lack of memory. */
    Sockets(Thread.UncaughtExceptionHandler handler) {
        context.setUncaughtExceptionHandler(handler);
        try {
            selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A text with 122 bits from the system's secure source of randomness. */
    static String unguessable() {
        return UUID.randomUUID().toString();
    }

    /** What tells this transport from all others with the same keys. */
    byte[] process() {
        return process.getBytes(StandardCharsets.US_ASCII);
    }

    ZMQ.Socket open(SocketType type) {
        ZMQ.Socket socket = context.createSocket(type);
        socket.setLinger(0);
        socket.setSndHWM(QUEUED);
        socket.setRcvHWM(QUEUED);
        socket.setMaxMsgSize(LARGEST);
        // A negative size passes JeroMQ's check and becomes any int. An empty frame ends the connection instead.
        socket.setMsgAllocator(size -> new Msg(size < 0 || size > LARGEST ? 0 : size));
        try {
            open.put(socket, socket.getFD().register(selector, SelectionKey.OP_READ));
        } catch (ClosedChannelException e) {
            throw new UncheckedIOException(e);
        }
        return socket;
    }

    static boolean hasInput(ZMQ.Socket socket) {
        return (socket.getEvents() & ZMQ.Poller.POLLIN) != 0;
    }

    /** Waits until something arrives, another thread wakes this one, or it is time to look at the clock. */
    void await() {
        try {
            if (open.keySet().stream().anyMatch(Sockets::hasInput)) selector.selectNow();
            else selector.select(TICK);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        selector.selectedKeys().clear();
        long time = System.nanoTime();
        elapsed += Math.min(time - last, LONGEST_STEP);
        last = time;
    }

    void wake() {
        selector.wakeup();
    }

    /** The milliseconds for which this thread has listened. A pause of this process is no silence of its neighbours. */
    long now() {
        return TimeUnit.NANOSECONDS.toMillis(elapsed);
    }

    void close(ZMQ.Socket socket) {
        open.remove(socket).cancel();
        socket.close();
    }

    @Override
    public void close() {
        try (context) {
            selector.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
