package grapevine.internal.saving;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import grapevine.checkpoint.CheckpointWriter;
import grapevine.checkpoint.internal.StoredRows;
import grapevine.core.Measurement;
import grapevine.data.Source;
import grapevine.internal.code.CodeHash;
import grapevine.internal.code.CodeHash.Fingerprint;
import grapevine.internal.code.CodePieces;
import grapevine.internal.code.EarlierCodeHash;
import grapevine.internal.settings.Setup;
import grapevine.simulation.Simulation;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * All that the numbers of a run depend on. Two runs with the same identity have the same state after the same round. A
 * checkpoint holds its identity, and the other stores find a run by the {@link #key} of it.
 *
 * <p>Only these settings do not count, since they cannot change a number: {@code checkpointEvery}, whether a default
 * was typed out, and the names in a graph or a matrix that nothing reads.
 *
 * @param settings a hash of {@linkplain Saved#numbers the experiment} and its forks
 * @param code see {@link #code(Setup)}
 * @param data see {@link DataIdentity}
 * @param start a hash of the state at the last fork, or change of code or data; empty if there was none
 * @param earlierRule whether a release up to 0.6.0 wrote it, whose rule for code and data covered less
 */
public record RunIdentity(String settings, String code, String data, int revision, String start, boolean earlierRule) {
    public static final String CODE = "ownCode", START = "startState", FORKS = "forks", REVISION = "revision";

    /** The name of the {@link DataIdentity} in a saved run. Releases up to 0.6.0 did not write it. */
    static final String DATA = "dataIdentity";

    /** Stands for code or a start that nothing identifies. */
    static final String UNKNOWN = "unknown";

    /** Of the experiment as a saved run holds it. */
    static RunIdentity of(JsonObject saved) {
        boolean ownCode = saved.has(CODE);
        StringBuilder settings =
                new StringBuilder().append(Saved.numbers(saved, ownCode)).append(Format3Defaults.applyTo(saved));
        if (saved.has(FORKS))
            for (JsonElement fork : saved.getAsJsonArray(FORKS))
                settings.append(fork.getAsJsonObject().get("round"))
                        .append(Saved.numbers(fork.getAsJsonObject().getAsJsonObject("before"), ownCode));
        return new RunIdentity(
                DigestUtils.sha256Hex(settings.toString()),
                text(saved, CODE),
                text(saved, saved.has(DATA) ? DATA : EarlierReaders.CHECKSUM),
                revision(saved),
                text(saved, START),
                !saved.has(DATA));
    }

    /**
     * The key of a run without forks.
     *
     * @param data their {@link DataIdentity}; empty for a store that holds it beside the key, and loads no data
     * @param length where the run ends, and what else its result depends on
     */
    public static StoredKey key(Setup setup, String data, String length) {
        return key(setup, data, length, null, code -> length);
    }

    /**
     * The key of a run whose result also depends on a function, which {@code length} names.
     *
     * @param function null: none
     * @param earlierLength as releases up to 0.6.0 wrote it, given their hash of the function
     */
    public static StoredKey key(
            Setup setup, String data, String length, Object function, UnaryOperator<String> earlierLength) {
        List<Object> parts = OwnCode.parts(setup, CodeHash::isToolkit);
        Supplier<Fingerprint> all = () -> code(parts).and(codeOfFunction(function));
        Fingerprint code = all.get();
        Set<String> pieces = pieces(Arrays.asList(parts, function));
        if (code.hash() == null) return StoredKey.unidentified(code.obstacle(), pieces);
        JsonObject json = Saved.asInFiles(setup);
        String contents =
                data.isEmpty() && DataIdentity.inMemory(setup.learning()) ? DataIdentity.of(setup.learning()) : data;
        String settings = Saved.numbers(json, !parts.isEmpty()).toString();
        UnaryOperator<String> name = hash -> ListedNeighbors.hash(settings + hash + contents + length);
        Supplier<StoredKey> listed = () -> new StoredKey(
                name.apply(code.hash()),
                null,
                pieces,
                () -> compiled(all).map(name).orElse(null),
                () -> earlierCodeOfFunction(function)
                        .map(hash -> Saved.name(setup, DataIdentity.checksum(data) + earlierLength.apply(hash)))
                        .orElse(null),
                code.missedEarlier() || Saved.hasOwnModel(json));
        return ListedNeighbors.areCountedIn(settings)
                ? StoredKey.counted(StoredKey.hash(settings + code.hash() + contents + length), pieces, listed)
                : listed.get();
    }

    /** The key of a computation that is no experiment, and that its user has described by a text. */
    public static StoredKey keyOfFunction(String text, Object function) {
        Fingerprint code = codeOfFunction(function);
        if (code.hash() == null) return StoredKey.unidentified(code.obstacle(), pieces(function));
        return new StoredKey(
                text + code.hash(),
                null,
                pieces(function),
                () -> compiled(() -> codeOfFunction(function))
                        .map(hash -> text + hash)
                        .orElse(null),
                () -> earlierCodeOfFunction(function).map(hash -> text + hash).orElse(null),
                code.missedEarlier());
    }

    /** The hash that release 0.7.0 gave to some code; empty if there is no code, or no hash. */
    private static Optional<String> compiled(Supplier<Fingerprint> code) {
        return Optional.ofNullable(CodeHash.asCompiled(code).hash()).filter(hash -> !hash.isEmpty());
    }

    /** Whether a stored hash is that of the code of a setup, today or in release 0.7.0. */
    static boolean isCodeOf(Setup setup, String hash) {
        return hash.equals(code(setup).hash()) || compiled(() -> code(setup)).equals(Optional.of(hash));
    }

    private static Fingerprint codeOfFunction(Object function) {
        return CodeHash.isFromCell(function) ? CodeHash.ofNamedFunction(function) : Fingerprint.NONE;
    }

    private static Optional<String> earlierCodeOfFunction(Object function) {
        return CodeHash.isFromCell(function) ? EarlierCodeHash.ofFunction(function) : Optional.of("");
    }

    private static Set<String> pieces(Object value) {
        return CodePieces.in(value).collect(Collectors.toSet());
    }

    /** The hashes of the files that the code of an experiment and of a function reads, by name; either may be null. */
    public static Map<String, String> files(Setup setup, Object function) {
        return (setup == null ? Fingerprint.NONE : code(setup))
                .and(codeOfFunction(function))
                .files();
    }

    /** Whether an experiment has a user's code, whose first rounds are then stored with its runs. */
    public static boolean hasOwnCode(Setup setup) {
        return !pieces(OwnCode.parts(setup, CodeHash::isToolkit)).isEmpty();
    }

    /** Identifies all that stored settings and the checksum of the data leave out, such as the code of records and lambdas. */
    static Fingerprint code(Setup setup) {
        return code(OwnCode.parts(setup, CodeHash::isToolkit));
    }

    /** The files of a source are data, which their checksum covers, and which a reader of published runs need not have. */
    private static Fingerprint code(List<Object> parts) {
        Map<Boolean, List<Object>> sources =
                parts.stream().collect(Collectors.partitioningBy(Source.class::isInstance));
        return CodeHash.ofValues(sources.get(false), true).and(CodeHash.ofValues(sources.get(true), false));
    }

    /** What the checkpoints of releases up to 0.6.0 hold as the code. */
    private static String earlierCode(Setup setup) {
        List<Object> parts = OwnCode.parts(setup, type -> type.getName().startsWith("grapevine."));
        return parts.isEmpty() ? "" : EarlierCodeHash.ofParts(parts).orElse(UNKNOWN);
    }

    /** The identity in today's terms, if an earlier release wrote it for the code of this setup and for these data. */
    RunIdentity upgraded(Setup setup, String dataNow) {
        if (!earlierRule)
            return isCodeOf(setup, code)
                    ? new RunIdentity(settings, code(setup).hash(), data, revision, start, false)
                    : this;
        if (code.equals(UNKNOWN) || !DataIdentity.matches(data, dataNow)) return this;
        Fingerprint now = code(setup);
        boolean same = now.hash() != null && !now.missedEarlier() && code.equals(earlierCode(setup));
        return same ? new RunIdentity(settings, now.hash(), dataNow, revision, start, true) : this;
    }

    /** The identity of a run whose code has turned out to be other than this says. */
    RunIdentity withOtherCode() {
        return new RunIdentity(
                settings, code.isEmpty() ? code : "other", code.isEmpty() ? "other" : data, revision, start, false);
    }

    public static int revision(JsonObject saved) {
        return saved.has(REVISION) ? saved.get(REVISION).getAsInt() : 0;
    }

    static String text(JsonObject saved, String name) {
        return saved.has(name) ? saved.get(name).getAsString() : "";
    }

    /**
     * A hash of the arrays and measurements of a run. It is {@linkplain ListedNeighbors#marked marked} if an array is
     * stored row by row.
     *
     * @param everyRow as in releases up to 0.7.0, which hashed a row for each absent client too, and marked nothing
     */
    static String stateHash(Simulation<?> loop, boolean everyRow) {
        boolean interrupted = Thread.interrupted(); // engines may refuse to copy arrays in an interrupted thread
        try {
            CheckpointWriter now = loop.checkpoint(JsonNull.INSTANCE);
            MessageDigest digest = DigestUtils.getSha256Digest();
            DigestUtils.updateDigest(
                    digest, now.round() + " " + now.bytes() + " " + now.state().time());
            now.arrays().values().stream()
                    .filter(A -> !A.isEmpty())
                    .forEach(A -> StoredRows.digest(A, digest, everyRow));
            for (Measurement row : now.history())
                DigestUtils.updateDigest(digest, SettingsJson.GSON.toJson(new TreeMap<>(row.values())));
            String hash = HexFormat.of().formatHex(digest.digest());
            return everyRow || StoredRows.names(now.arrays()).isEmpty() ? hash : ListedNeighbors.marked(hash);
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    boolean isKnown() {
        return !code.equals(UNKNOWN) && !start.equals(UNKNOWN);
    }

    boolean matches(RunIdentity other) {
        return isKnown() && withoutRule().equals(other.withoutRule());
    }

    RunIdentity withoutRule() {
        return earlierRule ? new RunIdentity(settings, code, data, revision, start, false) : this;
    }

    /**
     * What this saved run is to another, in words that follow "200 rounds"; empty if they match.
     *
     * @param obstacle why the other's code cannot be identified; null if it can
     */
    Optional<String> difference(RunIdentity now, String obstacle) {
        if (revision != now.revision) return Optional.of("of another version of Grapevine");
        if (!DataIdentity.matches(data, now.data)) return Optional.of("on other data");
        if (!settings.equals(now.settings)) return Optional.of("of another experiment");
        if (code.equals(UNKNOWN) || now.code.equals(UNKNOWN) || code.isEmpty() != now.code.isEmpty())
            return Optional.of("with code that cannot be compared" + (obstacle == null ? "" : ", since " + obstacle)
                    + ". Only experiment.resume with the kept file goes on from it");
        if (!code.equals(now.code))
            return Optional.of(
                    earlierRule
                            ? "with other code, or with state that the Grapevine which saved it did not record"
                            : "with other code, or other values of the variables or files that it reads");
        return matches(now) ? Optional.empty() : Optional.of("of a run that began differently");
    }
}
