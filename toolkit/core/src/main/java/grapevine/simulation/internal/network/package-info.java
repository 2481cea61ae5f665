/**
 * Carries messages through one pipeline, and remembers those that are in transit.
 *
 * <p>Read first: {@link grapevine.simulation.internal.network.Pipeline}.
 */
package grapevine.simulation.internal.network;
