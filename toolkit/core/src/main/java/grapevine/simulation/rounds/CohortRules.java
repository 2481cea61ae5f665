package grapevine.simulation.rounds;

import ai.djl.ndarray.NDManager;
import grapevine.core.traits.CommonStart;
import grapevine.core.traits.MixedArchitectures;
import grapevine.machine.fusion.SparseRows;
import grapevine.simulation.links.FaultDraws;
import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.network.MessageStore;
import grapevine.simulation.plan.LocalColumns;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * How far the rounds of a run may leave out the rows of absent clients. It is decided once, from the plan.
 *
 * @param separable whether the algorithm allows that
 * @param possible whether the other settings allow a {@link Cohort}, and make it pay
 * @param oneModel whether a server's model stands for all rows but their local layers; an algorithm in phases says itself
 *     what its server shares
 * @param sparse whether the arrays of a separable algorithm begin as {@link SparseRows}
 * @param deliversLate whether messages that are left in transit still arrive, which needs all rows
 */
record CohortRules(boolean separable, boolean possible, boolean oneModel, boolean sparse, boolean deliversLate) {
    private static final int MANY = 50; // clients; with a server and so many, W is dense and a cohort always pays
    private static final int MOST = 10_000; // rows of a round with a server

    static CohortRules of(RunPlan plan, NDManager manager) {
        boolean separable = plan.algorithm().separable(),
                wide = plan.task().layout().size() >= Rows.WIDE;
        boolean plain = remembered(plan).isEmpty();
        if (!plan.served()) return new CohortRules(separable, plain && wide, false, false, true);
        boolean possible = plain && (wide || plan.clients() >= MANY) && (plan.phased() || plan.endsWithExchange());
        boolean writesAllRows =
                plan.training().keepsLayersLocal() && !plan.phased(); // of an ordinary array, each round
        boolean sparse = possible
                && (wide || writesAllRows)
                && plan.task() instanceof CommonStart
                && !MixedArchitectures.in(plan.task())
                && !plan.training().differentStarts()
                && SparseRows.possibleOn(manager);
        return new CohortRules(separable, possible, !plan.phased(), sparse, false);
    }

    /** Messages that are remembered, or whose faults depend on the numbers of their clients, need all rows; this says which. */
    private static Optional<String> remembered(RunPlan plan) {
        if (plan.lateness() != 0) return Optional.of("messages can be late");
        if (!FaultDraws.withoutLosses(plan.channel()).reliable())
            return Optional.of("messages have other faults than drop");
        if (plan.keepsBroadcasts()) return Optional.of("their latest messages are kept");
        if (plan.pairwise()) return Optional.of("clients exchange in pairs");
        if (plan.mixing().complete()) return Optional.of("the mixing takes all clients");
        return plan.training().gossipsOn() ? Optional.of("gossipUntil compares all models") : Optional.empty();
    }

    /** Whether rounds without all clients may compute only the rows of those that take part. */
    boolean allowed() {
        return separable && possible;
    }

    /** Whether the arrays of the run begin as {@link SparseRows}. */
    boolean sharesRows() {
        return separable && sparse;
    }

    /**
     * The cohort of a round; empty if the round needs the rows of all n clients.
     *
     * @param equalModels whether all clients have the same model, apart from its local columns
     */
    Optional<Cohort> cohort(
            RoundOutcome outcome, int n, MessageStore store, LocalColumns local, BooleanSupplier equalModels) {
        if (!allowed() || (deliversLate && store.inTransit())) return Optional.empty();
        int[] clients = outcome.present();
        if (clients.length == 0 && !outcome.unanswered()) return Optional.empty();
        // An array of one row would be the server's, so clients that do not take part come along.
        if (clients.length < 2) clients = new int[] {0, clients.length == 0 ? 1 : Math.max(1, clients[0])};
        if (clients.length >= n || (oneModel && !equalModels.getAsBoolean())) return Optional.empty();
        return Optional.of(new Cohort(clients, n, oneModel, local));
    }

    /** Refuses a run whose rounds would need a server's W for more clients than it can have. */
    void requireFewEnough(RunPlan plan, int participants) {
        if (participants == 0 || plan.clients() <= MOST || (participants <= MOST && allowed())) return;
        throw new IllegalArgumentException(String.format(
                Locale.ROOT,
                "a server needs at most %,d clients in a round, got %,d; %s",
                MOST,
                participants > MOST ? participants : plan.clients(),
                participants > MOST
                        ? "choose fewer participants"
                        : "the absent ones count too, since " + obstacle(plan)));
    }

    /** Why the rounds with a server need the rows of all clients. */
    private String obstacle(RunPlan plan) {
        if (!separable) return plan.algorithm().getClass().getSimpleName() + " does not say that it is separable()";
        return remembered(plan).orElse("the algorithm's rounds do not end with the server's model");
    }
}
