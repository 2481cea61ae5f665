/**
 * Calls the algorithm's step once for each step, for all clients or for a pair, and keeps the result if the round succeeds.
 *
 * <p>Read first: {@link grapevine.simulation.internal.rounds.Execution}.
 */
package grapevine.simulation.internal.rounds;
