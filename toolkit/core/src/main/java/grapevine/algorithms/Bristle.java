package grapevine.algorithms;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import grapevine.algorithms.internal.ClassIntegrator;
import grapevine.algorithms.internal.ClientRandom;
import grapevine.algorithms.internal.LastLayer;
import grapevine.algorithms.internal.NormFilter;
import grapevine.algorithms.internal.NormFilter.Model;
import grapevine.base.stored.Added;
import grapevine.core.Algorithm;
import grapevine.core.Layout.Slice;
import grapevine.core.Local;
import grapevine.core.MessageKind;
import grapevine.core.Messages.Message;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.Condition;
import grapevine.core.traits.Guarantee;
import grapevine.core.traits.LooksAhead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Bristle: clients exchange only the last layer, and each client weights a neighbour's layer by how well that layer
 * classifies the client's own examples.
 *
 * <pre>
 *   r_c, q_c = F1 score for class c of the client's and the neighbour's last layer, on the client's examples     (1)
 *   s_c = d^(3 + r_c) if q_c > r_c, else -d^(4 + r_c),    d = 10 |r_c - q_c|                                     (2)
 *   w_c = max(0, 10 sigmoid(s_c / 100) - 4) max(0, mean q - std q)     over the k classes with the best q        (3)
 *   column_c &lt;- (own + sum w_c theirs) / (1 + sum w_c)                                                          (4)
 * </pre>
 *
 * <p>k is the number of classes that both clients have. For classes without examples at the client, (3) uses the sum of
 * s over those k. Use it against attackers that send good models with permuted classes. Against noise, {@code
 * CoordinateMedian} is just as good.
 *
 * <p>The model may be any classifier that ends with a dense layer. All other layers keep their initial values, so they
 * should be pretrained on other data: use {@code startFrom(weights)}, frozen layers, or {@code Features}, which is the
 * fastest. With both options, this is the whole method:
 *
 * <pre>{@code
 *   Experiment.complete(15).data(new Features(new Mnist(), "timm/resnet18.a1_in1k")).model("softmax")
 *       .partition(new ClassesPerClient(4)).attack(5, new RenamedClasses())
 *       .algorithm(new Bristle(0.01).prioritiser(new DistancePrioritiser()).consolidated(true))
 * }</pre>
 *
 * <p>Per round: H gradients, 1 message with the last layer per link, 1 forward pass per tested layer.
 *
 * <p>Verbraeken, de Vos, Pouwelse, <a href="https://arxiv.org/abs/2110.11006">Bristle: Decentralized Federated Learning
 * in Byzantine, Non-i.i.d. Environments</a>, 2021. Differs: clients know k without a message, also for attackers,
 * whom the authors' code tests on all of the client's classes. That code starts the last layer at zero, trains it with
 * Adam, sends no biases, and tests on examples that it sets aside. Here, layers are ignored if they are not finite, or
 * over ten times as long as both the client's own and the median one.
 *
 * @param learningRate eta of the local steps, > 0
 * @param batches number of mini-batches used in (1), >= 1
 * @param prioritiser chooses the layers that are tested; null: all
 * @param consolidated whether local steps change only the columns of the client's own classes, so that it does not
 *     unlearn the others, and (4) shifts the weights of each class to the mean 0
 */
@Guarantee(
        to = "merge the last layers of classifiers",
        unless = {Condition.NO_LAYERS})
public record Bristle(
        double learningRate, int batches, @Added DistancePrioritiser prioritiser, @Added("false") boolean consolidated)
        implements Algorithm<Bristle.State>, LooksAhead {

    /** @param models X, shape (n, d) */
    public record State(NDArray models) implements Algorithm.State {}

    public Bristle {
        Hyperparameters.positive("Bristle", "learningRate", learningRate);
        if (batches < 1) throw new IllegalArgumentException("Bristle(batches) needs batches >= 1, got " + batches);
    }

    /** Tests all layers, and trains all columns. */
    public Bristle(double learningRate, int batches) {
        this(learningRate, batches, null, false);
    }

    /** Uses 4 mini-batches. */
    public Bristle(double learningRate) {
        this(learningRate, 4);
    }

    /** Uses learningRate 0.1. */
    public Bristle() {
        this(0.1);
    }

    /** Tests only the layers that this prioritiser chooses; null: all. */
    public Bristle prioritiser(DistancePrioritiser prioritiser) {
        return new Bristle(learningRate, batches, prioritiser, consolidated);
    }

    /** Whether clients train only the columns of their own classes, and centre all after a merge. */
    public Bristle consolidated(boolean consolidated) {
        return new Bristle(learningRate, batches, prioritiser, consolidated);
    }

    /** Clients with different classes weigh the same message differently, so they need not agree. */
    @Override
    public Set<Promise> promises() {
        return consolidated ? Set.of() : Set.of(Promise.CONSENSUS_STAYS);
    }

    @Override
    public boolean stepsItself() {
        return true;
    }

    @Override
    public boolean draws() {
        return prioritiser != null;
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0);
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray X = state.models();
        List<Slice> slices = local.layout().slices();
        LastLayer.requireAtEnd("Bristle", local);
        boolean layered = slices.size() > 1;
        long all = X.getShape().get(1), from = layered ? lastLayer(slices).offset() : 0;
        NDArray body = from == 0 ? null : columns(X, 0, from);
        NDArray trained = consolidated && layered ? ownClasses(local, all - from, X) : null;
        NDArray head = local.iterate(columns(X, from, all), local.steps(), (last, k) -> {
            NDArray G = columns(local.gradients(k == 0 ? X : joined(body, last), k), from, all);
            return last.sub((trained == null ? G : G.mul(trained)).mul(round.scheduled(learningRate)));
        });
        List<List<Message>> received =
                round.messages().relativeTo(LAST_EXCHANGE).received(new NDList(head), MessageKind.MODEL);
        if (layered && received.stream().anyMatch(some -> !some.isEmpty())) head = merged(body, head, received, local);
        return new State(joined(body, head));
    }

    /** The weights of the last layer. */
    private static Slice lastLayer(List<Slice> slices) {
        Slice weights = slices.get(slices.size() - 2), biases = slices.get(slices.size() - 1);
        if (weights.shape().size() != 2
                || !biases.shape().equals(weights.shape().subList(0, 1)))
            throw new IllegalArgumentException("Bristle needs a model that ends with a dense layer with biases, got "
                    + weights.name() + " and " + biases.name() + "; model(\"softmax\") is one");
        return weights;
    }

    private static NDArray columns(NDArray X, long from, long to) {
        return X.get(new NDIndex().addAllDim().addSliceDim(from, to));
    }

    private static NDArray joined(NDArray body, NDArray head) {
        return body == null ? head : body.concat(head, 1);
    }

    /** 1 for the weights and biases of the classes that a client has, and 0 for the others, shape (n, size). */
    private static NDArray ownClasses(Local local, long size, NDArray like) {
        double[][] counts = classes(local), mask = new double[counts.length][(int) size];
        int weights = (int) size - counts[0].length, units = weights / counts[0].length;
        for (int i = 0; i < mask.length; i++)
            for (int k = 0; k < size; k++) mask[i][k] = Math.signum(counts[i][k < weights ? k / units : k - weights]);
        return Rows.array(mask, like);
    }

    /** The number of training examples per client and class. */
    private static double[][] classes(Local local) {
        double[][] counts = Rows.of(local.classes());
        long outputs = lastLayer(local.layout().slices()).shape().get(0);
        LastLayer.requireSeveralOutputs("Bristle", outputs);
        if (outputs != counts[0].length)
            throw new IllegalArgumentException("Bristle needs a trainable last layer with one output for each of the "
                    + counts[0].length + " classes, got " + outputs + " outputs; do not freeze the last layer");
        return counts;
    }

    /** (1) to (4). All clients test their k-th layer at once. */
    private NDArray merged(NDArray body, NDArray head, List<List<Message>> received, Local local) {
        double[][] own = Rows.of(head), classes = classes(local);
        List<List<Model>> chosen = chosen(own, received, prioritiser == null ? null : ClientRandom.of(local, head));
        int[][] examples = examples(local), labels = local.labels(examples);
        int[][] predicted = predicted(body, head, examples, local);
        ClassIntegrator[] sums = new ClassIntegrator[own.length];
        Arrays.setAll(sums, i -> new ClassIntegrator(own[i], classes[i], labels[i], predicted[i]));
        int most = chosen.stream().mapToInt(List::size).max().orElseThrow();
        for (int k = 0; k < most; k++) {
            double[][] layers = own.clone();
            for (int i = 0; i < own.length; i++)
                if (k < chosen.get(i).size()) layers[i] = chosen.get(i).get(k).numbers();
            int[][] theirs = predicted(body, Rows.array(layers, head), examples, local);
            for (int i = 0; i < own.length; i++)
                if (k < chosen.get(i).size())
                    sums[i].add(layers[i], classes[chosen.get(i).get(k).sender()], theirs[i]);
        }
        Arrays.setAll(own, i -> chosen.get(i).isEmpty() ? own[i] : sums[i].merged(consolidated));
        return Rows.array(own, head);
    }

    /** The layers that each client tests. */
    private List<List<Model>> chosen(double[][] own, List<List<Message>> received, List<RandomGenerator> random) {
        List<List<Model>> chosen = new ArrayList<>();
        for (int i = 0; i < own.length; i++) {
            List<Model> accepted = NormFilter.accepted(own[i], received.get(i));
            if (prioritiser != null) {
                List<double[]> layers = accepted.stream().map(Model::numbers).toList();
                accepted = IntStream.of(prioritiser.choose(own[i], layers, random.get(i)))
                        .mapToObj(accepted::get)
                        .toList();
            }
            chosen.add(accepted);
        }
        return chosen;
    }

    /** The positions of the examples of (1), for each client. */
    private int[][] examples(Local local) {
        List<int[][]> drawn =
                IntStream.range(0, batches).mapToObj(local::positions).toList();
        return IntStream.range(0, drawn.get(0).length)
                .mapToObj(i -> drawn.stream()
                        .flatMapToInt(batch -> IntStream.of(batch[i]))
                        .toArray())
                .toArray(int[][]::new);
    }

    /** The class that each model gives each of its client's examples. */
    private static int[][] predicted(NDArray body, NDArray head, int[][] examples, Local local) {
        NDArray X = joined(body, head);
        double[][] classes = Rows.of(local.answers(X, examples).argMax(2));
        if (X != head) X.close();
        return Arrays.stream(classes)
                .map(row -> Arrays.stream(row).mapToInt(c -> (int) c).toArray())
                .toArray(int[][]::new);
    }
}
