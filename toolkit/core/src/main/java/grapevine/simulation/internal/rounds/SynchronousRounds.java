package grapevine.simulation.internal.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.checkpoint.RunState;
import grapevine.core.Algorithm;
import grapevine.core.NotFinite;
import grapevine.core.Records;
import grapevine.core.internal.messages.SendsNothing;
import grapevine.machine.Parallel;
import grapevine.machine.Windows;
import grapevine.simulation.internal.Rows;
import grapevine.simulation.internal.SavedRunChecks;
import grapevine.simulation.internal.States;
import grapevine.simulation.internal.cost.Durations;
import grapevine.simulation.internal.cost.Traffic;
import grapevine.simulation.internal.cost.Transfer;
import grapevine.simulation.internal.links.Post;
import grapevine.simulation.internal.links.RoundLinks;
import grapevine.simulation.internal.local.DivergenceSearch;
import grapevine.simulation.internal.local.LocalRound;
import grapevine.simulation.internal.local.StepCounts;
import grapevine.simulation.internal.network.Exchange;
import grapevine.simulation.internal.network.ForkHistory;
import grapevine.simulation.internal.network.MessageLog;
import grapevine.simulation.internal.network.Network;
import grapevine.simulation.internal.network.NetworkMemory;
import grapevine.simulation.internal.network.RoundMemory;
import grapevine.simulation.internal.network.SilentNetwork;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * All clients together, round by round. All arrays of a round live in that round's manager; when the round ends, the
 * state moves to the next one and the rest is freed.
 */
public final class SynchronousRounds<S extends Record & Algorithm.State> extends Execution<S> {
    private static final int MOST_GOSSIPS = 10_000;

    private final RoundLinks links;
    private final NetworkMemory<RoundMemory> memory;
    private final ProtocolRounds protocol; // null: none replaces the server

    private final int[] clients;
    private final Set<NDArray> writable = Collections.newSetFromMap(new IdentityHashMap<>()); // see Cohort
    private Optional<NDArray> fromServer = Optional.empty(); // the models that the last cohort gave to all
    private double time;
    private Exchange exchange; // the last one
    private boolean[] taken = {}; // whether each client took part in the last round
    private Traffic sent; // in the last round
    private LocalRound local; // of the last round

    public SynchronousRounds(
            RunPlan plan, Algorithm<S> algorithm, NDManager base, float[] initialModel, Legacy legacy) {
        super(plan, algorithm, base, initialModel, legacy);
        requireMemoryless();
        clients = IntStream.range(0, plan.clients()).toArray();
        links = new RoundLinks(plan, base, type, before -> earlier.apply(before));
        memory = new NetworkMemory<>(plan, base, name -> new RoundMemory(plan, name, base, links));

        protocol = plan.mixing().graphs() instanceof ProtocolRounds rounds ? rounds : null;
        if (protocol != null) traffic.forgetClients();
    }

    /** A step without gradients is a pure exchange only if the state consists of the models alone. */
    private void requireMemoryless() {
        if (plan.training().gossipsOn() && Records.components(state).size() > 1)
            throw new IllegalArgumentException("gossipUntil(V) needs an algorithm whose state is the models alone,"
                    + " such as gossipSgd(), got " + plan.algorithm());
    }

    @Override
    public boolean advance() {
        if (clock.begin(round, time)) participantsChanged();
        while (true) {
            long counted = gradients;
            Outcome outcome = attempt();
            if (outcome != Outcome.OTHER_CLIENTS) return outcome == Outcome.DONE;
            gradients = counted;
            participantsChanged();
        }
    }

    private enum Outcome {
        DONE,
        OVER_BUDGET,
        OTHER_CLIENTS
    }

    private Outcome attempt() {
        Cohort cohort = plan.mixing().complete() || sharesInTransit() || (!plan.served() && memory.store.inTransit())
                ? null
                : Cohort.of(plan, round, participating(), this::equalModels).orElse(null);
        if (cohort == null) {
            long start = System.nanoTime();
            Outcome done = advance(null);
            if (done == Outcome.DONE && absentTime.avoidable) absentTime.countRound(System.nanoTime() - start, taken);
            return done;
        }
        Outcome[] done = new Outcome[1];
        long numbers = cohort.clients().length * state.models().getShape().get(1);
        Parallel.alone(plan.engine(), numbers, () -> done[0] = advance(cohort));
        return done[0];
    }

    private boolean equalModels() {
        return (fromServer.isPresent() && fromServer.get() == state.models()) || Windows.equalRows(state.models());
    }

    /** @param cohort the clients whose rows the algorithm gets; null: all */
    private Outcome advance(Cohort cohort) {
        try {
            S next = steps(cohort, null);
            if (!clock.confirms(sent, local)) return Outcome.OTHER_CLIENTS;
            checkRound(local, !plan.served() || exchange.reachesServer());
            if (!finite(next))
                throw peer == null ? diverged(active(cohort), search -> steps(cohort, search)) : peerDiverged();
            if (protocol != null) protocol.recount(round, sent);
            clock.addMissed(sent);
            if (!affordable(sent)) return Outcome.OVER_BUDGET;
            Durations durations = new Durations(plan, sent.clients);
            double duration = protocol == null
                    ? new RoundDuration(plan, round, durations, trace)
                            .of(
                                    participating(),
                                    local,
                                    sent,
                                    () -> !(algorithm instanceof SendsNothing) && !rules().foundSilent())
                    : protocol.duration(round, sent);
            if (protocol != null) protocol.warnIfStopped(round);
            if (cohort == null) writable.clear();
            else next = local.memory().sharesAll() ? state : merged(cohort, next);
            next = withShared(next);
            taken = participating();
            boolean[] counted = counted();
            succeeded(local, client -> participating()[client], client -> counted[client]);
            exchange.commit();
            page.ifPresent(MessageLog.Page::end);
            usage().endRound();
            for (RoundMemory each : memory.all()) each.end(round);
            time = clock.end(duration);
            clock.commit(state.models(), traffic);
            turnout.count(round, taken);
            state = next;
            round++;
            traffic.add(sent, plan.mixing().timeline().selects() ? new double[0] : durations.busy);
            if (peer != null) traffic.replace(peer.messagesSent(), peer.bytesSent(), null);
            return Outcome.DONE;
        } finally {
            memory.all().forEach(RoundMemory::cancel);
            page.ifPresent(MessageLog.Page::close);
            keep(state);
        }
    }

    /** A real peer cannot repeat the round to find the cause, since that would send its messages again. */
    private NotFinite peerDiverged() {
        return new NotFinite("round " + (round + 1) + ": the state of client " + peer.client()
                + " is not finite; choose a smaller learning rate, or simulate the experiment to find the cause");
    }

    /** The state after the server of an algorithm in phases has given all clients the weights that it shares. */
    private S withShared(S all) {
        return local.memory()
                .shared()
                .map(weights -> States.changed(all, (name, X) -> weights.in((NDArray) X)))
                .orElse(all);
    }

    private int[] active(Cohort cohort) {
        return cohort == null ? clients : cohort.clients();
    }

    private S merged(Cohort cohort, S after) {
        String name = plan.algorithm().getClass().getSimpleName();
        Cohort kept = cohort.keeping(counted());
        kept.requireRows(state, after, name);
        // Some defences give each client a result of its own, of which the server takes the first.
        if (!plan.shipped() && !earlierRelease && plan.consensus() == null)
            kept.requireOneModel(after.models(), name, plan.calls(local.counts().most()) > 1);
        S merged = kept.merged(state, after, writable);
        if (cohort.served()) fromServer = Optional.of(merged.models());
        return merged;
    }

    /** The local steps of one round; the state before the round stays alive until {@link #keep}. */
    private S steps(Cohort cohort, DivergenceSearch search) {
        page.ifPresent(MessageLog.Page::close);
        newPage();
        int[] active = active(cohort);
        sent = new Traffic(plan, active);
        S start = cohort == null ? state : cohort.rows(state, here.newSubManager(), writable);
        local = local(active, StepCounts.of(plan, active, client -> participating()[client]), here);
        int last = plan.calls(local.counts().most()) - 1;
        NDArray first =
                cohort == null ? state.models() : Rows.view(start.models(), here); // it outlives the local steps
        page.ifPresent(log ->
                log.details.began(active, start.models(), clock.staleness(active), client -> participating()[client]));
        S now = last == 0 ? start : localSteps(start, last, search);
        beginExchange(
                cohort == null ? links.post(round, 0) : links.post(round, active, cohort.weights(), cohort.taking()),
                first,
                first,
                now);
        now = ended(now, step(now, begin(now, last, exchange, search)));
        double V = spread(now);
        for (int gossip = 1; plan.training().gossipUntil() < V; gossip++) {
            if (V == Double.POSITIVE_INFINITY) throw search(clients).apart();
            if (gossip > MOST_GOSSIPS) throw endless(now);
            beginExchange(links.post(round, gossip), now.models(), first, now);
            now = ended(now, step(now, beginGossip(now, gossip, exchange, search)));
            V = spread(now);
        }
        return cohort == null ? withAbsent(now) : now;
    }

    /** Forgets an exchange that has not ended. The clients had these models before their steps to this state, and before the round. */
    private void beginExchange(Post post, NDArray before, NDArray first, S now) {
        memory.all().forEach(RoundMemory::cancel);
        NDManager scope = now.models().getManager();
        var start = new Exchange.Start(() -> shared(before, scope), () -> shared(first, scope));
        exchange = new Exchange(this, memory, post, sent, start, page);
    }

    private boolean sharesInTransit() {
        return memory.all().stream().anyMatch(each -> !each.shares.isEmpty());
    }

    private S localSteps(S start, int steps, DivergenceSearch search) {
        Network silent = new SilentNetwork(local.clients().length, usage());
        Optional<S> atOnce = localSteps(start, begin(start, 0, silent, search), steps);
        if (atOnce.isPresent()) {
            local.requests().tookShortcut();
            return ended(start, atOnce.get());
        }
        S now = start;
        for (int h = 0; h < steps; h++) now = ended(now, step(now, begin(now, h, silent, search)));
        return now;
    }

    /** The clients that keep what they computed in this round. One that sends no upload has none dropped. */
    private boolean[] counted() {
        if (!plan.served() || plan.channel().drop() == 0) return participating();
        boolean[] counted = participating().clone(), arrives = contributing();
        for (Transfer call : sent.calls())
            if (call.leg() == Transfer.Leg.TO_SERVER)
                call.forEach((row, same, bytes) -> counted[sent.clients[row]] = arrives[sent.clients[row]]);
        return counted;
    }

    @Override
    public NDArray serverModel(NDManager owner) {
        return equalModels() ? Rows.window(state.models(), 0, owner) : super.serverModel(owner);
    }

    /** The same, but clients that did not take part keep their state; with a server, they get its shared layers. */
    private S withAbsent(S after) {
        if (peer != null) {
            boolean[] own = new boolean[clients.length];
            own[peer.client()] = true;
            return States.where(own, after, name -> true, state);
        }
        if ((plan.mixing().complete() && !plan.served()) || local.memory().sharesAll()) return after;
        boolean[] there = counted();
        if (Rows.all(there)) return after;
        boolean answered =
                Cohort.oneModel(plan) && IntStream.range(0, there.length).anyMatch(i -> there[i]);
        S kept = States.where(there, after, name -> !(answered && name.equals("models")), state);
        if (!answered || !localColumns.any()) return kept;
        NDArray own = Rows.where(there, localColumns.local(after.models()), localColumns.local(state.models()));
        return States.changed(
                kept,
                (name, value) ->
                        name.equals("models") ? localColumns.joined(localColumns.shared(after.models()), own) : value);
    }

    /** The local step h of this round. */
    private Step begin(S now, int h, Network network, DivergenceSearch search) {
        long[] steps = new long[local.clients().length];
        for (int row = 0; row < steps.length; row++) steps[row] = local.counts().done(row, round, h);
        return new Step(this, now, time, local, h, steps, true, network, Optional.ofNullable(search));
    }

    /** A further exchange of this round. Steps without gradients have their own numbers, below the others. */
    private Step beginGossip(S now, int gossip, Exchange exchange, DivergenceSearch search) {
        long[] steps = new long[clients.length];
        Arrays.fill(steps, -exchange(round, gossip));
        LocalRound idle =
                local(clients, StepCounts.equal(clients.length, plan.training().localSteps()), here);
        return new Step(this, now, time, idle, 0, steps, false, exchange, Optional.ofNullable(search));
    }

    /** Frees all of a step but its result. */
    private S ended(S before, S after) {
        NDManager scratch = before.models().getManager();
        NDManager fresh = here.newSubManager();
        States.attach(after, fresh);
        States.attach(state, here);
        if (scratch != here) scratch.close();
        return after;
    }

    /** Moves this state to its own manager, and frees everything else from the round. */
    private void keep(S kept) {
        NDManager fresh = base.newSubManager();
        States.attach(kept, fresh);
        here.close();
        here = fresh;
    }

    static long exchange(int round, int number) {
        return (long) round * (MOST_GOSSIPS + 1) + number;
    }

    /** V, sum_i ||x_i - mean||^2 without local layers; infinity is detected elsewhere. */
    private double spread(S now) {
        if (!plan.training().gossipsOn()) return 0;
        try (NDManager scope = base.newSubManager()) {
            NDArray X = now.models().duplicate();
            X.attach(scope);
            NDArray shared = localColumns.shared(X);
            return shared.sub(shared.mean(new int[] {0}, true))
                    .square()
                    .sum()
                    .toType(DataType.FLOAT64, false)
                    .getDouble();
        }
    }

    private IllegalStateException endless(S now) {
        return new IllegalStateException(String.format(
                Locale.ROOT,
                "round %d: gossipUntil(%s) needs at most %d exchanges to get there, got V = %.3g after them;"
                        + " choose a larger V",
                round + 1,
                plan.training().gossipUntil(),
                MOST_GOSSIPS,
                spread(now)));
    }

    /** Passes rounds that others have done. Each takes one unit of virtual time, as it does for real peers. */
    public void skipTo(int later) {
        round = Math.max(round, later);
        time = round;
    }

    @Override
    public ForkHistory history() {
        return memory.history;
    }

    @Override
    public double time() {
        return time;
    }

    @Override
    public RunState<S> save(List<NDArray> draws) {
        return memory.addedTo(saved(draws, null, false));
    }

    @Override
    public void check(RunState<S> saved) {
        SavedRunChecks.requireFit(saved.time() >= 0 && Double.isFinite(saved.time()), "the time " + saved.time());
        memory.check(saved);
        if (saved.network().timeline() != null) clock.check(saved.network().timeline(), shape);
    }

    @Override
    public void restore(RunState<S> saved) {
        time = saved.time();
        clock.restore(Optional.ofNullable(saved.network().timeline()));
        memory.restore(round, saved);
    }

    @Override
    void continueFrom(Execution<?> other, boolean messages, Consumer<String> notes) {
        writable.clear();
        time = other.time();
        clock.continueFrom(other, messages).ifPresent(notes);
        int lost = memory.continueFrom(((SynchronousRounds<?>) other).memory, round, messages);
        if (lost > 0)
            notes.accept("The messages of " + (lost == 1 ? "one round" : lost + " rounds") + " are lost in transit"
                    + (sharesInTransit() ? ", except for their shares." : "."));
    }
}
