package grapevine.graph;

import java.util.Comparator;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * MoDeST, idealised: federated learning in which one of the clients acts as the server of each round. All clients
 * compute the same random order of clients; the first that answer take part, and one of them averages.
 *
 * <pre>
 *   order_t = clients sorted by hash(i, t);  participants = the first s who are there     (1)
 * </pre>
 *
 * <p>For {@code Experiment.federated(30, 6)}, where 6 is s. Crashed clients are skipped, so the number of participants
 * stays the same; a server that draws them without asking would wait for some in vain. This is the ideal case: all
 * clients know at once who has crashed, the aggregator never fails, and bytes and time are those of a server. {@link
 * ModestProtocol} has the paper's views, pings, timeouts and aggregators.
 *
 * <p>de Vos, Dhasade, Kermarrec, Lavoie, Pouwelse, <a href="https://arxiv.org/abs/2302.13837">MoDeST: Bridging the Gap
 * between Federated and Decentralized Learning with Decentralized Sampling</a>, 2023.
 */
public record Modest() implements GraphSchedule {

    @Override
    public boolean served() {
        return true;
    }

    @Override
    public Topology at(int t, Topology whole, RandomGenerator random) {
        return at(t, whole, i -> true, random);
    }

    @Override
    public Topology at(int t, Topology whole, IntPredicate there, RandomGenerator random) {
        return Topology.served(
                whole.clients(),
                IntStream.range(0, whole.clients())
                        .boxed()
                        .sorted(Comparator.comparingLong(i -> hash(i, t)))
                        .filter(there::test)
                        .limit(whole.participants())
                        .mapToInt(i -> i)
                        .sorted()
                        .toArray()); // (1)
    }

    private static long hash(int client, int round) {
        return new SplittableRandom(client * 1_000_003L + round).nextLong();
    }
}
