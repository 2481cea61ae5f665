package grapevine.core.traits;

/** An attack that works through the training data, and so need not know what clients send. */
public interface PoisonsData {}
