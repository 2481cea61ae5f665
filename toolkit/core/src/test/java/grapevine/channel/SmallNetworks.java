package grapevine.channel;

import static grapevine.channel.Averaging.Call.MIX;
import static grapevine.channel.Averaging.Call.SHARES;
import static grapevine.channel.Averaging.by;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.Unchecked;
import grapevine.core.Measurement;
import grapevine.graph.ColumnStochasticWeights;
import grapevine.tasks.Agreement;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/** Networks whose rounds can be worked out by hand. */
final class SmallNetworks {
    /** A probability with which a fault hits every message of a test. */
    static final double ALWAYS = 1 - 1e-12;

    /** All weights are 1/2. */
    static final Experiment PAIR =
            Experiment.complete(2).task(Agreement.from(8, 0)).algorithm(by(MIX));

    /** All weights are 1/3. */
    static final Experiment TRIANGLE =
            Experiment.complete(3).task(Agreement.from(9, 0, 18)).algorithm(by(MIX));

    /** Client 0 divides what it has into thirds, and its two neighbours into halves. */
    static final Experiment STAR = Experiment.star(3)
            .task(Agreement.from(18, 0, 0))
            .algorithm(by(SHARES))
            .mixing(new ColumnStochasticWeights());

    private SmallNetworks() {}

    static double[] flat(double[][] rows) {
        return Arrays.stream(rows).flatMapToDouble(Arrays::stream).toArray();
    }

    /** The models after each round, client after client. */
    static void assertRounds(Experiment experiment, double[]... rounds) {
        assertRounds("models", experiment, rounds);
    }

    static void assertRounds(String state, Experiment experiment, double[]... rounds) {
        try (Run run = Unchecked.run(experiment, 0)) {
            for (double[] expected : rounds)
                assertArrayEquals(expected, flat(run.run(1).state(state)), 1e-9, run::toString);
        }
    }

    static double[] x(double... numbers) {
        return numbers;
    }

    static Measurement after(int rounds, Experiment experiment) {
        try (Run run = Unchecked.run(experiment, rounds)) {
            return run.history().last();
        }
    }

    /** The different results of one round over some seeds, rounded to nine places. */
    static Set<String> outcomes(int seeds, Experiment experiment) {
        Set<String> seen = new HashSet<>();
        for (int seed = 0; seed < seeds; seed++)
            try (Run run = experiment.seed(seed).run(1)) {
                seen.add(Arrays.toString(Arrays.stream(flat(run.models()))
                        .map(value -> Math.round(1e9 * value) / 1e9)
                        .toArray()));
            }
        return seen;
    }
}
