package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.types.DataType;
import grapevine.base.Shares;
import grapevine.channel.RandomK;
import grapevine.channel.TopK;
import grapevine.data.HeldOut;
import grapevine.data.Points2d;
import grapevine.graph.EasyClientsFirst;
import grapevine.graph.Topology;
import grapevine.schedules.Curriculum;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A share of a count is what one gets by hand, whatever floating point makes of the product. */
class SharesTest {
    private static final Points2d HUNDRED = new Points2d("blobs", 4, 0.45, 100, 20, 0);

    @Test
    void sharesAgreeWithWholeNumberArithmetic() {
        for (int whole : new int[] {3, 6, 7, 100, 1000})
            for (int part = 0; part <= whole; part++)
                for (int count : new int[] {0, 1, 21, 100, 300, 7850, 60_000, 999_999_999, 1_000_000_000}) {
                    long product = (long) part * count;
                    assertEquals((product + whole - 1) / whole, Shares.ceil((double) part / whole, count));
                    assertEquals(product / whole, Shares.floor((double) part / whole, count));
                }
        assertEquals(1, Shares.ceil(Double.MIN_VALUE, 5));
    }

    /** 0.2 + 0.8 t / 80 of 100 examples are 20 + t. */
    @Test
    void aShareThatGrowsIsExactInEveryRound() {
        for (int t = 0; t <= 80; t++) assertEquals(20 + t, Shares.ceil(new Curriculum(0.2, 80).share(t), 100));
    }

    /** A number in float64 and its position take 12 bytes. */
    @Test
    void sparsifiersSendSevenPercentAsSevenOfAHundred() {
        assertEquals(7 * 12, new TopK(0.07).bytes(100, DataType.FLOAT64, false));
        assertEquals(7 * 12, new RandomK(0.07).bytes(100, DataType.FLOAT64, false));
    }

    @Test
    void sevenPercentOfAHundredExamplesAreSeven() {
        assertEquals(7, new HeldOut(HUNDRED, 0.07, 0).load().test().size());
        try (Run run = Experiment.ring(3)
                .data(HUNDRED)
                .model("softmax")
                .validation(0.07)
                .run(0)) {
            assertEquals(
                    93,
                    IntStream.range(0, 3)
                            .map(Insides.of(run).simulation().task()::samples)
                            .sum());
        }
    }

    @Test
    void theEasiestSevenPercentOfAHundredClientsAreSeven() {
        double[] scores = IntStream.range(0, 100).mapToDouble(i -> -i).toArray();
        EasyClientsFirst schedule = EasyClientsFirst.of(scores, 0.07, 10);
        for (int seed = 0; seed < 10; seed++) {
            Topology round = schedule.at(0, Topology.federated(100, 7), new SplittableRandom(seed));
            assertTrue(Arrays.stream(round.participating()).allMatch(client -> client < 7));
        }
    }
}
