package grapevine.algorithms;

import static grapevine.core.MessageReference.ZERO;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.algorithms.Kafal.Choice;
import grapevine.algorithms.internal.CompensatoryLoss;
import grapevine.algorithms.internal.ExampleScores;
import grapevine.algorithms.internal.LabelledExamples;
import grapevine.base.Records;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.LocalWork;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.core.TrainingOption;
import grapevine.core.traits.ServerModel;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Active learning as in the KAFAL paper: again and again, clients have some more examples labelled, and train anew.
 *
 * <pre>
 *   F_i = mean CE(z(y_i) + log n_i)                                on labelled examples                      (1)
 *       + mean w KL(softmax z(x) | softmax z(y_i)) / C             on u = beta u' + (1 - beta) u''           (2)
 *   y_i &lt;- y_i - eta grad F_i      H times, from the server's x;   x &lt;- mean_S y_i, weighted by the labels    (3)
 *   p, q = softmax(z(y_i) + log n_i), softmax(z(x) + log n_i)      at the end of a cycle
 *   the unlabelled examples with the largest KL(p | q) + KL(q | p) get labels                                (4)
 * </pre>
 *
 * <p>z are a model's C outputs, and n_i counts client i's labels of each class. In (2), the server's model teaches on
 * mixtures of unlabelled examples, with beta ~ Beta(2, 2), except in the first round of a cycle. The weight w is larger if it
 * predicts a class that is rare in n_i: w = beta Gamma(u) + (1 - beta) Gamma(v), where v is the other mixture of u' and u'',
 * and Gamma is proportional to 1 / n_ic, sums to 1 and is 0 for classes without labels. After the last cycle training goes
 * on. A task without layers gets random labels and plain steps.
 *
 * <pre>{@code
 *   var kafal = new FederatedActiveLearning(0.1).budget(new LabelBudget(40, 20, 4, 10));
 *   Experiment.federated(10, 8).dirichlet(0.1).localSteps(10)
 *       .compare(kafal, kafal.choice(Kafal.Choice.ENTROPY).update(FederatedActiveLearning.Update.PLAIN))
 * }</pre>
 *
 * <p>Per round: H gradients, with (2) on twice the examples; 2 messages of d + 1 floats per participant.
 *
 * <p>Cao, Shi, Yu, Wang, Tao, <a href="https://arxiv.org/abs/2211.13579">Knowledge-Aware Federated Active Learning with
 * Non-IID Data</a>, ICCV 2023; (2) as in the authors' code. Differs: all cycles start from the same initial model; all
 * clients get equally many labels and steps; each example has its own partner in (2). The last round of a cycle has no more
 * participants than the others, so a client scores when it next takes part, with its latest y_i and the x that it then
 * gets, which may already be one of the new cycle. The weights in (3) need the default {@code ServerWeights}, by data size.
 *
 * @param learningRate eta in (3), > 0
 * @param budget how many labels clients get, and when
 * @param choice which examples get labels; {@code DISAGREEMENT} is (4)
 * @param update the local loss
 */
public record FederatedActiveLearning(double learningRate, LabelBudget budget, Choice choice, Update update)
        implements Served<FederatedActiveLearning.State> {

    /** The local loss. */
    public enum Update {
        /** KAFAL's knowledge-compensatory update, (1) and (2). */
        COMPENSATORY,
        /** The balanced loss (1) alone. */
        BALANCED,
        /** The task's own loss, as in FedAvg. */
        PLAIN
    }

    /**
     * What the clients and the server keep.
     *
     * @param models X, shape (n, d)
     * @param local Y, each client's model after its last local training, shape (n, d)
     * @param labelled positions of the labelled examples among each client's own, followed by -1, shape (n, labels)
     * @param start the model with which each cycle begins, shape (1, d)
     */
    public record State(NDArray models, NDArray local, NDArray labelled, NDArray start) implements Algorithm.State {}

    public FederatedActiveLearning {
        Hyperparameters.positive("FederatedActiveLearning", "learningRate", learningRate);
        Records.require(budget != null, "FederatedActiveLearning(budget) needs a budget, got null");
        Records.require(choice != null, "FederatedActiveLearning(choice) needs a choice, got null");
        Records.require(update != null, "FederatedActiveLearning(update) needs an update, got null");
    }

    /** KAFAL with 40 labels per client at first and 20 more in each cycle, for 6 cycles of 50 rounds. */
    public FederatedActiveLearning(double learningRate) {
        this(learningRate, new LabelBudget(40, 20, 6, 50), Choice.DISAGREEMENT, Update.COMPENSATORY);
    }

    /** Uses learningRate 0.1. */
    public FederatedActiveLearning() {
        this(0.1);
    }

    /** A copy with this budget. */
    public FederatedActiveLearning budget(LabelBudget other) {
        return new FederatedActiveLearning(learningRate, other, choice, update);
    }

    /** A copy with this choice. */
    public FederatedActiveLearning choice(Choice other) {
        return new FederatedActiveLearning(learningRate, budget, other, update);
    }

    /** A copy with this local loss. */
    public FederatedActiveLearning update(Update other) {
        return new FederatedActiveLearning(learningRate, budget, choice, other);
    }

    /** Local epochs would count the unlabelled examples, too. */
    @Override
    public boolean accepts(TrainingOption option) {
        return !(option instanceof LocalWork);
    }

    @Override
    public State init(NDArray X0) {
        NDArray none = X0.getManager().ones(new Shape(X0.size(0), budget.total()), X0.getDataType());
        return new State(X0, X0, none.neg(), Served.answer(X0).duplicate());
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        boolean begins = budget.begins(local.t()), restarts = begins && local.t() > 0;
        NDArray X = restarts ? state.models().zerosLike().add(state.start()) : state.models();
        ExampleScores examples = new ExampleScores(local);
        SplittableRandom[] random = examples.generators();
        LabelledExamples labels = new LabelledExamples(local, examples, Rows.of(state.labelled()));
        labels.extend(budget.first(), examples::equal, random);
        labels.extend(
                budget.labels(local.t()), () -> scores(examples, labels, state.local(), state.models()), random); // (4)
        NDArray Y = trained(X, round, labels, random, examples.classified() ? update : Update.PLAIN);
        return new State(averaged(X, Y, round, labels), Y, Rows.array(labels.padded(), X), state.start());
    }

    private double[][] scores(ExampleScores examples, LabelledExamples labels, NDArray own, NDArray received) {
        return switch (examples.classified() ? choice : Choice.RANDOM) {
            case DISAGREEMENT -> examples.divergences(own, received, labels.counts());
            case ENTROPY -> examples.entropies(received);
            case RANDOM -> examples.equal();
        };
    }

    /** The local steps in (3). */
    private NDArray trained(NDArray X, Round round, LabelledExamples labels, SplittableRandom[] random, Update loss) {
        Local local = round.local();
        double eta = round.scheduled(learningRate);
        if (loss == Update.PLAIN) return local.descend(X, eta, local.steps(), k -> labels.labelled());
        CompensatoryLoss F =
                new CompensatoryLoss(local, labels.labelled(), labels.unlabelled(), labels.counts(), random);
        boolean taught = loss == Update.COMPENSATORY && !budget.begins(local.t());
        return local.iterate(
                X, local.steps(), (Y, k) -> Y.sub((taught ? F.compensated(Y, k, X) : F.balanced(Y, k)).mul(eta)));
    }

    /** The server weights by N_i, so each client multiplies by its labelled share. */
    private NDArray averaged(NDArray X, NDArray Y, Round round, LabelledExamples labels) {
        int[][] labelled = labels.labelled();
        NDArray share = Rows.column(IntStream.range(0, labelled.length).mapToDouble(i -> labelled[i].length), X)
                .div(round.local().samples());
        NDList means = round.messages()
                .relativeTo(ZERO)
                .mix(
                        new NDList(Y.sub(X).mul(share), share),
                        new WeightedMean(),
                        MessageKind.SHARES,
                        MessageKind.COUNTER);
        return round.messages().reachServer() ? means.get(0).div(means.get(1)).add(ServerModel.of(X, round, this)) : X;
    }
}
