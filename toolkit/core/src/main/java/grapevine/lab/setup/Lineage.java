package grapevine.lab.setup;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import grapevine.base.Change;
import grapevine.base.files.FileLabels;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.core.ScheduledAttack;
import grapevine.core.Subject;
import grapevine.simulation.Mixing;
import grapevine.simulation.NetworkSettings;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The forks that led to a run, the oldest first. Saved runs and pictures hold them as JSON.
 *
 * @param noise names the secret noise of the rounds after them; null: all follows from the seed
 * @param corrections where the run went on under corrected rules; only saved runs hold them
 */
@Persistent(value = "saved runs and pictures", name = "grapevine.Lineage")
public record Lineage(List<Fork> forks, @Added String noise, @Added("[]") List<Subject.Change> corrections) {
    public static final Lineage NONE = new Lineage(List.of(), null, List.of());

    /** What the label of a fork begins with if the run has gone on with data or code that had changed. */
    public static final String OTHER_DATA = "other data", OTHER_CODE = "other code";

    /**
     * A change of the experiment.
     *
     * @param round the number of rounds done before it
     * @param code the argument of {@code fork}
     * @param label the change in charts; empty if only measurements changed
     * @param before the settings until then; throws if they were saved with code that is not there
     * @param saved the same for files
     * @param noise names the secret noise until then; null: there was none
     */
    public record Fork(
            int round,
            String code,
            String label,
            Supplier<Setup> before,
            Supplier<JsonObject> saved,
            @Added String noise) {}

    public Lineage withNoise(String name) {
        return new Lineage(forks, name, corrections);
    }

    public Lineage withCorrections(List<Subject.Change> all) {
        return new Lineage(forks, noise, all);
    }

    /** The lineage of the rounds after so many of these forks. */
    public Lineage after(int count) {
        return count == forks.size()
                ? this
                : new Lineage(forks.subList(0, count), forks.get(count).noise(), corrections);
    }

    public boolean isEmpty() {
        return forks.isEmpty();
    }

    /** Whether earlier rounds had data or code that are gone, so that the run cannot be repeated. */
    public boolean hasOtherInputs() {
        return forks.stream()
                .map(Fork::label)
                .anyMatch(label -> label.startsWith(OTHER_DATA) || label.startsWith(OTHER_CODE));
    }

    /** The number of rounds done at the last fork, or 0. */
    public int lastRound() {
        return isEmpty() ? 0 : forks.get(forks.size() - 1).round();
    }

    /** These forks and one more. */
    public Lineage then(Fork fork) {
        return new Lineage(Stream.concat(forks.stream(), Stream.of(fork)).toList(), null, corrections);
    }

    /** The settings with the data as the run has prepared them before its first fork. */
    public Setup prepared(Setup setup) {
        boolean concerned = setup.learning() instanceof FromData from
                && from.isProtected()
                && !from.rules().privacy().fixed();
        return concerned ? readable().findFirst().map(setup::preparedLike).orElse(setup) : setup;
    }

    /**
     * A simulation with the settings after these forks, before its first round, or before it goes on from a file or from
     * another one.
     *
     * @param initialModel null: the task's own start
     * @param rounds whether it is about to do rounds, for which it then needs the memory
     */
    public Simulation<?> start(Setup setup, float[] initialModel, boolean rounds) {
        Plan plan = noise == null ? prepared(setup).plan() : prepared(setup).plan(setup.streams(noise));
        ExperimentMetrics.keepAttackSuccess(
                plan.task(), ExperimentMetrics.poisonings(setup, readable()).reduce((earlier, later) -> later));
        if (!changes().isEmpty())
            plan = Change.of(plan, Plan::subject)
                    .to(Change.of(plan.subject(), Subject::changes).to(changes()));
        Simulation<?> loop = rounds ? Simulation.forRounds(plan, initialModel) : Simulation.of(plan, initialModel);
        loop.forked(this::network, 0);
        loop.forkHistory().honestIn(this::honestIn);
        Mixing mixing = plan.mixing();
        loop.checkUsage(usage -> setup.checkMessages(mixing, usage));
        return loop;
    }

    /** The network of a round before the last fork; null for later rounds. */
    public NetworkSettings network(int round) {
        for (Fork fork : forks)
            if (round < fork.round()) return fork.before().get().network();
        return null;
    }

    /** Whether a round lies before the last fork, and is known to have had no attack. */
    private boolean honestIn(int round) {
        return forks.stream()
                .filter(fork -> round < fork.round())
                .limit(1)
                .flatMap(Lineage::readable)
                .anyMatch(then -> then.attackers() == null
                        || !ScheduledAttack.of(then.attack().attack()).activeIn(round));
    }

    /** The settings before the forks, except those whose code is not there. */
    public Stream<Setup> readable() {
        return forks.stream().flatMap(Lineage::readable);
    }

    private static Stream<Setup> readable(Fork fork) {
        try {
            return Stream.of(fork.before().get());
        } catch (IllegalArgumentException missingCode) { // whoever needs this one gets the error
            return Stream.empty();
        }
    }

    /** The changes that charts mark. */
    public List<Subject.Change> changes() {
        Stream<Subject.Change> chosen = forks.stream()
                .filter(fork -> !fork.label().isEmpty())
                .map(fork -> new Subject.Change(fork.round(), fork.label()));
        return Stream.concat(corrections.stream(), chosen)
                .sorted(Comparator.comparingInt(Subject.Change::round))
                .toList();
    }

    /** The call that makes the experiment with which the run began. */
    public String firstCall(Object last) {
        return isEmpty() ? last.toString() : call(forks.get(0).saved().get());
    }

    private static String call(JsonObject saved) {
        return saved.get("call").getAsString();
    }

    /** The calls that make the run, whose experiment is now the last. */
    public String code(Object last, int rounds) {
        return firstCall(last) + calls(rounds, "");
    }

    /** The calls after that of the first experiment, with this text before each fork. */
    public String calls(int rounds, String beforeFork) {
        StringBuilder code = new StringBuilder();
        int done = isEmpty() ? rounds : forks.get(0).round();
        code.append(run(done));
        for (Fork fork : forks) {
            if (fork.round() > done) code.append(run(fork.round() - done));
            code.append(beforeFork)
                    .append(".fork(")
                    .append(FileLabels.printed(fork.code()))
                    .append(')');
            done = fork.round();
        }
        return code + (rounds > done ? run(rounds - done) : "");
    }

    private static String run(int rounds) {
        return ".run(" + rounds + ")";
    }

    public JsonArray json() {
        JsonArray all = new JsonArray();
        for (Fork fork : forks) {
            JsonObject json = new JsonObject();
            json.addProperty("round", fork.round());
            json.addProperty("code", fork.code());
            json.addProperty("label", fork.label());
            json.add("before", fork.saved().get());
            if (fork.noise() != null) json.addProperty("noise", fork.noise());
            all.add(json);
        }
        return all;
    }

    /**
     * Reads forks. Their settings are made only when they are needed, so a run goes on without the code that it has
     * left behind.
     *
     * @param json null: there are none
     * @param rounds the number of rounds done
     * @param reader of the settings before a fork
     */
    public static Lineage read(JsonElement json, int rounds, Function<JsonObject, Setup> reader) {
        if (json == null) return NONE;
        List<Fork> forks = new ArrayList<>();
        for (JsonElement element : json.getAsJsonArray()) {
            JsonObject fork = element.getAsJsonObject(), before = fork.getAsJsonObject("before");
            int round = fork.get("round").getAsInt();
            int earliest = forks.isEmpty() ? 0 : forks.get(forks.size() - 1).round();
            if (round < earliest || round > rounds || call(before).isEmpty())
                throw new JsonParseException("a fork after round " + round);
            forks.add(new Fork(
                    round,
                    fork.get("code").getAsString(),
                    fork.get("label").getAsString(),
                    once(() -> reader.apply(before)),
                    () -> before,
                    fork.has("noise") ? fork.get("noise").getAsString() : null));
        }
        return new Lineage(List.copyOf(forks), null, List.of());
    }

    private static Supplier<Setup> once(Supplier<Setup> read) {
        AtomicReference<Setup> known = new AtomicReference<>();
        return () -> known.updateAndGet(before -> before != null ? before : read.get());
    }
}
