package grapevine.channel;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.stored.Added;
import grapevine.channel.files.Intervals;
import grapevine.core.RandomStreams;
import grapevine.graph.MixingMatrix;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * When clients are available, and when the network is partitioned: {@code new Availability().churn(0.1).crash(50, 3)}.
 * An absent client neither computes nor sends: its state stays as it is until it returns, and models sent to it are
 * dropped, while shares wait for it.
 *
 * <p>The weight of a missing link goes to the receiver's own model if clients average, and stays with the sender if
 * they send shares. So symmetric weights stay symmetric, and push-sum loses nothing.
 *
 * @param churn in [0, 1): the probability that a client leaves in a round
 * @param away >= 1: how many rounds it then stays away, including the one in which it leaves
 * @param crash clients that never come back
 * @param split network partitions
 * @param trace when each client is online; null: always
 */
public record Availability(
        double churn, int away, List<Crash> crash, List<Split> split, @Added AvailabilityTrace trace) {

    /**
     * These clients are gone from this round on.
     *
     * @param round from 0; in pairwise exchanges, a virtual time
     */
    public record Crash(int round, List<Integer> clients) {

        public Crash {
            require(round >= 0, "crash(round, clients) needs round >= 0, got " + round);
            clients = some("crash(round, clients)", clients);
        }
    }

    /**
     * In the rounds {@code from}, ..., {@code to - 1} no messages pass between these clients and the others.
     *
     * @param from from 0; in pairwise exchanges, {@code from} and {@code to} are virtual times
     */
    public record Split(int from, int to, List<Integer> clients) {

        public Split {
            require(
                    from >= 0 && to > from,
                    "split(from, to, clients) needs 0 <= from < to, got " + from + " and " + to);
            clients = some("split(from, to, clients)", clients);
        }
    }

    private static List<Integer> some(String call, List<Integer> clients) {
        require(clients != null && clients.stream().noneMatch(Objects::isNull), call + " needs clients, got null");
        require(!clients.isEmpty(), call + " needs at least one client, got none");
        for (int client : clients) require(client >= 0, call + " needs clients >= 0, got " + client);
        return List.copyOf(clients);
    }

    /** All clients are always available. */
    public Availability() {
        this(0, 1, List.of(), List.of(), null);
    }

    public Availability {
        require(churn >= 0 && churn < 1, "churn(q) needs 0 <= q < 1, got " + churn);
        require(away >= 1, "away(rounds) needs rounds >= 1, got " + away);
        require(
                Stream.of(crash, split)
                        .allMatch(list -> list != null && list.stream().noneMatch(Objects::isNull)),
                "Availability(churn, away, crash, split) needs lists of crashes and splits, got null");
        crash = List.copyOf(crash);
        split = List.copyOf(split);
    }

    /** In each round, each client leaves with probability q. A server does not foresee that, and draws no replacement. */
    public Availability churn(double q) {
        return Change.of(this, Availability::churn).to(q);
    }

    /** Clients that leave are away for this many rounds. */
    public Availability away(int rounds) {
        return Change.of(this, Availability::away).to(rounds);
    }

    /**
     * These clients are gone from this round on, counted from 0.
     *
     * <p>With {@code crash(10, 3)}, client 3 does ten rounds, so it counts in the scores after {@code run(10)}, but not
     * after {@code run(11)}. From then on, {@code table()} has the column {@code clients_left_out}, a measurement's
     * {@code counted(metric)} leaves the client out, and {@code maxEpsilon} still covers it. If all honest clients have
     * crashed, the last ones count. A sample of tested clients is drawn among the survivors. Charts of published runs
     * do not mention crashes, since their file has only the means.
     */
    public Availability crash(int round, int... clients) {
        return Change.of(this, Availability::crash).to(more(crash, new Crash(round, list(clients))));
    }

    /** In the rounds {@code from}, ..., {@code to - 1}, no messages pass between these clients and the others. */
    public Availability split(int from, int to, int... clients) {
        return Change.of(this, Availability::split).to(more(split, new Split(from, to, list(clients))));
    }

    /** Clients are online only when this trace says so; {@code null}: always. Churn and crashes apply as well. */
    public Availability trace(AvailabilityTrace online) {
        return Change.of(this, Availability::trace).to(online);
    }

    private static List<Integer> list(int... clients) {
        return clients == null ? null : Arrays.stream(clients).boxed().toList();
    }

    private static <T> List<T> more(List<T> before, T last) {
        List<T> more = new ArrayList<>(before);
        more.add(last);
        return more;
    }

    /** Rejects crashes and splits of clients that the graph does not have. */
    public void check(int clients) {
        Stream.concat(crash.stream().map(Crash::clients), split.stream().map(Split::clients))
                .flatMap(List::stream)
                .filter(client -> client >= clients)
                .findFirst()
                .ifPresent(client -> {
                    throw new IllegalArgumentException("crash(round, clients) and split(from, to, clients) need clients"
                            + " from 0 to " + (clients - 1) + ", got " + client);
                });
    }

    /** Whether all clients and links are always available. */
    public boolean full() {
        return churn == 0 && crash.isEmpty() && split.isEmpty() && trace == null;
    }

    /** Whether a client is available in a round. */
    public boolean there(RandomStreams streams, int client, int round) {
        return there(streams, client, (double) round);
    }

    /** The same at a virtual time of an asynchronous run. Only a trace changes between whole units. */
    public boolean there(RandomStreams streams, int client, double time) {
        if (trace != null && !new Intervals(trace.changes().get(client)).contains(time)) return false;
        int round = (int) time;
        for (Crash gone : crash) if (round >= gone.round() && gone.clients().contains(client)) return false;
        if (churn == 0) return true;
        return IntStream.rangeClosed(Math.max(0, round - away + 1), round)
                .noneMatch(r -> streams.of("churn", client, r).nextDouble() < churn);
    }

    /** Whether messages can pass between two available clients in a round. */
    public boolean joined(int one, int other, int round) {
        return split.stream()
                .noneMatch(apart -> round >= apart.from()
                        && round < apart.to()
                        && apart.clients().contains(one) != apart.clients().contains(other));
    }

    /** The weights without the links that are missing in a round. */
    public MixingMatrix at(MixingMatrix W, RandomStreams streams, int round) {
        if (full()) return W;
        boolean[] there = new boolean[W.topology().clients()];
        for (int i = 0; i < there.length; i++) there[i] = there(streams, i, round);
        return W.keeping((i, j) -> there[i] && there[j] && joined(i, j, round));
    }
}
