package grapevine.lab.store;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import grapevine.checkpoint.CheckpointWriter;
import grapevine.checkpoint.parts.StoredRows;
import grapevine.core.Measurement;
import grapevine.lab.code.CodeHash.Fingerprint;
import grapevine.lab.code.UserCode;
import grapevine.lab.keys.CompactMark;
import grapevine.lab.keys.KeyInputs;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.migration.Migrations;
import grapevine.lab.setup.Setup;
import grapevine.simulation.Simulation;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
 * @param revision the earliest that has computed some of its rounds
 * @param start a hash of the state at the last fork, or change of code or data; empty if there was none
 */
public record RunIdentity(String settings, String code, String data, int revision, String start) {
    public static final String CODE = "ownCode", START = "startState", FORKS = "forks", REVISION = "revision";

    /** The name of the {@link DataIdentity} in a saved run. Without it, the checksum stands for the data. */
    static final String DATA = "dataIdentity";

    /** Stands for code or a start that nothing identifies. */
    static final String UNKNOWN = "unknown";

    /** Of the experiment as a saved run holds it. */
    static RunIdentity of(JsonObject saved) {
        boolean ownCode = saved.has(CODE);
        StringBuilder settings = new StringBuilder()
                .append(Saved.numbers(saved, ownCode))
                .append(Migrations.begunInFormat3(saved))
                .append(text(saved, RunNoise.NAME));
        if (saved.has(FORKS))
            for (JsonElement fork : saved.getAsJsonArray(FORKS))
                settings.append(fork.getAsJsonObject().get("round"))
                        .append(Saved.numbers(fork.getAsJsonObject().getAsJsonObject("before"), ownCode));
        return new RunIdentity(
                DigestUtils.sha256Hex(settings.toString()),
                text(saved, CODE),
                text(saved, saved.has(DATA) ? DATA : RunInputs.CHECKSUM),
                revision(saved),
                text(saved, START));
    }

    /**
     * The key of a run without forks.
     *
     * @param data their {@link DataIdentity}; empty for a store that holds it beside the key, and loads no data
     * @param length where the run ends, and what else its result depends on
     */
    public static StoredKey key(Setup setup, String data, String length) {
        return key(setup, data, length, null, "");
    }

    /**
     * The key of a run whose result also depends on a function.
     *
     * @param function null: none
     * @param functionName the part of {@code length} that names it
     */
    public static StoredKey key(Setup setup, String data, String length, Object function, String functionName) {
        UserCode code = new UserCode(OwnCode.parts(setup), function);
        Fingerprint fingerprint = code.fingerprint();
        if (fingerprint.hash() == null) return StoredKey.unidentified(fingerprint.obstacle(), code.pieces());
        JsonObject json = Saved.asInFiles(setup);
        String contents = data.isEmpty() && DataIdentity.inMemory(setup.learning()) ? DataIdentity.of(setup) : data;
        String withoutNames = Saved.numbers(json, false).toString();
        String settings = code.parts().isEmpty()
                ? withoutNames
                : Saved.numbers(json, true).toString();
        return StoredKey.of(new KeyInputs(
                setup,
                settings,
                withoutNames,
                code,
                fingerprint,
                contents,
                DataIdentity.checksum(data),
                length,
                functionName));
    }

    /** The hashes of the files that the code of an experiment and of a function reads, by name; either may be null. */
    public static Map<String, String> files(Setup setup, Object function) {
        return new UserCode(setup == null ? List.of() : OwnCode.parts(setup), function)
                .fingerprint()
                .files();
    }

    /** Whether an experiment has a user's code, whose first rounds are then stored with its runs. */
    public static boolean hasOwnCode(Setup setup) {
        return !userCode(setup).pieces().isEmpty();
    }

    /** Identifies all that stored settings and the checksum of the data leave out, such as the code of records and lambdas. */
    static Fingerprint code(Setup setup) {
        return userCode(setup).fingerprint();
    }

    static UserCode userCode(Setup setup) {
        return new UserCode(OwnCode.parts(setup), null);
    }

    /** The identity of a run whose code has turned out to be other than this says. */
    RunIdentity withOtherCode() {
        return new RunIdentity(settings, "other", data, revision, start);
    }

    /**
     * The identity as another run sees it, to which all revisions are alike that have its rules as they are today.
     *
     * @param rules the version of the other's rules
     * @param present the other's hash if it has the same code, and else this one's
     */
    RunIdentity under(int rules, String present) {
        return new RunIdentity(settings, present, data, Math.min(revision, rules), start);
    }

    public static int revision(JsonObject saved) {
        return saved.has(REVISION) ? saved.get(REVISION).getAsInt() : 0;
    }

    static String text(JsonObject saved, String name) {
        return saved.has(name) ? saved.get(name).getAsString() : "";
    }

    /** A hash of the arrays and measurements of a run. It has the {@link CompactMark} if an array is stored row by row. */
    static String stateHash(Simulation<?> loop) {
        boolean interrupted = Thread.interrupted(); // engines may refuse to copy arrays in an interrupted thread
        try {
            CheckpointWriter now = loop.checkpoint(JsonNull.INSTANCE);
            MessageDigest digest = DigestUtils.getSha256Digest();
            DigestUtils.updateDigest(
                    digest, now.round() + " " + now.bytes() + " " + now.state().time());
            now.arrays().values().stream().filter(A -> !A.isEmpty()).forEach(A -> StoredRows.digest(A, digest));
            for (Measurement row : now.history())
                DigestUtils.updateDigest(digest, SettingsJson.GSON.toJson(new TreeMap<>(row.values())));
            String hash = HexFormat.of().formatHex(digest.digest());
            return StoredRows.names(now.arrays()).isEmpty() ? hash : CompactMark.on(hash);
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    boolean isKnown() {
        return !code.equals(UNKNOWN) && !start.equals(UNKNOWN);
    }

    boolean matches(RunIdentity other) {
        return isKnown()
                && DataIdentity.matches(data, other.data)
                && other.equals(new RunIdentity(settings, code, other.data, revision, start));
    }

    /** What this saved run is to another with its settings, in words that follow "200 rounds". */
    String relation(RunIdentity now) {
        if (!DataIdentity.matches(data, now.data)) return "on other data";
        if (revision != now.revision) return "from before a correction of Grapevine";
        if (code.equals(UNKNOWN) || now.code.equals(UNKNOWN)) return "with code that cannot be compared";
        if (!code.equals(now.code)) return "with other code, or other values of the variables or files that it reads";
        return matches(now) ? "of this run, which this call cannot use" : "of a run that began differently";
    }
}
