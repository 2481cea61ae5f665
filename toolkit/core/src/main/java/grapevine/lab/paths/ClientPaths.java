package grapevine.lab.paths;

import grapevine.lab.running.Replay;
import grapevine.lab.setup.Lineage;
import grapevine.simulation.Simulation;
import grapevine.simulation.network.RoundLog;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the honest clients of a run were in its rounds.
 *
 * @param clients those that are drawn
 * @param rounds the start, and all or some of the rounds
 */
record ClientPaths(List<Integer> clients, List<Moves> rounds) {

    private static final int MOST_DRAWN = 200, SWARM = 20; // clients
    private static final int POINTS = 3000, FEWEST_ROUNDS = 30, MOST_STEPS = 25;

    /** The local steps of each client in a round, and its model after the round. */
    record Moves(int round, List<List<double[]>> steps, List<double[]> models) {

        boolean hasSteps() {
            return steps.stream().anyMatch(own -> !own.isEmpty());
        }
    }

    /** Repeats a run, with its forks, and notes the paths of the first of these clients. */
    static ClientPaths of(String call, Replay run, int[] honest) {
        List<Integer> clients = IntStream.of(honest).limit(MOST_DRAWN).boxed().toList();
        Set<Integer> kept = earlyOnesFirst(run.rounds(), Math.max(FEWEST_ROUNDS, POINTS / clients.size()));
        ClientPaths paths = new ClientPaths(clients, new ArrayList<>());
        int done = 0;
        for (int end : IntStream.concat(
                        run.lineage().forks().stream().mapToInt(Lineage.Fork::round), IntStream.of(run.rounds()))
                .distinct()
                .toArray())
            done = run.from(call, done, end, (copy, step) -> {
                if (paths.rounds.isEmpty()) paths.add(copy);
                while (copy.round() < end) {
                    step.run();
                    if (kept.contains(copy.round())) paths.add(copy);
                }
                return end;
            });
        return paths;
    }

    /** All numbers from 0 to the last, or so many of them, which lie closer together at the start, where most happens. */
    static Set<Integer> earlyOnesFirst(int last, int most) {
        return IntStream.rangeClosed(0, Math.min(last, most))
                .mapToObj(k -> k + (int) Math.round(Math.max(0, last - most) * Math.pow(k / (double) most, 3)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void add(Simulation<?> copy) {
        double[][] models = copy.models();
        RoundLog log = copy.lastRound().details();
        List<List<double[]>> steps = clients.stream()
                .map(log::points)
                .map(own -> own.size() < 2
                        ? List.<double[]>of()
                        : earlyOnesFirst(own.size() - 1, MOST_STEPS).stream()
                                .map(own::get)
                                .toList())
                .toList();
        rounds.add(new Moves(
                copy.round(), steps, clients.stream().map(i -> models[i]).toList()));
    }

    /** Whether several clients have one model after every round, as with a server. */
    boolean together() {
        return clients.size() > 1
                && rounds.stream().allMatch(moves -> moves.models.stream()
                        .allMatch(model -> Arrays.equals(model, moves.models.get(0))));
    }

    /** The last model of the first client. */
    double[] end() {
        return rounds.get(rounds.size() - 1).models.get(0);
    }

    /** Points that the picture has to span. Of a swarm, the farthest excursions are left out. */
    List<double[]> inSight() {
        List<double[]> all = rounds.stream()
                .flatMap(moves -> Stream.concat(
                        moves.models.stream(), moves.steps.stream().flatMap(List::stream)))
                .toList();
        double[] x = all.stream()
                .mapToDouble(point -> point[0])
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        double[] y = all.stream()
                .mapToDouble(point -> point[1])
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        int cut = clients.size() >= SWARM ? Math.min(x.length, y.length) / 100 : 0;
        List<double[]> corners =
                List.of(new double[] {x[cut], y[cut]}, new double[] {x[x.length - 1 - cut], y[y.length - 1 - cut]});
        return Stream.of(corners, rounds.get(0).models, rounds.get(rounds.size() - 1).models)
                .flatMap(List::stream)
                .toList();
    }
}
