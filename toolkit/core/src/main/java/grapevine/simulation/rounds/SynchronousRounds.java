package grapevine.simulation.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.base.Records;
import grapevine.checkpoint.RunState;
import grapevine.core.Algorithm;
import grapevine.core.arrays.NotFinite;
import grapevine.core.traits.Activity;
import grapevine.core.traits.SendsNothing;
import grapevine.machine.Parallel;
import grapevine.simulation.cost.Durations;
import grapevine.simulation.cost.Traffic;
import grapevine.simulation.links.Post;
import grapevine.simulation.links.RoundLinks;
import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.local.DivergenceSearch;
import grapevine.simulation.local.LocalRound;
import grapevine.simulation.local.StepCounts;
import grapevine.simulation.network.Exchange;
import grapevine.simulation.network.ForkHistory;
import grapevine.simulation.network.MessageLog;
import grapevine.simulation.network.Network;
import grapevine.simulation.network.NetworkMemory;
import grapevine.simulation.network.RoundMemory;
import grapevine.simulation.network.SilentNetwork;
import grapevine.simulation.plan.LocalColumns;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import grapevine.simulation.state.SavedRunChecks;
import grapevine.simulation.state.States;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * All clients together, round by round. All arrays of a round live in that round's manager; when the round ends, the
 * state moves to the next one and the rest is freed.
 */
public final class SynchronousRounds<S extends Record & Algorithm.State> extends Execution<S> {

    private final RoundLinks links;
    private final NetworkMemory<RoundMemory> memory;
    private final Optional<ProtocolRounds> protocol; // if one replaces the server

    private final int[] clients;
    private final Set<NDArray> writable = Collections.newSetFromMap(new IdentityHashMap<>()); // see Cohort
    private double time;

    public SynchronousRounds(RunPlan plan, Algorithm<S> algorithm, NDManager base, float[] initialModel) {
        super(plan, algorithm, base, initialModel);
        requireMemoryless();
        clients = IntStream.range(0, plan.clients()).toArray();
        links = new RoundLinks(plan, base, type, this::decide);
        memory = new NetworkMemory<>(plan, base, name -> new RoundMemory(plan, name, base, links));
        protocol = plan.mixing().graphs() instanceof ProtocolRounds rounds ? Optional.of(rounds) : Optional.empty();
        if (protocol.isPresent()) traffic.forgetClients();
    }

    /** A step without gradients is a pure exchange only if the state consists of the models alone. */
    private void requireMemoryless() {
        if (plan.training().gossipsOn() && Records.components(state()).size() > 1)
            throw new IllegalArgumentException("gossipUntil(V) needs an algorithm whose state is the models alone,"
                    + " such as gossipSgd(), got " + plan.algorithm());
    }

    @Override
    public PendingRound nextRound() {
        OptionalInt replayed = algorithm.replays(round() - algorithmStart());
        replayed.ifPresent(first -> Records.require(
                first >= 0 && first < round(),
                algorithm.getClass().getSimpleName() + ".replays(" + (round() - algorithmStart())
                        + ") needs to give one of the " + round() + " rounds so far, counted from 0, got " + first
                        + "; choose it in the fork of a trained run, or return OptionalInt.empty() for a new round"));
        if (clock.begin(round(), time, replayed)) forgetActivity();
        return new Pending();
    }

    /** A round of all clients that are present. */
    @SuppressWarnings("NullAway.Init") // the steps of the round fill its fields in turn
    private final class Pending implements PendingRound {
        private RoundOutcome outcome;
        private Optional<Cohort> cohort; // the clients whose rows the algorithm gets, unless it gets all
        private Optional<MessageLog.Page> page = Optional.empty();
        private Runnable restoreThreads = () -> {};
        private Work work;
        private Durations durations;

        Pending() {
            choose();
        }

        private void choose() {
            outcome = decide(round());
            cohort = cohorts.cohort(
                            outcome, plan.clients(), memory.store, localColumns(), SynchronousRounds.this::equalModels)
                    .filter(any -> !sharesInTransit());
        }

        /** If the time that the clients have taken shows that others take part, the round is decided and done again. */
        @Override
        public void runSteps() {
            while (!attempt()) {
                close();
                forgetActivity();
                choose();
            }
            countGradients(work.local);
        }

        private boolean attempt() {
            cohort.ifPresent(some -> restoreThreads = Parallel.beginAlone(
                    plan.engine(), some.clients().length * state().models().size(1)));
            page = newPage();
            work = new Work(outcome, cohort, page, Optional.empty());
            return clock.confirms(work.sent, work.local);
        }

        @Override
        public void check() {
            options.check(work.last, work.local, !outcome.unanswered(), state());
            if (!calls.finite(work.after, work.last)) throw diverged(outcome, cohort, work.local.clients());
            // What the network sends beside the algorithm's messages follows from a round that has passed.
            protocol.ifPresent(own -> own.recount(round(), work.sent));
            clock.addMissed(work.sent);
        }

        @Override
        public long bytes() {
            return work.sent.bytes;
        }

        @Override
        public void commit() {
            int t = round();
            durations = new Durations(plan, work.local.clients());
            double duration = protocol.isPresent()
                    ? protocol.get().duration(t, work.sent)
                    : new RoundDuration(plan, t, durations, trace)
                            .of(work.local, work.sent, !(algorithm instanceof SendsNothing));
            protocol.ifPresent(own -> own.warnIfStopped(t));
            Optional<NDArray> before = clock.modelToKeep(state().models()); // a cohort may write into the models
            accept(nextState(), work.local, outcome::present);
            work.exchange.commit();
            page.ifPresent(MessageLog.Page::end);
            usage().endRound();
            for (RoundMemory each : memory.all()) each.end(t);
            time = clock.end(duration);
            clock.commit(before, traffic);
        }

        /** The state of all clients. The server of an algorithm in phases gives all of them the weights that it shares. */
        private S nextState() {
            if (cohort.isEmpty()) writable.clear();
            S all = cohort.map(some -> work.local.memory().sharesAll() ? state() : merged(some, work))
                    .orElse(work.after);
            return work.local
                    .memory()
                    .shared()
                    .map(weights -> States.changed(all, (name, X) -> weights.in((NDArray) X)))
                    .orElse(all);
        }

        @Override
        public void count() {
            if (!work.sent.toDropouts.isEmpty())
                for (int client : outcome.dropouts()) traffic.addJob(client, 0, work.sent.toDropouts);
            traffic.add(work.sent, plan.mixing().timeline().selects() ? new double[0] : durations.busy);
            peer().ifPresent(real -> traffic.replace(real.messagesSent(), real.bytesSent(), null));
        }

        @Override
        public void close() {
            try {
                memory.all().forEach(RoundMemory::cancel);
                page.ifPresent(MessageLog.Page::close);
                page = Optional.empty();
                freeRound();
            } finally {
                restoreThreads.run();
                restoreThreads = () -> {};
            }
        }
    }

    /** A real peer cannot repeat the round to find the cause, since that would send its messages again. */
    private IllegalStateException diverged(RoundOutcome outcome, Optional<Cohort> cohort, int[] active) {
        if (peerClient().isEmpty())
            return diverged(active, search -> new Work(outcome, cohort, Optional.empty(), Optional.of(search)).after);
        return new NotFinite("round " + (round() + 1) + ": the state of client "
                + peerClient().getAsInt()
                + " is not finite; choose a smaller learning rate, or simulate the experiment to find the cause");
    }

    private S merged(Cohort cohort, Work work) {
        String name = algorithm.getClass().getSimpleName();
        cohort.requireRows(state(), work.after, name);
        // Some defences give each client a result of its own, of which the server takes the first.
        if (!plan.shipped() && plan.consensus() == null)
            cohort.requireOneModel(
                    work.after.models(),
                    work.answered,
                    name,
                    plan.calls(work.local.counts().most()) > 1);
        S merged = cohort.merged(state(), work.after, work.answered, work.local.outcome()::present, writable);
        if (cohort.served()) fromServer = Optional.of(merged.models());
        return merged;
    }

    /** The steps of one round, with all that they leave behind. Nothing of it has taken effect yet. */
    private final class Work {
        final Traffic sent;
        final LocalRound local;
        final boolean answered; // whether a server has a new model for its clients
        final S after;
        Exchange exchange; // the last one
        Step last;
        private final Optional<MessageLog.Page> page;
        private final Optional<DivergenceSearch> search;
        private final NDArray first; // the models before the round

        Work(
                RoundOutcome outcome,
                Optional<Cohort> cohort,
                Optional<MessageLog.Page> page,
                Optional<DivergenceSearch> search) {
            this.page = page;
            this.search = search;
            int[] active = cohort.map(Cohort::clients).orElse(clients);
            sent = new Traffic(plan, active);
            S start = cohort.map(some -> some.rows(state(), here().newSubManager(), writable))
                    .orElse(state());
            plan.poisonIn(outcome.round());
            local = local(outcome, active, StepCounts.of(plan, active, outcome::present), here(), page);
            first = cohort.isEmpty()
                    ? start.models()
                    : Rows.view(start.models(), here()); // it outlives the local steps
            page.ifPresent(log -> log.details.began(active, start.models(), clock.staleness(active), outcome::present));
            int steps = plan.calls(local.counts().most()) - 1;
            S now = steps == 0 ? start : localSteps(start, steps);
            exchange = beginExchange(0, first, now);
            last = begin(now, steps, exchange);
            now = gossiped(ended(now, calls.step(now, last)));

            answered = IntStream.of(active).anyMatch(outcome::present) && !exchange.leftUnanswered();
            after = cohort.isEmpty() ? withAbsent(now) : now;
        }

        private S localSteps(S start, int steps) {
            Network silent = new SilentNetwork(local.clients().length, usage());
            Optional<S> atOnce = calls.localSteps(start, begin(start, 0, silent), steps);
            if (atOnce.isPresent()) {
                local.requests().tookShortcut();
                return ended(start, atOnce.get());
            }
            S now = start;
            for (int h = 0; h < steps; h++) now = ended(now, calls.step(now, begin(now, h, silent)));
            return now;
        }

        /** The local step h of this round. */
        private Step begin(S now, int h, Network network) {
            long[] steps = new long[local.clients().length];
            Arrays.setAll(steps, row -> local.counts().done(row, plan.drawnAs(round()), h));
            return new Step(SynchronousRounds.this, now, time, local, h, steps, true, network, search);
        }

        /** Forgets an exchange that has not ended. The clients had some models before their steps to this state. */
        private Exchange beginExchange(int number, NDArray before, S now) {
            memory.all().forEach(RoundMemory::cancel);
            NDManager scope = now.models().getManager();
            var start = new Exchange.Start(() -> shared(before, scope), () -> shared(first, scope));
            Post post = links.of(local.outcome(), local.clients(), number, round() - 1);
            return new Exchange(SynchronousRounds.this, memory, local.outcome(), post, sent, start, page);
        }

        /** The state after the further exchanges of {@code gossipUntil}. Their steps have their own numbers, below the others. */
        private S gossiped(S start) {
            S now = start;
            double V = spread(now);
            for (int gossip = 1; plan.training().gossipUntil() < V; gossip++, V = spread(now)) {
                if (V == Double.POSITIVE_INFINITY) throw search(clients).apart();
                if (gossip > Durations.MOST_GOSSIPS) throw endless(now);
                exchange = beginExchange(gossip, now.models(), now);
                long[] steps = new long[clients.length];
                Arrays.fill(steps, -Durations.exchange(plan.drawnAs(round()), gossip));
                LocalRound idle = local(
                        local.outcome(),
                        clients,
                        StepCounts.equal(clients.length, plan.training().localSteps()),
                        here(),
                        page);
                last = new Step(SynchronousRounds.this, now, time, idle, 0, steps, false, exchange, search);
                now = ended(now, calls.step(now, last));
            }
            return now;
        }

        /**
         * The state in which absent clients have their earlier rows. With a server, all have its shared layers, which stay as they
         * were if no upload has arrived. A server without a model then sends none.
         */
        private S withAbsent(S now) {
            if (peerClient().isPresent())
                return States.where(Rows.mask(clients.length, local.outcome()::computes), now, name -> true, state());
            boolean[] there = Rows.mask(clients.length, local.outcome()::present);
            boolean ofServer = cohorts.oneModel() && (answered || holdsOneModel());
            if ((Rows.all(there) && (answered || !ofServer)) || local.memory().sharesAll()) return now;
            S kept = States.where(there, now, name -> !(ofServer && name.equals("models")), state());
            if (ofServer && !answered)
                kept = States.where(new boolean[clients.length], kept, "models"::equals, state());
            LocalColumns columns = localColumns();
            if (!ofServer || !columns.any()) return kept;
            NDArray common = columns.shared(kept.models());
            NDArray own = Rows.where(there, columns.local(now.models()), columns.local(state().models()));
            return States.changed(kept, (name, value) -> name.equals("models") ? columns.joined(common, own) : value);
        }
    }

    private boolean sharesInTransit() {
        return memory.all().stream().anyMatch(each -> !each.shares.isEmpty());
    }

    @Override
    IntFunction<Activity> activityByRound() {
        return plan.served() ? ServerActivity.of(plan) : t -> Activity.EQUAL;
    }

    @Override
    IntPredicate available(int t) {
        return plan.mixing()
                .available(plan.streams(), t, t < round() ? plan.mixing().inTrace(t) : time);
    }

    /** Frees all of a step but its result. */
    private S ended(S before, S after) {
        NDManager scratch = before.models().getManager();
        States.attach(after, here().newSubManager());
        States.attach(state(), here());
        if (scratch != here()) scratch.close();
        return after;
    }

    /** V, sum_i ||x_i - mean||^2 without local layers; infinity is detected elsewhere. */
    private double spread(S now) {
        if (!plan.training().gossipsOn()) return 0;
        try (NDManager scope = base.newSubManager()) {
            NDArray X = now.models().duplicate();
            X.attach(scope);
            NDArray shared = localColumns().shared(X);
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
                round() + 1,
                plan.training().gossipUntil(),
                Durations.MOST_GOSSIPS,
                spread(now)));
    }

    /** Passes rounds that others have done. Each takes one unit of virtual time, as it does for real peers. */
    public void skipTo(int later) {
        replace(state(), Math.max(round(), later));
        time = round();
    }

    @Override
    ForkHistory history() {
        return memory.history;
    }

    @Override
    public double time() {
        return time;
    }

    @Override
    public RunState<S> save(List<NDArray> draws) {
        return memory.addedTo(saved(draws, null));
    }

    @Override
    void check(RunState<S> saved) {
        SavedRunChecks.requireFit(saved.time() >= 0 && Double.isFinite(saved.time()), "the time " + saved.time());
        memory.check(saved);
        if (saved.network().timeline() != null)
            clock.check(saved.network().timeline(), state().models().getShape());
    }

    @Override
    void restoreNetwork(RunState<S> saved) {
        time = saved.time();
        clock.restore(Optional.ofNullable(saved.network().timeline()));
        memory.restore(round(), saved);
    }

    @Override
    void continueFrom(Execution<?> other, boolean messages, Consumer<String> notes) {
        writable.clear();
        time = other.time();
        clock.continueFrom(other, messages).ifPresent(notes);
        int lost = memory.continueFrom(((SynchronousRounds<?>) other).memory, round(), messages);
        if (lost > 0)
            notes.accept("the messages of " + (lost == 1 ? "one round" : lost + " rounds") + " in transit"
                    + (sharesInTransit() ? ", except for their shares" : ""));
    }
}
