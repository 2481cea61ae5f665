package grapevine.studies;

import static grapevine.base.Records.require;

import grapevine.inference.models.StudyFile;
import it.unimi.dsi.fastutil.doubles.DoubleArrayList;
import it.unimi.dsi.fastutil.ints.IntArrays;
import java.nio.DoubleBuffer;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Maps numbers and labels to several outputs by a sum of small decision trees. Each new tree takes a gradient step on a
 * loss.
 *
 * <pre>
 *   F(s) &lt;- F(s) - eta * mean gradient in the leaf of s                   (1)
 *   worth of a split = |sum left|^2 / n left + |sum right|^2 / n right    (2)
 * </pre>
 *
 * <p>A split tests whether a field has a given label, or whether its number is at most a threshold. All outputs share
 * the splits, but each has its own learning rate.
 */
final class BoostedTrees {
    private static final int LEAF = -1; // as the field of a node in a file

    private final List<Tree> trees = new ArrayList<>();
    private final int labels, depth;
    private final double[] learningRates;
    private final SplittableRandom anySplit;

    /** The states whose field lies in [low, high] go left; for a label, both are its code. */
    private record Split(int field, double low, double high) {
        boolean left(double[] state) {
            return state[field] >= low && state[field] <= high;
        }
    }

    /** A leaf with its step, or a split with two trees. */
    private record Tree(double[] step, Split split, Tree left, Tree right) {}

    /**
     * Starts without trees, so all outputs are 0.
     *
     * @param labels number of labels that a field can have; 0 if it is not known
     * @param learningRates eta in (1), one for each output
     * @param anySplit draws random splits; null for the best ones
     */
    BoostedTrees(int labels, int depth, double[] learningRates, SplittableRandom anySplit) {
        this.labels = labels;
        this.depth = depth;
        this.learningRates = learningRates;
        this.anySplit = anySplit;
    }

    int size() {
        return trees.size();
    }

    /**
     * Adds all nodes to a file, tree after tree, each node before its left and then its right side: their fields, and
     * their numbers, which are low and high for a split, and the step for a leaf.
     */
    void write(StudyFile file) {
        DoubleArrayList fields = new DoubleArrayList(), numbers = new DoubleArrayList();
        for (Tree tree : trees) write(tree, fields, numbers);
        file.put("trees.fields", fields.toDoubleArray());
        file.put("trees.numbers", numbers.toDoubleArray());
    }

    private static void write(Tree tree, DoubleArrayList fields, DoubleArrayList numbers) {
        boolean leaf = tree.split == null;
        fields.add(leaf ? LEAF : tree.split.field);
        numbers.addElements(numbers.size(), leaf ? tree.step : new double[] {tree.split.low, tree.split.high});
        if (leaf) return;
        write(tree.left, fields, numbers);
        write(tree.right, fields, numbers);
    }

    /** Appends the trees of a file, whose states have this many fields. */
    void read(StudyFile file, int width) {
        int[] all = file.integers("trees.fields", LEAF, width - 1);
        long length = Arrays.stream(all)
                .mapToLong(field -> field == LEAF ? learningRates.length : 2)
                .sum();
        IntBuffer fields = IntBuffer.wrap(all);
        DoubleBuffer numbers = DoubleBuffer.wrap(file.vector("trees.numbers", length));
        while (fields.hasRemaining()) trees.add(read(fields, numbers, depth));
    }

    private Tree read(IntBuffer fields, DoubleBuffer numbers, int levels) {
        require(fields.hasRemaining() && levels >= 0, "one of its trees is incomplete or too deep");
        int field = fields.get();
        if (field != LEAF) {
            Split split = new Split(field, numbers.get(), numbers.get());
            return new Tree(null, split, read(fields, numbers, levels - 1), read(fields, numbers, levels - 1));
        }
        double[] step = new double[learningRates.length];
        numbers.get(step);
        return new Tree(step, null, null, null);
    }

    double[] outputs(int[] state) {
        return outputs(asDoubles(state));
    }

    private static double[] asDoubles(int[] codes) {
        double[] state = new double[codes.length];
        for (int k = 0; k < codes.length; k++) state[k] = codes[k];
        return state;
    }

    double[] outputs(double[] state) {
        double[] outputs = new double[learningRates.length];
        addOutputs(state, 0, outputs);
        return outputs;
    }

    /** Adds the part of the outputs that comes from the trees from this one on. */
    void addOutputs(double[] state, int first, double[] outputs) {
        for (int k = first; k < trees.size(); k++) {
            Tree tree = trees.get(k);
            while (tree.split != null) tree = tree.split.left(state) ? tree.left : tree.right;
            for (int o = 0; o < outputs.length; o++) outputs[o] -= tree.step[o];
        }
    }

    /** Adds a tree that is fitted to the gradients of the loss with respect to the outputs. */
    void learn(int[][] states, double[][] slopes) {
        learn(Arrays.stream(states).map(BoostedTrees::asDoubles).toArray(double[][]::new), 0, slopes);
    }

    /** The same for states that begin with this many numbers. Their other fields are labels, counted from 0. */
    void learn(double[][] states, int numbers, double[][] slopes) {
        trees.add(new Node(
                        states,
                        numbers,
                        slopes,
                        IntStream.range(0, states.length).toArray())
                .grown(depth));
    }

    /** Some of the examples, and the search for their best split. */
    private final class Node {
        private final double[][] states, slopes;
        private final int numbers;
        private final int[] rows;
        private final double[] all = new double[learningRates.length];
        private Split best; // null if there is none
        private double most = -1;

        Node(double[][] states, int numbers, double[][] slopes, int[] rows) {
            this.states = states;
            this.numbers = numbers;
            this.slopes = slopes;
            this.rows = rows;
            for (int i : rows) add(slopes[i], all);
        }

        Tree grown(int levels) {
            for (int field = 0; levels > 0 && field < states[0].length; field++)
                if (field < numbers) tryThresholds(field);
                else tryLabels(field);
            if (best != null)
                return new Tree(
                        null, best, side(true).grown(levels - 1), side(false).grown(levels - 1));
            Arrays.setAll(all, o -> learningRates[o] * all[o] / rows.length); // (1)
            return new Tree(all, null, null, null);
        }

        private Node side(boolean left) {
            return new Node(
                    states,
                    numbers,
                    slopes,
                    Arrays.stream(rows)
                            .filter(i -> best.left(states[i]) == left)
                            .toArray());
        }

        private void tryThresholds(int field) {
            int[] sorted = rows.clone();
            IntArrays.quickSort(sorted, (i, j) -> Double.compare(states[i][field], states[j][field]));
            double[] left = new double[all.length];
            for (int count = 1; count < sorted.length; count++) {
                add(slopes[sorted[count - 1]], left);
                double below = states[sorted[count - 1]][field], above = states[sorted[count]][field];
                if (below == above || !isBest(left, count)) continue;
                double middle = below / 2 + above / 2;
                best = new Split(field, Double.NEGATIVE_INFINITY, middle < above ? Math.max(below, middle) : below);
            }
        }

        private void tryLabels(int field) {
            int known = labels;
            for (int i : rows) known = Math.max(known, (int) states[i][field] + 1);
            double[][] sums = new double[known][];
            int[] count = new int[known];
            for (int i : rows) {
                int label = (int) states[i][field];
                if (count[label]++ == 0) sums[label] = new double[all.length];
                add(slopes[i], sums[label]);
            }
            for (int label = 0; label < known; label++)
                if (count[label] > 0 && count[label] < rows.length && isBest(sums[label], count[label]))
                    best = new Split(field, label, label);
        }

        /** Whether a split with this left side is worth more than all before it. */
        private boolean isBest(double[] left, int count) {
            double worth = anySplit == null ? worth(left, count, all, rows.length) : anySplit.nextDouble();
            if (worth <= most) return false;
            most = worth;
            return true;
        }
    }

    static double worth(double[] left, int count, double[] all, int total) {
        double worth = 0;
        for (int o = 0; o < all.length; o++) {
            double right = all[o] - left[o];
            worth += left[o] * left[o] / count + right * right / (total - count); // (2)
        }
        return worth;
    }

    private static void add(double[] slope, double[] sum) {
        for (int o = 0; o < sum.length; o++) sum[o] += slope[o];
    }
}
