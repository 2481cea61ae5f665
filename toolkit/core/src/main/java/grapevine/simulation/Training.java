package grapevine.simulation;

import static grapevine.core.Records.require;

import grapevine.core.Algorithm;
import grapevine.core.Augmentation;
import grapevine.core.ClassWeighting;
import grapevine.core.GradientPrivacy;
import grapevine.core.GradientTransform;
import grapevine.core.LocalOptimizer;
import grapevine.core.LocalParameters;
import grapevine.core.LocalWork;
import grapevine.core.LossFunction;
import grapevine.core.Schedule;
import grapevine.core.TrainingOption;
import grapevine.internal.stored.Added;
import grapevine.schedules.ConstantRate;
import grapevine.simulation.internal.plan.TrainingSettings;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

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
    private static final List<Class<?>> KINDS = List.of(
            LocalWork.class,
            Augmentation.class,
            ClassWeighting.class,
            LossFunction.class,
            GradientPrivacy.class,
            GradientTransform.class,
            LocalOptimizer.class,
            LocalParameters.class);
    private static final int MOST_SAMPLES = 10_000_000; // more than memory holds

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
        trainWith = ordered(trainWith);
    }

    private static List<TrainingOption> ordered(List<TrainingOption> options) {
        require(
                options != null && options.stream().allMatch(Objects::nonNull),
                "trainWith(options) needs options, got null");
        Map<String, TrainingOption> latest = new TreeMap<>();
        for (TrainingOption option : options) {
            Class<?> kind = kind(option);
            require("trainWith(options)", option, kind.getSimpleName());
            boolean single = !kind.equals(Augmentation.class) && !kind.equals(GradientTransform.class);
            latest.put((single ? kind : option.getClass()).getSimpleName(), option);
        }
        return latest.values().stream()
                .sorted(Comparator.<TrainingOption>comparingInt(option -> KINDS.indexOf(kind(option)))
                        .thenComparingInt(TrainingOption::order))
                .toList();
    }

    private static Class<?> kind(TrainingOption option) {
        return KINDS.stream()
                .filter(kind -> kind.isInstance(option))
                .findFirst()
                .orElseThrow();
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
