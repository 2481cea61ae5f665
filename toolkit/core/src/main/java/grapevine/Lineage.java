package grapevine;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import grapevine.core.Subject;
import grapevine.internal.stored.Persistent;
import grapevine.simulation.NetworkSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The forks that led to a run, the oldest first. Saved runs and pictures hold them as JSON. */
@Persistent("saved runs and pictures")
record Lineage(List<Fork> forks) {
    static final Lineage NONE = new Lineage(List.of());

    /**
     * A change of the experiment.
     *
     * @param round the number of rounds done before it
     * @param code the argument of {@link Run#fork}
     * @param label the change in charts; empty if only measurements changed
     * @param before the experiment until then; throws if it was saved with code that is not there
     * @param saved the same for files
     */
    record Fork(int round, String code, String label, Supplier<Experiment> before, Supplier<JsonObject> saved) {}

    boolean isEmpty() {
        return forks.isEmpty();
    }

    /** These forks and one more. */
    Lineage then(int round, Setup before, Setup after) {
        Fork fork = new Fork(
                round,
                ForkText.code(before, after),
                DataFiles.withoutFolders(ForkText.label(before, after), after),
                () -> Experiment.of(before),
                () -> Saved.write(before, Path.of("")));
        return new Lineage(Stream.concat(forks.stream(), Stream.of(fork)).toList());
    }

    /** The network of a round before the last fork; null for later rounds. */
    NetworkSettings network(int round) {
        for (Fork fork : forks)
            if (round < fork.round()) return fork.before().get().setup().network();
        return null;
    }

    /** The experiments before the forks, except those whose code is not there. */
    Stream<Experiment> readable() {
        return forks.stream().flatMap(fork -> {
            try {
                return Stream.of(fork.before().get());
            } catch (IllegalArgumentException missingCode) { // whoever needs this one gets the error
                return Stream.empty();
            }
        });
    }

    /** The changes that charts mark. */
    List<Subject.Change> changes() {
        return forks.stream()
                .filter(fork -> !fork.label().isEmpty())
                .map(fork -> new Subject.Change(fork.round(), fork.label()))
                .toList();
    }

    /** The call that makes the experiment with which the run began. */
    String firstCall(Experiment last) {
        return isEmpty() ? last.toString() : Saved.call(forks.get(0).saved().get());
    }

    /** The calls that make the run. */
    String code(Experiment last, int rounds) {
        StringBuilder code = new StringBuilder(firstCall(last));
        int done = 0;
        for (Fork fork : forks) {
            if (fork.round() > done || fork == forks.get(0)) code.append(run(fork.round() - done));
            code.append(".fork(").append(fork.code()).append(')');
            done = fork.round();
        }
        return code + (rounds > done || isEmpty() ? run(rounds - done) : "");
    }

    private static String run(int rounds) {
        return ".run(" + rounds + ")";
    }

    JsonArray json() {
        JsonArray all = new JsonArray();
        for (Fork fork : forks) {
            JsonObject json = new JsonObject();
            json.addProperty("round", fork.round());
            json.addProperty("code", fork.code());
            json.addProperty("label", fork.label());
            json.add("before", fork.saved().get());
            all.add(json);
        }
        return all;
    }

    /**
     * Reads forks. Their experiments are made only when they are needed, so a run goes on without the code that it has
     * left behind.
     *
     * @param json null: there are none
     * @param last the settings after the last fork, whose data and own parts the earlier ones share
     * @param rounds the number of rounds done
     */
    static Lineage read(JsonElement json, Setup last, int rounds, OwnCode own) {
        if (json == null) return NONE;
        List<Fork> forks = new ArrayList<>();
        for (JsonElement element : json.getAsJsonArray()) {
            JsonObject fork = element.getAsJsonObject(), before = fork.getAsJsonObject("before");
            int round = fork.get("round").getAsInt();
            int earliest = forks.isEmpty() ? 0 : forks.get(forks.size() - 1).round();
            if (round < earliest || round > rounds || Saved.call(before).isEmpty())
                throw new JsonParseException("a fork after round " + round);
            forks.add(new Fork(
                    round,
                    fork.get("code").getAsString(),
                    fork.get("label").getAsString(),
                    once(() -> Experiment.of(Saved.readBeforeFork(before, last, own))),
                    () -> before));
        }
        return new Lineage(List.copyOf(forks));
    }

    private static Supplier<Experiment> once(Supplier<Experiment> read) {
        AtomicReference<Experiment> known = new AtomicReference<>();
        return () -> known.updateAndGet(before -> before != null ? before : read.get());
    }
}
