package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.algorithms.internal.LastLayer;
import grapevine.base.ArrayMath;
import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.core.Algorithm;
import grapevine.core.Layout.Slice;
import grapevine.core.Local;
import grapevine.core.Round;
import grapevine.core.Task;
import java.util.List;
import java.util.SplittableRandom;

/**
 * FedGELA: the last layer is not trained, but fixed to one vector for each class, all at equal angles; each client
 * scales these vectors by its own class frequencies.
 *
 * <pre>
 *   M = sqrt(C / (C - 1)) (I - 1 1' / C) P / tau,   P with C orthonormal rows         (1)
 *   psi_ic = C n_ic / n_i                                                          (2)
 *   B_i &lt;- B_i - eta G(B_i; psi_i M)        H times, for all layers but the last      (3)
 *   B   = mean_S B_i                                                               (4)
 * </pre>
 *
 * <p>The model needs a hidden layer: {@code softmax} is only a last layer, so nothing of it would be trained.
 *
 * <p>Use it if clients lack some of the classes, as with {@code ClassesPerClient}: local training then does not push
 * the missing classes away in the common model. The {@code personal} models end in psi_i M and are good at the client's
 * own classes, see {@link grapevine.metrics.PersonalAccuracy}. The layer before the last should have signed, normalised
 * outputs and at least one unit per class, as in {@link grapevine.tasks.NormalisedMlp}. With features of length 1,
 * the outputs reach psi_ic / tau; if that is large, the loss vanishes early and the common model learns slowly. The authors'
 * training options and personal models:
 *
 * <pre>{@code
 *   Experiment.federated(10, 10).partition(new ClassesPerClient(3)).model(new NormalisedMlp(10, 64, 32)).localSteps(20)
 *       .algorithm(new FedGela(0.1, 1).fineTuned(true))
 *       .trainWith(new Momentum(0.9).reset(true), new WeightDecay(1e-4), new GradientClipping(20))
 * }</pre>
 *
 * <p>Per round: H gradients, 2 messages per participant, without the last layer.
 *
 * <p>Fan, Zhang, Yao, Han, Zhang, Wang, <a href="https://arxiv.org/abs/2405.18972">Federated Learning with Bilateral
 * Curation for Partially Class-Disjoint Data</a>, NeurIPS 2023. Differs: the default temperature is 1, the authors'
 * 0.2; normalisation is left to the model, and momentum, weight decay and clipping to {@code trainWith}. The norm that is
 * clipped includes the unused gradient of the last layer.
 *
 * @param learningRate eta in (3), > 0
 * @param temperature tau in (1), > 0
 * @param adapted false sets psi to 1, which leaves the fixed last layer alone
 * @param fineTuned whether a personal model has the B_i of (3), as the authors score it, instead of the B of (4); its rival
 *     is then {@link FineTunedFedAvg}
 */
public record FedGela(
        double learningRate, double temperature, @Added("true") boolean adapted, @Added("false") boolean fineTuned)
        implements Served<FedGela.State> {

    /**
     * @param models X, shape (n, d), with last layer M
     * @param personal the same with last layer psi_i M
     */
    public record State(NDArray models, NDArray personal) implements Algorithm.State {}

    public FedGela {
        Hyperparameters.positive("FedGela", "learningRate", learningRate);
        Hyperparameters.positive("FedGela", "temperature", temperature);
    }

    /** Adapts the last layer; personal models have the server's other layers. */
    public FedGela(double learningRate, double temperature) {
        this(learningRate, temperature, true, false);
    }

    /** Uses learningRate 0.1 and temperature 1. */
    public FedGela() {
        this(0.1, 1);
    }

    /** A copy whose clients scale the last layer by their class frequencies, or do not. */
    public FedGela adapted(boolean scaled) {
        return new FedGela(learningRate, temperature, scaled, fineTuned);
    }

    /** A copy whose personal models are those after local training, or those after averaging. */
    public FedGela fineTuned(boolean afterTraining) {
        return new FedGela(learningRate, temperature, adapted, afterTraining);
    }

    @Override
    public void checkModel(Task task) {
        Records.require(
                task.layout().slices().size() > 2,
                "FedGela needs a model with a hidden layer, since it fixes the last one, got a single layer;"
                        + " call model(\"mlp(64)\")");
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0);
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray X = state.models(), all = last(local, X, false), own = last(local, X, adapted);
        NDArray B = X.get(new NDIndex()
                .addAllDim()
                .addSliceDim(0, X.getShape().get(1) - all.getShape().get(1)));
        B = local.iterate(B, local.steps(), (body, k) -> {
            NDArray G = local.gradients(joined(body, own), k);
            return body.sub(G.get(new NDIndex()
                            .addAllDim()
                            .addSliceDim(0, body.getShape().get(1)))
                    .mul(round.scheduled(learningRate))); // (3)
        });
        NDArray mean = round.messages().relativeTo(LAST_EXCHANGE).mix(B); // (4)
        return new State(joined(mean, all), joined(fineTuned ? B : mean, own));
    }

    private static NDArray joined(NDArray B, NDArray last) {
        return last.size() == 0 ? B : B.concat(last, 1);
    }

    /** The last layer, psi_i M if {@code own} or else M, and a bias of 0; empty if the model has no layers. */
    private NDArray last(Local local, NDArray X, boolean own) {
        List<Slice> slices = local.layout().slices();
        NDManager manager = X.getManager();
        int n = (int) X.getShape().get(0);
        if (slices.size() < 2) return manager.zeros(new Shape(n, 0), X.getDataType());
        LastLayer.requireAtEnd("FedGela", local);
        Slice weight = slices.get(slices.size() - 2);
        int classes = (int) (long) weight.shape().get(0), units = weight.size() / classes;
        double[][] M = simplex(classes, units);
        double[] counts = own ? local.classes().toType(DataType.FLOAT64, false).toDoubleArray() : null;
        LastLayer.requireSeveralOutputs("FedGela", classes);
        double[][] rows =
                new double[n][weight.size() + slices.get(slices.size() - 1).size()];
        for (int i = 0; i < n; i++) {
            double sum = 0;
            for (int c = 0; own && c < classes; c++) sum += counts[i * classes + c];
            for (int c = 0; c < classes; c++) {
                double psi = own ? classes * counts[i * classes + c] / sum : 1; // (2)
                for (int u = 0; u < units; u++) rows[i][c * units + u] = psi * M[c][u];
            }
        }
        return manager.create(rows).toType(X.getDataType(), false);
    }

    /** The matrix M of (1), which all clients share. */
    double[][] simplex(int classes, int units) {
        if (units < classes)
            throw new IllegalArgumentException(
                    "FedGela needs at least " + classes + " units before the last layer, one per class, got " + units);
        SplittableRandom random = new SplittableRandom(0);
        double[][] P = new double[classes][units];
        for (int a = 0; a < classes; a++) {
            for (int u = 0; u < units; u++) P[a][u] = random.nextGaussian();
            for (int b = 0; b < a; b++) ArrayMath.add(P[a], -ArrayMath.dot(P[a], P[b]), P[b]);
            double length = Math.sqrt(ArrayMath.dot(P[a], P[a]));
            for (int u = 0; u < units; u++) P[a][u] /= length;
        }
        double[] mean = new double[units];
        for (double[] row : P) ArrayMath.add(mean, 1.0 / classes, row);
        for (double[] row : P) {
            ArrayMath.add(row, -1, mean);
            for (int u = 0; u < units; u++) row[u] *= Math.sqrt(classes / (classes - 1.0)) / temperature;
        }
        return P;
    }
}
