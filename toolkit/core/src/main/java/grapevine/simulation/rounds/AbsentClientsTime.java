package grapevine.simulation.rounds;

import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.plan.RunPlan;
import java.util.Optional;

/** Finds out whether a user's algorithm spends most of its time on absent clients, which {@code separable()} would spare. */
final class AbsentClientsTime {
    private static final double LONG = 2e9; // nanoseconds; in shorter runs, Java is still compiling

    private final RunPlan plan;
    private final CohortRules cohorts;
    private double total, absent; // nanoseconds
    private long own; // of this round, spent on the participants alone

    AbsentClientsTime(RunPlan plan, CohortRules cohorts) {
        this.plan = plan;
        this.cohorts = cohorts;
    }

    void countOwnWork(long nanoseconds) {
        own += nanoseconds;
    }

    /** Counts a round in which all rows were computed. All but the participants' own work is shared by all rows alike. */
    void countRound(long nanoseconds, RoundOutcome outcome) {
        if (cohorts.separable() || !cohorts.possible() || plan.shipped()) return;
        long missing = plan.clients() - (long) outcome.present().length;
        total += (double) nanoseconds;
        absent += (double) (nanoseconds - own) * missing / plan.clients();
        own = 0;
    }

    /** What the user should know; empty as long as that is nothing. */
    Optional<String> note() {
        if (total < LONG || 2 * absent <= total) return Optional.empty();
        return Optional.of(plan.algorithm().getClass().getSimpleName()
                + " spends most of its time on clients that do not take part. If a client's new state depends on the"
                + " others only through messages"
                + (cohorts.oneModel() ? ", and each round leaves all clients with the server's model" : "")
                + ", add public boolean separable() { return true; } to it.");
    }
}
