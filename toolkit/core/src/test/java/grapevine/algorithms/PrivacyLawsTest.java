package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.Algorithm;
import grapevine.data.Dataset;
import grapevine.data.Drawn;
import grapevine.data.Samples;
import grapevine.privacy.DpSgd;
import grapevine.tasks.Experts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With DP-SGD, the data reach no algorithm's models except through the clipped gradients. */
class PrivacyLawsTest {
    private static final int EXAMPLES = 64;

    /** The noise has the deviation 1, and the clipped gradients vanish beside it in rounding. */
    private static final DpSgd ONLY_NOISE = new DpSgd(1e-15, 1e15);

    /** Synthetic data are public, so runs on any of them draw the same noise. */
    record RandomRows(long seed) implements Drawn {
        @Override
        public Dataset draw() {
            return data(seed);
        }
    }

    private static Dataset data(long seed) {
        Random random = new Random(seed);
        float[] features = new float[EXAMPLES * 4];
        for (int k = 0; k < features.length; k++) features[k] = random.nextFloat();
        Samples all = new Samples(features, random.ints(EXAMPLES, 0, 3).toArray());
        return new Dataset("noise", List.of(4), List.of("a", "b", "c"), all, all);
    }

    @Test
    @Tag("slow")
    void eachAlgorithmIsRefusedOrLearnsTheSameFromAnyDataIfTheGradientsAreOnlyNoise() {
        TreeSet<String> refused = new TreeSet<>();
        List<Algorithm<?>> onGraph = AlgorithmLawsTest.algorithms().toList();
        int accepted = 0;
        for (Algorithm<?> algorithm : TrainingOptionLawsTest.algorithms().toList()) {
            String name = algorithm.getClass().getSimpleName();
            boolean graph = onGraph.stream().anyMatch(other -> other.getClass() == algorithm.getClass());
            Experiment experiment = (graph ? Experiment.ring(8) : Experiment.federated(8, 8))
                    .model("mlp(3)")
                    .batch(4)
                    .algorithm(algorithm)
                    .trainWith(ONLY_NOISE);
            if (name.startsWith("Spes")) experiment = experiment.model(new Experts(8, 2, 3));
            List<double[][]> models = new ArrayList<>();
            for (int seed = 1; seed <= 2; seed++)
                try (Run run = experiment.data(new RandomRows(seed)).run(3)) {
                    assertTrue(run.value("maxEpsilon") > 0, name);
                    models.add(run.models());
                } catch (IllegalArgumentException refusal) {
                    assertTrue(
                            refusal.getMessage().startsWith("DpSgd needs an algorithm that sees"), refusal::toString);
                    refused.add(name);
                }
            if (models.isEmpty()) continue;
            assertArrayEquals(models.get(0), models.get(1), name);
            assertTrue(Arrays.stream(models.get(0)[0]).allMatch(Double::isFinite), name);
            accepted++;
        }
        assertTrue(accepted >= 25, accepted + " were accepted");
        assertEquals(
                "Bristle Cbo CurriculumFedAvg Dimat FedGela FedZo FederatedActiveLearning Fzoos JustOneByte"
                        + " JustOneByteWithLog Kafal",
                String.join(" ", refused));
    }
}
