package grapevine.charts.figure;

import grapevine.charts.json.ObjectNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.DoubleSummaryStatistics;
import java.util.stream.DoubleStream;

/**
 * The two ends of an axis.
 *
 * @param low the lower end
 * @param high the upper end, above the lower one
 * @param log whether the axis is logarithmic, with both ends above 0
 */
public record Range(double low, double high, boolean log) {

    private static final double AIR = 0.04; // around the numbers

    /** The share of its length by which an axis is longer at both ends, so that dots there are whole. */
    public static final double RIM = 0.015;

    public Range {
        low = finite(low);
        high = finite(high);
    }

    private static double finite(double end) {
        return Math.clamp(end, -Double.MAX_VALUE, Double.MAX_VALUE);
    }

    public Range(double low, double high) {
        this(low, high, false);
    }

    /** From zero to the largest number. */
    public static Range upTo(double largest) {
        return new Range(0, largest > 0 ? largest : 1);
    }

    /** Around all finite numbers of a metric; logarithmic if it usually spreads over decades and one is above 0. */
    public static Range of(String metric, double... numbers) {
        boolean log = Quantity.spreads(metric) && DoubleStream.of(numbers).anyMatch(number -> number > 0);
        return log ? logarithmic(numbers) : linear(metric, numbers);
    }

    /** Around all finite numbers of a metric, and within 0 and 1 if it is a share. */
    public static Range linear(String metric, double... numbers) {
        Range around = around(numbers);
        boolean share = Quantity.isShare(metric) && ends(numbers).getMax() <= 1 + AIR; // a user's may be in percent
        return share ? new Range(Math.max(0, around.low), Math.min(1, around.high)) : around;
    }

    /** Around all finite numbers, with some air. */
    public static Range around(double... numbers) {
        DoubleSummaryStatistics ends = ends(numbers);
        if (ends.getCount() == 0) return new Range(0, 1);
        double low = ends.getMin(), high = ends.getMax();
        double air = high > low ? AIR * (high - low) : low == 0 ? 1 : 0.1 * Math.abs(low);
        return new Range(low >= 0 && low - air < 0 ? 0 : low - air, Math.max(high + air, Math.nextUp(low)));
    }

    /** From the lowest to the highest finite number. */
    public static Range exactly(double... numbers) {
        DoubleSummaryStatistics ends = ends(numbers);
        if (ends.getCount() == 0) return new Range(0, 1);
        return new Range(
                ends.getMin(),
                ends.getMax() > ends.getMin() ? ends.getMax() : ends.getMin() + Math.max(1, Math.ulp(ends.getMin())));
    }

    /** Around the finite numbers above 0 on a logarithmic axis, with some air. */
    public static Range logarithmic(double... numbers) {
        DoubleSummaryStatistics ends =
                ends(DoubleStream.of(numbers).filter(number -> number > 0).toArray());
        if (ends.getCount() == 0) return new Range(0.1, 1, true);
        if (ends.getMax() > ends.getMin() * (1 + 1e-9))
            return new Range(ends.getMin(), ends.getMax(), true).widened(AIR);
        return new Range(Math.max(Double.MIN_VALUE, ends.getMin() / 2), 2 * ends.getMax(), true);
    }

    /** Longer at both ends by a share of its length. */
    public Range widened(double share) {
        if (!log) return new Range(low - share * (high - low), high + share * (high - low));
        double factor = Math.pow(10, share * (Math.log10(high) - Math.log10(low)));
        return new Range(Math.max(Double.MIN_VALUE, low / factor), high * factor, true);
    }

    /** Where a number lies, from 0 at the lower end to 1 at the upper one. */
    public double share(double number) {
        if (Double.isInfinite(high - low)) return new Range(low / 2, high / 2).share(number / 2);
        if (!log) return (number - low) / (high - low);
        return (Math.log10(number) - Math.log10(low)) / (Math.log10(high) - Math.log10(low));
    }

    /** The same, but numbers outside it lie at its ends. */
    public double clampedShare(double number) {
        return Math.max(0, Math.min(1, share(floor(number))));
    }

    /** Whole decades around the finite numbers above 0. */
    public static Range decades(double... numbers) {
        DoubleSummaryStatistics ends =
                ends(DoubleStream.of(numbers).filter(number -> number > 0).toArray());
        if (ends.getCount() == 0) return new Range(0.1, 1, true);
        int low = (int) Math.floor(Math.log10(ends.getMin()) + 1e-9);
        int high = (int) Math.ceil(Math.log10(ends.getMax()) - 1e-9);
        return new Range(Math.pow(10, low), Math.pow(10, Math.max(high, low + 1)), true);
    }

    private static DoubleSummaryStatistics ends(double... numbers) {
        return DoubleStream.of(numbers).filter(Double::isFinite).summaryStatistics();
    }

    /** Gives an axis these ends. */
    public void write(ObjectNode axis) {
        axis.put("type", log ? "log" : "linear").put("exponentformat", log ? "power" : "e");
        double from = log ? Math.log10(low) : low, to = log ? Math.log10(high) : high, rim = RIM * (to - from);
        axis.putArray("range").add(finite(from - rim)).add(finite(to + rim));
    }

    /** A number as the axis can show it, NaN if it cannot. */
    public double shown(double number) {
        return Double.isFinite(number) && (!log || number > 0) ? number : Double.NaN;
    }

    /** The lower end instead of what lies below a logarithmic axis. */
    public double floor(double number) {
        return log ? Math.max(low, number) : number;
    }

    /** A number as exactly as a picture of this range can show it. */
    public double rounded(double number) {
        double digits = 5 - Math.floor(Math.log10(high - low));
        if (!Double.isFinite(number) || !(Math.abs(digits) < 300)) return number;
        BigDecimal exact = new BigDecimal(number);
        return (log ? exact.round(new MathContext(6)) : exact.setScale((int) digits, RoundingMode.HALF_EVEN))
                .doubleValue();
    }
}
