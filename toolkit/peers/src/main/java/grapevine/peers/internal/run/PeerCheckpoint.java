package grapevine.peers.internal.run;

import static grapevine.base.Records.require;

import com.google.gson.Gson;
import grapevine.checkpoint.Checkpoint;
import grapevine.peers.internal.wire.Absence;
import grapevine.peers.internal.wire.Outbox;
import grapevine.peers.internal.wire.Participation;
import grapevine.peers.internal.wire.Tally;
import grapevine.peers.internal.wire.Tally.Count;
import grapevine.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The checkpoint of a peer: a saved run that has a header of its own instead of an experiment. */
record PeerCheckpoint(Checkpoint run, PeerLoop.Owner header) {
    private static final Gson GSON = new Gson();

    /** Empty unless this client has begun a round of the plan, so until then its data may change. */
    public static Optional<PeerCheckpoint> read(Path file, long plan, int client) {
        if (!Files.exists(file)) return Optional.empty();
        try {
            Checkpoint run = Checkpoint.read(file);
            PeerLoop.Owner header = GSON.fromJson(run.experiment(), PeerLoop.Owner.class);
            require(
                    header.peerOfPlan() == plan && header.client() == client && header.counts() != null,
                    "a peer needs its own checkpoint of this plan, got another one in " + file + "; move it away");
            return run.round() == 0 && header.participation() == null
                    ? Optional.empty()
                    : Optional.of(new PeerCheckpoint(run, header));
        } catch (IOException e) {
            throw new UncheckedIOException("a peer needs a checkpoint that can be read, got " + file + ": " + e, e);
        }
    }

    /** The messages go first, since the checkpoint says that they need not be computed again. */
    static void write(PeerFiles files, Simulation<?> simulation, PeerLoop.Owner header, List<Outbox.Message> outbox) {
        try {
            OutboxFile.write(files.outbox(), outbox);
            simulation.checkpoint(GSON.toJsonTree(header)).write(files.checkpoint());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "a peer needs to write its checkpoint, got " + files.checkpoint() + ": " + e, e);
        }
    }

    /** Whether it lacks the participation and the privacy that was spent. */
    boolean earlier() {
        return header.participation() == null;
    }

    /** Whether the site has to keep test rows that were chosen by their position. */
    public boolean splitByPosition() {
        return earlier() || header.splitByPosition();
    }

    /** Whether nothing was spent before this checkpoint's first round, so that all gradients came from its data. */
    boolean beganUnspent() {
        double[] epsilon =
                run.history().isEmpty() ? null : run.history().get(0).values().get("epsilon");
        return epsilon != null && epsilon[0] == 0;
    }

    /** Of an earlier checkpoint, only the site's own count of missed messages is known. */
    Participation.Saved participation(int sites, int rounds) {
        if (!earlier()) return header.participation();
        int missed = Math.toIntExact(new Tally().addAll(header.counts()).get(Count.MISSED));
        return new Participation.Saved(
                missed == 0
                        ? List.of()
                        : List.of(new Absence(header.client(), Absence.UNNAMED, missed, 0, run.round() - 1, 0)),
                run.round() < rounds
                        ? List.of()
                        : IntStream.range(0, sites).boxed().toList(),
                run.round() >= rounds);
    }
}
