package grapevine.charts.tidy;

import static grapevine.base.Records.require;

import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.TimeScale;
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
                .filter(x -> x.time().isEmpty() && x.hasFewValues())
                .filter(x -> !x.name().equals("round") && !Quantity.AXES.contains(x.name()))
                .isPresent();
    }

    /** The layer with its values as y, with a kind, and with an x unless it has bins or stands at its own name. */
    Layer prepared(Layer given) {
        Layer layer = given.upright();
        boolean table = layer.source() == Layer.Source.TABLE;
        requireNumbers(given);
        boolean days = layer.y().isDates()
                && !layer.y().time().equals(Optional.of(TimeScale.INSTANTS))
                && layer.kind().filter(PlotKind::hasBins).isEmpty();
        if (layer.x().isEmpty() && (layer.y().isText() || days)) {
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
        if (kind == PlotKind.LINES && table && isFactor(layer) && !hasOwnClocks(layer)) kind = PlotKind.JOINED_DOTS;
        Layer placed = layer.x().isPresent() || whole
                ? layer
                : layer.with(DataColumn.index("", layer.y().size()), layer.y());
        return placed.drawn(Optional.of(kind), true);
    }

    /** Texts among numbers are names only if a call says so, or if they are few and along x or counted, as in 0.1, 1 and iid. */
    private static void requireNumbers(Layer layer) {
        boolean wide =
                layer.kind().filter(kind -> kind.isWide() && !kind.hasBins()).isPresent();
        boolean counted =
                layer.x().isEmpty() && layer.y().isText() && layer.y().hasFewValues() && isRepeated(layer.y());
        if (!(wide || counted) || layer.x().filter(DataColumn::isText).isPresent())
            layer.y().requireNoTextAmongNumbers("y");
        if (!wide && !layer.kind().equals(Optional.of(PlotKind.DOTS)))
            layer.x().filter(x -> !x.hasFewValues()).ifPresent(x -> x.requireNoTextAmongNumbers("x"));
    }

    private Collection<int[]> curves(Layer layer) {
        return layer.split(Stream.concat(roles.panels().stream(), roles.colours().stream())
                        .toList())
                .values();
    }

    private boolean hasOwnClocks(Layer layer) {
        return curves(layer).stream()
                .anyMatch(rows -> Repetitions.of(layer, rows).isPresent());
    }

    /** Lines where the order of x or its repetition suggests them, and otherwise dots. */
    private PlotKind usual(Layer layer) {
        boolean table = layer.source() == Layer.Source.TABLE;
        if (layer.x().isEmpty()) return table ? PlotKind.HISTOGRAM : PlotKind.LINES;
        DataColumn x = layer.x().get();
        if (x.isText()) return PlotKind.DOTS;
        if (!roles.labels().isEmpty() && table) return PlotKind.DOTS;
        if (layer.source() == Layer.Source.MATRIX || (table && isRepeated(x))) return PlotKind.LINES;
        Collection<int[]> curves = curves(layer);
        return 2 * curves.size() <= x.size() && curves.stream().allMatch(rows -> isCurve(layer, rows))
                ? PlotKind.LINES
                : PlotKind.DOTS;
    }

    /** Whether each x has two rows on average, or most rows share a whole one, as when a seed has stopped early. */
    private static boolean isRepeated(DataColumn x) {
        double[] places = x.distinct();
        return 2 * places.length <= x.size()
                || (4 * places.length < 3 * x.size() && Arrays.stream(places).allMatch(at -> at == Math.rint(at)));
    }

    /** Whether x only rises or only falls in these rows, or in those of each repetition among them. */
    private static boolean isCurve(Layer layer, int[] rows) {
        Optional<Repetitions> seeds = Repetitions.of(layer, rows).filter(Repetitions::declared);
        if (seeds.isPresent())
            return seeds.get().runs().stream()
                    .allMatch(run -> IntStream.range(1, run.length).allMatch(k -> run[k - 1] < run[k]));
        double[] all = Arrays.stream(layer.source() == Layer.Source.TABLE ? layer.measured(rows) : rows)
                .mapToDouble(layer.x().orElseThrow()::get)
                .filter(Double::isFinite)
                .toArray();
        return IntStream.range(1, all.length).allMatch(k -> all[k - 1] < all[k])
                || IntStream.range(1, all.length).allMatch(k -> all[k - 1] > all[k]);
    }
}
