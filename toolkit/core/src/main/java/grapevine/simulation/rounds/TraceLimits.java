package grapevine.simulation.rounds;

import grapevine.base.Notice;
import grapevine.channel.Availability;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.files.Intervals;
import grapevine.simulation.cost.Durations;
import grapevine.simulation.plan.OnlineTimes;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.plan.Timeline;
import java.util.Optional;

/** When a trace makes a run wait, and when it ends the run. Without a trace, neither happens. */
public final class TraceLimits {
    private final RunPlan plan;
    private final AvailabilityTrace trace;
    private final boolean timed; // whether synchronous rounds replay it by virtual time
    private Optional<OnlineTimes> online = Optional.empty(); // until needed
    private long crashes = -1; // that it knows of, if the trace is timed
    private boolean toldOfEnd;

    /** An asynchronous run has had the last event that its trace allows. */
    public static final class EndOfTraceException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private EndOfTraceException(String message) {
            super(message);
        }
    }

    TraceLimits(RunPlan plan) {
        this.plan = plan;
        trace = plan.mixing().availability().trace();
        timed = !plan.pairwise() && Timeline.timed(plan.mixing().availability());
    }

    private OnlineTimes online() {
        if (online.isEmpty())
            online = Optional.of(new OnlineTimes(
                    plan.mixing().availability(), plan.mixing().usual().topology()));
        return online.get();
    }

    /** Whether no link is online at this round or time, but one will be. */
    public boolean waitsForLink(double now) {
        return trace != null && online().anyLink().paused(timed ? plan.mixing().inTrace((int) now) : now);
    }

    /** Whether nothing that takes time is online in this round, but something will be. */
    public boolean waitsForWork(int round) {
        return trace != null && !timed && work().paused(round);
    }

    /** Whether nothing that takes time is online from this round on, by the trace and the crashes. */
    boolean workHasEnded(int round) {
        return work().end() <= plan.mixing().inTrace(round);
    }

    /** When a synchronous round can begin, from this time on; NEVER if a trace by virtual time has ended. */
    double nextRound(int round, double time) {
        if (!timed) return time;
        Availability availability = plan.mixing().availability();
        long past = availability.crash().stream()
                .filter(crash -> crash.round() <= round)
                .count();
        if (past != crashes)
            online = Optional.of(
                    new OnlineTimes(availability, plan.mixing().usual().topology(), Timeline.NONE, round));
        crashes = past;
        return (Durations.chosen(plan) ? work() : online().anyClient()).next(time);
    }

    /** Whether a trace by virtual time has ended before this synchronous round, of which the user is told once. */
    public boolean stopsAt(int round, double time) {
        if (nextRound(round, time) < Intervals.NEVER) return false;
        if (!toldOfEnd)
            Notice.TRACE_ENDS.print("warning: " + trace + " leaves nobody to work from the time " + work().end()
                    + " on, so training stops.");
        toldOfEnd = true;
        return true;
    }

    private Intervals work() {
        return plan.timing().compute() == null ? online().anyLink() : online().anyClient();
    }

    private Intervals events() {
        return plan.timing().clocks().computing() > 0 || plan.clients() == 1
                ? online().anyClient()
                : online().anyLink();
    }

    /** The first time from this one on at which an asynchronous event can begin; throws if there is none. */
    double nextEvent(double time) {
        double next = trace == null ? time : events().next(time);
        if (trace == null || next < Intervals.NEVER) return next;
        throw new EndOfTraceException(
                "asynchronous() needs two neighbours who are online together, got none in " + trace + " from the time "
                        + events().end() + " on; until(" + events().end() + ") runs as far as this");
    }

    /** Tells the user that an asynchronous run cannot reach this time. */
    public void warnIfEndsBefore(double time) {
        if (events().end() < time)
            Notice.TRACE_ENDS.print("warning: " + trace + " has no two neighbours online from the time "
                    + events().end() + " on, so the run stops there.");
    }

    /** Tells the user if this synchronous round is the first after the trace. */
    public void warnIfEndsAt(int round) {
        if (timed) stopsAt(round, plan.mixing().inTrace(round));
        else if (trace != null
                && !plan.pairwise()
                && round > 0
                && online().anyClient().end() == round)
            Notice.TRACE_ENDS.print(
                    "warning: " + trace + " has no client online from round " + round + " on, so training stops.");
    }
}
