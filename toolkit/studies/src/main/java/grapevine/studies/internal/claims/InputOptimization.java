package grapevine.studies.internal.claims;

import grapevine.Claim;
import grapevine.Contender;
import grapevine.Contender.Outcome;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Scale;
import grapevine.data.Dataset;
import grapevine.data.HeldOut;
import grapevine.data.Samples;
import grapevine.data.Showers;
import grapevine.data.Source;
import grapevine.data.Spambase;
import grapevine.data.tables.Scaling;
import grapevine.inference.TrainedModel;
import grapevine.studies.DirectionalAttacks;
import grapevine.studies.InputSearch;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** Directional attacks against each of their two parts: which nearby input does a trained network put into class 0? */
final class InputOptimization {
    private static final double DISTANCE = 2; // in standard deviations

    private final Source source;
    private final int rounds, examples, evaluations;
    private final Map<Long, List<Case>> cases = new HashMap<>(); // by seed; those for tuning are held out

    /** An example of class 1, with the range and the standard deviation of each feature, in the unit of the data. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    private record Case(TrainedModel model, double[] start, double[] lower, double[] upper, double[] deviations) {
        InputSearch search(DirectionalAttacks method) {
            return method.on(model)
                    .maximize(InputOptimization::logOdds)
                    .subjectTo((x, y) -> distance(x) - DISTANCE)
                    .bounds(lower, upper)
                    .from(start);
        }

        private double distance(double[] x) {
            return Math.sqrt(IntStream.range(0, x.length)
                    .mapToDouble(k -> Math.pow((x[k] - start[k]) / deviations[k], 2))
                    .sum());
        }
    }

    private InputOptimization(boolean quick) {
        source = quick ? new Showers(200, 50, 0) : new Spambase();
        rounds = quick ? 10 : 300;
        examples = quick ? 2 : 10;
        evaluations = quick ? 10 : 400;
    }

    static PublishedSystem directionalAttacks() {
        return new PublishedSystem(
                "Directional attacks",
                "Bouchet, Vidal, [Optimization by Directional Attacks: Solving Problems with Neural Network Surrogates]"
                        + "(https://arxiv.org/abs/2510.01461), 2025",
                "new DirectionalAttacks().on(Experiment.complete(2).data(new Sine()).gossipSgd(0.01).run(100).model())"
                        + ".maximize(y -> y[0]).bounds(-1, 1).run(100, 0);",
                "Of the authors' attacks, only the fast gradient sign method. Infeasible points are rejected, where the"
                        + " authors' code penalises them. The poll has 2 d directions instead of d + 1, the optional"
                        + " search steps are missing, and a radius that has vanished starts anew. The problem is not one"
                        + " of the paper's three.",
                new PublishedClaim(
                        "directional-attacks",
                        Origin.PAPER,
                        "On three problems, the hybrid of attacks and direct search consistently outperforms standard"
                                + " derivative-free methods.",
                        "Spambase, mlp(64). Ten spam e-mails are changed by at most one standard deviation in each of 57"
                                + " features and two in all, to raise the log-odds of no spam; 400 evaluations each, of"
                                + " which a gradient is one.",
                        scale -> new InputOptimization(scale == Scale.QUICK).claim()));
    }

    private Claim claim() {
        return Claim.that("Attacks and direct search together find better inputs than direct search alone")
                .highest("logOdds")
                .equivalenceMargin(0.1)
                .budget("evaluations")
                .system(searching("attacks and search", true, true))
                .rival(searching("covering direct search", false, true))
                .control(searching("attacks alone", true, false))
                .floor(Contender.of("the start", "the unchanged examples of " + source, (none, seed, heldOut) -> {
                    double mean = cases(seed, heldOut).stream()
                                    .mapToDouble(one ->
                                            logOdds(one.model.predict(one.start).numbers()[0]))
                                    .sum()
                            / examples;
                    return new Outcome(mean, Double.NaN);
                }));
    }

    private Contender searching(String name, boolean attacks, boolean search) {
        String code = "new DirectionalAttacks(" + attacks + ", " + search + ", radius), " + evaluations
                + " evaluations for each of " + examples + " examples of " + source + ", mlp(64) after " + rounds
                + " rounds";
        return Contender.of(name, code, (radius, seed, heldOut) -> {
                    var method = new DirectionalAttacks(attacks, search, radius);
                    double sum = cases(seed, heldOut).stream()
                            .mapToDouble(one ->
                                    one.search(method).run(evaluations, seed).value())
                            .sum();
                    return new Outcome(sum / examples, evaluations);
                })
                .tune("radius", 0.25, 0.5, 1);
    }

    private static double logOdds(double[] probabilities) {
        return Math.log(probabilities[0] / probabilities[1]);
    }

    private List<Case> cases(long seed, boolean heldOut) {
        return cases.computeIfAbsent(seed, same -> {
            Source split = heldOut ? new HeldOut(source, 0.2, 0) : source;
            Dataset data = split.load();
            try (Run run = Experiment.complete(2)
                    .data(split)
                    .model("mlp(64)")
                    .seed(seed)
                    .evaluateEvery(rounds)
                    .run(rounds)) {
                TrainedModel model = run.model();
                return new Random(seed)
                        .ints(0, data.test().size())
                        .filter(i -> data.test().labels()[i] == 1)
                        .distinct()
                        .limit(examples)
                        .mapToObj(i -> around(model, data, i))
                        .toList();
            }
        });
    }

    /** Within one standard deviation, and not below the least value in training: a frequency is never negative. */
    private static Case around(TrainedModel model, Dataset data, int example) {
        Samples train = data.train();
        int d = train.width();
        List<Scaling> scales = data.metadata().featureScales();
        double[] start = new double[d], lower = new double[d], upper = new double[d], deviations = new double[d];
        Arrays.setAll(deviations, k -> scales.get(k).deviation());
        Arrays.setAll(start, k -> scales.get(k).restore(data.test().features()[example * d + k]));
        Arrays.setAll(upper, k -> start[k] + deviations[k]);
        Arrays.setAll(lower, k -> {
            double least = IntStream.range(0, train.size())
                    .mapToDouble(i -> scales.get(k).restore(train.features()[i * d + k]))
                    .min()
                    .orElseThrow();
            return Math.max(start[k] - deviations[k], Math.min(least, start[k]));
        });
        return new Case(model, start, lower, upper, deviations);
    }
}
