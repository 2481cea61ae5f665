/**
 * Runs an algorithm round by round, or pair by pair, and carries the clients' messages. Algorithms see only
 * {@link grapevine.core.Round} of it.
 *
 * <p>Read first: {@link grapevine.simulation.Plan}, {@link grapevine.simulation.Simulation},
 * {@link grapevine.simulation.rounds.SynchronousRounds}.
 */
package grapevine.simulation;
