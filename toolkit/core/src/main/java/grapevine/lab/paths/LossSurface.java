package grapevine.lab.paths;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Batch;
import grapevine.core.Task;
import grapevine.simulation.state.Rows;
import java.util.Arrays;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.analysis.integration.gauss.GaussIntegrator;
import org.apache.commons.math3.analysis.integration.gauss.GaussIntegratorFactory;

/** Each client's loss on all its examples, as a function of two parameters. */
final class LossSurface {

    private static final GaussIntegrator ALONG = new GaussIntegratorFactory().legendre(4, 0, 1);

    private final Task task;
    private final NDArray like;
    private final Batch all;

    private final boolean tellsLosses;

    /**
     * The losses of a task.
     *
     * @param like has the type of its models, and a manager that lasts as long as this is used
     */
    LossSurface(Task task, NDArray like) {
        this.task = task;
        this.like = like;

        all = new Batch(
                IntStream.range(0, task.clients())
                        .mapToObj(i -> IntStream.range(0, task.samples(i)).toArray())
                        .toArray(int[][]::new),
                0);
        tellsLosses = Stream.of(task.getClass().getMethods())
                .noneMatch(method -> method.getName().equals("losses") && method.getDeclaringClass() == Task.class);
    }

    /** The losses at a first point. If the task has only gradients, they count as 0 there. */
    double[] at(double[] point) {
        return at(point, point, new double[task.clients()]);
    }

    /** The losses at a point. If the task has only gradients, these are integrated from a near point with known losses. */
    double[] at(double[] point, double[] anchor, double[] known) {
        if (tellsLosses) return computed(task::losses, point[0], point[1]);
        double[] losses = known.clone();
        double dx = point[0] - anchor[0], dy = point[1] - anchor[1];
        for (int k = 0; k < ALONG.getNumberOfPoints(); k++) {
            double[] G =
                    computed(task::gradients, anchor[0] + ALONG.getPoint(k) * dx, anchor[1] + ALONG.getPoint(k) * dy);
            for (int i = 0; i < losses.length; i++)
                losses[i] += ALONG.getWeight(k) * (G[2 * i] * dx + G[2 * i + 1] * dy);
        }
        return losses;
    }

    private double[] computed(BiFunction<NDArray, Batch, NDArray> function, double x, double y) {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("interrupted");
        double[] rows = new double[2 * task.clients()];
        Arrays.setAll(rows, k -> k % 2 == 0 ? x : y);
        try (NDManager scope = like.getManager().newSubManager()) {
            NDArray result = function.apply(
                    scope.create(rows, new Shape(task.clients(), 2)).toType(like.getDataType(), false), all);
            result.attach(scope);
            return Rows.doubles(result);
        }
    }
}
