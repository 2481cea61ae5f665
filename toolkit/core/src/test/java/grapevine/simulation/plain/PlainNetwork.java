package grapevine.simulation.plain;

import grapevine.simulation.plain.Network.Arrival;
import grapevine.simulation.plain.Network.Payload;
import grapevine.simulation.plain.Script.Call;
import grapevine.simulation.plain.Script.Trait;
import grapevine.simulation.plain.Script.Way;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The manual's rules for messages, with a queue for each name and link. It uses no code of the product. */
final class PlainNetwork implements Network {
    private record Link(String name, int from, int to) {}

    private record Queued(int sent, int due, boolean overtaken, Arrival arrival) {}

    private record Encoded(Payload payload, int bytes) {
        int full() {
            return 8 * payload.numbers().length + 4 * payload.tags().length;
        }
    }

    record Transfer(int from, int to, int bytes) {}

    private final Scenario s;
    private final Map<Link, List<Queued>> queues = new HashMap<>();
    private final Map<Link, double[]> copies = new HashMap<>();
    private final Map<String, List<Integer>> broadcasts = new HashMap<>(); // the rounds in which each name was sent
    private final List<Decisions> rounds = new ArrayList<>();
    private final Map<Link, double[]> residuals = new HashMap<>(); // of error feedback
    private final PlainAnswers answers;
    private final Map<Link, Integer> owed = new HashMap<>(); // the bytes that a receiver lacks
    private final Map<List<?>, Integer> firstPhases = new HashMap<>();
    private final Map<Integer, Integer> acknowledged = new TreeMap<>(); // in this round, by client
    private IntFunction<Decisions> phases;
    private int phase, lastAnswer;
    private double[][] memory;
    private Decisions now;
    private int t = -1;
    final List<List<Transfer>> calls = new ArrayList<>(); // of this round
    boolean local;
    int initiator;
    int gradients;

    PlainNetwork(Scenario scenario) {
        s = scenario;
        answers = new PlainAnswers(s.answerBits(), s.answerTopK());
    }

    void begin(IntFunction<Decisions> decisions) {
        t++;
        phases = decisions;
        phase = 0;
        lastAnswer = -1;
        now = decisions.apply(0);
        rounds.add(now);
        calls.clear();
        acknowledged.clear();
    }

    /** What the server has sent to all participants, it has also sent to those who have left. */
    List<Transfer> toDropouts() {
        return calls.stream()
                .filter(call -> !call.isEmpty()
                        && call.get(0).from == SERVER
                        && call.size() == now.present().size())
                .flatMap(call -> now.dropouts().stream()
                        .map(i -> new Transfer(
                                SERVER,
                                i,
                                call.stream().mapToInt(Transfer::bytes).min().orElseThrow())))
                .toList();
    }

    /** Adds the acknowledgements to the server's last call, or returns them if there is none. */
    List<Transfer> acknowledge() {
        if (lastAnswer >= 0 && !acknowledged.isEmpty())
            calls.get(lastAnswer).forEach(one -> acknowledged.merge(one.to, one.bytes, Integer::sum));
        List<Transfer> all = acknowledged.entrySet().stream()
                .map(one -> new Transfer(SERVER, one.getKey(), one.getValue()))
                .toList();
        if (lastAnswer < 0 || all.isEmpty()) return all;
        calls.set(lastAnswer, all);
        return List.of();
    }

    /** The message with the bytes of those that its receiver has missed, and with one for an acknowledgement. */
    private Encoded resent(Link link, Encoded encoded) {
        if (s.topK() == 0 || encoded.payload.numbers().length == 0) return encoded;
        int bytes = Math.min(owed.get(link), Math.max(encoded.full(), encoded.bytes)) + (s.drop() > 0 ? 1 : 0);
        if (!now.dropped().contains(List.of(link.from, link.to))) owed.remove(link);
        return new Encoded(encoded.payload, bytes);
    }

    @Override
    public List<Integer> neighbors(int i, boolean outgoing) {
        return now.present().stream()
                .filter(j -> !local && (outgoing ? open(t, i, j) : open(t, j, i)))
                .toList();
    }

    private boolean open(int round, int from, int to) {
        return s.linked(from, to) && rounds.get(round).present().containsAll(List.of(from, to));
    }

    @Override
    public boolean initiates(int client) {
        return !s.asynchronous() || client == initiator;
    }

    @Override
    public double[][] gradients(double[][] X) {
        gradients++;
        double[][] G = new double[X.length][Script.WIDTH];
        for (int i : computing()) Arrays.setAll(G[i], k -> X[i][k] - Scenario.centre(i, k));
        return G;
    }

    @Override
    public double[][] gradientsWhileSending(double[][] X) {
        return gradients(X);
    }

    /** On a graph, absent clients go through a synchronous round too, and then forget it. */
    private List<Integer> computing() {
        return s.served() || s.asynchronous()
                ? now.present()
                : IntStream.range(0, s.clients()).boxed().toList();
    }

    @Override
    public void remember(double[][] M) {
        memory = PlainSimulator.copy(M);
    }

    private double reference(Call call, int sender, int k) {
        return call.is(Trait.RELATIVE) ? memory[sender][k] : 0;
    }

    /** A copy that its neighbours have stays as it is while a client has no link. */
    private Encoded encodeFor(Link copy, Payload payload) {
        double[] known = copies.get(copy);
        Encoded encoded = encode(copy, payload, known);
        boolean linked = !neighbors(copy.from, true).isEmpty()
                || !neighbors(copy.from, false).isEmpty();
        if (linked) copies.put(copy, encoded.payload.numbers());
        for (int to = 0; to < s.clients() && linked && payload.numbers().length > 0; to++)
            if (copy.to == copy.from || copy.to == to)
                owed.merge(new Link(copy.name, copy.from, to), encoded.bytes, Integer::sum);
        return encoded;
    }

    /** The server gets x + Q(y - x + e). Top-k keeps what it leaves out as e, unless the upload is dropped. */
    private Encoded upload(Call call, int client, Payload payload) {
        Link link = new Link(call.name(), client, SERVER);
        double[] y = payload.numbers(), u = new double[y.length], none = new double[y.length];
        boolean feedsBack = s.topK() > 0 && y.length > 0;
        double[] kept = residuals.getOrDefault(link, none), e = feedsBack && kept.length == y.length ? kept : none;
        Arrays.setAll(u, k -> y[k] - reference(call, client, k) + e[k]);
        Encoded q = encode(link, new Payload(u, payload.tags()), none);
        double[] sent = q.payload.numbers();
        if (feedsBack && !now.dropped().contains(List.of(client, SERVER)))
            residuals.put(
                    link,
                    IntStream.range(0, y.length)
                            .mapToDouble(k -> u[k] - sent[k])
                            .toArray());
        Arrays.setAll(sent, k -> sent[k] + reference(call, client, k));
        return q;
    }

    /** An answer with a reference is compressed like an upload, and any other as its difference from the client's copy. */
    private Encoded answer(Call call, Link link, Payload payload) {
        double[] a = payload.numbers();
        if (s.answerBits() + s.answerTopK() == 0 || a.length == 0) return encode(link, payload, null);
        double[] x = IntStream.range(0, a.length)
                .mapToDouble(k -> reference(call, link.to, k))
                .toArray();
        PlainAnswers.Sent sent = s.script().declared() ? answers.update(link, a, x) : answers.model(link, a, null);
        return new Encoded(new Payload(sent.numbers(), payload.tags()), sent.bytes() + 4 * payload.tags().length);
    }

    @Override
    public double[][] mix(Call call, double[][] A) {
        double[][] outgoing = A.clone(), mixed = PlainSimulator.copy(A);
        for (Arrival m : broadcast(call, outgoing)) {
            add(mixed[m.receiver()], m.weight(), m.payload().numbers());
            if (!call.is(Trait.SHARES)) add(mixed[m.receiver()], -m.weight(), outgoing[m.receiver()]);
        }
        if (call.is(Trait.SHARES))
            for (int i : now.present())
                for (int j : neighbors(i, true)) {
                    add(mixed[i], -weight(i, j), outgoing[i]);
                    if (now.dropped().contains(List.of(i, j))) add(mixed[j], weight(i, j), outgoing[j]);
                }
        return mixed;
    }

    private void add(double[] x, double weight, double[] y) {
        double gamma = s.topK() > 0 ? s.topK() : 1;
        Arrays.setAll(x, k -> x[k] + gamma * weight * y[k]);
    }

    @Override
    public List<Arrival> received(Call call, double[][] A) {
        return broadcast(call, A.clone());
    }

    /** Replaces the rows by their compressed copies, and returns what arrives. */
    private List<Arrival> broadcast(Call call, double[][] outgoing) {
        if (local) return List.of();
        int own = phase++;
        if (s.staleness() > 0 || s.reorder() > 0)
            own = firstPhases.merge(
                    List.of(call.name(), s.asynchronous() ? now.present() : ""), own, (first, any) -> first);
        now = phases.apply(own);
        calls.add(new ArrayList<>());
        for (int i : computing()) {
            Encoded encoded = encodeFor(new Link(call.name(), i, i), new Payload(outgoing[i], new int[0]));
            outgoing[i] = encoded.payload.numbers();
            for (int j : neighbors(i, true)) post(call, i, j, resent(new Link(call.name(), i, j), encoded));
        }
        if (call.is(Trait.SHARES) || s.asynchronous()) return deliver(call);
        List<Integer> sent = broadcasts.computeIfAbsent(call.name(), name -> new ArrayList<>());
        sent.add(t);
        int newest = sent.stream().filter(r -> r <= t - s.staleness()).reduce(-1, Math::max);
        int before = sent.stream().filter(r -> r < newest).reduce(-1, Math::max);
        List<Arrival> arrivals = new ArrayList<>();
        for (int to : computing())
            for (int from : s.senders().get(to))
                queue(call, from, to).stream()
                        .filter(m -> m.sent == (m.overtaken ? before : newest) && open(newest, from, to))
                        .findFirst()
                        .ifPresent(m -> arrivals.add(m.arrival));
        return Collections.unmodifiableList(arrivals);
    }

    @Override
    public List<Arrival> send(
            Call call, IntFunction<List<Integer>> choice, BiFunction<Integer, Integer, Payload> message) {
        if (local) return List.of();
        IntFunction<List<Integer>> receivers = call.way() == Way.PULL
                ? requested(call, choice)
                : call.way() == Way.CHOSEN ? choice : i -> s.served() ? List.of(SERVER) : neighbors(i, true);
        boolean inward = call.way() == Way.FROM_SERVER;
        if (inward) lastAnswer = calls.size();
        else now = phases.apply(phase++);
        calls.add(new ArrayList<>());
        Map<List<Integer>, double[][]> sent = new HashMap<>(); // before and after compression
        for (int i : now.present())
            for (int j : receivers.apply(i)) {
                int from = inward ? j : i, to = inward ? i : j;
                Payload payload = message.apply(from, to);
                if (payload == null) continue;
                Link link = new Link(call.name(), from, to);
                Encoded encoded = to == SERVER
                        ? upload(call, from, payload)
                        : from == SERVER ? answer(call, link, payload) : resent(link, encodeFor(link, payload));
                sent.put(List.of(from, to), new double[][] {payload.numbers(), encoded.payload.numbers()});
                post(call, from, to, encoded);
            }
        List<Arrival> all = deliver(call);
        if (call.way() != Way.TO_SERVER)
            return all.stream()
                    .map(m -> stepped(call, m, sent.get(List.of(m.receiver(), m.sender()))))
                    .toList();
        if (s.topK() > 0 && s.drop() > 0 && sent.values().stream().anyMatch(one -> one[0].length > 0))
            sent.keySet().forEach(link -> acknowledged.merge(link.get(0), 1, Integer::sum));
        return all.stream()
                .map(m -> new Arrival(m.sender(), SERVER, m.payload(), 1.0 / all.size()))
                .toList();
    }

    /** A request takes one byte and a phase of its own. The result has those whom each client answers. */
    private IntFunction<List<Integer>> requested(Call pull, IntFunction<List<Integer>> choice) {
        Call request = new Call("request " + pull.name(), Way.CHOSEN, List.of());
        now = phases.apply(phase++);
        calls.add(new ArrayList<>());
        for (int i : now.present())
            for (int j : choice.apply(i)) post(request, i, j, new Encoded(new Payload(new double[0], new int[0]), 1));
        List<Arrival> asked = deliver(request);
        return i -> asked.stream()
                .filter(m -> m.receiver() == i && open(t, i, m.sender()))
                .map(Arrival::sender)
                .toList();
    }

    /** A declared model takes CHOCO's step if its receiver has sent one of the same size back. */
    private Arrival stepped(Call call, Arrival m, double[][] back) {
        double[] a = m.payload().numbers();
        boolean model =
                (call.is(Trait.TAGGED) || (call.is(Trait.RELATIVE) && a.length == Script.WIDTH && !s.separable()))
                        && !call.is(Trait.SHARES)
                        && call.way() != Way.RELAY
                        && !s.served();
        if (!model || s.bits() + s.topK() == 0 || back == null || back[0].length != a.length) return m;
        double gamma = s.topK() > 0 ? s.topK() : 1;
        return new Arrival(
                m.sender(),
                m.receiver(),
                new Payload(
                        IntStream.range(0, a.length)
                                .mapToDouble(k -> back[0][k] + gamma * (a[k] - back[1][k]))
                                .toArray(),
                        m.payload().tags()),
                m.weight());
    }

    private Encoded encode(Link link, Payload payload, double[] known) {
        double[] a = payload.numbers(), sent = a.clone();
        int bytes = 8 * a.length;
        if (link.from != SERVER && a.length > 0 && s.bits() > 0) {
            var range = Arrays.stream(a).summaryStatistics();
            double least = range.getMin(), h = (range.getMax() - least) / ((1 << s.bits()) - 1);
            if (h > 0) Arrays.setAll(sent, k -> least + h * Math.rint((a[k] - least) / h));
            bytes = (a.length * s.bits() + 7) / 8 + 16;
        } else if (link.from != SERVER && s.topK() > 0 && known != null && known.length == a.length) {
            int count = (int) Math.ceil(s.topK() * a.length);
            IntStream.range(0, a.length)
                    .boxed()
                    .sorted(Comparator.comparingDouble(k -> -Math.abs(a[k] - known[k])))
                    .skip(count)
                    .forEachOrdered(k -> sent[k] = known[k]);
            bytes = 12 * count;
        }
        return new Encoded(new Payload(sent, payload.tags()), bytes + 4 * payload.tags().length);
    }

    private void post(Call call, int from, int to, Encoded encoded) {
        calls.get(calls.size() - 1).add(new Transfer(from, to, encoded.bytes));
        if (now.dropped().contains(List.of(from, to))) return;
        double[] numbers = encoded.payload.numbers().clone();
        for (int k = 0; k < numbers.length && now.attackers().contains(from); k++) {
            double x = s.onUpdates() ? reference(call, from, k) : 0;
            numbers[k] = x - Scenario.FLIP * (numbers[k] - x);
        }
        Arrival arrival = new Arrival(from, to, new Payload(numbers, encoded.payload.tags()), weight(from, to));
        boolean overtaken = now.overtaken().contains(List.of(from, to));
        queue(call, from, to).add(new Queued(t, t + s.staleness() + (overtaken ? 1 : 0), overtaken, arrival));
    }

    private List<Arrival> deliver(Call call) {
        List<Arrival> arrivals = new ArrayList<>();
        for (int to = SERVER; to < s.clients(); to++)
            for (int from = SERVER; from < s.clients(); from++) {
                boolean there = to == SERVER || now.present().contains(to), shares = call.is(Trait.SHARES);
                if ((shares && !there)
                        || (s.asynchronous() && !(there && now.present().contains(from)))) continue;
                List<Arrival> due = queue(call, from, to).stream()
                        .filter(m -> m.due <= t)
                        .filter(m -> shares
                                || !m.overtaken
                                || s.asynchronous()
                                || open(m.sent + 1, m.arrival.sender(), m.arrival.receiver()))
                        .sorted(Comparator.comparingInt((Queued m) -> s.asynchronous() ? 0 : m.due)
                                .thenComparing(Queued::overtaken))
                        .map(Queued::arrival)
                        .toList();
                queue(call, from, to).removeIf(m -> m.due <= t);
                arrivals.addAll(shares || due.isEmpty() ? due : due.subList(due.size() - 1, due.size()));
            }
        return arrivals;
    }

    private List<Queued> queue(Call call, int from, int to) {
        return queues.computeIfAbsent(new Link(call.name(), from, to), link -> new ArrayList<>());
    }

    /** Metropolis weights, or uniform ones on a directed graph. */
    private double weight(int from, int to) {
        if (s.served()) return 1;
        if (s.asynchronous()) return 0.5;
        return 1.0
                / (1
                        + Math.max(
                                s.senders().get(to).size(),
                                s.directed() ? 0 : s.senders().get(from).size()));
    }
}
