package grapevine.simulation.rounds;

import grapevine.channel.Availability;
import grapevine.graph.files.DrawsOnline;
import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.plan.MixingSchedule;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.plan.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds out whether most of the clients that a server has drawn have not taken part. */
final class Turnout {
    private static final int ENOUGH = 10; // expected clients, below which it may be chance

    private final RunPlan plan;
    private long expected, came;
    private boolean told;

    Turnout(RunPlan plan) {
        this.plan = plan;
    }

    /** Counts a round that has taken place. */
    void count(RoundOutcome outcome) {
        int round = outcome.round();
        MixingSchedule mixing = plan.mixing();
        boolean selects = mixing.timeline().selects();
        if (told || !plan.hasOwnServer() || (mixing.availability().full() && !selects)) return;
        long there = outcome.present().length;
        long drawn = selects
                ? there
                        + Objects.requireNonNull(mixing.timeline().rounds().get(round))
                                .missed()
                : mixing.drawn(plan.streams(), round, mixing.inTrace(round)).length;
        expected += Math.min(drawn, ServerEvents.wanted(plan.timing()));
        came += there;
    }

    /** What the user should know, once; empty as long as that is nothing. Without the counts, it holds for many runs. */
    Optional<String> note(boolean withCounts) {
        if (told || expected < ENOUGH || 2 * came >= expected) return Optional.empty();
        told = true;
        Availability away = plan.mixing().availability();
        List<String> causes = new ArrayList<>();
        if (away.churn() > 0) causes.add("dropped out after the draw, by churn(" + away.churn() + ")");
        if (plan.timing().deadline() > 0) causes.add("missed the deadline");
        if (Timeline.timed(away) && plan.mixing().timeline().selects())
            causes.add("went offline before they had finished");
        if ((away.trace() != null || !away.crash().isEmpty())
                && plan.mixing().graphs() != null
                && !(plan.mixing().graphs() instanceof DrawsOnline))
            causes.add("were offline when the schedule called on them");
        return Optional.of((withCounts
                        ? "The server got only " + came + " of the " + expected
                        : "In some runs, the server got fewer than half of the")
                + " uploads that it asked for."
                + (causes.isEmpty() ? "" : " The other clients " + String.join(", or ", causes) + "."));
    }
}
