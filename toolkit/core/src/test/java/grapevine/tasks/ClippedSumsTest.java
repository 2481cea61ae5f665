package grapevine.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.Task;
import grapevine.core.gradients.ClippedGradients;
import grapevine.machine.vector.Products;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ClippedSumsTest {
    private static final int EXAMPLES = 67; // more than one pass takes

    static Set<String> models() {
        return DirectNetworkTest.KNOWN.keySet();
    }

    /** The clipping norm is the median norm. */
    @ParameterizedTest
    @MethodSource("models")
    @Tag("slow")
    void clippedSumsAreThoseOfTheExamplesOneByOne(String model) {
        try (NDManager manager = Engines.manager("PyTorch");
                Task task = DirectNetworkTest.task(
                        DirectNetworkTest.KNOWN.get(model).get())) {
            Batch batch = DirectNetworkTest.batch(EXAMPLES, 0);
            NDArray X = task.start(manager, new Random(0)).add(0.01);
            NDArray each = NDArrays.stack(new NDList(IntStream.range(0, EXAMPLES)
                    .mapToObj(k -> new int[][] {{batch.samples()[0][k]}, {batch.samples()[1][k]}})
                    .map(one -> task.gradients(X, new Batch(one, 0)))
                    .toList()));
            NDArray norms = each.square().sum(new int[] {2}, true).sqrt();
            float clip = norms.flatten().sort().getFloat(EXAMPLES);
            NDArray expected = each.div(norms.div(clip).maximum(1)).sum(new int[] {0});
            Optional<NDArray> sums = ((ClippedGradients) task).clippedSums(X, batch, clip);
            assertEquals(Products.availableFor(manager), sums.isPresent());
            sums.ifPresent(found -> DirectNetworkTest.assertNear(expected, found));
        }
    }
}
