package grapevine.charts.render;

import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.TimeScale;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;

/**
 * The ticks of an axis and their labels, which do not touch each other.
 *
 * @param minor the places of the small ticks of a logarithmic axis
 * @param degrees by which the labels are slanted
 */
public record AxisTicks(List<Tick> major, List<Double> minor, double degrees) {
    private static final double GAP = 4; // pixels between two labels side by side
    private static final double ROW = 13; // pixels from one label to the next below it
    private static final double DECADE = 24; // pixels that the small ticks of a decade need
    private static final int MOST = 1000;

    /** A tick; its label may be empty. */
    public record Tick(double value, String label) {}

    /** The ticks of an axis with these ends, which is this many pixels long. */
    static AxisTicks of(JsonNode figure, String id, Range ends, double length) {
        Spacing spacing = new Spacing(Typesetter.of(figure), ends, length, id.equals("x"));
        if (!StillAxis.names(figure, id).isEmpty()) return NameTicks.of(figure, id, spacing);
        JsonNode settings = StillAxis.settings(figure, id);
        if (settings.has(LogGaps.ZERO)) return withZero(settings, spacing);
        List<Tick> ticks;
        Optional<TimeScale> time =
                TimeScale.of(settings).filter(scale -> Math.max(-ends.low(), ends.high()) < TimeTicks.FARTHEST);
        if (settings.has("tickvals")) {
            ticks = chosen(settings.path("tickvals"), ends);
            if (time.isPresent())
                ticks = labelled(ticks.stream().map(Tick::value).toList(), time.get()::text);
        } else if (time.isPresent()) ticks = TimeTicks.of(time.get(), spacing);
        else if (ends.log()) {
            LogTicks log = settings.has("dtick")
                    ? LogTicks.of(settings)
                    : LogTicks.choose(StillAxis.range(figure, id), length, spacing.horizontal);
            ticks = labelled(log.values(ends), log::label);
        } else ticks = round(settings.path("dtick").asDouble(), spacing, Words.isForPaper(figure));
        return new AxisTicks(spacing.thinned(ticks), ends.log() ? minor(ends, length) : List.of(), 0);
    }

    /** The ticks of a logarithmic axis with a place for zeros. */
    private static AxisTicks withZero(JsonNode settings, Spacing spacing) {
        Range above = new Range(settings.path(LogGaps.BREAK).asDouble(), spacing.ends.high(), true).widened(-0.015);
        double length = spacing.length * (1 - spacing.ends.share(above.low()));
        LogTicks log = LogTicks.choose(above, length, spacing.horizontal);
        List<Tick> ticks = new ArrayList<>(
                settings.has("tickvals")
                        ? chosen(settings.path("tickvals"), above)
                        : labelled(log.values(above), log::label));
        ticks.add(0, new Tick(settings.path(LogGaps.ZERO).asDouble(), "0"));
        return new AxisTicks(spacing.thinned(ticks), minor(above, length), 0);
    }

    /** The major ticks of such an axis outside a figure. */
    public static List<Tick> of(Range ends, double length, boolean horizontal) {
        Spacing spacing = new Spacing(Typesetter.of(JsonNode.MISSING), ends, length, horizontal);
        if (!ends.log()) return spacing.thinned(round(0, spacing, false));
        LogTicks log = LogTicks.choose(ends, length, horizontal);
        return spacing.thinned(labelled(log.values(ends), log::label));
    }

    private static List<Tick> labelled(List<Double> values, DoubleFunction<String> label) {
        return values.stream().map(value -> new Tick(value, label.apply(value))).toList();
    }

    private static List<Tick> chosen(JsonNode values, Range ends) {
        List<Double> shown = new ArrayList<>();
        for (JsonNode value : values)
            if (value.asDouble() >= ends.low() && value.asDouble() <= ends.high()) shown.add(value.asDouble());
        shown.sort(Comparator.naturalOrder());
        if (ends.log() || shown.stream().anyMatch(AxisTicks::isScientific)) return labelled(shown, AxisTicks::label);
        int decimals = shown.stream()
                .mapToInt(value -> decimals(BigDecimal.valueOf(value)))
                .max()
                .orElse(0);
        return labelled(shown, value -> plain(BigDecimal.valueOf(value), decimals));
    }

    private static boolean isScientific(double value) {
        return value != 0 && (Math.abs(value) < 1e-5 || Math.abs(value) >= 1e7);
    }

    /** How many decimals a number needs. */
    static int decimals(BigDecimal number) {
        return Math.max(0, number.stripTrailingZeros().scale());
    }

    private static String plain(BigDecimal number, int decimals) {
        return number.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString().replace('-', '−');
    }

    /** A chosen number as it was typed. */
    static String label(double value) {
        return label(BigDecimal.valueOf(value), isScientific(value));
    }

    private static String label(BigDecimal number, boolean scientific) {
        BigDecimal digits = number.stripTrailingZeros();
        int power = digits.precision() - digits.scale() - 1;
        String text = scientific && number.signum() != 0
                ? digits.scaleByPowerOfTen(-power).toPlainString() + (power < 0 ? "e" : "e+") + power
                : digits.toPlainString();
        return text.replace('-', '−');
    }

    /** Multiples of the given step if that is above 0, or of the one that plotly takes; of a larger one if they touch. */
    private static List<Tick> round(double given, Spacing spacing, boolean paper) {
        double span = spacing.ends.high() - spacing.ends.low();
        if (!(span > 0) || Double.isInfinite(span)) return List.of();
        double apart = paper ? (spacing.horizontal ? 45 : 28) : spacing.horizontal ? 80 : 40; // small plots need more
        double count = Math.max(4, Math.min(9, spacing.length / apart)) + 1;
        BigDecimal step = given > span / MOST ? BigDecimal.valueOf(given) : above(BigDecimal.valueOf(span / count));
        List<Tick> ticks = multiples(step, spacing.ends);
        while (!spacing.thinned(ticks).equals(ticks)) {
            step = above(step);
            List<Tick> fewer = multiples(step, spacing.ends);
            if (fewer.size() < 2) break;
            ticks = fewer;
        }
        return ticks;
    }

    /** The next larger number that begins with 1, 2 or 5 and has no other digit. */
    private static BigDecimal above(BigDecimal number) {
        BigDecimal first = number.round(new MathContext(1, RoundingMode.FLOOR)).stripTrailingZeros();
        int digit = first.unscaledValue().intValue();
        return BigDecimal.valueOf(digit < 2 ? 2 : digit < 5 ? 5 : 10, first.scale());
    }

    private static List<Tick> multiples(BigDecimal step, Range ends) {
        double largest = Math.max(Math.abs(ends.low()), Math.abs(ends.high()));
        BigDecimal high = BigDecimal.valueOf(ends.high()),
                first = BigDecimal.valueOf(ends.low()).divide(step, 0, RoundingMode.CEILING);
        List<Tick> ticks = new ArrayList<>();
        for (BigDecimal value = first.multiply(step); value.compareTo(high) <= 0; value = value.add(step))
            ticks.add(new Tick(
                    value.doubleValue(),
                    largest < 1e-4 || largest >= 1e7 ? label(value, true) : plain(value, decimals(step))));
        return ticks;
    }

    /** Whether a logarithmic axis has room for a small tick at every digit, and not only at every decade. */
    static boolean hasRoomForDigits(Range ends, double length) {
        return length >= DECADE * (Math.log10(ends.high()) - Math.log10(ends.low()));
    }

    private static List<Double> minor(Range ends, double length) {
        int from = (int) Math.floor(Math.log10(ends.low())), to = (int) Math.floor(Math.log10(ends.high()));
        int digits = hasRoomForDigits(ends, length) ? 9 : length >= GAP * (to - from) ? 1 : 0;
        List<Double> places = new ArrayList<>();
        for (int power = from; power <= to; power++)
            for (int digit = 1; digit <= digits; digit++) places.add(digit * Math.pow(10, power));
        places.removeIf(place -> place < ends.low() || place > ends.high());
        return places;
    }

    /** How much room the labels of an axis have. */
    record Spacing(Typesetter type, Range ends, double length, boolean horizontal) {

        /** The same ticks in rising order, without each label that would touch the one before. */
        List<Tick> thinned(List<Tick> ticks) {
            List<Tick> thinned = new ArrayList<>();
            double free = Double.NEGATIVE_INFINITY;
            for (Tick tick : ticks) {
                double middle = length * ends.share(tick.value), half = extent(tick.label) / 2;
                boolean fits = middle - half >= free - 1e-6;
                thinned.add(fits ? tick : new Tick(tick.value, ""));
                if (fits) free = middle + half;
            }
            return thinned;
        }

        /** The pixels that an upright label takes along the axis, with the gap to the next. */
        double extent(String label) {
            return horizontal
                    ? type.width(label, Theme.PIXELS) + GAP
                    : type.height(label, Theme.PIXELS) - Frame.LINE + ROW;
        }
    }
}
