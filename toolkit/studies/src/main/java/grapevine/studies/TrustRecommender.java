package grapevine.studies;

import static grapevine.base.Records.require;
import static grapevine.lab.setup.Arguments.required;

import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.studies.SocialNetwork.Like;
import grapevine.studies.internal.Progress;
import grapevine.studies.internal.recommendation.LikeWindows;
import grapevine.studies.internal.recommendation.MeritRank;
import grapevine.studies.internal.recommendation.Names;
import grapevine.studies.internal.recommendation.Salsa;
import grapevine.studies.internal.recommendation.WeightedGraph;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/**
 * Web3Recommend on your own network: a user is recommended what people whom she trusts and who share her taste like.
 * Immutable.
 *
 * <pre>
 *   v_u = visits to user u by random walks from i along trust; they end with probability alpha before each step  (1)
 *   t_u = v_u,  or (1 - beta) v_u if more than 95 % of the walks to u passed the same other user before          (2)
 *   r_k = visits to item k by SALSA walks from i: to a liked item, to a user u who likes it ~ t_u, and so on,    (3)
 *         with the decays of (1) and (2)
 * </pre>
 *
 * <pre>{@code
 *   new TrustRecommender(network).decay(0.8).recommend("Ann", 5)
 * }</pre>
 *
 * <p>(1) is personalized PageRank, and with (2) MeritRank. An attacker's fake accounts are all reached through him, so
 * their number does not raise their total trust, and (2) removes most of it. Honest users who are reached through one
 * friend only lose as much. For a user with l likes, fewer than 5, a share 1 - l / 5 of the SALSA walks start at a user drawn ~
 * t_u. No walk has more than 100 steps.
 *
 * <p>See {@link Web3Recommend} for the paper. Every user knows who trusts whom. She also knows all likes, unless
 * {@link #gossip} limits her to recent ones.
 */
public final class TrustRecommender {
    private static final int MAX_WALKS = 100_000;
    private static final long MAX_MESSAGES = 1_000_000_000, MAX_KEPT = 50_000_000;

    private record Options(double trustEnd, double salsaEnd, double decay, int walks, boolean trust, long seed) {}

    /** The arguments of {@link #gossip}, and what it has spread. */
    private record Gossip(int window, int likesPerRound, int rounds, List<Like> likes, LikeWindows windows) {}

    private final SocialNetwork network;
    private final Options options;
    private final Gossip gossip; // null if all know all likes
    private final Salsa plain; // null if trust counts, or users know different likes

    /** Uses alpha = 0.1, beta = 0.8, 2,000 walks of each kind, and seed 0. */
    public TrustRecommender(SocialNetwork network) {
        this(required("TrustRecommender", network), new Options(0.1, 0.1, 0.8, 2000, true, 0), null);
    }

    private TrustRecommender(SocialNetwork network, Options options, Gossip gossip) {
        this.network = network;
        this.options = options;
        this.gossip = gossip;
        plain = options.trust || gossip != null ? null : Salsa.plain(network.likes, network.items.size());
    }

    private <T> Change<TrustRecommender, T> with(Component<Options, T> option) {
        return value -> new TrustRecommender(network, Change.of(options, option).to(value), gossip);
    }

    /** Sets alpha, in (0, 1), for both kinds of walk: the larger, the nearer they stay to the user. */
    public TrustRecommender end(double alpha) {
        return end(alpha, alpha);
    }

    /** Sets alpha, in (0, 1), for the walks along trust and for those of SALSA. */
    public TrustRecommender end(double trust, double salsa) {
        for (double alpha : new double[] {trust, salsa})
            require(alpha > 0 && alpha < 1, "end(alpha) needs 0 < alpha < 1, got " + alpha);
        return with(Options::trustEnd).to(trust).with(Options::salsaEnd).to(salsa);
    }

    /** Sets beta, from 0 to 1: the share of its score that a user or item behind a bridge loses. */
    public TrustRecommender decay(double beta) {
        require(beta >= 0 && beta <= 1, "decay(beta) needs 0 <= beta <= 1, got " + beta);
        return with(Options::decay).to(beta);
    }

    /** Sets the number of walks of each kind per user, from 1 to 100,000. */
    public TrustRecommender walks(int count) {
        require(count >= 1 && count <= MAX_WALKS, "walks(count) needs a count from 1 to 100000, got " + count);
        return with(Options::walks).to(count);
    }

    /** Sets whether trust counts; if not, t_u = 1 in (3), which with {@code decay(0)} is plain personalized SALSA. */
    public TrustRecommender trust(boolean counts) {
        return with(Options::trust).to(counts);
    }

    /** Sets the source of all randomness. A user's result does not depend on who was asked for before. */
    public TrustRecommender seed(long seed) {
        TrustRecommender seeded = with(Options::seed).to(seed);
        return gossip == null ? seeded : seeded.gossip(gossip.window, gossip.likesPerRound, gossip.rounds);
    }

    /**
     * Spreads the likes by gossip, so that a user recommends from her own and a window of the newest that she has heard of.
     * The likes happen in the order in which they were added to the network. In each round, every user sends five likes of
     * her window to a random other user, the newest about twice as often as the oldest.
     *
     * <pre>{@code new TrustRecommender(network).gossip(200, 5, 50).recommend("Ann", 5)}</pre>
     *
     * @param window the most likes that a user keeps from gossip, >= 1; a newer one replaces the oldest
     * @param likesPerRound how many likes happen between two rounds, among all users, >= 1
     * @param rounds how many rounds follow the last like, >= 0
     * @throws IllegalArgumentException also for more than 50 million likes in all windows, or a billion messages
     */
    public TrustRecommender gossip(int window, int likesPerRound, int rounds) {
        String call = "gossip(window, likesPerRound, rounds) needs ";
        require(window >= 1, call + "window >= 1, got " + window);
        require(likesPerRound >= 1, call + "likesPerRound >= 1, got " + likesPerRound);
        require(rounds >= 0, call + "rounds >= 0, got " + rounds);
        List<Like> likes = network.likesInOrder();
        int users = network.users.size();
        long kept = (long) users * Math.min(window, likes.size());
        long messages = users * ((likes.size() - 1L) / likesPerRound + rounds);
        require(
                kept <= MAX_KEPT,
                call + "at most " + MAX_KEPT + " likes in all windows, got " + kept + "; choose a smaller window");
        require(
                messages <= MAX_MESSAGES,
                call + "at most " + MAX_MESSAGES + " messages, got " + messages
                        + "; choose more likes per round, or fewer rounds");
        int[] fans = likes.stream().mapToInt(Like::user).toArray();
        var windows = new LikeWindows(users, fans, window, likesPerRound, rounds, options.seed);
        return new TrustRecommender(network, options, new Gossip(window, likesPerRound, rounds, likes, windows));
    }

    /** The likes from which a user recommends, with her own: newest first, with the columns user and item. */
    public Table knownLikes(String user) {
        List<Like> known = known(network.users.require("knownLikes(user)", "user", user));
        StringColumn users = StringColumn.create("user"), items = StringColumn.create("item");
        for (int k = known.size() - 1; k >= 0; k--) {
            users.append(network.users.name(known.get(k).user()));
            items.append(network.items.name(known.get(k).item()));
        }
        return Table.create("Known likes", users, items);
    }

    private List<Like> known(int user) {
        if (gossip == null) return network.likesInOrder();
        IntStream own = IntStream.range(0, gossip.likes.size())
                .filter(k -> gossip.likes.get(k).user() == user);
        return IntStream.concat(own, IntStream.of(gossip.windows.of(user)))
                .sorted()
                .distinct()
                .mapToObj(gossip.likes::get)
                .toList();
    }

    private Salsa salsa(int user, SplittableRandom random) {
        if (plain != null) return plain;
        WeightedGraph likes = network.likes;
        if (gossip != null) {
            WeightedGraph.Builder edges = new WeightedGraph.Builder();
            for (Like like : known(user)) edges.add(like.user(), like.item(), like.weight());
            likes = edges.build(network.users.size());
        }
        int items = network.items.size();
        return options.trust ? new Salsa(likes, items, meritRank(user, random)) : Salsa.plain(likes, items);
    }

    /** The share t_u of each user in this one's trust, highest first; without those whom no walk has reached. */
    public Map<String, Double> trustOf(String user) {
        int i = network.users.require("trustOf(user)", "user", user);
        return ranked(Salsa.shares(meritRank(i, random(i))), network.users);
    }

    /** The share r_k of each item, highest first; without those that the user likes or that no walk has reached. */
    public Map<String, Double> scores(String user) {
        int i = network.users.require("scores(user)", "user", user);
        SplittableRandom random = random(i);
        Salsa salsa = salsa(i, random);
        return ranked(salsa.shares(i, options.walks, options.salsaEnd, options.decay, random), network.items); // (3)
    }

    /** The best items for a user, at most so many; none if she trusts nobody who leads to a new one. */
    public Table recommend(String user, int count) {
        return recommend(Collections.singletonList(user), count);
    }

    /** The best items for each of these users, with the columns user, rank, item and score. */
    public Table recommend(Collection<String> users, int count) {
        String call = "recommend(user, count)";
        require(count >= 1, call + " needs count >= 1, got " + count);
        for (String user : required("recommend", users)) network.users.require(call, "user", user);
        StringColumn names = StringColumn.create("user"), items = StringColumn.create("item");
        IntColumn ranks = IntColumn.create("rank");
        DoubleColumn scores = DoubleColumn.create("score");
        try (var progress = new Progress("Web3Recommend", users.size())) {
            for (String user : users) {
                int rank = 0;
                for (var scored : scores(user).entrySet()) {
                    if (++rank > count) break;
                    names.append(user);
                    ranks.append(rank);
                    items.append(scored.getKey());
                    scores.append(scored.getValue());
                }
                progress.step();
            }
        }
        return Table.create("Recommendations", names, ranks, items, scores);
    }

    /**
     * The share of users whose hidden item is among the first {@code count} recommendations.
     *
     * @param hidden an item for each user, as {@link SocialNetwork#holdOut} gives them
     * @throws IllegalArgumentException if the network still holds one of these likes
     */
    public double recall(Map<String, String> hidden, int count) {
        String call = "recall(hidden, count)";
        require(count >= 1, call + " needs count >= 1, got " + count);
        require(!required("recall", hidden).isEmpty(), call + " needs at least 1 hidden like, got none");
        hidden.forEach((user, item) -> {
            int k = network.items.require(call, "item", item);
            require(
                    IntStream.of(network.likes.targets(network.users.require(call, "user", user)))
                            .noneMatch(liked -> liked == k),
                    call + " needs likes that the network lacks, got one that it has; recommend from split.rest()");
        });
        int found = 0;
        try (var progress = new Progress("Web3Recommend", hidden.size())) {
            for (var like : hidden.entrySet()) {
                String item = Names.clean(call, like.getValue());
                if (scores(like.getKey()).keySet().stream().limit(count).anyMatch(item::equals)) found++;
                progress.step();
            }
        }
        return found / (double) hidden.size();
    }

    private SplittableRandom random(int user) {
        return new SplittableRandom(new SplittableRandom(options.seed).nextLong() + user);
    }

    private double[] meritRank(int user, SplittableRandom random) {
        MeritRank visits = new MeritRank(network.users.size());
        for (int k = 0; k < options.walks; k++) visits.walk(network.trust, user, options.trustEnd, random); // (1)
        return visits.scores(network.users.size(), options.decay); // (2)
    }

    private static Map<String, Double> ranked(double[] scores, Names names) {
        Map<String, Double> ranked = new LinkedHashMap<>();
        IntStream.range(0, scores.length)
                .filter(k -> scores[k] > 0)
                .boxed()
                .sorted(Comparator.<Integer>comparingDouble(k -> -scores[k]).thenComparing(names::name))
                .forEach(k -> ranked.put(names.name(k), scores[k]));
        return Collections.unmodifiableMap(ranked);
    }

    @Override
    public String toString() {
        return (options.trust ? "Web3Recommend" : "SALSA") + " on " + network
                + (gossip == null ? "" : ", with windows of " + gossip.window + " likes");
    }
}
