package grapevine.core.traits;

/**
 * Marks a consensus operator whose result does not depend on the order of its rows, except at exact ties. The clients of a
 * complete graph may then share one merge. A promise cannot say this, since a user's operator makes all by default.
 */
public interface IgnoresRowOrder {}
