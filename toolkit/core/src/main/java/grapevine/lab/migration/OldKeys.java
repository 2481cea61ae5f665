package grapevine.lab.migration;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.checkpoint.parts.StoredNeighbors;
import grapevine.graph.Topology;
import grapevine.lab.code.CellBytecode;
import grapevine.lab.code.CodeHash;
import grapevine.lab.code.UserCode;
import grapevine.lab.keys.CompactMark;
import grapevine.lab.keys.KeyInputs;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.setup.Setup;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the runs that earlier releases stored under other names than today's. A store asks it when it lacks a key.
 *
 * <ul>
 *   <li>0.8.0 identified a lambda by its whole statement.
 *   <li>Up to 0.7.0, the settings in a key listed the neighbours of a server's clients.
 *   <li>0.7.0 identified a user's code by what the compiler had made of it.
 *   <li>Up to 0.6.0, a key {@linkplain OldRunName covered less}, and an answer was named after the bytes of its job.
 *   <li>Up to 0.4.0, paths had backslashes on Windows.
 * </ul>
 */
public final class OldKeys {
    private final Set<String> all, names; // the latter lack the mark
    private final UnaryOperator<String> calls;
    private Set<Integer> servers; // the sizes of the graphs with a server that the calls name; null: not yet read

    /**
     * The name under which a store has a run.
     *
     * @param exact whether it covers all that today's name does, with every version of Java
     * @param coversLess whether it may stand for another run too, which only the run's numbers can show
     */
    public record Found(String name, boolean exact, boolean coversLess) {}

    /** A job as it is sent, and the part of it that holds its values. */
    public record PackedJob(byte[] bytes, byte[] parcel) {}

    /**
     * Searches a store.
     *
     * @param stored the names of its runs
     * @param calls gives a text with the call of the run that has a name; null if the store does not have the calls
     */
    public OldKeys(Set<String> stored, UnaryOperator<String> calls) {
        all = Set.copyOf(stored);
        // The name of a trial is a text, with any character in the place of the mark.
        names = stored.stream()
                .filter(name -> name.contains(" ") || !CompactMark.isOn(name))
                .collect(Collectors.toSet());
        this.calls = calls;
    }

    /** The name under which an earlier release stored the run of a key. */
    public Optional<Found> find(StoredKey key) {
        if (key.name() == null || all.isEmpty()) return Optional.empty();
        KeyInputs inputs = key.inputs();
        Optional<String> ofStatements =
                statementHash(inputs.code()).map(key::nameWith).filter(all::contains);
        if (ofStatements.isPresent() || !mayHold(inputs.setup()))
            return ofStatements.map(name -> new Found(name, true, false));
        return stored(key, Optional.of(withLists(inputs)))
                .map(name -> new Found(name, true, false))
                .or(() -> stored(key, compiledHash(inputs.code()).map(hash -> withLists(inputs, hash)))
                        .map(name -> new Found(name, false, false)))
                .or(() -> stored(key, OldRunName.of(inputs, false))
                        .or(() -> stored(key, OldRunName.of(inputs, true)))
                        .map(name -> new Found(name, false, coveredLess(key))));
    }

    /**
     * The name that an earlier release gave the answer of a job.
     *
     * @param pack packs the job without a mark, and lets a function change the stored parts of each record and path
     */
    public Optional<Found> findAnswer(
            StoredKey key, Function<BiConsumer<Object, Map<String, Object>>, PackedJob> pack) {
        if (names.isEmpty()) return find(key);
        return find(key).or(() -> Stream.of(false, true)
                .map(windows -> pack.apply((value, parts) -> asSentEarlier(value, parts, windows)))
                .flatMap(job -> Stream.of(job.bytes(), job.parcel()))
                .map(bytes -> UUID.nameUUIDFromBytes(bytes).toString())
                .filter(names::contains)
                .findFirst()
                .map(name -> new Found(name, false, coveredLess(key))));
    }

    private void asSentEarlier(Object value, Map<String, Object> parts, boolean windows) {
        if (windows && value instanceof Path) parts.replaceAll((name, text) -> ((String) text).replace('/', '\\'));
        if (value instanceof Topology graph
                && graph.participants() > 0
                && graph.clients() <= NeighborListHash.MOST_LISTED
                && servers().contains(graph.clients()))
            parts.put(StoredNeighbors.NAME, StoredNeighbors.plainLists(graph.neighbors()));
    }

    /** The lists of n clients take time up to the square of n, so they are hashed only if the store may have them. */
    private boolean mayHold(Setup setup) {
        if (names.isEmpty()) return false;
        if (setup == null || calls == null) return true;
        return NeighborListHash.clientsIn(setup.topology().name())
                .allMatch(n -> servers().contains(n));
    }

    private Set<Integer> servers() {
        if (servers == null)
            servers = names.stream()
                    .map(calls)
                    .flatMap(NeighborListHash::clientsIn)
                    .collect(Collectors.toSet());
        return servers;
    }

    private Optional<String> stored(StoredKey key, Optional<String> name) {
        return name.map(key.form()).filter(names::contains);
    }

    private static String withLists(KeyInputs inputs) {
        return withLists(inputs, inputs.fingerprint().hash());
    }

    private static String withLists(KeyInputs inputs, String codeHash) {
        return inputs.setup() == null ? inputs.text(codeHash) : NeighborListHash.of(inputs.text(codeHash));
    }

    /** Whether today's key covers more than that of the releases up to 0.6.0. */
    private static boolean coveredLess(StoredKey key) {
        return key.name() != null && !OldRunName.of(key.inputs(), false).equals(Optional.of(withLists(key.inputs())));
    }

    /** The hash that release 0.8.0 gave a user's code; empty if there is no code, or no hash. */
    private static Optional<String> statementHash(UserCode code) {
        return Optional.ofNullable(code.fingerprint(CodeHash.Basis.STATEMENTS).hash())
                .filter(hash -> !hash.isEmpty());
    }

    /** Whether an earlier release has stored this hash for the code as it is now, in a run that this revision began. */
    public static boolean isHashOf(UserCode code, String hash, int revision) {
        return revision < Migrations.FUNCTIONS_ALONE
                && statementHash(code)
                        .filter(hash::equals)
                        .or(() -> compiledHash(code).filter(hash::equals))
                        .isPresent();
    }

    /** The hash that release 0.7.0 gave a user's code; empty if there is no code, or no hash. */
    private static Optional<String> compiledHash(UserCode code) {
        return Optional.ofNullable(code.fingerprint(CodeHash.Basis.BYTECODE).hash())
                .filter(hash -> !hash.isEmpty());
    }

    /** The hash that releases up to 0.6.0 gave a record of a cell. It leaves out the constants that cannot be read. */
    public static Optional<String> hashOf(Class<?> type) {
        return OldCodeHash.of(type, false);
    }

    /** Whether an earlier release has stored this hash for a record of a cell, on any system. */
    public static boolean isHashOf(Class<?> type, String hash) {
        if (!CellBytecode.isFromCell(type)) return false;
        return hash.equals(CodeHash.ofValues(List.of(type), false, CodeHash.Basis.BYTECODE)
                        .hash())
                || Stream.of(false, true)
                        .anyMatch(windows -> OldCodeHash.of(type, windows).equals(Optional.of(hash)));
    }

    /** The JSON of a setup as the releases up to 0.4.0 wrote it on Windows. */
    public static JsonObject withBackslashes(JsonObject json, Setup setup) {
        return JsonParser.parseString(OldRunName.withBackslashes(json.toString(), setup))
                .getAsJsonObject();
    }
}
