package grapevine.studies;

import static grapevine.base.Records.require;
import static grapevine.studies.internal.DoubleVectors.checked;

import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.studies.internal.Progress;
import grapevine.studies.internal.inputsearch.Criterion;
import grapevine.studies.internal.inputsearch.HybridSearch;
import grapevine.studies.internal.inputsearch.Problem;
import grapevine.studies.internal.inputsearch.Surrogate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A search for the best input x of a model with the outputs y, by {@link DirectionalAttacks}. Immutable.
 *
 * <pre>{@code
 *   new DirectionalAttacks().on(x -> new double[] {x[0] * x[1], x[0] + x[1]})
 *       .maximize(y -> y[0]).subjectTo(y -> y[1] - 1).bounds(0, 1).from(0.1, 0.2).run(500, 0).input();
 * }</pre>
 *
 * <p>The objective and the constraints should be cheap: their slopes are estimated by calls at nearby points, which do
 * not count as evaluations.
 */
public final class InputSearch {
    private static final int MAX_EVALUATIONS = 10_000_000;
    private static final String MAXIMIZE = "maximize(objective)", MINIMIZE = "minimize(objective)";
    private static final String SUBJECT_TO = "subjectTo(constraint)";

    private final DirectionalAttacks method;
    private final Problem problem;

    InputSearch(DirectionalAttacks method, Surrogate network) {
        this(method, new Problem(network, null, 1, List.of(), null, null, null));
    }

    private InputSearch(DirectionalAttacks method, Problem problem) {
        this.method = method;
        this.problem = problem;
    }

    private <T> Change<InputSearch, T> with(Component<Problem, T> part) {
        return value -> new InputSearch(method, Change.of(problem, part).to(value));
    }

    private static Criterion ofOutputs(String call, ToDoubleFunction<double[]> function) {
        require(function != null, call + " needs a function, got null");
        return new Criterion(call, (x, y) -> function.applyAsDouble(y), false);
    }

    private static Criterion ofBoth(String call, ToDoubleBiFunction<double[], double[]> function) {
        require(function != null, call + " needs a function, got null");
        return new Criterion(call, function, true);
    }

    /** Seeks the highest value of a function of the outputs, such as {@code y -> y[0]}. */
    public InputSearch maximize(ToDoubleFunction<double[]> objective) {
        return with(Problem::objective)
                .to(ofOutputs(MAXIMIZE, objective))
                .with(Problem::sign)
                .to(1);
    }

    /** Seeks the highest value of a function of the input and the outputs, such as {@code (x, y) -> y[0] - x[2]}. */
    public InputSearch maximize(ToDoubleBiFunction<double[], double[]> objective) {
        return with(Problem::objective)
                .to(ofBoth(MAXIMIZE, objective))
                .with(Problem::sign)
                .to(1);
    }

    /** Seeks the lowest value of a function of the outputs. */
    public InputSearch minimize(ToDoubleFunction<double[]> objective) {
        return with(Problem::objective)
                .to(ofOutputs(MINIMIZE, objective))
                .with(Problem::sign)
                .to(-1);
    }

    /** Seeks the lowest value of a function of the input and the outputs. */
    public InputSearch minimize(ToDoubleBiFunction<double[], double[]> objective) {
        return with(Problem::objective)
                .to(ofBoth(MINIMIZE, objective))
                .with(Problem::sign)
                .to(-1);
    }

    /** Adds a function of the outputs that must be at most 0: {@code y -> y[1] - 65} keeps y[1] at most 65. */
    public InputSearch subjectTo(ToDoubleFunction<double[]> constraint) {
        return adding(ofOutputs(SUBJECT_TO, constraint));
    }

    /** Adds a function of the input and the outputs that must be at most 0. */
    public InputSearch subjectTo(ToDoubleBiFunction<double[], double[]> constraint) {
        return adding(ofBoth(SUBJECT_TO, constraint));
    }

    private InputSearch adding(Criterion constraint) {
        return with(Problem::constraints)
                .to(Stream.concat(problem.constraints().stream(), Stream.of(constraint))
                        .toList());
    }

    /** The same bounds for all inputs; {@link #from} says how many there are, or else there is one. */
    public InputSearch bounds(double lower, double upper) {
        return bounds(new double[] {lower}, new double[] {upper});
    }

    /** Finite bounds for each input. Equal bounds fix it. */
    public InputSearch bounds(double[] lower, double[] upper) {
        String needs = "bounds(lower, upper) needs ";
        double[] low = checked(needs + "lower bounds", lower);
        double[] high = checked(needs + "upper bounds", upper, low.length);
        for (int k = 0; k < low.length; k++)
            require(low[k] <= high[k], needs + "lower <= upper, got " + low[k] + " > " + high[k] + " at index " + k);
        return with(Problem::lower).to(low).with(Problem::upper).to(high);
    }

    /** Starts here instead of at the centre of the bounds. The start may violate the constraints. */
    public InputSearch from(double... start) {
        return with(Problem::start).to(checked("from(start) needs a start", start));
    }

    /**
     * Searches.
     *
     * @param evaluations of the model after the start, from 1 to 10 million; a gradient counts as one
     * @throws IllegalArgumentException if the objective or the bounds are missing, the start lies outside the bounds, or
     *     a function gives NaN
     */
    public Result run(int evaluations, long seed) {
        try (var progress = new Progress("directional attacks", evaluations)) {
            return run(evaluations, new SplittableRandom(seed), progress::step);
        }
    }

    Result run(int evaluations, SplittableRandom random, Runnable onEvaluation) {
        require(
                evaluations >= 1 && evaluations <= MAX_EVALUATIONS,
                "run(evaluations, seed) needs 1 to " + MAX_EVALUATIONS + " evaluations, got " + evaluations);
        var search = new HybridSearch(problem.completed(), method.radius(), evaluations, random, onEvaluation);
        return new Result(search.run(method.attacks(), method.search()), search.scores());
    }

    /** The method and what it seeks. */
    @Override
    public String toString() {
        return "a search by " + method + "; call run(evaluations, seed)";
    }

    /** The best input that a search found. */
    public static final class Result {
        private static final int SHOWN = 8, ROWS = 1000;

        private final HybridSearch.Point best;
        private final List<HybridSearch.Score> scores;

        private Result(HybridSearch.Point best, List<HybridSearch.Score> scores) {
            this.best = best;
            this.scores = scores;
        }

        /** The best input; if none is {@link #feasible}, the one that violates the constraints least. */
        public double[] input() {
            return best.x().clone();
        }

        /** The model's outputs for it. */
        public double[] outputs() {
            return best.y().clone();
        }

        /** The objective there. */
        public double value() {
            return best.value();
        }

        /** Whether it meets all constraints. */
        public boolean feasible() {
            return best.violation() == 0;
        }

        double gain(int evaluations) {
            return scores.get(evaluations).value() - scores.get(0).value();
        }

        /** The {@code objective} and the {@code violation} of the best input so far; a round is an evaluation. */
        public History history() {
            int last = scores.size() - 1, every = Math.max(1, last / ROWS);
            return new History(IntStream.rangeClosed(0, last)
                    .filter(t -> t % every == 0 || t == last)
                    .mapToObj(this::measurement)
                    .toList());
        }

        private Measurement measurement(int t) {
            Map<String, double[]> values = new LinkedHashMap<>();
            values.put("objective", new double[] {scores.get(t).value()});
            values.put("violation", new double[] {scores.get(t).violation()});
            return new Measurement(t, 0, 0, 0, values);
        }

        /** The objective before and after, and the first numbers of the input. */
        @Override
        public String toString() {
            String input = Arrays.stream(best.x())
                    .limit(SHOWN)
                    .mapToObj(number -> String.format(Locale.ROOT, "%.4g", number))
                    .collect(Collectors.joining(", ", "[", best.x().length > SHOWN ? ", ...]" : "]"));
            return String.format(
                    Locale.ROOT,
                    "%sobjective %.4g (from %.4g) after %,d evaluations, at %s",
                    feasible() ? "" : "no feasible input found; ",
                    value(),
                    scores.get(0).value(),
                    scores.size() - 1,
                    input);
        }
    }
}
