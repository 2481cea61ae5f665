package grapevine.peers.internal.wire;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.zeromq.SocketType;
import org.zeromq.ZMQ;
import zmq.Msg;

/**
 * Dials one neighbour whenever its link needs a connection, and tells the link why that fails. Each attempt resolves the
 * name again and has a new socket, since JeroMQ gives up for good after some failed handshakes.
 */
final class Dialler {
    private static final long FIRST_PAUSE = 50, LONGEST_PAUSE = 1000; // milliseconds between attempts
    private static final long FIRST_PATIENCE = 1000, MOST_PATIENCE = 5000; // milliseconds for ZeroMQ's greeting
    private static final int UNPOLLED = 150, NEVER = 1 << 29; // milliseconds

    private final Sockets sockets;
    private final KeyPair keys;
    private final Contact contact;
    private final Link link;
    private final long silence;
    private final Supplier<CompletableFuture<List<InetAddress>>> resolver;
    private final List<Dialled> connections = new ArrayList<>();
    private CompletableFuture<List<InetAddress>> lookup;
    private Dialled attempt;
    private long due, pause = FIRST_PAUSE, patience = FIRST_PATIENCE;
    private int addresses, turn, unanswered;

    /** The resolver gives no addresses for a name that does not resolve. */
    Dialler(
            Sockets sockets,
            KeyPair keys,
            Contact contact,
            Link link,
            long silence,
            Supplier<CompletableFuture<List<InetAddress>>> resolver) {
        this.sockets = sockets;
        this.keys = keys;
        this.contact = contact;
        this.link = link;
        this.silence = silence;
        this.resolver = resolver;
    }

    /** The milliseconds after which every attempt has succeeded or was given up. */
    static long longestAttempt(long silence) {
        return silence + 2 * MOST_PATIENCE;
    }

    /** Reads what has arrived on the connections that it made. */
    void receive() {
        connections.forEach(Dialled::receive);
        connections.removeIf(Connection::isClosed);
    }

    /** Takes the next step towards a connection, without waiting. */
    void advance() {
        if (attempt != null) follow();
        else if (lookup == null && sockets.now() >= due && link.needsConnection()) lookup = resolver.get();
        if (lookup == null || !lookup.isDone()) return;
        List<InetAddress> found = lookup.join();
        lookup = null;
        addresses = found.size();
        if (found.isEmpty()) fail(LinkProblem.UNRESOLVED);
        else if (link.needsConnection()) dial(found.get(Math.floorMod(turn, addresses)));
    }

    private void dial(InetAddress address) {
        attempt = new Dialled(address);
        connections.add(attempt);
        attempt.greet();
    }

    private void follow() {
        boolean greeted = attempt.saw(ZMQ.EVENT_HANDSHAKE_PROTOCOL);
        LinkProblem other = attempt.saw(ZMQ.EVENT_CONNECTED) ? LinkProblem.NO_PEER : LinkProblem.NO_ANSWER;
        if (attempt.isEstablished()) {
            attempt = null;
            pause = FIRST_PAUSE;
            patience = FIRST_PATIENCE;
            due = sockets.now() + pause;
        } else if (attempt.saw(zmq.ZMQ.ZMQ_EVENT_HANDSHAKE_FAILED_AUTH)) fail(LinkProblem.REFUSED);
        else if (attempt.isClosed()) fail(other);
        else if (!greeted && attempt.isForgotten()) {
            attempt.close();
            dial(attempt.address);
        } else if (attempt.silence() > (greeted ? silence + 2 * patience : patience)) {
            patience = Math.min(2 * patience, MOST_PATIENCE);
            fail(greeted ? LinkProblem.UNFINISHED : other);
        }
    }

    private void fail(LinkProblem problem) {
        unanswered = problem == LinkProblem.NO_ANSWER ? unanswered + 1 : 0;
        if (unanswered == 0 || unanswered >= addresses) link.report(problem); // an address that answers tells more
        if (attempt != null) attempt.close();
        attempt = null;
        turn++;
        due = sockets.now() + pause;
        pause = Math.min(2 * pause, LONGEST_PAUSE);
    }

    /** A connection with a socket of its own. */
    private final class Dialled extends Connection {
        final InetAddress address;
        private final ZMQ.Socket socket;
        private final AtomicInteger events = new AtomicInteger();
        private volatile SocketChannel channel;
        private long polled = sockets.now();

        Dialled(InetAddress address) {
            super(sockets, true);
            this.address = address;
            socket = sockets.open(SocketType.DEALER);
            socket.setCurveServerKey(HexFormat.of().parseHex(contact.publicKey()));
            socket.setCurvePublicKey(HexFormat.of().parseHex(keys.publicKey()));
            socket.setCurveSecretKey(keys.secretBytes());
            // The routing id is sent encrypted and used once, so nobody else can take it first or take it over.
            socket.setIdentity(Sockets.unguessable().getBytes(StandardCharsets.US_ASCII));
            socket.setReconnectIVL(NEVER);
            socket.base().setEventHook(this::observe, ZMQ.EVENT_ALL);
            boolean six = address instanceof Inet6Address;
            socket.setIPv6(six);
            String host = address.getHostAddress();
            socket.connect("tcp://" + (six ? "[" + host + "]" : host) + ":" + contact.port());
        }

        private void observe(zmq.ZMQ.Event event) {
            if (event.event == ZMQ.EVENT_CONNECTED) channel = (SocketChannel) event.arg;
            events.updateAndGet(seen -> seen | event.event);
            sockets.wake();
        }

        /** Whether JeroMQ has stopped polling the channel, as a race in its poller does to some new connections. */
        boolean isForgotten() {
            if (channel == null || channel.isRegistered()) polled = sockets.now();
            return sockets.now() - polled > UNPOLLED;
        }

        boolean saw(int anyOf) {
            return (events.get() & anyOf) != 0;
        }

        void receive() {
            for (int k = 0; k < Sockets.BATCH && !isClosed() && Sockets.hasInput(socket); k++) {
                Msg message = socket.recvMsg(ZMQ.DONTWAIT);
                if (message != null) link.receive(this, message);
            }
            if (saw(ZMQ.EVENT_DISCONNECTED | ZMQ.EVENT_CONNECT_RETRIED)) close();
        }

        @Override
        boolean transmit(byte[] frame) {
            return socket.base().send(new Msg(frame), ZMQ.DONTWAIT);
        }

        @Override
        void release() {
            sockets.close(socket);
        }
    }
}
