package grapevine.internal.sources;

import grapevine.core.Records;
import grapevine.data.ImageFolder;
import grapevine.data.Leaf;
import grapevine.data.Source;
import grapevine.data.UngroupedSplit;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.function.UnaryOperator;

/** Reaches into sources that wrap another, such as {@code Few}. */
public final class NestedSources {
    private NestedSources() {}

    /** Applies a change to a source and to all within it, the innermost first. */
    public static Source map(Source source, UnaryOperator<Source> change) {
        if (source instanceof UngroupedSplit || !(source instanceof Record made)) return source;
        for (RecordComponent part : made.getClass().getRecordComponents())
            if (List.of(Source.class, ImageFolder.class, Leaf.class).contains(part.getType())
                    && Records.components(made).get(part.getName()) instanceof Source inner)
                made = Records.with(made, part.getName(), map(inner, change));
        return change.apply((Source) made);
    }
}
