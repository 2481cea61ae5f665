package grapevine;

import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;

/** Repeats a run from its start, with its forks. */
final class Replay {
    private Replay() {}

    /**
     * The run after this many rounds, before the forks of later rounds; fewer if the thread is interrupted.
     *
     * @param last the experiment after the last fork
     * @param advance does some more rounds of a run
     */
    static Run upTo(Lineage lineage, Experiment last, int rounds, ObjIntConsumer<Run> advance) {
        var forks = lineage.forks();
        Run run = Run.of(forks.isEmpty() ? unsaved(last) : forks.get(0).before().get(), rounds > 0);
        for (int k = 0; k < forks.size() && forks.get(k).round() <= rounds; k++) {
            advance.accept(run, forks.get(k).round() - run.rounds());
            if (Thread.currentThread().isInterrupted()) return run;
            try (Run earlier = run) {
                run = earlier.forkTo(
                        k + 1 < forks.size() ? forks.get(k + 1).before().get() : unsaved(last), note -> {});
            }
        }
        advance.accept(run, rounds - run.rounds());
        return run;
    }

    /** The same without charts. */
    static Run quietly(Lineage lineage, Experiment last, int rounds, IntConsumer afterRound) {
        return upTo(lineage, last, rounds, (run, more) -> run.run(more, afterRound));
    }

    private static Experiment unsaved(Experiment experiment) {
        return Experiment.of(experiment.setup().unsaved());
    }
}
