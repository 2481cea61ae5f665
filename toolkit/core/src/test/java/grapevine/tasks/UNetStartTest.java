package grapevine.tasks;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.data.DataFolder;
import grapevine.data.KvasirSeg;
import grapevine.data.Polyps;
import grapevine.schedules.CosineDecay;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A U-Net marks pixels whatever its seed: the channels that raise its logits do not all die. */
@Tag("slow")
class UNetStartTest {

    private static double dice(Experiment experiment, int rounds) {
        try (Run run = experiment
                .batch(2)
                .schedule(new CosineDecay(rounds))
                .euclideanAdam(0.003)
                .evaluateEvery(rounds)
                .run(rounds)) {
            return run.value("dice");
        }
    }

    /** With a random last layer, these seeds end at a Dice score of 0. */
    @Test
    void aSmallUNetFindsSyntheticPolyps() {
        Experiment small =
                Experiment.complete(2).data(new Polyps(100, 30, 16, 0)).model("uNet(5, 8)");
        for (int seed : new int[] {1, 2}) {
            double dice = dice(small.seed(seed), 150);
            assertTrue(dice > 0.2, seed + ": " + dice);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"uNet", "uNet(5, 8)"})
    void aUNetFindsRealPolypsWithEachOfTenSeeds(String model) {
        assumeTrue(
                DataFolder.has("kvasir-seg"),
                "real data are missing from the folder that GRAPEVINE_DATASETS names: Kvasir-SEG");
        Experiment real =
                Experiment.ring(8).data(new KvasirSeg(16)).dirichlet(0.1).model(model);
        for (int seed = 0; seed < 10; seed++) {
            double dice = dice(real.seed(seed), 100);
            assertTrue(dice > 0.3, seed + ": " + dice); // marking every pixel gives 0.25
        }
    }
}
