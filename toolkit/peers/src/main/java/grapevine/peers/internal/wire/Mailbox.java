package grapevine.peers.internal.wire;

import grapevine.peers.internal.wire.Packet.Kind;
import grapevine.peers.internal.wire.Tally.Count;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/**
 * Keeps the neighbours' messages until their round, and knows how far each neighbour is.
 *
 * <p>Nothing that a neighbour sends extends the timeout. One that has missed it is silent, and is not waited for again until
 * something arrives from it. Nor is one that has gone past the message, or has said that it stops.
 */
final class Mailbox {
    private static final long OVERHEAD = 256; // bytes that a kept message takes besides
    private static final long LOOK_EVERY = TimeUnit.MILLISECONDS.toNanos(50);

    private final Map<Integer, Neighbour> neighbours = new TreeMap<>();
    private final ProtocolSettings settings;
    private final Tally tally;
    private long passed; // the position of the last exchange

    private static final class Neighbour {
        final TreeMap<Long, Packet> kept = new TreeMap<>();
        long bytes; // of these
        long sentUpTo = -1, used; // positions
        int round;
        Kind status; // null until it has answered
        boolean silent, otherPlan;
    }

    /** For a peer that has done so many rounds. */
    Mailbox(Collection<Integer> clients, ProtocolSettings settings, int round, Tally tally) {
        this.settings = settings;
        this.tally = tally;
        passed = Packet.position(round, -1);
        clients.forEach(client -> neighbours.put(client, new Neighbour()));
        neighbours.values().forEach(neighbour -> neighbour.used = passed);
    }

    synchronized void deliver(int sender, Packet packet) {
        Neighbour from = neighbours.get(sender);
        from.silent = from.otherPlan = false;
        if (packet.kind.isStatus()) from.status = packet.kind;
        // A neighbour that has restarted computes these again, perhaps from corrected data.
        if (packet.kind == Kind.JOINING && (settings.allRequired() || packet.round == 0))
            discard(from, from.kept.tailMap(packet.position(), false));
        if (packet.kind.isStatus() || packet.position() > from.sentUpTo) { // after a restart, a status goes back
            from.sentUpTo = packet.position();
            from.round = packet.round;
        }
        if (packet.kind == Kind.DATA) keep(from, packet);
        notifyAll();
    }

    private void keep(Neighbour from, Packet packet) {
        long position = packet.position();
        if (position <= from.used || from.kept.containsKey(position)) tally.add(Count.REPLAYED, 1);
        else if (position <= passed) tally.add(Count.LATE, 1);
        else if (!packet.finite()) tally.add(Count.NOT_FINITE, 1);
        else if (from.bytes + packet.size > settings.room()) tally.add(Count.OVERSIZED, 1);
        else {
            from.kept.put(position, packet);
            from.bytes += packet.size + OVERHEAD;
        }
    }

    private static void discard(Neighbour from, Map<Long, Packet> some) {
        some.values().forEach(packet -> from.bytes -= packet.size + OVERHEAD);
        some.clear();
    }

    /** The last message of this neighbour was of another plan. */
    synchronized void markOtherPlan(int sender) {
        neighbours.get(sender).otherPlan = true;
    }

    synchronized boolean runsOtherPlan(int neighbour) {
        return neighbours.get(neighbour).otherPlan;
    }

    /** What a neighbour last said of itself; null if it has not answered. */
    synchronized Kind status(int neighbour) {
        return runsOtherPlan(neighbour) ? null : neighbours.get(neighbour).status;
    }

    /** Whether a site is a neighbour that a limit of epsilon has stopped. */
    synchronized boolean stopped(int site) {
        return neighbours.containsKey(site) && status(site) == Kind.STOPPED;
    }

    /** Makes exactly these neighbours silent. */
    synchronized void giveUpOn(Collection<Integer> absent) {
        neighbours.forEach((client, neighbour) -> neighbour.silent = absent.contains(client));
    }

    /** The round of the slowest neighbour that has answered and is not silent. */
    synchronized OptionalInt earliestRound() {
        return neighbours.values().stream()
                .filter(neighbour -> neighbour.status != null && !neighbour.silent)
                .mapToInt(neighbour -> neighbour.round)
                .min();
    }

    /** Whether the peer has sources, and all are silent. */
    synchronized boolean cutOff() {
        return !settings.sources().isEmpty()
                && settings.sources().stream().allMatch(source -> neighbours.get(source).silent);
    }

    /** The senders whose message may still come. */
    synchronized List<Integer> pending(long position, List<Integer> senders) {
        return senders.stream()
                .filter(sender -> neighbours.get(sender).sentUpTo < position
                        && !neighbours.get(sender).kept.containsKey(position))
                .toList();
    }

    /** Waits for the messages of an exchange, for the timeout at most. */
    synchronized void await(long position, List<Integer> senders, IntPredicate linked) {
        long withoutLink = System.nanoTime() + settings.timeoutWithoutLink().toNanos();
        until(
                () -> pending(position, senders).stream()
                        .allMatch(sender -> neighbours.get(sender).silent
                                || stopped(sender)
                                || (System.nanoTime() - withoutLink > 0 && !linked.test(sender))),
                settings.timeout());
        pending(position, senders).forEach(sender -> neighbours.get(sender).silent = true);
    }

    /** Tests a condition whenever something arrives, and now and then; false if it has not held in this time. */
    synchronized boolean until(BooleanSupplier holds, Duration longest) {
        long end = System.nanoTime() + longest.toNanos();
        while (!holds.getAsBoolean()) {
            long left = end - System.nanoTime();
            if (left <= 0) return false;
            try {
                TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, LOOK_EVERY));
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new CancellationException();
            }
        }
        return true;
    }

    /** The messages of an exchange that are there, by sender; any other is late from now on. */
    synchronized Map<Integer, Packet> take(long position, List<Integer> senders) {
        Map<Integer, Packet> arrived = new HashMap<>();
        for (int sender : senders) {
            Neighbour from = neighbours.get(sender);
            if (!from.kept.containsKey(position)) continue;
            arrived.put(sender, from.kept.get(position));
            from.used = position;
        }
        passed = position;
        for (Neighbour from : neighbours.values()) discard(from, from.kept.headMap(position, true));
        return arrived;
    }
}
