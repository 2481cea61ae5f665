package grapevine.algorithms;

import grapevine.base.Records;

/** Checks for hyperparameters that several algorithms have. */
final class Hyperparameters {

    private Hyperparameters() {}

    /** Rejects a value that is not finite and positive. */
    static void positive(String call, String name, double value) {
        if (!(value > 0 && value < Double.POSITIVE_INFINITY))
            throw new IllegalArgumentException(call + "(" + name + ") needs " + name + " > 0, got " + value);
    }

    /** Rejects an outer optimizer that cannot be printed and saved. */
    static void outer(OuterOptimizer outer) {
        Records.require(
                outer != null, "outer(optimizer) needs an optimizer, got null; new OuterSgd(1) is the plain mean");
        Records.require("outer(optimizer)", outer, "OuterOptimizer");
    }

    /** Rejects a decay rate outside [0, 1). */
    static void decay(String call, String name, double value) {
        if (!(value >= 0 && value < 1))
            throw new IllegalArgumentException(call + "(" + name + ") needs 0 <= " + name + " < 1, got " + value);
    }
}
