package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import grapevine.data.sampling.Pools;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CanonicalOrderTest {
    private static final CanonicalOrder ORDER = new CanonicalOrder(new Digits());

    private static Samples shuffled(Samples examples, long seed) {
        return examples.at(Pools.order(examples.size(), new SplittableRandom(seed)));
    }

    @Test
    void everyOrderOfTheSameExamplesGivesTheSameData() {
        Samples twins =
                new Samples(new float[4], new int[] {0, 1, 1, 0}).of(0, 0, 1, 1); // alike but for label and person
        for (Dataset data : List.of(
                new Digits(40, 10, 0).load(),
                new Polyps(8, 4, 16, 0).load(),
                new Sine().load(),
                new Dataset("twins", List.of(1), List.of("a", "b"), twins, twins)))
            for (long seed = 0; seed < 3; seed++) {
                Dataset other = data.with(shuffled(data.train(), seed), shuffled(data.test(), seed));
                assertEquals(ORDER.change(data).checksum(), ORDER.change(other).checksum(), data.name());
            }
        Dataset digits = new Digits(40, 10, 0).load();
        assertNotEquals(digits.checksum(), ORDER.change(digits).checksum());
    }

    @Test
    void examplesKeepTheirLabelsAndAreSortedByTheirSha256() {
        // in Python: sorted(range(5), key=lambda k: hashlib.sha256(struct.pack(">fi", k, k % 2)).digest())
        Samples five = new Samples(new float[] {0, 1, 2, 3, 4}, new int[] {0, 1, 0, 1, 0});
        Samples sorted = ORDER.change(new Dataset("five", List.of(1), List.of("even", "odd"), five, five))
                .train();
        assertArrayEquals(new float[] {3, 4, 1, 2, 0}, sorted.features());
        assertArrayEquals(new int[] {1, 0, 1, 0, 0}, sorted.labels());
    }
}
