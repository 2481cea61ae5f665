package grapevine;

import grapevine.core.Records;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;

/** Decides how a playground's code names its experiment: by the calls that make it, or by a variable. */
final class PlayCode {
    /** The variable for an experiment that cannot be written out. */
    static final String VARIABLE = "experiment";

    private PlayCode() {}

    /** The comment that explains the variable, with its line end; empty if none is needed. */
    static String preamble(Setup own) {
        return isWritable(own)
                ? ""
                : "// " + VARIABLE
                        + " stands for the experiment that you played, whose own data or code cannot be printed.\n";
    }

    /** Whether a value's text is the code that makes it, which is not so for a data set in memory, or a lambda. */
    static boolean isWritable(Object value) {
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
