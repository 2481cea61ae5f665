package grapevine.peers.internal.run;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDList;
import grapevine.base.Change;
import grapevine.base.NoiseSecret;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.evaluation.TestSample;
import grapevine.core.gradients.ClippedGradients;
import grapevine.lab.peers.PeerSetup;
import grapevine.peers.internal.wire.Contact;
import grapevine.peers.internal.wire.CurveTransport;
import grapevine.peers.internal.wire.Neighbourhood;
import grapevine.peers.internal.wire.Neighbourhood.Waiting;
import grapevine.peers.internal.wire.Outbox;
import grapevine.peers.internal.wire.Participation;
import grapevine.peers.internal.wire.PeerStopped;
import grapevine.peers.internal.wire.ProtocolSettings;
import grapevine.peers.internal.wire.Tally;
import grapevine.peers.internal.wire.Tally.Count;
import grapevine.simulation.PeerSimulation;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.simulation.state.RealPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The rounds of one real peer. It saves a checkpoint about every second or, if all sites are required, after every round,
 * and goes on from it after a restart.
 */
public final class PeerLoop implements RealPeer, AutoCloseable {
    /** How long a peer waits for its neighbours to appear, unless its user chooses. */
    public static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final long SAVE_EVERY = TimeUnit.SECONDS.toNanos(1), ROUNDS_PER_SAVING = 20; // in time

    private final PeerSetup setup;
    private final Plan plan;
    private final Terms terms;
    private final long id;
    private final int client;
    private final String data;
    private final PeerFiles files;
    private final PeerGraph graph;
    private final PeerSimulation peer;
    private final SiteLedger ledger;
    private final Participation participation;
    private final Tally tally = new Tally();
    private final RandomGenerator secret = NoiseSecret.random().stream();
    private List<Outbox.Message> savedOutbox = List.of();
    private long gradientsInCheckpoint;
    private boolean splitByPosition;
    private boolean joined; // from then on, its data must not change
    private long lastSaving; // how long it took

    private Neighbourhood neighbours;
    private long nextSaving = System.nanoTime();

    /**
     * Whose a checkpoint is, and what the peer has counted. A file may lack both participation and privacy.
     *
     * @param data their checksum
     * @param counts of the tally
     * @param splitByPosition whether the plan was begun with test rows that were chosen by their position
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    @Persistent("checkpoints of peers")
    record Owner(
            long peerOfPlan,
            int client,
            String data,
            long[] counts,
            @Added Participation.Saved participation,
            @Added PlanLedger privacy,
            @Added("false") boolean splitByPosition) {}

    /**
     * Builds the model, and reads the checkpoint and the ledger. It writes nothing.
     *
     * @param plan that of the setup, with the measurements that this peer takes
     * @param id of the plan
     */
    public PeerLoop(PeerSetup setup, Plan plan, Terms terms, long id, int client, PeerFiles files) {
        this.setup = setup;
        this.plan = plan;
        this.terms = terms;
        this.id = id;
        this.client = client;
        this.files = files;
        data = setup.checksum();
        peer = PeerSimulation.of(plan, setup.start(), this);
        try {
            graph = new PeerGraph(plan, terms.rounds());
            participation = new Participation(client, plan.task().clients(), graph.connected(client));
            ledger = new SiteLedger(files, SiteLedger.privacyOf(plan).orElse(null), setup.notCovered());
            Optional<PeerCheckpoint> saved = PeerCheckpoint.read(files.checkpoint(), id, client);
            if (saved.isPresent()) restore(saved.get());
            ledger.importCount(0, OptionalDouble.empty());
        } catch (IOException e) {
            peer.close();
            throw new UncheckedIOException("a peer needs to read the files beside its key, got " + e, e);
        } catch (RuntimeException refused) {
            peer.close();
            throw refused;
        }
    }

    private void restore(PeerCheckpoint saved) throws IOException {
        require(
                data.equals(saved.header().data()),
                "a peer needs the data with which it has begun this plan, got others; to begin again, every site deletes"
                        + " its checkpoint, which is here " + files.checkpoint());
        simulation().restore(saved.run());
        tally.addAll(saved.header().counts());
        participation.restore(saved.participation(plan.task().clients(), terms.rounds()));
        splitByPosition = saved.splitByPosition();
        savedOutbox = OutboxFile.read(files.outbox());
        int examples = plan.task() instanceof ClippedGradients task
                ? task.realSamples(client)
                : plan.task().samples(client);
        double rate = Math.min(1, (double) plan.training().batch() / examples); // of gradients that were only counted
        if (saved.earlier()) ledger.restoreUnprotected();
        if (!saved.earlier()) ledger.restore(saved.header().privacy());
        else
            ledger.importCount(
                    gradientsInCheckpoint, saved.beganUnspent() ? OptionalDouble.of(rate) : OptionalDouble.empty());
    }

    /** What the rounds that are left will cost; empty if the plan has no privacy. */
    public Optional<EpsilonForecast> forecast() {
        return ledger.privacy()
                .map(privacy -> EpsilonForecast.of(
                        plan, setup.start(), client, simulation().round(), terms.rounds(), ledger));
    }

    /**
     * Does the rounds that are left, or fewer if the thread is interrupted.
     *
     * @param all the contact of each client
     * @param afterRound gets the number of rounds done
     * @return why it has stopped early, unless that was an interrupt
     */
    public Optional<PeerStopped> run(
            CurveTransport transport, List<Contact> all, Waiting waiting, IntConsumer afterRound) {
        int done = simulation().round();
        simulation().run(0, round -> {}); // measures the start, before any round is skipped
        neighbours = new Neighbourhood(
                transport,
                graph.neighbours(client).stream().collect(Collectors.toMap(other -> other, all::get)),
                new ProtocolSettings(
                        id,
                        terms.rounds(),
                        terms.waiting(),
                        terms.limit(),
                        terms.allRequired(),
                        graph.sources(client),
                        graph.window(client)),
                new Neighbourhood.Progress(done, savedOutbox, tally, participation),
                waiting);
        savedOutbox = List.of();
        try {
            if (done < terms.rounds()) goOnAt(neighbours.join(done));
            joined = true;
            if (done == 0) saveDespiteInterrupt();
            simulation().run(terms.rounds() - simulation().round(), round -> {
                afterRound.accept(round);
                if (terms.allRequired() || round == terms.rounds() || System.nanoTime() - nextSaving > 0) save();
                goOnAt(neighbours.roundsDone(round));
            });
            return Optional.empty();
        } catch (CancellationException interrupted) {
            return Optional.empty();
        } catch (PeerStopped stopped) {
            return Optional.of(stopped);
        } finally {
            saveDespiteInterrupt();
        }
    }

    private void goOnAt(int round) {
        if (round > simulation().round()) peer.skipTo(round);
    }

    /**
     * After {@link #run} has reached the plan's end or a limit of epsilon, waits until its last messages are acknowledged
     * and, at the plan's end, all sites have reported.
     */
    public void finish() {
        if (Thread.currentThread().isInterrupted()) return;
        try {
            if (simulation().round() == terms.rounds()) neighbours.finish(this::saveDespiteInterrupt);
            else neighbours.stopAtLimit();
        } catch (CancellationException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            saveDespiteInterrupt();
        }
    }

    private void saveDespiteInterrupt() {
        boolean interrupted = Thread.interrupted(); // which would close the file
        save();
        if (interrupted) Thread.currentThread().interrupt();
    }

    private void save() {
        long begun = System.nanoTime();
        ledger.write();
        if (simulation().round() == 0 && !joined) return;
        var header = new Owner(id, client, data, tally.toArray(), participation.save(), ledger.own(), splitByPosition);
        PeerCheckpoint.write(files, simulation(), header, neighbours.outbox());
        long now = System.nanoTime();
        nextSaving = now + Math.max(SAVE_EVERY, ROUNDS_PER_SAVING * Math.min(lastSaving, now - begun));
        lastSaving = now - begun;
    }

    @Override
    public int client() {
        return client;
    }

    @Override
    public Map<Integer, NDList> exchange(
            int round, int call, NDList own, List<Integer> receivers, List<Integer> senders) {
        ledger.beforeMessage();
        return neighbours.exchange(round, call, own, receivers, senders);
    }

    @Override
    public Optional<RandomGenerator> nextPrivateGradient(double samplingRate) {
        ledger.charge(samplingRate);
        return Optional.of(secret);
    }

    @Override
    public OptionalDouble epsilon() {
        return OptionalDouble.of(ledger.epsilon());
    }

    @Override
    public void restoredGradients(long gradients) {
        gradientsInCheckpoint = gradients;
    }

    @Override
    public long messagesSent() {
        return tally.get(Count.SENT);
    }

    @Override
    public long bytesSent() {
        return tally.get(Count.BYTES);
    }

    /** Whether it has begun a round of this plan, now or before, or has spent privacy on one. */
    boolean begun() {
        return joined || simulation().round() > 0 || ledger.own().gradients() > 0;
    }

    /** Why a site is not heard, as a clause, if that is known. */
    public Optional<String> problem(int site) {
        return neighbours.problem(site);
    }

    public PeerGraph graph() {
        return graph;
    }

    public SiteLedger ledger() {
        return ledger;
    }

    public Participation participation() {
        return participation;
    }

    public Tally tally() {
        return tally;
    }

    Map<String, double[]> ownState() {
        return peer.ownState();
    }

    /** Its measurements and its model. */
    public Simulation<?> simulation() {
        return peer.simulation();
    }

    /**
     * The measurements of a site. It does not know the privacy loss of the others, and its last epsilon includes the
     * gradients of rounds that were not kept.
     */
    public History history() {
        History history = TestSample.withFinal(simulation().history(), simulation()::latestFull);
        List<Measurement> rows = new ArrayList<>();
        for (Measurement row : history.rows()) {
            Map<String, double[]> values = new LinkedHashMap<>(row.values());
            values.remove("maxEpsilon");
            if (row.round() == simulation().round())
                values.computeIfPresent("epsilon", (name, measured) -> new double[] {ledger.epsilon()});
            rows.add(Change.of(row, Measurement::values).to(values));
        }
        return new History(rows, history.subject());
    }

    @Override
    public void close() {
        if (neighbours != null) neighbours.close();
        peer.close();
    }
}
