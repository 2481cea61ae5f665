package grapevine.studies.internal.knexa;

import static grapevine.base.Records.require;

import grapevine.base.ArrayMath;
import grapevine.base.Shares;
import grapevine.data.ByClient;
import grapevine.data.Dataset;
import grapevine.data.Imbalance;
import grapevine.data.Samples;
import grapevine.studies.KnexaFederation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Divides the training examples: the partition deals them out, and each client gives some to the transfer set and keeps a
 * fifth of the rest for validation.
 *
 * @param train the examples that each client trains on
 * @param validation those on which it measures its gains
 * @param transfer the public examples, whose labels are all 0
 */
record DataSplit(List<Samples> train, List<Samples> validation, Samples transfer) {
    private static final int FEWEST = 3; // examples of a client

    static DataSplit of(KnexaFederation settings, Dataset data, SplittableRandom random) {
        List<Samples> train = new ArrayList<>(), validation = new ArrayList<>();
        IntStream.Builder given = IntStream.builder();
        for (int[] share : shares(settings, data, random)) {
            require(
                    share.length >= FEWEST,
                    "fit(rounds, seed) needs at least " + FEWEST + " examples for each client, got " + share.length
                            + " for client " + train.size());
            int[] order = share.clone();
            ArrayMath.shuffle(order, random);
            int open = settings.transferSet() != null
                    ? 0
                    : Math.max(1, Math.min(order.length - 2, Shares.floor(settings.transferShare(), order.length)));
            int held = open + Math.max(1, (order.length - open) / 5);
            Arrays.stream(order, 0, open).forEach(given);
            validation.add(data.train().at(Arrays.copyOfRange(order, open, held)));
            train.add(data.train().at(Arrays.copyOfRange(order, held, order.length)));
        }
        Samples open = settings.transferSet() != null
                ? settings.transferSet()
                : data.train().at(given.build().toArray());
        require(
                open.width() == data.train().width(),
                "transferSet(examples) needs the " + data.train().width() + " features of " + data.name() + ", got "
                        + open.width());
        return new DataSplit(train, validation, new Samples(open.features(), new int[open.size()]));
    }

    private static List<int[]> shares(KnexaFederation settings, Dataset data, SplittableRandom random) {
        int clients = settings.clients().size(), named = data.clients().size();
        require(
                !(settings.partition() instanceof ByClient) || named == 0 || named == clients,
                "fit(rounds, seed) needs a model for each of the " + named + " clients that " + data.name()
                        + " names, got " + clients + "; call clients(count, model) or partition(partition)");
        int[] groups = settings.partition().groups(data);
        int[] sizes = Imbalance.equal(clients, settings.partition().dealt(clients, groups.length));
        List<int[]> shares = settings.partition().split(groups, sizes, random);
        require(
                shares != null
                        && shares.size() == clients
                        && shares.stream()
                                .allMatch(share -> share != null
                                        && Arrays.stream(share)
                                                .allMatch(k -> k >= 0
                                                        && k < data.train().size())),
                "partition(partition) needs to give each of " + clients
                        + " clients positions of training examples, got others");
        return shares;
    }
}
