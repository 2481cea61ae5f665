package grapevine.schedules;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDManager;
import grapevine.core.RandomStreams;
import grapevine.core.Schedule;
import grapevine.core.Task;

/**
 * Raises the learning rate linearly over the first rounds, then follows another schedule from its beginning.
 *
 * @param rounds number of rounds in which the learning rate rises, >= 1
 * @param then the schedule for the rounds after that
 */
public record Warmup(int rounds, Schedule then) implements Schedule {
    public Warmup {
        require(rounds >= 1, "Warmup(rounds, then) needs rounds >= 1, got " + rounds);
        require(then != null, "Warmup(rounds, then) needs a schedule for the rounds after the warm-up, got null");
        require("Warmup(rounds, then)", then, "Schedule");
    }

    @Override
    public double factor(int t) {
        return t < rounds ? (t + 1.0) / rounds : then.factor(t - rounds);
    }

    @Override
    public double share(int t) {
        return then.share(Math.max(0, t - rounds));
    }

    @Override
    public int[][] order(Task task, NDManager manager, RandomStreams streams) {
        return then.order(task, manager, streams);
    }
}
