package grapevine.lab.store;

import com.google.gson.JsonObject;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.Measurement;
import grapevine.lab.migration.Migrations;
import grapevine.lab.migration.OldKeys;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.TaskStarts;
import grapevine.simulation.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Notices that a run is resumed with other code of its user's, such as another lambda as its model, metric or loss. Its
 * hash decides. Code without one, as outside a notebook, is judged by its numbers: those of the run's first rounds, and
 * those of the saved models.
 */
public final class EditedCode {
    private static final String HASH = "codeWhenSaved", NUMBERS = "numbersWhenSaved";

    private final Setup setup;
    private final Checkpoint saved;
    private final JsonObject json;
    private final boolean differs, edited, inDoubt;

    /** Prepares the check of a saved run that goes on with these settings. */
    public EditedCode(Setup setup, Checkpoint saved) {
        this.setup = setup;
        this.saved = saved;
        json = saved.experiment().getAsJsonObject();
        String hash = RunIdentity.text(json, json.has(HASH) ? HASH : RunIdentity.CODE);
        String now = RunIdentity.code(setup).hash();
        differs = RunIdentity.hasOwnCode(setup)
                && !hash.equals(now)
                && !OldKeys.isHashOf(RunIdentity.userCode(setup), hash, RunIdentity.revision(json));
        boolean comparable = now != null
                && !hash.isEmpty()
                && !hash.equals(RunIdentity.UNKNOWN)
                && !Migrations.hashesWholeStatements(json);
        edited = differs && comparable;
        inDoubt = differs && !comparable && !Migrations.measuredOtherwise(json, setup);
    }

    /** Whether the run has no code of a user, or the same for certain. */
    public boolean isSame() {
        return !differs;
    }

    /** What the hashes show, in words; empty if they show no edit. */
    public Optional<String> byHash() {
        if (isSame()) return Optional.empty();
        List<String> records = OwnCode.edited(json.get("chosen"), setup).stream()
                .filter(OwnCode.hashes(setup)::containsKey)
                .toList();
        String which = records.isEmpty() ? "" : " of " + String.join(", ", records);
        return Optional.of("other code" + which + ", or other values of the variables or files that it reads")
                .filter(any -> edited || !records.isEmpty());
    }

    /** The hash of the own code as it is now; empty if there is none, or if it cannot be identified. */
    public static Optional<String> hash(Setup setup) {
        return Optional.of(setup).filter(RunIdentity::hasOwnCode).map(own -> RunIdentity.code(own)
                .hash());
    }

    /** Adds what the check needs to a run that is being saved; {@code last} is its newest measurement. */
    public static void describe(JsonObject json, Setup setup, Optional<String> hash, Optional<Measurement> last) {
        if (!RunIdentity.hasOwnCode(setup)) return;
        hash.ifPresent(known -> json.addProperty(HASH, known));
        last.ifPresent(row -> json.add(NUMBERS, RunResult.GSON.toJsonTree(FirstRounds.of(row, setup))));
    }

    /** How the first rounds now differ, in words. After a correction, which may change them too, only the start is compared. */
    public Optional<String> inFirstRounds(Lineage lineage) {
        if (!inDoubt || lineage.readable().count() < lineage.forks().size()) return Optional.empty();
        Setup first = lineage.readable().findFirst().orElse(setup);
        int end = lineage.isEmpty() ? saved.round() : lineage.forks().get(0).round() - 1;
        boolean corrected =
                Migrations.correctedSince(RunIdentity.revision(json), first).isPresent();
        return Stream.concat(
                        CheckpointProbes.in(json).stream(),
                        saved.history().stream().map(FirstRounds::ofEarlier))
                .filter(then -> corrected
                        ? then.round() == 0
                        : then.round() > 0 && then.round() <= Math.min(end, FirstRounds.LATEST))
                .findFirst()
                .flatMap(then -> then.differenceFromStart(first, then.round(), Long.MAX_VALUE));
    }

    /** How the measurement of the restored run differs from the saved one, in words. */
    public Optional<String> inSavedRound(Simulation<?> restored, Lineage lineage) {
        // The round of a fork was measured under the settings before it.
        if (!inDoubt || (!lineage.isEmpty() && lineage.lastRound() == saved.round())) return Optional.empty();
        Stream<FirstRounds> stored = Stream.ofNullable(RunResult.GSON.fromJson(json.get(NUMBERS), FirstRounds.class));
        Stream<FirstRounds> measured = saved.history().stream()
                .filter(row -> row.round() == saved.round() && !restored.outdated(row))
                .map(FirstRounds::ofEarlier);
        return Stream.concat(stored, json.has(RunIdentity.FORKS) ? Stream.empty() : measured)
                .filter(then -> then.round() == saved.round())
                .findFirst()
                .flatMap(then ->
                        then.difference(FirstRounds.of(restored.latest(), setup), TaskStarts.tolerance(setup, 1)));
    }
}
