/** Runs a DJL block with the weights of any client, and takes its gradients in the fastest way that the block allows. */
package grapevine.tasks.internal.network;
