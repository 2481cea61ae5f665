package grapevine.peers.internal.wire;

import ai.djl.ndarray.NDList;
import grapevine.peers.internal.wire.Packet.Kind;
import grapevine.peers.internal.wire.Tally.Count;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The protocol of a peer: it finds its neighbours, also after a restart, exchanges messages, and ends together with them. */
public final class Neighbourhood implements AutoCloseable {
    private static final long FLUSH_EVERY = 50; // milliseconds

    private final CurveTransport transport;
    private final ProtocolSettings settings;
    private final Set<Integer> neighbours;
    private final Tally tally;
    private final Participation participation;
    private final Waiting waiting;
    private final Mailbox mailbox;
    private final Outbox outbox;
    private final Thread resender = new Thread(this::resend, "grapevine-outbox");
    private volatile boolean open = true;
    private volatile RuntimeException failure; // of the resender
    private long lastExchange = millis();
    private boolean missedAny; // in this round

    /**
     * How a peer waits beyond the timeout.
     *
     * @param patience for neighbours at the start, for required ones, and whenever it hears from none
     * @param goesOnAlone whether it does rounds although it hears from none
     * @param notice is told again and again whom it waits for
     */
    public record Waiting(Duration patience, boolean goesOnAlone, Consumer<List<Integer>> notice) {}

    /** Where a peer is: the rounds that it has done, the messages that others may still need, and its counts. */
    public record Progress(int round, List<Outbox.Message> outbox, Tally tally, Participation participation) {}

    /** Connects. */
    public Neighbourhood(
            CurveTransport transport,
            Map<Integer, Contact> contacts,
            ProtocolSettings settings,
            Progress from,
            Waiting waiting) {
        this.transport = transport;
        this.settings = settings;
        this.waiting = waiting;
        tally = from.tally;
        participation = from.participation;
        neighbours = new TreeSet<>(contacts.keySet());
        mailbox = new Mailbox(neighbours, settings, from.round, tally);
        outbox = new Outbox(transport, settings, neighbours, from.round, from.outbox, tally);
        transport.connect(contacts, settings.timeout(), this::receive);
        resender.setDaemon(true);
        resender.start();
    }

    /** Serves new connections, also while the peer computes. */
    private void resend() {
        try {
            while (open) {
                outbox.flush();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(FLUSH_EVERY));
            }
        } catch (RuntimeException broken) {
            failure = broken;
        }
    }

    /** A neighbour passes on the reports of sites further away, but never speaks for another neighbour. */
    private void receive(int sender, byte[] message) {
        Packet packet = Packet.decode(settings.plan(), message).orElse(null);
        if (packet == null
                || packet.round > settings.rounds()
                || (packet.kind == Kind.REPORT
                        && !participation.accept(
                                packet.report(), site -> site == sender || !neighbours.contains(site)))) {
            if (Packet.isOfAnotherPlan(settings.plan(), message)) mailbox.markOtherPlan(sender);
            tally.add(Count.MALFORMED, 1);
            return;
        }
        outbox.acknowledged(sender, packet.round);
        mailbox.deliver(sender, packet);
    }

    private boolean linked(int neighbour) {
        return transport.connection(neighbour) != 0;
    }

    private List<Integer> unanswered() {
        return neighbours.stream()
                .filter(one -> mailbox.status(one) == null || !(linked(one) || mailbox.stopped(one)))
                .toList();
    }

    /** Why a site is not heard, as a clause, if that is known. */
    public Optional<String> problem(int site) {
        if (!neighbours.contains(site)) return Optional.empty();
        if (mailbox.stopped(site)) return Optional.of("a limit of epsilon has stopped it");
        if (mailbox.runsOtherPlan(site)) return Optional.of("it runs another plan, so compare the fingerprints");
        return linked(site)
                ? Optional.of("it is connected, and its message has not arrived yet")
                : transport.problem(site);
    }

    /**
     * Waits until all neighbours have answered. Unless all are required, it does not make one that does rounds wait past its
     * timeout.
     *
     * @return the round at which to go on
     * @throws PeerStopped if too few have answered
     */
    public int join(int done) {
        long[] quiet = {System.nanoTime()}; // until which no neighbour did rounds
        awaitNone(
                () -> {
                    List<Integer> missing = unanswered();
                    if (settings.allRequired() || !othersRun(missing)) quiet[0] = System.nanoTime();
                    return System.nanoTime() - quiet[0] > settings.timeout().toNanos() / 2 ? List.of() : missing;
                },
                waiting.patience,
                Duration.ZERO);
        List<Integer> missing = unanswered();
        if (settings.allRequired() && !missing.isEmpty())
            throw new PeerStopped(PeerStopped.Reason.REQUIRED_SITE, missing);
        mailbox.giveUpOn(missing);
        if (mailbox.cutOff() && !waiting.goesOnAlone) throw new PeerStopped(PeerStopped.Reason.ALONE, missing);
        lastExchange = millis();
        return catchUp(done);
    }

    private boolean othersRun(List<Integer> missing) {
        return (settings.sources().isEmpty() || !missing.containsAll(settings.sources()))
                && neighbours.stream().anyMatch(one -> !missing.contains(one) && mailbox.status(one) != Kind.JOINING);
    }

    /** Neighbours that are one round ahead still have its messages, so that round is done instead of skipped. */
    private int catchUp(int done) {
        int theirs = mailbox.earliestRound().orElse(done);
        int next = settings.allRequired() || theirs <= done + 1 ? done : Math.min(theirs, settings.rounds() - 1);
        if (next > done) participation.skipped(done, next);
        outbox.reached(next);
        return next;
    }

    /**
     * As in {@link grapevine.simulation.state.RealPeer#exchange}.
     *
     * @throws PeerStopped if the round cannot go on
     */
    public Map<Integer, NDList> exchange(
            int round, int call, NDList own, List<Integer> receivers, List<Integer> senders) {
        long position = Packet.position(round, call);
        if (settings.allRequired()) awaitRequired(outbox::lagging);
        outbox.send(new Outbox.Message(
                round, call, Set.copyOf(receivers), Packet.encode(settings.plan(), Kind.DATA, round, call, own)));
        if (settings.allRequired()) awaitRequired(() -> mailbox.pending(position, senders));
        else awaitInTime(position, senders);
        Map<Integer, NDList> arrived = new HashMap<>();
        mailbox.take(position, senders).forEach((sender, packet) -> packet.like(own)
                .ifPresentOrElse(parts -> arrived.put(sender, parts), () -> tally.add(Count.MALFORMED, 1)));
        List<Integer> missed =
                senders.stream().filter(sender -> !arrived.containsKey(sender)).toList();
        if (settings.allRequired() && !missed.isEmpty())
            throw new PeerStopped(PeerStopped.Reason.REQUIRED_MESSAGE, missed);
        tally.add(Count.RECEIVED, arrived.size());
        tally.add(Count.MISSED, missed.size());
        long now = millis();
        for (int sender : missed) participation.missed(sender, round, now - lastExchange);
        lastExchange = now;
        missedAny |= !missed.isEmpty();
        return arrived;
    }

    private void awaitRequired(Supplier<List<Integer>> awaited) {
        List<Integer> missing = awaitNone(
                () -> requireNoneStopped(awaited.get()), settings.timeout().plus(waiting.patience), settings.timeout());
        if (!missing.isEmpty()) throw new PeerStopped(PeerStopped.Reason.REQUIRED_SITE, missing);
    }

    private List<Integer> requireNoneStopped(List<Integer> needed) {
        List<Integer> stopped = needed.stream().filter(mailbox::stopped).toList();
        if (!stopped.isEmpty()) throw new PeerStopped(PeerStopped.Reason.NEIGHBOUR_AT_LIMIT, stopped);
        return needed;
    }

    private List<Integer> withoutStopped(List<Integer> sites) {
        return sites.stream().filter(site -> !mailbox.stopped(site)).toList();
    }

    /** A peer whose sources are all silent stays in its round, so it loses nothing if they have only paused. */
    private void awaitInTime(long position, List<Integer> senders) {
        mailbox.await(position, senders, this::linked);
        long end = System.nanoTime() + waiting.patience.toNanos();
        while (mailbox.cutOff() && !waiting.goesOnAlone) {
            List<Integer> sources = settings.sources().stream().sorted().toList();
            if (withoutStopped(sources).isEmpty())
                throw new PeerStopped(PeerStopped.Reason.NEIGHBOUR_AT_LIMIT, sources);
            Duration left = Duration.ofNanos(end - System.nanoTime());
            if (left.isNegative()
                    || !awaitNone(() -> mailbox.cutOff() ? sources : List.of(), left, Duration.ZERO)
                            .isEmpty()) throw new PeerStopped(PeerStopped.Reason.ALONE, sources);
            mailbox.giveUpOn(List.of());
            mailbox.await(position, senders, this::linked);
        }
    }

    /** Returns those that are still awaited after the longest time, and gives notice of them after the quiet one. */
    private List<Integer> awaitNone(Supplier<List<Integer>> awaited, Duration longest, Duration quiet) {
        long begun = System.nanoTime();
        BooleanSupplier none = () -> {
            if (failure != null) throw failure;
            List<Integer> missing = awaited.get();
            if (!missing.isEmpty() && System.nanoTime() - begun >= quiet.toNanos()) waiting.notice.accept(missing);
            return missing.isEmpty();
        };
        return mailbox.until(none, longest) ? List.of() : awaited.get();
    }

    /**
     * Acknowledges the messages of so many rounds. If all sites are required, these have to be in the checkpoint.
     *
     * @return the round at which to go on, which is a later one if the neighbours have left this peer behind
     */
    public int roundsDone(int done) {
        boolean behind = missedAny;
        missedAny = false;
        if (behind) return catchUp(done);
        outbox.reached(done);
        return done;
    }

    /**
     * Tells the neighbours not to wait, since a limit of epsilon has stopped this peer. It stays until they have
     * acknowledged its last round, for the timeout at most.
     */
    public void stopAtLimit() {
        outbox.stopped();
        awaitNone(() -> withoutStopped(outbox.unacknowledged()), settings.timeout(), settings.timeout());
    }

    /**
     * After the last round, sends this site's report and passes on those of the others, until all have all of them. A
     * neighbour's report also acknowledges the last message.
     *
     * @param save keeps the reports before they are acknowledged
     */
    public void finish(Runnable save) {
        participation.finish();
        outbox.reached(settings.rounds());
        Duration longest = settings.allRequired() ? settings.timeout().plus(waiting.patience) : settings.timeout();
        int passedOn = 0;
        while (passedOn < participation.finished().size()) {
            List<Integer> known = participation.finished();
            known.subList(passedOn, known.size()).forEach(site -> outbox.report(participation.report(site)));
            passedOn = known.size();
            outbox.flush();
            awaitNone(
                    () -> participation.finished().size() > known.size() ? List.of() : awaitedReports(),
                    longest,
                    Duration.ZERO);
        }
        if (!participation.unconfirmed().isEmpty()) {
            if (planHasStopped()) stopAtLimit();
            return;
        }
        save.run();
        outbox.done();
        outbox.flush();
        if (mailbox.until(
                () -> neighbours.stream().allMatch(one -> mailbox.status(one) == Kind.DONE), settings.timeout()))
            participation.settle();
        outbox.flush();
    }

    private List<Integer> awaitedReports() {
        return planHasStopped() ? List.of() : withoutStopped(participation.unconfirmed());
    }

    /** Whether a required site is at its limit, so that the plan cannot end before all start again. */
    private boolean planHasStopped() {
        return settings.allRequired() && neighbours.stream().anyMatch(mailbox::stopped);
    }

    /** The messages that neighbours may still need, which a checkpoint has to keep. */
    public List<Outbox.Message> outbox() {
        return outbox.messages();
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Sends nothing more; the transport stays open. */
    @Override
    public void close() {
        open = false;
    }
}
