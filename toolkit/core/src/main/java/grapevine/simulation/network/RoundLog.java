package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.core.Batch;
import grapevine.simulation.links.Delivery;
import grapevine.simulation.links.Post;
import grapevine.simulation.local.StepWatcher;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a {@link MessageLog} keeps of a round besides the arrivals: where clients were, what they sent, and what defences got. */
public final class RoundLog implements StepWatcher {

    /** The number of parameters of the models whose local steps are kept. */
    public static final int PLANE = 2;

    private final RunPlan plan;
    private final NDManager copying;
    final List<Batch> learning = new ArrayList<>();
    private final BitSet participants = new BitSet();
    private final Map<Integer, List<double[]>> points = new HashMap<>();
    private final List<IntFunction<Optional<Sent>>> sent = new ArrayList<>();
    private final List<IntFunction<Stream<Missing>>> missing = new ArrayList<>();
    private final List<IntFunction<Optional<DefenceInput>>> defended = Collections.synchronizedList(new ArrayList<>());
    private IntFunction<Optional<List<double[]>>> start = client -> Optional.empty();
    private final Map<Integer, IntFunction<Optional<List<double[]>>>> firstGradients = new HashMap<>();
    private IntUnaryOperator staleness = client -> 0;

    /** A message after compression, and before an attacker forges it. */
    public record Sent(String name, List<double[]> parts) {}

    /**
     * A message that has not arrived.
     *
     * @param round in which it was sent, from 1
     * @param dropped false if it is still in transit
     */
    public record Missing(int sender, int round, boolean dropped) {}

    RoundLog(RunPlan plan, NDManager copying) {
        this.plan = plan;
        this.copying = copying;
    }

    /** The round begins with these models of some clients, who work on a server's model of these ages. */
    public void began(int[] clients, NDArray models, int[] ages, IntPredicate taking) {
        IntStream.of(clients).filter(taking).forEach(participants::set);
        start = rows(clients, new NDList(models));
        staleness = client -> Arrays.binarySearch(clients, client) < 0 ? 0 : ages[Arrays.binarySearch(clients, client)];
    }

    /** Copies arrays, and gives each client's rows of them later. */
    IntFunction<Optional<List<double[]>>> rows(int[] clients, NDList parts) {
        NDList copies = Rows.copies(Rows.read(parts), copying);
        return client -> {
            int row = Arrays.binarySearch(clients, client);
            if (row < 0) return Optional.empty();
            try (NDManager scope = copying.newSubManager()) {
                return Optional.of(copies.stream()
                        .map(part -> part.isEmpty() ? new double[0] : Rows.doubles(Rows.window(part, row, scope)))
                        .toList());
            }
        };
    }

    /** These clients take gradients at these models, of which each client's first is kept. */
    @Override
    public void differentiated(int[] clients, NDArray models) {
        if (IntStream.of(clients).allMatch(firstGradients::containsKey)) return;
        IntFunction<Optional<List<double[]>>> rows = rows(clients.clone(), new NDList(models));
        for (int client : clients) firstGradients.putIfAbsent(client, rows);
    }

    /** The model at which a client took its first gradient of the task; its start if that is not known. */
    public Optional<double[]> firstGradientAt(int client) {
        return firstGradients.getOrDefault(client, start).apply(client).map(rows -> rows.get(0));
    }

    @Override
    public void learned(Batch batch) {
        learning.add(batch);
    }

    @Override
    public void visited(int[] clients, Supplier<double[]> models) {
        if (plan.task().layout().size() != PLANE) return;
        double[] flat = models.get();
        for (int row = 0; row < clients.length && flat.length == PLANE * clients.length; row++) {
            List<double[]> own = points.computeIfAbsent(clients[row], first -> new ArrayList<>());
            double[] point = Arrays.copyOfRange(flat, PLANE * row, PLANE * (row + 1));
            if (own.isEmpty() || !Arrays.equals(own.get(own.size() - 1), point)) own.add(point);
        }
    }

    /** Each client sends its rows to all its neighbours. */
    void sent(String name, int[] clients, NDList parts, Post post) {
        IntFunction<Optional<List<double[]>>> rows = rows(clients, parts);
        Delivery links = post.links().delivery();
        sent.add(client -> rows.apply(client)
                .filter(any -> links.sends(Arrays.binarySearch(clients, client)))
                .map(own -> new Sent(name, own)));
        travelled(clients, post, plan.lateness() > 0, (receiver, sender) -> true);
    }

    /** Clients send messages to single neighbours, or to the server. */
    void sent(String name, int[] clients, List<Envelope> envelopes, Post post) {
        Set<List<Integer>> used = new HashSet<>();
        Delivery links = post.links().delivery();
        for (Envelope one : envelopes) {
            if (links.hasNeighbors() && !links.links(one.receiver(), one.sender())) continue;
            used.add(List.of(links.receiver(clients, clients[one.receiver()]), one.sender()));
            IntFunction<Optional<List<double[]>>> row = rows(new int[] {clients[one.sender()]}, one.rows());
            String label = links.hasNeighbors() ? (name + " to client " + clients[one.receiver()]).strip() : name;
            sent.add(client -> row.apply(client).map(own -> new Sent(label, own)));
        }
        travelled(clients, post, plan.lateness() > 0, (receiver, sender) -> used.contains(List.of(receiver, sender)));
    }

    /** Notes which messages of an exchange do not arrive now. */
    void travelled(int[] clients, Post post, boolean late, BiPredicate<Integer, Integer> used) {
        Delivery links = post.links().delivery();
        int round = post.round() + 1;
        missing.add(client -> {
            int i = links.receiver(clients, client);
            if (i < 0) return Stream.empty();
            return links.sendersTo(i)
                    .filter(j -> used.test(i, j))
                    .filter(j -> late || links.dropped(i, j) || links.keeps(i, j))
                    .mapToObj(j -> new Missing(clients[j], round, links.dropped(i, j)));
        });
    }

    void defended(IntFunction<Optional<DefenceInput>> ofReceiver) {
        defended.add(ofReceiver);
    }

    /** A client's model before the round; empty if the round did not concern it. */
    public Optional<double[]> start(int client) {
        return start.apply(client).map(rows -> rows.get(0));
    }

    /** The age in rounds of the server's model on which a client worked. */
    public int staleness(int client) {
        return staleness.applyAsInt(client);
    }

    /** Where a client took gradients and ended local steps, if its model has two parameters. */
    public List<double[]> points(int client) {
        return tookPart(client) ? points.getOrDefault(client, List.of()) : List.of();
    }

    /** Whether a client took part. The steps of others may be computed too, but do not count. */
    public boolean tookPart(int client) {
        return participants.get(client);
    }

    public List<Sent> sentBy(int client) {
        return sent.stream().flatMap(call -> call.apply(client).stream()).toList();
    }

    /** The messages to a client or to its server that were dropped, or are in transit. */
    public List<Missing> missingAt(int client) {
        return missing.stream().flatMap(call -> call.apply(client)).distinct().toList();
    }

    /** What the defence of a client or of its server merged. */
    public List<DefenceInput> defendedAt(int client) {
        return defended.stream().flatMap(call -> call.apply(client).stream()).toList();
    }
}
