package grapevine.graph;

import grapevine.base.Shares;
import grapevine.graph.SamplingProtocol.Network;
import grapevine.graph.SamplingProtocol.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs {@link ModestProtocol}, whose equations the comments name. A round begins when the first aggregator of the one
 * before has averaged, and times count from there.
 */
final class ModestRounds implements Supplier<Outcome> {
    private static final int ENTRY = 2 * Integer.BYTES; // a client and a round: a ping, its answer, an entry of a view

    private final ModestProtocol protocol;
    private final Network network;
    private final int clients, trainers;
    private final MembershipViews views;
    private Map<Integer, Double> aggregated = Map.of(); // when each aggregator of the last round finished
    private Set<Integer> agreeing = Set.of(); // those of them that averaged the same models as the first
    private int t;

    /** A trained model that reached an aggregator. */
    private record Arrival(int trainer, double time) {}

    /** The end of a ping to the candidate of this rank: its answer, or the timeout. */
    private record Ping(int rank, double time, boolean answered) {}

    /** The clients that answered, and when the search ended. */
    private record Sample(List<Integer> clients, double time) {}

    ModestRounds(ModestProtocol protocol, Network network) {
        this.protocol = protocol;
        this.network = network;
        clients = network.topology().clients();
        trainers = network.topology().participants();
        views = new MembershipViews(clients, protocol.inactivityRounds(), network::initialMember);
    }

    @Override
    public Outcome get() {
        if (t > 0 && aggregated.isEmpty()) return stopped();
        announce();
        Outcome outcome = aggregate(train(distribute()));
        t++;
        return outcome;
    }

    private Outcome stopped() {
        return new Outcome(List.of(), protocol.aggregationTimeout(), 0, 0);
    }

    /** Clients that return, or that others may have forgotten, tell some random ones that they are there. */
    private void announce() {
        for (int i = 0; i < clients && t > 0; i++) {
            if (!network.there(i, t) || (network.there(i, t - 1) && views.active(i, i, t))) continue;
            views.heard(i, i, t);
            int sender = i;
            network.random("announce", i, t)
                    .ints(0, clients)
                    .filter(j -> j != sender)
                    .distinct()
                    .limit(Math.min(trainers, clients - 1))
                    .forEach(j -> {
                        double delay = network.send(sender, j, ENTRY, false);
                        if (Double.isFinite(delay) && network.there(j, t)) views.heard(j, sender, t);
                    });
        }
    }

    /** When each trainer gets its first model; those of round 0 have it already. */
    private Map<Integer, Double> distribute() {
        Map<Integer, Double> starts = new LinkedHashMap<>();
        List<Integer> order = order(t);
        if (t == 0)
            order.stream()
                    .filter(network::initialMember)
                    .limit(trainers)
                    .filter(i -> network.there(i, 0))
                    .forEach(i -> starts.put(i, 0.0));
        aggregated.forEach((aggregator, time) -> {
            Map<Integer, Double> arrivals = send(aggregator, sample(aggregator, order, t, trainers, time), t); // (5)
            if (agreeing.contains(aggregator)) arrivals.forEach((trainer, at) -> starts.merge(trainer, at, Math::min));
        });
        return starts;
    }

    /** The models that reach each aggregator. */
    private Map<Integer, List<Arrival>> train(Map<Integer, Double> starts) {
        Map<Integer, List<Arrival>> inboxes = new LinkedHashMap<>();
        List<Integer> order = order(t + 1);
        starts.forEach((trainer, start) -> {
            double trained = start + network.training(trainer);
            send(trainer, sample(trainer, order, t + 1, protocol.aggregators(), trained), t + 1) // (4)
                    .forEach((aggregator, time) -> inboxes.computeIfAbsent(aggregator, none -> new ArrayList<>())
                            .add(new Arrival(trainer, time)));
        });
        return inboxes;
    }

    private Outcome aggregate(Map<Integer, List<Arrival>> inboxes) {
        int needed = Math.max(1, Shares.ceil(protocol.successFraction(), trainers));
        Map<Integer, Double> finished = new LinkedHashMap<>();
        inboxes.forEach((aggregator, inbox) -> {
            inbox.sort(Comparator.comparingDouble(Arrival::time));
            double deadline = inbox.get(0).time() + protocol.aggregationTimeout();
            finished.put(
                    aggregator,
                    inbox.size() < needed
                            ? deadline
                            : Math.min(deadline, inbox.get(needed - 1).time())); // (5)
        });
        aggregated = finished;
        if (finished.isEmpty()) return stopped();
        int first = Collections.min(finished.keySet(), Comparator.comparingDouble(finished::get));
        double end = finished.get(first);
        IntFunction<List<Integer>> averaged = aggregator -> inboxes.get(aggregator).stream()
                .limit(needed)
                .filter(arrival -> arrival.time() <= finished.get(aggregator))
                .map(Arrival::trainer)
                .sorted()
                .toList();
        List<Integer> models = averaged.apply(first);
        agreeing = finished.keySet().stream()
                .filter(aggregator -> averaged.apply(aggregator).equals(models))
                .collect(Collectors.toSet());
        finished.replaceAll((aggregator, time) -> time - end);
        return new Outcome(models, end, t == 0 ? 1 : 2, views.size(first, t));
    }

    /** All clients in the hash order of a round. */
    private List<Integer> order(int round) {
        long[] hashes = IntStream.range(0, clients)
                .mapToLong(j -> network.random("hash", j, round).nextLong())
                .toArray();
        return IntStream.range(0, clients)
                .boxed()
                .sorted(Comparator.comparingLong(j -> hashes[j]))
                .toList();
    }

    /** (3): pings this many candidates for a role in a round at once, and the next one after each timeout. */
    private Sample sample(int client, List<Integer> order, int round, int count, double start) {
        List<Integer> candidates = order.stream()
                .filter(j -> j == client || views.active(client, j, t))
                .toList(); // (2)
        PriorityQueue<Ping> open =
                new PriorityQueue<>(Comparator.comparingDouble(Ping::time).thenComparingInt(Ping::rank));
        List<Integer> found = new ArrayList<>();
        double now = start;
        int next = 0;
        while (true) {
            for (; next < candidates.size() && found.size() + open.size() < count; next++) {
                double wait = roundTrip(client, candidates.get(next), round);
                open.add(new Ping(next, now + Math.min(wait, protocol.pingTimeout()), wait <= protocol.pingTimeout()));
            }
            Ping ended = open.poll();
            if (ended == null) return new Sample(found, now);
            now = ended.time();
            if (ended.answered()) found.add(candidates.get(ended.rank()));
        }
    }

    /** The time until a ping is answered; infinity if never. Whoever was there in the round before answers. */
    private double roundTrip(int client, int candidate, int round) {
        if (candidate == client) return 0;
        double there = network.send(client, candidate, ENTRY, false);
        if (!Double.isFinite(there) || !network.there(candidate, round - 1)) return Double.POSITIVE_INFINITY;
        views.heard(candidate, client, t);
        double both = there + network.send(candidate, client, ENTRY, false);
        if (both <= protocol.pingTimeout()) views.heard(client, candidate, t);
        return both;
    }

    /** Sends a model and a view to a sample; returns when they reach those that are still there in their round. */
    private Map<Integer, Double> send(int client, Sample sample, int round) {
        Map<Integer, Double> arrivals = new LinkedHashMap<>();
        int[] view = views.copy(client, t);
        for (int receiver : sample.clients()) {
            double delay = receiver == client ? 0 : network.send(client, receiver, ENTRY * clients, true);
            if (!Double.isFinite(delay) || !network.there(receiver, round)) continue;
            views.merge(receiver, view, t); // (1)
            arrivals.put(receiver, sample.time() + delay);
        }
        return arrivals;
    }
}
