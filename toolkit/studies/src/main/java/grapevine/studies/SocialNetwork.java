package grapevine.studies;

import static grapevine.base.Records.require;
import static grapevine.lab.setup.Arguments.required;

import grapevine.base.Quoted;
import grapevine.data.tables.loading.NamedColumns;
import grapevine.studies.internal.recommendation.Names;
import grapevine.studies.internal.recommendation.WeightedGraph;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Who trusts whom, and who likes what: the input of a {@link TrustRecommender}. Immutable.
 *
 * <pre>{@code
 *   SocialNetwork.builder().friends("Ann", "Bob").trust("Bob", "Cem").like("Ann", "Jazz").like("Cem", "Blues").build()
 *   SocialNetwork.builder().friends(Path.of("friends.csv"), "from", "to")
 *       .likes(Path.of("plays.csv"), "user", "song", "plays").build()
 * }</pre>
 *
 * <p>Names are texts in which letter case counts. A pair that is given twice counts once, and trust in oneself is left
 * out. Files have a header, and their format is inferred as for {@link grapevine.data.Csv}.
 */
public final class SocialNetwork {
    private static final int MAX_SYBILS = 1_000_000;
    private static final double MAX_WEIGHT = 1e15;

    final Names users, items;
    final WeightedGraph trust, likes;
    private final Map<Edge, Double> trustWeights, likeWeights;

    private record Edge(int from, int to) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Edge edge && from == edge.from && to == edge.to;
        }

        @Override
        public int hashCode() { // the default, 31 from + to, collides in dense graphs
            return from * 1_000_003 + to;
        }
    }

    /**
     * A network without some of its likes.
     *
     * @param hidden the item that was taken from each user
     */
    public record Split(SocialNetwork rest, Map<String, String> hidden) {
        @Override
        public String toString() {
            return hidden.size() + " hidden likes, and " + rest;
        }
    }

    private SocialNetwork(Builder from) {
        users = new Names(from.users.all());
        items = new Names(from.items.all());
        trustWeights = new LinkedHashMap<>(from.trust);
        likeWeights = new LinkedHashMap<>(from.likes);
        trust = graph(trustWeights, users.size());
        likes = graph(likeWeights, users.size());
    }

    private static WeightedGraph graph(Map<Edge, Double> weights, int nodes) {
        WeightedGraph.Builder edges = new WeightedGraph.Builder();
        weights.forEach((edge, weight) -> edges.add(edge.from, edge.to, weight));
        return edges.build(nodes);
    }

    /** That a user likes an item so much. */
    record Like(int user, int item, double weight) {}

    /** All likes, in the order in which they were first added. */
    List<Like> likesInOrder() {
        return likeWeights.entrySet().stream()
                .map(like -> new Like(like.getKey().from, like.getKey().to, like.getValue()))
                .toList();
    }

    /** Starts an empty network. */
    public static Builder builder() {
        return new Builder();
    }

    /** The network in which each user trusts the users and likes the items that are listed for her. */
    public static SocialNetwork of(
            Map<String, ? extends Collection<String>> trusted, Map<String, ? extends Collection<String>> likes) {
        Builder builder = new Builder();
        Names.sorted("of", trusted).forEach((user, others) -> others.forEach(other -> builder.trust(user, other)));
        Names.sorted("of", likes).forEach((user, liked) -> liked.forEach(item -> builder.like(user, item)));
        return builder.build();
    }

    /** Starts a network that holds this one, in order to add to it. */
    public Builder toBuilder() {
        Builder builder = new Builder();
        users.all().forEach(builder.users::add);
        items.all().forEach(builder.items::add);
        builder.trust.putAll(trustWeights);
        builder.likes.putAll(likeWeights);
        return builder;
    }

    /** The names of all users. */
    public List<String> users() {
        return users.all();
    }

    /** The users whom this one trusts directly. */
    public List<String> trusted(String user) {
        return names(users, trust.targets(users.require("trusted(user)", "user", user)));
    }

    /** The items that this user likes. */
    public List<String> likes(String user) {
        return names(items, likes.targets(users.require("likes(user)", "user", user)));
    }

    /** All items, those that most users like first: the baseline that a recommender has to beat. */
    public List<String> mostLiked() {
        int[] fans = new int[items.size()];
        for (Edge like : likeWeights.keySet()) fans[like.to]++;
        return IntStream.range(0, fans.length)
                .boxed()
                .sorted(Comparator.<Integer>comparingInt(item -> -fans[item]).thenComparing(items::name))
                .map(items::name)
                .toList();
    }

    private static List<String> names(Names names, int[] numbers) {
        return Arrays.stream(numbers).mapToObj(names::name).toList();
    }

    /** Hides one random like of each of these users who has at least two, for {@link TrustRecommender#recall}. */
    public Split holdOut(Collection<String> tested, long seed) {
        String call = "holdOut(users, seed)";
        TreeSet<Integer> numbers = new TreeSet<>();
        for (String user : required("holdOut", tested)) numbers.add(users.require(call, "user", user));
        SplittableRandom random = new SplittableRandom(seed);
        Builder rest = toBuilder();
        Map<String, String> hidden = new LinkedHashMap<>();
        for (int user : numbers) {
            int[] liked = likes.targets(user);
            if (liked.length < 2) continue;
            int item = liked[random.nextInt(liked.length)];
            rest.likes.remove(new Edge(user, item));
            hidden.put(users.name(user), items.name(item));
        }
        require(!hidden.isEmpty(), call + " needs a user with at least 2 likes, got none");
        return new Split(rest.build(), Collections.unmodifiableMap(hidden));
    }

    @Override
    public String toString() {
        return users.size() + " users with " + trustWeights.size() + " trust edges and " + likeWeights.size()
                + " likes of " + items.size() + " items";
    }

    /** Collects trust and likes. Weights are > 0, and count only relative to the same user's others. */
    public static final class Builder {
        private final Names users = new Names(List.of()), items = new Names(List.of());
        private final Map<Edge, Double> trust = new LinkedHashMap<>(), likes = new LinkedHashMap<>();

        private interface Row {
            void add(String call, String first, String second, double weight);
        }

        private Builder() {}

        /** Adds that a user trusts another, with weight 1. */
        public Builder trust(String user, String other) {
            return trust(user, other, 1);
        }

        /** Adds that a user trusts another so much. */
        public Builder trust(String user, String other, double weight) {
            addTrust("trust(user, other)", user, other, weight);
            return this;
        }

        /** Adds that two users trust each other, with weight 1. */
        public Builder friends(String user, String other) {
            addFriends("friends(user, other)", user, other, 1);
            return this;
        }

        /** Adds that a user likes an item, with weight 1. */
        public Builder like(String user, String item) {
            return like(user, item, 1);
        }

        /** Adds that a user likes an item so much, such as a rating or a number of plays. */
        public Builder like(String user, String item, double weight) {
            addLike("like(user, item)", user, item, weight);
            return this;
        }

        /** Reads trust from a CSV file, given the columns of the user, the trusted one and, if there is one, the weight. */
        public Builder trust(Path file, String... columns) {
            return read("trust", file, columns, this::addTrust);
        }

        /** Reads mutual trust from a CSV file, given the columns of the two users and, if there is one, the weight. */
        public Builder friends(Path file, String... columns) {
            return read("friends", file, columns, this::addFriends);
        }

        /** Reads likes from a CSV file, given the columns of the user, the item and, if there is one, the weight. */
        public Builder likes(Path file, String... columns) {
            return read("likes", file, columns, this::addLike);
        }

        /**
         * Adds up to 1,000,000 fake accounts that are friends of the attacker. He and all of them like these items. They
         * gain trust only if honest users trust the attacker: add that with {@link #trust(String, String)}.
         */
        public Builder sybils(String attacker, int count, String... liked) {
            String call = "sybils(attacker, count, items)", name = Names.clean(call, attacker);
            require(count >= 0 && count <= MAX_SYBILS, call + " needs a count from 0 to 1000000, got " + count);
            require(required("sybils", liked).length > 0, call + " needs at least 1 item, got none");
            for (String item : liked) addLike(call, name, item, 1);
            for (int added = 0, k = 1; added < count; k++) {
                String sybil = name + "'s sybil " + k;
                if (users.find(sybil) >= 0) continue;
                addFriends(call, name, sybil, 1);
                for (String item : liked) addLike(call, sybil, item, 1);
                added++;
            }
            return this;
        }

        /**
         * The network so far.
         *
         * @throws IllegalArgumentException if it has no likes, or if trust and likes have no user in common
         */
        public SocialNetwork build() {
            require(!likes.isEmpty(), "build() needs at least 1 like, got none; call like(user, item)");
            boolean[] connected = new boolean[users.size()];
            for (Edge edge : trust.keySet()) connected[edge.from] = connected[edge.to] = true;
            if (!trust.isEmpty() && likes.keySet().stream().noneMatch(like -> connected[like.from]))
                throw new IllegalArgumentException("build() needs the same users in trust and likes, got names such as "
                        + firstUser(trust) + " and " + firstUser(likes) + "; check the columns and their order");
            return new SocialNetwork(this);
        }

        private String firstUser(Map<Edge, Double> edges) {
            return Quoted.of(users.name(edges.keySet().iterator().next().from));
        }

        private Builder read(String method, Path file, String[] columns, Row row) {
            List<String> names = Names.columns(method + "(file, columns)", 2, 3, columns);
            NamedColumns table = NamedColumns.of(required(method, file), names);
            List<String> first = table.identifiers(names.get(0)), second = table.identifiers(names.get(1));
            double[] weights = names.size() == 3 ? table.positive(names.get(2), "") : null;
            String call = String.valueOf(file.getFileName());
            for (int r = 0; r < first.size(); r++)
                row.add(call, first.get(r), second.get(r), weights == null ? 1 : weights[r]);
            return this;
        }

        private void addFriends(String call, String user, String other, double weight) {
            addTrust(call, user, other, weight);
            addTrust(call, other, user, weight);
        }

        private void addTrust(String call, String user, String other, double weight) {
            Edge edge = add(call, trust, user, users, other, weight);
            if (edge.from == edge.to) trust.remove(edge);
        }

        private void addLike(String call, String user, String item, double weight) {
            add(call, likes, user, items, item, weight);
        }

        private Edge add(
                String call, Map<Edge, Double> edges, String user, Names targets, String target, double weight) {
            String from = Names.clean(call, user), to = Names.clean(call, target);
            if (!(weight > 0 && weight <= MAX_WEIGHT))
                throw new IllegalArgumentException(call + " needs 0 < weight <= 1e15, got " + weight);
            Edge edge = new Edge(users.add(from), targets.add(to));
            Double before = edges.putIfAbsent(edge, weight);
            if (before != null && before != weight)
                throw new IllegalArgumentException(call + " needs one weight for " + Quoted.of(from) + " and "
                        + Quoted.of(to) + ", got " + before + " and " + weight + "; give their sum, or one of them");
            return edge;
        }

        @Override
        public String toString() {
            return "a builder with " + trust.size() + " trust edges and " + likes.size() + " likes; call build()";
        }
    }
}
