package grapevine.peers.internal.wire;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import zmq.Msg;

/**
 * The connections to one neighbour, whoever dialled them, and the messages that wait to be sent. Each side sends on one
 * connection for as long as that lives, and receives on all, so the two need not agree on one.
 *
 * <p>Any thread may call the synchronized methods. The others belong to the sockets' thread.
 */
final class Link {
    private static final AtomicLong NUMBERS = new AtomicLong();
    private static final int MOST_CONNECTIONS = 4;
    private static final long LEAST_ROOM = 64L << 20, MESSAGES_IN_ROOM = 8;
    private final long silence, room;
    private final Inbox inbox;
    private final List<Connection> connections = new ArrayList<>(); // the oldest first
    private final Deque<byte[]> queue = new ArrayDeque<>();
    private Connection current;
    private int offset; // up to which the first message of the queue was sent
    private long number, queued;
    private LinkProblem problem;

    /** A connection is given up after this many milliseconds of silence. */
    Link(long silence, long limit, Inbox inbox, LinkProblem problem) {
        this.silence = silence;
        this.inbox = inbox;
        this.problem = problem;
        room = Math.max(LEAST_ROOM, MESSAGES_IN_ROOM * limit);
    }

    synchronized boolean offer(long connection, byte[] message) {
        if (number == 0 || number != connection || queued + message.length > room) return false;
        queued += (long) message.length + Inbox.OVERHEAD;
        return queue.add(message);
    }

    synchronized long number() {
        return number;
    }

    synchronized Optional<String> problem() {
        return number == 0 ? Optional.of(problem.clause) : Optional.empty();
    }

    synchronized void report(LinkProblem found) {
        problem = found;
    }

    /** Takes a message from a connection that has proved the neighbour's key. */
    void receive(Connection from, Msg message) {
        boolean established = from.isEstablished();
        Frame frame = from.accept(message);
        if (frame == null) return;
        if (frame.kind() == Frame.HELLO) add(from);
        if (!established && from.isEstablished()) {
            for (Connection other : connections) if (!other.reachesSameProcess(from)) other.close();
            choose();
        }
        if (frame.kind() == Frame.DATA) inbox.add(from, frame);
        if (current != null && current.isClosed()) choose();
    }

    @SuppressWarnings("ReferenceEquality")
    private void add(Connection connection) {
        connections.removeIf(Connection::isClosed);
        if (connections.size() == MOST_CONNECTIONS)
            connections.remove(connections.get(0) == current ? 1 : 0).close();
        connections.add(connection);
    }

    /** Replaces the connection for sending if it is closed. The messages that waited for it are dropped. */
    private void choose() {
        connections.removeIf(Connection::isClosed);
        if (current != null && !current.isClosed()) return;
        if (current != null) report(current.silence() > silence ? LinkProblem.SILENT : LinkProblem.CLOSED);
        current = connections.stream()
                .filter(Connection::isEstablished)
                .min(Comparator.comparingLong(Connection::silence))
                .orElse(null);
        offset = 0;
        synchronized (this) {
            number = current == null ? 0 : NUMBERS.incrementAndGet();
            queue.clear();
            queued = 0;
        }
    }

    /** Closes the silent connections, and sends what is due on the others. */
    void advance() {
        for (Connection connection : connections) {
            if (connection.silence() > silence) connection.close();
            else connection.keepAlive(inbox.hasRoom());
        }
        choose();
        for (byte[] message = first(); message != null && current.maySend(); message = first()) {
            offset = current.send(message, offset);
            if (offset == message.length) removeFirst();
        }
    }

    private synchronized byte[] first() {
        return queue.peek();
    }

    private synchronized void removeFirst() {
        queued -= (long) queue.remove().length + Inbox.OVERHEAD;
        offset = 0;
    }

    /** Whether to dial. That begins before a silent connection is given up, since its process may have restarted. */
    boolean needsConnection() {
        return connections.stream().noneMatch(one -> one.isEstablished() && one.silence() < 3 * Connection.HEARTBEAT);
    }

    /** Ends the link after its last message; true once nothing is left to wait for. */
    boolean end() {
        if (current != null && first() == null) current.end();
        return current == null || current.isClosed();
    }
}
