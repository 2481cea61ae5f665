package grapevine.graph;

import grapevine.base.stored.Added;
import java.util.OptionalDouble;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * A server averages at fixed times, with all clients that have finished by then; each interval is a round.
 *
 * <pre>
 *   tau_i = 1 - (1 - fastest) i / (n - 1)       how long client i works             (1)
 *   client i takes part in each ceil(tau_i / interval)-th round                  (2)
 * </pre>
 *
 * <p>With an interval of 1, the server waits for all clients. {@code FedFix} uses this schedule. If the server should
 * wait for a number of clients instead, see {@link Buffered}.
 *
 * @param fastest how long the fastest client works, in (0, 1]; the slowest takes 1
 * @param interval the time between two averages, > 0
 * @param timed whether a round lasts one interval of virtual time, so that {@code until(time)} compares it with a server
 *     that waits for all; otherwise the experiment's timing decides
 */
public record FixedInterval(double fastest, double interval, @Added("false") boolean timed) implements GraphSchedule {

    public FixedInterval {
        if (!(fastest > 0 && fastest <= 1 && interval > 0 && Double.isFinite(interval)))
            throw new IllegalArgumentException(
                    "FixedInterval(fastest, interval) needs 0 < fastest <= 1 and interval > 0," + " got " + fastest
                            + " and " + interval);
    }

    /** Leaves the time of a round to the experiment's timing. */
    public FixedInterval(double fastest, double interval) {
        this(fastest, interval, false);
    }

    /** A copy whose rounds last one interval each, or not. */
    public FixedInterval timed(boolean on) {
        return new FixedInterval(fastest, interval, on);
    }

    @Override
    public OptionalDouble duration(int t, Topology whole) {
        return timed ? OptionalDouble.of(interval) : OptionalDouble.empty();
    }

    @Override
    public boolean served() {
        return true;
    }

    /** tau_i of (1). */
    static double duration(int i, int n, double fastest) {
        return 1 - (1 - fastest) * i / Math.max(1, n - 1);
    }

    @Override
    public Topology at(int t, Topology whole, RandomGenerator random) {
        int n = whole.clients();
        return Topology.served(
                n,
                IntStream.range(0, n)
                        .filter(i -> (t + 1) % (long) Math.ceil(duration(i, n, fastest) / interval - 1e-9) == 0) // (2)
                        .toArray());
    }
}
