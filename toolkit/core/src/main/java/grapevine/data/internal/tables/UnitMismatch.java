package grapevine.data.internal.tables;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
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

    /** larger = factor smaller + offset. Small factors occur by chance, so the column's name must fit them. */
    private record Conversion(double factor, double offset, Pattern names) {
        Conversion(double factor, double offset, String names) {
            this(factor, offset, Pattern.compile("(?i)" + names));
        }
    }

    private static final String LENGTH =
            "height|length|width|depth|diam|size|waist|hip|circ|girth|alti|elev|rain|prec|\\bht\\b";
    private static final List<Conversion> CONVERSIONS = List.of(
            new Conversion(10, 0, ""),
            new Conversion(100, 0, ""),
            new Conversion(1e3, 0, ""),
            new Conversion(1e4, 0, ""),
            new Conversion(1e6, 0, ""),
            new Conversion(2.20462, 0, "weight|mass|\\bwt\\b"),
            new Conversion(2.54, 0, LENGTH),
            new Conversion(25.4, 0, LENGTH),
            new Conversion(3.28084, 0, LENGTH),
            new Conversion(39.3701, 0, LENGTH),
            new Conversion(1.60934, 0, "speed|dist"),
            new Conversion(3.6, 0, "speed|wind"),
            new Conversion(1.8, 32, "temp|fever"),
            new Conversion(1, 273.15, "temp"),
            new Conversion(7.50062, 0, "press|bp|o2"),
            new Conversion(18.016, 0, "gluc|sugar"),
            new Conversion(38.67, 0, "chol|[hl]dl"),
            new Conversion(88.42, 0, "creat|trig"),
            new Conversion(17.1, 0, "bili"),
            new Conversion(12, 0, "\\bage|duration|tenure"),
            new Conversion(365.25, 0, "\\bage|duration|tenure"),
            new Conversion(7, 0, "week|day|gestation|duration"),
            new Conversion(453.592, 0, "weight|mass"),
            new Conversion(60, 0, "time|duration"));

    private UnitMismatch() {}

    private record Found(
            TypedColumn column, List<Integer> low, List<Integer> high, Conversion conversion, boolean far) {}

    static void warn(List<TypedColumn> columns, Sites sites, Report report) {
        if (sites.count() == 0) return;
        List<TypedColumn> numbers =
                columns.stream().filter(TypedColumn::isNumbers).toList();
        List<Found> all = new ArrayList<>();
        for (TypedColumn column : numbers) find(column, sites, all);
        List<TypedColumn> others = numbers.stream()
                .filter(column -> all.stream().noneMatch(found -> found.column == column))
                .limit(MAX_OTHERS)
                .toList();
        for (Found found : all)
            if (found.far || !differAnyway(found, others, sites)) report.note(warning(found, sites));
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
        String name = column.encoding.name().replace('_', ' ');
        ToDoubleFunction<Conversion> rest =
                conversion -> Math.abs(Math.log(Math.abs(median(converted(small, conversion)) / median(large))));
        CONVERSIONS.stream()
                .filter(conversion -> conversion.names.matcher(name).find())
                .filter(conversion -> conversion.offset != 0 || spreadAlike(small, large, far ? 3 : 2))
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

    private static double[] converted(double[] values, Conversion conversion) {
        return Arrays.stream(values)
                .map(value -> conversion.factor * value + conversion.offset)
                .toArray();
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

    private static String warning(Found found, Sites sites) {
        boolean up = sites.rows(found.low).count() < sites.rows(found.high).count();
        Conversion conversion = found.conversion;
        double factor = up ? conversion.factor : 1 / conversion.factor,
                offset = up ? conversion.offset : -conversion.offset / conversion.factor;
        String name = found.column.encoding.name(),
                where =
                        sites.names(up ? found.low : found.high).stream()
                                .map(site -> ", " + Cells.literal(site))
                                .collect(Collectors.joining());
        return "warning: " + Cells.shown(name) + " is " + range(found.column, sites, found.low) + ", but "
                + range(found.column, sites, found.high)
                + "; if the units differ, call rescale(" + Cells.literal(name) + ", " + rounded(factor)
                + (offset == 0 ? "" : ", " + rounded(offset)) + where + ")";
    }

    private static String range(TypedColumn column, Sites sites, List<Integer> some) {
        double[] values = sites.values(column, some);
        return rounded(values[0]) + " to " + rounded(values[values.length - 1]) + " at " + sites.listed(some);
    }

    private static String rounded(double value) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(6))
                .stripTrailingZeros()
                .toPlainString();
    }
}
