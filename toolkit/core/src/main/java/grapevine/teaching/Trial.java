package grapevine.teaching;

import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Engines;
import grapevine.core.Promise;
import grapevine.core.RandomStreams;
import grapevine.core.Sampler;
import grapevine.core.Schedule;
import grapevine.core.arrays.NotFinite;
import grapevine.graph.GraphSchedule;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.schedules.ConstantRate;
import grapevine.simulation.Mixing;
import grapevine.simulation.Observation;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.simulation.Training;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Small runs of an algorithm, on the first network that it accepts.
 *
 * @param algorithm what the clients do
 * @param network the kind of graph
 * @param data whether the clients learn digits instead of quadratics
 */
record Trial(Algorithm<?> algorithm, Network network, boolean data) {
    static final int N = 8;
    static final int D = 5;
    static final int PROBED_ROUNDS = 20;

    /** The networks in the order in which they are offered. */
    enum Network {
        RING("stand in a ring"),
        SERVER("send to a server"),
        CHAIN("stand in a row"),
        COMPLETE("are all linked");

        private final String words;

        Network(String words) {
            this.words = words;
        }

        MixingMatrix of(int n) {
            return switch (this) {
                case RING -> MixingMatrix.metropolis(n == 2 ? Topology.complete(2) : Topology.ring(n));
                case SERVER -> served(n, n);
                case CHAIN -> MixingMatrix.metropolis(Topology.tree(n, 1));
                case COMPLETE -> MixingMatrix.metropolis(Topology.complete(n));
            };
        }
    }

    /** An algorithm that accepts no network gets the ring, so that its runs fail with its own reason. */
    static Trial of(Algorithm<?> algorithm) {
        Trial first = Arrays.stream(Network.values())
                .map(network -> new Trial(algorithm, network, false))
                .filter(trial -> trial.accepts(N))
                .findFirst()
                .orElse(new Trial(algorithm, Network.RING, false));
        return first.fitted();
    }

    /** Gives an algorithm the server that it calls, and data if it asks for them or runs only with them. */
    private Trial fitted() {
        String failure = failure(data ? 2 : PROBED_ROUNDS);
        if (failure == null) return this;
        if (failure.toLowerCase(Locale.ROOT).contains("server needs a server") && network != Network.SERVER)
            return new Trial(algorithm, Network.SERVER, data).fitted();
        if (data) return this;
        boolean asks = failure.contains(Bowls.class.getSimpleName());
        if (!asks && failure(2) == null) return this;
        Trial digits = new Trial(algorithm, network, true).fitted();
        return asks || digits.failure(2) == null ? digits : this;
    }

    /** Why so many rounds do not run; null if they do, or diverge. */
    private String failure(int rounds) {
        try {
            run(start(1), random(2), 1, rounds);
            return null;
        } catch (NotFinite diverged) { // the laws report it
            return null;
        } catch (RuntimeException | StackOverflowError failure) {
            return failure.toString();
        }
    }

    /** A server in phases gives its own model to the clients, so their first mean is no promise, as for the shipped ones. */
    static boolean promises(Algorithm<?> algorithm, Promise promise) {
        boolean replaces = algorithm instanceof ClientAlgorithm && of(algorithm).network == Network.SERVER;
        return algorithm.promises().contains(promise) && (!replaces || promise == Promise.CONSENSUS_STAYS);
    }

    /** Whether the algorithm runs on this network with n clients. */
    boolean accepts(int n) {
        try {
            algorithm.check(network.of(n));
            return true;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    /** A server for n clients, of which only the first take part. */
    static MixingMatrix served(int n, int participants) {
        double[] samples = new double[n];
        Arrays.fill(samples, 1);
        return MixingMatrix.server(
                Topology.served(n, IntStream.range(0, participants).toArray()), samples);
    }

    /** The beginning of a sentence. */
    String scene() {
        return "Eight clients " + network.words;
    }

    /**
     * The same without a prior, weight decay and a sampler's noise. These belong to the objective: they move a client
     * even if it is alone and its data give no gradient.
     */
    Trial unregularized() {
        if (!(algorithm instanceof Record settings)) return this;
        Map<String, Double> off = new HashMap<>(Map.of("priorVariance", Double.POSITIVE_INFINITY, "weightDecay", 0.0));
        if (algorithm instanceof Sampler) off.put("temperature", 0.0);
        Map<String, Object> values = Records.components(settings);
        if (off.keySet().stream().noneMatch(values::containsKey)) return this;
        values.replaceAll((name, value) -> value instanceof Double && off.containsKey(name) ? off.get(name) : value);
        try {
            return new Trial((Algorithm<?>) Records.rebuild(settings.getClass(), values), network, data);
        } catch (IllegalArgumentException refused) { // it cannot do without them, and is tried as it is
            return this;
        }
    }

    /** Whether another seed gives another run. */
    boolean dependsOnTheSeed() {
        Plan plan = plan(new Bowls(start(1), random(2), 1));
        try {
            return !Arrays.deepEquals(
                    run(plan, 15), run(plan.with(Plan::streams).to(new RandomStreams(8)), 15));
        } catch (RuntimeException | StackOverflowError failure) { // the laws report it
            return false;
        }
    }

    /** Random initial models; the clients of a server all start from its model. */
    double[][] start(long seed) {
        return network == Network.SERVER ? equalRows(seed) : random(seed);
    }

    Plan plan(Bowls task) {
        return plan(task, new ConstantRate());
    }

    Plan plan(Bowls task, Schedule schedule) {
        return plan(network.of(task.clients()), task, schedule);
    }

    Plan plan(MixingMatrix W, Bowls task, Schedule schedule) {
        Plan plan = data
                ? new Plan(algorithm, W, DigitsTask.insteadOf(task), Engines.standard())
                : new Plan(algorithm, W, task, "Java");
        plan = plan.with(Plan::training)
                .to(new Training(data ? DigitsTask.BATCH : 1, 1, schedule, Double.POSITIVE_INFINITY, false));
        plan = plan.with(Plan::observation).to(new Observation(1_000_000, List.of(), null));
        return plan.with(Plan::streams).to(new RandomStreams(7));
    }

    /** The same plan, but messages take the links of another graph, which the algorithm is not asked to accept. */
    static Plan on(Topology graph, Plan plan) {
        GraphSchedule always = (t, whole, random) -> graph;
        return plan.with(Plan::mixing)
                .to(Change.of(plan.mixing(), Mixing::graphs).to(always));
    }

    /** The models after some rounds. */
    double[][] run(double[][] start, double[][] center, double curvature, int rounds) {
        return run(plan(new Bowls(start, center, curvature)), rounds);
    }

    static double[][] run(Plan plan, int rounds) {
        try (Simulation<?> simulation = Simulation.of(plan)) {
            simulation.run(rounds, t -> {});
            return simulation.models();
        }
    }

    /** How far the models are from a point after some rounds; infinity if they diverge. */
    static double distance(Plan plan, int rounds, double[] point) {
        try {
            return farthest(run(plan, rounds), point);
        } catch (NotFinite diverged) {
            return Double.POSITIVE_INFINITY;
        }
    }

    static double[][] random(long seed) {
        Random random = new Random(seed);
        return IntStream.range(0, N)
                .mapToObj(i -> random.doubles(D, -2, 2).toArray())
                .toArray(double[][]::new);
    }

    static double[][] equalRows(long seed) {
        double[][] rows = new double[N][];
        Arrays.fill(rows, random(seed)[0]);
        return rows;
    }

    static double[] mean(double[][] rows) {
        return IntStream.range(0, rows[0].length)
                .mapToDouble(k ->
                        Arrays.stream(rows).mapToDouble(row -> row[k]).average().orElseThrow())
                .toArray();
    }

    /** The largest distance of a row from a point, in any coordinate. */
    static double farthest(double[][] rows, double[] point) {
        return Arrays.stream(rows)
                .flatMapToDouble(row -> IntStream.range(0, point.length).mapToDouble(k -> Math.abs(row[k] - point[k])))
                .reduce(0, Math::max);
    }
}
