package grapevine.lab.paths;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.MarchingSquares;
import grapevine.charts.figure.Range;
import java.awt.geom.PathIterator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.optim.InitialGuess;
import org.apache.commons.math3.optim.MaxEval;
import org.apache.commons.math3.optim.PointValuePair;
import org.apache.commons.math3.optim.SimplePointChecker;
import org.apache.commons.math3.optim.nonlinear.scalar.GoalType;
import org.apache.commons.math3.optim.nonlinear.scalar.ObjectiveFunction;
import org.apache.commons.math3.optim.nonlinear.scalar.noderiv.NelderMeadSimplex;
import org.apache.commons.math3.optim.nonlinear.scalar.noderiv.SimplexOptimizer;

/** The clients' losses on a grid, for the contours and the minimum of any function of them, such as their mean. */
final class LossGrid {

    private static final int SIDE = 64, STARTS = 6, ITERATIONS = 300;
    final Range across, up;
    private final LossSurface surface;
    private final double[][] losses; // by point and client

    /** A grid around some points, which is wider on each side by a share of their extent. */
    LossGrid(LossSurface surface, List<double[]> points, double air) {
        this.surface = surface;
        DoubleSummaryStatistics x =
                points.stream().mapToDouble(point -> point[0]).summaryStatistics();
        DoubleSummaryStatistics y =
                points.stream().mapToDouble(point -> point[1]).summaryStatistics();
        double extent = Math.max(x.getMax() - x.getMin(), y.getMax() - y.getMin());
        across = range(x, extent).widened(air);
        up = range(y, extent).widened(air);
        losses = new double[SIDE * SIDE][];
        losses[0] = surface.at(node(0));
        for (int k = 1; k < losses.length; k++) {
            int before = k % SIDE == 0 ? k - SIDE : k - 1;
            losses[k] = surface.at(node(k), node(before), losses[before]);
        }
    }

    /** A function of the clients' losses at any point, which is most exact near this one. */
    ToDoubleFunction<double[]> near(double[] centre, ToDoubleFunction<double[]> loss) {
        int k = (int) (Math.round(up.clampedShare(centre[1]) * (SIDE - 1)) * SIDE
                + Math.round(across.clampedShare(centre[0]) * (SIDE - 1)));
        return point -> loss.applyAsDouble(surface.at(point, node(k), losses[k]));
    }

    /** Both axes have the same length, so that angles are roughly true, unless one would then be almost empty. */
    private static Range range(DoubleSummaryStatistics ends, double extent) {
        double own = ends.getMax() - ends.getMin(), middle = (ends.getMin() + ends.getMax()) / 2;
        double length = extent == 0 ? 2 : own > 1e-6 * extent ? Math.min(extent, 3 * own) : extent;
        return new Range(middle - length / 2, middle + length / 2);
    }

    private double[] node(int position) {
        int row = position / SIDE;
        return point(position % SIDE / (SIDE - 1.0), row / (SIDE - 1.0));
    }

    private double[] point(double x, double y) {
        return new double[] {across.low() + x * (across.high() - across.low()), up.low() + y * (up.high() - up.low())};
    }

    private double[] values(ToDoubleFunction<double[]> loss) {
        return Stream.of(losses).mapToDouble(loss).toArray();
    }

    /** The level below which a share of the grid lies. */
    double quantile(ToDoubleFunction<double[]> loss, double share) {
        return DoubleStream.of(values(loss)).sorted().toArray()[(int) (share * (losses.length - 1))];
    }

    /** The contour lines at a level, with gaps between them. They close along the edges of the grid. */
    List<double[]> contour(ToDoubleFunction<double[]> loss, double level) {
        List<double[]> line = new ArrayList<>();
        double[] at = new double[6];
        int first = 0;
        for (PathIterator path =
                        new MarchingSquares(SIDE).below(values(loss), level).getPathIterator(null);
                !path.isDone();
                path.next())
            if (path.currentSegment(at) == PathIterator.SEG_CLOSE) {
                line.addAll(List.of(line.get(first), FigureBuilder.gap()));
                first = line.size();
            } else line.add(point(at[0], at[1]));
        return line;
    }

    /** The lowest point that a search from some guesses and the grid's deepest hollows finds; empty if the loss has no single minimum there. */
    Optional<double[]> minimum(ToDoubleFunction<double[]> loss, Stream<double[]> guesses) {
        double[] values = values(loss);

        Stream<double[]> hollows = IntStream.range(0, values.length)
                .filter(k -> Double.isFinite(values[k])
                        && IntStream.of(k - 1, k + 1, k - SIDE, k + SIDE)
                                .noneMatch(next -> next >= 0 && next < values.length && values[next] < values[k]))
                .boxed()
                .sorted(Comparator.comparingDouble(k -> values[k]))
                .limit(STARTS)
                .map(this::node);
        return Stream.concat(guesses, hollows)
                .map(start -> search(near(start, loss), start).getPoint())
                .map(rough -> search(near(rough, loss), rough))
                .min(Comparator.comparingDouble(PointValuePair::getValue))
                .map(PointValuePair::getPoint)
                .filter(point -> curvesUpwards(near(point, loss), point));
    }

    /** A finer grid around a point, since this one may have missed narrow hollows. */
    LossGrid zoomed(double[] point) {
        double reach = 6 * step();
        return new LossGrid(
                surface,
                List.of(
                        new double[] {point[0] - reach, point[1] - reach},
                        new double[] {point[0] + reach, point[1] + reach}),
                0);
    }

    /** Whether the clients' losses differ anywhere. */
    boolean differ() {
        return Stream.of(losses)
                .anyMatch(all -> DoubleStream.of(all).anyMatch(loss -> Double.compare(loss, all[0]) != 0));
    }

    private double step() {
        return Math.min(across.high() - across.low(), up.high() - up.low()) / SIDE;
    }

    private PointValuePair search(ToDoubleFunction<double[]> loss, double[] start) {
        return new SimplexOptimizer(new SimplePointChecker<>(0, 1e-7 * step(), ITERATIONS))
                .optimize(
                        MaxEval.unlimited(),
                        new ObjectiveFunction(loss::applyAsDouble),
                        GoalType.MINIMIZE,
                        new InitialGuess(start),
                        new NelderMeadSimplex(2, step() / 2));
    }

    /** Whether the second differences are positive in all directions, unlike in a flat valley or on an endless slope. */
    private boolean curvesUpwards(ToDoubleFunction<double[]> loss, double[] point) {
        double h = step() / 4, least = loss.applyAsDouble(point);
        DoubleBinaryOperator rise =
                (x, y) -> loss.applyAsDouble(new double[] {point[0] + h * x, point[1] + h * y}) - least;
        DoubleBinaryOperator second = (x, y) -> rise.applyAsDouble(x, y) + rise.applyAsDouble(-x, -y);
        double xx = second.applyAsDouble(1, 0),
                yy = second.applyAsDouble(0, 1),
                xy = (second.applyAsDouble(1, 1) - second.applyAsDouble(1, -1)) / 4;
        return Math.min(xx, yy) > 1e-13 * Math.abs(least) && xx * yy * (1 - 1e-4) > xy * xy;
    }
}
