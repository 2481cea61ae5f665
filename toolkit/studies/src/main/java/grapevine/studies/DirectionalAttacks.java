package grapevine.studies;

import static grapevine.base.Records.require;
import static org.ejml.dense.row.CommonOps_DDRM.add;
import static org.ejml.dense.row.CommonOps_DDRM.apply;
import static org.ejml.dense.row.CommonOps_DDRM.elementMult;
import static org.ejml.dense.row.CommonOps_DDRM.mult;
import static org.ejml.dense.row.CommonOps_DDRM.multTransA;

import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.inference.TrainedModel;
import grapevine.studies.internal.Progress;
import grapevine.studies.internal.Steps;
import grapevine.studies.internal.inputsearch.Surrogate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import org.ejml.data.DMatrixRMaj;

/**
 * Directional attacks: searches for the input that maximises a function of a network's output, by the gradient steps of
 * adversarial examples, and by direct search if these fail.
 *
 * <pre>
 *   max f(x, Phi(x))   such that c(x, Phi(x)) &lt;= 0,    x within bounds
 *   x' = x + r sign(gradient of f with respect to x)                              attack      (1)
 *   x' = a random point within the initial radius of x                            covering    (2)
 *   x' = x + s h_k  or  x - s h_k,    h_1 .. h_d random and orthogonal            poll        (3)
 *   x &lt;- x' if it is feasible and better, else try the next one                               (4)
 *   r grows by 1.3 when (1) succeeds and shrinks when it fails; s by 2, with (3)              (5)
 * </pre>
 *
 * <pre>{@code
 *   var model = Experiment.complete(2).data(new Sine()).gossipSgd(0.01).run(100).model();
 *   new DirectionalAttacks().on(model).maximize(y -> y[0]).bounds(-1, 1).run(100, 0);
 * }</pre>
 *
 * <p>An attack changes all inputs at once, and makes fast progress in a few evaluations. But it ignores c: once it hits
 * a constraint, it is stuck, and the search, (2) and (3), takes over. The search also runs after an attack that gains
 * less than 0.1 %. The result is a local optimum at best. While x is not feasible, the sum of the positive constraints
 * is minimised instead.
 *
 * <p>Bouchet, Vidal, <a href="https://arxiv.org/abs/2510.01461">Optimization by Directional Attacks: Solving Problems
 * with Neural Network Surrogates</a>, 2025. Differs from the authors' code: of its attacks, only the fast gradient sign
 * method; infeasible points are rejected, not penalised; 2 d poll directions, not d + 1; a radius that has vanished
 * starts anew, so that the whole budget is used.
 *
 * @param attacks whether to use (1)
 * @param search whether to use (2) and (3)
 * @param radius the initial r and s, > 0; 1 is half of the range of each input
 */
public record DirectionalAttacks(boolean attacks, boolean search, double radius) implements Study {
    private static final int PROBLEMS = 20, INPUTS = 20, UNITS = 50;

    public DirectionalAttacks {
        if (!attacks && !search)
            throw new IllegalArgumentException("DirectionalAttacks needs attacks or search, got neither");
        if (!(radius > 0 && radius < Double.POSITIVE_INFINITY))
            throw new IllegalArgumentException("DirectionalAttacks needs a finite radius > 0, got " + radius);
    }

    /** Uses radius 0.5. */
    public DirectionalAttacks(boolean attacks, boolean search) {
        this(attacks, search, 0.5);
    }

    /** Uses both attacks and search. */
    public DirectionalAttacks() {
        this(true, true);
    }

    /** Searches the input of a trained model. Its outputs are the probabilities of its classes, or its targets. */
    public InputSearch on(TrainedModel model) {
        require(model != null, "on(model) needs a model, got null");
        return on(x -> model.predict(x).numbers()[0], model::gradient);
    }

    /** Searches the input of any function. Each gradient is estimated, and costs one evaluation for each input. */
    public InputSearch on(UnaryOperator<double[]> function) {
        require(function != null, "on(function) needs a function, got null");
        return new InputSearch(this, new Surrogate(function, null));
    }

    /**
     * Searches the input of a function whose gradient is known.
     *
     * @param gradient maps x and factors w to the gradient of {@code sum_k w[k] function(x)[k]}
     */
    public InputSearch on(UnaryOperator<double[]> function, BinaryOperator<double[]> gradient) {
        require(function != null && gradient != null, "on(function, gradient) needs two functions, got null");
        return new InputSearch(this, new Surrogate(function, gradient));
    }

    /**
     * The built-in example: 20 random networks with two outputs, of which the second must not exceed its initial value.
     * A step is an evaluation. Measures the {@code gain}: the mean increase of the first output.
     */
    @Override
    public History run(int steps, long seed) {
        require(steps >= 1, "run needs at least one step, got " + steps);
        SplittableRandom random = new SplittableRandom(seed);
        List<InputSearch.Result> results = new ArrayList<>();
        try (var progress = new Progress("", PROBLEMS)) {
            while (results.size() < PROBLEMS) {
                results.add(example(Network.draw(random)).run(steps, random.split(), () -> {}));
                progress.step();
            }
        }
        return Steps.run(steps, () -> {}, t -> {
            double gain = results.stream().mapToDouble(result -> result.gain(t)).sum() / PROBLEMS;
            return new Measurement(t, 0, 0, 0, Map.of("gain", new double[] {gain}));
        });
    }

    private InputSearch example(Network phi) {
        double[] start = new double[INPUTS];
        double limit = phi.outputs(start)[1];
        return on(phi::outputs, phi::gradient)
                .maximize(y -> y[0])
                .subjectTo(y -> y[1] - limit)
                .bounds(-1, 1)
                .from(start);
    }

    /** Phi(x) = W tanh(V x + b). */
    private record Network(DMatrixRMaj V, DMatrixRMaj b, DMatrixRMaj W) {
        static Network draw(SplittableRandom random) {
            return new Network(
                    normal(UNITS, INPUTS, 3 / Math.sqrt(INPUTS), random),
                    normal(UNITS, 1, 1, random),
                    normal(2, UNITS, 1 / Math.sqrt(UNITS), random));
        }

        private static DMatrixRMaj normal(int rows, int columns, double deviation, SplittableRandom random) {
            return apply(new DMatrixRMaj(rows, columns), zero -> deviation * random.nextGaussian(), null);
        }

        private DMatrixRMaj hidden(double[] x) {
            return apply(add(mult(V, new DMatrixRMaj(x), null), b, null), Math::tanh, null);
        }

        double[] outputs(double[] x) {
            return mult(W, hidden(x), null).data;
        }

        double[] gradient(double[] x, double[] factors) {
            DMatrixRMaj slopes = multTransA(W, new DMatrixRMaj(factors), null);
            elementMult(slopes, apply(hidden(x), h -> 1 - h * h, null));
            return multTransA(V, slopes, null).data;
        }
    }
}
