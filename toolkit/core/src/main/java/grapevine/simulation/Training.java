package grapevine.simulation;

import static grapevine.base.Records.require;

import grapevine.base.stored.Added;
import grapevine.core.Algorithm;
import grapevine.core.Schedule;
import grapevine.core.TrainingOption;
import grapevine.schedules.ConstantRate;
import grapevine.simulation.plan.TrainingSettings;
import java.util.List;

/**
 * How clients learn in each round.
 *
 * @param batch samples per client and step, >= 1
 * @param localSteps H, steps per round, of which the last one communicates, >= 1
 * @param schedule how the learning rate changes over the rounds
 * @param gossipUntil V > 0: a round repeats the averaging until the sum of the models' squared distances to their mean
 *     is at most this; infinity: it averages once
 * @param differentStarts whether each client starts at its own random model, instead of all at the same one
 * @param trainWith the training options, in the order in which they act; a later one replaces one of its class
 */
public record Training(
        int batch,
        int localSteps,
        Schedule schedule,
        double gossipUntil,
        boolean differentStarts,
        @Added("[]") List<TrainingOption> trainWith) {
    private static final int MOST_SAMPLES = TrainingSettings.MOST_SAMPLES;

    /** Batches of 32, one step, a constant learning rate, one exchange. */
    public Training() {
        this(32, 1, new ConstantRate(), Double.POSITIVE_INFINITY, false);
    }

    /** Without training options. */
    public Training(int batch, int localSteps, Schedule schedule, double gossipUntil, boolean differentStarts) {
        this(batch, localSteps, schedule, gossipUntil, differentStarts, List.of());
    }

    public Training {
        require(batch >= 1, "batch(samples) needs samples >= 1, got " + batch);
        require(batch <= MOST_SAMPLES, "batch(samples) needs samples <= " + MOST_SAMPLES + ", got " + batch);
        require(localSteps >= 1, "localSteps(steps) needs steps >= 1, got " + localSteps);
        require("schedule(schedule)", schedule, "Schedule");
        require(gossipUntil > 0, "gossipUntil(V) needs V > 0, got " + gossipUntil);
        trainWith = TrainingSettings.ordered(trainWith);
    }

    /** Whether clients keep some layers to themselves. */
    public boolean keepsLayersLocal() {
        return settings().keepsLayersLocal();
    }

    /** Whether the classes have weights in the loss. */
    public boolean weightsClasses() {
        return settings().weighting() != null;
    }

    /**
     * Rejects options that do not fit the other settings, or that the algorithm declines.
     *
     * @throws IllegalArgumentException with the reason
     */
    public void check(Algorithm<?> algorithm) {
        settings().check(algorithm);
    }

    /** Whether a round averages more than once. */
    public boolean gossipsOn() {
        return settings().gossipsOn();
    }

    TrainingSettings settings() {
        return new TrainingSettings(batch, localSteps, schedule, gossipUntil, differentStarts, trainWith);
    }
}
