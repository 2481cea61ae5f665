package grapevine.inference.models;

import grapevine.base.Quoted;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.ColumnSummary;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.TableEncoding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the words and classes of a plan's sample that so few examples have that they may point to a person. */
public final class RareWords {
    /** A word is rare in fewer rows than this. */
    private static final int FEW_ROWS = 5;

    /** So many words, each in at most so many rows, may be the names of people with several rows. Months are fewer. */
    private static final int MANY_WORDS = 13, ROWS_OF_A_PERSON = 20;

    private RareWords() {}

    /** A warning for each column that has such words, and one for the classes. */
    public static List<String> warnings(ModelDescription model, Dataset sample) {
        List<String> warnings = new ArrayList<>();
        TableEncoding table = model.input().table();
        int feature = 0;
        for (ColumnEncoding column : table == null ? List.<ColumnEncoding>of() : table.columns()) {
            String name = Quoted.of(column.name());
            if (column.type() == ColumnEncoding.Type.WORDS)
                rare("words of the column " + name, column.words(), rowsPerWord(sample, column, feature))
                        .ifPresent(found -> warnings.add(found + "call leaveOut(\"" + name
                                + "\"), change them in the sample's file, or use a made-up sample."));
            feature += column.width();
        }
        if (model.output().kind() == OutputEncoding.Kind.CLASSES)
            rare("classes", sample.classes(), rowsPerClass(sample))
                    .ifPresent(found ->
                            warnings.add(found + "merge or rename them in the sample, or use a made-up sample."));
        return warnings.stream().map(SampleContents::printable).toList();
    }

    /** The warning up to its remedy. */
    private static Optional<String> rare(String what, List<String> words, int[] rows) {
        boolean many = Arrays.stream(rows).filter(n -> n <= ROWS_OF_A_PERSON).count() >= MANY_WORDS;
        int[] rare = IntStream.range(0, rows.length)
                .filter(k -> many ? rows[k] <= ROWS_OF_A_PERSON : rows[k] < FEW_ROWS)
                .toArray();
        if (rare.length == 0) return Optional.empty();
        int most = Arrays.stream(rare).map(k -> rows[k]).reduce(1, Math::max);
        return Optional.of("The plan holds the " + what + ", and " + rare.length + " of them "
                + (rare.length == 1 ? "occurs" : "occur") + " in at most " + most + " of the sample's examples"
                + (rare.length == 1 ? ": " : " each: ")
                + SampleContents.listed(Arrays.stream(rare).mapToObj(words::get).toList())
                + ". Anyone with the plan or a site's model can read them. If they could point to a person, ");
    }

    /** Missing cells were filled with the most frequent word, and do not count for it. */
    private static int[] rowsPerWord(Dataset sample, ColumnEncoding column, int first) {
        List<Scaling> scales = sample.metadata().featureScales();
        int[] rows = new int[column.width()];
        for (Samples part : List.of(sample.train(), sample.test()))
            for (int at = first; at < part.features().length; at += part.width())
                for (int k = 0; k < rows.length; k++) {
                    Scaling scaling = scales.isEmpty() ? Scaling.NONE : scales.get(first + k);
                    if (scaling.restore(part.features()[at + k]) > 0.5) rows[k]++;
                }
        int filled = sample.metadata().columns().stream()
                .filter(summary -> summary.name().equals(column.name()))
                .mapToInt(ColumnSummary::filled)
                .sum();
        rows[(int) column.fill()] -= filled;
        return rows;
    }

    private static int[] rowsPerClass(Dataset sample) {
        int[] rows = new int[sample.classes().size()];
        for (Samples part : List.of(sample.train(), sample.test())) for (int label : part.labels()) rows[label]++;
        return rows;
    }
}
