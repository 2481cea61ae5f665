package grapevine.combinations;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.AdomPlus;
import grapevine.algorithms.D2;
import grapevine.algorithms.DFedSam;
import grapevine.algorithms.Dadao;
import grapevine.algorithms.Extra;
import grapevine.algorithms.FedAmd;
import grapevine.algorithms.FedSpeed;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.NonlinearGossip;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.Scaffold;
import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.core.arrays.NotFinite;
import grapevine.graph.ServerWeights;
import grapevine.schedules.CosineDecay;
import grapevine.schedules.InverseDecay;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The means and optima that methods have to reach. Nothing here is read from what the algorithms declare. */
final class KnownAnswers {

    /** @param despite the options under which the manual says that it stays exact, in any combination */
    record Method(Algorithm<?> algorithm, Problem problem, String despite) {}

    static final List<Method> METHODS = List.of(
            new Method(new GossipSgd(), Problem.MEAN, "churn|split|duplicate|asynchronous"),
            new Method(new PushSum(), Problem.MEAN, "staleness|reorder|churn|split|graphs|mixing|asynchronous"),
            new Method(new NonlinearGossip(1, 0.5), Problem.MEAN, "churn|split|duplicate"),
            new Method(new DFedSam(2), Problem.MEAN, "churn|split|duplicate"),
            new Method(new GradientTracking(), Problem.PARABOLAS, "staleness|reorder|churn|split|duplicate|graphs"),
            new Method(new Extra(), Problem.PARABOLAS, "staleness|duplicate"),
            new Method(new D2(), Problem.PARABOLAS, "staleness|duplicate"),
            new Method(new AdomPlus(1, 0.5, 0.2), Problem.PARABOLAS, "staleness|duplicate"),
            new Method(new Dadao(), Problem.PARABOLAS, "asynchronous"),
            new Method(new ParallelSgd(), Problem.PARABOLAS, "duplicate"),
            new Method(new Scaffold(), Problem.PARABOLAS, "churn|drop|localSteps"),
            new Method(new FedAmd(), Problem.PARABOLAS, "churn|drop|localSteps"),
            new Method(new FedSpeed(0.1, 1, 0), Problem.PARABOLAS, "churn|drop|localSteps"));

    private static final double EXACT = 1e-6;
    private static final int FIRST_ROUNDS = 100, MOST_ROUNDS = 200_000;

    private KnownAnswers() {}

    static String check(Case c) {
        Problem problem = c.problem() == Problem.WIDE_PARABOLAS ? Problem.PARABOLAS : c.problem();
        Optional<Method> method = METHODS.stream()
                .filter(m -> m.problem() == problem)
                .filter(m -> m.algorithm().equals(c.algorithm())
                        || (m.algorithm() instanceof Dadao && c.algorithm() instanceof Dadao))
                .findFirst();
        if (method.isEmpty() || c.has("attack")) return "none known";
        // the theorems are for a learning rate that does not vanish
        Case steady =
                c.without(option -> option.value() instanceof CosineDecay || option.value() instanceof InverseDecay);
        List<String> warnings = Trial.of(steady).warnings().stream().toList();
        if (!warnings.isEmpty()) {
            assertFalse(promised(method.get(), steady), "is documented as exact, but says " + warnings);
            return "warned";
        }
        double error = error(steady, steady.experiment());
        if (error < EXACT) return "exact";
        // smaller steps cure instability, while a bias of their size would still be seen
        boolean hasRate = Records.components((Record) c.algorithm()).containsKey("learningRate");
        assertTrue(
                hasRate
                        && Stream.of(0.01, 0.002)
                                .anyMatch(rate ->
                                        error(steady, steady.experiment().learningRate(rate)) < EXACT),
                "silently misses the answer by " + error);
        return "exact with smaller steps";
    }

    private static boolean promised(Method method, Case c) {
        String harmless = c.algorithm().computesApart() ? "" : "|away|bandwidth|compute|link|schedule";
        return OptionChecks.ordinaryGraph(c)
                && c.options().stream().allMatch(option -> option.name().matches(method.despite() + harmless));
    }

    /** Runs on until the error is gone, or twice as many rounds have failed three times to lower it. */
    private static double error(Case c, Experiment experiment) {
        try (Run run = experiment.run(FIRST_ROUNDS)) {
            double error = error(c, run.models()), least = error;
            for (int stalled = 0; error >= EXACT && stalled < 3 && run.rounds() < MOST_ROUNDS; ) {
                for (int quarter = run.rounds() / 4, k = 0; k < 4 && error >= EXACT; k++)
                    error = error(c, run.run(quarter).models());
                stalled = error < 0.95 * least ? 0 : stalled + 1;
                least = Math.min(least, error);
            }
            return error;
        } catch (NotFinite diverged) {
            return Double.POSITIVE_INFINITY;
        }
    }

    /** After a crash, the answer for all clients and that for the remaining ones are both right. */
    private static double error(Case c, double[][] models) {
        double[] weights = new double[models.length];
        Arrays.setAll(
                weights,
                i -> c.value("mixing") instanceof ServerWeights given
                        ? given.weights().get(i)
                        : 1);
        double[] ofAll = c.problem().answer(weights);
        if (c.has("crash")) weights[Option.FAULTY] = 0;
        if (c.algorithm() instanceof ParallelSgd && !averagesAllGradients(c))
            return farthest(models, weights, models[0]);
        return Math.min(
                farthest(models, weights, ofAll),
                farthest(models, weights, c.problem().answer(weights)));
    }

    /** Otherwise parallel SGD is no gradient descent on the whole objective, and only keeps the models equal. */
    private static boolean averagesAllGradients(Case c) {
        return (!c.served() || c.graph().participants() == Problem.CLIENTS)
                && Stream.of("churn", "drop", "graphs", "compress", "attack", "consensus")
                        .noneMatch(c::has);
    }

    private static double farthest(double[][] models, double[] weights, double[] answer) {
        return IntStream.range(0, models.length)
                .filter(i -> weights[i] > 0)
                .mapToDouble(i -> Outcome.distance(answer, models[i]))
                .max()
                .orElseThrow();
    }
}
