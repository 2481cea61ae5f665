package grapevine.simulation.plain;

import grapevine.graph.Topology;
import grapevine.simulation.plain.Script.Call;
import grapevine.simulation.plain.Script.Trait;
import grapevine.simulation.plain.Script.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Draws an algorithm and options that the manual allows together. */
final class ScenarioGenerator {
    private final long seed;
    private final SplittableRandom random;
    private final boolean served, asynchronous;

    ScenarioGenerator(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        served = seed % 5 == 3;
        asynchronous = seed % 5 == 4;
    }

    /** The calls declare their references wherever an option needs them. */
    Scenario scenario() {
        int n = random.nextInt(3, 7);
        Topology graph = graph(n);
        int bits = (int) maybe(random.nextInt(2, 9));
        double topK = bits > 0 ? 0 : maybe(0.375);
        int attackers = (int) maybe(random.nextInt(1, 3));
        boolean onUpdates = attackers > 0 && (served || random.nextBoolean());
        int staleness = served || asynchronous ? 0 : (int) maybe(random.nextInt(1, 4)),
                answerBits = served && seed % 4 == 0 ? 5 : 0;
        double reorder = served ? 0 : maybe(0.3), answerTopK = served && seed % 2 == 1 ? 0.375 : 0;
        boolean declared =
                attackers + bits + topK + staleness + reorder + answerBits + answerTopK > 0 || random.nextBoolean();
        List<Call> calls = served ? serverCalls() : graphCalls(graph.symmetric());
        if (attackers > 0 && !onUpdates) calls.add(0, new Call("model", Way.MIX, List.of(Trait.RELATIVE)));
        return new Scenario(
                seed,
                new Script(
                        calls,
                        random.nextInt(1, 4),
                        random.nextBoolean(),
                        random.nextBoolean(),
                        declared,
                        seed % 3 == 0),
                random.nextBoolean(),
                graph.neighbors(),
                served ? random.nextInt(1, n + 1) : 0,
                asynchronous,
                1 + (int) maybe(random.nextInt(1, 3)),
                maybe(0.25),
                staleness,
                reorder,
                maybe(0.25),
                bits,
                topK,
                attackers,
                onUpdates,
                maybe(0.1),
                maybe(0.2),
                maybe(200),
                answerBits,
                answerTopK);
    }

    private Topology graph(int n) {
        return switch (random.nextInt(served || asynchronous ? 4 : 6)) {
            case 0 -> Topology.ring(n);
            case 1 -> Topology.star(n);
            case 2 -> Topology.complete(n);
            case 3 -> Topology.tree(n, 2);
            case 4 -> Topology.directedRing(n);
            default -> Topology.directedExponential(n);
        };
    }

    private List<Call> graphCalls(boolean twoWay) {
        List<Call> calls = new ArrayList<>();
        for (int left = random.nextInt(1, 5); left > 0; left--) {
            Way way = List.of(Way.values()).get(random.nextInt(6));
            if (way == Way.PULL && !twoWay) way = Way.CHOSEN;
            List<Trait> traits =
                    switch (way) {
                        case MIX -> some(Trait.SHARES, Trait.OCCASIONAL, Trait.TRIGGERED, Trait.RELATIVE);
                        case RECEIVED -> some(Trait.OCCASIONAL, Trait.TRIGGERED, Trait.RELATIVE);
                        case RELAY -> some(Trait.SILENT, Trait.UNEQUAL, Trait.TAGGED, Trait.TRIGGERED, Trait.RELATIVE);
                        default -> some(Trait.values());
                    };
            calls.add(new Call("message " + calls.size(), way, traits));
        }
        return calls;
    }

    private List<Call> serverCalls() {
        List<Call> calls = new ArrayList<>();
        for (int left = random.nextInt(1, 3); left > 0; left--) {
            calls.add(new Call("message " + left, Way.TO_SERVER, some(Trait.values())));
            if (random.nextInt(4) > 0)
                calls.add(
                        random.nextInt(calls.size() + 1),
                        new Call("message " + left, Way.FROM_SERVER, some(Trait.values())));
        }
        return calls;
    }

    private List<Trait> some(Trait... traits) {
        List<Trait> some = new ArrayList<>();
        for (Trait trait : traits) if (random.nextInt(5) < 2) some.add(trait);
        if (some.contains(Trait.UNEQUAL)) some.remove(Trait.RELATIVE); // a reference has the size of its message
        return some;
    }

    private double maybe(double value) {
        return random.nextInt(5) < 2 ? value : 0;
    }
}
