package grapevine.benchmarks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Algorithm;
import grapevine.core.Batch;
import grapevine.core.Layout;
import grapevine.core.Round;
import grapevine.core.Task;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * A task with nothing to learn: clients have random float32 numbers between 0 and 1.
 *
 * @param clients n
 * @param d how many numbers each has
 */
record Still(int clients, int d) implements Task {

    /** Clients only average their numbers with their neighbours. */
    record Mix() implements Algorithm<Mix.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            return new State(round.mix(state.models()));
        }
    }

    @Override
    public Layout layout() {
        return Layout.flat(d);
    }

    @Override
    public NDArray start(NDManager manager, RandomGenerator random) {
        float[] numbers = new float[clients * d];
        for (int k = 0; k < numbers.length; k++) numbers[k] = random.nextFloat();
        return manager.create(numbers, new Shape(clients, d));
    }

    @Override
    public NDArray gradients(NDArray X, Batch batch) {
        return X.zerosLike();
    }

    @Override
    public Map<String, double[]> evaluate(NDArray X) {
        return Map.of();
    }
}
