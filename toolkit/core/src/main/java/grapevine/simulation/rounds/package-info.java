/**
 * Calls the algorithm's step once for each step, for all clients or for a pair, and keeps the result if the round succeeds.
 *
 * <p>{@code SynchronousRounds} calls the step for all clients, and {@code PairwiseRounds} for the two that exchange
 * when a clock rings. Both give it a {@code Step} as its round. With a server, a separable algorithm gets only the rows
 * of the round's {@code Cohort}, and its arrays are {@code SparseRows} between rounds.
 *
 * <p>Read first: {@link grapevine.simulation.rounds.PendingRound}, whose methods {@code Simulation.runRound} calls in turn.
 */
package grapevine.simulation.rounds;
