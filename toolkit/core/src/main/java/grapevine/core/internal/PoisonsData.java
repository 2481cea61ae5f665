package grapevine.core.internal;

/** An attack that works through the training data, and so need not know what clients send. */
public interface PoisonsData {}
