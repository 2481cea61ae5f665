package grapevine.clients;

import static grapevine.clients.ClientFixtures.DIGITS;
import static grapevine.clients.ClientFixtures.assertRows;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.Client;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.Learner;
import grapevine.fixtures.Phased;
import grapevine.fixtures.StandardError;
import grapevine.tasks.Quadratic;
import grapevine.training.LocalAdam;
import grapevine.training.Momentum;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On the loss (x - 1)^2 / 2, momentum is m = beta m + x - 1, and then x = x - m / 10. */
class SeveralOptimizersTest {

    private static final Experiment BOWL =
            Experiment.ring(3).task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{1}, {1}, {1}}));

    /** The model after steps that are each given as the number of their buffer, and their beta. */
    private static double byHand(double... steps) {
        double x = 0;
        double[] m = new double[2];
        for (int k = 0; k < steps.length; k += 2) {
            int buffer = (int) steps[k];
            m[buffer] = steps[k + 1] * m[buffer] + x - 1;
            x -= m[buffer] / 10;
        }
        return x;
    }

    private static void descend(Client me, double beta) {
        me.model().with(new Momentum(beta)).train(0.1, 1);
    }

    /** The outer optimizer takes the first step of every second round. */
    record Two(double outer, double inner) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                if (all.t() % 2 == 1) descend(me, outer);
                descend(me, inner);
            });
        }
    }

    private static List<String> buffers(Run run) {
        return run.state().stringColumn(0).asList().stream()
                .filter(name -> name.startsWith("optimizer."))
                .toList();
    }

    @Test
    void optimizersWithOtherSettingsHaveTheirOwnBuffersAlsoAfterAResume(@TempDir Path folder) {
        Experiment two = BOWL.algorithm(new Two(0.5, 0.9));
        assertEquals(List.of(), StandardError.warningsOf(() -> {
            try (Run run = two.run(3)) {
                run.save(folder.resolve("two.run"));
            }
            try (Run run = two.resume(folder.resolve("two.run")).run(1)) {
                assertEquals(byHand(0, 0.9, 1, 0.5, 0, 0.9, 0, 0.9, 1, 0.5, 0, 0.9), run.models()[0][0], 1e-12);
                assertEquals(List.of("optimizer.Momentum", "optimizer.Momentum#2"), buffers(run));
            }
        }));
    }

    @Test
    void aForkThatSwapsTheSettingsLeavesEachOptimizerItsBuffers() {
        try (Run run = BOWL.algorithm(new Two(0.5, 0.9)).run(3);
                Run fork = run.fork(e -> e.algorithm(new Two(0.9, 0.5))).run(1)) {
            assertEquals(byHand(0, 0.9, 1, 0.5, 0, 0.9, 0, 0.9, 1, 0.9, 0, 0.5), fork.models()[0][0], 1e-12);
        }
    }

    @Test
    void settingsThatChangeFromRoundToRoundKeepOneBufferWithOneNote() {
        Phased scheduled = new Phased(all -> all.clients(me -> {
            Learner model = me.model().with(new Momentum(0.1 * (all.t() + 1)));
            model.train(0.1, 1);
            model.train(0.1, 1);
        }));
        List<String> notes = StandardError.warningsOf(() -> {
            try (Run run = BOWL.algorithm(scheduled).run(2).run(1)) {
                assertEquals(byHand(0, 0.1, 0, 0.1, 0, 0.2, 0, 0.2, 0, 0.3, 0, 0.3), run.models()[0][0], 1e-12);
                assertEquals(List.of("optimizer.Momentum"), buffers(run));
            }
        });
        assertEquals(
                List.of(
                        "Phased has a Momentum whose settings change from round to round. It was taken for one optimizer"
                                + " that keeps its buffers; with(name, optimizer) keeps one set of buffers for each name."),
                notes);
    }

    @Test
    void anOptimizerLikeTheExperimentsHasItsOwnBuffers() {
        Phased both = Phased.each(me -> {
            me.model().train(0.1, 1);
            descend(me, 0.9);
        });
        assertEquals(List.of(), StandardError.warningsOf(() -> {
            try (Run run = BOWL.algorithm(both).trainWith(new Momentum(0.9)).run(2)) {
                assertEquals(byHand(0, 0.9, 1, 0.9, 0, 0.9, 1, 0.9), run.models()[0][0], 1e-12);
            }
        }));
    }

    @Test
    void twoEqualOptimizersWithoutNamesAreOneWithANote() {
        assertEquals(
                List.of(
                        "Phased makes a Momentum with the same settings in two places. They were taken for one optimizer that"
                                + " shares its buffers; with(name, optimizer) keeps one set of buffers for each name."),
                StandardError.warningsOf(() -> BOWL.algorithm(new Phased(all -> all.clients(me -> {
                            descend(me, 0.9);
                            descend(me, 0.9);
                        })))
                        .run(2)
                        .close()));
    }

    @Test
    void aLoopOverOptimizersGivesEachItsBuffers() {
        try (Run run = BOWL.algorithm(Phased.each(me -> List.of(0.9, 0.5).forEach(beta -> descend(me, beta))))
                .run(2)) {
            assertEquals(byHand(0, 0.9, 1, 0.5, 0, 0.9, 1, 0.5), run.models()[0][0], 1e-12);
        }
    }

    @Test
    void aNameKeepsItsBuffersWhateverTheSettingsAreWithoutANote() {
        Phased named = Phased.each(me -> {
            me.model().with("a", new Momentum(0.9)).train(0.1, 1);
            for (double beta : List.of(0.9, 0.5))
                me.model().with("b", new Momentum(beta)).batch(3).train(0.1, 1);
        });
        assertEquals(List.of(), StandardError.warningsOf(() -> {
            try (Run run = BOWL.algorithm(named).run(2)) {
                assertEquals(byHand(0, 0.9, 1, 0.9, 1, 0.5, 0, 0.9, 1, 0.9, 1, 0.5), run.models()[0][0], 1e-12);
            }
        }));
    }

    @Test
    void twoAdamsDoWhatTwoNamedOnesDo() {
        LocalAdam one = new LocalAdam(), other = new LocalAdam(0.5, 0.9, 1e-8, false);
        Phased plain = Phased.each(
                me -> me.model().with(one).train(0.1, 2),
                me -> me.model().with(other).train(0.1, 1));
        Phased named = Phased.each(
                me -> me.model().with("a", one).train(0.1, 2),
                me -> me.model().with("b", other).train(0.1, 1));
        try (Run found = DIGITS.algorithm(plain).run(2);
                Run expected = DIGITS.algorithm(named).run(2)) {
            assertRows(expected.models(), found.models(), 0);
        }
    }
}
