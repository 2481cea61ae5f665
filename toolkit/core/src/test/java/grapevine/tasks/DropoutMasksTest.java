package grapevine.tasks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.nn.Block;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.norm.Dropout;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.LossFunction;
import grapevine.core.Task;
import grapevine.core.TrainingPass;
import grapevine.data.Digits;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The masks of dropout depend on the seed, the client and the step, and not on how a gradient is computed. */
class DropoutMasksTest {
    record SameLoss() implements LossFunction {
        @Override
        public NDArray of(TrainingPass pass) {
            return pass.loss().add(pass.features().sum().mul(0));
        }
    }

    private static Experiment ring() {
        return Experiment.ring(3).data(new Digits(210, 10, 0)).gossipSgd(0.1).engine("PyTorch");
    }

    private static Block dropout() {
        return Dropout.builder().optRate(0.4f).build();
    }

    private static void assertSameUnderOwnLoss(Experiment experiment) {
        try (Run plain = experiment.run(2);
                Run own = experiment.trainWith(new SameLoss()).run(2)) {
            for (int i = 0; i < 3; i++) assertArrayEquals(plain.models()[i], own.models()[i], 1e-5);
        }
    }

    /** The batch of 70 takes several passes. */
    @ParameterizedTest
    @CsvSource({"convNet, 5", "convNet, 70", "dropoutCnn, 3"})
    void aLossOfOnesOwnThatIsTheTasksGivesTheSameRun(String model, int batch) {
        assertSameUnderOwnLoss(ring().model(model).batch(batch));
    }

    @Test
    void soItDoesWithDropoutInBranches() {
        assertSameUnderOwnLoss(ring().batch(5).model(() -> new SequentialBlock()
                .add(Models.mlp(8, 8))
                .add(new ParallelBlock(
                        parts -> new NDList(parts.get(0).head().add(parts.get(1).head())),
                        List.of(
                                dropout(),
                                new SequentialBlock().add(Models.linear(8)).add(dropout()))))
                .add(Models.linear(10))));
    }

    /** Layers that nobody looks into. */
    private static final class Hidden extends SequentialBlock {}

    @Test
    void clientsThatTheEngineComputesSideBySideGetTheMasksThatEachGetsAlone() {
        int n = 12;
        Block block = new Hidden()
                .add(Models.mlp(40, 40))
                .add(dropout())
                .add(Models.mlp(40, 40))
                .add(dropout())
                .add(Models.linear(10));
        List<int[]> shares = Collections.nCopies(n, new int[] {0, 1, 2});
        try (NDManager manager = Engines.manager("PyTorch");
                Task task = new Classification(new Digits(20, 10, 0).load(), shares, block, "PyTorch", 0)) {
            NDArray X = task.start(manager, new Random(0));
            long[] seeds = LongStream.range(0, n).toArray();
            NDArray G =
                    task.gradients(X, new Batch(IntStream.range(0, n).toArray(), shares.toArray(int[][]::new), seeds));
            for (int i = 0; i < n; i++) {
                Batch alone = new Batch(new int[] {i}, new int[][] {shares.get(i)}, new long[] {i});
                assertArrayEquals(
                        task.gradients(X.get("0:1"), alone).toFloatArray(),
                        G.get(i).toFloatArray(),
                        1e-6f);
            }
            assertNotEquals(G.get(0), G.get(1));
        }
    }
}
