package grapevine.benchmarks;

import grapevine.channel.Timing;
import grapevine.core.Algorithm;
import grapevine.core.Task;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.schedules.ConstantRate;
import grapevine.simulation.Observation;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.simulation.Training;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * What the clients of a benchmark do, on a ring and without any evaluation.
 *
 * @param algorithm what they do in a round
 * @param task what they learn
 * @param timing when they do it
 */
record Workload(Algorithm<?> algorithm, Task task, Timing timing) {
    static final int BATCH = 32;
    private static final int CLASSES = 10;

    /** Creates a run before its first round; closing it closes the task. */
    Simulation<?> loop(String engine) {
        Plan plan = new Plan(algorithm, MixingMatrix.metropolis(Topology.ring(task.clients())), task, engine);
        Training training = new Training(BATCH, 1, new ConstantRate(), Double.POSITIVE_INFINITY, false);
        Observation nothing = new Observation(Integer.MAX_VALUE, List.of(), null);
        Plan quiet =
                plan.with(Plan::training).to(training).with(Plan::observation).to(nothing);
        return Simulation.of(quiet.with(Plan::timing).to(timing));
    }

    /** Makes noise for a model, given by name: 1x28x28 for models without convolutions, else 3x32x32. */
    static Dataset noise(String model, int training, int test) {
        return noise(model, CLASSES, training, test);
    }

    /** The same with this many classes. */
    static Dataset noise(String model, int labels, int training, int test) {
        boolean flat = model.startsWith("softmax") || model.startsWith("mlp");
        return noise(flat ? List.of(1, 28, 28) : List.of(3, 32, 32), labels, training, test);
    }

    /** Makes noise in [0, 1] of any shape. */
    static Dataset noise(List<Integer> shape, int labels, int training, int test) {
        List<String> classes =
                IntStream.range(0, labels).mapToObj(String::valueOf).toList();
        return new Dataset(
                "noise", shape, classes, samples(shape, labels, training, 1), samples(shape, labels, test, 2));
    }

    private static Samples samples(List<Integer> shape, int labels, int size, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        float[] features = new float[size * shape.stream().reduce(1, (a, b) -> a * b)];
        for (int k = 0; k < features.length; k++) features[k] = (float) random.nextDouble();
        return new Samples(
                features, IntStream.range(0, size).map(i -> i % labels).toArray());
    }
}
