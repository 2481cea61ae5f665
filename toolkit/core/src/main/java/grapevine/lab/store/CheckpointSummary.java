package grapevine.lab.store;

import com.google.gson.JsonObject;
import grapevine.checkpoint.Checkpoint;
import grapevine.checkpoint.CheckpointWriter;
import grapevine.lab.migration.Migrations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What decides whether a run goes on from a checkpoint, and whether a copy of it is worth keeping.
 *
 * @param time the virtual time after its last round
 * @param until the argument of the {@code until(time)} that did its last round; infinite after other calls
 * @param callRounds how many of its rounds that call has done, and so would skip if it ran again
 * @param size that of the file, in bytes
 */
record CheckpointSummary(
        Path file, RunIdentity identity, int round, long bytes, double time, double until, int callRounds, long size) {
    static final String UNTIL = "untilTime", CALL_ROUNDS = "callRounds";
    private static final int FEWEST_STATES = 3, MOST_STATES = 100;
    private static final long BYTES_OF_STATES = 1_000_000_000;

    /** Empty if the file is no saved run that this version reads. Damage to its arrays shows only when they are read. */
    static Optional<CheckpointSummary> read(Path file, UnaryOperator<RunIdentity> seen) throws IOException {
        try {
            Checkpoint saved = Migrations.upgraded(Checkpoint.readUnchecked(file));
            JsonObject json = saved.experiment().getAsJsonObject();
            double time = saved.numbers().get("time.").getAsDouble();
            return Optional.of(of(file, json, seen.apply(RunIdentity.of(json)), saved.round(), saved.bytes(), time));
        } catch (RuntimeException damagedOrForeign) {
            return Optional.empty(); // the caller keeps it, and says so
        }
    }

    /** The summary of a file that has just been written, without reading its history back. */
    static CheckpointSummary written(Path file, RunIdentity identity, CheckpointWriter run) throws IOException {
        return of(
                file,
                run.experiment().getAsJsonObject(),
                identity,
                run.round(),
                run.bytes(),
                run.state().time());
    }

    private static CheckpointSummary of(
            Path file, JsonObject json, RunIdentity identity, int round, long bytes, double time) throws IOException {
        double until = json.has(UNTIL) ? json.get(UNTIL).getAsDouble() : Double.POSITIVE_INFINITY;
        return new CheckpointSummary(file, identity, round, bytes, time, until, callRoundsIn(json), Files.size(file));
    }

    static int callRoundsIn(JsonObject saved) {
        return saved.has(CALL_ROUNDS) ? saved.get(CALL_ROUNDS).getAsInt() : 0;
    }

    /**
     * The earlier states of this run that may go, since it holds all their measurements. Those after the longest calls
     * stay, which are the same each time that a notebook runs.
     */
    List<CheckpointSummary> surplus(List<CheckpointSummary> copies) {
        List<CheckpointSummary> states = copies.stream()
                .filter(copy -> copy.identity.matches(identity) && copy.round < round)
                .sorted(Comparator.comparingInt(CheckpointSummary::callRounds)
                        .reversed()
                        .thenComparingInt(CheckpointSummary::round))
                .toList();
        int staying = 0;
        for (long all = 0; staying < Math.min(MOST_STATES, states.size()); staying++) {
            all += states.get(staying).size;
            if (all > BYTES_OF_STATES && staying >= FEWEST_STATES) break;
        }
        return states.subList(staying, states.size());
    }
}
