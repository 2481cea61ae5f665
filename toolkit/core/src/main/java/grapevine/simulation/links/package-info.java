/**
 * What happens on the links of one exchange: their weights, and the faults that drop, reorder or damage a message.
 *
 * <p>{@code GossipRound}, {@code ServerRound} and {@code PairRound} decide each round once, as an immutable {@code
 * RoundOutcome}.
 *
 * <p>Read first: {@link grapevine.simulation.links.Delivery}.
 */
package grapevine.simulation.links;
