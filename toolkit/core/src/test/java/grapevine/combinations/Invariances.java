package grapevine.combinations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.Run;
import grapevine.base.Records;
import grapevine.channel.Choco;
import grapevine.channel.TopK;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.WeightedMean;
import grapevine.core.Attack;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.schedules.StepDecay;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes to an experiment that must not change its result. */
final class Invariances {

    record Honest() implements Attack {
        @Override
        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
            return own;
        }
    }

    private static final double NEVER = 1e-15;
    private static final int LATER = 1_000_000;
    static final List<Option> NEUTRAL = List.of(
            new Option("compress", new TopK(1)),
            new Option("compress", new Choco(new TopK(1), 1)),
            new Option("consensus", new WeightedMean()),
            new Option("consensus", new CentredClipping(1e9)),
            new Option("graphs", new RandomEdges(1)),
            new Option("attack", new Honest()),
            new Option("schedule", new StepDecay(LATER, 0.5)),
            new Option("drop", NEVER),
            new Option("reorder", NEVER),
            new Option("duplicate", NEVER),
            new Option("churn", NEVER),
            new Option("crash", LATER),
            new Option("split", LATER));

    private static final List<Integer> NUMBERS = List.of(3, 5, 0, 4, 2, 1);

    private Invariances() {}

    static double rounding(Case c) {
        return c.problem().hasData() ? 1e-4 : 1e-9;
    }

    static String neutral(Case drawn, Option option) {
        // lossless compression still changes the bytes, and with them the order of pairwise exchanges,

        // and so do the acknowledgements of messages that may be dropped
        boolean otherBytes = option.name().matches("compress|drop");
        String replaced = otherBytes ? option.name() + "|bandwidth" : option.name();
        Case c = drawn.without(other -> other.name().matches(replaced)), with = c.with(option);
        if (Trial.of(with).refused() || Trial.of(c).refused()) return "refused";
        Outcome plain = Trial.of(c).outcome(), other = Trial.of(with).outcome();
        double distance = otherBytes ? plain.modelDistance(other) : plain.distance(other);
        if (distance <= rounding(c)) return "same";
        if (Stream.of(c, with)
                .flatMap(one -> Trial.of(one).warnings().stream())
                .anyMatch(line -> namesAnotherRule(line, option))) return "warned of another rule";
        assertTrue(amplifiesRounding(c, distance), option + " changes the result by " + distance);
        return "amplifies rounding";
    }

    /** The rule of {@code delay} depends on the merge and, in push-sum, on faults. A defence merges shares as models. */
    private static boolean namesAnotherRule(String warning, Option option) {
        return warning.contains(option.name().matches("consensus|compress") ? "another rule" : "PushSum another rule")
                || (option.value() instanceof CentredClipping
                        && warning.matches(".*(not guaranteed with .*CentredClipping|ParallelSgd is meant).*"));
    }

    /** Whether a change in the last digits of the learning rate moves the result about as far. */
    private static boolean amplifiesRounding(Case c, double distance) {
        if (!(Records.components((Record) c.algorithm()).get("learningRate") instanceof Double rate)) return false;
        Outcome plain = Trial.of(c).outcome();
        return IntStream.rangeClosed(1, 8)
                .mapToObj(k ->
                        c.experiment().learningRate(rate * (1 + k * (c.problem().hasData() ? 2e-7 : 1e-15))))
                .anyMatch(nudged -> plain.modelDistance(Outcome.of(nudged, c.rounds())) > distance / 10);
    }

    static String renumbered(Case drawn) {
        Topology graph = drawn.served() ? Topology.federated(Problem.CLIENTS, Problem.CLIENTS) : drawn.graph();
        Case c = Records.with(drawn.without(Option::usesClientNumbers), "graph", graph);
        boolean ownSeed = Records.components((Record) c.algorithm()).containsKey("seed");
        if (c.problem().hasData() || ownSeed || Trial.of(c).refused()) return "draws by number";
        Outcome plain = Trial.of(c).outcome(), moved = Outcome.of(c.renumbered(NUMBERS::get), c.rounds());
        double[][] back = NUMBERS.stream().map(i -> moved.models()[i]).toArray(double[][]::new);
        double distance = plain.distance(new Outcome(back, moved.bytes(), moved.time()));
        if (distance <= rounding(c)) return "same";
        if (plain.distance(Outcome.of(c.experiment().seed(c.seed() + 1), c.rounds())) > 0) return "draws by number";
        if (Trial.of(c).warnings().stream().anyMatch(line -> line.contains("at the server's model")))
            return "warned of different starts";
        assertTrue(amplifiesRounding(c, distance), "the numbers " + NUMBERS + " change the result by " + distance);
        return "amplifies rounding";
    }

    /** The run is finite, and goes on with the same bits after it is saved or forked. */
    static String interrupted(Case c, Path file) {
        Outcome whole = Trial.of(c).outcome();
        assertEquals(0, whole.distance(whole), "the result is not finite");
        int first = 1 + (int) (c.seed() % (c.rounds() - 2)), rest = c.rounds() - first;
        try (Run run = c.experiment().run(first).save(file);
                Run resumed = c.experiment().resume(file);
                Run fork = run.fork(same -> same)) {
            assertEquals(0, whole.distance(Outcome.of(resumed.run(rest))), "resumed after round " + first);
            assertEquals(0, whole.distance(Outcome.of(fork.run(rest))), "forked after round " + first);
        }
        return c.has("staleness") || c.has("delay") || c.has("reorder") ? "same, with messages in transit" : "same";
    }
}
