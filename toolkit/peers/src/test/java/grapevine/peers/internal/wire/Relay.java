package grapevine.peers.internal.wire;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards TCP connections to a target, and imitates a network that delays, throttles, stalls and cuts them. */
public final class Relay implements AutoCloseable {
    private static final int PIECE = 8192, PIECES = 256; // bytes; how many may be in transit in one direction

    private final ServerSocket server;
    private final InetSocketAddress target;
    private final Set<Direction> directions = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final AtomicInteger accepted = new AtomicInteger();
    private volatile long delay, rate;
    private volatile boolean blocked;
    private volatile ByteArrayOutputStream recording;

    /** Begins to listen; port 0 is any free one. */
    public Relay(InetSocketAddress listen, InetSocketAddress target) {
        this.target = target;
        try {
            server = new ServerSocket();
            server.setReuseAddress(true);
            server.bind(listen);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start(this::accept);
    }

    /** The port on which it listens. */
    public int port() {
        return server.getLocalPort();
    }

    /** Delays the bytes in each direction, without lowering their rate. */
    public void delay(Duration oneWay) {
        delay = oneWay.toNanos();
    }

    /** Limits each direction of each connection; 0 lifts the limit. */
    public void rate(long bytesPerSecond) {
        rate = bytesPerSecond;
    }

    /** Makes the existing connections discard everything, even that one side closes. New ones work. */
    public synchronized void stall() {
        stall(true);
        stall(false);
    }

    /** The same in one direction. */
    synchronized void stall(boolean toTarget) {
        for (Direction direction : directions) if (direction.toTarget == toTarget) direction.stalled = true;
    }

    /** Closes the existing connections. */
    public synchronized void cut() {
        directions.forEach(Direction::cut);
    }

    /** Closes new connections at once, or stops doing so. */
    public synchronized void block(boolean refuse) {
        blocked = refuse;
    }

    /** How many connections were made to it. */
    int accepted() {
        return accepted.get();
    }

    /** The bytes that go to the target from now on. */
    ByteArrayOutputStream record() {
        recording = new ByteArrayOutputStream();
        return recording;
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (!server.isClosed()) forward(server.accept());
        } catch (IOException e) {
            if (!server.isClosed()) stopped.completeExceptionally(e);
        } finally {
            stopped.complete(null);
        }
    }

    private synchronized void forward(Socket from) {
        accepted.incrementAndGet();
        if (blocked) {
            close(from);
            return;
        }
        Socket to = new Socket();
        try {
            to.setReuseAddress(true);
            to.connect(target);
            to.setTcpNoDelay(true);
            from.setTcpNoDelay(true);
        } catch (IOException unreachable) {
            close(from, to);
            return;
        }
        for (Direction direction : List.of(new Direction(from, to, true), new Direction(to, from, false))) {
            directions.add(direction);
            start(direction::read);
            start(direction::write);
        }
    }

    /** Bytes in transit; none mark the end. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    private record Piece(long due, byte[] bytes) {}

    private final class Direction {
        final Socket from, to;
        final boolean toTarget;
        final BlockingQueue<Piece> pieces = new LinkedBlockingQueue<>(PIECES);
        volatile boolean stalled;

        Direction(Socket from, Socket to, boolean toTarget) {
            this.from = from;
            this.to = to;
            this.toTarget = toTarget;
        }

        void read() {
            try {
                byte[] bytes;
                do {
                    bytes = next();
                    pieces.put(new Piece(System.nanoTime() + delay, bytes));
                } while (bytes.length > 0);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        private byte[] next() {
            byte[] bytes = new byte[PIECE];
            try {
                return Arrays.copyOf(bytes, Math.max(0, from.getInputStream().read(bytes)));
            } catch (IOException ended) {
                return new byte[0];
            }
        }

        void write() {
            try {
                long free = System.nanoTime(); // when the line has carried the pieces so far
                for (Piece piece = pieces.take(); piece.bytes.length > 0; piece = pieces.take()) {
                    if (stalled || to.isClosed()) continue;
                    long perSecond = rate;
                    free = Math.max(free, piece.due)
                            + (perSecond == 0 ? 0 : piece.bytes.length * 1_000_000_000L / perSecond);
                    TimeUnit.NANOSECONDS.sleep(free - System.nanoTime());
                    if (!stalled) pass(piece.bytes);
                }
                if (!stalled) cut();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        private void pass(byte[] bytes) {
            if (toTarget && recording != null) recording.writeBytes(bytes);
            try {
                to.getOutputStream().write(bytes);
            } catch (IOException ended) {
                close(to); // the other direction passes that on
            }
        }

        void cut() {
            close(from, to);
            directions.remove(this);
        }
    }

    private static void close(Closeable... sockets) {
        try {
            for (Closeable socket : sockets) socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        close(server);
        stopped.join();
        cut();
    }
}
