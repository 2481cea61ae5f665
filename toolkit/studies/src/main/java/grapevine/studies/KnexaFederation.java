package grapevine.studies;

import static grapevine.base.Records.require;

import ai.djl.nn.Block;
import grapevine.base.Change;
import grapevine.core.History;
import grapevine.data.Partition;
import grapevine.data.Samples;
import grapevine.data.Source;
import grapevine.inference.TrainedModel;
import grapevine.studies.KnexaFl.Pairing;
import grapevine.studies.internal.Steps;
import grapevine.studies.internal.knexa.FederationRounds;
import grapevine.tasks.Models;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.Table;

/**
 * KNEXA-FL on your own data: clients with different models teach each other in pairs, which a matchmaker chooses. They
 * send predictions, and never weights or private examples.
 *
 * <p>In each round, every client trains alone and sends the matchmaker a profile: its model's size, its validation loss,
 * and its shares of the classes. The matchmaker forms pairs as in {@link KnexaFl}. Teacher j sends its logits z_j for a
 * public transfer set, and student i distils from them:
 *
 * <pre>
 *   (1 - alpha) F_i + alpha T^2 KL(softmax(z_j / T) || softmax(z_i / T))      F_i: loss on i's examples     (1)
 *   r_ij = i's validation loss before - after                                 standardised over all gains   (2)
 * </pre>
 *
 * <p>A gain is measured on the student's own examples. Under label skew, it does not show what the student learned of
 * other classes; compare with {@code pairing(KnexaFl.Pairing.RANDOM)}.
 *
 * <pre>{@code
 *   var trained = new KnexaFederation(new Digits()).partition(new Dirichlet(0.1))
 *           .clients(2, "softmax").clients(2, "mlp(32)").fit(10, 0);
 *   trained.table();
 *   trained.model(3).predict(new Digits().load().test()).labels();
 * }</pre>
 *
 * <p>Per round: a profile per client; per pair, a logit for each class and transfer example, and three numbers.
 *
 * <p>Singh, Vissol-Gaudin, Otung, Sekiya, <a href="https://arxiv.org/abs/2601.17133">Learning to Collaborate: An
 * Orchestrated-Decentralized Framework for Peer-to-Peer LLM Federation</a>, AAAI 2026. Differs: the clients are
 * classifiers that send logits, not language models that send text. All messages have one size, so (2) has no term for it.
 * alpha and T are constant, and there are no privacy filters.
 *
 * @param data examples with classes
 * @param partition deals the training examples out to the clients
 * @param clients the model of each client
 * @param transferShare the share of each client's examples that becomes public, without labels, in (0, 1)
 * @param transferSet public examples instead of that share; null for none
 * @param pairing how clients are paired
 * @param exploration beta of {@link KnexaFl}, >= 0
 * @param pairs the most pairs of a round, >= 0
 * @param localSteps of each client in a round, >= 1
 * @param distillationSteps of a student on (1), >= 1
 * @param batch the examples of a step, of each kind, 1 to 100,000
 * @param learningRate of Adam, > 0
 * @param alpha in (1), in (0, 1]
 * @param temperature T in (1), 0.01 to 100
 */
public record KnexaFederation(
        Source data,
        Partition partition,
        List<Model> clients,
        double transferShare,
        Samples transferSet,
        Pairing pairing,
        double exploration,
        int pairs,
        int localSteps,
        int distillationSteps,
        int batch,
        double learningRate,
        double alpha,
        double temperature) {
    private static final int MOST_CLIENTS = 200, LARGEST_BATCH = 100_000;

    /**
     * The model of a client.
     *
     * @param name such as {@code mlp(64)}; null for a block
     * @param block makes a new block at each call; null for a name
     */
    public record Model(String name, Supplier<? extends Block> block) {

        /** Checks that it has either a known name or a block. */
        public Model {
            require(
                    (name == null) != (block == null),
                    "clients(count, model) needs either a name or a block, got " + (name == null ? "null" : "both"));
            if (name != null) Models.named(name);
        }

        /** Its name, if it has one. */
        @Override
        public String toString() {
            return name == null ? "your own block" : name;
        }
    }

    /**
     * A student distilled from a teacher.
     *
     * @param round counted from 1, as in the history
     * @param gain by how much the student's validation loss fell
     */
    public record Exchange(int round, int student, int teacher, double gain) {}

    /** Checks the values, and loads no data. */
    public KnexaFederation {
        require(data != null, "KnexaFederation(data) needs data, got null");
        require(partition != null, "partition(partition) needs a partition, got null");
        require(
                clients != null && clients.stream().allMatch(Objects::nonNull),
                "clients(count, model) needs a model, got null");
        clients = List.copyOf(clients);
        require(
                transferShare > 0 && transferShare < 1,
                "transferShare(share) needs 0 < share < 1, got " + transferShare);
        if (transferSet != null) transferSet = unlabelledCopy(transferSet);
        require(pairing != null, "pairing(pairing) needs a pairing, got null");
        require(
                exploration >= 0 && Double.isFinite(exploration),
                "exploration(beta) needs a finite beta >= 0, got " + exploration);
        require(pairs >= 0, "pairs(count) needs count >= 0, got " + pairs);
        require(localSteps >= 1, "localSteps(steps) needs steps >= 1, got " + localSteps);
        require(distillationSteps >= 1, "distillationSteps(steps) needs steps >= 1, got " + distillationSteps);
        require(
                batch >= 1 && batch <= LARGEST_BATCH,
                "batch(size) needs a size from 1 to " + LARGEST_BATCH + ", got " + batch);
        require(
                learningRate > 0 && Double.isFinite(learningRate),
                "learningRate(rate) needs a finite rate > 0, got " + learningRate);
        require(alpha > 0 && alpha <= 1, "alpha(alpha) needs 0 < alpha <= 1, got " + alpha);
        require(
                temperature >= 0.01 && temperature <= 100,
                "temperature(T) needs T from 0.01 to 100, got " + temperature);
    }

    /**
     * No clients yet; the data's own partition, a fifth of it public, as many learned pairs as possible with exploration 1,
     * 10 local and 10 distillation steps of 32 examples at the rate 0.003, alpha 0.5 and temperature 2.
     */
    public KnexaFederation(Source data) {
        this(
                data,
                data == null ? null : data.partition(),
                List.of(),
                0.2,
                null,
                Pairing.LEARNED,
                1,
                MOST_CLIENTS / 2,
                10,
                10,
                32,
                0.003,
                0.5,
                2);
    }

    /** Adds clients with a model such as {@code softmax} or {@code mlp(64)}, up to 200 in all; see {@link Models#named}. */
    public KnexaFederation clients(int count, String model) {
        return clients(count, new Model(model, null));
    }

    /** Adds clients with a block of your own, which has an output for each class. */
    public KnexaFederation clients(int count, Supplier<? extends Block> model) {
        return clients(count, new Model(null, model));
    }

    private KnexaFederation clients(int count, Model model) {
        int room = MOST_CLIENTS - clients.size();
        require(
                count >= 1 && count <= room,
                "clients(count, model) needs a count from 1 to " + room + ", got " + count);
        List<Model> all = new ArrayList<>(clients);
        all.addAll(Collections.nCopies(count, model));
        return Change.of(this, KnexaFederation::clients).to(all);
    }

    /** With another split of the training examples, such as {@code new Dirichlet(0.1)}. */
    public KnexaFederation partition(Partition partition) {
        return Change.of(this, KnexaFederation::partition).to(partition);
    }

    /** With this share of each client's examples as the transfer set. */
    public KnexaFederation transferShare(double share) {
        return Change.of(Change.of(this, KnexaFederation::transferShare).to(share), KnexaFederation::transferSet)
                .to(null);
    }

    /** With a copy of these examples as the transfer set. They are encoded like the data; their labels are ignored. */
    public KnexaFederation transferSet(Samples examples) {
        require(examples != null, "transferSet(examples) needs examples, got null");
        return Change.of(this, KnexaFederation::transferSet).to(examples);
    }

    private static Samples unlabelledCopy(Samples examples) {
        float[] features = examples.features().clone();
        for (float feature : features)
            if (!Float.isFinite(feature))
                throw new IllegalArgumentException("transferSet(examples) needs finite features, got " + feature);
        return new Samples(features, new int[examples.size()]);
    }

    /** With pairs that are chosen in another way. */
    public KnexaFederation pairing(Pairing pairing) {
        return Change.of(this, KnexaFederation::pairing).to(pairing);
    }

    /** With this weight on pairs of which the matchmaker knows little. */
    public KnexaFederation exploration(double beta) {
        return Change.of(this, KnexaFederation::exploration).to(beta);
    }

    /** With at most this many pairs per round; with 0, clients train alone. */
    public KnexaFederation pairs(int count) {
        return Change.of(this, KnexaFederation::pairs).to(count);
    }

    /** With this many steps of each client on its own examples per round. */
    public KnexaFederation localSteps(int steps) {
        return Change.of(this, KnexaFederation::localSteps).to(steps);
    }

    /** With this many steps of a student per exchange. */
    public KnexaFederation distillationSteps(int steps) {
        return Change.of(this, KnexaFederation::distillationSteps).to(steps);
    }

    /** With this many own examples per step, and as many transfer examples. */
    public KnexaFederation batch(int size) {
        return Change.of(this, KnexaFederation::batch).to(size);
    }

    /** With another learning rate of Adam. */
    public KnexaFederation learningRate(double rate) {
        return Change.of(this, KnexaFederation::learningRate).to(rate);
    }

    /** With this weight of the teacher in (1). */
    public KnexaFederation alpha(double alpha) {
        return Change.of(this, KnexaFederation::alpha).to(alpha);
    }

    /** With another temperature in (1). */
    public KnexaFederation temperature(double T) {
        return Change.of(this, KnexaFederation::temperature).to(T);
    }

    /**
     * Trains new models.
     *
     * @throws IllegalArgumentException without two clients or a round, if the data have no classes or do not fit the models, or
     *     if a client has fewer than 3 examples
     */
    public Result fit(int rounds, long seed) {
        require(rounds >= 1, "fit(rounds, seed) needs at least one round, got " + rounds);
        require(
                clients.size() >= 2,
                "fit(rounds, seed) needs at least 2 clients, got " + clients.size() + "; call clients(count, model)");
        try (FederationRounds federation = new FederationRounds(this, seed)) {
            History history = Steps.run(rounds, federation::round, federation::measured);
            return new Result(federation.models(), federation.exchanges(), history);
        }
    }

    /** Its models and how they are paired. */
    @Override
    public String toString() {
        return "KNEXA-FL with the models " + clients + " and the pairing " + pairing;
    }

    /** The trained models, and who taught whom. Immutable. */
    public static final class Result {
        private final List<TrainedModel> models;
        private final List<Exchange> exchanges;
        private final History history;

        private Result(List<TrainedModel> models, List<Exchange> exchanges, History history) {
            this.models = models;
            this.exchanges = exchanges;
            this.history = history;
        }

        /** The {@code accuracy} of each client on the test examples of the data. */
        public History history() {
            return history;
        }

        /** The model of a client, counted from 0, which predicts and saves like the model of a run. */
        public TrainedModel model(int client) {
            require(
                    client >= 0 && client < models.size(),
                    "model(client) needs a client from 0 to " + (models.size() - 1) + ", got " + client);
            return models.get(client);
        }

        /** All exchanges, in their order. */
        public List<Exchange> exchanges() {
            return exchanges;
        }

        /** A row for each client: its test accuracy, and how often it learned from each of the others. */
        public Table table() {
            int n = models.size();
            int[][] taught = new int[n][n];
            for (Exchange exchange : exchanges) taught[exchange.teacher][exchange.student]++;
            Table table = Table.create(
                    "Accuracy and teachers",
                    IntColumn.indexColumn("client", n, 0),
                    DoubleColumn.create(
                            "accuracy", history.last().values().get("accuracy").clone()));
            for (int j = 0; j < n; j++) table.addColumns(IntColumn.create("from " + j, taught[j]));
            return table;
        }

        /** The number of models and exchanges, and the mean accuracy. */
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%d models after %d rounds and %d exchanges, with a mean test accuracy of %.1f %%",
                    models.size(),
                    history.last().round(),
                    exchanges.size(),
                    100 * history.last().mean("accuracy"));
        }
    }
}
