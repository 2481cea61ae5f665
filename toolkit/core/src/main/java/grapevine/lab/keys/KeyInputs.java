package grapevine.lab.keys;

import grapevine.lab.code.CodeHash.Fingerprint;
import grapevine.lab.code.UserCode;
import grapevine.lab.setup.Setup;
import java.util.regex.Pattern;

/**
 * All that the result of a run depends on.
 *
 * @param setup null for a computation that is no experiment
 * @param settings the experiment as JSON, or the text by which a user has described such a computation
 * @param settingsWithoutNames the same without the names of clients and matrices that only a user's code may read
 * @param fingerprint that of the code, with the values that it read when the key was made
 * @param data identifies the data; empty for a store that holds this beside the key, unless they exist only in memory
 * @param checksum the part of {@code data} that is their checksum; empty for such a store
 * @param length where the run ends, and what else its result depends on
 * @param functionName what {@code length} calls the user's function, with a space before it; empty without one
 */
public record KeyInputs(
        Setup setup,
        String settings,
        String settingsWithoutNames,
        UserCode code,
        Fingerprint fingerprint,
        String data,
        String checksum,
        String length,
        String functionName) {

    /** A graph with a number or a word for its neighbours. The groups are the JSON before that, the name, and that. */
    public static final Pattern COUNTED_GRAPH = Pattern.compile(
            "(\\{\"record\":\"Topology\",\"name\":\"([^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+)\",\"neighbors\":)(\\d+|\"served\")");

    /** The inputs of a computation that is no experiment, and that its user has described by a text. */
    public static KeyInputs ofFunction(String text, Object function) {
        UserCode code = UserCode.ofFunction(function);
        return new KeyInputs(null, text, text, code, code.fingerprint(), "", "", "", "");
    }

    /** All inputs in one text, with this hash for the code. */
    public String text(String codeHash) {
        return settings + codeHash + data + length;
    }

    /** The hash of the text of an experiment, and the text itself of any other computation. */
    String name(String codeHash) {
        String text = text(codeHash);
        return setup == null ? text : StoredKey.hash(text);
    }

    /** Whether the experiment has a graph with a number or a word for its neighbours. */
    public boolean hasCountedNeighbors() {
        return setup != null && COUNTED_GRAPH.matcher(settings).find();
    }
}
