package grapevine.simulation.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Records;
import grapevine.machine.Windows;
import grapevine.machine.fusion.Fusion;
import grapevine.machine.fusion.SparseRows;
import grapevine.machine.rows.RowCopies;
import grapevine.simulation.local.DivergenceSearch;
import grapevine.simulation.local.SharedWeights;
import grapevine.simulation.plan.LocalColumns;
import grapevine.simulation.state.Rows;
import grapevine.simulation.state.States;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * The clients that take part in a round, if those are not all. A {@linkplain grapevine.core.Algorithm#separable
 * separable} algorithm gets their rows alone, so the other clients cost nothing.
 *
 * <p>Their new rows are written into the state once the round has succeeded. A server's model is kept once, and stands
 * for all rows. If clients keep layers local, they have rows of their own, which take its other columns.
 *
 * @param clients in ascending order
 * @param all the number of all clients
 * @param served whether a server's model stands for all rows
 * @param local the columns of the models that it does not stand for
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
record Cohort(int[] clients, int all, boolean served, LocalColumns local) {
    /**
     * The state with only the cohort's rows, in this manager.
     *
     * @param writable as in {@link #merged}; other arrays may be views that are costly to read directly
     */
    <S extends Record> S rows(S whole, NDManager scope, Set<NDArray> writable) {
        return States.changed(whole, (name, value) -> {
            if (!Rows.perClient(value, all)) return value;
            NDArray A = (NDArray) value;
            if ((fromServer(name) && !local.any()) || (name.equals("models") && SparseRows.isOneRow(A)))
                return serverModels(A, scope);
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

    /** Rejects a state that cannot be written back, before any of it is. */
    void requireRows(Record whole, Record after, String algorithm) {
        Map<String, Object> before = Records.components(whole);
        Records.components(after).forEach((name, value) -> {
            if (!(before.get(name) instanceof NDArray was) || !Rows.perClient(was, all)) return;
            NDArray is = (NDArray) value;
            boolean fits = Rows.perClient(is, clients.length)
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
    void requireOneModel(NDArray models, boolean answered, String algorithm, boolean repeated) {
        if (!served || !answered) return;
        NDArray shared = local.shared(models);
        if (Windows.equalRows(shared) || DivergenceSearch.nearlyEqual(shared, shared.get(Rows.at(0)))) return;
        throw new IllegalArgumentException(algorithm
                + ".step needs to leave all clients with the server's model if it is separable(), got different models; "
                + (repeated ? "say stepsItself() if it needs the model with which the round began, " : "")
                + "end each round with the mix, or leave out separable()");
    }

    /**
     * The state of all clients after the round.
     *
     * @param whole the state before, some of whose arrays are changed
     * @param after the cohort's state
     * @param answered whether a server has a new model
     * @param writable the arrays of {@code whole} that share their memory with no other; updated for the new state
     */
    @SuppressWarnings("ReferenceEquality")
    <S extends Record> S merged(S whole, S after, boolean answered, IntPredicate present, Set<NDArray> writable) {
        Map<String, Object> before = Records.components(whole);
        Set<NDArray> written = Collections.newSetFromMap(new IdentityHashMap<>());
        S merged = States.changed(after, (name, value) -> {
            if (!(before.get(name) instanceof NDArray was) || !Rows.perClient(was, all)) return value;
            NDArray rows = (NDArray) value;
            if (fromServer(name) && !local.any())
                return answered ? SharedWeights.forAll(rows.get(Rows.at(0)), all) : was;
            Optional<NDArray> server =
                    fromServer(name) ? Optional.of(Rows.first(answered ? rows : was)) : Optional.empty();
            boolean alone = writable.contains(was)
                    || (SparseRows.of(was).isPresent()
                            && before.values().stream().filter(A -> A == was).count() == 1);
            NDArray is = alone ? was : SparseRows.copy(was, was.getManager());
            Rows.write(is, rows, clients, present);
            if (server.isPresent()) is = SharedWeights.outside(local, server.get(), is);
            written.add(is);
            return is;
        });
        writable.clear();
        writable.addAll(written);
        return merged;
    }
}
