package grapevine.peers.internal.wire;

import java.nio.ByteBuffer;
import zmq.Msg;

/**
 * The frames of one TCP connection, in both directions: their order, flow control and heartbeats. Only the sockets'
 * thread uses it. Its counts may overflow, so only their differences are compared.
 */
abstract class Connection {
    static final int WINDOW = 256; // DATA frames that may be in transit
    static final long HEARTBEAT = 500; // milliseconds

    private final Sockets sockets;
    private final int greetings;
    private int written, read; // all frames
    private int sent, credit, received, granted; // DATA frames
    private long lastWritten, lastRead;
    private ByteBuffer process;
    private boolean established, ending, closed;

    /** The side that dialled knows after one frame that both directions work, and the other side after two. */
    Connection(Sockets sockets, boolean dialled) {
        this.sockets = sockets;
        greetings = dialled ? 1 : 2;
        lastRead = sockets.now();
    }

    /** Passes a frame to ZeroMQ without waiting; false if it is refused. */
    abstract boolean transmit(byte[] frame);

    /** Frees what the connection holds, and tells the other side if it can. */
    abstract void release();

    final void greet() {
        write(Frame.HELLO, 0, ByteBuffer.wrap(sockets.process()));
    }

    private void write(byte kind, int length, ByteBuffer body) {
        lastWritten = sockets.now();
        if (!closed && !transmit(new Frame(kind, written++, granted, length, body).encode())) close();
    }

    /** The frame that has arrived, or null if it ends the connection, as anything out of order does. */
    final Frame accept(Msg message) {
        // JeroMQ passes on a message that found its queue full undecrypted, and without metadata.
        Frame frame = message.getMetadata() == null || message.hasMore() ? null : Frame.decode(message.data());
        if (closed || frame == null || !expects(frame)) {
            close();
            return null;
        }
        if (frame.kind() == Frame.HELLO) process = frame.body();
        if (frame.kind() == Frame.DATA) received++;
        if (++read == greetings) established = true;
        credit = frame.credit();
        lastRead = sockets.now();
        return frame;
    }

    private boolean expects(Frame frame) {
        if (frame.number() != read) return false;
        if (process == null) return frame.kind() == Frame.HELLO;
        return frame.kind() == Frame.HEARTBEAT || (frame.kind() == Frame.DATA && granted - received > 0);
    }

    /** Sends a heartbeat if one is due, or if the other side needs credit and there is room for its messages. */
    final void keepAlive(boolean room) {
        int more = room ? received + WINDOW - granted : 0;
        if (more < WINDOW / 4 && sockets.now() - lastWritten < HEARTBEAT) return;
        granted += more;
        write(Frame.HEARTBEAT, 0, ByteBuffer.allocate(0));
    }

    /** Sends the part of a message that begins at this offset, and returns where the next one begins. */
    final int send(byte[] message, int offset) {
        int size = Math.min(Frame.BODY, message.length - offset);
        sent++;
        write(Frame.DATA, message.length, ByteBuffer.wrap(message, offset, size));
        return offset + size;
    }

    final boolean maySend() {
        return !closed && credit - sent > 0;
    }

    /** Closes once everything that was sent has arrived. */
    final void end() {
        if (sent == 0 || credit - sent == WINDOW) close();
        else if (!ending) write(Frame.END, 0, ByteBuffer.allocate(0));
        ending = true;
    }

    final void close() {
        if (!closed) release();
        closed = true;
    }

    final boolean isClosed() {
        return closed;
    }

    final boolean isEstablished() {
        return established;
    }

    final boolean reachesSameProcess(Connection other) {
        return process.equals(other.process);
    }

    /** The milliseconds since a frame arrived, or since the beginning if none has. */
    final long silence() {
        return sockets.now() - lastRead;
    }
}
