package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.data.ClassesPerClient;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How many clusters OCFL finds. */
class OcflTest {
    private static long clusters(Experiment experiment) {
        try (Run run = experiment
                .model("softmax")
                .localSteps(10)
                .algorithm(new Ocfl())
                .evaluateEvery(4)
                .run(4)) {
            return Arrays.stream(run.models()).map(Arrays::toString).distinct().count();
        }
    }

    @Test
    @Tag("slow")
    void clientsWithIidDataStayTogether() {
        for (int seed = 0; seed < 3; seed++)
            assertEquals(1, clusters(Experiment.complete(10).seed(seed)));
    }

    @Test
    void twoGroupsWithOtherClassesPart() {
        assertEquals(
                2,
                clusters(Experiment.complete(4)
                        .partition(new ClassesPerClient(5))
                        .seed(3)));
    }

    @Test
    void aNarrowGapCountsOnlyBetweenOpposedUpdates() {
        assertEquals(
                1,
                new AverageLinkage()
                        .clusters(new double[][] {{0, 0.2, 0.3}, {0.2, 0, 0.3}, {0.3, 0.3, 0}})
                        .size());
        assertEquals(
                2,
                new AverageLinkage()
                        .clusters(new double[][] {{0, 1, 1.1}, {1, 0, 1.1}, {1.1, 1.1, 0}})
                        .size());
    }
}
