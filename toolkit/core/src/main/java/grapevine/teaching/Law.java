package grapevine.teaching;

import static grapevine.teaching.Trial.D;
import static grapevine.teaching.Trial.N;
import static grapevine.teaching.Trial.equalRows;
import static grapevine.teaching.Trial.farthest;
import static grapevine.teaching.Trial.mean;
import static grapevine.teaching.Trial.random;

import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.core.Promise;
import grapevine.core.Sampler;
import grapevine.core.Schedule;
import grapevine.schedules.ConstantRate;
import grapevine.schedules.CosineDecay;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a gossip algorithm should do. The project's own tests hold its algorithms to the same laws.
 *
 * <p>Laws are tried on a ring of eight clients or, if the algorithm refuses that, with a server, on a chain or on a
 * complete graph. The four laws that say where the models go are tried without {@code priorVariance}, {@code
 * weightDecay} and a sampler's {@code temperature}, since these change the objective. An algorithm that needs examples
 * or layers is tried on a small set of digits.
 */
public enum Law {
    /** A step returns a new state, and leaves the arrays of the old one as they were. */
    STEPS("a step runs, and leaves the old state as it was", null, Law::steps),
    /** Equal seeds give equal runs. */
    REPEATS("two runs with the same seed are the same", null, Law::repeats),
    /** Clients with equal models and no gradients keep them. */
    CONSENSUS_STAYS("clients that agree stay where they are", Promise.CONSENSUS_STAYS, Law::staysInConsensus),
    /** Exchanges do not move the mean of the models. */
    MEAN_STAYS("an exchange keeps the mean of the models", Promise.MEAN_STAYS, Law::keepsTheMean),
    /** Without gradients, all clients converge to the mean of their initial models. */
    AGREEMENT("without gradients, the clients agree on their mean", Promise.AGREEMENT, Law::agrees),
    /** Clients with the same objective find its minimum. */
    OPTIMUM("the clients find the minimum of a quadratic", Promise.AGREEMENT, Law::findsTheOptimum),
    /** A client learns nothing about others except through messages, however many exchanges a round has. */
    ONE_LINK("news travels one link per exchange", null, trial -> new Locality(trial).broken()),
    /** The learning rate changes the run, and follows the schedule. */
    SCHEDULE("half the schedule is half the learning rate", null, Law::followsTheSchedule),
    /** No client is special: with other numbers for the clients, the result is the same. */
    CLIENTS_ALIKE("all clients are treated alike", null, Law::treatsClientsAlike);

    static final int DIGITS = 4;
    private static final int MOST_ROUNDS = 20_000;
    private static final int MOST_RATE_FACTOR = 10_000;

    private final String sentence;
    private final Promise promise;
    private final Function<Trial, String> test;

    /**
     * @param promise the algorithms to which the law applies; null: all
     * @param test returns how an algorithm breaks the law, or null
     */
    Law(String sentence, Promise promise, Function<Trial, String> test) {
        this.sentence = sentence;
        this.promise = promise;
        this.test = test;
    }

    /** Whether the law applies to an algorithm, which may not promise it. */
    public boolean appliesTo(Algorithm<?> algorithm) {
        return exemption(algorithm).isEmpty();
    }

    /** Why the law does not apply to an algorithm; empty if it does. */
    Optional<String> exemption(Algorithm<?> algorithm) {
        if (promise != null && !Trial.promises(algorithm, promise))
            return Optional.of("The algorithm does not promise this.");
        if (this == SCHEDULE && rateName(algorithm).isEmpty())
            return Optional.of("The algorithm has no component named learningRate.");
        if (promise != null && this != OPTIMUM && Trial.of(algorithm).data() && !schedules(algorithm))
            return Optional.of("This cannot be tried on data, unless the steps follow round.scheduled(rate).");
        if (this == CLIENTS_ALIKE && Trial.of(algorithm).data())
            return Optional.of("This cannot be tried, since each client draws its own mini-batches.");
        boolean noisy = algorithm.draws() || algorithm instanceof Sampler;
        boolean excused = this == CLIENTS_ALIKE
                ? noisy || Trial.of(algorithm).dependsOnTheSeed()
                : this == CONSENSUS_STAYS && noisy && brokenBy(algorithm).isPresent();
        return excused ? Optional.of("This cannot be tried, since the clients draw random numbers.") : Optional.empty();
    }

    /** Whether the algorithm asks for the scheduled rate in its first rounds. */
    private static boolean schedules(Algorithm<?> algorithm) {
        Trial trial = Trial.of(algorithm);
        try (Simulation<?> simulation =
                Simulation.of(trial.plan(new Bowls(trial.start(1), random(2), 1), new CosineDecay(10)))) {
            try {
                for (int t = 0; t < Trial.PROBED_ROUNDS && !simulation.usage().scheduled(); t++)
                    simulation.run(1, done -> {});
            } catch (RuntimeException failed) {
                return true; // the law's own test then reports the failure
            }
            return simulation.usage().scheduled();
        }
    }

    /** How an algorithm breaks the law, with an example to work out by hand; empty if it keeps it. */
    public Optional<String> brokenBy(Algorithm<?> algorithm) {
        try {
            Trial trial = Trial.of(algorithm);
            if (promise == null) return Optional.ofNullable(test.apply(trial));
            Trial plain = trial.unregularized();
            return Optional.ofNullable(plain.data() ? new DataLaws(plain).broken(this) : test.apply(plain))
                    .map(why -> !plain.data() && plain.dependsOnTheSeed()
                            ? why + " If noise is meant to move them, leave " + promise + " out of promises()."
                            : why);
        } catch (IllegalArgumentException refused) {
            return Optional.of(Objects.toString(refused.getMessage(), "It stopped with " + refused));
        } catch (RuntimeException | StackOverflowError failure) {
            return Optional.of("It stopped with " + failure);
        }
    }

    private static String steps(Trial trial) {
        trial.run(trial.start(1), random(2), 1, 2);
        return null;
    }

    private static String repeats(Trial trial) {
        double[][] once = trial.run(trial.start(1), random(2), 1, 20);
        double[][] again = trial.run(trial.start(1), random(2), 1, 20);
        return Arrays.deepEquals(once, again)
                ? null
                : "After 20 rounds, two runs are " + number(apart(once, again))
                        + " apart. Take random numbers from round.local() only.";
    }

    private static String staysInConsensus(Trial trial) {
        double[][] start = equalRows(3);
        double off = farthest(trial.run(start, new double[N][D], 0, 10), start[0]);
        if (off < 1e-12) return null;
        return byHand(trial, 1, 1, 0, X -> farthest(X, new double[] {1}) > 1e-3, 1)
                .map(seen ->
                        "Two clients are both at 1, and their gradients are 0. " + seen + " They should stay at 1.")
                .orElse(trial.scene() + " with the same model, and their gradients are 0. After 10 rounds, one of"
                        + " yours has moved by " + number(off) + ".");
    }

    private static String keepsTheMean(Trial trial) {
        double[][] start = random(4);
        double off = farthest(new double[][] {mean(trial.run(start, new double[N][D], 0, 3))}, mean(start));
        if (off < 1e-9) return null;
        return byHand(trial, 0, 2, 0, X -> Math.abs(mean(X)[0] - 1) > 1e-3, 1)
                .map(seen ->
                        "Two clients are at 0 and 2, and their gradients are 0. " + seen + " Their mean should stay 1.")
                .orElse(trial.scene() + ", and their gradients are 0. After 3 rounds, their mean has moved by "
                        + number(off) + ".");
    }

    /** The law sets no speed, so the run goes on as long as the clients come closer. */
    private static String agrees(Trial trial) {
        double[][] start = random(5);
        double off = farthest(start, mean(start)), before;
        int rounds = 0;
        try (Simulation<?> simulation = Simulation.of(trial.plan(new Bowls(start, new double[N][D], 0)))) {
            do {
                int more = Math.max(300, rounds);
                simulation.run(more, t -> {});
                rounds += more;
                before = off;
                off = farthest(simulation.models(), mean(start));
                if (off < 1e-9) return null;
            } while (off < 0.9 * before && 2 * rounds <= MOST_ROUNDS);
        }
        return byHand(trial, 0, 2, 0, X -> farthest(X, new double[] {1}) > 1e-3, 1, 100)
                .map(seen ->
                        "Two clients are at 0 and 2, and their gradients are 0. " + seen + " They should meet at 1.")
                .orElse(trial.scene() + ", and their gradients are 0. After " + rounds
                        + " rounds, one of yours is still " + number(off) + " away from their first mean.");
    }

    /** A small learning rate is no mistake, so larger ones are tried as long as they help. */
    private static String findsTheOptimum(Trial trial) {
        Bowls task = new Bowls(trial.start(7), equalRows(6), 1);
        double[] optimum = task.center()[0];
        double best = farthest(task.start(), optimum);
        for (int factor = 1; factor <= MOST_RATE_FACTOR; factor *= 10) {
            double off = Trial.distance(trial.plan(task, new Scaled(factor, new CosineDecay(3000))), 3000, optimum);
            if (off < 1e-4) return null;
            if (off > 0.9999 * best) break;
            best = off;
        }
        return byHand(trial, 0, 2, 1, X -> farthest(X, new double[] {3}) > 1e-3, 1, 100)
                .map(seen -> "Two clients are at 0 and 2, and both minimise (x - 3)^2 / 2. " + seen
                        + " They should move towards 3.")
                .orElse(trial.scene() + ", and all minimise the same quadratic. After 3000 rounds, one of yours is"
                        + " still " + number(best) + " or more away from its minimum.");
    }

    private static Optional<String> rateName(Algorithm<?> algorithm) {
        Map<String, Object> values = algorithm instanceof Record settings ? Records.components(settings) : Map.of();
        return Stream.of("learningRate", "lr", "eta", "stepSize")
                .filter(name -> values.get(name) instanceof Double || values.get(name) instanceof Float)
                .findFirst();
    }

    private static String followsTheSchedule(Trial trial) {
        String name = rateName(trial.algorithm())
                .orElseThrow(() -> new IllegalArgumentException("The algorithm has no component named learningRate."));
        Record settings = (Record) trial.algorithm();
        Object rate = Records.components(settings).get(name);
        Object half = rate instanceof Float single ? (Object) (single / 2) : (Object) ((double) rate / 2);
        Trial slower = new Trial((Algorithm<?>) Records.with(settings, name, half), trial.network(), trial.data());
        Bowls task = new Bowls(trial.start(1), random(2), 1);
        double[][] scheduled = Trial.run(scaled(trial, task, 0.5), 12);
        String remedy = " Step by round.scheduled(" + name + ").";
        if (!Arrays.deepEquals(Trial.run(slower.plan(task), 12), scheduled))
            return "With half the learning rate, runs differ from those with a schedule that halves it." + remedy;
        boolean ignored = ((Number) rate).doubleValue() != 0
                && IntStream.of(12, 300) // an algorithm may descend only in some rounds
                        .allMatch(t ->
                                Arrays.deepEquals(Trial.run(slower.plan(task), t), Trial.run(trial.plan(task), t)));
        return ignored ? "With half the learning rate, runs stay the same, so the rate is not used." + remedy : null;
    }

    /** The plan with a constant multiple of the algorithm's learning rate. */
    static Plan scaled(Trial trial, Bowls task, double factor) {
        return trial.plan(task, new Scaled(factor, new ConstantRate()));
    }

    private record Scaled(double scale, Schedule schedule) implements Schedule {
        @Override
        public double factor(int t) {
            return scale * schedule.factor(t);
        }
    }

    private static String treatsClientsAlike(Trial trial) {
        double[][] start = trial.start(8), center = random(9);
        double[][] plain = trial.run(start, center, 1, 15);
        double off = apart(trial.run(moved(trial, start), moved(trial, center), 1, 15), moved(trial, plain));
        return off <= 1e-9
                ? null
                : trial.scene() + ", and each takes the place and the data of "
                        + (trial.network() == Trial.Network.CHAIN ? "its mirror image" : "the next one")
                        + ". The models should move along, but after 15 rounds one is off by " + number(off) + ".";
    }

    /** The rows in another order under which the graph stays the same. */
    private static double[][] moved(Trial trial, double[][] rows) {
        return IntStream.range(0, N)
                .mapToObj(i -> rows[trial.network() == Trial.Network.CHAIN ? N - 1 - i : (i + 1) % N])
                .toArray(double[][]::new);
    }

    private static double apart(double[][] one, double[][] other) {
        return IntStream.range(0, N)
                .mapToDouble(i -> farthest(new double[][] {one[i]}, other[i]))
                .reduce(0, Math::max);
    }

    /** Where two clients with one number each are after some rounds; empty unless the last result shows the mistake. */
    private static Optional<String> byHand(
            Trial trial, double one, double other, double curvature, Predicate<double[][]> wrong, int... rounds) {
        if (!trial.accepts(2)) return Optional.empty();
        Plan plan = trial.plan(new Bowls(new double[][] {{one}, {other}}, new double[][] {{3}, {3}}, curvature));
        if (!wrong.test(Trial.run(plan, rounds[rounds.length - 1]))) return Optional.empty();
        return Optional.of(Arrays.stream(rounds)
                .mapToObj(t -> {
                    double[][] X = Trial.run(plan, t);
                    return (t == 1 ? "After one round, yours are at " : "after " + t + " rounds at ") + number(X[0][0])
                            + " and " + number(X[1][0]);
                })
                .collect(Collectors.joining(", ", "", ".")));
    }

    static String number(double x) {
        return number(x, DIGITS);
    }

    static String number(double x, int digits) {
        return String.format(Locale.ROOT, "%." + digits + "g", x)
                .replaceAll("(\\.\\d*?)0+($|e)", "$1$2")
                .replaceAll("\\.($|e)", "$1");
    }

    /** The law in words. */
    @Override
    public String toString() {
        return sentence;
    }
}
