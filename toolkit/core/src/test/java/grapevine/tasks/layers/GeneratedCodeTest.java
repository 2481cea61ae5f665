package grapevine.tasks.layers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Engines;
import grapevine.data.Samples;
import grapevine.machine.Workers;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Products;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PyTorch keeps the code for each shape of a product until the thread ends, so this cache needs a bound. */
class GeneratedCodeTest {
    private static final Examples ONE = new Examples(new Samples(new float[] {1}, new int[] {0}), new int[] {0}, 0);

    /** The threads that computed a network, one row each if they can, whose only layer does this work. */
    private static Set<Thread> threads(NDManager manager, int rows, Runnable work) {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        Layer layer = (input, pass) -> {
            threads.add(Thread.currentThread());
            work.run();
            return new Layer.Output(input, D -> D);
        };
        new DirectNetwork(layer, new CrossEntropy(), 1, 1, false, List.of(), false, true)
                .losses(manager.ones(new Shape(rows, 1)), row -> ONE);
        return threads;
    }

    private static void multiplyInManyShapes() {
        Matrix factor = Matrix.allocate(128), result = Matrix.allocate(2);
        for (int a = 2; a < 70; a++)
            for (int b = 2; b < 70; b++)
                Products.multiply(factor.view(0, 2, 2, a), factor.view(0, 2, 1, b), result.reshape(2));
    }

    @Test
    @Tag("slow")
    void aThreadThatMultipliedInManyShapesIsReplaced() throws Exception {
        FutureTask<Void> test = new FutureTask<>(GeneratedCodeTest::fillAndGoOn, null);
        new Thread(test).start(); // the other tests keep their thread as it is
        test.get();
    }

    private static void fillAndGoOn() {
        try (NDManager manager = Engines.manager("PyTorch")) {
            assumeTrue(Products.availableFor(manager));
            int rows = Math.min(2, Workers.number());
            Phaser together = new Phaser(rows);
            Set<Thread> full = threads(manager, rows, () -> {
                together.arriveAndAwaitAdvance();
                multiplyInManyShapes();
            });
            Set<Thread> later = threads(manager, rows, together::arriveAndAwaitAdvance);
            assertEquals(rows, later.size());
            assertFalse(later.removeAll(full));
            Thread caller = Thread.currentThread();
            caller.interrupt();
            assertThrows(CancellationException.class, () -> threads(manager, 1, () -> {}));
            assertTrue(Thread.interrupted());
        }
    }
}
