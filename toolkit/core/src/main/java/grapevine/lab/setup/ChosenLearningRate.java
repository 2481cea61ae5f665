package grapevine.lab.setup;

import grapevine.base.Notice;
import grapevine.base.Records;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A call of {@code learningRate(eta)}, remembered in order to warn if a later algorithm discards the rate. */
public final class ChosenLearningRate {
    private final double rate;
    private final Set<String> printed = ConcurrentHashMap.newKeySet(); // a sweep chooses each algorithm many times

    public ChosenLearningRate(double rate) {
        this.rate = rate;
    }

    /** Whether the algorithm has this rate. */
    public boolean usedBy(Record algorithm) {
        return Double.valueOf(rate).equals(rateOf(algorithm));
    }

    /** Prints a warning, once for each algorithm. */
    public void warnDiscardedBy(Record algorithm) {
        Object own = rateOf(algorithm);
        String call = "learningRate(" + rate + ")";
        String warning =
                call + " does not apply to " + algorithm.getClass().getSimpleName() + ", which was chosen after it and "
                        + (own == null
                                ? "has no learningRate"
                                : "uses " + own + "; call " + call
                                        + " after the algorithm, or give the rate to its constructor");
        if (printed.add(warning)) Notice.REPLACED_SETTING.print(warning);
    }

    private static Object rateOf(Record algorithm) {
        return Records.components(algorithm).get("learningRate");
    }
}
