package grapevine.charts.figure;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Gives the curves that a style does not name another look, where they could be taken for one that it names. */
public final class SpareLooks {

    private SpareLooks() {}

    /**
     * Changes the colours, unless the style names none of these curves.
     *
     * @param reserved the colours of the style, by the names of their curves, which the chart need not all have
     */
    public static void colors(List<NamedCurve> curves, Map<String, String> reserved) {
        if (curves.stream().noneMatch(curve -> reserved.containsKey(curve.name()))) return;
        for (NamedCurve curve : curves) {
            if (reserved.containsKey(curve.name())
                    || colors(curve).noneMatch(color -> Look.isAlike(color, reserved.values()))) continue;
            List<String> taken = new ArrayList<>(reserved.values());
            curves.stream().flatMap(SpareLooks::colors).forEach(taken::add);
            curve.color(Css.color(Look.spare(taken)));
        }
    }

    private static Stream<String> colors(NamedCurve curve) {
        return Stream.concat(values(curve, "/line/color"), values(curve, "/marker/color"))
                .filter(Css::isColor)
                .map(color -> Css.hex(Css.color(color)))
                .distinct();
    }

    /** The same for dashes and the shapes of dots, as long as unused ones are left. */
    public static void shapes(List<NamedCurve> curves, Set<String> named) {
        replace(curves, named, "/line/dash", Look.DASHES, NamedCurve::dash);
        replace(curves, named, "/marker/symbol", Look.SYMBOLS, NamedCurve::symbol);
    }

    private static void replace(
            List<NamedCurve> curves,
            Set<String> named,
            String key,
            List<String> all,
            BiConsumer<NamedCurve, String> set) {
        List<String> reserved = curves.stream()
                .filter(curve -> named.contains(curve.name()))
                .flatMap(curve -> values(curve, key))
                .toList();
        for (NamedCurve curve : curves) {
            if (named.contains(curve.name()) || values(curve, key).noneMatch(reserved::contains)) continue;
            List<String> taken =
                    curves.stream().flatMap(other -> values(other, key)).toList();
            all.stream().filter(value -> !taken.contains(value)).findFirst().ifPresent(free -> set.accept(curve, free));
        }
    }

    private static Stream<String> values(NamedCurve curve, String key) {
        return curve.traces().stream().map(trace -> trace.at(key).asText());
    }
}
