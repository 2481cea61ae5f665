package grapevine.lab.paths;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What lies below the clients' paths: the contours of their mean loss, and the optima.
 *
 * @param optimum of the mean loss, if it has a single one
 * @param own by client, as far as they have one and their losses differ
 */
record Landscape(LossGrid grid, List<double[]> contours, Optional<double[]> optimum, Map<Integer, OwnOptimum> own) {

    private static final int LEVELS = 10, MOST_OPTIMA = 32;
    private static final double FLATTEST = 0.03; // the share of the picture within the widest ring

    /** A client's optimum, and a ring on which its loss is higher by an amount that is the same for all clients. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record OwnOptimum(double[] point, List<double[]> ring) {}

    /** The landscape around some paths, for a mean with a weight for each of all clients. */
    static Landscape of(LossSurface surface, double[] weights, ClientPaths paths) {
        ToDoubleFunction<double[]> mean = losses -> IntStream.range(0, losses.length)
                .filter(i -> weights[i] > 0)
                .mapToDouble(i -> weights[i] * losses[i])
                .sum();
        List<double[]> points = new ArrayList<>(paths.inSight());
        LossGrid wide = new LossGrid(
                surface,
                Stream.concat(points.stream(), Stream.of(new double[2])).toList(),
                0.25);
        Optional<double[]> optimum = wide.minimum(mean, Stream.of(paths.end()))
                .map(rough -> wide.zoomed(rough).minimum(mean, Stream.of(rough)).orElse(rough));
        Map<Integer, double[]> optima = new LinkedHashMap<>();
        if (paths.clients().size() <= MOST_OPTIMA && wide.differ())
            for (int i : paths.clients())
                wide.minimum(losses -> losses[i], optimum.stream()).ifPresent(point -> optima.put(i, point));
        optimum.ifPresent(points::add);
        points.addAll(optima.values());
        LossGrid grid = new LossGrid(surface, points, 0.2);
        List<double[]> contours = new ArrayList<>();
        for (int k = 1; k <= LEVELS; k++)
            contours.addAll(grid.contour(mean, grid.quantile(mean, Math.pow(k / (LEVELS + 0.3), 2))));
        double rise = optima.entrySet().stream()
                .mapToDouble(one -> grid.quantile(losses -> losses[one.getKey()], FLATTEST)
                        - lossOf(grid, one.getKey(), one.getValue()))
                .min()
                .orElse(0);
        Map<Integer, OwnOptimum> own = new LinkedHashMap<>();
        optima.forEach((i, point) ->
                own.put(i, new OwnOptimum(point, grid.contour(losses -> losses[i], lossOf(grid, i, point) + rise))));
        return new Landscape(grid, contours, optimum, own);
    }

    private static double lossOf(LossGrid grid, int client, double[] point) {
        return grid.near(point, losses -> losses[client]).applyAsDouble(point);
    }
}
