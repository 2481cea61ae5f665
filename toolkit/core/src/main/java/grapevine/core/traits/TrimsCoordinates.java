package grapevine.core.traits;

/**
 * Marks a consensus operator that takes the mean of each coordinate without its f largest and f smallest values, where f
 * is its {@code toleratedAttackers(rows)}. A simulation may compute that without copying each client's messages.
 */
public interface TrimsCoordinates extends IgnoresRowOrder {}
