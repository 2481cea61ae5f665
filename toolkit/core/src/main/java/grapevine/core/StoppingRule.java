package grapevine.core;

/**
 * Says when a run has trained enough: {@code run.until(new EarlyStopping(50))}. The rule sees the current measurement,
 * and then one after every round. If the experiment has {@code evaluateEvery}, or once a measurement {@link #improves}, it
 * sees only those of the run's history.
 *
 * <p>Its methods should depend only on their arguments, since they also judge the measurements in a checkpoint. On a
 * comparison, a rule stops each run by itself.
 */
public interface StoppingRule {
    /** The rounds that one call does at most, unless a rule says otherwise. */
    int MAX_ROUNDS = 10_000;

    /** The metric that the rule watches. */
    String metric();

    /**
     * Whether the run stops.
     *
     * @param best the last measurement that {@link #improves}, which may be {@code now}; null if none did
     */
    boolean stops(Measurement now, Measurement best);

    /**
     * Whether a measurement is better than the best so far. The run then keeps a copy of itself, for {@code best()}. By
     * default never.
     *
     * @param best null at first
     */
    default boolean improves(Measurement now, Measurement best) {
        return false;
    }

    /** The rounds after which a call ends even if the rule has not stopped it, >= 0. */
    default int maxRounds() {
        return MAX_ROUNDS;
    }
}
