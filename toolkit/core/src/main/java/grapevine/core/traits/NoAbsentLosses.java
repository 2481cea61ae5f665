package grapevine.core.traits;

/** A shipped algorithm that has no use for the losses of clients that sit out. They are not computed, and are 0. */
public interface NoAbsentLosses {}
