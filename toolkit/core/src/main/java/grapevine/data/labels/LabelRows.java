package grapevine.data.labels;

import static grapevine.base.Records.require;

import grapevine.data.labels.LabelSpace.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoublePredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Labels with several numbers per example, as a file has them.
 *
 * @param parts the training labels and perhaps the test labels, row by row
 */
public record LabelRows(List<double[]> parts, int columns) {
    private static final int MOST_LABELS = 10_000, MOST_TOKEN_CLASSES = 300_000;

    private DoubleStream all() {
        return parts.stream().flatMapToDouble(Arrays::stream);
    }

    private static boolean isPadding(double label) {
        return label == LabelSpace.PADDING || label == -1;
    }

    /** Whether all numbers are 0 or 1. */
    public boolean binary() {
        return all().allMatch(label -> label == 0 || label == 1);
    }

    /** Whether each row has one 1 among zeros. */
    public boolean oneHot() {
        return columns > 1
                && binary()
                && parts.stream().allMatch(part -> IntStream.range(0, part.length / columns)
                        .allMatch(row -> Arrays.stream(part, row * columns, (row + 1) * columns)
                                        .sum()
                                == 1));
    }

    /** Whether each number could be the class of a token, or padding. */
    public boolean classes() {
        return all().allMatch(label -> isPadding(label) || (label >= 0 && label == Math.rint(label)));
    }

    /** What to do with rows that are neither one-hot, nor of 0 and 1, nor a class per token. */
    public String remedy() {
        if (classes() && all().anyMatch(label -> label == LabelSpace.PADDING))
            return "for a class per token, save as many labels per example as it has tokens";
        if (all().allMatch(label -> label == -1 || label == 0 || label == 1))
            return "for several labels per example, replace -1 by 0 or 1";
        return "target(Target.NUMBER) predicts them all";
    }

    /**
     * The meaning of these rows.
     *
     * @param name of the file
     * @param named the file's names of the classes; empty if it has none
     */
    public LabelSpace space(Kind kind, String name, List<String> named) {
        boolean tokens = kind == Kind.PER_TOKEN;
        double used = tokens ? Math.max(2, all().max().orElseThrow() + 1) : columns;
        int most = tokens ? MOST_TOKEN_CLASSES : MOST_LABELS;
        require(
                Math.max(used, named.size()) <= most,
                name + " needs at most " + most + (tokens ? " classes of tokens" : " labels") + ", got "
                        + (long) Math.max(used, named.size()) + "; target(Target.NUMBER) predicts them as numbers");
        if (named.isEmpty())
            return new LabelSpace(
                    kind,
                    IntStream.range(0, (int) used).mapToObj(Integer::toString).toList());
        require(
                (tokens ? named.size() >= used : named.size() == used)
                        && named.stream().distinct().count() == named.size(),
                name + " needs a name of its own for each of its " + (int) used + (tokens ? " classes" : " labels")
                        + ", got " + named.stream().distinct().count() + "; arrays(x, y) leaves the names out");
        return new LabelSpace(kind, named);
    }

    /** The labels of one part as targets, with one number for all padding. */
    public static float[] targets(double[] labels) {
        float[] targets = new float[labels.length];
        for (int k = 0; k < targets.length; k++) targets[k] = labels[k] < 0 ? LabelSpace.PADDING : (float) labels[k];
        return targets;
    }

    /** Tells how much is padding. */
    public void notePadding(Consumer<String> notes) {
        long padded = all().filter(LabelRows::isPadding).count();
        if (padded > 0)
            notes.accept(padded + " of " + all().count() + " labels are padding: they count in no loss and no score");
    }

    /** Turns a class into padding, in place. */
    public void markPadding(int label) {
        for (double[] part : parts) Arrays.setAll(part, k -> part[k] == label ? LabelSpace.PADDING : part[k]);
    }

    /** Refuses rows without padding in which the first or the last class looks like it. */
    public void requireNoFiller(String name) {
        if (all().anyMatch(LabelRows::isPadding)) return;
        double[] train = parts.get(0);
        for (long label : new long[] {0, (long) all().max().orElseThrow()})
            require(
                    !fillsEnds(train, train.length / columns, other -> other == (double) label),
                    name + " needs -100 as the label of padding, got the class " + label
                            + " only at the start or end of rows; call padding(" + label
                            + ") if it is padding, or padding(-100) if it is a class");
    }

    /** Whether some labels come only as runs at one end of their rows, of different lengths. */
    private boolean fillsEnds(double[] labels, int rows, DoublePredicate filler) {
        long[] lengths = new long[rows];
        for (int row = 0; row < rows; row++) {
            int from = row * columns, to = from + columns;
            long count = Arrays.stream(labels, from, to).filter(filler).count();
            if (!Arrays.stream(labels, to - (int) count, to).allMatch(filler)
                    && !Arrays.stream(labels, from, from + (int) count).allMatch(filler)) return false;
            lengths[row] = count;
        }
        return Arrays.stream(lengths).distinct().count() > 2;
    }
}
