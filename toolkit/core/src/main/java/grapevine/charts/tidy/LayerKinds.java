package grapevine.charts.tidy;

import static grapevine.base.Records.require;

import grapevine.charts.figure.Quantity;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses how a layer is drawn if no call has said so, and rejects a kind that does not suit its columns.
 *
 * @param sideways whether the first layer has its names along y
 */
record LayerKinds(PlotRoles roles, boolean sideways) {

    /** Few numbers that were chosen, unlike the rounds at which a run was measured. */
    static boolean isFactor(Layer layer) {
        return layer.x()
                .filter(x -> !x.name().equals("round") && !Quantity.AXES.contains(x.name()) && x.hasFewValues())
                .isPresent();
    }

    /** The layer with its values as y, with a kind, and with an x unless it has bins or stands at its own name. */
    Layer prepared(Layer given) {
        Layer layer = given.upright();
        boolean table = layer.source() == Layer.Source.TABLE;
        if (layer.x().isEmpty() && layer.y().isText()) {
            PlotKind kind = layer.kind()
                    .filter(chosen -> !chosen.hasBins() && chosen != PlotKind.BOXES)
                    .orElse(PlotKind.BARS);
            return layer.with(layer.y(), DataColumn.count(layer.y().size())).drawn(Optional.of(kind), true);
        }
        require(
                !layer.y().isText(),
                "a plot needs numbers for x or for y, got texts for both; colour(column) with a column of numbers makes a heat map");
        require(
                layer.x().isEmpty()
                        || given.isSideways() == sideways
                        || !layer.x().get().isText(),
                "and(name, x, y) needs its names along the same axis as before, got them along the other");
        PlotKind kind = layer.kind().orElseGet(() -> usual(layer));
        require(kind != PlotKind.HEAT_MAP, "heatMap() needs one matrix or one table, got more");
        require(
                !kind.hasBins() || layer.x().isEmpty(),
                kind.call
                        + " needs one column or array, got x and y; Plot.of(table, y).colour(x) has a histogram for each x");
        require(
                layer.interval().isEmpty()
                        || !(kind.hasBins() || kind == PlotKind.BOXES || kind == PlotKind.STACKED_BARS),
                "interval(...) needs lines, dots or bars, got " + kind.call);
        boolean whole = kind.hasBins() || kind == PlotKind.BOXES || (table && kind.isWide());
        if (kind == PlotKind.LINES && table && isFactor(layer)) kind = PlotKind.JOINED_DOTS;
        Layer placed = layer.x().isPresent() || whole
                ? layer
                : layer.with(DataColumn.index("", layer.y().size()), layer.y());
        return placed.drawn(Optional.of(kind), true);
    }

    /** Lines where the order of x or its repetition suggests them, and otherwise dots. */
    private PlotKind usual(Layer layer) {
        boolean table = layer.source() == Layer.Source.TABLE;
        if (layer.x().isEmpty()) return table ? PlotKind.HISTOGRAM : PlotKind.LINES;
        DataColumn x = layer.x().get();
        if (x.isText()) return PlotKind.DOTS;
        if (!roles.labels().isEmpty() && table) return PlotKind.DOTS;
        if (layer.source() == Layer.Source.MATRIX || (table && isRepeated(x))) return PlotKind.LINES;
        Collection<int[]> curves = layer.split(Stream.concat(roles.panels().stream(), roles.colours().stream())
                        .toList())
                .values();
        return 2 * curves.size() <= x.size() && curves.stream().allMatch(rows -> isOrdered(x, rows))
                ? PlotKind.LINES
                : PlotKind.DOTS;
    }

    /** Whether each x has two rows on average, or most rows share a whole one, as when a seed has stopped early. */
    private static boolean isRepeated(DataColumn x) {
        double[] places = x.distinct();
        return 2 * places.length <= x.size()
                || (4 * places.length < 3 * x.size() && Arrays.stream(places).allMatch(at -> at == Math.rint(at)));
    }

    private static boolean isOrdered(DataColumn x, int[] rows) {
        double[] all =
                Arrays.stream(rows).mapToDouble(x::get).filter(Double::isFinite).toArray();
        return IntStream.range(1, all.length).allMatch(k -> all[k - 1] < all[k])
                || IntStream.range(1, all.length).allMatch(k -> all[k - 1] > all[k]);
    }
}
