package grapevine.charts.internal.figure;

import java.util.List;
import java.util.function.BiFunction;

/** Adds a lasting note to the subtitle of a finished chart, so that its class needs no public method for this. */
public final class ChartNotes {
    private static BiFunction<Object, String, Object> adder;

    private ChartNotes() {}

    /** Called by the class of charts. */
    public static void declare(BiFunction<Object, String, Object> access) {
        adder = access;
    }

    /** The chart with these remarks on all its numbers; the same chart if there are none. */
    @SuppressWarnings("unchecked") // the adder gives a chart for a chart
    public static <C> C add(C chart, List<String> remarks) {
        return remarks.isEmpty() ? chart : (C) adder.apply(chart, String.join("; ", remarks));
    }
}
