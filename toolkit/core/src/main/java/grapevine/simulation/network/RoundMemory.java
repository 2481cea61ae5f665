package grapevine.simulation.network;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.channel.Channel;
import grapevine.checkpoint.parts.SavedNetwork;
import grapevine.simulation.links.Post;
import grapevine.simulation.links.RoundLinks;
import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import grapevine.simulation.state.SavedRunChecks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * What clients remember of the messages to all neighbours that have one name, or none: those in transit, and the
 * neighbours' copies of what was sent.
 */
public final class RoundMemory implements NetworkMemory.OfName<RoundMemory> {
    private final RunPlan plan;
    private final Channel channel;
    private final NDManager manager;
    private final RoundLinks links;
    private final String name;
    private final boolean named;
    private final NavigableMap<Long, Post> kept = new TreeMap<>(); // by round, unless nothing was sent in it
    private final List<NDList> known = new ArrayList<>(); // call by call, if messages build on earlier ones
    public final SharesInTransit shares;
    private Post today;
    private int rounds; // that are done

    public RoundMemory(RunPlan plan, String name, NDManager base, RoundLinks links) {
        this.name = name;
        named = !name.isEmpty();
        this.plan = plan;
        this.channel = plan.channel();
        this.manager = base.newSubManager();
        this.links = links;
        shares = new SharesInTransit(manager);
    }

    /** The exchange must then be {@link #end}ed or {@link #cancel}led. */
    @Override
    public Broadcast begin(RoundOutcome outcome, Post post, int[] clients) {
        today = named ? links.copy(post, (int) previous(post.round())) : post;
        long due = (long) today.round() - plan.lateness();
        if (channel.staleness() > 0) due = Objects.requireNonNullElse(kept.floorKey(due), due);
        return new Broadcast(
                name,
                today,
                Optional.ofNullable(plan.lateness() == 0 ? today : kept.get(due)),
                Optional.ofNullable(channel.patience() > 0 ? kept.get(previous(due)) : null),
                List.of(known),
                clients.length == plan.clients() ? Optional.of(shares) : Optional.empty());
    }

    /** The round of the message that precedes that of this round, or -1. Only a name is followed over silent rounds. */
    private long previous(long round) {
        return named ? Objects.requireNonNullElse(kept.lowerKey(round), -1L) : round - 1;
    }

    /** Remembers a round, which took place. Stale messages wait for a round in which the clients merge. */
    public void end(int round) {
        rounds = round + 1;
        boolean silent = today == null || today.sent().isEmpty();
        if (channel.remembers() && !silent) know(copiesAfter(today), Rows::shared);
        shares.end();
        if (!silent) {
            kept.put((long) round, today);
            today = null;
        }
        if (kept.isEmpty()) return;
        long due = (long) rounds - plan.lateness();
        if (named && channel.staleness() > 0) due = Objects.requireNonNullElse(kept.floorKey(due), due);
        if (!silent || channel.staleness() == 0) forget(kept.headMap(channel.patience() > 0 ? previous(due) : due));
    }

    /** Whether messages are kept for as long as the clients are silent. */
    private boolean waits() {
        return channel.staleness() > 0 || (named && channel.patience() > 0);
    }

    private static void forget(Map<Long, Post> posts) {
        posts.values().forEach(post -> post.manager().close());
        posts.clear();
    }

    /** Discards the exchange, which did not take place. */
    public void cancel() {
        shares.cancel();
        if (today != null) today.manager().close();
        today = null;
    }

    @Override
    public Collection<Post> inTransit() {
        return kept.tailMap((long) rounds - plan.lateness()).values();
    }

    /** The neighbours' copies after an exchange. That of a client without links stays as it was. */
    private List<NDList> copiesAfter(Post post) {
        boolean[] linked = post.links().linked();
        if (Rows.all(linked)) return post.sent();
        List<NDList> copies = post.sent().stream().map(NDList::new).toList();
        for (int call = 0; call < Math.min(copies.size(), known.size()); call++) {
            NDList now = copies.get(call), before = Rows.copies(known.get(call), post.manager());
            for (int part = 0; part < Math.min(now.size(), before.size()); part++)
                if (now.get(part).getShape().equals(before.get(part).getShape()))
                    now.set(part, Rows.where(linked, now.get(part), before.get(part)));
        }
        return copies;
    }

    private void know(List<NDList> sent, BiFunction<NDList, NDManager, NDList> keeping) {
        known.forEach(NDList::close);
        known.clear();
        sent.forEach(parts -> known.add(keeping.apply(parts, manager)));
    }

    /** The messages in transit, the oldest first, by round, call and part; then the neighbours' copies. */
    @Override
    public SavedNetwork.Broadcasts save() {
        List<List<NDList>> sent = since(0);
        if (channel.remembers()) sent.add(known);
        return new SavedNetwork.Broadcasts(sent, List.of(), shares.save());
    }

    private List<List<NDList>> since(long first) {
        List<List<NDList>> sent = new ArrayList<>();
        for (long round = Objects.requireNonNullElse(kept.ceilingKey(first), (long) rounds); round < rounds; round++)
            sent.add(kept.containsKey(round) ? kept.get(round).sent() : List.of());
        return sent;
    }

    @Override
    public void check(SavedNetwork.Broadcasts saved) {
        int late = saved.underWay().size() - (channel.remembers() ? 1 : 0);
        SavedRunChecks.requireFit(
                late >= 0 && (late <= (long) channel.delay() + channel.patience() || waits()),
                "messages of " + late + " rounds in flight");
        saved.underWay().forEach(post -> SavedRunChecks.requireRows(post, plan.clients()));
        SavedRunChecks.requireRows(
                saved.shares().stream().map(SavedNetwork.Share::parts).toList(), plan.clients());
    }

    @Override
    public int continueFrom(RoundMemory other, int round, boolean usable) {
        long delay = other.plan.lateness();
        long room = plan.lateness() > delay ? delay : (long) plan.lateness() + channel.patience(); // none arrives twice
        if (waits() && plan.lateness() == delay && channel.patience() == other.channel.patience())
            room = round; // with those that wait
        List<List<NDList>> sent = other.since(usable ? round - room : round);
        sent.replaceAll(calls -> KeptMessage.carried(calls, other.plan, plan));
        if (channel.remembers()) sent.add(usable ? other.known : List.of());
        restore(round, new SavedNetwork.Broadcasts(sent, List.of(), usable ? other.shares.save() : List.of()));
        return other.kept
                .subMap(round - delay, round - (usable ? Math.min(delay, plan.lateness()) : 0))
                .size();
    }

    @Override
    public void restore(int round, SavedNetwork.Broadcasts saved) {
        List<List<NDList>> sent = saved.underWay();
        int late = sent.size() - (channel.remembers() ? 1 : 0);
        if (channel.remembers()) know(sent.get(late), Rows::copies);
        shares.restore(saved.shares());
        rounds = round;
        forget(kept);
        for (int k = 0; k < late; k++) {
            if (sent.get(k).isEmpty()) continue;
            Post post = links.ofAll(round - late + k, 0, (int) previous((long) round - late + k));
            sent.get(k).forEach(parts -> post.sent().add(Rows.copies(parts, post.manager())));
            kept.put((long) post.round(), post);
        }
    }
}
