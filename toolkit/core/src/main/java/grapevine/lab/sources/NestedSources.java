package grapevine.lab.sources;

import grapevine.base.Records;
import grapevine.data.Csv;
import grapevine.data.ImageFolder;
import grapevine.data.Leaf;
import grapevine.data.Source;
import grapevine.data.privacy.Protection;
import grapevine.data.tables.loading.ReaderRules;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reaches into sources that wrap another, such as {@code Few}. */
public final class NestedSources {
    private NestedSources() {}

    /** Applies a change to a source and to all within it, the innermost first. */
    public static Source map(Source source, UnaryOperator<Source> change) {
        if (!(source instanceof Record made)) return source;
        for (RecordComponent part : made.getClass().getRecordComponents())
            if (List.of(Source.class, Csv.class, ImageFolder.class, Leaf.class).contains(part.getType())
                    && Records.components(made).get(part.getName()) instanceof Source inner)
                made = Records.with(made, part.getName(), map(inner, change));
        return change.apply((Source) made);
    }

    /** Gives rules to each source within this one that reads files or draws test rows, the innermost first. */
    public static Source withRules(Source source, Function<Source, ReaderRules> rules) {
        return map(
                source, one -> takesRules(one) ? (Source) Records.with((Record) one, "rules", rules.apply(one)) : one);
    }

    /** The source as a private run reads it. */
    public static Source withPrivacy(Source source, Protection privacy) {
        return withRules(
                source,
                one -> ((ReaderRules) Records.withTransients((Record) one).get("rules")).withPrivacy(privacy));
    }

    private static boolean takesRules(Source source) {
        return source instanceof Record
                && Arrays.stream(source.getClass().getRecordComponents())
                        .anyMatch(part -> part.getType() == ReaderRules.class);
    }
}
