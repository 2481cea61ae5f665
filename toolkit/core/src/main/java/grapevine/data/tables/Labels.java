package grapevine.data.tables;

import it.unimi.dsi.fastutil.doubles.DoubleOpenHashSet;
import it.unimi.dsi.fastutil.doubles.DoubleSet;
import java.util.Arrays;

/** Tells numbers that name classes from numbers to predict. */
public final class Labels {
    /** The largest number of classes. */
    public static final int MAX_CLASSES = 1000;

    private static final int FEW_FRACTIONS = 10, FEW_INTEGERS = 20, MANY_INTEGERS = 100, ROWS_PER_CLASS = 5;

    private Labels() {}

    /**
     * Whether labels look like measurements. Fractions do if there are more than 10 different ones, or if most occur
     * once. Integers do if they have few rows each, or if there are more than 100 that are not numbered from 0 or 1.
     */
    public static boolean areMeasurements(double[] labels) {
        DoubleSet seen = new DoubleOpenHashSet();
        for (int i = 0; i < labels.length && seen.size() <= MAX_CLASSES; i++) seen.add(labels[i]);
        double[] distinct = seen.doubleStream().sorted().toArray();
        int count = distinct.length;
        if (count > MAX_CLASSES) return true;
        boolean rare = 2 * count > labels.length;
        if (Arrays.stream(distinct).anyMatch(label -> label != Math.rint(label))) return count > FEW_FRACTIONS || rare;
        if (count <= FEW_INTEGERS) return rare && count > FEW_FRACTIONS;
        boolean numbered = (distinct[0] == 0 || distinct[0] == 1) && distinct[count - 1] <= 1.1 * count;
        return rare || (!numbered && (count > MANY_INTEGERS || ROWS_PER_CLASS * count > labels.length));
    }
}
