package grapevine.simulation.plain;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The manual's rules for a server's compressed answers. It uses no code of the product. */
@SuppressWarnings("ArrayRecordComponent")
final class PlainAnswers {
    record Sent(double[] numbers, int bytes) {}

    private final int bits;
    private final double topK;
    private final Map<Object, double[]> copies = new HashMap<>(), residuals = new HashMap<>();
    private final Map<Object, Map<Integer, Integer>> owed = new HashMap<>(); // the bytes that each client has missed

    PlainAnswers(int bits, double topK) {
        this.bits = bits;
        this.topK = topK;
    }

    boolean any() {
        return bits + topK > 0;
    }

    Sent compressed(double[] a) {
        double[] sent = a.clone();
        if (bits > 0) {
            var range = Arrays.stream(a).summaryStatistics();
            double least = range.getMin(), h = (range.getMax() - least) / ((1 << bits) - 1);
            if (h > 0) Arrays.setAll(sent, k -> least + h * Math.rint((a[k] - least) / h));
            return new Sent(sent, (a.length * bits + 7) / 8 + 16);
        }
        if (topK == 0) return new Sent(sent, 8 * a.length);
        int count = (int) Math.ceil(topK * a.length);
        IntStream.range(0, a.length)
                .boxed()
                .sorted(Comparator.comparingDouble(k -> -Math.abs(a[k])))
                .skip(count)
                .forEachOrdered(k -> sent[k] = 0);
        return new Sent(sent, 12 * count);
    }

    /** The copy moves by the compressed difference. Without one, all numbers are sent. */
    Sent model(Object key, double[] a, double[] start) {
        double[] w = copies.getOrDefault(key, start);
        Sent sent = new Sent(a.clone(), Math.max(8 * a.length, compressed(a).bytes));
        if (any() && w != null && w.length == a.length) {
            Sent change = compressed(sum(a, -1, w));
            sent = new Sent(sum(w, 1, change.numbers), change.bytes);
        }
        copies.put(key, sent.numbers);
        return sent;
    }

    /** Top-k adds what it has left out to the next update. */
    Sent update(Object key, double[] a, double[] x) {
        double[] u = sum(a, -1, x), e = residuals.get(key);
        if (e != null && e.length == a.length) u = sum(u, 1, e);
        Sent q = compressed(u);
        if (topK > 0) residuals.put(key, sum(u, -1, q.numbers));
        return new Sent(sum(x, 1, q.numbers), q.bytes);
    }

    /** The mean of models moves the clients' copy x, and what is left out comes later. */
    Sent mean(double[] a, double[] x) {
        double[] u = sum(sum(a, -1, x), 1, residuals.getOrDefault("mean", new double[a.length]));
        Sent q = compressed(u);
        residuals.put("mean", sum(u, -1, q.numbers));
        return new Sent(sum(x, 1, q.numbers), q.bytes);
    }

    /** The bytes for each of n clients, of which those that are absent get theirs later. */
    int[] withMissed(Object key, Sent sent, int n, List<Integer> present) {
        Map<Integer, Integer> missed = owed.computeIfAbsent(key, first -> new HashMap<>());
        int[] bytes = new int[n];
        for (int i = 0; i < n; i++) missed.merge(i, sent.bytes, Integer::sum);
        for (int i : present) bytes[i] = Math.min(missed.remove(i), Math.max(sent.bytes, 8 * sent.numbers.length));
        return bytes;
    }

    static double[] sum(double[] x, double factor, double[] y) {
        return IntStream.range(0, x.length)
                .mapToDouble(k -> x[k] + factor * y[k])
                .toArray();
    }
}
