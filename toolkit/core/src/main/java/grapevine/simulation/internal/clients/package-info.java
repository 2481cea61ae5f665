/** Runs algorithms that are written client by client, on the batches, options and pipeline of all others. */
package grapevine.simulation.internal.clients;
