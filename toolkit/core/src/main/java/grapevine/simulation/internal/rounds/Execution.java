package grapevine.simulation.internal.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.checkpoint.RunState;
import grapevine.checkpoint.internal.SavedNetwork;
import grapevine.core.Algorithm;
import grapevine.core.Batch;
import grapevine.core.NotFinite;
import grapevine.core.Records;
import grapevine.core.Snapshot;
import grapevine.core.internal.Activity;
import grapevine.core.internal.CommonStart;
import grapevine.core.internal.networks.NetworkTask;
import grapevine.core.internal.shift.Shiftable;
import grapevine.internal.stored.EarlierRule;
import grapevine.machine.Windows;
import grapevine.machine.internal.fusion.InitialRows;
import grapevine.machine.internal.fusion.SparseRows;
import grapevine.simulation.internal.AlgorithmUsage;
import grapevine.simulation.internal.RealPeer;
import grapevine.simulation.internal.Rows;
import grapevine.simulation.internal.States;
import grapevine.simulation.internal.clients.ClientRun;
import grapevine.simulation.internal.clients.MemoryTables;
import grapevine.simulation.internal.cost.Traffic;
import grapevine.simulation.internal.cost.TrafficTotals;
import grapevine.simulation.internal.links.FaultDraws;
import grapevine.simulation.internal.local.ArchitectureMark;
import grapevine.simulation.internal.local.Batches;
import grapevine.simulation.internal.local.ClientMemory;
import grapevine.simulation.internal.local.Directions;
import grapevine.simulation.internal.local.DivergenceSearch;
import grapevine.simulation.internal.local.LocalRound;
import grapevine.simulation.internal.local.OptimizerBuffers;
import grapevine.simulation.internal.local.PrivacyLedger;
import grapevine.simulation.internal.local.PrivacyRules;
import grapevine.simulation.internal.local.PrivateGradients;
import grapevine.simulation.internal.local.Requests;
import grapevine.simulation.internal.local.StepContext;
import grapevine.simulation.internal.local.StepCounts;
import grapevine.simulation.internal.network.ExchangeContext;
import grapevine.simulation.internal.network.ForkHistory;
import grapevine.simulation.internal.network.MessageLog;
import grapevine.simulation.internal.network.ObservedReferences;
import grapevine.simulation.internal.network.RunRules;
import grapevine.simulation.internal.network.Transport;
import grapevine.simulation.internal.network.UsageRecorder;
import grapevine.simulation.internal.plan.LocalColumns;
import grapevine.simulation.internal.plan.RoundNetwork;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Advances the clients' state round by round. A round that is interrupted or fails has no effect: the state stays that
 * of the last complete round.
 *
 * @param <S> the algorithm's state
 */
public abstract class Execution<S extends Record & Algorithm.State> implements StepContext, ExchangeContext {
    private static Function<Object, Execution<?>> ofSimulation;

    public final RunPlan plan;
    public final TraceLimits trace;
    public final RoundClock clock;
    public final Turnout turnout;
    public final NDManager base;
    public final TrafficTotals traffic;
    public final AbsentClientsTime absentTime;
    final Batches batches;
    public final OptimizerBuffers buffers;
    public final ClientMemory clientMemory;
    final Optional<ClientRun> clientRun; // if the algorithm is written client by client
    public final PrivacyLedger ledger; // null: the plan promises no privacy
    public final DataType type;
    final LocalColumns localColumns;
    public final Algorithm<S> algorithm;
    public final Shape shape;
    public final List<String> watched; // the components of the state that are finite at the start
    private boolean seenUnchanged; // whether a step was seen not to change the state before it
    private Step lastStep;
    private boolean[] taking; // whether each client takes part in the round takingAt
    private int takingAt = -1;
    private double totalSamples; // 0: not counted yet
    private IntFunction<Activity> activity; // by round; null: the algorithm has not asked
    public NDManager here;
    public S state;
    public int round;
    int ahead; // by how much the round is set beyond those that are done, during a pairwise exchange
    public int algorithmStart; // the round at which the algorithm's state was initialised
    public IntFunction<RoundNetwork> earlier = round -> null; // of rounds before a fork; null: the plan's
    public MessageLog log; // null: nobody has asked for the messages
    public RealPeer peer; // the only client that is computed; null: all are
    public long gradients; // one per example, since this execution began
    public Transport transport = Transport.SIMULATED;
    public boolean earlierRelease; // whether a release up to 0.6.0 has begun the run
    public Consumer<AlgorithmUsage> usageCheck = used -> {}; // may refuse a round before it takes effect
    Optional<MessageLog.Page> page = Optional.empty(); // of the round that is being computed
    boolean optionsChecked; // against what the algorithm does in a round
    private boolean awaitsSteps; // whether the rounds of that check have taken no local steps
    private final UsageRecorder usage;
    private int checkedChanges; // of the usage
    private final RunRules today, ofEarlierRelease;
    private final Runnable localLayersTrial;
    private final RoundNetwork present;
    public long budget = Long.MAX_VALUE; // bytes

    /**
     * What a run takes from the rules of earlier releases. Neither does anything until it is asked.
     *
     * @param rules those under which a run of release 0.6.0 or before goes on
     * @param localLayersTrial rejects an algorithm that takes one client's local layers for another's
     */
    public record Legacy(Function<Execution<?>, RunRules> rules, Consumer<Execution<?>> localLayersTrial) {}

    /** Called by the class of simulations, which thus needs no public method for {@link #of}. */
    public static void declare(Function<Object, Execution<?>> access) {
        ofSimulation = access;
    }

    /** The execution behind a simulation. */
    public static Execution<?> of(Object simulation) {
        return ofSimulation.apply(simulation);
    }

    /** @param base owns all native memory of the run */
    Execution(RunPlan plan, Algorithm<S> algorithm, NDManager base, float[] initialModel, Legacy legacy) {
        this.plan = plan;
        trace = new TraceLimits(plan);
        clock = new RoundClock(plan, trace, base);
        turnout = new Turnout(plan);
        this.algorithm = algorithm;
        this.base = base;
        traffic = new TrafficTotals(plan.clients());
        absentTime = new AbsentClientsTime(plan);
        ledger = PrivacyLedger.of(plan);
        localColumns = plan.training().localColumns(plan.task(), plan::parameterNames);
        usage = new UsageRecorder(
                plan, localColumns.sharedWidth(plan.task().layout().size()));
        today = new ObservedReferences(plan.task().layout());
        ofEarlierRelease = legacy.rules().apply(this);
        localLayersTrial = () -> legacy.localLayersTrial().accept(this);
        present = new RoundNetwork(plan.mixing(), plan.channel(), plan.rules());
        here = base.newSubManager();
        NDArray X0 = start(initialModel);
        X0.attach(here);
        shape = X0.getShape();
        type = X0.getDataType();
        requireFinite(X0, plan.task().getClass().getSimpleName() + ".start needs to return");
        PrivacyRules.check(plan, X0);
        state = init(X0, 0);
        Map<String, Object> components = Records.components(state);
        watched = components.keySet().stream()
                .filter(name -> DivergenceSearch.finite(components.get(name)))
                .toList();
        buffers = new OptimizerBuffers(
                plan.phased() ? null : plan.training().optimizer(), base, shape, type, Cohort.sharesRows(plan, base));
        try (NDManager scratch = base.newSubManager()) {
            batches = new Batches(plan.task(), plan.training(), plan.streams(), scratch);
        }
        clientMemory = new ClientMemory(base);
        ArchitectureMark.put(plan.task(), clientMemory, base);
        clientRun = plan.phased()
                ? Optional.of(new ClientRun(this, clientMemory, localColumns, type, base))
                : Optional.empty();
    }

    /** The algorithm's first state at these models. */
    final S init(NDArray X0, int t) {
        S first = SparseRows.isOneRow(X0) && Cohort.sharesRows(plan, base)
                ? InitialRows.given((SparseRows) X0, models -> plan.init(algorithm, models, t))
                        .orElseGet(() -> plan.init(algorithm, X0.duplicate(), t))
                : plan.init(algorithm, SparseRows.of(X0).isPresent() ? X0.duplicate() : X0, t);
        requireState(first, shape, "init");
        requireFinite(first.models(), algorithm.getClass().getSimpleName() + ".init needs to return");
        return States.changed(
                first,
                (name, value) -> value instanceof InitialRows A && SparseRows.isOneRow(A)
                        ? SparseRows.copy(A, A.getManager())
                        : value);
    }

    private NDArray start(float[] initialModel) {
        boolean shared = Cohort.sharesRows(plan, base);
        if (initialModel != null) {
            NDArray row = here.create(initialModel, new Shape(1, initialModel.length));
            return shared ? SparseRows.repeating(row, plan.clients()) : row.repeat(0, plan.clients());
        }
        if (shared) return SparseRows.repeating(((CommonStart) plan.task()).commonStart(here), plan.clients());
        return plan.training().differentStarts()
                ? plan.task().differentStart(here, client -> plan.streams().of("start", client))
                : plan.task().start(here, plan.streams().of("start"));
    }

    /** Does one more round; if it throws an exception, or the round would exceed the budget, nothing has changed. */
    public abstract boolean advance();

    @Override
    public final boolean[] participating() {
        if (takingAt != round) taking = plan.mixing().participating(plan.streams(), round);
        takingAt = round;
        return taking;
    }

    /** Whether each client is available at the start of the last or the next round; in pairwise exchanges, now. */
    public final IntPredicate available(int t) {
        if (plan.pairwise()) return i -> plan.mixing().availability().there(plan.streams(), i, time());
        return plan.mixing()
                .available(plan.streams(), t, t < round ? plan.mixing().inTrace(t) : time());
    }

    /** Forgets what followed from the participants of this round, since the timeline now has others. */
    final void participantsChanged() {
        takingAt = -1;
        activity = null;
    }

    /** The same without the clients whose uploads to a server are dropped in it, which count as absent. */
    final boolean[] contributing() {
        if (plan.pairwise() && !plan.follows(EarlierRule.ABSENCES_BY_EVENT)) {
            boolean[] all = new boolean[plan.clients()];
            Arrays.fill(all, true);
            return all;
        }
        if (!plan.served() || plan.channel().drop() == 0) return participating();
        return new FaultDraws(plan.channel(), plan.streams(), round, 0).uploaded(participating());
    }

    @Override
    public NDArray serverModel(NDManager owner) {
        return Rows.view(state.models(), owner).mean(new int[] {0}, true);
    }

    @Override
    public final RunPlan plan() {
        return plan;
    }

    @Override
    public final Batches batches() {
        return batches;
    }

    @Override
    public final int round() {
        return round;
    }

    @Override
    public final int algorithmStart() {
        return algorithmStart;
    }

    @Override
    public final OptionalInt peerClient() {
        return peer == null ? OptionalInt.empty() : OptionalInt.of(peer.client());
    }

    @Override
    public final void countGradients(long examples) {
        gradients += examples;
    }

    @Override
    public final void countOwnWork(long nanoseconds) {
        absentTime.countOwnWork(nanoseconds);
    }

    @Override
    public final void learned(Batch batch) {
        if (page.isPresent()) page.get().learned(batch);
    }

    @Override
    public final void visited(int[] clients, Supplier<double[]> models) {
        if (page.isPresent()) page.get().details.visited(clients, models);
    }

    @Override
    public final void differentiated(int[] clients, NDArray models) {
        if (page.isPresent()) page.get().details.differentiated(clients, models);
    }

    @Override
    public final boolean earlierRelease() {
        return earlierRelease;
    }

    @Override
    public final RunRules rules() {
        return earlierRelease ? ofEarlierRelease : today;
    }

    @Override
    public final Transport transport() {
        return transport;
    }

    @Override
    public final UsageRecorder usage() {
        return usage;
    }

    @Override
    public final LocalColumns localColumns() {
        return localColumns;
    }

    @Override
    public final RoundNetwork network(int t) {
        return Objects.requireNonNullElse(earlier.apply(t), present);
    }

    /** The shared columns of some models, in a manager. */
    final NDArray shared(NDArray models, NDManager owner) {
        return localColumns.shared(Rows.view(models, owner));
    }

    /** Begins what a round adds to the log, if there is one. */
    final Optional<MessageLog.Page> newPage() {
        page = log == null ? Optional.empty() : Optional.of(log.new Page());
        return page;
    }

    /** From the next round on, keeps copies of the messages of the last round. */
    public void logMessages() {
        log = new MessageLog(plan, base);
    }

    /** The state of the run without its messages. */
    final RunState<S> saved(List<NDArray> draws, RunState.Upcoming upcoming, boolean irregular) {
        SavedNetwork counts = new SavedNetwork(
                Map.of(),
                clientMemory.save(),
                List.of(),
                traffic.ofClients(),
                irregular,
                !earlierRelease,
                clock.save(round).orElse(null));
        return new RunState<>(
                state,
                draws,
                List.of(),
                time(),
                upcoming,
                List.of(),
                buffers.save(),
                ledger == null ? List.of() : ledger.save(),
                List.of(),
                counts);
    }

    /** Takes the rules of a saved run. One that has done rounds has passed the check of its options. */
    public final void followRulesOf(RunState<S> saved) {
        earlierRelease = !saved.network().withoutTrials();
        optionsChecked = round > algorithmStart;
    }

    /**
     * Rejects options that do not fit what the algorithm has just done, before its round takes effect.
     *
     * @param whole whether the round had all that the algorithm may wait for: a partner, or an answer of the server
     */
    final void checkRound(LocalRound local, boolean whole) {
        if (usage.changes() != checkedChanges) usageCheck.accept(usage.usage().soFar());
        checkedChanges = usage.changes();
        if (plan.phased()) return;
        Requests requests = local.requests();
        usage.worked(!requests.ignoresStepCounts(), !requests.leavesOptionsUnused());
        if (!whole) return;
        if (!optionsChecked || awaitsSteps) {
            if (plan.shipped()) requests.requireGradients(); // another may take its first in any round
            awaitsSteps = !plan.shipped() && requests.gradientCalls() == 0;
            if (!awaitsSteps) requests.requireCountedSteps();
        }
        if (optionsChecked) return;
        if (localColumns.any() && plan.clients() > 1) {
            if (!plan.shipped() && !usage.hasSent()) return; // what it does with messages is not known yet
            requireLocalLayersApart();
        }
        optionsChecked = true;
    }

    /** A row that a server keeps, or gives to all, holds some client's local layers unless the step says otherwise. */
    private void requireLocalLayersApart() {
        boolean serverMemory = Records.components(state).values().stream()
                .anyMatch(value -> value instanceof NDArray A && !A.isScalar() && A.size(0) != plan.clients());
        if (lastStep.messages().keepsLocalLayers(serverMemory) || plan.shipped()) return;
        if (usage.hasUndeclared()) localLayersTrial.run();
        else if (plan.served())
            throw plan.localLayersRefusal(
                    "calls keepLocalLayers if its models are not the result of a mix"
                            + (serverMemory ? ", and zeroLocalLayers for what its server keeps" : ""),
                    "does not",
                    true);
    }

    @Override
    public final Activity activity() {
        if (activity == null) activity = StepCounts.weighted(plan, activityByRound());
        return activity.apply(round - ahead);
    }

    /** The same if all clients took equally many local steps. */
    IntFunction<Activity> activityByRound() {
        return plan.served() ? ServerActivity.of(plan) : t -> Activity.EQUAL;
    }

    final boolean affordable(Traffic sent) {
        return sent.bytes <= budget - traffic.bytes;
    }

    public abstract ForkHistory history();

    /** The virtual time at which the last round ended. */
    public abstract double time();

    public abstract RunState<S> save(List<NDArray> draws);

    /** Rejects a saved run that does not fit, before anything is changed. */
    public abstract void check(RunState<S> saved);

    public abstract void restore(RunState<S> saved);

    /**
     * Takes the time and the messages of another execution of this class, whose state and round it has already.
     *
     * @param messages whether the algorithm can use the other's messages
     * @param notes gets a sentence for each thing that is lost
     */
    abstract void continueFrom(Execution<?> other, boolean messages, Consumer<String> notes);

    /**
     * Begins the local steps of a round.
     *
     * @param owner lives as long as the round
     */
    public final LocalRound local(int[] clients, StepCounts counts, NDManager owner) {
        plan.poisonIn(round);
        Directions directions = new Directions(plan, round, buffers, clients, owner);
        PrivateGradients privacy =
                plan.training().privacy() == null ? null : new PrivateGradients(plan, batches, round, peer);
        return new LocalRound(
                clients, counts, directions, new Requests(plan, counts.most()), privacy, clientMemory.changes(owner));
    }

    /** Keeps what the local steps of a round leave behind, once it has succeeded. */
    final void succeeded(LocalRound local, IntPredicate taking, IntPredicate keeping) {
        local.directions().keep(keeping);
        local.memory().commit(keeping);
        if (ledger != null) ledger.charge(local, taking);
    }

    /** Does one step of the algorithm, unless the thread is interrupted. Clients that are idle in it keep their rows. */
    final S step(S now, Step round) {
        S after = step(now, round, given -> Optional.of(checked(algorithm.step(given, round), now)))
                .orElseThrow();
        boolean[] working = round.working();
        return working == null ? after : States.where(working, after, name -> true, now);
    }

    /** Does several local steps at once; empty if the algorithm does them one by one. */
    final Optional<S> localSteps(S now, Step round, int steps) {
        round.cover(steps);
        return step(
                now, round, given -> algorithm.localSteps(given, round, steps).map(made -> checked(made, now)));
    }

    private S checked(S made, S before) {
        requireState(made, before.models().getShape(), "step");
        return made;
    }

    private Optional<S> step(S now, Step round, Function<S, Optional<S>> work) {
        try {
            if (Thread.currentThread().isInterrupted()) throw new CancellationException();
            Map<String, NDArray> copies = seenUnchanged ? Map.of() : copies(now, watched);
            Optional<S> made = work.apply(round.recording(now));
            if (!seenUnchanged) requireUnchanged(now, copies);
            seenUnchanged |= made.isPresent();
            lastStep = round;
            return made.map(round::computed);
        } finally {
            round.end();
        }
    }

    private static Map<String, NDArray> copies(Record now, List<String> names) {
        Map<String, NDArray> copies = new LinkedHashMap<>();
        Records.components(now).forEach((name, value) -> {
            if (names.contains(name) && value instanceof NDArray array)
                copies.put(name, SparseRows.copy(array, array.getManager()));
        });
        return copies;
    }

    /** Rejects algorithms that change their state in place, since it would be lost if a round ends early. */
    private void requireUnchanged(Record now, Map<String, NDArray> copies) {
        Map<String, Object> components = Records.components(now);
        copies.forEach((name, copy) -> {
            if (!((NDArray) components.get(name)).contentEquals(copy))
                throw new IllegalArgumentException(algorithm.getClass().getSimpleName()
                        + ".step needs to leave the state before it as it was, got other numbers in its " + name
                        + "; add, sub, mul and mix make new arrays where addi, subi, muli and mixInPlace change them");
            copy.close();
        });
    }

    private static void requireFinite(NDArray models, String needed) {
        if (!DivergenceSearch.finite(models))
            throw new IllegalArgumentException(needed + " finite models, got NaN or infinity");
    }

    /** A snapshot of the honest clients, or of a real peer's own. */
    public final Snapshot snapshot(List<NDArray> draws) {
        if (plan.attackers() == null && peer == null)
            return snapshot(States.changed(state, (name, value) -> readable(value)), draws, null);
        return snapshot(draws, peer != null ? new int[] {peer.client()} : honest());
    }

    /** A snapshot of these clients. A server's model, which may be kept once for all rows, is not copied. */
    public final Snapshot snapshot(List<NDArray> draws, int[] clients) {
        boolean oneModel = plan.served()
                && plan.attackers() == null
                && SparseRows.of(state.models()).isEmpty()
                && Windows.equalRows(state.models());
        S part = States.changed(
                state,
                (name, value) -> oneModel && name.equals("models")
                        ? ((NDArray) value).get("0:" + clients.length)
                        : rows(value, clients));
        return snapshot(
                part, draws.stream().map(draw -> (NDArray) rows(draw, clients)).toList(), clients);
    }

    private Snapshot snapshot(S part, List<NDArray> draws, int[] clients) {
        Shiftable.moveTo(plan.task(), Math.max(0, round - 1)); // the last round that was trained
        UnaryOperator<NDArray> shared = localColumns.any() ? localColumns::shared : null;
        boolean keeps = plan.keepsDraws();
        plan.poisonIn(round - 1);
        if (plan.task() instanceof NetworkTask task)
            task.networks()
                    .predictBy(
                            clientRun.flatMap(ClientRun::predictionRule),
                            !plan.follows(EarlierRule.TRAINING_LOSS_WITHOUT_PREDICT));
        return new Snapshot(part, plan.algorithm(), plan.task(), draws, keeps, clients, buffers.save(), shared)
                .withRound(round, plan.streams())
                .withMemory(() -> new MemoryTables(
                                clientMemory,
                                clients == null ? honest() : clients,
                                plan.clients(),
                                part.models().getManager())
                        .byClient())
                .withTraffic(() -> traffic.measure(clients));
    }

    public final int[] honest() {
        if (plan.attackers() == null) return IntStream.range(0, plan.clients()).toArray();
        BitSet attackers = plan.attackers().among(plan.clients(), plan.streams());
        return IntStream.range(0, plan.clients()).filter(i -> !attackers.get(i)).toArray();
    }

    private Object rows(Object value, int... some) {
        boolean perClient = value instanceof NDArray array
                && !array.isScalar()
                && array.getShape().get(0) == plan.clients();
        if (!perClient) return value;
        NDManager owner = ((NDArray) value).getManager();
        return SparseRows.of(value)
                .map(sparse -> readable(sparse.select(some, owner)))
                .orElseGet(() -> Rows.some((NDArray) value, some, owner));
    }

    /** A component of the state in a form that may be used in any way, while the run's own stays small. */
    private static Object readable(Object value) {
        return SparseRows.of(value)
                .<Object>map(sparse -> sparse.readable(sparse.getManager()))
                .orElse(value);
    }

    public final void replace(S saved, NDManager fresh, int rounds) {
        here.close();
        here = fresh;
        state = saved;
        round = rounds;
        participantsChanged();
    }

    private void requireState(S made, Shape models, String by) {
        String algorithmName = algorithm.getClass().getSimpleName();
        if (made == null)
            throw new IllegalArgumentException(algorithmName + "." + by + " needs to return a state, got null");
        Records.components(made).forEach((name, value) -> {
            boolean kept = value instanceof NDArray || value instanceof Number || value instanceof Boolean;
            if (!kept)
                throw new IllegalArgumentException(algorithmName + ".State needs arrays and numbers only, got "
                        + (value == null ? "null" : value.getClass().getSimpleName()) + " as its " + name);
        });
        if (!made.models().getShape().equals(models))
            throw new IllegalArgumentException(algorithmName + "." + by + " needs to return models of shape " + models
                    + ", got " + made.models().getShape());
    }

    @Override
    public final double totalSamples() {
        if (totalSamples == 0)
            totalSamples = IntStream.range(0, plan.clients())
                    .mapToDouble(plan.task()::samples)
                    .sum();
        return totalSamples;
    }

    /** Whether everything is finite that was finite at the start. */
    final boolean finite(S made) {
        Map<String, Object> components = Records.components(made);
        return watched.stream()
                .map(components::get)
                .allMatch(value -> lastStep.knownFinite(value) || DivergenceSearch.finite(value));
    }

    /**
     * Repeats the round, with the same numbers, to find the client in which the divergence began.
     *
     * @param clients the active clients
     */
    final IllegalStateException diverged(int[] clients, Function<DivergenceSearch, S> repeat) {
        DivergenceSearch search = search(clients);
        try {
            search.left(repeat.apply(search), watched);
        } catch (NotFinite found) {
            return found;
        }
        return new IllegalStateException("Bug: round " + (round + 1) + " diverged, and did not when repeated");
    }

    final DivergenceSearch search(int... clients) {
        return new DivergenceSearch(plan, round, DivergenceSearch.largest(state.models()), clients);
    }
}
