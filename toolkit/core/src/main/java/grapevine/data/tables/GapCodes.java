package grapevine.data.tables;

import it.unimi.dsi.fastutil.doubles.Double2IntMap;
import it.unimi.dsi.fastutil.doubles.Double2IntOpenHashMap;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Refuses numbers that probably stand for a missing value, such as -999, or 0 in every row of one site. */
final class GapCodes {

    private static final int MIN_ROWS = 10, MAX_CODES = 3, MIN_OTHERS = 10, KEPT = 16;
    private static final Pattern NINES = Pattern.compile("-?9{2,}(\\.9+)?"),
            CODE = Pattern.compile("-\\d+|9{2,}\\d|([78])\\1+|32767|65535|2147483647");

    private GapCodes() {}

    /** A code, and the sites that have it in nearly all rows, if only that shows it. */
    private record Found(TypedColumn column, double value, List<Integer> sites) {}

    /** Whether a number is one of the usual codes, such as -999 or 9999. */
    static boolean isCommon(double value) {
        return NINES.matcher(BigDecimal.valueOf(value).stripTrailingZeros().toPlainString())
                .matches();
    }

    /** Checks all columns together, the label last, since a code in one makes it likely in the others. */
    static void doubt(List<TypedColumn> columns, Sites sites, Report report) {
        List<TypedColumn> numbers =
                columns.stream().filter(TypedColumn::isNumbers).toList();
        List<Found> all = new ArrayList<>();
        for (TypedColumn column : numbers) {
            if (column.values.length < MIN_ROWS) continue;
            for (int sign : new int[] {1, -1}) {
                Extremes end = new Extremes(column, sign);
                List<Double> codes = end.codes();
                codes.forEach(code -> all.add(new Found(column, code, List.of())));
                if (codes.isEmpty() && end.size > 0) atSites(column, sign * end.values[0], sites, all);
            }
        }
        for (double code : all.stream()
                .mapToDouble(Found::value)
                .filter(value -> value < 0)
                .distinct()
                .toArray())
            for (TypedColumn column : numbers)
                if (isOnlyNegative(code, column, all)) all.add(new Found(column, code, List.of()));
        for (Found found : all) {
            String name = found.column.encoding.name(), mark = found.column.text(found.value);
            int row = (found.sites.isEmpty() ? IntStream.range(0, found.column.values.length) : sites.rows(found.sites))
                    .filter(at -> found.column.values[at] == found.value)
                    .findFirst()
                    .orElseThrow();
            report.doubt(
                    name,
                    sites.place(row) + " needs a measurement in " + Cells.shown(name) + ", got " + mark
                            + (found.sites.isEmpty()
                                    ? ", which is far from the other numbers"
                                    : " as in nearly all rows of " + sites.listed(found.sites)
                                            + ", far from the numbers elsewhere"),
                    Cells.call("missingIn", name, mark)
                            + (found.column == columns.get(columns.size() - 1)
                                    ? ".dropUnlabelled(true)"
                                    : ".fillMissing(true)"),
                    "it marks a gap");
        }
    }

    /** A code of other columns counts in this one too if no other number here is as far below 0. */
    private static boolean isOnlyNegative(double code, TypedColumn column, List<Found> all) {
        return all.stream().noneMatch(found -> found.column == column && found.value == code)
                && code < -1
                && Arrays.stream(column.values).anyMatch(value -> value == code)
                && Arrays.stream(column.values).noneMatch(value -> value != code && value < code / 2);
    }

    /** An extreme value that fills some sites, while the column varies at others and stays well away from it. */
    private static void atSites(TypedColumn column, double extreme, Sites sites, List<Found> all) {
        if (extreme != 0 && !CODE.matcher(column.text(extreme)).matches()) return;
        List<Integer> filled = new ArrayList<>(), varied = new ArrayList<>();
        for (int site = 0; site < sites.count(); site++) {
            double[] values = sites.values(column, List.of(site));
            if (values.length < Sites.MIN_ROWS) continue;
            if (Arrays.stream(values).filter(value -> value == extreme).count() >= 0.9 * values.length)
                filled.add(site);
            else if (Arrays.stream(values).distinct().count() >= Sites.MIN_ROWS) varied.add(site);
        }
        double[] distances = Arrays.stream(sites.values(column, varied))
                .map(value -> Math.abs(value - extreme))
                .filter(distance -> distance > 0)
                .sorted()
                .toArray();
        int n = distances.length;
        if (filled.isEmpty() || Arrays.stream(distances).distinct().count() < MIN_OTHERS) return;
        if (distances[n / 50] > distances[3 * n / 4] - distances[n / 4]) all.add(new Found(column, extreme, filled));
    }

    /** The smallest different values of a column, or with the sign -1 the largest, and how often each occurs. */
    private static final class Extremes {
        private final TypedColumn column;
        private final int sign;
        private final double[] values = new double[KEPT];
        private final Double2IntMap counts = new Double2IntOpenHashMap();
        private int size;
        private double far = Double.NEGATIVE_INFINITY;

        Extremes(TypedColumn column, int sign) {
            this.column = column;
            this.sign = sign;
            for (double cell : column.values) if (!Double.isNaN(cell)) add(sign * cell + 0.0);
        }

        private void add(double value) {
            far = Math.max(far, value);
            if (size == KEPT && value > values[KEPT - 1]) return;
            if (counts.merge(value, 1, Integer::sum) > 1) return;
            int at = -Arrays.binarySearch(values, 0, size, value) - 1;
            if (size == KEPT) counts.remove(values[--size]);
            System.arraycopy(values, at, values, at + 1, size++ - at);
            values[at] = value;
        }

        /** The most values, up to three, that are all like codes and stand apart from the rest. */
        List<Double> codes() {
            for (int count = Math.min(MAX_CODES, size - 2); count > 0; count--) {
                int codes = count;
                if (standsApart(codes) && IntStream.range(0, codes).allMatch(k -> isLikeCode(k, codes)))
                    return IntStream.range(0, codes)
                            .mapToObj(k -> sign * values[k] + 0.0)
                            .toList();
            }
            return List.of();
        }

        /** Further from the rest than these are apart, or the only negative numbers among many. */
        private boolean standsApart(int codes) {
            double last = values[codes - 1], next = values[codes], gap = next - last;
            if (gap > far - next && gap > Math.abs(last) / 2) return true;
            if (sign < 0 || last >= 0 || next < 0 || size < codes + MIN_OTHERS) return false;
            double step = (values[size - 1] - next) / (size - 1 - codes);
            return gap > 3 * step || counts.get(last) > 3 * usualCount(codes);
        }

        /** Nines always are. Other numbers must repeat, and look like a code or be a 0 that is much more frequent than the rest. */
        private boolean isLikeCode(int k, int codes) {
            String text = column.text(sign * values[k]);
            int count = counts.get(values[k]);
            if (NINES.matcher(text).matches()) return true;
            if (CODE.matcher(text).matches())
                return size >= codes + (values[k] < -1 ? 2 : Sites.MIN_ROWS)
                        && (count > 1 || (codes > 1 && text.matches("-?(\\d)\\1+\\d")));
            return values[k] == 0 && size >= codes + MIN_OTHERS && count > 2 * usualCount(codes);
        }

        private double usualCount(int codes) {
            return IntStream.range(codes, size)
                    .map(k -> counts.get(values[k]))
                    .average()
                    .orElse(0);
        }
    }
}
