package grapevine.charts.figure;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;

/** The bins of a histogram, which are equally wide. Each holds its lower edge, and the last one also its upper edge. */
public record Bins(double start, double size, int count) {

    /** Bins of a round width around some finite numbers: about as many as asked, or by Rice's rule for 0. */
    public static Bins round(double[] numbers, int asked) {
        DoubleSummaryStatistics all = Arrays.stream(numbers).summaryStatistics();
        boolean whole = Arrays.stream(numbers).allMatch(number -> number == Math.rint(number));
        double span = all.getMax() - all.getMin(), count = asked > 0 ? asked : 2 * Math.cbrt(numbers.length);
        double rough = span > 0 ? Math.max(span / count, whole ? 1 : 0) : 1,
                unit = Math.pow(10, Math.floor(Math.log10(rough))),
                digit = rough / unit - 1e-9;
        double size = unit * (digit <= 1 ? 1 : digit <= 2 ? 2 : digit <= 5 ? 5 : 10);
        double start = size * Math.floor(all.getMin() / size + 1e-9) - (whole ? 0.5 : 0);
        return new Bins(start, size, index(all.getMax(), start, size) + 1);
    }

    /** So many bins from the lowest to the highest number, as NumPy makes them. */
    public static Bins exactly(double[] numbers, int count) {
        DoubleSummaryStatistics all = Arrays.stream(numbers).summaryStatistics();
        double span = all.getMax() - all.getMin();
        return span > 0
                ? new Bins(all.getMin(), span / count, count)
                : new Bins(all.getMin() - 0.5, 1.0 / count, count);
    }

    /** The bin of a number. It holds its lower edge, also if that was rounded. */
    static int index(double number, double start, double size) {
        return (int) Math.floor((number - start) / size + 1e-9);
    }

    /** The lower edge of a bin. */
    public double edge(int bin) {
        return start + size * bin;
    }

    /** How many of these numbers lie in each bin. */
    public double[] count(double[] numbers) {
        double[] counts = new double[count];
        for (double number : numbers) counts[Math.max(0, Math.min(count - 1, index(number, start, size)))]++;
        return counts;
    }
}
