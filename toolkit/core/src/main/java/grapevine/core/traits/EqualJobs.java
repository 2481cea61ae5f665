package grapevine.core.traits;

/**
 * An algorithm whose clients all send messages of the same size to a server, in every round, and compute the gradients
 * that it declares. This changes no result. It saves the steps that only measure a job, which make a run with a deadline
 * or a buffer at least twice as slow.
 */
public interface EqualJobs {}
