package grapevine.charts.figure;

import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.core.measures.MetricInfo;
import grapevine.core.measures.MetricTable;
import java.math.BigDecimal;
import java.math.MathContext;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;

/** Axes and metrics in words, and units in which their numbers are short. */
public final class Quantity {

    /** What a metric can be drawn against, besides another metric. */
    public static final List<String> AXES = List.of("rounds", "messages", "bytes", "seconds", "time");

    private Quantity() {}

    /** A metric in words; a user's own metric keeps its name. */
    public static String words(String metric) {
        return MetricTable.of(metric).label();
    }

    /** The name of a table's column or of a factor in words: "local steps" for localSteps. Other names stay. */
    public static String column(String name) {
        if (!name.matches("[a-z]{2,}([A-Z][a-z]+)+(_[a-z0-9]+)?")) return name;
        return MetricTable.of(name).declared() ? words(name) : MetricTable.spaced(name);
    }

    /** Whether a metric's numbers are positive and spread over decades. */
    public static boolean spreads(String metric) {
        return MetricTable.of(metric).scale() == MetricInfo.Scale.LOGARITHMIC;
    }

    /** Whether a metric's numbers lie between 0 and 1. */
    static boolean isShare(String metric) {
        return MetricTable.of(metric).scale() == MetricInfo.Scale.SHARE;
    }

    /** An axis as titles name it, after {@code over}. */
    public static String over(String axis) {
        return switch (axis) {
            case "messages" -> "messages sent";
            case "bytes" -> "bytes sent";
            case "seconds" -> "time";
            case "time" -> "virtual time";
            default -> axis;
        };
    }

    /**
     * The unit for an axis.
     *
     * @param axis rounds, messages, bytes, seconds or time
     * @param largest the largest number on it
     */
    public static Unit unit(String axis, double largest) {
        return switch (axis) {
            case "rounds" -> new Unit("round", 1);
            case "time" -> new Unit("virtual time", 1);
            case "seconds" -> largest >= 7200 ? new Unit("hours", 3600, "hours") : new Unit("seconds", 1);
            case "messages" ->
                largest >= 1e7
                        ? new Unit("messages sent (millions)", 1e6, "millions")
                        : largest >= 1e4
                                ? new Unit("messages sent (thousands)", 1e3, "thousands")
                                : new Unit("messages sent", 1);
            case "bytes" -> bytes(largest);
            default -> throw new IllegalArgumentException("Bug: no unit for the axis " + axis);
        };
    }

    private static Unit bytes(double largest) {
        if (largest >= 2e9) return new Unit("data sent (GB)", 1e9, "GB");
        if (largest >= 2e6) return new Unit("data sent (MB)", 1e6, "MB");
        return largest >= 2e3 ? new Unit("data sent (kB)", 1e3, "kB") : new Unit("data sent (bytes)", 1);
    }

    /** A number as people read it: whole and large ones with commas, others with five significant digits. */
    public static String number(double value) {
        return number(value, 5);
    }

    /** A number as people read it: whole and large ones with commas, others with up to five significant digits. */
    public static String number(double value, int digits) {
        double size = Math.abs(value);
        if (!Double.isFinite(value)) return Double.toString(value);
        if (size < 1e15 && (size >= Math.pow(10, digits) || value == Math.rint(value)))
            return String.format(Locale.ROOT, "%,.0f", value + 0.0); // -0.0 + 0.0 is 0
        BigDecimal rounded =
                new BigDecimal(value).round(new MathContext(digits)).stripTrailingZeros();
        return size >= 1e-4 && size < 1e5
                ? rounded.toPlainString()
                : new DecimalFormat("0.####E0", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(rounded);
    }

    /**
     * A unit of an axis.
     *
     * @param words the title of the axis
     * @param size one of this unit, in the unit that was measured
     * @param name empty if it is the unit that was measured
     */
    public record Unit(String words, double size, String name) {
        private static final String KEY = "unit", SIZE = "unitSize";

        Unit(String words, double size) {
            this(words, size, "");
        }

        /** Notes it in an axis, so that later titles keep it. */
        public void write(ObjectNode axis) {
            if (!name.isEmpty()) axis.put(KEY, name).put(SIZE, size);
        }

        /** The name of the unit of an axis; empty if its numbers are those that were measured. */
        public static String of(JsonNode axis) {
            return axis.path(KEY).asText();
        }

        /** The size of the unit of an axis, in the unit that was measured. */
        public static double size(JsonNode axis) {
            return axis.path(SIZE).asDouble(1);
        }

        /** A title for an axis, with its unit in brackets unless the title names it. */
        public static String title(JsonNode axis, String text) {
            String name = of(axis);
            if (name.isEmpty() || List.of(text.split("\\P{L}+")).contains(name)) return text;
            return text.isEmpty() ? name : text + " (" + name + ")";
        }
    }
}
