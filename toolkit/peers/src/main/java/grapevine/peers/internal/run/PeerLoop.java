package grapevine.peers.internal.run;

import static grapevine.core.Records.require;

import ai.djl.ndarray.NDList;
import com.google.gson.Gson;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.WholeFile;
import grapevine.graph.Topology;
import grapevine.internal.peers.PeerSetup;
import grapevine.internal.stored.Persistent;
import grapevine.peers.internal.wire.Contact;
import grapevine.peers.internal.wire.CurveTransport;
import grapevine.peers.internal.wire.Neighbourhood;
import grapevine.peers.internal.wire.Neighbourhood.Waiting;
import grapevine.peers.internal.wire.Tally;
import grapevine.peers.internal.wire.Tally.Count;
import grapevine.simulation.PeerSimulation;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.simulation.internal.RealPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/**
 * The rounds of one real peer. It saves a checkpoint about every second, and goes on from it after a restart.
 *
 * <p>The number of its private gradients is in a file of its own, which is written before each message. So rounds that are
 * lost in a crash still count towards epsilon.
 */
public final class PeerLoop implements RealPeer, AutoCloseable {
    /** How long a peer waits for its neighbours to appear, unless its user chooses. */
    public static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final long SAVE_EVERY = TimeUnit.SECONDS.toNanos(1), ROUNDS_PER_SAVING = 20; // in time
    private static final Gson GSON = new Gson();

    private final Plan plan;
    private final Terms terms;
    private final long id;
    private final int client;
    private final String data;
    private final Path checkpoint, gradientsFile;
    private final Tally tally;
    private final PeerSimulation peer;
    private final boolean restarted;
    private final RandomGenerator secret = new SecretRandom();
    private Neighbourhood neighbours;
    private int skipped; // rounds
    private long gradients, gradientsWritten, nextSaving;

    /** What a checkpoint holds in the place of an experiment. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    @Persistent("checkpoints of peers")
    private record Owner(long peerOfPlan, int client, String data, long[] counts) {}

    /** Ends the rounds of a peer that nobody answers. */
    private static final class Unanswered extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /**
     * Builds the model, and reads the checkpoint if there is one.
     *
     * @param plan that of the setup, with the measurements that this peer takes
     * @param id of the plan
     */
    public PeerLoop(PeerSetup setup, Plan plan, Terms terms, long id, int client, Path checkpoint, Tally tally) {
        this.plan = plan;
        this.terms = terms;
        this.id = id;
        this.client = client;
        this.checkpoint = checkpoint;
        this.tally = tally;
        gradientsFile = checkpoint.resolveSibling(checkpoint.getFileName() + ".gradients");
        data = setup.checksum();
        peer = PeerSimulation.of(plan, setup.start(), this);
        restarted = Files.exists(checkpoint);
        try {
            if (restarted) restore();
            if (Files.exists(gradientsFile))
                gradients = gradientsWritten =
                        Long.parseLong(Files.readString(gradientsFile).strip());
            peer.tookGradients(client, gradients);
        } catch (IOException e) {
            peer.close();
            throw new UncheckedIOException(
                    "a peer needs a checkpoint that can be read, got " + checkpoint + ": " + e, e);
        } catch (RuntimeException refused) {
            peer.close();
            throw refused;
        }
    }

    private void restore() throws IOException {
        Checkpoint saved = Checkpoint.read(checkpoint);
        Owner owner = GSON.fromJson(saved.experiment(), Owner.class);
        require(
                owner.peerOfPlan == id && owner.client == client && owner.counts != null,
                "a peer needs its own checkpoint of this plan, got another one in " + checkpoint + "; move it away");
        require(
                data.equals(owner.data),
                "a peer needs the data with which it has begun this plan, got others; to begin again, every site deletes"
                        + " its checkpoint, which is here " + checkpoint);
        simulation().restore(saved);
        tally.addAll(owner.counts);
    }

    /** The clients that this one sends to or receives from in any round. */
    public Map<Integer, Contact> neighbours(List<Contact> all) {
        Map<Integer, Contact> linked = new TreeMap<>();
        for (int other : linked(true)) linked.put(other, all.get(other));
        for (int other : linked(false)) linked.put(other, all.get(other));
        return linked;
    }

    /** The clients that send to this one in any round, or those that receive from it. */
    private Set<Integer> linked(boolean senders) {
        Set<Integer> linked = new TreeSet<>();
        int rounds = plan.mixing().graphs() == null ? 1 : terms.rounds();
        for (int t = 0; t < rounds && linked.size() < plan.task().clients() - 1; t++) {
            Topology graph = plan.mixing().at(plan.streams(), t, 0).topology();
            for (int other = 0; other < plan.task().clients(); other++)
                if (other != client && graph.neighbors(senders ? client : other).contains(senders ? other : client))
                    linked.add(other);
        }
        return linked;
    }

    /**
     * Does the rounds that are left, or fewer if the thread is interrupted.
     *
     * @param all the contact of each client
     * @param patience how long it waits whenever it hears from no neighbour, before it stops; null: it goes on alone
     * @param afterRound gets the number of rounds done
     * @return false if it has stopped since no neighbour answered
     */
    public boolean run(
            CurveTransport transport, List<Contact> all, Duration patience, Waiting waiting, IntConsumer afterRound) {
        int done = simulation().round();
        if (done >= terms.rounds()) return true;
        simulation().run(0, round -> {}); // measures the start, before any round is skipped
        if (!restarted) save();
        neighbours = new Neighbourhood(
                transport, id, neighbours(all), linked(true), terms.waiting(), terms.limit(), done, tally);
        try {
            Duration first = patience != null ? patience : done == 0 ? PATIENCE : terms.waiting();
            if (!join(restarted, first, waiting) && patience != null) return false;
            simulation().run(terms.rounds() - simulation().round(), round -> {
                afterRound.accept(round);
                boolean cutOff = patience != null && round < terms.rounds() && neighbours.cutOff();
                if (cutOff || System.nanoTime() - nextSaving > 0) save();
                if (cutOff && !join(true, patience, waiting)) throw new Unanswered();
            });
            return true;
        } catch (CancellationException interrupted) {
            return true;
        } catch (Unanswered alone) {
            return false;
        } finally {
            boolean interrupted = Thread.interrupted(); // which would close the file
            peer.tookGradients(client, gradients);
            save();
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    private boolean join(boolean again, Duration patience, Waiting waiting) {
        OptionalInt theirs = neighbours.join(again, patience, waiting);
        int own = simulation().round();
        theirs.ifPresent(round -> peer.skipTo(Math.min(round, terms.rounds() - 1)));
        skipped += simulation().round() - own;
        return theirs.isPresent();
    }

    /** Sentences on what has gone wrong since this process began, with these names of the clients. */
    public List<String> troubles(IntFunction<String> name) {
        List<String> troubles = new ArrayList<>();
        if (neighbours == null) return troubles;
        String own = name.apply(client);
        if (skipped > 0)
            troubles.add(own + " skipped " + skipped + " of the rounds, which its neighbours had done without it.");
        neighbours
                .missedFrom()
                .forEach((other, count) ->
                        troubles.add(own + " missed " + count + " of the messages from " + name.apply(other) + "."));
        neighbours
                .unsentTo()
                .forEach((other, count) -> troubles.add(
                        own + " could not send " + count + " of its messages to " + name.apply(other) + "."));
        return troubles;
    }

    private void save() {
        long begun = System.nanoTime();
        try {
            simulation()
                    .checkpoint(GSON.toJsonTree(new Owner(id, client, data, tally.toArray())))
                    .write(checkpoint);
        } catch (IOException e) {
            throw new UncheckedIOException("a peer needs to write its checkpoint, got " + checkpoint + ": " + e, e);
        }
        long now = System.nanoTime();
        nextSaving = now + Math.max(SAVE_EVERY, ROUNDS_PER_SAVING * (now - begun));
    }

    @Override
    public int client() {
        return client;
    }

    @Override
    public Map<Integer, NDList> exchange(
            int round, int call, NDList own, List<Integer> receivers, List<Integer> senders) {
        if (gradients > gradientsWritten) writeGradients();
        return neighbours.exchange(round, call, own, receivers, senders);
    }

    private void writeGradients() {
        try {
            WholeFile.write(gradientsFile, beside -> Files.writeString(beside, gradients + "\n"));
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) throw new CancellationException();
            throw new UncheckedIOException("a peer needs to write " + gradientsFile + ", got " + e, e);
        }
        gradientsWritten = gradients;
    }

    @Override
    public Optional<RandomGenerator> nextPrivateGradient(double samplingRate) {
        gradients++;
        return Optional.of(secret);
    }

    @Override
    public long messagesSent() {
        return tally.get(Count.SENT);
    }

    @Override
    public long bytesSent() {
        return tally.get(Count.BYTES);
    }

    /** The private gradients that it has taken. */
    long gradients() {
        return gradients;
    }

    Map<String, double[]> ownState() {
        return peer.ownState();
    }

    /** Its measurements and its model. */
    public Simulation<?> simulation() {
        return peer.simulation();
    }

    @Override
    public void close() {
        peer.close();
    }
}
