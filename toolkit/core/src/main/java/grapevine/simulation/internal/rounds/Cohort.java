package grapevine.simulation.internal.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.channel.Channel;
import grapevine.core.Promise;
import grapevine.core.Records;
import grapevine.core.internal.CommonStart;
import grapevine.core.internal.MixedArchitectures;
import grapevine.machine.Windows;
import grapevine.machine.internal.fusion.Fusion;
import grapevine.machine.internal.fusion.SparseRows;
import grapevine.machine.internal.rows.RowCopies;
import grapevine.simulation.internal.Rows;
import grapevine.simulation.internal.States;
import grapevine.simulation.internal.links.FaultDraws;
import grapevine.simulation.internal.links.RoundOutcome;
import grapevine.simulation.internal.local.DivergenceSearch;
import grapevine.simulation.internal.local.SharedWeights;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/**
 * The clients that take part in a round, if those are not all. A {@linkplain grapevine.core.Algorithm#separable
 * separable} algorithm gets their rows alone, so the other clients cost nothing.
 *
 * <p>Their new rows are written into the state once the round has succeeded. A server's model is kept once, and stands
 * for all rows.
 *
 * @param clients in ascending order
 * @param all the number of all clients
 * @param served whether a server's model stands for all rows
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
record Cohort(int[] clients, int all, boolean served) {
    private static final int MANY = 50; // clients; with a server and so many, W is dense and a cohort always pays
    private static final int MOST = 10_000; // rows of a round with a server

    /**
     * The cohort of a round; empty if the round needs the rows of all clients.
     *
     * @param equalModels whether all clients have the same model
     */
    static Optional<Cohort> of(RunPlan plan, RoundOutcome outcome, BooleanSupplier equalModels) {
        int[] clients = outcome.present();
        if (clients.length == 0 && !outcome.unanswered()) return Optional.empty();
        // An array of one row would be the server's, so clients that do not take part come along.
        if (clients.length < 2) clients = new int[] {0, clients.length == 0 ? 1 : Math.max(1, clients[0])};
        if (clients.length >= plan.clients() || !allowed(plan) || (oneModel(plan) && !equalModels.getAsBoolean()))
            return Optional.empty();
        return Optional.of(new Cohort(clients, plan.clients(), oneModel(plan)));
    }

    /** Whether a server's model stands for all rows. An algorithm in phases says itself what its server shares. */
    static boolean oneModel(RunPlan plan) {
        return plan.served() && !plan.phased();
    }

    /** Whether rounds without all clients may compute only the rows of those that take part. */
    static boolean allowed(RunPlan plan) {
        return plan.algorithm().separable() && allowedIfSeparable(plan);
    }

    /** Messages that are remembered, or whose faults depend on the numbers of their clients, need all rows. */
    static boolean allowedIfSeparable(RunPlan plan) {
        Channel channel = plan.channel();
        boolean plain = FaultDraws.withoutLosses(channel).reliable() && plan.lateness() == 0 && !plan.keepsBroadcasts();
        return plain
                && !plan.pairwise()
                && !plan.mixing().complete()
                && (plan.task().layout().size() >= Rows.WIDE || (plan.served() && plan.clients() >= MANY))
                && !plan.training().gossipsOn()
                && !(oneModel(plan) && plan.training().keepsLayersLocal()) // no one model stands for all rows
                && (!oneModel(plan) || plan.algorithm().promises().contains(Promise.ENDS_WITH_EXCHANGE));
    }

    /** Refuses a run whose rounds would need a server's W for more clients than it can have. */
    static void requireFewEnough(RunPlan plan) {
        int participants = plan.mixing().usual().topology().participants();
        if (participants == 0 || plan.clients() <= MOST || (participants <= MOST && allowed(plan))) return;
        throw new IllegalArgumentException(String.format(
                Locale.ROOT,
                "a server needs at most %,d clients in a round, got %,d; %s",
                MOST,
                participants > MOST ? participants : plan.clients(),
                participants > MOST
                        ? "choose fewer participants"
                        : "absent ones are left out only for a separable() algorithm, without local layers, gossipUntil,"
                                + " or faults of messages other than drop"));
    }

    /** Whether the arrays of a run begin as {@link SparseRows}, if its algorithm is separable. */
    static boolean sharesRowsIfSeparable(RunPlan plan, NDManager manager) {
        return plan.served()
                && allowedIfSeparable(plan)
                && plan.task() instanceof CommonStart
                && !MixedArchitectures.in(plan.task())
                && !plan.training().differentStarts()
                && plan.task().layout().size() >= Rows.WIDE
                && SparseRows.possibleOn(manager);
    }

    /** Whether the arrays of a run begin as {@link SparseRows}. */
    static boolean sharesRows(RunPlan plan, NDManager manager) {
        return plan.algorithm().separable() && sharesRowsIfSeparable(plan, manager);
    }

    /**
     * The state with only the cohort's rows, in this manager.
     *
     * @param writable as in {@link #merged}; other arrays may be views that are costly to read directly
     */
    <S extends Record> S rows(S whole, NDManager scope, Set<NDArray> writable) {
        return States.changed(whole, (name, value) -> {
            if (!perClient(value)) return value;
            NDArray A = (NDArray) value;
            if (fromServer(name) || (name.equals("models") && SparseRows.isOneRow(A))) return serverModels(A, scope);
            return writable.contains(A) && SparseRows.of(A).isEmpty() && RowCopies.possible(A)
                    ? RowCopies.read(A, clients, scope)
                    : Rows.some(A, clients, scope);
        });
    }

    /** They share one row if the step will read them through lazy arrays. */
    private NDArray serverModels(NDArray X, NDManager scope) {
        Shape shape = new Shape(clients.length, X.size(1));
        return SparseRows.isOneRow(X) && Fusion.pays(shape)
                ? ((SparseRows) X).select(clients, scope)
                : Rows.window(X, 0, scope).broadcast(shape).duplicate();
    }

    private boolean fromServer(String component) {
        return served && component.equals("models");
    }

    private boolean perClient(Object value) {
        return value instanceof NDArray array
                && array.getShape().dimension() > 0
                && array.getShape().get(0) == all;
    }

    /** Rejects a state that cannot be written back, before any of it is. */
    void requireRows(Record whole, Record after, String algorithm) {
        Map<String, Object> before = Records.components(whole);
        Records.components(after).forEach((name, value) -> {
            if (!(before.get(name) instanceof NDArray was) || !perClient(was)) return;
            NDArray is = (NDArray) value;
            boolean fits = is.getShape().dimension() > 0
                    && is.getShape().get(0) == clients.length
                    && is.getShape().slice(1).equals(was.getShape().slice(1));
            if (!fits || is.getDataType() != was.getDataType())
                throw new IllegalArgumentException(algorithm + ".step needs to keep the shape and type of its " + name
                        + " if it is separable(), got " + is.getShape() + " and " + is.getDataType() + " for "
                        + clients.length + " clients");
        });
    }

    /**
     * Rejects models of which the first cannot stand for all, although the server has answered.
     *
     * @param repeated whether the round has called {@code step} several times
     */
    void requireOneModel(NDArray models, IntPredicate keeping, String algorithm, boolean repeated) {
        if (!answered(keeping) || SparseRows.isOneRow(models) || Windows.equalRows(models)) return;
        if (DivergenceSearch.nearlyEqual(models, models.get(Rows.at(0)))) return;
        throw new IllegalArgumentException(algorithm
                + ".step needs to leave all clients with the server's model if it is separable(), got different models; "
                + (repeated ? "say stepsItself() if it needs the model with which the round began, " : "")
                + "end each round with the mix, or leave out separable()");
    }

    private boolean answered(IntPredicate keeping) {
        return served && Arrays.stream(clients).anyMatch(keeping);
    }

    /**
     * The state of all clients after the round.
     *
     * @param whole the state before, some of whose arrays are changed
     * @param after the cohort's state
     * @param keeping whether a client keeps what it has computed
     * @param writable the arrays of {@code whole} that share their memory with no other; updated for the new state
     */
    <S extends Record> S merged(S whole, S after, IntPredicate keeping, Set<NDArray> writable) {
        Map<String, Object> before = Records.components(whole);
        Set<NDArray> written = Collections.newSetFromMap(new IdentityHashMap<>());
        S merged = States.changed(after, (name, value) -> {
            if (!(before.get(name) instanceof NDArray was) || !perClient(was)) return value;
            if (fromServer(name))
                return answered(keeping) ? SharedWeights.forAll(((NDArray) value).get(Rows.at(0)), all) : was;
            boolean alone = writable.contains(was)
                    || (SparseRows.of(was).isPresent()
                            && before.values().stream().filter(A -> A == was).count() == 1);
            NDArray is = alone ? was : SparseRows.copy(was, was.getManager());
            Rows.write(is, (NDArray) value, clients, keeping);
            written.add(is);
            return is;
        });
        writable.clear();
        writable.addAll(written);
        return merged;
    }
}
