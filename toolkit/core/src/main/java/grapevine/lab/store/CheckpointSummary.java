package grapevine.lab.store;

import com.google.gson.JsonObject;
import grapevine.checkpoint.Checkpoint;
import grapevine.checkpoint.CheckpointWriter;
import grapevine.lab.migration.Migrations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What decides whether a run goes on from a checkpoint, and whether a copy of it is worth keeping.
 *
 * @param time the virtual time after its last round
 * @param until the argument of the {@code until(time)} that did its last round; infinite after other calls
 * @param callRounds how many of its rounds that call has done, and so would skip if it ran again
 * @param size that of the file, in bytes
 */
record CheckpointSummary(
        Path file,
        RunIdentity identity,
        int round,
        long bytes,
        double time,
        double until,
        int callRounds,
        double seconds,
        long size) {
    static final String UNTIL = "untilTime", CALL_ROUNDS = "callRounds";
    private static final int NEWEST = 3, LONGEST = 2, FEWEST_STATES = 3, MOST_STATES = 100;
    private static final long BYTES_OF_STATES = 1_000_000_000;

    /** Empty if the file is no saved run that this version reads. */
    static Optional<CheckpointSummary> read(Path file) throws IOException {
        try {
            Checkpoint saved = Migrations.read(file);
            JsonObject json = saved.experiment().getAsJsonObject();
            double time = saved.numbers().get("time.").getAsDouble();
            return Optional.of(
                    of(file, json, RunIdentity.of(json), saved.round(), saved.bytes(), time, saved.seconds()));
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
                run.state().time(),
                run.seconds());
    }

    private static CheckpointSummary of(
            Path file, JsonObject json, RunIdentity identity, int round, long bytes, double time, double seconds)
            throws IOException {
        double until = json.has(UNTIL) ? json.get(UNTIL).getAsDouble() : Double.POSITIVE_INFINITY;
        return new CheckpointSummary(
                file, identity, round, bytes, time, until, callRoundsIn(json), seconds, Files.size(file));
    }

    static int callRoundsIn(JsonObject saved) {
        return saved.has(CALL_ROUNDS) ? saved.get(CALL_ROUNDS).getAsInt() : 0;
    }

    /** Whether another checkpoint holds the same run after more rounds. */
    boolean precedes(CheckpointSummary other) {
        return identity.matches(other.identity) && round < other.round;
    }

    /**
     * The copies that may go. Of each run's furthest copy, the newest stay, those with most rounds and those that took
     * longest, so short runs never push out a long one. Of the earlier states of the current run, those after
     * the longest calls stay, which are the same each time that a notebook runs. Of those of other runs, the newest stay.
     *
     * @param copies the newest first
     * @param current the file of {@code checkpointEvery}
     */
    static List<CheckpointSummary> surplus(List<CheckpointSummary> copies, Optional<CheckpointSummary> current) {
        Map<RunIdentity, Integer> lastRounds = new HashMap<>();
        Stream.concat(copies.stream(), current.stream())
                .filter(saved -> saved.identity.isKnown())
                .forEach(saved -> lastRounds.merge(saved.identity, saved.round, Math::max));
        Predicate<CheckpointSummary> isFurthest = copy -> copy.round >= lastRounds.getOrDefault(copy.identity, 0);
        Predicate<CheckpointSummary> isCurrent = copy ->
                current.filter(now -> now.identity.matches(copy.identity)).isPresent();
        List<CheckpointSummary> furthest = copies.stream().filter(isFurthest).toList();
        Set<CheckpointSummary> staying = new HashSet<>();
        List<CheckpointSummary> states = copies.stream()
                .filter(isFurthest.negate().and(isCurrent))
                .sorted(Comparator.comparingInt(CheckpointSummary::callRounds)
                        .reversed()
                        .thenComparingInt(CheckpointSummary::round))
                .toList();
        long size = 0;
        for (CheckpointSummary state : states.subList(0, Math.min(MOST_STATES, states.size()))) {
            size += state.size;
            if (size <= BYTES_OF_STATES || staying.size() < FEWEST_STATES) staying.add(state);
        }
        copies.stream().filter(isFurthest.or(isCurrent).negate()).limit(NEWEST).forEach(staying::add);
        furthest.stream().limit(NEWEST).forEach(staying::add);
        for (Comparator<CheckpointSummary> work : List.of(
                Comparator.comparingInt(CheckpointSummary::round),
                Comparator.comparingDouble(CheckpointSummary::seconds)))
            staying.addAll(furthest.stream()
                    .filter(copy -> !staying.contains(copy))
                    .sorted(work.reversed())
                    .limit(LONGEST)
                    .toList());
        return copies.stream().filter(copy -> !staying.contains(copy)).toList();
    }
}
