package grapevine.schedules;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDManager;
import grapevine.core.RandomStreams;
import grapevine.core.Task;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.WrongLabels;
import grapevine.schedules.Curriculum.Order;
import grapevine.tasks.Classification;
import grapevine.tasks.Models;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class CurriculumTest {
    private static final int EACH = 200;
    private static final Digits DIGITS = new Digits(2 * EACH, 10, 0);

    /** How many wrong labels each of two clients has in the last fifth of its examples; there are 35 and 40 in all. */
    private static int[] wrongAtTheEnd(Order order) {
        Dataset noisy = new WrongLabels(DIGITS, 0.2, 0).load();
        int[] right = DIGITS.load().train().labels(), labels = noisy.train().labels();
        List<int[]> shares = List.of(
                IntStream.range(0, EACH).toArray(),
                IntStream.range(EACH, 2 * EACH).toArray());
        try (Task task = new Classification(noisy, shares, Models.named("softmax", noisy), "PyTorch", 0);
                NDManager manager = NDManager.newBaseManager("PyTorch")) {
            int[][] ordered = new Curriculum(order, 0.2, 10).order(task, manager, new RandomStreams(0));
            return IntStream.range(0, 2)
                    .map(i -> (int) Arrays.stream(ordered[i])
                            .skip(EACH - EACH / 5)
                            .map(k -> shares.get(i)[k])
                            .filter(k -> labels[k] != right[k])
                            .count())
                    .toArray();
        }
    }

    @Test
    void examplesWithWrongLabelsAreHard() {
        for (int wrong : wrongAtTheEnd(Order.EASY_FIRST)) assertTrue(wrong >= 20, wrong + " of 40");
        for (int wrong : wrongAtTheEnd(Order.HARD_FIRST)) assertTrue(wrong <= 2, wrong + " of 40");
        for (int wrong : wrongAtTheEnd(Order.RANDOM)) assertTrue(wrong < 15, wrong + " of 40");
    }

    /** 0.2 + 0.8 t / 10. */
    @Test
    void theShareOfKnownExamplesGrowsEvenly() {
        Curriculum ten = new Curriculum(0.2, 10);
        assertArrayEquals(
                new double[] {0.2, 0.6, 1, 1},
                IntStream.of(0, 5, 10, 99).mapToDouble(ten::share).toArray(),
                1e-12);
        assertEquals(1, ten.factor(7));
        assertEquals(0.5, ten.learningRate(new CosineDecay(10)).factor(5), 1e-12);
        assertEquals(0.6, new Warmup(3, ten).share(8), 1e-12);
        assertEquals(0.2, new Warmup(3, ten).share(1), 1e-12);
    }

    @Test
    void aBeginningWithoutExamplesIsRefused() {
        refused("Curriculum(start, rounds) needs 0 < start <= 1, got 0.0", () -> new Curriculum(0, 10));
        refused("Curriculum(start, rounds) needs rounds >= 1, got 0", () -> new Curriculum(0.5, 0));
        refused("Curriculum(order, start, rounds) needs an order, got null", () -> new Curriculum(null, 0.5, 1));
        refused(
                "Curriculum(order, start, rounds, teaching) needs teaching >= 1, got 0",
                () -> new Curriculum(Order.RANDOM, 0.5, 1, 0, new ConstantRate()));
        refused("Curriculum(...).learningRate(schedule) needs a schedule, got null", () -> new Curriculum(0.5, 1)
                .learningRate(null));
    }

    private static void refused(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }
}
