package grapevine.simulation.plain;

import grapevine.attacks.SignFlip;
import grapevine.channel.Availability;
import grapevine.core.RandomStreams;
import grapevine.graph.Participants;
import grapevine.graph.Topology;
import grapevine.simulation.Attackers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The random decisions of one phase of a round, which are all that the plain simulator takes from the product.
 *
 * @param dropped links, each a sender and a receiver
 */
record Decisions(
        List<Integer> present,
        List<Integer> dropouts,
        List<Integer> attackers,
        Set<List<Integer>> dropped,
        Set<List<Integer>> overtaken) {

    /** A client's clock rings, and it picks a neighbour. */
    record Ring(double time, int client, int neighbor, boolean bothPresent) {}

    static Decisions ofRound(Scenario s, int t, int phase) {
        RandomStreams streams = new RandomStreams(s.seed());
        int[] drawn = s.served()
                ? new Participants()
                        .at(t, Topology.federated(s.clients(), s.participants()), streams.of("graph", t, 0))
                        .participating()
                : IntStream.range(0, s.clients()).toArray();
        Decisions made =
                among(s, IntStream.of(drawn).filter(i -> there(s, i, t)).boxed().toList());
        if (s.served()) IntStream.of(drawn).filter(i -> !there(s, i, t)).forEach(made.dropouts::add);
        long[] path = phase == 0 ? new long[] {t, 0} : new long[] {t, 0, phase};
        RandomGenerator drops = streams.of("loss", path);
        for (int to : made.present)
            if (s.served()) {
                if (drops.nextDouble() < s.drop()) made.dropped.add(List.of(to, Network.SERVER));
            } else
                for (int from : made.present)
                    if (s.linked(from, to))
                        made.draw(s, List.of(from, to), drops, streams.of("reordering", with(path, to, from)));
        return made;
    }

    private static long[] with(long[] path, long... more) {
        return LongStream.concat(LongStream.of(path), LongStream.of(more)).toArray();
    }

    static Decisions ofExchange(Scenario s, int number, List<Integer> pair, int phase) {
        RandomStreams streams = new RandomStreams(s.seed());
        Decisions made = among(s, pair);
        long[] path = phase == 0 ? new long[] {number} : new long[] {number, phase};
        RandomGenerator drops = streams.of("loss", path);
        for (int to = 0; to < 2; to++)
            made.draw(
                    s,
                    List.of(pair.get(1 - to), pair.get(to)),
                    drops,
                    streams.of("reordering", with(path, to, 1 - to)));
        return made;
    }

    static List<Ring> rings(Scenario s, double until) {
        List<Ring> rings = new ArrayList<>();
        for (int i = 0; i < s.clients(); i++) {
            double time = 0;
            for (int k = 0; time < until; k++) {
                RandomGenerator random = new RandomStreams(s.seed()).of("clock", i, k);
                time += random.nextExponential();
                int j = s.senders().get(i).get(random.nextInt(s.senders().get(i).size()));
                rings.add(new Ring(time, i, j, there(s, i, time) && there(s, j, time)));
            }
        }
        rings.sort(Comparator.comparingDouble(Ring::time));
        return rings;
    }

    private void draw(Scenario s, List<Integer> link, RandomGenerator drops, RandomGenerator order) {
        if (drops.nextDouble() < s.drop()) dropped.add(link);
        if (order.nextDouble() < s.reorder()) overtaken.add(link);
    }

    private static boolean there(Scenario s, int client, double time) {
        return new Availability().churn(s.churn()).there(new RandomStreams(s.seed()), client, time);
    }

    private static Decisions among(Scenario s, List<Integer> present) {
        List<Integer> attackers = s.attackers() == 0
                ? List.of()
                : new Attackers(s.attackers(), new SignFlip())
                        .among(s.clients(), new RandomStreams(s.seed())).stream()
                                .boxed()
                                .toList();
        return new Decisions(present, new ArrayList<>(), attackers, new HashSet<>(), new HashSet<>());
    }
}
