package grapevine.studies.internal.knexa;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.studies.KnexaFederation;
import grapevine.tasks.Models;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DistillationTest {
    private static final KnexaFederation SETTINGS = new KnexaFederation(new Digits()).clients(2, "softmax");

    /**
     * The student is at 0 and says (1/2, 1/2). Its own example x = 2 of class 0 gives the logits the slope (-1/2, 1/2). At
     * T = 2, the teacher's logits (0, 2 log 9) say (0.1, 0.9), and give x = 3 the slope T (0.4, -0.4). With alpha = 1/4, the
     * first weight has 3/4 * -1/2 * 2 + 1/4 * 0.8 * 3 = -0.15, and the first bias -3/8 + 0.2.
     */
    @Test
    void aStudentFollowsItsOwnLabelsAndTheSoftenedPredictionsOfItsTeacher() {
        Samples own = new Samples(new float[] {2}, new int[] {0});
        Dataset data = new Dataset("one", List.of(1), List.of("a", "b"), own, own);
        try (var client =
                new DistillingClient(SETTINGS.alpha(0.25), data, own, Models.softmax(2), new SplittableRandom(0))) {
            Arrays.fill(client.weights, 0);
            float[] teacher = {0, (float) (2 * Math.log(9))};
            float[] gradient = client.gradient(
                    new int[] {0}, new Samples(new float[] {3, 3}, new int[2]), new float[][] {teacher, teacher});
            assertArrayEquals(new float[] {-0.15f, 0.15f, -0.175f, 0.175f}, gradient, 1e-6f);
            assertEquals(Math.log(2), client.validationLoss(), 1e-6);
            assertArrayEquals(new double[] {Math.log10(4) / 10, 0.5, 1, 0}, client.profile(Math.log(2)), 1e-12);
        }
    }

    @Test
    void everyExampleHasOneUseAndTheTransferSetHasNoLabels() {
        float[] numbers = new float[100];
        for (int k = 0; k < numbers.length; k++) numbers[k] = (float) k;
        Samples all = new Samples(numbers, IntStream.range(0, 100).map(k -> 1).toArray());
        DataSplit split = DataSplit.of(
                SETTINGS, new Dataset("count", List.of(1), List.of("a", "b"), all, all), new SplittableRandom(0));
        List<Samples> parts = new ArrayList<>(split.train());
        parts.addAll(split.validation());
        parts.add(split.transfer());
        assertEquals(
                List.of(32, 32, 8, 8, 20), parts.stream().map(Samples::size).toList());
        assertEquals(
                100,
                parts.stream()
                        .flatMap(part -> IntStream.range(0, part.size()).mapToObj(k -> part.features()[k]))
                        .distinct()
                        .count());
        assertArrayEquals(new int[20], split.transfer().labels());
    }
}
