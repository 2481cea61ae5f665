package grapevine.core.traits;

/** An algorithm that never sends. Its rounds take one unit of time if only messages have durations. */
public interface SendsNothing {}
