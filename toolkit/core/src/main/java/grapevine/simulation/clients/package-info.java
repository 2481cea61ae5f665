/**
 * Runs algorithms that are written client by client, on the batches, options and pipeline of all others.
 *
 * <p>The step runs {@code Phases}. After each phase, {@code MessageRouter} makes one call of the pipeline for each
 * name. All else that clients keep is in {@code ClientMemory}.
 */
package grapevine.simulation.clients;
