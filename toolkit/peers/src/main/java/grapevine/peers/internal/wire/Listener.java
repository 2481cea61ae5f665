package grapevine.peers.internal.wire;

import grapevine.peers.internal.wire.Tally.Count;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.zeromq.SocketType;
import org.zeromq.ZFrame;
import org.zeromq.ZMQ;
import org.zeromq.ZMQException;
import org.zeromq.ZMsg;
import zmq.Msg;
import zmq.io.Metadata;
import zmq.io.net.Address;

/**
 * Accepts the connections of neighbours, and knows by their keys whose they are.
 *
 * <p>JeroMQ lets whoever connects overwrite every property of the connection, even its user id. So a neighbour's user id
 * is a secret that never leaves this process, and no other property can do harm to another's connection.
 */
final class Listener {
    private static final String AUTHENTICATION = "inproc://zeromq.zap.01"; // where ZeroMQ asks whether to accept a key
    private static final int KEY_FRAME = 6; // of such a question

    private final Sockets sockets;
    private final Tally tally;
    private final ZMQ.Socket gate, router;
    private final int port;
    private final Map<String, String> userByKey = new HashMap<>();
    private final Map<String, Link> linkByUser = new HashMap<>();
    private final Map<ByteBuffer, Accepted> byRoute = new HashMap<>();
    private final Set<SocketChannel> channels = ConcurrentHashMap.newKeySet(); // JeroMQ's thread adds and removes
    private final Map<SocketChannel, Long> since = new HashMap<>();

    Listener(Sockets sockets, KeyPair keys, String host, int port, Tally tally) {
        this.sockets = sockets;
        this.tally = tally;
        gate = sockets.open(SocketType.REP);
        gate.bind(AUTHENTICATION); // first, since without it every key is accepted
        router = sockets.open(SocketType.ROUTER);
        router.setCurveServer(true);
        router.setCurveSecretKey(keys.secretBytes());
        router.setZapDomain("grapevine");
        router.setRouterMandatory(true);
        router.setIPv6(host.startsWith("["));
        router.base().setEventHook(this::observe, ZMQ.EVENT_ACCEPTED | ZMQ.EVENT_DISCONNECTED);
        try {
            router.bind("tcp://" + host + ":" + (port == 0 ? "*" : port));
        } catch (ZMQException | IllegalArgumentException refused) {
            throw new IllegalArgumentException(
                    "a peer needs an address of this machine with a free port to listen on, got " + host + ":" + port
                            + "; perhaps this peer is running already",
                    refused);
        }
        String endpoint = router.getLastEndpoint();
        this.port = Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1));
    }

    private void observe(zmq.ZMQ.Event event) {
        SocketChannel channel = (SocketChannel) event.arg;
        if (event.event == ZMQ.EVENT_ACCEPTED) channels.add(channel);
        else channels.remove(channel);
        sockets.wake();
    }

    int port() {
        return port;
    }

    void allow(String publicKey, Link link) {
        String user = Sockets.unguessable();
        userByKey.put(publicKey, user);
        linkByUser.put(user, link);
    }

    /** Reads what has arrived, and closes the TCP connections that no link uses this many milliseconds after they began. */
    void advance(long patience) {
        for (int k = 0; k < Sockets.BATCH && Sockets.hasInput(gate); k++) admit();
        for (int k = 0; k < Sockets.BATCH && Sockets.hasInput(router); k++) receive();
        Set<SocketChannel> unused = new HashSet<>(channels);
        since.keySet().retainAll(unused);
        byRoute.values().removeIf(Connection::isClosed);
        for (Accepted connection : byRoute.values()) {
            if (channels.contains(connection.channel)) unused.remove(connection.channel);
            else connection.close();
        }
        for (SocketChannel channel : unused)
            if (sockets.now() - since.computeIfAbsent(channel, first -> sockets.now()) > patience) disconnect(channel);
    }

    /** A ROUTER cannot be told to close a connection, but does so at the end of its input. */
    private void disconnect(SocketChannel channel) {
        try {
            channel.shutdownInput();
        } catch (IOException alreadyBroken) {
            channels.remove(channel);
        }
    }

    /** Answers a question of the ZeroMQ Authentication Protocol. */
    private void admit() {
        ZMsg asked = ZMsg.recvMsg(gate, ZMQ.DONTWAIT);
        if (asked == null) return;
        ZFrame[] question = asked.toArray(ZFrame[]::new);
        String key = question.length > KEY_FRAME ? HexFormat.of().formatHex(question[KEY_FRAME].getData()) : "";
        String user = userByKey.getOrDefault(key, "");
        if (user.isEmpty()) tally.add(Count.STRANGERS, 1);
        ZMsg answer = new ZMsg();
        answer.add(question[0]);
        answer.add(question[1]);
        for (String frame : List.of(user.isEmpty() ? "400" : "200", "", user, "")) answer.add(frame);
        answer.send(gate);
    }

    private void receive() {
        byte[] route = router.recv(ZMQ.DONTWAIT);
        Msg message = router.recvMsg(ZMQ.DONTWAIT), part = message;
        while (part != null && part.hasMore()) part = router.recvMsg(ZMQ.DONTWAIT);
        Metadata properties = message == null ? null : message.getMetadata();
        if (properties == null) return; // it found the queue full, and the gap ends its connection
        Link link = linkByUser.get(properties.get(Metadata.USER_ID));
        Accepted connection = byRoute.get(ByteBuffer.wrap(route));
        if (link == null || (connection != null && connection.link != link)) tally.add(Count.STRANGERS, 1);
        else if (connection != null) link.receive(connection, message);
        else
            channelFrom(properties.get(Metadata.PEER_ADDRESS))
                    .ifPresent(channel -> begin(new Accepted(route, link, channel), message));
    }

    private void begin(Accepted connection, Msg first) {
        byRoute.put(ByteBuffer.wrap(connection.route), connection);
        connection.link.receive(connection, first);
        connection.greet();
    }

    /** The address may be forged, so it is only ever a reason to keep a channel, never to close it. */
    private Optional<SocketChannel> channelFrom(String address) {
        return channels.stream()
                .filter(channel -> channel.socket().getRemoteSocketAddress() instanceof InetSocketAddress remote
                        && new Address(remote).address().equals(address))
                .findAny();
    }

    private final class Accepted extends Connection {
        final byte[] route;
        final Link link;
        final SocketChannel channel;

        Accepted(byte[] route, Link link, SocketChannel channel) {
            super(sockets, false);
            this.route = route;
            this.link = link;
            this.channel = channel;
        }

        @Override
        boolean transmit(byte[] frame) {
            return channels.contains(channel)
                    && router.base().send(new Msg(route), ZMQ.SNDMORE | ZMQ.DONTWAIT)
                    && router.base().send(new Msg(frame), ZMQ.DONTWAIT);
        }

        @Override
        void release() {
            transmit(new byte[0]); // no frame, so the other side closes
        }
    }
}
