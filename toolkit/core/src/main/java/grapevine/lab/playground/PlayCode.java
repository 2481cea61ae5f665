package grapevine.lab.playground;

import grapevine.base.Records;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.lab.code.CodeHash;
import grapevine.lab.code.Text;
import grapevine.lab.setup.Given;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.OwnCode;
import grapevine.lab.warnings.OptionWarnings;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What a playground's code cannot say: an experiment that has no text, or records that were edited since it began. */
final class PlayCode {
    /** Stands for an experiment that cannot be written out. No notebook has it, so it is never taken for another one. */
    public static final String VARIABLE = "yourExperiment";

    private final Setup own;
    private final Map<Class<?>, Optional<String>> hashes = new HashMap<>();
    private final Set<String> edited = new TreeSet<>();

    PlayCode(Setup own) {
        this.own = own;
        OwnCode.records(own).forEach(part -> hashes.put(part.getClass(), OwnCode.hashOf(part.getClass())));
    }

    /** The comments above the code, with their line ends. */
    String preamble() {
        String variable = isWritable(own)
                ? ""
                : "// For " + VARIABLE
                        + ", write what stands before .play(): its own data or code cannot be printed.\n";
        return variable + edits().map(sentence -> "// " + sentence + "\n").orElse("");
    }

    /** A sentence if a record of the experiment, or something that it uses, has been edited in the notebook. */
    Optional<String> edits() {
        hashes.forEach((type, hash) -> {
            Stream<Class<?>> newest =
                    OwnCode.NOTEBOOK.named().apply(Text.name(type)).stream().limit(1);
            if (hash.isPresent()
                    && !Stream.concat(Stream.of(type), newest).map(CodeHash::of).allMatch(hash::equals))
                edited.add(Text.name(type));
        });
        if (edited.isEmpty()) return Optional.empty();
        return Optional.of(OptionWarnings.listed(List.copyOf(edited)) + " changed after play(), so the code no longer"
                + " repeats what was played. Run the playground's cell again.");
    }

    /** Whether a value's text is the code that makes it, which is not so for a data set in memory, or a lambda. */
    public static boolean isWritable(Object value) {
        if (value == null || value instanceof Topology || value instanceof MixingMatrix) return true;
        if (value instanceof Given) return false;
        if (value instanceof Record parts)
            return isWritable(Records.components(parts).values());
        if (value instanceof Collection<?> all) return all.stream().allMatch(PlayCode::isWritable);
        if (value instanceof Optional<?> perhaps) return isWritable(perhaps.orElse(null));
        if (value instanceof Object[] all) return isWritable(Arrays.asList(all));
        return value instanceof Number
                || value instanceof Boolean
                || value instanceof Character
                || value instanceof String
                || value instanceof Enum<?>
                || value instanceof Path
                || value.getClass().isArray();
    }
}
