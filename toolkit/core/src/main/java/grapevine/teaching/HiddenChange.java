package grapevine.teaching;

import static grapevine.teaching.Trial.N;

import ai.djl.ndarray.NDArray;
import grapevine.attacks.ALittleIsEnough;
import grapevine.core.Algorithm;
import grapevine.core.Task;
import grapevine.core.arrays.NotFinite;
import grapevine.core.traits.ReceivedMessage;
import grapevine.simulation.Attackers;
import grapevine.simulation.Simulation;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Tests {@link Laws#locality} in one scenario. Two runs differ in one client, which is then informed. Another party is
 * informed once an informed one has delivered different messages to it in the two runs. All others must stay equal.
 */
record HiddenChange(Scenario scenario, Algorithm<?> algorithm) {
    private static final int NEVER = Integer.MAX_VALUE, SERVER = N;

    /**
     * A run after a round.
     *
     * @param inboxes of each client; with a server, they hold what the server has received
     * @param states by name, of each client and then of the server
     * @param exchanges the most that a round has had
     */
    private record Moment(
            List<List<ReceivedMessage>> inboxes,
            List<Map<String, double[]>> states,
            List<Integer> active,
            int exchanges,
            double time) {

        List<ReceivedMessage> between(int sender, int receiver) {
            return inboxes.get(receiver % N).stream()
                    .filter(one -> one.sender() == sender)
                    .toList();
        }

        long arrivalsFrom(int sender) {
            return IntStream.range(0, N)
                    .filter(i -> i != sender && !between(sender, i).isEmpty())
                    .count();
        }
    }

    /** All but those in which attackers see the honest messages, as their attack assumes. */
    static List<List<Scenario>> scenarios(Trial trial) {
        Predicate<Attackers> blind = some -> some == null || !(some.underlying() instanceof ALittleIsEnough);
        return Scenario.of(trial).stream()
                .map(all -> all.stream()
                        .filter(one -> blind.test(one.setup().attack()))
                        .toList())
                .toList();
    }

    /** How a party depends on what it has not received. */
    Optional<String> broken() {
        try {
            List<Moment> plain = run(-1, 0);
            for (int from = 0; from < Math.min(plain.size(), scenario.data() ? 1 : 3); from++) {
                int changed = leastHeard(plain.get(from), from);
                Optional<String> leak = leak(plain, run(changed, from), changed, from);
                if (leak.isPresent()) return leak;
            }
            return Optional.empty();
        } catch (IllegalArgumentException refused) {
            throw refused;
        } catch (RuntimeException failure) {
            return Optional.of(Findings.describe(failure));
        }
    }

    /** Among equals, one that has worked in vain comes first. */
    private static int leastHeard(Moment round, int shift) {
        return IntStream.range(0, N)
                .mapToObj(i -> (i + 3 * shift) % N)
                .min(Comparator.comparingLong(round::arrivalsFrom).thenComparing(i -> !round.active.contains(i)))
                .orElseThrow();
    }

    private Optional<String> leak(List<Moment> plain, List<Moment> other, int changed, int from) {
        boolean served = scenario.setup().served();
        int[] informed = IntStream.rangeClosed(0, N)
                .map(i -> i == changed ? from : NEVER)
                .toArray(); // since this round
        for (int t = from; t < Math.min(plain.size(), other.size()); t++) {
            Moment one = plain.get(t), two = other.get(t);
            // A server's model is that of all its clients, and other durations give other events.
            // An upload also carries the statistics of batch normalisation.
            boolean heard = scenario.batchNorm()
                    ? !one.between(changed, SERVER).isEmpty()
                    : informs(one, two, changed, SERVER, from);
            if ((served && heard) || one.time != two.time) break;
            for (int hop = 0; !served && hop < Math.max(one.exchanges, two.exchanges); hop++) {
                int[] before = informed.clone();
                for (int i = 0; i < N; i++)
                    for (int j = 0; j < N && informed[i] == NEVER; j++)
                        if (before[j] != NEVER && informs(one, two, j, i, before[j])) informed[i] = t;
            }
            for (int i = 0; i < (served ? N + 1 : N); i++)
                for (var part : one.states.get(i).entrySet())
                    if (informed[i] == NEVER
                            && !Arrays.equals(
                                    part.getValue(),
                                    two.states.get(i).getOrDefault(part.getKey(), unwritten(part.getValue()))))
                        return Optional.of("Client " + changed + " gets other data in round " + (from + 1)
                                + ". After round " + (t + 1) + ", \""
                                + part.getKey() + "\" of " + (i == SERVER ? "the server" : "client " + i)
                                + " has changed, although no message can have told it.");
        }
        return Optional.empty();
    }

    private static double[] unwritten(double[] like) {
        return Arrays.stream(like).map(any -> Double.NaN).toArray();
    }

    /** Whether the messages differ that a client has sent since some round, as far as they have arrived in this one. */
    private static boolean informs(Moment one, Moment two, int sender, int receiver, int since) {
        return !Arrays.deepEquals(
                numbers(one.between(sender, receiver), since), numbers(two.between(sender, receiver), since));
    }

    private static Object[] numbers(List<ReceivedMessage> messages, int since) {
        return messages.stream()
                .filter(one -> one.round() > since)
                .map(one -> new Object[] {one.name(), one.weight(), one.parts().toArray()})
                .toArray();
    }

    /** From a round on, one client has other data. From the first, it has another start too, unless there is a server. */
    private List<Moment> run(int changed, int from) {
        boolean served = scenario.setup().served();
        double[][] start = served ? Trial.equalRows(8) : Trial.random(8), center = Trial.random(9);
        if (changed >= 0 && from == 0) {
            center[changed] = Trial.random(11)[0];
            if (!served) start[changed] = Trial.random(10)[0];
        }
        List<Moment> moments = new ArrayList<>();
        try (Task task = scenario.data() ? scenario.classification(center) : new Bowls(start, center, 1);
                Simulation<?> run = scenario.start(algorithm, task)) {
            run.logMessages();
            run.run(scenario.rounds(), done -> {
                moments.add(moment(run));
                if (done == from) center[changed] = Trial.random(11)[0];
            });
        } catch (NotFinite diverged) {
            if (moments.isEmpty()) throw diverged;
        }
        return moments;
    }

    private static Moment moment(Simulation<?> run) {
        int[] all = IntStream.range(0, N).toArray();
        List<Map<String, double[]>> states = IntStream.rangeClosed(0, N)
                .<Map<String, double[]>>mapToObj(i -> new LinkedHashMap<>())
                .toList();
        Map<String, double[]> numbers = run.state(parts -> {
            var scope = parts.values().stream()
                    .filter(NDArray.class::isInstance)
                    .map(A -> ((NDArray) A).getManager())
                    .findFirst()
                    .orElseThrow();
            run.memory(all, scope).byClient().forEach((name, array) -> parts.put(name, array.get()));
            Map<String, double[]> rows = new LinkedHashMap<>();
            parts.forEach((name, value) -> {
                if (value instanceof NDArray A)
                    (!A.isScalar() && A.size(0) == N ? rows : states.get(SERVER)).put(name, Rows.doubles(A));
                else if (value instanceof Number number)
                    states.get(SERVER).put(name, new double[] {number.doubleValue()});
            });
            return rows;
        });
        run.read(now -> now.models().size(0) == N ? now.clientScores() : Map.<String, double[]>of())
                .forEach((name, scores) -> numbers.put("test " + name, scores));
        numbers.forEach((name, flat) -> {
            int width = flat.length / N;
            for (int i : all) states.get(i).put(name, Arrays.copyOfRange(flat, i * width, (i + 1) * width));
        });
        return new Moment(
                IntStream.of(all).mapToObj(run.lastRound()::to).toList(),
                states,
                IntStream.of(all)
                        .filter(run.lastRound().details()::tookPart)
                        .boxed()
                        .toList(),
                run.usage().perRound(),
                run.time());
    }
}
