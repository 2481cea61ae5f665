package grapevine.algorithms;

import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.WatchedClassifier.CLASSES;
import static grapevine.fixtures.WatchedClassifier.EXAMPLES;
import static grapevine.fixtures.WatchedClassifier.example;
import static grapevine.fixtures.WatchedClassifier.largest;
import static grapevine.fixtures.WatchedClassifier.probabilities;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.FederatedActiveLearning.Update;
import grapevine.algorithms.Kafal.Choice;
import grapevine.data.Digits;
import grapevine.fixtures.WatchedClassifier;
import grapevine.graph.GraphSchedule;
import grapevine.graph.Topology;
import grapevine.training.LocalEpochs;
import grapevine.training.Momentum;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FederatedActiveLearningTest {
    private static final double ETA = 2;
    private static final FederatedActiveLearning KAFAL = new FederatedActiveLearning(ETA);

    /** The server's model after some rounds. A mini-batch of client 0 holds all of its pool. */
    private static double[] run(WatchedClassifier task, FederatedActiveLearning algorithm, int steps, int rounds) {
        try (Run run = Experiment.federated(2, 2)
                .task(task)
                .batch(EXAMPLES)
                .localSteps(steps)
                .algorithm(algorithm)
                .run(rounds)) {
            return run.models()[0];
        }
    }

    private static Set<Integer> set(int... examples) {
        return IntStream.of(examples).boxed().collect(Collectors.toSet());
    }

    private static double[] counts(int... labelled) {
        double[] counts = new double[CLASSES];
        for (int e : set(labelled)) counts[e % CLASSES]++;
        return counts;
    }

    private static double[] logs(double... counts) {
        return Arrays.stream(counts).map(Math::log).toArray();
    }

    private static double divergence(double[] p, double[] q) {
        return IntStream.range(0, CLASSES)
                .filter(c -> p[c] > 0)
                .mapToDouble(c -> p[c] * Math.log(p[c] / q[c]))
                .sum();
    }

    /** Central differences. */
    private static double[] slopes(ToDoubleFunction<double[]> loss, double[] model) {
        return IntStream.range(0, model.length)
                .mapToDouble(k -> {
                    double[] up = model.clone(), down = model.clone();
                    up[k] += 1e-5;
                    down[k] -= 1e-5;
                    return (loss.applyAsDouble(up) - loss.applyAsDouble(down)) / 2e-5;
                })
                .toArray();
    }

    private static double balanced(double[] model, int[] batch) {
        return IntStream.of(batch)
                .mapToDouble(e -> -Math.log(probabilities(model, example(e), logs(counts(batch)))[e % CLASSES]))
                .average()
                .orElseThrow();
    }

    /** @param inputs the labelled examples, then the mixtures of these unlabelled ones */
    private static double distilled(double[] model, double[] teacher, double[] inputs, int[] batch, double[] counts) {
        double[][] mixed = IntStream.range(EXAMPLES, 2 * EXAMPLES)
                .mapToObj(e -> Arrays.copyOfRange(inputs, e * EXAMPLES, (e + 1) * EXAMPLES))
                .toArray(double[][]::new);
        double all = Arrays.stream(counts).filter(n -> n > 0).map(n -> 1 / n).sum(), sum = 0;
        IntToDoubleFunction gamma = e -> {
            double n = counts[largest(probabilities(teacher, mixed[e]))];
            return n == 0 ? 0 : 1 / n / all;
        };
        for (int e = 0; e < EXAMPLES; e++) {
            int partner = EXAMPLES - 1 - e;
            double beta = mixed[e][batch[e]];
            if (batch[e] != batch[partner]) {
                assertTrue(beta > 0 && beta < 1);
                assertEquals(1 - beta, mixed[e][batch[partner]], 1e-6);
            }
            sum += (beta * gamma.applyAsDouble(e) + (1 - beta) * gamma.applyAsDouble(partner))
                    * divergence(probabilities(teacher, mixed[e]), probabilities(model, mixed[e]));
        }
        return sum / EXAMPLES / CLASSES;
    }

    @Test
    void theGradientIsThatOfTheBalancedLossAndFromTheSecondRoundOfTheDistillationToo() {
        for (int labels : new int[] {2, 5}) // with 2, a class has no label
        try (WatchedClassifier task = new WatchedClassifier(EXAMPLES, 7)) {
                run(task, KAFAL.budget(new LabelBudget(labels, 1, 1, 9)), 2, 2);
                int[] first = task.batches.get(1), unlabelled = task.batches.get(4), labelled = task.batches.get(5);
                assertEquals(labels, set(labelled).size());
                assertEquals(EXAMPLES - labels, set(unlabelled).size());
                assertTrue(IntStream.of(unlabelled).noneMatch(set(labelled)::contains));
                assertArrayEquals(slopes(y -> balanced(y, first), task.models.get(1)), task.gradients.get(1), 1e-6);
                ToDoubleFunction<double[]> taught =
                        y -> distilled(y, task.models.get(2), task.inputs.get(3), unlabelled, counts(labelled));
                double[] y = task.models.get(3);
                assertTrue(Arrays.stream(slopes(taught, y)).anyMatch(slope -> Math.abs(slope) > 1e-4));
                assertArrayEquals(
                        slopes(z -> balanced(z, labelled) + taught.applyAsDouble(z), y), task.gradients.get(3), 1e-6);
            }
    }

    /** The clients have 12 and 3 examples, and 6 and 3 labels. */
    @Test
    void theServerWeightsClientsByTheirLabels() {
        try (WatchedClassifier task = new WatchedClassifier(EXAMPLES, 3)) {
            double[] x = run(task, KAFAL.budget(new LabelBudget(6, 1, 1, 1)), 1, 1);
            for (int k = 0; k < x.length; k++)
                assertEquals(
                        task.models.get(0)[k]
                                - ETA
                                        * (6 * task.gradients.get(0)[k]
                                                + 3 * task.others.get(0)[k])
                                        / 9,
                        x[k],
                        1e-6);
        }
    }

    @Test
    void eachCycleStartsAgainWithMoreLabelsAndTheLastOneGoesOn() {
        try (WatchedClassifier task = new WatchedClassifier(EXAMPLES, 3)) {
            run(task, KAFAL.budget(new LabelBudget(3, 2, 2, 2)).update(Update.PLAIN), 1, 5);
            assertArrayEquals(
                    new int[] {3, 3, 5, 5, 5},
                    task.batches.stream().mapToInt(b -> set(b).size()).toArray());
            assertEquals(
                    "[true, false, true, false, false]",
                    task.models.stream()
                            .map(y -> Arrays.equals(y, task.models.get(0)))
                            .toList()
                            .toString());
        }
    }

    @Test
    void clientsLabelTheExamplesWithTheHighestScores() {
        for (Choice choice : new Choice[] {Choice.DISAGREEMENT, Choice.ENTROPY})
            try (WatchedClassifier task = new WatchedClassifier(EXAMPLES, 7);
                    WatchedClassifier shorter = new WatchedClassifier(EXAMPLES, 7)) {
                FederatedActiveLearning algorithm =
                        KAFAL.budget(new LabelBudget(4, 3, 2, 1)).choice(choice);
                run(task, algorithm, 1, 2);
                double[] x = run(shorter, algorithm, 1, 1), logs = logs(counts(task.batches.get(0)));
                double[] y = IntStream.range(0, x.length)
                        .mapToDouble(k ->
                                task.models.get(0)[k] - ETA * task.gradients.get(0)[k])
                        .toArray();
                ToDoubleFunction<Integer> score = e -> {
                    double[] p = probabilities(y, example(e), logs), q = probabilities(x, example(e), logs);
                    return choice == Choice.DISAGREEMENT
                            ? divergence(p, q) + divergence(q, p)
                            : Arrays.stream(probabilities(x, example(e)))
                                    .map(r -> -r * Math.log(r))
                                    .sum();
                };
                Set<Integer> expected = set(task.batches.get(0));
                expected.addAll(IntStream.range(0, EXAMPLES)
                        .boxed()
                        .filter(e -> !expected.contains(e))
                        .sorted(Comparator.comparingDouble(score).reversed())
                        .limit(3)
                        .toList());
                assertEquals(expected, set(task.batches.get(1)), choice.toString());
            }
    }

    /** Client 0 misses round 1. */
    record MissesOne() implements GraphSchedule {
        @Override
        public boolean served() {
            return true;
        }

        @Override
        public Topology at(int t, Topology whole, RandomGenerator random) {
            return t == 1 ? Topology.served(2, 1) : Topology.served(2, 0, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3})
    void aClientThatMissesTheStartOfACycleScoresWithTheModelThatItThenGets(long seed) {
        try (WatchedClassifier task = new WatchedClassifier(EXAMPLES, EXAMPLES);
                Run run = Experiment.federated(2, 2)
                        .seed(seed)
                        .graphs(new MissesOne())
                        .task(task)
                        .batch(EXAMPLES)
                        .algorithm(KAFAL.budget(new LabelBudget(4, 3, 2, 1)).choice(Choice.ENTROPY))
                        .run(2)) {
            double[] x = run.models()[0];
            run.run(1);
            Set<Integer> expected = set(task.batches.get(0));
            expected.addAll(IntStream.range(0, EXAMPLES)
                    .boxed()
                    .filter(e -> !expected.contains(e))
                    .sorted(Comparator.comparingDouble(e -> Arrays.stream(probabilities(x, example(e)))
                            .map(p -> p * Math.log(p))
                            .sum()))
                    .limit(3)
                    .toList());
            assertEquals(
                    expected,
                    set(Arrays.stream(run.state("labelled")[0])
                            .mapToInt(e -> (int) e)
                            .toArray()));
        }
    }

    @Test
    void aRunWithMomentumAndSomeParticipantsIsResumedInTheMiddleOfACycle(@TempDir Path folder) {
        Experiment experiment = Experiment.federated(4, 2)
                .data(new Digits(120, 20, 0))
                .model("mlp(4)")
                .batch(4)
                .localSteps(2)
                .trainWith(new Momentum(0.9))
                .algorithm(new FederatedActiveLearning(0.02).budget(new LabelBudget(6, 3, 3, 2)));
        try (Run whole = experiment.run(6);
                Run half = experiment.run(3).save(folder.resolve("run"));
                Run rest = Run.resume(folder.resolve("run")).run(6 - half.rounds())) {
            assertArrayEquals(whole.models(), rest.models());
        }
    }

    @Test
    void impossibleSettingsAreRefused() {
        refused(
                "LabelBudget(first, more, cycles, rounds) needs numbers >= 1, got 1, 1, 0 and 1",
                () -> new LabelBudget(1, 1, 0, 1));
        refused(
                "LabelBudget(first, more, cycles, rounds) needs at most 1000000 labels per client, got 4294967295",
                () -> new LabelBudget(1, Integer.MAX_VALUE, 3, 1));
        refused("FederatedActiveLearning(update) needs an update, got null", () -> KAFAL.update(null));
        refused(
                "LocalEpochs needs an algorithm that accepts it, got FederatedActiveLearning; leave out one of the two",
                () -> Experiment.federated(2, 2)
                        .algorithm(KAFAL)
                        .trainWith(new LocalEpochs(1))
                        .run(0));
    }
}
