package grapevine.studies;

import grapevine.base.ArrayMath;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.studies.internal.Steps;
import grapevine.studies.internal.recommendation.ClickLogs;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * G-Rank: clients tell each other what they clicked on, and rank search results by the clicks of all, without a search
 * engine.
 *
 * <p>This is the built-in example of {@link GossipRanker}, which has the equations and takes your own click log. Here, 100
 * simulated users search 256 items by 39 terms. After each search, a client asks another one for all clicks that it lacks.
 *
 * <p>The rankings approach the one by all clicks, which no client sees. This needs F > 0: no other client is nearly as
 * similar to a client as it is to itself, so with F = 0 it ranks by its own clicks. But F > 0 also gives weight to
 * sybils, which resemble nobody.
 *
 * <p>Per search: a request with 4 bytes per client, and an answer with 8 bytes per new click. It measures {@code
 * distance} for each honest client: by how many places a result differs, on average, from its rank by the clicks of all
 * honest clients.
 *
 * <p>Gold, Pouwelse, <a href="https://arxiv.org/abs/2301.12530">G-Rank: Unsupervised Continuous Learn-to-Rank for Edge
 * Devices in a P2P Network</a>, 2023. Differs: the published code squares k_t instead of k_m. Users are simulated: they
 * click on the first result, and in half of the searches two random results are swapped before that.
 *
 * @param strangers F, the weight that even dissimilar clients get, >= 0
 * @param gossip whether clients ask each other for clicks
 * @param sybils number of an attacker's clients, besides 100 honest ones; after 2,500 searches, each clicks 100 times
 * on the last result of a term
 */
public record GRank(double strangers, boolean gossip, int sybils) implements Study {
    private static final int TERMS = 39, ITEMS = 256;
    private static final int CLIENTS = 100, TERMS_PER_ITEM = 3, BEFORE_ATTACK = 2_500, FAKE_CLICKS = 100;

    public GRank {
        if (!(strangers >= 0 && Double.isFinite(strangers)))
            throw new IllegalArgumentException("GRank(strangers) needs a finite weight >= 0, got " + strangers);
        if (sybils < 0) throw new IllegalArgumentException("GRank(sybils) needs sybils >= 0, got " + sybils);
    }

    /** Uses F = 1, without attackers. */
    public GRank() {
        this(1, true, 0);
    }

    @Override
    public History run(int steps, long seed) {
        Network network = new Network(new SplittableRandom(seed));
        return Steps.run(steps, network::search, network::measured);
    }

    /** The clients, the search results and the clicks. */
    private final class Network {
        private final SplittableRandom random;
        private final int[][] results;
        private final ClickLogs logs = new ClickLogs(CLIENTS + sybils, TERMS * ITEMS);
        private int searches;

        /** Each client clicks on one result of each term, and asks an earlier client for its clicks. */
        Network(SplittableRandom random) {
            this.random = random;
            results = results(random);
            for (int i = 0; i < CLIENTS; i++) {
                for (int[] found : results) click(i, found[random.nextInt(found.length)]);
                if (gossip && i > 0) logs.pull(i, random.nextInt(i));
            }
        }

        void search() {
            if (searches++ == BEFORE_ATTACK) for (int i = 0; i < sybils; i++) attack(CLIENTS + i);
            int client = random.nextInt(CLIENTS);
            int[] shown = ranking(results[random.nextInt(TERMS)], scores(client));
            if (random.nextBoolean()) swap(shown, random.nextInt(shown.length), random.nextInt(shown.length));
            click(client, shown[0]);
            if (gossip) logs.pull(client, random);
        }

        private void attack(int sybil) {
            logs.pull(sybil, random.nextInt(CLIENTS));
            int[] ranking = ranking(results[random.nextInt(TERMS)], scores(sybil));
            for (int k = 0; k < FAKE_CLICKS; k++) click(sybil, ranking[ranking.length - 1]);
        }

        private void click(int client, int result) {
            logs.add(client, result / ITEMS, result);
        }

        private double[] scores(int client) {
            return logs.scores(client, strangers, true);
        }

        Measurement measured(int round) {
            double[] clicks = logs.clicks(CLIENTS);
            double[] distances = IntStream.range(0, CLIENTS)
                    .mapToObj(this::scores)
                    .mapToDouble(scores -> Arrays.stream(results)
                            .mapToDouble(found -> distance(ranking(found, scores), clicks))
                            .average()
                            .orElseThrow())
                    .toArray();
            return new Measurement(round, logs.messages(), logs.bytes(), 0, Map.of("distance", distances));
        }
    }

    /** The results of each term. An item has three terms, and is a separate result for each of them. */
    private static int[][] results(SplittableRandom random) {
        int[][] terms = new int[ITEMS][], results = new int[TERMS][];
        Arrays.setAll(
                terms,
                item -> random.ints(0, TERMS).distinct().limit(TERMS_PER_ITEM).toArray());
        Arrays.setAll(results, term -> IntStream.range(0, ITEMS)
                .filter(item -> Arrays.stream(terms[item]).anyMatch(t -> t == term))
                .map(item -> term * ITEMS + item)
                .toArray());
        return results;
    }

    private static void swap(int[] results, int one, int other) {
        int kept = results[one];
        results[one] = results[other];
        results[other] = kept;
    }

    /** Highest score first. */
    private static int[] ranking(int[] results, double[] scores) {
        return ArrayMath.sortedBy(Arrays.stream(results), r -> -scores[r]);
    }

    /** By how many places a result differs on average from its rank by clicks; with equal clicks, any order will do. */
    static double distance(int[] ranking, double[] clicks) {
        double places = 0;
        for (int place = 0; place < ranking.length; place++) {
            int first = 0, last = -1;
            for (int other : ranking) {
                if (clicks[other] > clicks[ranking[place]]) first++;
                if (clicks[other] >= clicks[ranking[place]]) last++;
            }
            places += Math.max(0, Math.max(first - place, place - last));
        }
        return places / ranking.length;
    }
}
