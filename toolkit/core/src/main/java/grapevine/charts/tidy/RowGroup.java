package grapevine.charts.tidy;

import grapevine.charts.figure.Quantity;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The rows of a layer that share their panel and their entry in the legend.
 *
 * @param panel empty for a layer that all panels show
 * @param shade a column that shades its dots or cells
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record RowGroup(Layer layer, int[] rows, List<Level> legend, List<Level> panel, Optional<DataColumn> shade) {

    public PlotKind kind() {
        return layer.kind().orElseThrow();
    }

    public int size() {
        return rows.length;
    }

    /** Its name in the legend. */
    public String entry() {
        return name(legend);
    }

    static String name(List<Level> levels) {
        return levels.stream().map(Level::name).collect(Collectors.joining(", "));
    }

    /** Whether a row has all that a plot needs of it. */
    public boolean has(int row) {
        return Double.isFinite(layer.y().get(row))
                && (layer.x().isEmpty() || Double.isFinite(layer.x().get().get(row)))
                && (shade.isEmpty() || Double.isFinite(shade.get().get(row)));
    }

    /** The y of those rows. */
    public double[] values() {
        return Arrays.stream(rows).filter(this::has).mapToDouble(layer.y()::get).toArray();
    }

    /**
     * The rows of each point: each alone and in its order, or those of a place together, from the lowest place.
     *
     * @param gaps whether a row without a number stays, so that it breaks a line
     */
    public List<int[]> split(IntToDoubleFunction place, boolean pooled, boolean gaps) {
        int[] shown = gaps ? rows : Arrays.stream(rows).filter(this::has).toArray();
        if (!pooled
                || IntStream.range(1, shown.length)
                        .allMatch(k -> place.applyAsDouble(shown[k - 1]) < place.applyAsDouble(shown[k])))
            return Arrays.stream(shown).mapToObj(row -> new int[] {row}).toList();
        Map<Double, IntStream.Builder> places = new TreeMap<>();
        for (int row : shown)
            places.computeIfAbsent(place.applyAsDouble(row) + 0.0, at -> IntStream.builder())
                    .add(row);
        return places.values().stream().map(some -> some.build().toArray()).toList();
    }

    /** Those of a line that have to be interpolated. */
    public Optional<Repetitions> repetitions() {
        return kind() == PlotKind.LINES ? Repetitions.of(layer, rows) : Optional.empty();
    }

    /** The columns of texts or of repeated numbers that a mean mixes, such as the algorithm if no colour shows it. */
    public List<String> pooledFactors(List<int[]> points) {
        return layer.columns().values().stream()
                .filter(column -> !column.name().equals(layer.y().name())
                        && !shade.map(DataColumn::name).equals(Optional.of(column.name()))
                        && column.isRepeated()
                        && !Quantity.AXES.contains(column.name()) // costs are measured, and differ with the seed
                        && points.stream().anyMatch(some -> Arrays.stream(some)
                                .anyMatch(row -> Double.compare(column.get(row), column.get(some[0])) != 0)))
                .map(DataColumn::name)
                .toList();
    }

    /** The mean of a column for each of these values of y and of x; NaN without a row. Or the number of rows. */
    public double[][] cells(DataColumn value, double[] down, double[] across) {
        double[][] sums = new double[down.length][across.length], counts = new double[down.length][across.length];
        for (int row : rows) {
            if (!has(row)) continue;
            int i = Arrays.binarySearch(down, layer.y().get(row) + 0.0);
            int j = Arrays.binarySearch(across, layer.x().orElseThrow().get(row) + 0.0);
            sums[i][j] += value.get(row);
            counts[i][j]++;
        }
        for (int i = 0; i < down.length; i++) for (int j = 0; j < across.length; j++) sums[i][j] /= counts[i][j];
        return value.isCount() ? counts : sums;
    }
}
