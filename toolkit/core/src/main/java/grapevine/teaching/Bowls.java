package grapevine.teaching;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.core.Batch;
import grapevine.core.Layout;
import grapevine.core.Task;
import java.util.Arrays;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Client i starts at a given point and minimises F_i(x) = curvature / 2 ||x - center_i||^2.
 *
 * @param start shape (n, d)
 * @param center shape (n, d)
 * @param curvature the same for all clients; 0: no gradients, clients only average
 */
public record Bowls(double[][] start, double[][] center, double curvature) implements Task {
    @Override
    public int clients() {
        return start.length;
    }

    @Override
    public Layout layout() {
        return Layout.flat(start[0].length);
    }

    @Override
    public NDArray start(NDManager manager, RandomGenerator random) {
        return manager.create(start);
    }

    @Override
    public NDArray gradients(NDArray X, Batch batch) {
        double[][] theirs =
                Arrays.stream(batch.clients()).mapToObj(i -> center[i]).toArray(double[][]::new);
        return X.sub(X.getManager().create(theirs)).mul(curvature);
    }

    /** The losses for a curvature of 1. */
    @Override
    public NDArray losses(NDArray X, Batch batch) {
        return gradients(X, batch).square().sum(new int[] {1}, true).div(2);
    }

    @Override
    public Map<String, double[]> evaluate(NDArray X) {
        return Map.of();
    }

    /** The call that makes it, as in the text of an experiment. */
    @Override
    public String toString() {
        return "new Bowls(" + code(start) + ", " + code(center) + ", " + curvature + ")";
    }

    private static String code(double[][] rows) {
        return "new double[][] " + Arrays.deepToString(rows).replace('[', '{').replace(']', '}');
    }
}
