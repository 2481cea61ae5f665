package grapevine.core.traits;

/** A shipped algorithm whose mini-batches beyond its last local step are those of the next round, as in all releases. */
public interface LooksAhead {}
