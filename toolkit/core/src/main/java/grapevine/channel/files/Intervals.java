package grapevine.channel.files;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A set of times, as intervals that include their start but not their end.
 *
 * @param bounds start, end, start, ..., ascending and finite; the last interval may have no end
 */
public record Intervals(List<Double> bounds) {
    public static final double NEVER = Double.POSITIVE_INFINITY;

    /** Empty unless from is less than to. */
    public static Intervals of(double from, double to) {
        return new Intervals(from >= to ? List.of() : to == NEVER ? List.of(from) : List.of(from, to));
    }

    public static Intervals union(Stream<Intervals> sets) {
        return union(sets.flatMap(Intervals::parts)
                .flatMapToDouble(part -> DoubleStream.of(part.start(), part.end()))
                .toArray());
    }

    /** The union of intervals in any order, given as start, end, start, end, ... */
    static Intervals union(double[] pairs) {
        double[] starts = new double[pairs.length / 2], ends = new double[starts.length];
        int n = 0;
        for (int k = 0; k < pairs.length; k += 2)
            if (pairs[k] < pairs[k + 1]) {
                starts[n] = pairs[k];
                ends[n++] = pairs[k + 1];
            }
        Arrays.sort(starts, 0, n);
        Arrays.sort(ends, 0, n);
        DoubleStream.Builder bounds = DoubleStream.builder();
        for (int k = 0; k < n; k++) { // there is a gap wherever as many have ended as have begun
            if (k == 0 || starts[k] > ends[k - 1]) bounds.add(starts[k]);
            if (k == n - 1 ? ends[k] < NEVER : starts[k + 1] > ends[k]) bounds.add(ends[k]);
        }
        return new Intervals(NumberList.of(bounds.build()));
    }

    private Stream<Intervals> parts() {
        return IntStream.range(0, (bounds.size() + 1) / 2).mapToObj(k -> of(bound(2 * k), bound(2 * k + 1)));
    }

    public Intervals intersection(Intervals other) {
        List<Double> both = new ArrayList<>();
        for (int a = 0, b = 0; a < bounds.size() && b < other.bounds.size(); ) {
            both.addAll(of(Math.max(bound(a), other.bound(b)), Math.min(bound(a + 1), other.bound(b + 1))).bounds);
            if (bound(a + 1) < other.bound(b + 1)) a += 2;
            else b += 2;
        }
        return new Intervals(both);
    }

    /** The times before this one. */
    public Intervals before(double time) {
        return end() <= time ? this : intersection(of(0, time));
    }

    /** The same whole numbers, in intervals that begin and end at whole numbers. */
    public Intervals inRounds() {
        return bounds.stream().allMatch(time -> time == Math.rint(time)) ? this : map(Math::ceil);
    }

    /** The image under a function that never decreases. */
    public Intervals map(DoubleUnaryOperator time) {
        return union(parts().map(part ->
                of(time.applyAsDouble(part.start()), part.end() == NEVER ? NEVER : time.applyAsDouble(part.end()))));
    }

    private double bound(int k) {
        return k < bounds.size() ? bounds.get(k) : NEVER;
    }

    public boolean isEmpty() {
        return bounds.isEmpty();
    }

    /** The first time; NEVER if there is none. */
    public double start() {
        return bound(0);
    }

    /** The end of the last interval; 0 if there is none. */
    public double end() {
        return isEmpty() ? 0 : bounds.size() % 2 == 1 ? NEVER : bound(bounds.size() - 1);
    }

    /** The first time in the set from this one on; NEVER if there is none. */
    public double next(double time) {
        int passed = Math.abs(Collections.binarySearch(bounds, time) + 1);
        return passed % 2 == 1 ? time : bound(passed);
    }

    /** The first start or end after a time; NEVER if there is none. */
    public double nextChange(double time) {
        return bound(Math.abs(Collections.binarySearch(bounds, time) + 1));
    }

    public boolean contains(double time) {
        return next(time) == time;
    }

    /** Whether a time is not in the set, but a later one is. */
    public boolean paused(double time) {
        return time < end() && !contains(time);
    }
}
