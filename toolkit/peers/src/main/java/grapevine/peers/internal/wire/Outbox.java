package grapevine.peers.internal.wire;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDList;
import grapevine.peers.internal.wire.Packet.Kind;
import grapevine.peers.internal.wire.Tally.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps a peer's messages until their receivers acknowledge them, and sends them again on each new connection.
 *
 * <p>A connection carries what is kept in order, and then the peer's status. So a receiver that sees a later position
 * knows that no earlier message will follow.
 */
public final class Outbox {
    /** An algorithm's message, with the receivers that may still need it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    public record Message(int round, int call, Set<Integer> receivers, byte[] bytes) {}

    private static final class Link {
        long connection;
        long sentUpTo, toldUpTo; // positions, on this connection
        Kind toldStatus;
        int reportsSent;
        long countedUpTo; // the position up to which messages are in the tally
        int round; // that the neighbour has reached
    }

    private final CurveTransport transport;
    private final ProtocolSettings settings;
    private final Tally tally;
    private final Map<Integer, Link> links = new TreeMap<>();
    private final NavigableMap<Long, Message> kept = new TreeMap<>();
    private final List<byte[]> reports = new ArrayList<>();
    private Kind status = Kind.JOINING;
    private int round, call = -1; // of the last message

    Outbox(
            CurveTransport transport,
            ProtocolSettings settings,
            Set<Integer> neighbours,
            int round,
            List<Message> saved,
            Tally tally) {
        this.transport = transport;
        this.settings = settings;
        this.round = round;
        this.tally = tally;
        for (int neighbour : neighbours) links.put(neighbour, new Link());
        links.values().forEach(link -> link.countedUpTo = Packet.position(round, -1));
        for (Message message : saved)
            if (message.round < round) kept.put(Packet.position(message.round, message.call), message);
    }

    synchronized void send(Message message) {
        require(
                message.bytes.length <= settings.limit(),
                "real peers need messages that stay near the size of the first rounds, at most " + settings.limit()
                        + " bytes, got " + message.bytes.length);
        round = message.round;
        call = message.call;
        kept.put(Packet.position(round, call), message);
        message.receivers.forEach(this::flush);
    }

    /** The peer has done so many rounds, and thereby acknowledges the messages of these. */
    synchronized void reached(int done) {
        round = done;
        call = -1;
        if (status == Kind.JOINING) status = Kind.RUNNING;
        prune();
    }

    synchronized void report(long[] numbers) {
        reports.add(Packet.report(settings.plan(), round, numbers));
    }

    /** The peer has the reports of all sites, and needs nothing more. */
    synchronized void done() {
        status = Kind.DONE;
    }

    /** The peer sends nothing beyond what it has. */
    synchronized void stopped() {
        status = Kind.STOPPED;
    }

    /** A neighbour has done so many rounds. */
    synchronized void acknowledged(int neighbour, int done) {
        Link link = links.get(neighbour);
        link.round = Math.max(link.round, done);
    }

    /** Unless all are required, a neighbour may not have saved its last round, and repeats it after a restart. */
    private boolean needs(int neighbour, Message message) {
        int done = links.get(neighbour).round;
        boolean saved = settings.allRequired() || done >= settings.rounds();
        return message.receivers.contains(neighbour) && message.round >= (saved ? done : done - 1);
    }

    private void prune() {
        kept.values().removeIf(message -> message.receivers.stream().noneMatch(receiver -> needs(receiver, message)));
        while (!settings.allRequired() && full()) kept.pollFirstEntry();
    }

    /** The messages of the last round always have room. */
    private boolean full() {
        if (kept.isEmpty()) return false;
        int age = round - kept.firstEntry().getValue().round;
        long bytes = kept.values().stream()
                .mapToLong(message -> message.bytes.length)
                .sum();
        return age > settings.window() || (age > 1 && bytes > settings.room() / 2);
    }

    /** The receivers that have to catch up before another round finds room. */
    synchronized List<Integer> lagging() {
        prune();
        if (!full()) return List.of();
        Message oldest = kept.firstEntry().getValue();
        return oldest.receivers.stream()
                .filter(receiver -> needs(receiver, oldest))
                .sorted()
                .toList();
    }

    /** The neighbours that still lack the peer's status, or have not acknowledged a message of the rounds that it has done. */
    synchronized List<Integer> unacknowledged() {
        return links.keySet().stream()
                .filter(neighbour -> links.get(neighbour).toldStatus != status
                        || kept.values().stream()
                                .anyMatch(message -> message.round < round
                                        && message.round >= links.get(neighbour).round
                                        && message.receivers.contains(neighbour)))
                .toList();
    }

    /** What a checkpoint has to keep. */
    synchronized List<Message> messages() {
        prune();
        return List.copyOf(kept.values());
    }

    /** Sends what each link has not taken yet, without waiting. */
    synchronized void flush() {
        links.keySet().forEach(this::flush);
    }

    private void flush(int neighbour) {
        Link link = links.get(neighbour);
        long connection = transport.connection(neighbour);
        if (connection == 0) return;
        if (connection != link.connection) {
            link.connection = connection;
            link.sentUpTo = -1;
            link.toldStatus = null;
            link.reportsSent = 0;
        }
        for (Map.Entry<Long, Message> next : kept.tailMap(link.sentUpTo, false).entrySet()) {
            if (!needs(neighbour, next.getValue())) continue;
            if (!transport.send(neighbour, connection, next.getValue().bytes)) return;
            link.sentUpTo = link.toldUpTo = next.getKey();
            if (link.sentUpTo > link.countedUpTo) tally.add(Count.SENT, 1);
            link.countedUpTo = Math.max(link.countedUpTo, link.sentUpTo);
        }
        for (; link.reportsSent < reports.size(); link.reportsSent++)
            if (!transport.send(neighbour, connection, reports.get(link.reportsSent))) return;
        long position = Packet.position(round, call);
        if (link.toldStatus == status && link.toldUpTo == position) return;
        if (!transport.send(neighbour, connection, Packet.encode(settings.plan(), status, round, call, new NDList())))
            return;
        link.toldStatus = status;
        link.toldUpTo = position;
    }
}
