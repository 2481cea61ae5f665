package grapevine.simulation.plan;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.core.Algorithm;
import grapevine.core.Augmentation;
import grapevine.core.ClassWeighting;
import grapevine.core.ClientAlgorithm;
import grapevine.core.GradientPrivacy;
import grapevine.core.GradientTransform;
import grapevine.core.LocalOptimizer;
import grapevine.core.LocalParameters;
import grapevine.core.LocalWork;
import grapevine.core.LossFunction;
import grapevine.core.Schedule;
import grapevine.core.Task;
import grapevine.core.TrainingOption;
import grapevine.core.gradients.PassTask;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Looks up a run's training options by their kind. The components are those of the public record {@code Training}. */
public record TrainingSettings(
        int batch,
        int localSteps,
        Schedule schedule,
        double gossipUntil,
        boolean differentStarts,
        List<TrainingOption> trainWith) {

    public static final int MOST_SAMPLES = 10_000_000; // in a batch; more than memory holds
    private static final List<Class<?>> KINDS = List.of(
            LocalWork.class,
            Augmentation.class,
            ClassWeighting.class,
            LossFunction.class,
            GradientPrivacy.class,
            GradientTransform.class,
            LocalOptimizer.class,
            LocalParameters.class);

    /** The options in the order in which they act; a later one replaces one of its class or kind. */
    public static List<TrainingOption> ordered(List<TrainingOption> options) {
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

    /** A copy with another batch size and other options. */
    public TrainingSettings with(int size, List<TrainingOption> options) {
        return new TrainingSettings(size, localSteps, schedule, gossipUntil, differentStarts, ordered(options));
    }

    /** The options of one kind. */
    public <T> List<T> options(Class<T> kind) {
        if (trainWith.isEmpty()) return List.of();
        return trainWith.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** What sets each client's number of steps; null: {@link #localSteps}. */
    public LocalWork work() {
        return only(LocalWork.class);
    }

    /** The clients' optimizer; null: none. */
    public LocalOptimizer optimizer() {
        return only(LocalOptimizer.class);
    }

    /** What makes the gradients private; null: nothing. */
    public GradientPrivacy privacy() {
        return only(GradientPrivacy.class);
    }

    /** What replaces the task's loss; null: nothing. */
    public LossFunction loss() {
        return only(LossFunction.class);
    }

    /** The weights of the classes; null: none. */
    public ClassWeighting weighting() {
        return only(ClassWeighting.class);
    }

    /** The weights of the task's classes for each client in turn, or once if all have the same; empty if none are chosen. */
    public List<Double> classWeights(Task task) {
        ClassWeighting weighting = weighting();
        if (weighting == null) return List.of();
        List<String> names = task.weightedClasses()
                .orElseThrow(() -> new IllegalArgumentException(name(weighting)
                        + " needs data with one class for each example, got the task "
                        + task.getClass().getSimpleName() + "; leave it out"));
        List<List<Double>> each = new ArrayList<>();
        boolean learns = false;
        for (int i = 0; i < task.clients(); i++) {
            long[] counts =
                    Arrays.copyOf(Arrays.stream(task.classes(i)).asLongStream().toArray(), names.size());
            double[] weights = weighting.of(names, counts.clone());
            boolean valid = weights != null
                    && weights.length == counts.length
                    && Arrays.stream(weights).allMatch(w -> w >= 0 && Double.isFinite(w));
            learns |= valid && IntStream.range(0, counts.length).anyMatch(c -> counts[c] > 0 && weights[c] > 0);
            if (!valid || (!learns && i == task.clients() - 1))
                throw new IllegalArgumentException(name(weighting) + " needs " + counts.length
                        + " finite weights >= 0, and one > 0 for a class with training examples, got "
                        + Arrays.toString(weights));
            each.add(Arrays.stream(weights).boxed().toList());
        }
        return each.stream().allMatch(each.get(0)::equals)
                ? each.get(0)
                : each.stream().flatMap(List::stream).toList();
    }

    /** Whether the weights of the classes differ from those for classes of one example each. */
    public boolean countsClasses(Task task) {
        if (weighting() == null) return false;
        double[] used = classWeights(task).stream().mapToDouble(w -> w).toArray();
        long[] ones = new long[task.weightedClasses().orElseThrow().size()];
        Arrays.fill(ones, 1);
        return !Arrays.equals(used, weighting().of(task.weightedClasses().orElseThrow(), ones));
    }

    /** What clients keep to themselves; null: nothing. */
    public LocalParameters localParameters() {
        return only(LocalParameters.class);
    }

    /** The columns of the task's models that are not sent. */
    public LocalColumns localColumns(Task task, Supplier<List<String>> parameterNames) {
        LocalParameters choice = localParameters();
        if (choice == null) return LocalColumns.NONE;
        List<String> names = parameterNames.get(), chosen = choice.among(names);
        if (chosen == null || chosen.isEmpty() || !Set.copyOf(names).containsAll(chosen))
            throw new IllegalArgumentException(
                    name(choice) + ".among needs to return some of the names that it is given, got "
                            + Quoted.of(String.valueOf(chosen)));
        Set<String> local = Set.copyOf(chosen);
        if (local.containsAll(names))
            throw new IllegalArgumentException(name(choice) + " needs to leave a layer that clients share, got all of "
                    + Quoted.of(String.join(", ", names))
                    + "; choose fewer or a deeper model, or train alone with algorithm(new LocalOnly(0.1))");
        return LocalColumns.of(task.layout(), slice -> local.contains(names.get(slice)));
    }

    private <T> T only(Class<T> kind) {
        List<T> chosen = options(kind);
        return chosen.isEmpty() ? null : chosen.get(0);
    }

    /** The number of mini-batches in an epoch over this many samples. */
    public int batches(int samples) {
        return (samples - 1) / batch + 1;
    }

    /** H_i, the steps per round of a client with this many samples. */
    public int steps(int client, int samples) {
        LocalWork work = work();
        if (work == null) return localSteps;
        int steps = work.steps(client, batches(samples));
        if (steps < 1)
            throw new IllegalArgumentException(
                    name(work) + ".steps needs to return at least 1, got " + steps + " for client " + client);
        return steps;
    }

    /** Rejects options that do not fit the task. */
    public void check(Task task) {
        classWeights(task);
        localColumns(task, task::parameterNames);
        if (loss() != null) withPasses(task, name(loss()));
        for (Augmentation augmentation : options(Augmentation.class))
            augmentation.check(task.imageShape()
                    .orElseThrow(() -> new IllegalArgumentException(name(augmentation)
                            + " needs images of shape (channels, height, width), got other examples; leave it out")));
    }

    /** The options that do nothing for an algorithm that takes no gradients, and may read its losses. */
    public static List<TrainingOption> needingGradients(List<TrainingOption> options, boolean readsLosses) {
        return options.stream()
                .filter(option -> option instanceof GradientPrivacy
                        || option instanceof GradientTransform
                        || option instanceof LocalOptimizer
                        || (!readsLosses && (option instanceof LossFunction || option instanceof ClassWeighting)))
                .toList();
    }

    /** Refuses a task without forward passes. */
    public static PassTask withPasses(Task task, String user) {
        if (task instanceof PassTask passes) return passes;
        throw new IllegalArgumentException(user + " needs a task with examples and a model, got " + name(task));
    }

    private static String name(Object value) {
        return value.getClass().getSimpleName();
    }

    /** Rejects options that do not fit the other settings, or that the algorithm declines. */
    public void check(Algorithm<?> algorithm) {
        if (work() != null && localSteps > 1)
            throw new IllegalArgumentException(name(work()) + " needs to set the number of steps itself, got"
                    + " localSteps(" + localSteps + "); leave out one of the two");
        for (TrainingOption option : trainWith)
            require(
                    algorithm.accepts(option),
                    name(option) + " needs an algorithm that "
                            + (option instanceof LocalOptimizer ? "takes plain gradient steps" : "accepts it")
                            + ", got " + name(algorithm) + "; leave out one of the two");
        if (optimizer() != null
                && optimizer().reset()
                && work() == null
                && localSteps == 1
                && !(algorithm instanceof ClientAlgorithm))
            throw new IllegalArgumentException(name(optimizer()) + " with a reset in each round needs several local"
                    + " steps, got 1; call localSteps(steps) or trainWith(new LocalEpochs(1))");
    }

    public boolean keepsLayersLocal() {
        return localParameters() != null;
    }

    /** Whether a round averages more than once. */
    public boolean gossipsOn() {
        return gossipUntil < Double.POSITIVE_INFINITY;
    }
}
