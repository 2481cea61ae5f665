package grapevine.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.LocalOnly;
import grapevine.core.Client;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.data.Digits;
import grapevine.metrics.TrainingLoss;
import grapevine.tasks.Architectures;
import org.junit.jupiter.api.Test;

/** All scores of a client follow its algorithm's {@code predict}. */
class OwnPredictionTest {
    private static final Experiment RING =
            Experiment.ring(3).data(new Digits(30, 10, 0)).model("softmax").metric(new TrainingLoss());

    record Personal(double learningRate) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.model("personal").train(learningRate));
        }

        @Override
        public NDArray predict(Client me, NDArray inputs) {
            return me.model("personal").apply(inputs);
        }
    }

    private static double[] trainingLosses(Run run) {
        try (run) {
            return run.history().last().values().get("trainingLoss");
        }
    }

    @Test
    void theTrainingLossIsThatOfThePredictions() {
        double guess = Math.log(10);
        for (Experiment base : new Experiment[] {RING, RING.model(new Architectures("softmax", "mlp(4)"))}) {
            assertArrayEquals(
                    new double[] {guess, guess, guess},
                    trainingLosses(base.algorithm(new Undecided(0.1)).run(2)),
                    1e-6);
            assertArrayEquals(
                    trainingLosses(base.algorithm(new LocalOnly(0.1)).run(2)),
                    trainingLosses(base.algorithm(new Personal(0.1)).run(2)),
                    1e-5);
        }
    }

    @Test
    void theCardOfARoundShowsTheRecallOfThePredictions() {
        try (Run run = RING.algorithm(new Undecided(0.5)).run(2)) {
            String card = run.inspect(0).toString();
            assertTrue(card.matches("(?s).*recall on test examples +100 %( +0 %){9}.*"), card);
            assertFalse(card.contains("network alone"), card);
        }
    }
}
