package grapevine.lab.keys;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * How saved and published sweeps, claims and job files find a run.
 *
 * @param name null if nothing identifies the run
 * @param obstacle why, in words that follow "since"; else null
 * @param pieces those of the user's code, which are tried before a stored run is reused
 * @param inputs what the name is made of; null without a name
 * @param form turns a {@linkplain KeyInputs#name name of the inputs} into the one that the store writes
 */
public record StoredKey(
        String name, String obstacle, Set<String> pieces, KeyInputs inputs, UnaryOperator<String> form) {

    /** The obstacle of a run after which its key is another. */
    public static final String CHANGES_STATE = "its code changes a variable, a constant or a file that it reads";

    /** The key of a run that depends on these inputs. */
    public static StoredKey of(KeyInputs inputs) {
        Set<String> pieces = inputs.code().pieces();
        if (inputs.fingerprint().hash() == null)
            return unidentified(inputs.fingerprint().obstacle(), pieces);
        return new StoredKey(
                marked(inputs.name(inputs.fingerprint().hash()), inputs), null, pieces, inputs, name -> name);
    }

    public static StoredKey unidentified(String obstacle, Set<String> pieces) {
        return new StoredKey(null, obstacle, pieces, null, name -> name);
    }

    /** The hash of a text that identifies a run. */
    public static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** The key with its name in another form, such as a shorter one. */
    public StoredKey map(UnaryOperator<String> next) {
        if (name == null) return this;
        return new StoredKey(
                marked(next.apply(name), inputs), null, pieces, inputs, other -> next.apply(form.apply(other)));
    }

    /** The name that it would have with another hash of its code. */
    public String nameWith(String codeHash) {
        return marked(form.apply(marked(inputs.name(codeHash), inputs)), inputs);
    }

    private static String marked(String name, KeyInputs inputs) {
        return inputs.hasCountedNeighbors() ? CompactMark.on(name) : name;
    }

    /** The key under which a run that has just been computed is stored. It may have changed what its own code reads. */
    public StoredKey after(Supplier<StoredKey> now) {
        boolean same = name == null || pieces.isEmpty() || name.equals(now.get().name);
        return same ? this : unidentified(CHANGES_STATE, pieces);
    }
}
