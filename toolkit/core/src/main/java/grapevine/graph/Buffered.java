package grapevine.graph;

import grapevine.base.stored.Added;
import java.util.OptionalDouble;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * A server averages whenever a given number of clients have finished, while the others continue; each average is a
 * round.
 *
 * <p>Client i repeatedly works for tau_i as in {@link FixedInterval}. With one arrival, this is asynchronous FedAvg,
 * with more it is FedBuff: Nguyen et al., <a href="https://arxiv.org/abs/2106.06639">Federated Learning with Buffered
 * Asynchronous Aggregation</a>, AISTATS 2022.
 *
 * @param fastest how long the fastest client works, in (0, 1]; the slowest takes 1
 * @param arrivals how many clients the server waits for, >= 1
 * @param timed whether a round lasts until these have arrived, in virtual time; otherwise the experiment's timing decides
 */
public record Buffered(double fastest, int arrivals, @Added("false") boolean timed) implements GraphSchedule {

    public Buffered {
        if (!(fastest > 0 && fastest <= 1) || arrivals < 1)
            throw new IllegalArgumentException(
                    "Buffered(fastest, arrivals) needs 0 < fastest <= 1 and arrivals >= 1, got " + fastest + " and "
                            + arrivals);
    }

    /** Leaves the time of a round to the experiment's timing. */
    public Buffered(double fastest, int arrivals) {
        this(fastest, arrivals, false);
    }

    /** A copy whose rounds last until their clients have arrived, or not. */
    public Buffered timed(boolean on) {
        return new Buffered(fastest, arrivals, on);
    }

    @Override
    public OptionalDouble duration(int t, Topology whole) {
        if (!timed) return OptionalDouble.empty();
        int n = whole.clients();
        return OptionalDouble.of(Math.max(0, moment((t + 1L) * arrivals, n) - moment((long) t * arrivals, n)));
    }

    @Override
    public boolean served() {
        return true;
    }

    @Override
    public Topology at(int t, Topology whole, RandomGenerator random) {
        int n = whole.clients();
        double before = moment((long) t * arrivals, n), now = moment((t + 1L) * arrivals, n);
        return Topology.served(
                n,
                IntStream.range(0, n)
                        .filter(i -> finished(i, n, now) > finished(i, n, before))
                        .toArray());
    }

    /** How often client i has finished by this time. */
    private long finished(int i, int n, double time) {
        return (long) Math.floor((time + 1e-9) / FixedInterval.duration(i, n, fastest));
    }

    /** The time by which this many clients have arrived, found by bisection. */
    private double moment(long arrivals, int n) {
        double low = 0, high = arrivals;
        for (int k = 0; k < 60 && arrivals > 0; k++) {
            double middle = (low + high) / 2;
            long there =
                    IntStream.range(0, n).mapToLong(i -> finished(i, n, middle)).sum();
            if (there >= arrivals) high = middle;
            else low = middle;
        }
        return high;
    }
}
