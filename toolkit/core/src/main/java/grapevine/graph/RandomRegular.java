package grapevine.graph;

import static java.util.stream.Collectors.toCollection;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * A new random graph in every round, in which all clients have the same number of neighbours. With gossip SGD, this is
 * the method EL-Oracle of Epidemic Learning.
 *
 * <p>Degree 1 is a random matching. {@link Topology#randomRegular} is one such graph for the whole run. Each graph is
 * made from a circulant one by random swaps of the ends of two links, ten times as many as there are links, so all
 * regular graphs are nearly equally likely.
 *
 * <pre>{@code Experiment.complete(32).graphs(new RandomRegular(4)).gossipSgd(0.1)}</pre>
 *
 * <p>De Vos et al., <a href="https://arxiv.org/abs/2310.01972">Epidemic Learning</a>, NeurIPS 2023.
 *
 * @param degree the number of neighbours, >= 1; it or the number of clients must be even
 */
public record RandomRegular(int degree) implements GraphSchedule {
    private static final int SWAPS = 10; // per link
    private static final int MOST = 4_000_000; // clients times degree

    public RandomRegular {
        if (degree < 1) throw new IllegalArgumentException("RandomRegular(degree) needs degree >= 1, got " + degree);
    }

    /** Rejects a graph in which some clients cannot become neighbours. */
    @Override
    public void check(Topology whole) {
        if (whole.fewest() < whole.clients())
            throw new IllegalArgumentException("RandomRegular(degree) needs clients that can all reach each other, got "
                    + whole + "; use complete(" + whole.clients() + ")");
        requirePossible("RandomRegular(degree)", whole.clients(), degree);
    }

    @Override
    public Topology at(int t, Topology whole, RandomGenerator random) {
        return new Topology(
                "randomRegular(" + degree + ") of " + whole.name(), neighbors(whole.clients(), degree, random));
    }

    static void requirePossible(String call, int n, int degree) {
        String got = ", got degree " + degree + " for " + n + " clients";
        if (degree < 1 || degree >= n) throw new IllegalArgumentException(call + " needs 1 <= degree < clients" + got);
        if (n % 2 == 1 && degree % 2 == 1)
            throw new IllegalArgumentException(call + " needs an even degree or an even number of clients" + got);
        if ((long) n * degree > MOST)
            throw new IllegalArgumentException(call + " needs clients times degree <= " + MOST + got);
    }

    /** The neighbours of each client in a random regular graph. */
    static List<List<Integer>> neighbors(int n, int degree, RandomGenerator random) {
        List<Link> links = circulant(n, degree, random);
        Set<Link> present = new HashSet<>(links);
        for (int swap = 0; swap < SWAPS * links.size(); swap++) {
            int one = random.nextInt(links.size()), other = random.nextInt(links.size());
            Link a = links.get(one), b = links.get(other);
            boolean turned = random.nextBoolean();
            Link c = Link.of(a.low, turned ? b.high : b.low), d = Link.of(a.high, turned ? b.low : b.high);
            if (c.low == c.high || d.low == d.high || present.contains(c) || present.contains(d)) continue;
            present.remove(links.set(one, c));
            present.remove(links.set(other, d));
            Collections.addAll(present, c, d);
        }
        List<List<Integer>> neighbors = new ArrayList<>();
        for (int i = 0; i < n; i++) neighbors.add(new ArrayList<>());
        for (Link link : links) {
            neighbors.get(link.low).add(link.high);
            neighbors.get(link.high).add(link.low);
        }
        return neighbors;
    }

    /** Links to the nearest clients in a random circle and, for an odd degree, to the opposite one. */
    private static List<Link> circulant(int n, int degree, RandomGenerator random) {
        List<Integer> circle = IntStream.range(0, n).boxed().collect(toCollection(ArrayList::new));
        Collections.shuffle(circle, new Random(random.nextLong()));
        List<Link> links = new ArrayList<>();
        for (int i = 0; i < n; i++) {
            for (int hop = 1; hop <= degree / 2; hop++) links.add(Link.of(circle.get(i), circle.get((i + hop) % n)));
            if (degree % 2 == 1 && i < n / 2) links.add(Link.of(circle.get(i), circle.get(i + n / 2)));
        }
        return links;
    }

    private record Link(int low, int high) {
        static Link of(int i, int j) {
            return new Link(Math.min(i, j), Math.max(i, j));
        }
    }
}
