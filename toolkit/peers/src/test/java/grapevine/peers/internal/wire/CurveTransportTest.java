package grapevine.peers.internal.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.peers.internal.wire.Tally.Count;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** Transports on loopback. North is client 0, south 1 and east 2. */
class CurveTransportTest {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int LIMIT = 8_000_000;
    private static final Duration SHORT = Duration.ofSeconds(1), USUAL = Duration.ofSeconds(30);
    private static final List<KeyPair> KEYS = List.of(KeyPair.generate(), KeyPair.generate(), KeyPair.generate());

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Site north = new Site(0, LOOPBACK, 0), south = new Site(1, null, 0);

    private record Received(int sender, ByteBuffer bytes) {}

    private final class Site {
        final int client;
        final Tally tally = new Tally();
        final CurveTransport transport;
        final BlockingQueue<Received> received = new LinkedBlockingQueue<>();

        Site(int client, String host, int port) {
            this(client, host, port, LIMIT, InetAddress::getAllByName);
        }

        Site(int client, String host, int port, long limit, CurveTransport.Resolver resolver) {
            this.client = client;
            transport = closedLater(new CurveTransport(KEYS.get(client), host, port, limit, tally, resolver));
        }

        int port() {
            return transport.port();
        }

        void connect(Duration timeout, Map<Integer, Contact> neighbours) {
            transport.connect(
                    neighbours, timeout, (sender, bytes) -> received.add(new Received(sender, ByteBuffer.wrap(bytes))));
        }

        /** Dials a neighbour, or waits for it if the port is 0. */
        void connect(int neighbour, int port) {
            connect(USUAL, Map.of(neighbour, contact(neighbour, port)));
        }

        long connection(Site to) {
            return transport.connection(to.client);
        }

        void awaitOtherThan(long connection, Site to) throws InterruptedException {
            until(() -> connection(to) > connection);
        }

        /** On the present connection, without waiting. */
        boolean offer(int neighbour, byte[] message) {
            return transport.send(neighbour, transport.connection(neighbour), message);
        }

        void send(Site to, byte[] message) throws InterruptedException {
            until(() -> offer(to.client, message));
        }

        void expect(Site from, byte[] message) throws InterruptedException {
            assertEquals(new Received(from.client, ByteBuffer.wrap(message)), received.take());
        }

        void expectProblem(int neighbour, String clause) throws InterruptedException {
            until(() -> transport.problem(neighbour).equals(Optional.of(clause)));
            assertEquals(0, transport.connection(neighbour));
            assertFalse(offer(neighbour, bytes(1)));
        }
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        opened.push(resource);
        return resource;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : opened) resource.close();
    }

    private static Contact contact(int client, int port) {
        return new Contact(
                port == 0 ? null : LOOPBACK + ":" + port, KEYS.get(client).publicKey());
    }

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private static void until(BooleanSupplier holds) throws InterruptedException {
        while (!holds.getAsBoolean()) Thread.sleep(2);
    }

    private static void exchange(Site one, Site other, int length) throws InterruptedException {
        one.send(other, bytes(length));
        other.send(one, bytes(length));
        other.expect(one, bytes(length));
        one.expect(other, bytes(length));
    }

    private Relay relayTo(Site site) {
        return closedLater(new Relay(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), site.port())));
    }

    /** Links south, which does not listen, to north. */
    private Relay linked(Duration timeout) throws InterruptedException {
        Relay relay = relayTo(north);
        north.connect(timeout, Map.of(1, contact(1, 0), 2, contact(2, 0)));
        south.connect(timeout, Map.of(0, contact(0, relay.port())));
        exchange(north, south, 1);
        return relay;
    }

    /** Starts north at this port, where south has been dialling it. */
    private void northIsFoundAt(int port) throws InterruptedException {
        Site late = new Site(0, LOOPBACK, port);
        late.connect(1, 0);
        exchange(late, south, 5);
    }

    private RawClient raw(int client, Map<String, String> properties) throws IOException {
        Map<String, String> all = new HashMap<>(properties);
        all.put("Socket-Type", "DEALER");
        RawClient raw = closedLater(new RawClient(north.port()));
        raw.handshake(KEYS.get(client), KEYS.get(0).publicKey(), all);
        raw.send(frame(Frame.HELLO, 0, 8));
        return raw;
    }

    private static byte[] frame(byte kind, int number, int length) {
        return new Frame(kind, number, Connection.WINDOW, length, ByteBuffer.wrap(bytes(length))).encode();
    }

    private static void awaitCredit(RawClient raw) throws IOException {
        assertEquals(Frame.HELLO, Frame.decode(raw.receive()).kind());
        assertEquals(Connection.WINDOW, Frame.decode(raw.receive()).credit());
    }

    @Test
    void aSiteThatDoesNotListenExchangesMessagesOfEverySize() throws InterruptedException {
        linked(USUAL);
        for (int length : new int[] {0, Frame.BODY - 1, Frame.BODY, Frame.BODY + 1, 3 * Frame.BODY})
            exchange(north, south, length);
        assertEquals(Optional.empty(), north.transport.problem(1));
        north.expectProblem(2, "it accepts no connections, and has not connected to this site");
        assertThrows(IllegalArgumentException.class, () -> south.offer(0, new byte[LIMIT + 1]));
    }

    @Test
    void aNeighbourThatClaimsAnothersUserIdIsNotHeard() throws Exception {
        linked(USUAL);
        long connection = north.connection(south);
        raw(2, Map.of("User-Id", KEYS.get(1).publicKey())).send(frame(Frame.DATA, 1, 6));
        until(() -> north.tally.get(Count.STRANGERS) == 2 || north.connection(south) != connection);
        assertEquals(connection, north.connection(south));
        exchange(north, south, 7);
    }

    @Test
    void aNeighbourThatKnowsAnothersRoutingIdNeitherSpeaksNorReceivesForIt() throws Exception {
        north.connect(USUAL, Map.of(1, contact(1, 0), 2, contact(2, 0)));
        RawClient owner = raw(1, Map.of("Identity", "south"));
        awaitCredit(owner);
        raw(2, Map.of("Identity", "south")).send(frame(Frame.DATA, 1, 6));
        owner.send(frame(Frame.DATA, 1, 7));
        north.expect(south, bytes(7));
        north.send(south, bytes(9));
        Frame frame = Frame.decode(owner.receive());
        while (frame.kind() != Frame.DATA) frame = Frame.decode(owner.receive());
        assertEquals(ByteBuffer.wrap(bytes(9)), frame.body());
    }

    @Test
    void aNeighbourThatTakesAnothersKeyAsItsRoutingIdBlocksNobody() throws Exception {
        north.connect(USUAL, Map.of(1, contact(1, 0), 2, contact(2, 0)));
        RawClient east = raw(2, Map.of("Identity", KEYS.get(1).publicKey()));
        awaitCredit(east);
        east.send(frame(Frame.DATA, 1, 6));
        assertEquals(2, north.received.take().sender());
        south.connect(0, north.port());
        exchange(north, south, 7);
    }

    @Test
    void aMissingFrameEndsItsConnection() throws Exception {
        north.connect(1, 0);
        RawClient raw = raw(1, Map.of());
        awaitCredit(raw);
        raw.send(frame(Frame.DATA, 1, 6));
        north.expect(south, bytes(6));
        raw.send(frame(Frame.DATA, 3, 7));
        north.expectProblem(1, "its connection was closed");
        assertTrue(north.received.isEmpty());
    }

    @Test
    void aFrameOfAnImpossibleSizeCostsItsConnectionAndNoOther() throws Exception {
        linked(USUAL);
        for (long size : new long[] {50_000, Long.MIN_VALUE + 50_000, -1}) {
            RawClient raw = closedLater(new RawClient(north.port()));
            raw.announce(0, size);
            assertEquals(0, raw.rest().length);
        }
        exchange(north, south, 2);
    }

    @Test
    void anOversizedMessageIsCountedAndSkipped() throws InterruptedException {
        Site small = new Site(0, LOOPBACK, 0, 1000, InetAddress::getAllByName);
        small.connect(1, 0);
        south.connect(0, small.port());
        for (int length : new int[] {1001, 50_000, 1000}) south.send(small, bytes(length));
        small.expect(south, bytes(1000));
        assertEquals(2, small.tally.get(Count.OVERSIZED));
    }

    @Test
    void aKeyThatIsNoNeighboursIsRefusedAndToldSo() throws InterruptedException {
        north.connect(2, 0);
        south.connect(0, north.port());
        south.expectProblem(0, "it does not accept this site's key, so it may run another plan");
        assertTrue(north.tally.get(Count.STRANGERS) > 0);
        assertEquals(0, north.transport.connection(2));
    }

    @Test
    void anEavesdropperReadsNothingAndSeesTheBytesThatAreCounted() throws InterruptedException {
        ByteArrayOutputStream seen = linked(USUAL).record();
        long before = south.tally.get(Count.BYTES);
        for (int length : new int[] {20, 209, 210, Frame.BODY, 40_000}) exchange(north, south, length);
        assertFalse(seen.toString(StandardCharsets.ISO_8859_1)
                .contains(new String(bytes(20), StandardCharsets.ISO_8859_1)));
        ByteBuffer wire = ByteBuffer.wrap(seen.toByteArray());
        long carried = 0;
        while (wire.hasRemaining()) {
            int start = wire.position(), size = wire.get() == 0 ? wire.get() & 255 : (int) wire.getLong();
            wire.position(wire.position() + size);
            if (size > Frame.HEADER + Frame.ENCRYPTION) carried += wire.position() - start; // no heartbeat
        }
        assertEquals(carried, south.tally.get(Count.BYTES) - before);
    }

    /** Links south to north, whose receiver waits for the result and then sends each message back. */
    private CompletableFuture<Void> busyEcho(Duration timeout) {
        CompletableFuture<Void> free = new CompletableFuture<>();
        north.transport.connect(Map.of(1, contact(1, 0)), timeout, (sender, bytes) -> {
            free.join();
            assertTrue(north.offer(sender, Arrays.copyOf(bytes, Math.min(1000, bytes.length))));
        });
        south.connect(timeout, Map.of(0, contact(0, north.port())));
        return free;
    }

    @Test
    void aBurstThatArrivesWhileThePeerIsBusyIsKeptWhole() throws InterruptedException {
        CompletableFuture<Void> free = busyEcho(USUAL);
        for (int k = 0; k < 2000; k++) south.send(north, bytes(k % 500));
        free.complete(null);
        for (int k = 0; k < 2000; k++) south.expect(north, bytes(k % 500));
    }

    @Test
    @Tag("long")
    void aBusyReceiverFillsTheSendersQueueAndKeepsItsConnection() throws InterruptedException {
        CompletableFuture<Void> free = busyEcho(SHORT);
        south.awaitOtherThan(0, north);
        long connection = south.connection(north);
        byte[] message = bytes(1 << 20);
        int accepted = 0;
        for (int k = 0; k < 500; k++, Thread.sleep(10)) if (south.offer(0, message)) accepted++;
        free.complete(null);
        assertTrue(accepted <= 64 + 4 + 17, accepted + " MiB at the sender, in transit and at the receiver");
        for (int k = 0; k < accepted; k++) south.expect(north, Arrays.copyOf(message, 1000));
        assertEquals(connection, south.connection(north));
    }

    @Test
    void aNeighbourIsFoundAfterAWebServerHadItsPort() throws Exception {
        ServerSocket web = closedLater(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        south.connect(0, web.getLocalPort());
        closedLater(web.accept())
                .getOutputStream()
                .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        south.expectProblem(0, LinkProblem.NO_PEER.clause);
        web.close();
        south.expectProblem(0, "nothing answers at its address");
        northIsFoundAt(web.getLocalPort());
    }

    @Test
    @Tag("long")
    void aNeighbourIsFoundThoughASilentProgramKeepsTheFirstConnection() throws Exception {
        ServerSocket silent = closedLater(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        south.connect(0, silent.getLocalPort());
        opened.push(silent.accept());
        silent.close();
        northIsFoundAt(silent.getLocalPort());
    }

    @Test
    void aNeighbourIsFoundAfterAPeerWithAnotherKeyHadItsPort() throws InterruptedException {
        Site east = new Site(2, LOOPBACK, 0);
        east.connect(1, 0);
        south.connect(0, east.port());
        south.expectProblem(0, LinkProblem.NO_PEER.clause);
        east.transport.close();
        northIsFoundAt(east.port());
    }

    @Test
    @Tag("slow")
    void aNeighbourIsFoundAfterAnotherKindOfSocketWithItsKeyHadItsPort() throws InterruptedException {
        north.transport.close();
        try (ZContext context = new ZContext()) {
            ZMQ.Socket other = context.createSocket(SocketType.PULL);
            other.setCurveServer(true);
            other.setCurveSecretKey(KEYS.get(0).secretBytes());
            other.bind("tcp://" + LOOPBACK + ":" + north.port());
            south.connect(0, north.port());
            south.expectProblem(0, LinkProblem.NO_PEER.clause);
            assertNull(other.recv(ZMQ.DONTWAIT));
        }
        northIsFoundAt(north.port());
    }

    @Test
    @DisabledOnOs(value = OS.MAC, disabledReason = "it needs the address 127.0.0.2")
    void aNameIsResolvedAgainAndASlowOneHoldsUpNoOtherLink() throws Exception {
        Map<String, String> hosts = new ConcurrentHashMap<>();
        CompletableFuture<Void> answered = new CompletableFuture<>();
        opened.push(() -> answered.complete(null));
        Site site = new Site(1, null, 0, LIMIT, host -> {
            if (host.equals("east.invalid")) answered.join();
            if (!hosts.containsKey(host)) throw new UnknownHostException(host);
            return InetAddress.getAllByName(hosts.get(host));
        });
        north.connect(1, 0);
        site.connect(
                USUAL,
                Map.of(
                        0,
                        new Contact("north.invalid:" + north.port(), KEYS.get(0).publicKey()),
                        2,
                        new Contact("east.invalid:7001", KEYS.get(2).publicKey())));
        site.expectProblem(0, "its name does not resolve");
        closedLater(new Socket()).bind(new InetSocketAddress("127.0.0.2", north.port())); // reserved, not listening
        hosts.put("north.invalid", "127.0.0.2");
        site.expectProblem(0, "nothing answers at its address");
        hosts.put("north.invalid", LOOPBACK);
        exchange(north, site, 5);
    }

    private void healsAfter(Runnable fault) throws InterruptedException {
        long atNorth = north.connection(south), atSouth = south.connection(north);
        fault.run();
        north.awaitOtherThan(atNorth, south);
        south.awaitOtherThan(atSouth, north);
        exchange(north, south, 5);
    }

    @Test
    void aConnectionThatIsCutWithinAMessageIsReplacedAndLeavesNoPartOfIt() throws InterruptedException {
        Relay relay = linked(USUAL);
        ByteArrayOutputStream seen = relay.record();
        relay.rate(500_000);
        south.send(north, new byte[LIMIT]);
        until(() -> seen.size() > 3 * Frame.BODY);
        healsAfter(relay::cut);
    }

    @Test
    @Tag("long")
    void aConnectionThatIsDeadInEitherDirectionOrBothIsReplaced() throws InterruptedException {
        Relay relay = linked(SHORT);
        healsAfter(relay::stall);
        healsAfter(() -> relay.stall(true));
        healsAfter(() -> relay.stall(false));
    }

    @Test
    void aRestartedNeighbourReplacesItsOldConnectionThatLooksOpen() throws InterruptedException {
        linked(USUAL).stall();
        long old = north.connection(south);
        Thread.currentThread().interrupt();
        south.transport.close();
        assertTrue(Thread.interrupted());
        Site restarted = new Site(1, null, 0);
        restarted.connect(0, north.port());
        restarted.send(north, bytes(3));
        north.expect(restarted, bytes(3));
        assertTrue(north.connection(south) > old);
        exchange(north, restarted, 4);
    }

    @Test
    @Tag("long")
    void anIdleLinkKeepsItsConnectionWhenBothSidesDial() throws InterruptedException {
        Site east = new Site(2, LOOPBACK, 0);
        Relay toNorth = relayTo(north), toEast = relayTo(east);
        for (Relay relay : List.of(toNorth, toEast)) relay.delay(Duration.ofMillis(300));
        north.connect(SHORT, Map.of(2, contact(2, toEast.port())));
        east.connect(SHORT, Map.of(0, contact(0, toNorth.port())));
        north.awaitOtherThan(0, east);
        east.awaitOtherThan(0, north);
        List<Long> first = List.of(north.connection(east), east.connection(north));
        Thread.sleep(5000);
        exchange(north, east, 5);
        assertEquals(first, List.of(north.connection(east), east.connection(north)));
        assertTrue(toNorth.accepted() > 0 && toEast.accepted() > 0);
    }

    @Test
    @Tag("long")
    void aSlowLinkCarriesEightMegabytesEachWayOnOneConnection() throws InterruptedException {
        linked(SHORT).rate(250_000);
        long connection = south.connection(north);
        exchange(north, south, LIMIT);
        assertEquals(connection, south.connection(north));
    }

    @Test
    @Tag("long")
    void aConnectionThatNeverFinishesItsHandshakeIsClosed() throws Exception {
        linked(SHORT);
        long connection = north.connection(south);
        assertEquals(0, closedLater(new RawClient(north.port())).rest().length);
        assertEquals(connection, north.connection(south));
    }

    @Test
    void closingDeliversWhatWasAcceptedOnEitherSideAndFreesThePort() throws InterruptedException {
        linked(USUAL).delay(Duration.ofMillis(20));
        Site east = new Site(2, null, 0);
        east.connect(0, north.port());
        for (List<Site> pair : List.of(List.of(east, north), List.of(north, south))) {
            Site from = pair.get(0), to = pair.get(1);
            for (int length = 0; length < 3 * Connection.WINDOW; length++) from.send(to, bytes(length));
            from.transport.close(Long.MAX_VALUE);
            for (int length = 0; length < 3 * Connection.WINDOW; length++) to.expect(from, bytes(length));
            assertFalse(from.offer(to.client, bytes(1)));
        }
        assertEquals(north.port(), new Site(0, LOOPBACK, north.port()).port());
    }

    @Test
    void anInterruptIsKeptAndHarmsNoLink() throws InterruptedException {
        north.connect(2, 0);
        Thread.currentThread().interrupt();
        Site east = new Site(2, LOOPBACK, 0);
        east.connect(0, north.port());
        assertTrue(Thread.interrupted());
        east.awaitOtherThan(0, north);
        Thread.currentThread().interrupt();
        assertTrue(east.offer(0, bytes(3)));
        assertTrue(Thread.interrupted());
        north.expect(east, bytes(3));
        exchange(north, east, 4);
    }
}
