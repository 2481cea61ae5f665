package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.LossFunction;
import grapevine.core.Round;
import grapevine.core.TrainingPass;
import grapevine.data.Digits;
import grapevine.training.EarlyStopping;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The task's scores give no verdict on a run that minimises something else. */
@Tag("slow")
class OwnLossVerdictTest {
    private static final Experiment RING =
            Experiment.ring(3).data(new Digits(60, 50, 0)).model("softmax");

    /** Raises the output of class 0 without end, so that the task's loss grows. */
    private record Raising(double weight) implements LossFunction {
        @Override
        public NDArray of(TrainingPass pass) {
            return pass.outputs().get(":, 0").mean().mul(-weight);
        }
    }

    private record Descent(boolean withTaskLoss) implements Algorithm<Descent.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            NDArray G = round.local()
                    .gradients(
                            state.models(),
                            0,
                            pass -> withTaskLoss
                                    ? new Raising(1).of(pass).add(pass.loss().mul(1e-3))
                                    : new Raising(1).of(pass));
            return new State(round.mix(state.models().sub(G.mul(0.01))));
        }
    }

    @Test
    void neitherChanceLevelNorAnExplosionIsReportedUnderAnotherLoss() {
        for (Experiment own : List.of(
                RING.trainWith(new Raising(0.1)),
                RING.trainWith(new Raising(1000)),
                RING.algorithm(new Descent(false)))) {
            assertEquals(List.of(), warningsOf(() -> own.run(20)));
            assertEquals(List.of(), warningsOf(() -> Sweep.of(own).seeds(0).run(20)));
        }
        assertTrue(warningsOf(() -> RING.algorithm(new Descent(true)).run(20))
                .get(0)
                .startsWith("The run is at chance level"));
    }

    @Test
    void tuningAndEarlyStoppingSayThatTheyJudgeByAnotherScore() {
        Experiment own = RING.trainWith(new Raising(0.1));
        Sweep sweep = Sweep.of(own).seeds(0).tune("batch", Experiment::batch, 4, 8);
        assertTrue(warningsOf(() -> sweep.run(1)).get(0).startsWith("The sweep has tuned by accuracy, which is not"));
        assertEquals(List.of(), warningsOf(() -> sweep.highest("accuracy").run(1)));
        assertTrue(warningsOf(() -> own.validation(0.2).until(new EarlyStopping(1)))
                .get(0)
                .endsWith("The rule has watched the task's loss, and not your own."));
    }
}
