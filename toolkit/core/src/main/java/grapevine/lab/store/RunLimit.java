package grapevine.lab.store;

import grapevine.checkpoint.Checkpoint;
import grapevine.core.measures.Thresholds;
import java.util.function.Predicate;

/**
 * Where a call of a run ends, which tells whether it would come by a checkpoint of the same run.
 *
 * @param rounds the most that it does
 * @param bytes the most that all clients may have sent
 * @param time it ends with the round in which this virtual time is reached
 * @param notStopped whether no measurement before a checkpoint ends the call
 */
public record RunLimit(int rounds, long bytes, double time, Predicate<Checkpoint> notStopped) {

    public static RunLimit of(int rounds, long bytes) {
        return new RunLimit(rounds, bytes, Double.POSITIVE_INFINITY, saved -> true);
    }

    public static RunLimit ofTime(double time) {
        return new RunLimit(Integer.MAX_VALUE, Long.MAX_VALUE, time, saved -> true);
    }

    public static RunLimit ofRule(int rounds, Predicate<Checkpoint> notStopped) {
        return new RunLimit(rounds, Long.MAX_VALUE, Double.POSITIVE_INFINITY, notStopped);
    }

    /** Whether the checkpoint lies after the round at which the call starts, and within its rounds, bytes and time. */
    boolean covers(int start, CheckpointSummary saved) {
        return saved.round() > start
                && saved.round() - start <= rounds
                && saved.bytes() <= bytes
                && (Thresholds.below(saved.time(), time) || saved.until() <= time);
    }
}
