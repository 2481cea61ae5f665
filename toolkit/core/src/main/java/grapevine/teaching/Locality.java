package grapevine.teaching;

import static grapevine.teaching.Trial.N;

import grapevine.core.text.NumberText;
import grapevine.graph.Topology;
import grapevine.schedules.ConstantRate;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Tests {@link Law#ONE_LINK}: changes some clients, and looks at those that no message can have told. */
final class Locality {
    private static final int ROUNDS = 12;
    private static final String ADVICE = " Clients may use what round.mix brings them, and no other rows of X.";

    private final Trial trial;

    Locality(Trial trial) {
        this.trial = trial;
    }

    /** How the algorithm breaks the law, or null. */
    String broken() {
        if (trial.network() == Trial.Network.SERVER) return hearsTheAbsent();
        String tooFast = outrunsItsExchanges();
        if (tooFast != null || trial.network() == Trial.Network.COMPLETE) return tooFast;
        // Enough exchanges carry news to everybody, but not to another group. One of the bits tells any two apart.
        return IntStream.of(1, 2, 4)
                .mapToObj(this::crossesBetweenGroups)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private String outrunsItsExchanges() {
        Topology graph = trial.network().of(N).topology();
        long exchanges;
        try (Simulation<?> simulation = Simulation.of(trial.plan(task(i -> false)))) {
            simulation.run(1, t -> {});
            exchanges = (simulation.latest().messages() + graph.links() - 1) / graph.links();
        }
        List<Integer> distances = graph.distances(N / 2);
        int told = told(trial::plan, 1, i -> i == N / 2, i -> distances.get(i) > exchanges);
        return told < 0
                ? null
                : trial.scene() + ". After one round with " + NumberText.count(exchanges, "exchange")
                        + ", the model of client "
                        + told + " depends on client " + N / 2 + ", which is "
                        + NumberText.count(distances.get(told), "link")
                        + " away." + ADVICE;
    }

    private String crossesBetweenGroups(int bit) {
        Topology half = trial.network().of(N / 2).topology();
        List<List<Integer>> neighbors = new ArrayList<>();
        for (int i = 0; i < N; i++) {
            List<Integer> group = group(bit, i & bit);
            neighbors.add(
                    half.neighbors(group.indexOf(i)).stream().map(group::get).toList());
        }
        Topology split = new Topology("two groups", neighbors);
        for (int side : new int[] {bit, 0}) {
            IntPredicate changed = i -> (i & bit) == side;
            int told = told(task -> Trial.on(split, trial.plan(task)), ROUNDS, changed, changed.negate());
            if (told >= 0)
                return "Eight clients form two groups without a link between them. After " + ROUNDS
                        + " rounds, the model of client " + told + " depends on the other group, " + group(bit, side)
                        + "." + ADVICE;
        }
        return null;
    }

    private static List<Integer> group(int bit, int side) {
        return IntStream.range(0, N).filter(i -> (i & bit) == side).boxed().toList();
    }

    private String hearsTheAbsent() {
        Function<Bowls, Plan> half = task -> trial.plan(Trial.served(N, N / 2), task, new ConstantRate());
        int told = told(half, ROUNDS, i -> i >= N / 2, i -> i < N / 2);
        return told < 0
                ? null
                : "Only four of eight clients send to a server. After " + ROUNDS + " rounds, the model of client "
                        + told + " depends on the data of the others." + ADVICE;
    }

    /** The first of the watched clients whose model depends on the changed ones, or -1. */
    private int told(Function<Bowls, Plan> plan, int rounds, IntPredicate changed, IntPredicate watched) {
        double[][] plain = Trial.run(plan.apply(task(i -> false)), rounds);
        double[][] other = Trial.run(plan.apply(task(changed)), rounds);
        return IntStream.range(0, N)
                .filter(i -> watched.test(i) && !Arrays.equals(plain[i], other[i]))
                .findFirst()
                .orElse(-1);
    }

    /** The changed clients have other data and, without a server, another start. */
    private Bowls task(IntPredicate changed) {
        double[][] start = trial.start(8), center = Trial.random(9);
        double[][] otherStart = trial.network() == Trial.Network.SERVER ? start : Trial.random(10);
        double[][] otherCenter = Trial.random(11);
        IntStream.range(0, N).filter(changed).forEach(i -> {
            start[i] = otherStart[i];
            center[i] = otherCenter[i];
        });
        return new Bowls(start, center, 1);
    }
}
