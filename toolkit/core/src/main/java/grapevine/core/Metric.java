package grapevine.core;

import grapevine.base.Quoted;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Something to measure during a run. Measuring does not change the run. A run refuses a name that is built in, such as
 * {@code accuracy}, that another metric has, or that tables use, such as {@code seed}.
 */
public interface Metric {

    /**
     * The measured values by name: one number, or one per client. After a crash, it is called again with the
     * {@linkplain Snapshot#survivors() survivors} alone. Values that then get shorter are per client; all others come
     * from that call.
     */
    Map<String, double[]> measure(Snapshot snapshot);

    /** Rejects, before the first round, a run on which this cannot be measured; by default none. */
    default void check(Snapshot start) {}

    /** A metric with a single value. */
    static Metric of(String name, ToDoubleFunction<Snapshot> number) {
        if (name == null || number == null)
            throw new IllegalArgumentException("Metric.of(name, number) needs a name and a number, got null");
        if (name.isBlank() || !name.trim().equals(name))
            throw new IllegalArgumentException(
                    "Metric.of(name, number) needs a name without blanks around it, got \"" + Quoted.of(name) + '"');

        return snapshot -> Map.of(name, new double[] {number.applyAsDouble(snapshot)});
    }
}
