package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.internal.LastLayer;
import grapevine.core.Algorithm;
import grapevine.core.Layout.Slice;
import grapevine.core.Local;
import grapevine.core.Round;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * KAFAL: active learning, in which each client asks for labels of the examples on which its own model and the common
 * one disagree most.
 *
 * <pre>
 *   Y     &lt;- Y - eta grad CE(z(Y) + log n_i)      H times, from Y = X_t, on all labelled examples of client i    (1)
 *   p, q  = softmax(z(Y) + log n_i), softmax(z(X_t) + log n_i)                        on each other example
 *   score = (KL(p | q) + KL(q | p)) / 2;      the highest scores get labels                                      (2)
 *   X_{t+1} = W Y                                                                                                (3)
 * </pre>
 *
 * <p>z are the outputs of the model, and n_i counts client i's labelled examples of each class. Adding log n_i keeps a
 * client from forgetting the classes that it lacks. If all clients have similar data, random examples are just as good.
 *
 * <p>Per round: H gradients on all labelled examples, 1 message of d floats per link.
 *
 * <p>Cao, Shi, Yu, Wang, Tao, <a href="https://arxiv.org/abs/2211.13579">Knowledge-Aware Federated Active Learning with
 * Non-IID Data</a>, ICCV 2023. Differs: this is the sampling alone, for any graph. Clients do not distil the common model
 * into their own, W does not weight them by their labels, and training goes on after new labels instead of starting again.
 * {@link FederatedActiveLearning} is the whole method.
 *
 * @param learningRate eta in (1), > 0
 * @param labels number of labels that a client gets at a time, >= 1
 * @param times how many times a client gets labels, >= 1; the first time for random examples
 * @param rounds number of rounds from one time to the next, >= 1
 * @param choice which examples are labelled
 */
public record Kafal(double learningRate, int labels, int times, int rounds, Choice choice)
        implements Algorithm<Kafal.State> {
    private static final double SMOOTHING = 0.01; // added to each count, since log 0 is infinite

    /** Which examples are labelled. */
    public enum Choice {
        /** Those with the highest scores in (2). */
        DISAGREEMENT,
        /** Those about which the common model is least certain. */
        ENTROPY,
        RANDOM
    }

    /**
     * @param models X, shape (n, d)
     * @param labelled positions of the labelled examples among the client's own, followed by -1, shape (n, labels
     * times)
     */
    public record State(NDArray models, NDArray labelled) implements Algorithm.State {}

    public Kafal {
        Hyperparameters.positive("Kafal", "learningRate", learningRate);
        for (int count : new int[] {labels, times, rounds})
            if (count < 1)
                throw new IllegalArgumentException(
                        "Kafal(learningRate, labels, times, rounds) needs labels, times and rounds >= 1, got " + count);
        if (choice == null) throw new IllegalArgumentException("Kafal(choice) needs a choice, got null");
    }

    /** Uses learningRate 0.1, and gives each client 20 labels five times, every 40 rounds. */
    public Kafal() {
        this(0.1, 20, 5, 40, Choice.DISAGREEMENT);
    }

    /** A copy with this choice. */
    public Kafal choice(Choice other) {
        return new Kafal(learningRate, labels, times, rounds, other);
    }

    @Override
    public boolean stepsItself() {
        return true;
    }

    @Override
    public boolean separable() {
        return true;
    }

    @Override
    public State init(NDArray X0) {
        double[][] none = new double[(int) X0.getShape().get(0)][labels * times];
        for (double[] row : none) Arrays.fill(row, -1);
        return new State(X0, Rows.array(none, X0));
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray X = state.models(), Y = X;
        int[][] labelled = Arrays.stream(Rows.of(state.labelled()))
                .map(row -> Arrays.stream(row)
                        .filter(k -> k >= 0)
                        .mapToInt(k -> (int) k)
                        .toArray())
                .toArray(int[][]::new);
        if (Arrays.stream(labelled).anyMatch(own -> own.length == 0)) { // clients start when they first take part
            int[][] first = labelMore(labelled, random(local, X));
            for (int i = 0; i < first.length; i++) if (labelled[i].length == 0) labelled[i] = first[i];
        }
        double[][] counts = counts(local, labelled);
        NDArray shift = shift(counts, X);
        for (int k = 0; k < local.steps(); k++)
            Y = Y.sub(local.gradients(Y.add(shift), labelled).mul(round.scheduled(learningRate))); // (1)
        int t = local.t() + 1;
        if (t % rounds == 0 && t / rounds < times)
            labelled = labelMore(
                    labelled, choice == Choice.RANDOM ? random(local, X) : scores(local, X, Y, counts)); // (2)
        double[][] kept = Rows.of(init(X).labelled());
        for (int i = 0; i < kept.length; i++) for (int k = 0; k < labelled[i].length; k++) kept[i][k] = labelled[i][k];
        return new State(round.messages().relativeTo(LAST_EXCHANGE).mix(Y), Rows.array(kept, X)); // (3)
    }

    /** Adds the examples with the highest scores to the labelled ones. */
    private int[][] labelMore(int[][] labelled, double[]... scores) {
        int[][] extended = new int[labelled.length][];
        for (int i = 0; i < extended.length; i++) {
            double[] own = scores[i];
            for (int k : labelled[i]) own[k] = Double.NEGATIVE_INFINITY;
            IntStream best = IntStream.range(0, own.length)
                    .boxed()
                    .sorted(Comparator.comparingDouble(k -> -own[k]))
                    .limit(Math.min(labels, own.length - labelled[i].length))
                    .mapToInt(k -> k);
            extended[i] = IntStream.concat(Arrays.stream(labelled[i]), best).toArray();
        }
        return extended;
    }

    private static double[][] random(Local local, NDArray X) {
        double[][] samples = Rows.of(local.samples()), seeds = Rows.of(local.gaussian(X.get(":, 0:1")));
        return IntStream.range(0, samples.length)
                .mapToObj(i -> new SplittableRandom(Double.doubleToLongBits(seeds[i][0]))
                        .doubles((long) samples[i][0])
                        .toArray())
                .toArray(double[][]::new);
    }

    /** The number of labelled examples per client and class; no classes if the model has no layers. */
    private static double[][] counts(Local local, int[]... labelled) {
        List<Slice> slices = local.layout().slices();
        LastLayer.requireAtEnd("Kafal", local);
        int classes = slices.size() < 2 ? 0 : slices.get(slices.size() - 1).size();
        double[][] counts = new double[labelled.length][classes];
        if (classes > 0) {
            int[][] labels = local.labels(labelled);
            LastLayer.requireSeveralOutputs("Kafal", classes);
            for (int i = 0; i < counts.length; i++) for (int c : labels[i]) counts[i][c]++;
        }
        return counts;
    }

    /** log n_i in the columns of the last bias, which adds it to the outputs. */
    private static NDArray shift(double[][] counts, NDArray X) {
        int d = (int) X.getShape().get(1), classes = counts[0].length;
        double[][] rows = new double[counts.length][d];
        for (int i = 0; i < rows.length; i++)
            for (int c = 0; c < classes; c++) rows[i][d - classes + c] = Math.log(counts[i][c] + SMOOTHING);
        return Rows.array(rows, X);
    }

    private double[][] scores(Local local, NDArray X, NDArray Y, double[]... counts) {
        double[][] samples = Rows.of(local.samples());
        if (counts[0].length == 0) return random(local, X);
        int most = (int) Arrays.stream(samples).mapToDouble(row -> row[0]).max().orElseThrow();
        int[][] all = new int[samples.length][most];
        for (int i = 0; i < all.length; i++)
            for (int k = 0; k < most; k++) all[i][k] = Math.min(k, (int) samples[i][0] - 1);
        NDArray shift = shift(counts, X), own = local.answers(Y.add(shift), all).softmax(2);
        NDArray common =
                local.answers(choice == Choice.ENTROPY ? X : X.add(shift), all).softmax(2);
        NDArray sum = choice == Choice.ENTROPY
                ? common.mul(common.add(1e-12).log()).mul(-1)
                : own.sub(common)
                        .mul(own.add(1e-12).log().sub(common.add(1e-12).log()))
                        .div(2);
        double[][] scores = Rows.of(sum.sum(new int[] {2}));
        for (int i = 0; i < scores.length; i++) scores[i] = Arrays.copyOf(scores[i], (int) samples[i][0]);
        return scores;
    }
}
