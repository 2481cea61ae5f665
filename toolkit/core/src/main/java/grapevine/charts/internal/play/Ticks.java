package grapevine.charts.internal.play;

import grapevine.charts.internal.figure.Range;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The numbers and words on a frame's axes and legends. */
final class Ticks {
    private static final int MOST = 6; // intervals on an axis

    private Ticks() {}

    /** Round numbers within a range. */
    static List<Double> of(Range range) {
        if (range.log()) {
            int low = (int) Math.round(Math.log10(range.low())), high = (int) Math.round(Math.log10(range.high()));
            int step = (high - low + MOST - 1) / MOST;
            return IntStream.iterate(high, power -> power >= low, power -> power - step)
                    .mapToObj(power -> Math.pow(10, power))
                    .toList();
        }
        double step = step(range.high() - range.low());
        return LongStream.rangeClosed(
                        (long) Math.ceil(range.low() / step - 1e-9), (long) Math.floor(range.high() / step + 1e-9))
                .limit(2 * MOST)
                .mapToObj(k -> k * step)
                .toList();
    }

    /** The distance between the ticks of an axis of this length: 1, 2 or 5 times a power of ten. */
    static double step(double length) {
        double power = Math.pow(10, Math.floor(Math.log10(length / MOST)));
        return DoubleStream.of(1, 2, 5)
                .map(factor -> factor * power)
                .filter(step -> length <= MOST * step)
                .findFirst()
                .orElse(10 * power);
    }

    /** How far up a range a number lies, from 0 to 1; numbers outside it lie at its ends. */
    static double share(Range range, double number) {
        double share = range.log()
                ? Math.log(range.floor(number) / range.low()) / Math.log(range.high() / range.low())
                : (number - range.low()) / (range.high() - range.low());
        return Math.max(0, Math.min(1, share));
    }

    /** With two or three digits, such as {@code 0.93}, {@code 120} or {@code 3e-7}. */
    static String brief(double number) {
        double size = Math.abs(number);
        if (!Double.isFinite(number)) return String.valueOf(number);
        if (size != 0 && (size < 1e-3 || size >= 1e5))
            return String.format(Locale.ROOT, "%.0e", number).replaceAll("e\\+?(-?)0?", "e$1");
        return plain(number, size < 1 ? 2 : 3);
    }

    /** A tick with as many digits as tell it from the next. */
    static String label(double tick) {
        double size = Math.abs(tick);
        if (size == 0 || (size >= 1e-3 && size < 1e7)) return plain(tick, 7);
        return String.format(Locale.ROOT, "%.2e", tick).replaceAll("\\.?0*e\\+?(-?)0?", "e$1");
    }

    private static String plain(double number, int digits) {
        return BigDecimal.valueOf(number)
                .round(new MathContext(digits))
                .stripTrailingZeros()
                .toPlainString();
    }

    static String shortened(String words, int letters) {
        if (words.codePointCount(0, words.length()) <= letters) return words;
        return words.substring(0, words.offsetByCodePoints(0, letters - 1)) + "…";
    }
}
