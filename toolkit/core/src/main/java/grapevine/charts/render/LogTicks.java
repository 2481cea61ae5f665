package grapevine.charts.render;

import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.internal.text.Typeface;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The ticks of a logarithmic axis, in plotly's terms. A short axis has plain numbers, such as 0.1, 0.2, 0.5, 1; a long
 * one has powers of ten.
 *
 * @param step {@code L0.05} for multiples of 0.05, {@code D2} for 1, 2, 5, or the number of decades between ticks
 * @param format {@link #PLAIN}, {@link #SCIENTIFIC}, {@code .2f} for two decimals, or empty for powers of ten
 */
record LogTicks(String step, String format) {
    private static final String PLAIN = ".1r";
    private static final String SCIENTIFIC = ".0e";
    private static final String ONE_TWO_FIVE = "D2";
    private static final String SUPERSCRIPTS = "⁰¹²³⁴⁵⁶⁷⁸⁹";
    private static final int MOST_TICKS = 10;

    /** The ticks that an axis names. */
    static LogTicks of(JsonNode axis) {
        String step = axis.path("dtick").asText("1"),
                format = axis.path("tickformat").asText();
        return new LogTicks(step.startsWith("D") ? ONE_TWO_FIVE : step, format);
    }

    /** Chooses ticks for the axis x or y, which is this many pixels long, if it is logarithmic and has none.
     * Its small ticks are named as plotly.js 2 names them, and {@code chart.js} draws them. */
    static void choose(ObjectNode figure, String letter, double length) {
        if (!(StillAxis.settings(figure, letter) instanceof ObjectNode axis)
                || !axis.path("type").asText().equals("log")
                || axis.has("minor")) return;
        Range ends = StillAxis.range(Shapes.of(figure), letter);
        axis.putObject("minor")
                .put("ticks", "outside")
                .put("dtick", AxisTicks.hasRoomForDigits(ends, length) ? "D1" : "1");
        if (axis.has("dtick") || axis.has("tickvals")) return;
        LogTicks ticks = choose(ends, length, letter.equals("x"));
        if (ticks.step.matches("\\d+")) axis.put("dtick", Integer.parseInt(ticks.step));
        else axis.put("dtick", ticks.step);
        axis.put("exponentformat", "power");
        if (!ticks.format.isEmpty()) axis.put("tickformat", ticks.format).put("hoverformat", ".4g");
    }

    static LogTicks choose(Range ends, double length, boolean horizontal) {
        double decades = Math.abs(Math.log10(ends.high() / ends.low()));
        boolean plain = ends.low() > 5e-5 && ends.high() < 2e5;
        LogTicks digits = new LogTicks(ONE_TWO_FIVE, plain ? PLAIN : SCIENTIFIC);
        if (decades < 1 && digits.values(ends).size() < 3) return multiples(ends, length);
        if (decades < 1.5
                || (decades < 2.5 && new LogTicks("1", "").values(ends).size() < 3)) {
            boolean oneDecade = new LogTicks("1", "").values(ends).size() < 2;
            if (oneDecade || digits.fit(ends, length, horizontal)) return digits;
        }
        LogTicks numbers = new LogTicks("1", PLAIN);
        if (plain && decades < 3.5 && numbers.fit(ends, length, horizontal)) return numbers;
        int step = (int) Math.max(1, Math.ceil(Math.rint(Math.min(decades, 700) / 1.03) / MOST_TICKS));
        while (step < decades / 2 && !new LogTicks("" + step, "").fit(ends, length, horizontal)) step++;
        return new LogTicks("" + step, "");
    }

    /** Evenly spaced round numbers, two at least. */
    private static LogTicks multiples(Range ends, double length) {
        double widest = (ends.high() - ends.low()) / (length < 200 ? 2 : 3);
        double unit = Math.pow(10, Math.floor(Math.log10(widest)));
        int digit = widest >= 5 * unit ? 5 : widest >= 2 * unit ? 2 : 1;
        String step = plain(digit * unit);
        int decimals = AxisTicks.decimals(new BigDecimal(step));
        return new LogTicks("L" + step, decimals > 0 && decimals < 7 ? "." + decimals + "f" : "");
    }

    /** Whether neighbouring labels stay apart. */
    private boolean fit(Range ends, double length, boolean horizontal) {
        List<Double> values = values(ends);
        double perDecade = length / Math.log10(ends.high() / ends.low());
        return IntStream.range(1, values.size()).allMatch(i -> {
            double low = values.get(i - 1), high = values.get(i);
            String both = (label(low) + label(high)).replaceAll("\\P{ASCII}", "0"); // plotly's exponents are wider
            double needed = Theme.PIXELS * (horizontal ? Typeface.SANS.width(both) / 2 : 1);
            return perDecade * Math.log10(high / low) >= needed + 3;
        });
    }

    /** The places of the ticks between two ends. */
    List<Double> values(Range ends) {
        DoubleStream values;
        if (step.startsWith("L")) {
            double unit = Double.parseDouble(step.substring(1));
            values = LongStream.rangeClosed((long) (ends.low() / unit), (long) (ends.high() / unit) + 1)
                    .mapToDouble(multiple -> multiple * unit);
        } else {
            boolean digits = step.equals(ONE_TWO_FIVE);
            int decades = digits ? 1 : (int) Math.max(1, Double.parseDouble(step));
            values = IntStream.rangeClosed(power(ends.low()), power(ends.high()))
                    .filter(power -> power % decades == 0)
                    .mapToDouble(power -> Math.pow(10, power))
                    .flatMap(ten -> digits ? DoubleStream.of(ten, 2 * ten, 5 * ten) : DoubleStream.of(ten));
        }
        return values.filter(value -> value >= ends.low() && value <= ends.high())
                .boxed()
                .toList();
    }

    private static int power(double number) {
        return (int) Math.max(-323, Math.min(308, Math.floor(Math.log10(number) + 1e-9)));
    }

    /** The text at a tick. */
    String label(double value) {
        int power = power(value);
        if (format.matches("\\.\\df")) return String.format(Locale.ROOT, "%" + format, value);
        if (format.equals(SCIENTIFIC))
            return String.format(Locale.ROOT, "%.0fe%+d", value / Math.pow(10, power), power);
        if (!format.isEmpty() || step.startsWith("L") || power == 0 || power == 1) return plain(value);
        StringBuilder text = new StringBuilder("10");
        for (int i = 0; i < ("" + power).length(); i++) {
            char digit = ("" + power).charAt(i);
            text.append(digit == '-' ? '⁻' : SUPERSCRIPTS.charAt(digit - '0'));
        }
        return text.toString();
    }

    private static String plain(double value) {
        BigDecimal rounded = new BigDecimal(value).round(new MathContext(12)).stripTrailingZeros();
        return Math.abs(power(value)) < 7 ? rounded.toPlainString() : rounded.toString();
    }
}
