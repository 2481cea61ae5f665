/**
 * The rules of earlier releases, and all that calls a step on trial. Only the package {@code simulation} imports it, to
 * choose the rules of a run.
 */
package grapevine.simulation.internal.legacy;
