package grapevine.lab.migration;

import static grapevine.lab.migration.RuleConcerns.within;

import com.google.gson.JsonPrimitive;
import grapevine.base.files.StoredPaths;
import grapevine.lab.code.CodeHash;
import grapevine.lab.code.Text;
import grapevine.lab.keys.KeyInputs;
import grapevine.lab.setup.Setup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The name under which releases up to 0.6.0 stored a run. It had a hash in each record of a user, and only the checksum
 * of the data. For shipped parts and classes as targets, it is the name that 0.7.0 gave.
 *
 * <p>These releases left out a user's model, the objects in variables, and files. They could not tell such runs apart,
 * so these get no name here, or one that was never stored.
 */
final class OldRunName {
    private OldRunName() {}

    /**
     * Empty if the run was not stored.
     *
     * @param windows whether paths have backslashes
     */
    static Optional<String> of(KeyInputs inputs, boolean windows) {
        if (inputs.fingerprint().coversState()) return Optional.empty();
        Object function = inputs.code().function();
        Optional<String> ofFunction =
                CodeHash.isFromCell(function) ? OldCodeHash.ofFunction(function, windows) : Optional.of("");
        if (inputs.setup() == null) return ofFunction.map(inputs::text);
        return ofFunction.flatMap(hash -> settings(inputs, windows)
                .map(settings -> NeighborListHash.of(settings + inputs.checksum() + length(inputs, hash))));
    }

    private static Optional<String> settings(KeyInputs inputs, boolean windows) {
        String json = inputs.settingsWithoutNames();
        if (json.contains("{\"unnamed\":")) return Optional.empty(); // a lambda, or data in memory
        for (Class<?> type : typesFromCells(inputs.setup())) {
            Optional<String> hash = OldCodeHash.of(type, windows);
            if (hash.isEmpty()) return hash;
            String record = "{\"record\":\"" + Text.name(type) + "\",\"typed\":true";
            json = json.replace(record, record + ",\"code hash\":\"" + hash.get() + "\"");
        }
        return Optional.of(windows ? withBackslashes(json, inputs.setup()) : json);
    }

    /** The hash of a function stood in the place of its name. */
    private static String length(KeyInputs inputs, String hash) {
        return inputs.length().replaceFirst(Pattern.quote(inputs.functionName()) + "(?=( as drawn)?$)", hash);
    }

    private static List<Class<?>> typesFromCells(Setup setup) {
        return Stream.concat(within(setup), within(setup.rule()))
                .filter(value -> value instanceof Record && CodeHash.isFromCell(value))
                .<Class<?>>map(Object::getClass)
                .distinct()
                .toList();
    }

    /** JSON with backslashes in the paths that a setup names. */
    static String withBackslashes(String json, Setup setup) {
        for (Object value : within(setup).filter(Path.class::isInstance).toList()) {
            String path = StoredPaths.text((Path) value);
            json = json.replace(quoted(path), quoted(path.replace('/', '\\')));
        }
        return json;
    }

    private static String quoted(String text) {
        return new JsonPrimitive(text).toString();
    }
}
