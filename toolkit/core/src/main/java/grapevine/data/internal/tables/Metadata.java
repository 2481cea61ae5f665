package grapevine.data.internal.tables;

import grapevine.base.internal.stored.Added;
import grapevine.base.internal.stored.Persistent;
import grapevine.base.internal.stored.Transient;
import grapevine.core.Records;
import grapevine.data.internal.labels.LabelSpace;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a reader knows about a data set beyond its numbers.
 *
 * @param clients the names of the subjects 0, 1, ...; empty if the data name no clients
 * @param notes the reader's guesses and warnings, a line each
 * @param targetScale how numeric targets were standardised
 * @param featureScales how each feature was scaled after it was read and encoded; empty if none was
 * @param firstIndex the index of the first feature in a LIBSVM file, 0 or 1
 * @param encoding how the rows of a table become features; null for other data
 * @param columns what became of each column of a table; empty for other data
 * @param pretrained if a pretrained model computed the features, a checksum of it and its inputs; otherwise null
 * @param cuts if the test rows are the latest or whole groups, the numbers of training examples after which the rest
 *     are such rows too, and last the number of all; otherwise empty
 * @param findings further notes, from checks of a table. Jobs leave them out, so that a new check renames no answer
 * @param labelSpace null unless the targets are several labels per example, or a class per token
 * @param inputs of each source that has split the examples, the innermost first
 */
@Persistent("job files")
public record Metadata(
        List<String> clients,
        List<String> notes,
        Scaling targetScale,
        List<Scaling> featureScales,
        int firstIndex,
        TableEncoding encoding,
        List<ColumnSummary> columns,
        @Added String pretrained,
        @Added("[]") List<Integer> cuts,
        @Added("[]") List<String> findings,
        @Added LabelSpace labelSpace,
        @Transient List<SourceInputs> inputs) {
    /** Nothing is known. */
    public static final Metadata NONE = new Metadata(
            List.of(),
            List.of(),
            Scaling.NONE,
            List.of(),
            1,
            null,
            List.of(),
            null,
            List.of(),
            List.of(),
            null,
            List.of());

    public Metadata {
        clients = List.copyOf(clients);
        columns = List.copyOf(columns);
        findings = List.copyOf(findings);
        cuts = List.copyOf(cuts);
        inputs = inputs == null ? List.of() : List.copyOf(inputs);
        notes = List.copyOf(notes);
        featureScales = featureScales.stream().allMatch(Scaling.NONE::equals) ? List.of() : List.copyOf(featureScales);
    }

    /** Records a further scaling of each feature, so that a trained model can repeat it on new examples. */
    public Metadata scaled(int features, IntFunction<Scaling> scaling) {
        IntFunction<Scaling> both =
                k -> (featureScales.isEmpty() ? Scaling.NONE : featureScales.get(k)).andThen(scaling.apply(k));
        return with("featureScales", IntStream.range(0, features).mapToObj(both).toList());
    }

    /** Records that a further source has split the examples. */
    public Metadata splitBy(SourceInputs source) {
        return with("inputs", Stream.concat(inputs.stream(), Stream.of(source)).toList());
    }

    /** A copy with another value of one component. */
    public Metadata with(String component, Object value) {
        return Records.with(this, component, value);
    }
}
