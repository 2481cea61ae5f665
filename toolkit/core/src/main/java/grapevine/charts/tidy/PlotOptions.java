package grapevine.charts.tidy;

import grapevine.base.Changeable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tech.tablesaw.api.Table;

/**
 * What a plot has besides the roles of its columns.
 *
 * @param layers the numbers of tables and arrays; beside a sweep, those that were added
 * @param kind that of a sweep's own numbers; empty if they decide
 * @param bins about how many a histogram has; 0 if the numbers decide
 * @param remarks what its table says that it lacks
 */
public record PlotOptions(
        List<Layer> layers, List<Reference> references, Optional<PlotKind> kind, int bins, List<String> remarks)
        implements Changeable<PlotOptions> {

    public static final PlotOptions NONE = new PlotOptions(List.of(), List.of(), Optional.empty(), 0, List.of());

    private static final Pattern REMARKS = Pattern.compile("^\\w+ \\((.*: .*)\\)$");

    /**
     * A line to compare with: a function of x, or else a constant along an axis.
     *
     * @param axis x or y; empty for the one along which the plot shows its values
     */
    public record Reference(String name, String axis, OptionalDouble at, DoubleUnaryOperator function) {
        /** The line from which differences are read. */
        public static final Reference ZERO = new Reference("", "", OptionalDouble.of(0), x -> 0);
    }

    /** With another layer, which is drawn as the one before it unless it is a function. */
    public PlotOptions and(Layer layer) {
        Optional<PlotKind> before = layers.isEmpty() || layer.source() == Layer.Source.FUNCTION
                ? Optional.empty()
                : layers.get(layers.size() - 1).kind();
        Layer added = before.isPresent() ? layer.drawn(before, false) : layer;
        return with(PlotOptions::layers)
                .to(Stream.concat(layers.stream(), Stream.of(added)).toList());
    }

    /** With the remarks that end the name of a sweep's table, as in "runs (SGD: 1 of 3 seeds)". */
    public PlotOptions withRemarksOf(Table table) {
        return with(PlotOptions::remarks)
                .to(REMARKS.matcher(String.valueOf(table.name()))
                        .results()
                        .map(found -> found.group(1))
                        .toList());
    }

    public PlotOptions and(Reference line) {
        return with(PlotOptions::references)
                .to(Stream.concat(references.stream(), Stream.of(line)).toList());
    }

    /** Gives a kind to the layers that no call has given one; if there are none, to all. */
    public PlotOptions drawn(PlotKind how) {
        boolean all = layers.stream().allMatch(Layer::settled);
        return with(PlotOptions::layers)
                .to(layers.stream()
                        .map(layer -> all || !layer.settled() ? layer.drawn(Optional.of(how), true) : layer)
                        .toList());
    }
}
