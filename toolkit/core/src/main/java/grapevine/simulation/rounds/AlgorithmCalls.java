package grapevine.simulation.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.machine.fusion.InitialRows;
import grapevine.machine.fusion.SparseRows;
import grapevine.simulation.local.DivergenceSearch;
import grapevine.simulation.local.PrivacyRules;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.States;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;

/** Calls an algorithm's {@code init} and {@code step}, and rejects states that break their contract. */
final class AlgorithmCalls<S extends Record & Algorithm.State> {
    private final RunPlan plan;
    private final Algorithm<S> algorithm;
    private final String name;
    private final CohortRules cohorts;
    private List<String> watched = List.of(); // the components of the state that are finite at the start
    private boolean seenUnchanged; // whether a step was seen not to change the state before it

    AlgorithmCalls(RunPlan plan, Algorithm<S> algorithm, CohortRules cohorts) {
        this.cohorts = cohorts;
        this.plan = plan;
        this.algorithm = algorithm;
        name = algorithm.getClass().getSimpleName();
    }

    /** The first state of a run. Whatever is finite in it has to stay so. */
    S first(NDArray X0) {
        requireFinite(X0, plan.task().getClass().getSimpleName() + ".start needs to return");
        PrivacyRules.check(plan, X0);
        S first = init(X0, 0);
        watched = Records.components(first).entrySet().stream()
                .filter(part -> DivergenceSearch.finite(part.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        return first;
    }

    /** The state of an algorithm that starts at these models in round t. */
    S init(NDArray X0, int t) {
        S first = SparseRows.isOneRow(X0) && cohorts.sharesRows()
                ? InitialRows.given((SparseRows) X0, models -> plan.init(algorithm, models, t))
                        .orElseGet(() -> plan.init(algorithm, X0.duplicate(), t))
                : plan.init(algorithm, SparseRows.of(X0).isPresent() ? X0.duplicate() : X0, t);
        requireFinite(checked(first, X0.getShape(), "init").models(), name + ".init needs to return");
        return States.changed(
                first,
                (part, value) -> value instanceof InitialRows A && SparseRows.isOneRow(A)
                        ? SparseRows.copy(A, A.getManager())
                        : value);
    }

    /** Does one step, unless the thread is interrupted. Clients that are idle in it keep their rows. */
    S step(S now, Step round) {
        S after = step(
                        now,
                        round,
                        given -> Optional.of(checked(
                                algorithm.step(given, round), now.models().getShape(), "step")))
                .orElseThrow();
        boolean[] working = round.working();
        return working == null ? after : States.where(working, after, part -> true, now);
    }

    /** Does several local steps at once; empty if the algorithm does them one by one. */
    Optional<S> localSteps(S now, Step round, int steps) {
        round.cover(steps);
        return step(now, round, given -> algorithm
                .localSteps(given, round, steps)
                .map(made -> checked(made, now.models().getShape(), "step")));
    }

    private Optional<S> step(S now, Step round, Function<S, Optional<S>> work) {
        try {
            if (Thread.currentThread().isInterrupted()) throw new CancellationException();
            Map<String, NDArray> copies = seenUnchanged ? Map.of() : copies(now);
            Optional<S> made = work.apply(round.recording(now));
            if (!seenUnchanged) requireUnchanged(now, copies);
            seenUnchanged |= made.isPresent();
            return made.map(round::computed);
        } finally {
            round.end();
        }
    }

    private Map<String, NDArray> copies(S now) {
        Map<String, NDArray> copies = new LinkedHashMap<>();
        Records.components(now).forEach((part, value) -> {
            if (watched.contains(part) && value instanceof NDArray array)
                copies.put(part, SparseRows.copy(array, array.getManager()));
        });
        return copies;
    }

    /** Rejects algorithms that change their state in place, since it would be lost if a round ends early. */
    private void requireUnchanged(S now, Map<String, NDArray> copies) {
        Map<String, Object> components = Records.components(now);
        copies.forEach((part, copy) -> {
            if (!(components.get(part) instanceof NDArray is && is.contentEquals(copy)))
                throw new IllegalArgumentException(name
                        + ".step needs to leave the state before it as it was, got other numbers in its " + part
                        + "; add, sub, mul and mix make new arrays where addi, subi, muli and mixInPlace change them");
            copy.close();
        });
    }

    private S checked(S made, Shape models, String by) {
        if (made == null) throw new IllegalArgumentException(name + "." + by + " needs to return a state, got null");
        Records.components(made).forEach((part, value) -> {
            if (!(value instanceof NDArray || value instanceof Number || value instanceof Boolean))
                throw new IllegalArgumentException(name + ".State needs arrays and numbers only, got "
                        + (value == null ? "null" : value.getClass().getSimpleName()) + " as its " + part);
        });
        if (!made.models().getShape().equals(models))
            throw new IllegalArgumentException(name + "." + by + " needs to return models of shape " + models + ", got "
                    + made.models().getShape());
        return made;
    }

    private static void requireFinite(NDArray models, String needed) {
        if (!DivergenceSearch.finite(models))
            throw new IllegalArgumentException(needed + " finite models, got NaN or infinity");
    }

    /** The components of the state that have to stay finite. */
    List<String> watched() {
        return watched;
    }

    /** Whether these are finite in a state that ends with this step. */
    boolean finite(S made, Step last) {
        Map<String, Object> components = Records.components(made);
        return watched.stream()
                .map(components::get)
                .allMatch(value -> last.knownFinite(value) || DivergenceSearch.finite(value));
    }
}
