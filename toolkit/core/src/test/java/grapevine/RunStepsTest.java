package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.fixtures.StandardError;
import grapevine.graph.Topology;
import grapevine.tasks.Quadratic;
import grapevine.training.LocalEpochs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sweeps whose runs take equally many local steps. */
class RunStepsTest {
    private static final Experiment PAIR = Experiment.complete(2)
            .task(Quadratic.of(new double[][] {{1}, {3}}, new double[][] {{-1}, {2}}))
            .gossipSgd(0.1);
    private static final Sweep SWEEP = Sweep.of(PAIR).seeds(0).vary("H", Experiment::localSteps, 4, 1, 12);

    @TempDir
    Path folder;

    @Test
    void eachCellIsTheRunOfItsOwnRoundsAndIsSavedAsThat() {
        Sweep saved = SWEEP.saveTo(folder.resolve("saved.json"));
        Results results = saved.runSteps(12);
        for (int steps : List.of(1, 4, 12)) {
            Results plain = saved.where("H", steps).run(12 / steps);
            assertEquals(0, plain.computed());
            assertEquals(12.0 / steps, results.mean("H = " + steps, "Gossip SGD", "rounds"));
        }
        assertTrue(results.latex("loss").contains("after 12 local steps"));
        assertTrue(results.checklist().contains("Every run has 12 local steps"));
    }

    @Test
    void aPictureRepeatsTheStepsAlsoIfTheyWereTuned() {
        for (Sweep sweep : List.of(SWEEP, Sweep.of(PAIR).seeds(0).tune("H", Experiment::localSteps, 12, 1))) {
            Results results = sweep.runSteps(12);
            Path picture = results.plot("bytes", "loss").chart().save(folder.resolve("figure.svg"));
            StandardError.linesOf(() -> assertEquals(
                    results.table("bytes").print(),
                    Results.from(picture).table("bytes").print()));
        }
    }

    @Test
    void cellsThatWouldComputeLessAreRefused() {
        Experiment served = PAIR.topology(Topology.federated(2, 2));
        for (Experiment early :
                List.of(PAIR.asynchronous(), served.timing(t -> t.buffer(1)), served.timing(t -> t.deadline(1))))
            refused(
                    "runSteps(steps) needs rounds that wait for all participants, got asynchronous ones, or a buffer, a deadline or waitFor;"
                            + " compare after equally many uploads with untilBytes(bytes).run(rounds)",
                    () -> Sweep.of(early).runSteps(4));
        refused(
                "runSteps(steps) needs the same share of clients to take part in all cells, got [complete(2), federated(2, 1)]; use run(rounds)",
                () -> Sweep.of(PAIR)
                        .vary("graph", Experiment::topology, Topology.complete(2), Topology.federated(2, 1))
                        .runSteps(4));
    }

    @Test
    void stepsThatDoNotFillRoundsAreRefused() {
        assertEquals(
                "runSteps(steps) needs a multiple of localSteps(4), got 10",
                assertThrows(IllegalArgumentException.class, () -> SWEEP.runSteps(10))
                        .getMessage());
        Sweep epochs = Sweep.of(Experiment.ring(3).trainWith(new LocalEpochs(1)));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> epochs.runSteps(10))
                .getMessage()
                .contains("the same number of steps"));
    }
}
