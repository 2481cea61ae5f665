package grapevine.simulation.plain;

import static grapevine.simulation.plain.Network.SERVER;

import grapevine.simulation.plain.Decisions.Ring;
import grapevine.simulation.plain.PlainNetwork.Transfer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The manual's rules for rounds, exchanges, counts and virtual time. It uses no code of the product. */
@SuppressWarnings("ArrayRecordComponent")
final class PlainSimulator {
    static final List<String> LOADS =
            List.of("messagesSent", "bytesSent", "messagesReceived", "bytesReceived", "busyTime");
    private static final int SENT = 0, RECEIVED = 2, BUSY = 4;

    /** A run after a round, with a row of {@link #LOADS} for each client. */
    record Outcome(
            List<Integer> attackers,
            double time,
            long messages,
            long bytes,
            double[][] models,
            double[][] memory,
            double[][] loads) {}

    /** What a round or an exchange sent, and the rows with which it left these clients. */
    private record Event(
            double end, List<Integer> clients, List<Transfer> sent, double[][] X, double[][] M, double[][] loads) {}

    private final Scenario s;
    private final PlainNetwork network;
    private final double[][] X, M, loads;
    private final double[] server = new double[Script.WIDTH];
    private final List<Event> events = new ArrayList<>();

    PlainSimulator(Scenario scenario) {
        s = scenario;
        network = new PlainNetwork(s);
        X = new double[s.clients()][Script.WIDTH];
        M = copy(X);
        loads = new double[s.clients()][LOADS.size()];
    }

    /** The outcomes after 0, 1, ... rounds. */
    List<Outcome> run(int rounds) {
        List<Outcome> outcomes = new ArrayList<>(
                List.of(new Outcome(Decisions.ofRound(s, 0, 0).attackers(), 0, 0, 0, copy(X), copy(M), copy(loads))));
        List<Integer> all = IntStream.range(0, s.clients()).boxed().toList();
        double time = 0;
        if (s.asynchronous()) exchanges(rounds);
        else
            for (int t = 0; t < rounds; t++)
                time = round(phase -> Decisions.ofRound(s, events.size(), phase), all, time);
        for (Event event : events.subList(0, rounds)) {
            Outcome last = outcomes.get(outcomes.size() - 1);
            long bytes = event.sent.stream().mapToLong(Transfer::bytes).sum();
            Outcome next = new Outcome(
                    last.attackers,
                    event.end,
                    last.messages + event.sent.size(),
                    last.bytes + bytes,
                    copy(last.models),
                    copy(last.memory),
                    copy(last.loads));
            for (int i : event.clients) {
                next.models[i] = event.X[i];
                next.memory[i] = event.M[i];
                next.loads[i] = event.loads[i];
            }
            outcomes.add(next);
        }
        return outcomes;
    }

    /** The steps of all rounds and exchanges that have begun. */
    int steps() {
        return events.size() * s.localSteps();
    }

    /** Nothing else reaches two busy clients, so their exchange is computed when it begins. */
    private void exchanges(int rounds) {
        double[] busyUntil = new double[s.clients()];
        for (Ring ring : Decisions.rings(s, 20.0 * rounds)) {
            if (events.stream().filter(event -> event.end <= ring.time()).count() >= rounds) break;
            List<Integer> pair =
                    Stream.of(ring.client(), ring.neighbor()).sorted().toList();
            if (!ring.bothPresent() || pair.stream().anyMatch(i -> busyUntil[i] > ring.time())) continue;
            network.initiator = ring.client();
            double end = round(phase -> Decisions.ofExchange(s, events.size(), pair, phase), pair, ring.time());
            for (int i : pair) busyUntil[i] = end;
        }
        events.sort(Comparator.comparingDouble(Event::end));
    }

    /** Returns the time at which the round ends. */
    private double round(IntFunction<Decisions> phases, List<Integer> clients, double begin) {
        Decisions now = phases.apply(0);
        network.begin(phases);
        double[][] Y = copy(X), N = copy(M);
        network.gradients = 0;
        for (int step = 1; step <= s.localSteps(); step++) {
            network.local = step < s.localSteps();
            int t = s.asynchronous() ? Script.digest(Y[clients.get(0)]) : events.size();
            s.script().step(network, t, clients, Y, N, server);
        }
        List<Transfer> wasted = network.toDropouts(), acknowledgements = network.acknowledge();
        List<Transfer> sent = Stream.concat(network.calls.stream(), Stream.of(wasted, acknowledgements))
                .flatMap(List::stream)
                .toList();
        for (Transfer one : wasted) {
            loads[one.to()][RECEIVED]++;
            loads[one.to()][RECEIVED + 1] += one.bytes();
        }
        double duration = 0;
        double[] busy = Arrays.stream(loads).mapToDouble(load -> load[BUSY]).toArray();
        for (int i : s.served() ? clients : now.present()) X[i] = Y[i];
        for (int i : now.present()) {
            M[i] = N[i];
            double computing = Math.max(s.localSteps(), network.gradients) * Scenario.duration(s.compute(), i);
            loads[i][BUSY] += computing;
            duration = Math.max(duration, computing);
        }
        double sending = 0;
        double[] computed = Arrays.stream(loads).mapToDouble(load -> load[BUSY]).toArray();
        for (List<Transfer> call : network.calls) sending += count(call);
        duration += sending;
        if (s.script().overlaps()) { // the last gradient and the calls begin together
            duration = sending;
            for (int i : now.present()) {
                double last = Scenario.duration(s.compute(), i);
                duration = Math.max(duration, computed[i] - busy[i] - last + Math.max(last, sending));
                loads[i][BUSY] -= Math.min(last, loads[i][BUSY] - computed[i]);
            }
        }
        duration += count(acknowledgements);
        if (s.served() && s.bandwidth() > 0) // no client waits for another
        duration = clients.stream()
                .mapToDouble(i -> loads[i][BUSY] - busy[i])
                .max()
                .orElseThrow();
        if (!s.asynchronous() && !s.timed()) duration = 1;
        events.add(new Event(begin + duration, clients, sent, copy(X), copy(M), copy(loads)));
        return begin + duration;
    }

    /** Adds a call to the loads, and returns the time of its slowest message. */
    private double count(List<Transfer> call) {
        double[] waits = new double[s.clients()];
        for (Transfer m : call) {
            int client = Math.max(m.from(), m.to());
            double time = s.served()
                    ? Scenario.duration(s.link(), client, client) / 2
                    : Scenario.duration(s.link(), m.from(), m.to());
            if (s.bandwidth() > 0) time += m.bytes() / s.bandwidth();
            for (int column : List.of(SENT, RECEIVED)) {
                int i = column == SENT ? m.from() : m.to();
                if (i == SERVER) continue;
                loads[i][column]++;
                loads[i][column + 1] += m.bytes();
                waits[i] = Math.max(waits[i], time);
            }
        }
        for (int i = 0; i < waits.length; i++) loads[i][BUSY] += waits[i];
        return Arrays.stream(waits).max().orElseThrow();
    }

    static double[][] copy(double[][] rows) {
        return Arrays.stream(rows).map(double[]::clone).toArray(double[][]::new);
    }
}
