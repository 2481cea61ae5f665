package grapevine.inference.models;

import grapevine.base.Quoted;
import grapevine.data.tables.CellEdits;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.FeatureRanges;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.TableEncoding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the words, extremes and statistics of the training data that the description of a model holds. */
public final class SampleContents {
    private static final int MOST_WORDS = 12, MOST_COLUMNS = 100;

    private final InputEncoding input;
    private final List<String> lines = new ArrayList<>();

    private SampleContents(InputEncoding input) {
        this.input = input;
    }

    /** A line for each column, for the labels, and for each option that quotes the data. */
    public static List<String> of(ModelDescription model) {
        SampleContents contents = new SampleContents(model.input());
        TableEncoding table = model.input().table();
        if (table == null) contents.addFeatures();
        else contents.addColumns(table);
        contents.addLabels(table == null ? "labels" : Quoted.of(table.label()), model.output());
        if (table != null) contents.addOptions(table);
        return contents.lines.stream().map(SampleContents::printable).toList();
    }

    private void addFeatures() {
        FeatureRanges ranges = input.ranges();
        if (ranges != null)
            lines.add("features: smallest " + FeatureRanges.rounded(ranges.low().get(0)) + ", largest "
                    + FeatureRanges.rounded(ranges.high().get(0)));
        if (!input.scales().isEmpty())
            lines.add("features: a mean and a standard deviation for each of "
                    + input.scales().size());
    }

    /** Columns of words are all listed, however wide the table is. */
    private void addColumns(TableEncoding table) {
        List<String> further = new ArrayList<>();
        int feature = 0;
        for (ColumnEncoding column : table.columns()) {
            String name = Quoted.of(column.name()) + ": ";
            if (column.type() == ColumnEncoding.Type.WORDS) lines.add(name + words(column));
            else if (lines.size() < MOST_COLUMNS) lines.add(name + statistics(column, feature));
            else further.add(column.name());
            feature += column.width();
        }
        add("the same statistics of further columns", further);
    }

    private String words(ColumnEncoding column) {
        List<String> words = column.words();
        return words.size() + (words.size() == 1 ? " word, " : " words, ") + all(words) + "; the most frequent is "
                + quoted(words.get((int) column.fill()))
                + (input.scales().isEmpty() ? "" : "; the share of the rows that have each")
                + (column.equals(column.sorted()) ? "" : "; their order can give away the sample's first rows");
    }

    private String statistics(ColumnEncoding column, int feature) {
        Scaling scaling = input.scales().isEmpty()
                ? column.scaling()
                : column.scaling().andThen(input.scales().get(feature));
        FeatureRanges ranges = input.ranges();
        String extremes = ranges == null
                ? ""
                : "smallest "
                        + FeatureRanges.shown(column, scaling, ranges.low().get(feature)) + ", largest "
                        + FeatureRanges.shown(column, scaling, ranges.high().get(feature)) + ", ";
        return extremes + "mean " + FeatureRanges.shown(column, scaling, 0) + ", standard deviation "
                + FeatureRanges.rounded(scaling.deviation())
                + (column.type() == ColumnEncoding.Type.DATE ? " days" : "")
                + (column.unit().isEmpty() ? "" : ", in " + Quoted.of(column.unit()));
    }

    private void addLabels(String name, OutputEncoding output) {
        Scaling scaling = output.targetScale();
        if (!output.classes().isEmpty())
            lines.add(name + ": " + output.classes().size() + " classes, " + all(output.classes()));
        else if (!scaling.equals(Scaling.NONE))
            lines.add(name + ": mean " + FeatureRanges.rounded(scaling.mean()) + ", standard deviation "
                    + FeatureRanges.rounded(scaling.deviation()));
    }

    private void addOptions(TableEncoding table) {
        add("marks for a missing value", table.missing());
        add("the names of all columns", table.dialect().columns());
        add("the sheet", Stream.ofNullable(table.dialect().sheet()).toList());
        add("the column of sites", Stream.ofNullable(table.clients()).toList());
        CellEdits edits = table.edits();
        if (edits == null) return;
        for (String column : edits.columns()) add("corrections in " + Quoted.of(column), edits.texts(column));
        add("sites with corrections of their own", edits.sites());
    }

    private void add(String what, List<String> words) {
        if (!words.isEmpty()) lines.add(what + ": " + all(words));
    }

    private static String all(List<String> words) {
        return words.stream().map(SampleContents::quoted).collect(Collectors.joining(", "));
    }

    /** The first few in quotes, and how many more there are. */
    static String listed(List<String> words) {
        return all(words.stream().limit(MOST_WORDS).toList())
                + (words.size() > MOST_WORDS ? " and " + (words.size() - MOST_WORDS) + " more" : "");
    }

    private static String quoted(String word) {
        return '"' + Quoted.of(word) + '"';
    }

    /** Without the characters that steer a terminal or break a line. */
    static String printable(String text) {
        return text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ");
    }
}
