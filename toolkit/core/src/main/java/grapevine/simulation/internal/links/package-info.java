/**
 * What happens on the links of one exchange: their weights, and the faults that drop, reorder or damage a message.
 *
 * <p>Read first: {@link grapevine.simulation.internal.links.Delivery}.
 */
package grapevine.simulation.internal.links;
