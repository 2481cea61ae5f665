package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.channel.Channel;
import grapevine.checkpoint.parts.SavedNetwork;
import grapevine.checkpoint.parts.SavedNetwork.Met;
import grapevine.simulation.links.Post;
import grapevine.simulation.links.RoundLinks;
import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.plan.LocalColumns;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import grapevine.simulation.state.SavedRunChecks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What clients remember from earlier pairwise exchanges: each client's model when it last sent one, the neighbours'
 * copy of it, and overtaken messages, which arrive when the same two clients next exchange.
 *
 * <p>All neighbours share one copy. The {@link Backlog} counts what it takes to bring that of a partner up to date.
 */
public final class PairMemory implements NetworkMemory.OfName<PairMemory> {
    private final RunPlan plan;
    private final String name;
    private final Channel channel;
    private final NDManager base;
    private final int clients;
    private final RoundLinks links;
    private final List<List<NDList>> known = new ArrayList<>(); // client by client, call by call, its row of each part
    private final Map<Long, Post> late = new TreeMap<>(); // of each pair that did not receive everything
    private NDArray stood; // the models as they were last sent; null if every pair exchanges

    /**
     * @param name of the messages; the models as they were last sent are kept with the unnamed ones
     * @param models those of all clients, shape (n, d)
     */
    public PairMemory(RunPlan plan, String name, NDManager base, RoundLinks links, NDArray models) {
        this.links = links;
        this.plan = plan;
        this.name = name;
        this.channel = plan.channel();
        this.base = base;
        clients = plan.clients();
        if (channel.remembers()) for (int i = 0; i < clients; i++) known.add(List.of());
        if (plan.timing().trigger() == 0 || !name.isEmpty()) return;
        stood = base.full(
                models.getShape(), Float.POSITIVE_INFINITY, models.getDataType()); // nobody has sent anything yet
    }

    /** Whether one of two clients has moved far enough in what it shares since it last sent that. */
    public boolean moved(NDArray models, LocalColumns local, int... pair) {
        if (stood == null) return true;
        try (NDManager scope = base.newSubManager()) {
            NDArray change = local.shared(Rows.some(models, pair, scope).sub(Rows.some(stood, pair, scope)));
            return Arrays.stream(Rows.doubles(change.square().sum(new int[] {1})))
                    .anyMatch(square ->
                            !(Math.sqrt(square) <= plan.timing().trigger())); // MXNet's sums of infinity are NaN
        }
    }

    /** The exchange of two clients, in ascending order; it is remembered only by {@link #met}. */
    public Post post(RoundOutcome outcome, int[] pair, NDManager scope) {
        Post last = late.get(key(pair));
        return links.ofPair(outcome, pair, last == null ? -1 : last.round(), scope);
    }

    @Override
    public Broadcast begin(RoundOutcome outcome, Post post, int[] pair) {
        Post now = name.isEmpty() ? post : post(outcome, pair, post.manager());
        List<List<NDList>> theirs =
                channel.remembers() ? List.of(known.get(pair[0]), known.get(pair[1])) : List.of(List.of());
        return new Broadcast(
                name, now, Optional.of(now), Optional.ofNullable(late.get(key(pair))), theirs, Optional.empty());
    }

    private long key(int... pair) {
        return (long) pair[0] * clients + pair[1];
    }

    /**
     * Remembers an exchange that took place.
     *
     * @param models the two rows before it
     */
    public void met(int[] pair, Post post, NDArray models) {
        if (stood != null) Rows.write(stood, models, pair);
        List<NDList> sent = post.sent();
        if (channel.remembers() && !sent.isEmpty())
            for (int k = 0; k < pair.length; k++) {
                int sender = k;
                know(pair[k], sent.stream().map(parts -> row(parts, sender)).toList());
            }
        if (channel.patience() == 0) return;
        Post arrived = late.remove(key(pair));
        if (arrived != null) arrived.manager().close();
        if (post.overtaking()) keep(pair, post.round(), sent);
    }

    private static NDList row(NDList parts, int sender) {
        return new NDList(parts.stream().map(part -> part.get(Rows.at(sender))).toList());
    }

    private void know(int client, List<NDList> sent) {
        List<NDList> copies =
                sent.stream().map(parts -> Rows.copies(parts, base)).toList();
        known.set(client, copies).forEach(NDList::close);
    }

    private void keep(int[] pair, int round, List<NDList> sent) {
        Post post = new Post(null, base.newSubManager(), round);
        sent.forEach(parts -> post.sent().add(Rows.copies(parts, post.manager())));
        late.put(key(pair), post);
    }

    /** The last sent models, the neighbours' copies, and overtaken messages, ordered as in {@link #overtaken}. */
    @Override
    public SavedNetwork.Broadcasts save() {
        Stream<List<NDList>> first = stood == null ? Stream.of() : Stream.of(List.of(new NDList(stood)));
        List<List<NDList>> sent = Stream.of(
                        first, known.stream(), late.values().stream().map(Post::sent))
                .flatMap(all -> all)
                .toList();
        return new SavedNetwork.Broadcasts(sent, overtaken(), List.of());
    }

    /** The pairs that did not receive everything in their last exchange. */
    private List<Met> overtaken() {
        return late.entrySet().stream()
                .map(entry -> new Met((int) (entry.getKey() / clients), (int) (entry.getKey() % clients), (int)
                        entry.getValue().path()[0]))
                .toList();
    }

    /** Rejects memories that these clients cannot have. */
    @Override
    public void check(SavedNetwork.Broadcasts all) {
        List<List<NDList>> saved = all.underWay();
        List<Met> overtaken = all.overtaken();
        int models = stood == null ? 0 : 1, before = models + known.size();
        boolean possible = channel.patience() > 0 || overtaken.isEmpty();
        SavedRunChecks.requireFit(
                possible && saved.size() == before + overtaken.size(), "other messages that were sent");
        for (int k = 0; k < saved.size(); k++)
            SavedRunChecks.requireRows(saved.get(k), k < models ? clients : k < before ? 1 : 2);
        if (stood != null)
            SavedRunChecks.requireFit(
                    saved.get(0).size() == 1
                            && saved.get(0).get(0).head().getShape().equals(stood.getShape()),
                    "other models that were sent");
        for (Met met : overtaken) SavedRunChecks.requireFit(linked(met), "" + met);
    }

    private boolean linked(Met met) {
        if (met == null || met.one() < 0 || met.one() >= met.other() || met.round() < 0) return false;
        return met.other() < clients
                && plan.mixing().usual().topology().neighbors(met.one()).contains(met.other());
    }

    @Override
    public int continueFrom(PairMemory other, int round, boolean usable) {
        boolean sameLinks = usable
                && channel.equals(other.channel)
                && plan.mixing().rule().equals(other.plan.mixing().rule())
                && plan.mixing()
                        .usual()
                        .topology()
                        .equals(other.plan.mixing().usual().topology());
        List<List<NDList>> sent = new ArrayList<>();
        if (stood != null) sent.add(List.of(new NDList(Objects.requireNonNullElse(other.stood, stood))));
        for (int i = 0; i < known.size(); i++)
            sent.add(usable && !other.known.isEmpty() ? other.known.get(i) : List.of());
        if (sameLinks)
            for (Post post : other.late.values()) sent.add(KeptMessage.carried(post.sent(), other.plan, plan));
        restore(round, new SavedNetwork.Broadcasts(sent, sameLinks ? other.overtaken() : List.of(), List.of()));
        return sameLinks ? 0 : other.late.size();
    }

    /** Replaces all memories by saved ones. */
    @Override
    public void restore(int round, SavedNetwork.Broadcasts all) {
        List<List<NDList>> saved = all.underWay();
        int next = 0;
        if (stood != null) {
            NDArray before = stood;
            stood = Rows.copies(saved.get(next++).get(0), base).head();
            before.close();
        }
        for (int i = 0; i < known.size(); i++) know(i, saved.get(next++));
        late.values().forEach(post -> post.manager().close());
        late.clear();
        for (Met met : all.overtaken()) keep(new int[] {met.one(), met.other()}, met.round(), saved.get(next++));
    }
}
