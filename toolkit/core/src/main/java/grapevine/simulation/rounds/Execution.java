package grapevine.simulation.rounds;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.checkpoint.Checkpoint;
import grapevine.checkpoint.RunState;
import grapevine.checkpoint.parts.SavedNetwork;
import grapevine.core.Algorithm;
import grapevine.core.arrays.NotFinite;
import grapevine.core.networks.NetworkTask;
import grapevine.core.traits.Activity;
import grapevine.core.traits.CommonStart;
import grapevine.machine.Parallel;
import grapevine.machine.Windows;
import grapevine.machine.fusion.RowMoments;
import grapevine.machine.fusion.SparseRows;
import grapevine.simulation.clients.ClientRun;
import grapevine.simulation.clients.MemoryTables;
import grapevine.simulation.cost.TrafficTotals;
import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.local.ArchitectureMark;
import grapevine.simulation.local.Batches;
import grapevine.simulation.local.ClientMemory;
import grapevine.simulation.local.Directions;
import grapevine.simulation.local.DivergenceSearch;
import grapevine.simulation.local.LocalRound;
import grapevine.simulation.local.OptimizerBuffers;
import grapevine.simulation.local.PrivacyLedger;
import grapevine.simulation.local.PrivateGradients;
import grapevine.simulation.local.Requests;
import grapevine.simulation.local.StepContext;
import grapevine.simulation.local.StepCounts;
import grapevine.simulation.local.StepWatcher;
import grapevine.simulation.network.ExchangeContext;
import grapevine.simulation.network.ForkHistory;
import grapevine.simulation.network.MessageLog;
import grapevine.simulation.network.PeerTransport;
import grapevine.simulation.network.Transport;
import grapevine.simulation.network.UsageRecorder;
import grapevine.simulation.plan.LocalColumns;
import grapevine.simulation.plan.RoundNetwork;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.RealPeer;
import grapevine.simulation.state.Rows;
import grapevine.simulation.state.States;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Holds the state of a run between two rounds. Only a {@link PendingRound} that is committed changes it, so a round that is
 * interrupted or fails has no effect.
 *
 * @param <S> the algorithm's state
 */
public abstract class Execution<S extends Record & Algorithm.State> implements StepContext, ExchangeContext {
    final RunPlan plan;
    final Algorithm<S> algorithm;
    final AlgorithmCalls<S> calls;
    final OptionCheck options;
    final CohortRules cohorts;
    final NDManager base;
    final DataType type;
    final TraceLimits trace;
    final RoundClock clock;
    final TrafficTotals traffic;
    final OptimizerBuffers buffers;
    final ClientMemory clientMemory;
    final Optional<ClientRun> clientRun; // if the algorithm is written client by client
    final Optional<PrivacyLedger> ledger; // if the plan promises privacy
    private final Batches batches;
    private final LocalColumns localColumns;
    Optional<NDArray> fromServer = Optional.empty(); // the models that the last cohort gave to all
    private final UsageRecorder usage;

    private NDManager here; // owns the state, and the arrays of the round that is being computed
    private S state;
    private int round;
    private int algorithmStart; // the round at which the algorithm's state was initialised
    private long gradients; // one per example, since this execution began
    private IntFunction<Optional<RoundNetwork>> earlier = t -> Optional.empty(); // of rounds before a fork
    private Optional<MessageLog> log = Optional.empty(); // if somebody has asked for the messages
    private Optional<RealPeer> peer = Optional.empty(); // the only client that is computed
    private Transport transport = Transport.SIMULATED;
    private Optional<IntFunction<Activity>> activity = Optional.empty(); // by round, once the algorithm has asked
    private double totalSamples; // 0: not counted yet
    private boolean serverHasModel; // false until it is known

    /**
     * @param base owns all native memory of the run
     * @param initialModel that of all clients; null: the task's own start
     */
    Execution(RunPlan plan, Algorithm<S> algorithm, NDManager base, float[] initialModel) {
        this.plan = plan;
        this.algorithm = algorithm;
        this.base = base;
        require(
                !plan.forgesMessages() || plan.task().statistics().sent() == 0,
                "attack(clients, attack) needs messages that it can forge, got the statistics of batch normalisation, which a server pools; call localStatistics()");
        if (plan.served() && plan.task() instanceof NetworkTask task) task.poolStatistics(new Uploaders(this)::all);
        trace = new TraceLimits(plan);
        clock = new RoundClock(plan, trace, base);
        traffic = new TrafficTotals(plan.clients());
        cohorts = CohortRules.of(plan, base);
        ledger = Optional.ofNullable(PrivacyLedger.of(plan));
        localColumns = plan.training().localColumns(plan.task(), plan.task()::parameterNames);
        usage = new UsageRecorder(
                plan, localColumns.sharedWidth(plan.task().layout().size()));
        options = new OptionCheck(plan, usage);
        here = base.newSubManager();
        NDArray X0 = start(initialModel);
        X0.attach(here);
        type = X0.getDataType();
        calls = new AlgorithmCalls<>(plan, algorithm, cohorts);
        state = calls.first(X0);
        buffers = new OptimizerBuffers(plan, base, X0.getShape(), type, cohorts.sharesRows());
        try (NDManager scratch = base.newSubManager()) {
            batches = new Batches(plan.task(), plan.training(), plan.streams(), scratch);
        }
        clientMemory = new ClientMemory(base);
        ClientMemory.lendFrozen(plan.task(), clientMemory::get);
        ArchitectureMark.put(plan.task(), clientMemory, base);
        clientRun = plan.phased()
                ? Optional.of(new ClientRun(
                        plan, batches, clientMemory, localColumns, type, base, cause -> ledger.orElseThrow()
                                .unbounded(cause)))
                : Optional.empty();
        if (plan.mixing().graphs() instanceof ProtocolRounds protocol) protocol.carry(this);
    }

    private NDArray start(float[] initialModel) {
        boolean shared = cohorts.sharesRows();
        if (initialModel != null) {
            NDArray row = here.create(initialModel, new Shape(1, initialModel.length));
            return shared ? SparseRows.repeating(row, plan.clients()) : row.repeat(0, plan.clients());
        }
        if (shared) return SparseRows.repeating(((CommonStart) plan.task()).commonStart(here), plan.clients());
        return plan.training().differentStarts()
                ? plan.task().differentStart(here, client -> plan.streams().of("start", client))
                : plan.task().start(here, plan.streams().of("start"));
    }

    /** Decides who takes part in the next round. */
    public abstract PendingRound nextRound();

    /** The virtual time at which the last round ended. */
    public abstract double time();

    abstract ForkHistory history();

    /** The state of the run with its messages and clocks, which {@link #saved} lacks. */
    public abstract RunState<S> save(List<NDArray> draws);

    /** Rejects the messages and clocks of a saved run if they do not fit, before anything is changed. */
    abstract void check(RunState<S> saved);

    abstract void restoreNetwork(RunState<S> saved);

    /**
     * Takes the time and the messages of another execution of this class, whose state and round it has already.
     *
     * @param messages whether the algorithm can use the other's messages
     * @param notes gets a sentence for each thing that is lost
     */
    abstract void continueFrom(Execution<?> other, boolean messages, Consumer<String> notes);

    /** The activity by round, if all clients took equally many local steps. */
    abstract IntFunction<Activity> activityByRound();

    /** Decides a round, under the network that it had if it lies before a fork. */
    final RoundOutcome decide(int t) {
        return RoundOutcome.of(plan, network(t), t, peerClient());
    }

    /**
     * Begins the local steps of a round.
     *
     * @param owner lives as long as the round
     */
    final LocalRound local(
            RoundOutcome outcome, int[] clients, StepCounts counts, NDManager owner, Optional<MessageLog.Page> page) {
        int t = outcome.round();
        return new LocalRound(
                outcome,
                clients,
                counts,
                new Directions(plan, t, buffers, clients, owner),
                new Requests(plan, counts.most()),
                plan.training().privacy() == null ? null : new PrivateGradients(plan, batches, t, peer.orElse(null)),
                clientMemory.changes(owner),
                page.<StepWatcher>map(one -> one.details).orElse(StepWatcher.NONE));
    }

    /** Begins what a round adds to the log, if there is one. */
    final Optional<MessageLog.Page> newPage() {
        return log.map(all -> all.new Page());
    }

    final void countGradients(LocalRound local) {
        gradients += local.requests().examples();
    }

    /** Lets a round take effect, in which some clients keep what they have computed. */
    final void accept(S next, LocalRound local, IntPredicate keeping) {
        local.directions().keep(keeping);
        local.memory().commit(keeping);
        ledger.ifPresent(spent -> spent.charge(local));
        state = next;
        round++;
    }

    /** Runs work in which tensor operations get several threads only if the models are large. */
    public final void alone(Runnable work) {
        Parallel.alone(plan.engine(), state.models().size(), work);
    }

    /** A manager for temporary arrays, which the caller closes. */
    public final NDManager newManager() {
        return base.newSubManager();
    }

    final NDManager here() {
        return here;
    }

    /** Moves the state to a manager of its own, and frees everything else from the round. */
    final void freeRound() {
        NDManager fresh = base.newSubManager();
        States.attach(state, fresh);
        here.close();
        here = fresh;
    }

    /** Goes on from another state after so many rounds, and frees the present one. */
    public final void replace(S other, int rounds) {
        state = other;
        round = rounds;
        serverHasModel = false;
        freeRound();
        forgetActivity();
    }

    /** Computes something from the state, and frees all arrays that were made for it. */
    public final void reading(Consumer<NDManager> work) {
        try (NDManager scope = base.newSubManager()) {
            States.attach(state, scope);
            try {
                work.accept(scope);
            } finally {
                States.attach(state, here);
            }
        }
    }

    /**
     * Repeats a round, with the same numbers, to find the client in which the divergence began.
     *
     * @param clients the active clients
     */
    final IllegalStateException diverged(int[] clients, Function<DivergenceSearch, S> repeat) {
        DivergenceSearch search = search(clients);
        try {
            search.left(repeat.apply(search), calls.watched());
        } catch (NotFinite found) {
            return found;
        }
        return new IllegalStateException("Bug: round " + (round + 1) + " diverged, and did not when repeated");
    }

    final DivergenceSearch search(int... clients) {
        return new DivergenceSearch(plan, round, DivergenceSearch.largest(state.models()), clients);
    }

    /** The state of the run without its messages. */
    final RunState<S> saved(List<NDArray> draws, RunState.Upcoming upcoming) {
        SavedNetwork counts = new SavedNetwork(
                Map.of(),
                clientMemory.save(),
                traffic.ofClients(),
                clock.save(round).orElse(null));
        return new RunState<>(
                state,
                draws,
                List.of(),
                time(),
                upcoming,
                List.of(),
                buffers.save(),
                ledger.map(PrivacyLedger::save).orElse(List.of()),
                List.of(),
                counts);
    }

    /** Goes on from a saved run; rejects one that does not fit, without changing anything. */
    public final void restore(Checkpoint file, RunState<S> saved) {
        check(saved);
        traffic.check(saved.network().clients());
        buffers.check(saved.buffers());
        ArchitectureMark.check(plan.task(), saved.network().entries());
        PrivacyLedger.check(ledger.orElse(null), saved.privacy());
        replace(saved.state(), file.round());
        traffic.replace(file.messages(), file.bytes(), saved.network().clients());
        options.continueAfter(round > algorithmStart);
        restoreNetwork(saved);
        buffers.restore(saved.buffers());
        clientMemory.restore(saved.network().entries());
        ledger.ifPresent(spent -> spent.restore(saved.privacy()));
    }

    /** Learns the networks of the rounds before its last fork. */
    public final void forked(IntFunction<Optional<RoundNetwork>> networks) {
        earlier = networks;
    }

    /** Says at which round a fork has started the algorithm anew. */
    public final void startAlgorithmAt(int t) {
        algorithmStart = t;
    }

    /** From the next round on, keeps copies of the messages of the last round. */
    public void logMessages() {
        log = Optional.of(new MessageLog(plan, base));
    }

    /** From now on, computes only the client of a real peer, whose messages take its links. */
    public final void runAs(RealPeer real) {
        peer = Optional.of(real);
        transport = new PeerTransport(real);
        ledger.ifPresent(spent -> spent.keptBy(real));
    }

    /** From now on, refuses and rounds as real peers do. */
    public final void imitatePeers() {
        transport = PeerTransport.IMITATION;
    }

    /** Whether each client is available at the start of the last or the next round. */
    abstract IntPredicate available(int t);

    /** What some clients and the server keep by name. */
    final MemoryTables memory(int[] clients, NDManager owner) {
        return new MemoryTables(clientMemory, clients, plan.clients(), owner);
    }

    /** The shared columns of some models, in a manager. */
    final NDArray shared(NDArray models, NDManager owner) {
        return localColumns.shared(Rows.view(models, owner));
    }

    @Override
    public Activity activity(int t) {
        if (activity.isEmpty()) activity = Optional.of(StepCounts.weighted(plan, activityByRound()));
        return activity.get().apply(t);
    }

    /** Forgets what followed from the participants so far, since the timeline now has others. */
    final void forgetActivity() {
        activity = Optional.empty();
    }

    /** Whether the clients have held the same model at the start of this round or an earlier one. */
    final boolean serverHasModel() {
        serverHasModel = serverHasModel || holdsOneModel();
        return serverHasModel;
    }

    /** Whether all clients have exactly the same model, apart from local layers that a server's model leaves out. */
    @SuppressWarnings("ReferenceEquality")
    final boolean equalModels() {
        NDArray X = state.models();
        if ((fromServer.isPresent() && fromServer.get() == X) || Windows.equalRows(X)) return true;
        if (!cohorts.oneModel() || !localColumns.any()) return false;
        try (NDManager scope = newManager()) {
            return SparseRows.of(X)
                    .map(rows -> RowMoments.of(rows, localColumns::shared).squares() == 0)
                    .orElseGet(() -> Windows.equalRows(shared(X, scope)));
        }
    }

    @Override
    public final boolean holdsOneModel() {
        NDArray X = state.models();
        if (equalModels()) return true;
        if (SparseRows.of(X).isPresent()) return false;
        try (NDManager scope = newManager()) {
            NDArray rows = shared(X, scope);
            return DivergenceSearch.nearlyEqual(rows, Rows.window(rows, 0, scope));
        }
    }

    @Override
    public final RoundNetwork network(int t) {
        return earlier.apply(t).orElseGet(plan::network);
    }

    @Override
    public final double totalSamples() {
        if (totalSamples == 0)
            totalSamples = IntStream.range(0, plan.clients())
                    .filter(plan.mixing()::has)
                    .mapToDouble(plan.task()::samples)
                    .sum();
        return totalSamples;
    }

    @Override
    public final OptionalInt peerClient() {
        return peer.isEmpty() ? OptionalInt.empty() : OptionalInt.of(peer.get().client());
    }

    final Optional<RealPeer> peer() {
        return peer;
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
    public final int algorithmStart() {
        return algorithmStart;
    }

    public final S state() {
        return state;
    }

    public final int round() {
        return round;
    }

    public final long gradients() {
        return gradients;
    }

    public final Optional<MessageLog> log() {
        return log;
    }

    public final Optional<PrivacyLedger> ledger() {
        return ledger;
    }

    public final TrafficTotals traffic() {
        return traffic;
    }

    public final TraceLimits trace() {
        return trace;
    }

    public final OptimizerBuffers buffers() {
        return buffers;
    }

    public final RoundClock clock() {
        return clock;
    }
}
