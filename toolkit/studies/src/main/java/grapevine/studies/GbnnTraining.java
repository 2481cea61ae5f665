package grapevine.studies;

import static grapevine.studies.internal.DoubleVectors.plus;
import static org.ejml.dense.row.CommonOps_DDRM.add;
import static org.ejml.dense.row.CommonOps_DDRM.addEquals;
import static org.ejml.dense.row.CommonOps_DDRM.apply;
import static org.ejml.dense.row.CommonOps_DDRM.subtract;
import static org.ejml.dense.row.NormOps_DDRM.normF;

import grapevine.base.Shares;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.sampling.Pools;
import grapevine.studies.BoostedNetwork.Group;
import grapevine.studies.internal.Adam;
import grapevine.studies.internal.SmallNet;
import grapevine.studies.internal.Steps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.ejml.data.DMatrixRMaj;

/** One training of a {@link Gbnn}, whose equations these are. */
final class GbnnTraining {
    private static final int PASSES = 100, PASSES_AT_ONCE = 5;
    private static final String REMEDY = "choose a smaller shrinkage, or standardise the data";

    final List<Group> groups = new ArrayList<>();
    final double[] intercept;

    private final Gbnn settings;
    private final BoostingLoss loss;
    private final float[][] X, testX;
    private final DMatrixRMaj Y, testY;
    private final double targetUnit;
    private final SplittableRandom random;

    GbnnTraining(Gbnn settings, Dataset data, long seed) {
        this.settings = settings;
        loss = BoostingLoss.of(data);
        X = features(data.train());
        Y = loss.targets(data.train(), data.classes().size());
        testX = features(data.test());
        testY = loss.targets(data.test(), data.classes().size());
        targetUnit = data.metadata().targetScale().deviation();
        intercept = settings.intercept() ? loss.intercept(Y) : new double[Y.numCols];
        random = new SplittableRandom(seed);
    }

    private static float[][] features(Samples samples) {
        float[][] X = new float[samples.size()][];
        Arrays.setAll(X, i -> Arrays.copyOfRange(samples.features(), i * samples.width(), (i + 1) * samples.width()));
        return X;
    }

    private DMatrixRMaj outputs(SmallNet net, float[][] examples) {
        float[][] rows = net.outputs(examples);
        DMatrixRMaj f = new DMatrixRMaj(rows.length, Y.numCols);
        Arrays.setAll(f.data, k -> rows[k / f.numCols][k % f.numCols]);
        return f;
    }

    /** The intercept in each row. */
    private DMatrixRMaj start(int rows) {
        DMatrixRMaj F = new DMatrixRMaj(rows, intercept.length);
        Arrays.setAll(F.data, k -> intercept[k % intercept.length]);
        return F;
    }

    /** Trains one group of units in each step. */
    History inGroups(int steps) {
        DMatrixRMaj F = start(X.length);
        List<DMatrixRMaj> answers = new ArrayList<>(List.of(start(testX.length))); // after each step
        return Steps.run(
                steps,
                () -> {
                    Group group = grown(F);
                    answers.add(
                            add(answers.get(answers.size() - 1), group.factor(), outputs(group.net(), testX), null));
                    groups.add(group);
                },
                t -> measured(t, answers.get(t), answers.get(t / 2)));
    }

    /** Trains a new group of units, and adds its outputs to F. */
    private Group grown(DMatrixRMaj F) {
        DMatrixRMaj P = loss.predictions(F), R = subtract(Y, P, null); // (1)
        SmallNet net = fitted(loss == BoostingLoss.SQUARED ? normalised(R) : R);
        DMatrixRMaj f = outputs(net, X);
        double factor = settings.shrinkage() * loss.step(R.data, P.data, f.data); // (3)
        addEquals(F, factor, f); // (4)
        return new Group(net, factor);
    }

    /** Adam's steps suit residuals near 1, whatever the unit of the targets; (3) undoes the factor. */
    private static DMatrixRMaj normalised(DMatrixRMaj R) {
        double size = normF(R) / Math.sqrt(R.getNumElements());
        return size > 0 ? apply(R, r -> r / size, null) : R;
    }

    private SmallNet fitted(DMatrixRMaj R) {
        SmallNet net = SmallNet.tanh(X[0].length, settings.units(), Y.numCols, random);
        int[] some = subsample();
        float[][] inputs = inputs(some);
        Adam adam = Adam.constant(net.size(), 0.05, REMEDY);
        for (int pass = 0; pass < PASSES; pass++) net.learn(inputs, (i, f) -> minusRow(f, R, some[i]), adam); // (2)
        return net;
    }

    /** Trains all units in each step. */
    History atOnce(int steps) {
        int units = steps * settings.units();
        SmallNet net = SmallNet.tanh(X[0].length, units, Y.numCols, random);
        Adam adam = Adam.constant(net.size(), 0.02, REMEDY);
        groups.add(new Group(net, 1));
        DMatrixRMaj start = start(testX.length);
        return Steps.run(
                steps,
                () -> {
                    int[] some = subsample();
                    float[][] inputs = inputs(some);
                    for (int pass = 0; pass < PASSES_AT_ONCE; pass++)
                        net.learn(inputs, (i, f) -> minusRow(loss.prediction(plus(intercept, 1, f)), Y, some[i]), adam);
                },
                t -> measured(
                        t,
                        add(start, outputs(net, testX), null),
                        add(start, outputs(net.withFirstUnits(units / 2), testX), null)));
    }

    /** The positions of the examples of one step. */
    private int[] subsample() {
        int[] some = new int[Shares.ceil(settings.subsample(), X.length)];
        if (some.length < X.length) return Arrays.copyOf(Pools.order(X.length, random), some.length);
        Arrays.setAll(some, i -> i);
        return some;
    }

    private float[][] inputs(int[] positions) {
        return Arrays.stream(positions).mapToObj(i -> X[i]).toArray(float[][]::new);
    }

    /** Subtracts row i of A from the numbers, and returns the same array. */
    private static double[] minusRow(double[] numbers, DMatrixRMaj A, int i) {
        for (int o = 0; o < numbers.length; o++) numbers[o] -= A.get(i, o);
        return numbers;
    }

    private Measurement measured(int step, DMatrixRMaj all, DMatrixRMaj half) {
        boolean numeric = loss == BoostingLoss.SQUARED;
        double unit = numeric ? targetUnit : 1;
        Map<String, double[]> scores = new LinkedHashMap<>();
        scores.put(numeric ? "rmse" : "accuracy", new double[] {unit * loss.score(all, testY)});
        scores.put(numeric ? "halfRmse" : "halfAccuracy", new double[] {unit * loss.score(half, testY)});
        return new Measurement(step, 0, 0, 0, scores);
    }
}
