package grapevine.simulation.plain;

import static grapevine.simulation.plain.PlainAnswers.sum;

import grapevine.simulation.plain.PhasedScript.Action;
import grapevine.simulation.plain.PhasedScript.Answer;
import grapevine.simulation.plain.PhasedScript.Step;
import grapevine.simulation.plain.PlainAnswers.Sent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The manual's rules for phases, with a server or on a complete graph. Each client writes down what it does, and its clock then goes
 * through that list. It uses no code of the product.
 */
@SuppressWarnings("ArrayRecordComponent")
final class PlainPhases {
    private static final int D = Script.WIDTH, FULL = 8 * D, GRADIENT = -1;

    /** The time of a call's slowest message, and of each client's own. */
    private record Call(double slowest, double[] own) {}

    /** A gradient, or the sending of a call, or the wait for it. */
    private record Event(int call, boolean waits) {}

    private final Scenario s;
    private final PhasedScript script;
    private final boolean ring;
    private final int n;
    private final PlainAnswers answers, uploads;
    private final List<Call> calls = new ArrayList<>();
    private final Map<Integer, List<Event>> events = new HashMap<>();
    private final Map<Integer, double[][]> fromClients = new HashMap<>(), fromServer = new HashMap<>(); // by phase
    private final Map<Integer, Integer> callOf = new HashMap<>(); // of the inbox with a phase's name
    private final Map<List<Integer>, double[]> lastUploads = new HashMap<>(); // by phase and client
    private List<Integer> present, dropouts, arriving;
    private Sent prepared; // the next message with the server's model, with which clients were tested
    private double[] residual = new double[D]; // the server's model minus the clients' copy
    private boolean known; // whether the server has the weights from which the clients began
    private int acknowledgements, lastAnswer;
    private int[] lastSizes;
    private double[] x = new double[D];
    double[][] models;
    double time;
    long messages, bytes;
    final double[] busy;

    PlainPhases(Scenario scenario, PhasedScript script, boolean ring) {
        s = scenario;
        this.script = script;
        this.ring = ring;
        n = s.clients();
        models = new double[n][D];
        busy = new double[n];
        answers = new PlainAnswers(s.answerBits(), s.answerTopK());
        uploads = new PlainAnswers(s.bits(), 0);
    }

    void round(int t) {
        Decisions now = Decisions.ofRound(s, t, 0);
        present = now.present();
        dropouts = now.dropouts();
        if (present.isEmpty()) {
            time += s.timed() ? 0 : 1;
            return;
        }
        double[][] before = models.clone(), reference = models.clone();
        known = Arrays.stream(models).allMatch(row -> Arrays.equals(row, models[0]));
        acknowledgements = 0;
        lastAnswer = -1;
        int sending = 0;
        double[] shared = null, received = null;
        boolean setSince = false;
        calls.clear();
        present.forEach(i -> events.put(i, new ArrayList<>()));
        for (int p = 0; p < script.phases().size(); p++) {
            if (script.uploadsIn(p - 1) && !arriving.isEmpty()) x = mean(fromClients.get(p - 1), arriving);
            setSince |= script.uploadsIn(p - 1);
            Answer answer = script.phases().get(p).answer();
            if (answer != Answer.NONE) answer(answer, p);
            if (answer == Answer.SHARED_MODEL) {
                shared = x;
                setSince = false;
                known = true;
                received = fromServer.get(p)[present.get(0)];
                for (int i : present) {
                    models[i] = reference[i] = received;
                    events.get(i).add(new Event(calls.size() - 1, true));
                }
            }
            Set<List<Integer>> dropped = Decisions.ofRound(s, t, sending).dropped();
            if (script.phases().get(p).steps().stream()
                    .anyMatch(step -> step.action() == Action.UPLOAD || step.action() == Action.TO_NEIGHBOURS))
                arriving = present.stream()
                        .filter(i -> !dropped.contains(List.of(i, Network.SERVER)))
                        .toList();
            if (clients(p, reference)) sending++;
        }
        if (shared != null && ((setSince && !arriving.isEmpty()) || !Arrays.equals(shared, x))) {
            prepared = model();
            received = prepared.numbers();
        }
        if (shared != null) Arrays.fill(models, received);
        if (s.served() && callOf.containsKey(-1))
            Arrays.fill(models, arriving.isEmpty() ? before[0] : models[arriving.get(0)]);
        if (acknowledgements > 0 && s.drop() > 0 && s.bits() > 0) acknowledge();
        clock();
    }

    private Sent model() {
        Sent sent = answers.model("model", x, new double[D]);
        residual = sum(x, -1, sent.numbers());
        return sent;
    }

    /** A prepared message is the next one, unless the server has changed its model since. */
    private Sent nextModel(int phase) {
        Sent waiting = prepared;
        prepared = null;
        if (waiting != null && phase == 0) return waiting;
        if (waiting != null) answers.withMissed("model", waiting, n, List.of());
        return model();
    }

    /** They travel with the server's last message, or else after everything. */
    private void acknowledge() {
        int[] sizes = new int[n];
        Arrays.setAll(sizes, i -> acknowledgements + (lastAnswer < 0 ? 0 : lastSizes[i]));
        if (lastAnswer < 0) {
            present.forEach(i -> events.get(i).add(new Event(calls.size(), false)));
            calls.add(direct(sizes));
            return;
        }
        messages -= present.size();
        bytes -= present.stream().mapToInt(i -> lastSizes[i]).sum();
        calls.set(lastAnswer, direct(sizes));
    }

    private void answered(int[] sizes) {
        if (!ring) {
            lastAnswer = calls.size();
            lastSizes = sizes;
            messages += dropouts.size();
            bytes += (long) dropouts.size()
                    * present.stream().mapToInt(i -> sizes[i]).min().orElseThrow();
        }
        withServer(sizes);
    }

    private Sent upload(int phase, int i, double[] y, double[] reference) {
        if (!script.uploadsIn(phase)) return uploads.update(i, y, reference);
        if (known) return uploads.update(i, sum(y, 1, residual), sum(reference, 1, residual));
        double[] last = lastUploads.get(List.of(phase, i));
        Sent sent = last == null ? new Sent(y, FULL) : uploads.update(i, y, last);
        if (arriving.contains(i)) lastUploads.put(List.of(phase, i), sent.numbers());
        if (i == present.get(0)) acknowledgements++;
        return sent;
    }

    private void answer(Answer answer, int phase) {
        double[] half = sum(new double[D], 0.5, x);
        double[][] rows = new double[n][];
        int[] sizes = new int[n];
        if (answer == Answer.PERSONAL)
            for (int i : present) {
                Sent sent = answers.model(
                        List.of(phase, i),
                        Arrays.stream(x).map(v -> v / (1 + i)).toArray(),
                        null);
                rows[i] = sent.numbers();
                sizes[i] = sent.bytes();
            }
        else {
            Object key = answer == Answer.SHARED_MODEL || answer == Answer.WEIGHTS ? "model" : phase;
            Sent sent = answer == Answer.UPDATE
                    ? answers.update(key, half, new double[D])
                    : answer == Answer.OTHER_MODEL ? answers.model(key, half, null) : nextModel(phase);
            Arrays.fill(rows, sent.numbers());
            if (answer == Answer.UPDATE) Arrays.fill(sizes, sent.bytes());
            else sizes = answers.withMissed(key, sent, n, present);
        }
        fromServer.put(phase, rows);
        callOf.put(phase, calls.size());
        answered(sizes);
    }

    /** Returns whether they have sent anything. */
    private boolean clients(int phase, double[][] reference) {
        double[][] sent = new double[n][];
        int[] sizes = new int[n];
        for (int i : present)
            for (Step step : script.phases().get(phase).steps()) {
                double[] y = models[i];
                if (step.action().compareTo(Action.READ_ANSWER) >= 0)
                    events.get(i).add(new Event(callOf.get(step.number()), true));
                switch (step.action()) {
                    case TRAIN -> train(i, step.number() + i % 2);
                    case UPLOAD, TO_NEIGHBOURS -> {
                        Sent message = upload(phase, i, y, reference[i]);
                        sent[i] = message.numbers();
                        sizes[i] = message.bytes();
                        events.get(i).add(new Event(calls.size(), false));
                    }
                    case READ_ANSWER ->
                        models[i] =
                                sum(sum(new double[D], 0.5, y), 0.5, fromServer.get(step.number())[i]);
                    case READ_MEAN -> models[i] = fromServer.get(step.number())[i];
                    case READ_EACH -> {
                        for (int j : present)
                            if (j != i)
                                models[i] = sum(models[i], 0.01, fromClients.get(step.number())[j]);
                    }
                }
            }
        if (sent[present.get(0)] == null) return false;
        fromClients.put(phase, sent);
        if (s.served()) withServer(sizes);
        if (script.uploadsIn(phase)) return true;
        callOf.put(phase, calls.size());
        if (s.served()) meanOfServer(phase, sent, reference[present.get(0)], arriving);
        else betweenClients(phase, sent);
        return true;
    }

    private void train(int i, int steps) {
        for (int k = 0; k < steps; k++) {
            double[] y = models[i];
            models[i] = IntStream.range(0, D)
                    .mapToDouble(c -> y[c] - PhasedScript.RATE * (y[c] - Scenario.centre(i, c)))
                    .toArray();
            events.get(i).add(new Event(GRADIENT, false));
        }
    }

    /** A server that only averages; if nothing arrives, the models stay. */
    private void meanOfServer(int phase, double[][] sent, double[] start, List<Integer> arriving) {
        Sent mean = arriving.isEmpty()
                ? new Sent(start, answers.compressed(start).bytes())
                : answers.mean(mean(sent, arriving), start);
        double[][] rows = new double[n][];
        Arrays.fill(rows, mean.numbers());
        fromServer.put(phase, rows);
        callOf.put(-1, 0);
        answered(answers.withMissed("mean", mean, n, present));
    }

    /** Each client that is there has the weight 1 / n, and the rest is the receiver's own. */
    private void betweenClients(int phase, double[][] sent) {
        double[][] means = sent.clone();
        for (int i : present) for (int j : present) means[i] = sum(means[i], 1.0 / n, sum(sent[j], -1, sent[i]));
        fromServer.put(phase, means);
        boolean each =
                script.phases().stream().anyMatch(one -> one.steps().contains(new Step(Action.READ_EACH, phase)));
        if (ring) {
            inRing(FULL, each ? 1 : present.size(), each ? 1 : 2);
            return;
        }
        double[] own = new double[n];
        for (int i : present) for (int j : present) if (i != j) send(own, i, j, FULL, 1);
        calls.add(new Call(max(own), own));
    }

    private void withServer(int[] sizes) {
        if (ring) {
            inRing(present.stream().mapToInt(i -> sizes[i]).max().orElseThrow(), present.size(), 1);
            return;
        }
        calls.add(direct(sizes));
    }

    private Call direct(int[] sizes) {
        double[] own = new double[n];
        for (int i : present) send(own, i, i, sizes[i], 0.5);
        return new Call(max(own), own);
    }

    /** Each piece starts at its own client, and moves on by one in each step. The last pieces have the odd bytes. */
    private void inRing(int size, int pieces, int laps) {
        int k = present.size();
        double slowest = 0;
        double[] own = new double[n];
        for (int step = 0; step < laps * (k - 1); step++) {
            double[] now = new double[n];
            for (int piece = 0; piece < k; piece++)
                send(
                        now,
                        present.get((piece + step) % k),
                        present.get((piece + step + 1) % k),
                        size / pieces + (piece >= k - size % pieces ? 1 : 0),
                        1);
            slowest += max(now);
            own = sum(own, 1, now);
        }
        calls.add(new Call(slowest, own));
    }

    private void send(double[] waits, int from, int to, int size, double share) {
        messages++;
        bytes += size;
        double takes = share * Scenario.duration(s.link(), from, to) + (s.bandwidth() > 0 ? size / s.bandwidth() : 0);
        for (int i : List.of(from, to)) waits[i] = Math.max(waits[i], takes);
    }

    private void clock() {
        double together = 0, alone = 0;
        for (int i : present) {
            double own = end(i, calls.stream().mapToDouble(call -> call.own[i]).toArray());
            busy[i] += own;
            alone = Math.max(alone, own);
            together = Math.max(
                    together, end(i, calls.stream().mapToDouble(Call::slowest).toArray()));
        }
        time += !s.timed() ? 1 : s.served() && s.bandwidth() > 0 && !ring ? alone : together;
    }

    /** Calls take the link in turn. One that the client does not send sets out as soon as the link is free. */
    private double end(int client, double[] durations) {
        double now = 0;
        double[] ready = new double[durations.length];
        for (Event event : events.get(client))
            if (event.call == GRADIENT) now += Scenario.duration(s.compute(), client);
            else if (event.waits) now = Math.max(now, arrival(event.call, ready, durations));
            else ready[event.call] = now;
        return Math.max(now, arrival(durations.length - 1, ready, durations));
    }

    private static double arrival(int call, double[] ready, double[] durations) {
        return call < 0 ? 0 : Math.max(ready[call], arrival(call - 1, ready, durations)) + durations[call];
    }

    private static double[] mean(double[][] rows, List<Integer> clients) {
        double[] mean = new double[D];
        for (int i : clients) mean = sum(mean, 1.0 / clients.size(), rows[i]);
        return mean;
    }

    private static double max(double[] values) {
        return Arrays.stream(values).max().orElseThrow();
    }
}
