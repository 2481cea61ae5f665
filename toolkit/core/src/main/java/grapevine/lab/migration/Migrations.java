package grapevine.lab.migration;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import grapevine.algorithms.FederatedActiveLearning;
import grapevine.algorithms.SpesAdamW;
import grapevine.base.Change;
import grapevine.checkpoint.Checkpoint;
import grapevine.data.tables.Metadata;
import grapevine.lab.formats.Corrections;
import grapevine.lab.setup.Setup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Upgrades the stored settings of any release to today's, and says which of their rules have been corrected since. */
public final class Migrations {
    /** The second names of schedules and times up to 0.8.0, which a file has if the value was a part of another. */
    private static final Map<String, String> REPLACED = Map.of(
            "grapevine.core.Schedule$Constant", "grapevine.schedules.ConstantRate",
            "grapevine.core.Schedule$Cosine", "grapevine.schedules.CosineDecay",
            "grapevine.core.Schedule$Inverse", "grapevine.schedules.InverseDecay",
            "grapevine.core.Schedule$Steps", "grapevine.schedules.StepDecay",
            "grapevine.core.Schedule$Warmup", "grapevine.schedules.Warmup",
            "grapevine.channel.DeprecatedTimes$Constant", "grapevine.channel.ConstantTime",
            "grapevine.channel.DeprecatedTimes$Exponential", "grapevine.channel.ExponentialTime",
            "grapevine.channel.DeprecatedTimes$LogNormal", "grapevine.channel.LogNormalTime",
            "grapevine.channel.DeprecatedTimes$Stragglers", "grapevine.channel.Stragglers");

    static final int SOURCE_HASHES = 6, FUNCTIONS_ALONE = 7; // the first revisions with them

    private Migrations() {}

    /** Reads a saved run of any release, with today's form of its settings. */
    public static Checkpoint read(Path file) throws IOException {
        return upgraded(Checkpoint.read(file));
    }

    /** A saved run of any release, with today's form of its settings. */
    public static Checkpoint upgraded(Checkpoint run) {
        Path file = run.file();
        if (!(run.experiment() instanceof JsonObject stored)) throw Checkpoint.damaged(file, null);
        try {
            JsonObject experiment = Format3.isFormat3(stored) ? Format3.migrate(stored, file) : stored;
            NeighborLists.upgrade(experiment);
            OldSwitches.removeFromRun(experiment, run.numbers());
            return Change.of(run, Checkpoint::experiment).to(experiment);
        } catch (JsonParseException | IllegalStateException | UnsupportedOperationException | NumberFormatException e) {
            throw Checkpoint.damaged(file, e);
        }
    }

    /** Upgrades all settings in the metadata of a picture, or in a plan of real peers. */
    public static void upgrade(JsonObject file) {
        OldSwitches.remove(file);
    }

    /**
     * Upgrades the components of a record in a job.
     *
     * @return what stands for the record, if there is no such record any more
     */
    public static Optional<Object> upgrade(Class<?> type, Map<String, Object> components) {
        if (type == FederatedActiveLearning.State.class) components.remove("previous");
        if (type == Metadata.class) components.remove("findings"); // jobs never held any
        return OldSwitches.remove(type, components);
    }

    /** Today's stored name of a record. */
    public static String presentName(String stored) {
        return REPLACED.getOrDefault(stored, stored);
    }

    /** Settings from an upgraded file, in a form that today's checks accept. It may load the data. */
    public static Setup accepted(JsonObject file, Setup stored) {
        boolean refused = CorrectedRule.JOIN_BY_POSITION.heldIn(file) && !PositionalJoin.isJoinedByName(stored);
        return refused ? PositionalJoin.of(stored) : stored;
    }

    /** What a line of code meant when this run began. */
    public static Setup asTypedFor(JsonObject run, Setup typed) {
        return DirichletMixtures.asTyped(begunInFormat3(run) ? Format3.asTyped(typed, run) : typed, run);
    }

    /** Whether a run began in format 3, even if it was saved again. */
    public static boolean begunInFormat3(JsonObject run) {
        return Format3.isMigrated(run) || run.has(Format3.BEGUN);
    }

    /** What the later files of a run have to hold, so that it opens in the same way again. */
    public static JsonObject marks(JsonObject run) {
        JsonObject marks = new JsonObject();
        if (begunInFormat3(run)) marks.addProperty(Format3.BEGUN, true);
        return marks;
    }

    /** Whether some settings of a saved run mean the same as typed ones. */
    public static boolean matches(JsonObject run, JsonObject saved, JsonObject typed) {
        return new SettingsMatcher(run).matchesAll(saved, typed);
    }

    /** The corrected rules under which these experiments of an upgraded file were computed, in words; empty if none. */
    public static Optional<String> correctedRules(JsonObject file, List<Setup> experiments) {
        return effects(rule -> rule.heldIn(file) && experiments.stream().anyMatch(rule.concerns));
    }

    /**
     * The corrected rules that a result of this revision has followed, in words; empty if the result still holds.
     *
     * @param setup null for a computation that is no experiment, and so may use any rule
     */
    public static Optional<String> correctedSince(int revision, Setup setup) {
        if (setup == null)
            return Optional.of("some rules were not yet corrected").filter(any -> revision < Corrections.REVISION);
        return effects(rule -> rule.correctedIn > revision && rule.concerns.test(setup));
    }

    private static Optional<String> effects(Predicate<CorrectedRule> chosen) {
        return Arrays.stream(CorrectedRule.values())
                .filter(chosen)
                .map(rule -> rule.effect)
                .reduce((one, other) -> one + "; " + other);
    }

    /** The version of the rules that these experiments use: the first revision that had all of them as they are today. */
    public static int rulesVersion(List<Setup> experiments) {
        return Arrays.stream(CorrectedRule.values())
                .filter(rule -> experiments.stream().anyMatch(rule.concerns))
                .mapToInt(rule -> rule.correctedIn)
                .max()
                .orElse(0);
    }

    /** Whether the hashes that a file has of a user's code depend on the version of Java. */
    public static boolean hashesBytecode(JsonObject file) {
        return writer(file) < SOURCE_HASHES;
    }

    /** Whether the hash that a saved run has of a lambda also covers the rest of the statement around it. */
    public static boolean hashesWholeStatements(JsonObject run) {
        return writer(run) < FUNCTIONS_ALONE;
    }

    /** Whether a corrected rule makes today's measurements of the same models differ from those of an upgraded run. */
    public static boolean measuredOtherwise(JsonObject run, Setup setup) {
        return Stream.of(
                        CorrectedRule.TRAINING_LOSS_WITHOUT_PREDICT,
                        CorrectedRule.EVERY_CLASS_IN_SAMPLE,
                        CorrectedRule.METRICS_BY_LENGTH,
                        CorrectedRule.POOLED_STATISTICS,
                        CorrectedRule.MEAN_EPSILON,
                        CorrectedRule.UNSHARED_REFERENCES)
                .anyMatch(rule -> rule.heldIn(run) && rule.concerns.test(setup));
    }

    /** Whether a corrected rule may have given the optimizer of an upgraded run buffers of another size. */
    public static boolean bufferedOtherwise(JsonObject run, Setup setup) {
        return CorrectedRule.MUON_FILTERS.heldIn(run) && CorrectedRule.MUON_FILTERS.concerns.test(setup);
    }

    /** The arrays of an upgraded run's state that start anew if a corrected rule has given one of them another shape. */
    public static Set<String> shapedOtherwise(JsonObject run, Setup setup) {
        CorrectedRule rule = CorrectedRule.EXPERTS_AT_THE_END;
        return setup.algorithm() instanceof SpesAdamW && rule.heldIn(run) && rule.concerns.test(setup)
                ? Set.of("moments", "steps")
                : Set.of();
    }

    /** The revision that wrote a file's settings. That of its first rounds may be an earlier one. */
    static int writer(JsonObject file) {
        return file.has(Corrections.WRITER) ? file.get(Corrections.WRITER).getAsInt() : revision(file);
    }

    /** The earliest revision that computed some of a file's results. */
    static int revision(JsonObject file) {
        JsonElement revision = file.get("revision");
        return revision == null ? 0 : revision.getAsInt();
    }
}
