/**
 * Writes and reads settings, results and jobs, and finds the checkpoint from which a run goes on.
 *
 * <p>{@code RunIdentity} says when two runs are the same, and {@code ReuseCheck} tests that before a stored run is
 * reused. {@code Checkpointer} writes checkpoints and goes on from them.
 */
package grapevine.lab.store;
