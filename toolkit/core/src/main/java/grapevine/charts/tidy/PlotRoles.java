package grapevine.charts.tidy;

import grapevine.base.Changeable;
import java.util.List;
import java.util.stream.Stream;

/**
 * The columns that play each part in a plot.
 *
 * @param colours the first gives the hue, and the others the dashes and symbols
 * @param curves whether whole curves are drawn, or single measurements
 * @param rounds those of the single measurements; empty for the last
 * @param baseline the factor and the name of its value from which differences are drawn; else empty
 */
public record PlotRoles(
        String x,
        List<String> ys,
        List<String> colours,
        List<String> panels,
        List<String> labels,
        boolean curves,
        List<Integer> rounds,
        List<String> baseline)
        implements Changeable<PlotRoles> {
    /** The factor that is coloured first. */
    public static final String ALGORITHM = "algorithm";

    public static PlotRoles of(String x, List<String> ys, boolean curves) {
        return new PlotRoles(x, ys, List.of(), List.of(), List.of(), curves, List.of(), List.of());
    }

    /** All columns that are named. */
    public List<String> columns() {
        return Stream.of(List.of(x), ys, colours, panels, labels)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Whether it is a heat map: two factors, coloured by a metric. */
    public boolean isMap(PlotData data) {
        return data.factors().contains(x)
                && ys.size() == 1
                && data.factors().contains(ys.get(0))
                && colours.size() == 1
                && data.isMeasure(colours.get(0));
    }

    /** The metrics whose means are shown; one of the columns if all are factors. */
    public List<String> metrics(PlotData data) {
        return isMap(data)
                ? colours
                : ys.size() == 1 && !data.isMeasure(ys.get(0)) && data.isMeasure(x) ? List.of(x) : ys;
    }
}
