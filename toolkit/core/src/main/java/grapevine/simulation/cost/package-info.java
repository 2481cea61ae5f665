/** Counts the messages and bytes that were sent, and the virtual time that they and the gradients took. */
package grapevine.simulation.cost;
