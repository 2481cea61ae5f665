package grapevine.studies.internal.knexa;

import static grapevine.base.Records.require;

import ai.djl.nn.Block;
import grapevine.core.Engines;
import grapevine.core.Measurement;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.Source;
import grapevine.inference.TrainedModel;
import grapevine.inference.models.ModelDescription;
import grapevine.inference.models.Predictor;
import grapevine.studies.KnexaFederation;
import grapevine.studies.KnexaFederation.Exchange;
import grapevine.studies.KnexaFederation.Model;
import grapevine.studies.internal.knexa.Matchmaker.Pair;
import grapevine.tasks.Models;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/** The clients and the matchmaker of a {@link KnexaFederation} while they learn. */
public final class FederationRounds implements AutoCloseable {
    private final KnexaFederation settings;
    private final Source source;
    private final Samples transfer;
    private final Matchmaker matchmaker;
    private final List<DistillingClient> clients = new ArrayList<>();
    private final List<Exchange> exchanges = new ArrayList<>();
    private final SummaryStatistics gains = new SummaryStatistics();
    private long messages, numbers;
    private int t;

    /** Splits the data and makes the models. Neither depends on how clients are paired. */
    public FederationRounds(KnexaFederation settings, long seed) {
        this.settings = settings;
        source = settings.data().forSeed(seed);
        Dataset data = source.load();
        require(
                !data.masked() && data.train().targetWidth() == 0,
                "KnexaFederation(data) needs data with classes, got the " + (data.masked() ? "masks" : "targets")
                        + " of " + data.name());
        SplittableRandom random = new SplittableRandom(seed);
        DataSplit split = DataSplit.of(settings, data, random.split());
        transfer = split.transfer();
        matchmaker = new Matchmaker(settings.pairing(), settings.exploration(), random.split());
        try {
            for (Model model : settings.clients()) {
                int i = clients.size();
                Block block = model.name() == null ? model.block().get() : Models.named(model.name(), data);
                Dataset own = data.with(split.train().get(i), data.test());
                clients.add(
                        new DistillingClient(settings, own, split.validation().get(i), block, random.split()));
            }
        } catch (RuntimeException refused) {
            close();
            throw refused;
        }
    }

    /** All clients train alone; then the matchmaker pairs them, and learns what the students gained. */
    public void round() {
        t++;
        clients.forEach(DistillingClient::train);
        int n = clients.size(), count = Math.min(settings.pairs(), n / 2);
        if (count == 0) return;
        double[] before =
                clients.stream().mapToDouble(DistillingClient::validationLoss).toArray();
        double[][] profiles = new double[n][];
        for (int i = 0; i < n; i++) profiles[i] = clients.get(i).profile(before[i]);
        sent(n, (long) n * profiles[0].length);
        List<Pair> pairs = matchmaker.match(profiles, count);
        double[] gained = pairs.stream()
                .mapToDouble(pair -> exchange(pair, before[pair.student()]))
                .toArray();
        double deviation = gains.getStandardDeviation();
        for (int k = 0; k < count; k++)
            matchmaker.learn(pairs.get(k), deviation > 0 ? (gained[k] - gains.getMean()) / deviation : 0);
    }

    /** The student's gain. */
    private double exchange(Pair pair, double lossBefore) {
        DistillingClient student = clients.get(pair.student());
        float[][] logits = clients.get(pair.teacher()).predict(transfer);
        student.distil(transfer, logits); // (1)
        double gain = lossBefore - student.validationLoss(); // (2)
        sent(4, 3 + (long) logits.length * logits[0].length); // two partners, the logits and the gain
        gains.addValue(gain);
        exchanges.add(new Exchange(t, pair.student(), pair.teacher(), gain));
        return gain;
    }

    private void sent(int moreMessages, long moreNumbers) {
        messages += moreMessages;
        numbers += moreNumbers;
    }

    /** What was sent so far, and the test accuracy of each client. */
    public Measurement measured(int round) {
        double[] accuracy =
                clients.stream().mapToDouble(DistillingClient::accuracy).toArray();
        return new Measurement(round, messages, Float.BYTES * numbers, 0, Map.of("accuracy", accuracy));
    }

    /** All exchanges so far. */
    public List<Exchange> exchanges() {
        return List.copyOf(exchanges);
    }

    /** A copy of each client's model. */
    public List<TrainedModel> models() {
        List<TrainedModel> models = new ArrayList<>();
        for (int i = 0; i < clients.size(); i++) {
            Model model = settings.clients().get(i);
            ModelDescription description = ModelDescription.of(model.name(), model.block(), source, true)
                    .get();
            Supplier<? extends Block> block = model.name() == null ? model.block() : description::block;
            models.add(new TrainedModel(
                    Predictor.of(description, block, clients.get(i).whole(), Engines.standard())));
        }
        return models;
    }

    @Override
    public void close() {
        clients.forEach(DistillingClient::close);
    }
}
