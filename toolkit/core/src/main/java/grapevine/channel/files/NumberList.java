package grapevine.channel.files;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.RandomAccess;
import java.util.stream.DoubleStream;

/** An unmodifiable list of numbers that takes 8 bytes for each, instead of an object. */
public final class NumberList extends AbstractList<Double> implements RandomAccess, Serializable {
    private static final long serialVersionUID = 1;

    private final double[] numbers;

    /** The array must not change any more. */
    NumberList(double[] numbers) {
        this.numbers = numbers;
    }

    public static NumberList of(DoubleStream numbers) {
        return new NumberList(numbers.toArray());
    }

    /** An equal list without a copy of the numbers. */
    NumberList alias() {
        return new NumberList(numbers);
    }

    @Override
    public Double get(int k) {
        return numbers[k];
    }

    @Override
    public int size() {
        return numbers.length;
    }

    /** Jobs hold a plain list in which each number is an object of its own, so that equal values give equal bytes. */
    private Object writeReplace() {
        return stream().toList();
    }
}
