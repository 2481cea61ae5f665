package grapevine.peers.internal.run;

import static grapevine.base.Records.require;

import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.lab.peers.PeerSetup;
import grapevine.simulation.PeerSimulation;
import grapevine.simulation.Plan;
import java.time.Duration;

/**
 * What all peers of a run agree on, besides the experiment.
 *
 * @param timeout the seconds that a peer waits for a neighbour's message
 * @param limit the bytes of the largest message
 * @param allRequired whether no round may go on without a site
 */
@Persistent("plans of peers")
public record Terms(int rounds, double timeout, long limit, @Added("false") boolean allRequired) {
    /** The default timeout, in seconds. */
    public static final double TIMEOUT = 30;

    private static final int REHEARSED = 3, MOST_ROUNDS = 10_000_000;
    private static final double SHORTEST = 0.01, LONGEST = 86_400;
    private static final long SLACK = 1 << 16, LARGEST = 1L << 30;

    /** Rejects numbers outside their ranges. */
    public Terms {
        requireRounds("a plan", rounds);
        requireTimeout(timeout);
        require(
                limit >= SLACK && limit <= LARGEST,
                "real peers need messages of at most 500 MB, got " + limit / 2 + " bytes");
    }

    public static void requireRounds(String call, int rounds) {
        require(
                rounds >= 1 && rounds <= MOST_ROUNDS,
                call + " needs 1 <= rounds <= " + MOST_ROUNDS + ", got " + rounds);
    }

    public static void requireTimeout(double seconds) {
        require(
                seconds >= SHORTEST && seconds <= LONGEST,
                "timeout(seconds) needs " + SHORTEST + " <= seconds <= " + (int) LONGEST + ", got " + seconds);
    }

    /** Refuses an experiment that real peers cannot run, and finds the size of its messages; they may grow to twice that. */
    public static Terms rehearsed(PeerSetup setup, Plan plan, int rounds, double timeout) {
        long largest = PeerSimulation.rehearse(plan, setup.start(), Math.min(REHEARSED, rounds));
        long model = (long) Float.BYTES * plan.task().layout().size();
        return new Terms(rounds, timeout, 2 * Math.max(largest, model) + SLACK, false);
    }

    Duration waiting() {
        return Duration.ofNanos((long) (timeout * 1e9));
    }
}
