package grapevine.studies.internal.inputsearch;

import static grapevine.base.ArrayMath.dot;
import static grapevine.studies.internal.DoubleVectors.checked;
import static grapevine.studies.internal.DoubleVectors.plus;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.commons.math3.util.MathArrays;

/** One run of attacks and covering direct search; the equations are those of {@code DirectionalAttacks}. */
public final class HybridSearch {
    private static final double SMALLEST = 1e-6, LARGEST = 2; // radii
    private static final double SUFFICIENT = 1e-3; // relative gain of an attack that skips the search
    private static final double DIFFERENCE = 1e-3; // in units; large enough for networks in float32
    private static final String OUTPUTS = "on(function) needs outputs";

    /**
     * An evaluated input.
     *
     * @param violation the sum of the positive constraints
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    public record Point(double[] x, double[] y, double value, double violation) {}

    /** The objective and the violation of the best point so far. */
    public record Score(double value, double violation) {}

    private final Problem problem;
    private final double radius;
    private final int budget;
    private final SplittableRandom random;
    private final Runnable onEvaluation;
    private final List<Score> scores = new ArrayList<>();
    private Point best;
    private double[] signs; // of the gradient at the best point; null until an attack needs them
    private double r, s;

    /** Evaluates the start of a completed problem, which does not count. */
    public HybridSearch(Problem problem, double radius, int budget, SplittableRandom random, Runnable onEvaluation) {
        this.problem = problem;
        this.radius = Math.min(radius, LARGEST);
        this.budget = budget;
        this.random = random;
        this.onEvaluation = onEvaluation;
        r = s = this.radius;
        best = point(problem.start());
        scores.add(new Score(best.value, best.violation));
    }

    /** Spends the whole budget, and returns the best point. */
    public Point run(boolean attacks, boolean search) {
        while (left() > 0) {
            boolean sufficient = attacks && attack();
            if (search && !sufficient && !cover()) poll();
            if (r < SMALLEST) r = radius;
            if (s < SMALLEST) s = radius;
        }
        return best;
    }

    /** The scores after 0, 1, ... evaluations. */
    public List<Score> scores() {
        return scores;
    }

    private int left() {
        return budget + 1 - scores.size();
    }

    private void count() {
        scores.add(new Score(best.value, best.violation));
        onEvaluation.run();
    }

    /** Whether the attack gained enough to skip the search. */
    private boolean attack() {
        if (signs == null) signs = Arrays.stream(gradient()).map(Math::signum).toArray();
        Point before = best;
        boolean better = improves(r, signs); // (1)
        boolean sufficient = better
                && (before.violation > 0 || Math.abs(best.value - before.value) >= SUFFICIENT * Math.abs(before.value));
        r = Math.min(LARGEST, r * (sufficient ? 1.3 : better ? 1.1 : 1 / 1.3)); // (5)
        return sufficient;
    }

    private boolean cover() {
        return improves(radius * Math.pow(random.nextDouble(), 1.0 / best.x.length), unitVector()); // (2)
    }

    private void poll() {
        double[] v = unitVector();
        int d = v.length, first = random.nextInt(d);
        boolean better = false;
        for (int i = 0; i < d && !better && left() > 0; i++) {
            int k = (first + i) % d;
            double[] h = MathArrays.scale(-2 * v[k], v);
            h[k] += 1;
            double length = s / Arrays.stream(h).map(Math::abs).max().orElseThrow();
            better = improves(length, h) || improves(-length, h); // (3)
        }
        s = Math.min(LARGEST, better ? 2 * s : s / 2); // (5)
    }

    private double[] unitVector() {
        double[] v = new double[best.x.length];
        Arrays.setAll(v, k -> random.nextGaussian());
        return MathArrays.scale(1 / Math.sqrt(dot(v, v)), v);
    }

    /** Tries a step, if the budget allows, and takes it if it is better. */
    private boolean improves(double length, double[] direction) {
        if (left() == 0) return false;
        Point tried = point(problem.moved(best.x, length, direction));
        boolean better = tried.violation < best.violation
                || (tried.violation == best.violation && problem.sign() * (tried.value - best.value) > 0); // (4)
        if (better) {
            best = tried;
            signs = null;
        }
        count();
        return better;
    }

    private Point point(double[] x) {
        double[] y = outputs(x);
        double violation = 0;
        for (Criterion constraint : problem.constraints()) violation += Math.max(0, constraint.value(x, y));
        return new Point(x, y, problem.objective().value(x, y), violation);
    }

    private double[] outputs(double[] x) {
        try {
            double[] y = problem.network().outputs().apply(x.clone());
            return best == null ? checked(OUTPUTS, y) : checked(OUTPUTS, y, best.y.length);
        } catch (ArrayIndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "on(function) needs a function of as many inputs as the bounds or the start have, " + x.length
                            + ", got one that reads beyond an array; call from(start)",
                    e);
        }
    }

    /** The direction in which the objective improves, or in which the violation falls while there is one. */
    private double[] gradient() {
        double[] x = best.x, y = best.y, byInput = new double[x.length], byOutput = new double[y.length];
        if (best.violation == 0) problem.objective().addSlopes(x, y, problem.sign(), byInput, byOutput);
        for (Criterion constraint : problem.constraints())
            if (constraint.value(x, y) > 0) constraint.addSlopes(x, y, -1, byInput, byOutput);
        if (problem.network().gradient() == null) return plus(byInput, 1, differences(byOutput));
        double[] through = problem.network().gradient().apply(x.clone(), byOutput);
        count();
        return plus(byInput, 1, checked("on(function, gradient) needs a gradient", through, x.length));
    }

    /** The gradient of factors . Phi(x), by one evaluation for each input that may change. */
    private double[] differences(double[] factors) {
        double[] gradient = new double[best.x.length];
        for (int k = 0; k < gradient.length && left() > 0; k++) {
            double[] x = best.x.clone();
            double h = DIFFERENCE * problem.unit(k);
            x[k] += x[k] + h <= problem.upper()[k] ? h : -h;
            if (x[k] == best.x[k]) continue;
            gradient[k] = dot(factors, plus(outputs(x), -1, best.y)) / (x[k] - best.x[k]);
            count();
        }
        return gradient;
    }
}
