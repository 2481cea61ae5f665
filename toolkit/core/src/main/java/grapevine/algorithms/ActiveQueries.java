package grapevine.algorithms;

import grapevine.base.Records;

/**
 * Where a client of {@link Fzoos} evaluates its loss after a step: at those of many random points nearby at which it
 * knows the gradient least.
 *
 * <pre>{@code new Fzoos(0.03).queries(new ActiveQueries(5, 100, 0.1)).adam(true)}</pre>
 *
 * @param chosen the evaluations per step besides that of the new point itself, >= 1
 * @param candidates the random points to choose from, at most 10,000; as many as are chosen gives random queries
 * @param radius the standard deviation of each coordinate of a candidate, > 0; about a hundredth of the length scale
 */
public record ActiveQueries(int chosen, int candidates, double radius) {
    private static final int MOST = 10_000;

    public ActiveQueries {
        Records.require(
                chosen >= 1 && chosen <= candidates && candidates <= MOST,
                "ActiveQueries(chosen, candidates) needs 1 <= chosen <= candidates <= " + MOST + ", got " + chosen
                        + " and " + candidates);
        Hyperparameters.positive("ActiveQueries", "radius", radius);
    }

    /** Chooses 5 of 100 candidates, as the authors do, with radius 0.1. */
    public ActiveQueries() {
        this(5, 100, 0.1);
    }
}
