package grapevine.algorithms.internal;

/**
 * Marks an algorithm that multiplies the server's mean by the participants' share of all data. That is their part of the
 * mean over all clients only if the server weights them by their data, or if all take part.
 */
public interface WeighsBySamples {}
