/** What clients compute alone: mini-batches, gradients, training options and privacy. */
package grapevine.simulation.local;
