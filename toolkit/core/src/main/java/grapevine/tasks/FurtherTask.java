package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.nn.Block;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import java.util.List;

/** Trains another network on the examples of a task, with that task's loss. */
final class FurtherTask extends ScoredTask {
    private final ScoredTask original;

    FurtherTask(ScoredTask original, Block block, long seed) {
        super(
                original.data,
                original.shares,
                block,
                original.network.inputShape(),
                original.needed,
                original.meanLoss,
                original.engine(),
                seed);
        this.original = original;
        shift = original.shift;
        declaredSamples = original.declaredSamples;
        poolStatistics(original::pooledClients);
    }

    @Override
    Dataset current() {
        return original.current();
    }

    @Override
    NDArray examples(NDManager manager, Samples samples, int[] positions, long seed) {
        return original.examples(manager, samples, positions, seed);
    }

    @Override
    NDArray targets(NDManager manager, Samples samples, int[] positions) {
        return original.targets(manager, samples, positions);
    }

    @Override
    int atOnce() {
        return original.atOnce();
    }

    @Override
    List<String> scores() {
        return original.scores();
    }

    @Override
    double[] sums(NDArray answers, NDArray targets) {
        return original.sums(answers, targets);
    }
}
