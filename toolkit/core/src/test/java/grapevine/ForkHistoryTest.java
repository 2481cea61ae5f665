package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import grapevine.algorithms.D2;
import grapevine.algorithms.Extra;
import grapevine.attacks.SignFlip;
import grapevine.channel.TopK;
import grapevine.core.Algorithm;
import grapevine.core.Attack;
import grapevine.core.Schedule;
import grapevine.fixtures.StoredFiles;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fork that adds an attack equals the run in which that attack was scheduled from the start. */
class ForkHistoryTest {
    private static final Quadratic PARABOLAS =
            Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{0}, {4}, {9}});
    private static final Experiment RING = Experiment.ring(3).task(PARABOLAS), EXTRA = RING.algorithm(new Extra(0.05));
    private static final Attack FLIP = new SignFlip().by(1), UPDATES = FLIP.onUpdates();

    private static List<String> notes(Run run, UnaryOperator<Experiment> change) {
        List<String> notes = new ArrayList<>();
        Insides.fork(run, change, notes::add, warning -> {}).close();
        return notes;
    }

    private static void assertForkIsScheduled(Experiment experiment, Attack attack) {
        assertArrayEquals(
                experiment.attack(1, attack.fromRound(4)).run(8).models(),
                experiment.run(4).fork(e -> e.attack(1, attack)).run(4).models(),
                experiment.toString());
    }

    @Test
    @Tag("slow")
    void anAttackOnUpdatesMeasuresThemFromTheMessagesBeforeTheFork() {
        for (Algorithm<?> algorithm : List.of(new Extra(0.05), new D2(0.05)))
            for (Experiment network : List.of(
                    RING,
                    RING.asynchronous(),
                    RING.channel(c -> c.staleness(2)),
                    RING.channel(c -> c.compress(new TopK(1))),
                    Experiment.federated(3, 3).task(PARABOLAS)))
                assertForkIsScheduled(network.algorithm(algorithm), UPDATES);
    }

    @Test
    @Tag("slow")
    void theHistoryReachesThroughEarlierForksFilesAndPictures(@TempDir Path folder) {
        UnaryOperator<Experiment> slower = e -> e.learningRate(0.02);
        double[][] scheduled =
                EXTRA.attack(1, UPDATES.fromRound(4)).run(4).fork(slower).run(4).models();
        EXTRA.run(4).fork(slower).save(folder.resolve("saved.run"));
        Run fork = Run.resume(folder.resolve("saved.run"))
                .fork(e -> e.attack(1, UPDATES))
                .run(4);
        assertArrayEquals(scheduled, fork.models());
        assertFalse(fork.received(0).isEmpty());
        fork.chart().save(folder.resolve("fork.svg"));
        assertArrayEquals(scheduled, Run.from(folder.resolve("fork.svg")).models());
    }

    @Test
    void messagesThatWereSentBeforeAnAttackArriveAsTheyWere() {
        assertForkIsScheduled(RING.channel(c -> c.staleness(2)), FLIP);
        assertForkIsScheduled(RING.channel(c -> c.delay(1)), FLIP);
        assertForkIsScheduled(RING.channel(c -> c.reorder(0.7)), FLIP);
    }

    @Test
    void aRoundThatEndsWithItsOnlyMessageNeedsNoRepetition() {
        Run run = RING.gossipSgd().run(4);
        assertEquals("", StoredFiles.notes(() -> run.fork(e -> e.attack(1, UPDATES))));
        assertForkIsScheduled(RING.gossipSgd(), UPDATES);
    }

    /** A factor that the test changes, as a user might change a variable. */
    record Edited() implements Schedule {
        static double factor;

        @Override
        public double factor(int t) {
            return factor;
        }
    }

    @Test
    void aForkSaysWhatItCannotMakeUpFor() {
        Edited.factor = 1;
        Run edited = EXTRA.schedule(new Edited()).run(4);
        assertEquals(List.of(), notes(edited, e -> e.attack(1, UPDATES)));
        Edited.factor = 0.5;
        assertEquals(
                List.of("The first updates are measured from the current models instead of the last messages, since"
                        + " the run gave other models when it was repeated for these."),
                notes(edited, e -> e.attack(1, UPDATES)));
        assertEquals(
                List.of(),
                notes(RING.channel(c -> c.staleness(1)).attack(1, FLIP).run(4), Experiment::withoutAttack));
        assertEquals(
                List.of("The fork goes on without the draws that the first run has not kept."),
                notes(RING.run(4), e -> e.draws(0, 1, 10)));
        assertEquals(List.of(), notes(RING.run(4), e -> e.draws(4, 1, 10)));
    }
}
