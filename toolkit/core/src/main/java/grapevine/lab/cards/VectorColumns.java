package grapevine.lab.cards;

import grapevine.charts.card.CardCell;
import grapevine.charts.card.CardTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The columns in which a table shows long vectors: their size, their norm, and a few of their numbers.
 *
 * @param size of a model; only vectors of this size show single numbers
 */
record VectorColumns(int size, List<Integer> shown) {

    /** The positions of the largest magnitudes, in ascending order. */
    static int[] largest(int size, int count, IntToDoubleFunction number) {
        double[] magnitudes = new double[size];
        Arrays.setAll(magnitudes, k -> Math.abs(number.applyAsDouble(k)));
        Queue<Integer> kept = new PriorityQueue<>(Comparator.comparingDouble(k -> magnitudes[k]));
        for (int k = 0; k < size; k++) {
            if (kept.size() < count || magnitudes[k] > magnitudes[kept.element()]) kept.add(k);
            if (kept.size() > count) kept.remove();
        }
        return kept.stream().mapToInt(k -> k).sorted().toArray();
    }

    /** Whether they hold only some of a model's numbers. Such a table says little at a glance, and is folded. */
    boolean isSample() {
        return shown.size() < size;
    }

    /** A table with these columns after some others. */
    CardTable table(String... first) {
        return new CardTable(Stream.of(
                        Stream.of(first),
                        Stream.of("numbers", "norm"),
                        shown.stream().map(k -> "[" + k + "]"))
                .flatMap(names -> names)
                .toList());
    }

    /** Some cells, and then those of a vector. */
    List<CardCell> row(double[] vector, CardCell... first) {
        List<CardCell> cells = new ArrayList<>(List.of(first));
        cells.add(CardCell.number(vector.length));
        cells.add(CardCell.number(
                Math.sqrt(DoubleStream.of(vector).map(x -> x * x).sum())));
        if (vector.length == size) shown.forEach(k -> cells.add(CardCell.number(vector[k])));
        else if (vector.length == 1) cells.add(CardCell.number(vector[0]));
        return cells;
    }
}
