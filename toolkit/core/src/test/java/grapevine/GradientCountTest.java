package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.algorithms.CurriculumFedAvg;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedNova;
import grapevine.algorithms.FedProx;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.LocalOnly;
import grapevine.core.Algorithm;
import grapevine.data.Showers;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.RunIdentity;
import grapevine.training.LocalEpochs;
import grapevine.training.Momentum;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Claims count one gradient for each example that is drawn, however an algorithm takes its steps. */
class GradientCountTest {
    /** Each client has 10 examples, so an epoch has batches of 4, 4 and 2. */
    private static final Experiment ALL = Experiment.federated(4, 4)
            .data(new Showers(40, 20, 1))
            .model("softmax")
            .batch(4);

    private static final Experiment EPOCHS = ALL.trainWith(new LocalEpochs(2));

    private static long gradients(Experiment experiment) {
        try (Run run = experiment.run(3)) {
            return Insides.of(run).simulation().gradients();
        }
    }

    @Test
    void aShortLastBatchCountsItsExamplesOnly() {
        for (Algorithm<?> algorithm : List.of(
                new FedProx(0.1, 0),
                new FedAvg(0.1),
                new FedNova(0.1),
                new CurriculumFedAvg(0.1),
                new GossipSgd(0.1))) {
            assertEquals(3 * 2 * 40, gradients(EPOCHS.algorithm(algorithm)), algorithm + ": 3 rounds of 2 epochs");
            assertEquals(
                    3 * 5 * 4 * 4, gradients(ALL.localSteps(5).algorithm(algorithm)), algorithm + ": 5 full steps");
        }
        assertEquals(3 * 2 * 40, gradients(EPOCHS.trainWith(new Momentum(0.9)).algorithm(new FedAvg(0.1))));
    }

    @Test
    void clientsOfUnequalSizeCountTheirOwnExamples() {
        Experiment unequal = Experiment.ring(4)
                .data(new Showers(40, 20, 1))
                .model("softmax")
                .batch(4)
                .imbalance(0.3);
        int examples = unequal.partition().stream().mapToInt(own -> own.length).sum();
        assertEquals(
                3L * examples, gradients(unequal.trainWith(new LocalEpochs(1)).algorithm(new LocalOnly(0.1))));
    }

    @Test
    void savedRunsOfAClaimThatCountedFullBatchesAreNotFound() {
        Contender contender =
                Contender.of("avg", EPOCHS.algorithm(new FedAvg(0.1)).seed(1), 3);
        Setup setup = EPOCHS.algorithm(new FedAvg(0.1)).seed(1).evaluateEvery(3).setup();
        for (String unit : List.of("bytes", "gradients")) {
            StoredKey key = RunIdentity.key(setup, setup.learning().checksum(), "run(3)loss " + unit + false);
            assertEquals(
                    unit.equals("bytes"), // other units keep their keys
                    key.name()
                            .equals(Insides.of(Claim.that("").lowest("loss").budget(unit))
                                    .job(Insides.of(contender), Double.NaN, 1, false)
                                    .key()
                                    .name()));
        }
    }
}
