package grapevine.data.tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds columns that some sites measure in another unit. The sites must fall into two groups whose numbers hardly
 * overlap. If these are less than 30 times apart, they must also agree after a known conversion, and be alike in most
 * other columns.
 */
final class UnitMismatch {

    private static final double APART = 0.85, ALIKE = 0.35, FAR = 30;
    private static final int MAX_OTHERS = 200;

    private UnitMismatch() {}

    private record Found(
            TypedColumn column, List<Integer> low, List<Integer> high, UnitConversion conversion, boolean far) {}

    static void doubt(List<TypedColumn> columns, Sites sites, Report report) {
        if (sites.count() == 0) return;
        List<TypedColumn> numbers =
                columns.stream().filter(TypedColumn::isNumbers).toList();
        List<Found> all = new ArrayList<>();
        for (TypedColumn column : numbers) find(column, sites, all);
        List<TypedColumn> others = numbers.stream()
                .filter(column -> all.stream().noneMatch(found -> found.column == column))
                .limit(MAX_OTHERS)
                .toList();
        for (Found found : all) if (found.far || !differAnyway(found, others, sites)) doubt(found, sites, report);
    }

    /** Divides the sites at the largest step between their medians. */
    private static void find(TypedColumn column, Sites sites, List<Found> all) {
        double[] medians = new double[sites.count()];
        for (int site = 0; site < medians.length; site++) {
            double[] values = measured(column, sites, List.of(site));
            medians[site] = Arrays.stream(values).distinct().limit(3).count() < 3 || values.length < Sites.MIN_ROWS
                    ? Double.NaN
                    : Math.log(Math.abs(median(values)));
        }
        List<Integer> order = IntStream.range(0, medians.length)
                .filter(site -> !Double.isNaN(medians[site]))
                .boxed()
                .sorted(Comparator.comparingDouble(site -> medians[site]))
                .toList();
        if (order.size() < 2) return;
        double[] sorted = order.stream().mapToDouble(site -> medians[site]).toArray();
        int cut = IntStream.range(1, sorted.length)
                .reduce(1, (a, b) -> sorted[b] - sorted[b - 1] > sorted[a] - sorted[a - 1] ? b : a);
        double step = sorted[cut] - sorted[cut - 1],
                within = Math.max(sorted[cut - 1] - sorted[0], sorted[sorted.length - 1] - sorted[cut]);
        boolean far = step > Math.log(FAR);
        if (step < (far ? 1 : 2) * within) return;
        List<Integer> low = order.subList(0, cut), high = order.subList(cut, order.size());
        double[] small = measured(column, sites, low), large = measured(column, sites, high);
        if (distance(small, large) < APART) return;

        ToDoubleFunction<UnitConversion> rest =
                conversion -> Math.abs(Math.log(Math.abs(median(converted(small, conversion)) / median(large))));
        UnitConversion.suiting(column.encoding.name())
                .filter(conversion -> conversion.offset() != 0 || spreadAlike(small, large, far ? 3 : 2))
                .filter(conversion -> far || distance(converted(small, conversion), large) <= ALIKE)
                .min(Comparator.comparingDouble(rest))
                .ifPresent(conversion -> all.add(new Found(column, low, high, conversion, far)));
    }

    private static double median(double[] sorted) {
        return sorted[sorted.length / 2];
    }

    /** Zero is the same in most units, so it shows nothing. */
    private static double[] measured(TypedColumn column, Sites sites, List<Integer> some) {
        return Arrays.stream(sites.values(column, some))
                .filter(value -> value != 0)
                .toArray();
    }

    private static double[] converted(double[] values, UnitConversion conversion) {
        return Arrays.stream(values).map(conversion::apply).toArray();
    }

    /** A factor keeps the ratio of the 90th to the 10th percentile. */
    private static boolean spreadAlike(double[] a, double[] b, double times) {
        double one = Math.log(a[9 * a.length / 10] / a[a.length / 10]),
                other = Math.log(b[9 * b.length / 10] / b[b.length / 10]);
        return !(Math.abs(Math.log(one / other)) > Math.log(times)); // NaN if the signs are mixed
    }

    /** The Kolmogorov-Smirnov distance of sorted samples: 0 if they are alike, 1 if they do not overlap. */
    private static double distance(double[] a, double[] b) {
        double most = 0;
        for (int i = 0, j = 0; i < a.length && j < b.length; ) {
            double next = Math.min(a[i], b[j]), upTo = next + 1e-6 * Math.abs(next);
            while (i < a.length && a[i] <= upTo) i++;
            while (j < b.length && b[j] <= upTo) j++;
            most = Math.max(most, Math.abs((double) i / a.length - (double) j / b.length));
        }
        return most;
    }

    private static boolean differAnyway(Found found, List<TypedColumn> others, Sites sites) {
        long apart = others.stream()
                .filter(column -> distance(sites.values(column, found.low), sites.values(column, found.high)) > 0.6)
                .count();
        return apart > 0 && 4 * apart >= others.size();
    }

    private static void doubt(Found found, Sites sites, Report report) {
        boolean up = sites.rows(found.low).count() < sites.rows(found.high).count();

        String name = found.column.encoding.name(),
                where =
                        sites.names(up ? found.low : found.high).stream()
                                .map(site -> ", " + Cells.literal(site))
                                .collect(Collectors.joining());
        List<Integer> odd = up ? found.low : found.high, usual = up ? found.high : found.low;
        report.doubt(
                name,
                sites.place(odd) + " needs the unit of other sites in " + Cells.shown(name) + ", "
                        + range(found.column, sites, usual) + ", got " + range(found.column, sites, odd),
                (up ? found.conversion : found.conversion.inverse()).call(name, where),
                "the units differ");
    }

    private static String range(TypedColumn column, Sites sites, List<Integer> some) {
        double[] values = sites.values(column, some);
        return UnitConversion.rounded(values[0]) + " to " + UnitConversion.rounded(values[values.length - 1]) + " at "
                + sites.listed(some);
    }
}
