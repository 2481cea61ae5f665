package grapevine.simulation.network;

import static java.util.Objects.requireNonNull;

import ai.djl.ndarray.NDManager;
import grapevine.checkpoint.RunState;
import grapevine.checkpoint.parts.SavedNetwork;
import grapevine.checkpoint.parts.SavedNetwork.Kept;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.Algorithm;
import grapevine.simulation.links.Post;
import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.SavedRunChecks;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All that the network remembers between rounds, by the name of the message.
 *
 * @param <M> remembers what is sent to all neighbours under one name, or under none
 */
public final class NetworkMemory<M extends NetworkMemory.OfName<M>> {
    private final RunPlan plan;
    private final Function<String, M> fresh;
    private final Map<String, M> byName = new TreeMap<>();
    public final MessageStore store;
    public final ForkHistory history;
    final MessagePattern pattern;

    /** The memory for one name. */
    interface OfName<M> {
        /** Takes part in the exchange of these clients, over the links and with the faults of this post. */
        Broadcast begin(RoundOutcome outcome, Post post, int[] clients);

        SavedNetwork.Broadcasts save();

        /** Rejects what these clients cannot have sent. */
        void check(SavedNetwork.Broadcasts saved);

        void restore(int round, SavedNetwork.Broadcasts saved);

        /**
         * Takes what fits of another run's memory, and returns the number of exchanges whose messages never arrive.
         *
         * @param usable false: all its messages are discarded
         */
        int continueFrom(M other, int round, boolean usable);

        /** The exchanges whose messages to all neighbours have yet to arrive, the oldest first. */
        default Collection<Post> inTransit() {
            return List.of();
        }
    }

    public NetworkMemory(RunPlan plan, NDManager base, Function<String, M> fresh) {
        this.plan = plan;
        this.fresh = fresh;
        store = new MessageStore(base.newSubManager());
        history = new ForkHistory(plan, store);
        pattern = new MessagePattern(plan);
        byName.put(MessageId.UNNAMED, fresh.apply(MessageId.UNNAMED));
    }

    public M of(String name) {
        return byName.computeIfAbsent(name, fresh);
    }

    public Collection<M> all() {
        return byName.values();
    }

    /** The state of a run, with this memory in place of the messages that it has. */
    public <S extends Record & Algorithm.State> RunState<S> addedTo(RunState<S> run) {
        Map<String, SavedNetwork.Broadcasts> named = new TreeMap<>();
        byName.forEach((name, memory) -> named.put(name, memory.save()));
        SavedNetwork.Broadcasts unnamed = requireNonNull(named.remove(MessageId.UNNAMED));
        return new RunState<>(
                run.state(),
                run.draws(),
                unnamed.underWay(),
                run.time(),
                run.upcoming(),
                unnamed.overtaken().stream()
                        .map(pair -> new RunState.Met(pair.one(), pair.other(), pair.round()))
                        .toList(),
                run.buffers(),
                run.privacy(),
                unnamed.shares().stream()
                        .map(one -> new RunState.Shares(one.call(), one.round(), one.parts()))
                        .toList(),
                new SavedNetwork(
                        named,
                        Stream.concat(store.save().stream(), run.network().entries().stream())
                                .toList(),
                        run.network().clients(),
                        run.network().timeline()));
    }

    private static Map<String, SavedNetwork.Broadcasts> broadcasts(RunState<?> saved) {
        SavedRunChecks.requireFit(saved.overtaken().stream().allMatch(Objects::nonNull), "null");
        Map<String, SavedNetwork.Broadcasts> all = new TreeMap<>(saved.network().named());
        all.put(
                MessageId.UNNAMED,
                new SavedNetwork.Broadcasts(
                        saved.underWay(),
                        saved.overtaken().stream()
                                .map(met -> new SavedNetwork.Met(met.one(), met.other(), met.round()))
                                .toList(),
                        saved.shares().stream()
                                .map(one -> new SavedNetwork.Share(one.call(), one.round(), one.parts()))
                                .toList()));
        return all;
    }

    public void check(RunState<?> saved) {
        broadcasts(saved).forEach((name, sent) -> of(name).check(sent));
        for (SavedNetwork.Entry entry : saved.network().entries())
            for (Kept one : entry.kept())
                SavedRunChecks.requireFit(
                        Math.min(one.sender(), one.receiver()) >= 0
                                && Math.max(one.sender(), one.receiver()) < plan.clients(),
                        "a message from client " + one.sender() + " to " + one.receiver());
    }

    public void restore(int round, RunState<?> saved) {
        Map<String, SavedNetwork.Broadcasts> all = broadcasts(saved);
        byName.keySet().retainAll(all.keySet());
        all.forEach((name, sent) -> of(name).restore(round, sent));
        store.restore(saved.network().entries().stream()
                .filter(entry -> !entry.key().use().ofClients())
                .toList());
    }

    /** See {@link OfName#continueFrom}. */
    public int continueFrom(NetworkMemory<M> other, int round, boolean usable) {
        int lost = 0;
        for (var theirs : other.byName.entrySet())
            lost = Math.max(lost, of(theirs.getKey()).continueFrom(theirs.getValue(), round, usable));
        List<SavedNetwork.Entry> entries = other.store.save();
        store.restore(entries.stream()
                .filter(entry -> usable && keeps(entry.key().use()))
                .toList());

        if (usable) return lost;
        return Math.max(lost, (int) entries.stream()
                .filter(entry -> entry.key().use() == Use.IN_TRANSIT)
                .flatMap(entry -> entry.kept().stream().map(Kept::round))
                .distinct()
                .count());
    }

    /** What a plan does not update would be out of date at a later fork. */
    private boolean keeps(Use use) {
        return switch (use) {
            case IN_TRANSIT, DROPPED, PHASE -> true;
            case BACKLOG -> plan.channel().compress() != null;
            case COPY, RESIDUAL -> plan.channel().remembers();
            case REFERENCE, ANSWER -> history.keepsReferences();
            case AGGREGATE -> plan.centresOnLastAggregate();
            case DOWNLINK -> plan.compressesAnswers();
            case MEMORY, WEIGHTS, OPTIMIZER, MARK, FROZEN -> false; // the clients keep these
        };
    }
}
