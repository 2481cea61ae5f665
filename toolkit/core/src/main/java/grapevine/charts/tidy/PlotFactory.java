package grapevine.charts.tidy;

import java.lang.invoke.MethodHandles;
import java.util.function.BiFunction;

/** Makes a plot for the results of a sweep, so that its class needs no public constructor. */
public final class PlotFactory {
    private static BiFunction<PlotData, PlotRoles, Object> constructor;

    private PlotFactory() {}

    /** Called by the class of plots. */
    public static void declare(BiFunction<PlotData, PlotRoles, Object> access) {
        constructor = access;
    }

    public static <P> P create(Class<P> type, PlotData data, PlotRoles roles) {
        try {
            MethodHandles.lookup().ensureInitialized(type);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: " + type + " is not public", e);
        }
        return type.cast(constructor.apply(data, roles));
    }
}
