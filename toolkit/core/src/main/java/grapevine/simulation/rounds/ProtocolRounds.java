package grapevine.simulation.rounds;

import ai.djl.ndarray.NDArray;
import grapevine.base.Change;
import grapevine.base.Notice;
import grapevine.base.Records;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.traits.StatelessServer;
import grapevine.graph.SamplingProtocol;
import grapevine.graph.SamplingProtocol.Outcome;
import grapevine.graph.Topology;
import grapevine.simulation.cost.Traffic;
import grapevine.simulation.links.FaultDraws;
import grapevine.simulation.local.ClientMemory;
import grapevine.simulation.local.ClientMemory.MemoryKey;
import grapevine.simulation.plan.MixingSchedule;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.rounds.ProtocolNetwork.Counts;
import grapevine.simulation.state.Rows;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A {@link SamplingProtocol} in one run: the participants of each round, and what it costs. Nothing of it is saved; a
 * resumed run repeats the protocol, without the training.
 */
public final class ProtocolRounds implements RunPlan.RunningProtocol {
    private final RunPlan plan;
    private final SamplingProtocol protocol;
    private LongSupplier serverBytes = () -> 0;
    private ProtocolNetwork network;
    private Supplier<Outcome> rounds;
    private Done last, beforeLast; // a round that is taken back leaves the run at the one before

    private record Done(Outcome outcome, Counts counts) {}

    private ProtocolRounds(RunPlan plan, SamplingProtocol protocol) {
        this.plan = plan;
        this.protocol = protocol;
        restart();
    }

    /** The plan with its protocol, if it has one, ready to run. The protocol alone then drops messages. */
    public static RunPlan started(RunPlan plan) {
        if (!(plan.mixing().graphs() instanceof SamplingProtocol protocol)) return plan;
        MixingSchedule mixing = Change.of(plan.mixing(), MixingSchedule::graphs).to(new ProtocolRounds(plan, protocol));
        return Change.of(Change.of(plan, RunPlan::mixing).to(mixing), RunPlan::channel)
                .to(FaultDraws.withoutLosses(plan.channel()));
    }

    private void restart() {
        network = new ProtocolNetwork(plan);
        rounds = protocol.start(network);
        last = new Done(new Outcome(List.of(), 0, 0, plan.clients()), network.counts());
    }

    /** The state after this many rounds. */
    private Done after(int count) {
        if (count < network.round() - 1) restart();
        while (network.round() < count) {
            beforeLast = last;
            last = new Done(rounds.get(), network.counts());
            network.endRound();
        }
        return count == network.round() ? last : beforeLast;
    }

    @Override
    public Topology at(int t, Topology whole, RandomGenerator random) {
        return Topology.served(
                whole.clients(),
                after(t + 1).outcome().averaged().stream().mapToInt(i -> i).toArray());
    }

    /** Lets each model carry what the server keeps, since the next round has other aggregators. */
    void carry(Execution<?> run) {
        serverBytes = () -> keptByServer(run)
                .mapToLong(kept -> kept.size() * kept.getDataType().getNumOfBytes())
                .sum();
    }

    /** The arrays beside its model that a later round needs. */
    private Stream<NDArray> keptByServer(Execution<?> run) {
        if (run.algorithm instanceof StatelessServer own && own.serverIsStateless()) return Stream.empty();
        return Stream.concat(
                Records.components(run.state()).values().stream()
                        .filter(value -> value instanceof NDArray && !Rows.perClient(value, plan.clients()))
                        .map(NDArray.class::cast),
                run.clientMemory.entries().entrySet().stream()
                        .filter(entry -> isServers(entry.getKey()))
                        .map(Map.Entry::getValue));
    }

    private static boolean isServers(MemoryKey key) {
        boolean furtherNetwork = key.kind() == Use.WEIGHTS && !key.name().isEmpty();
        return key.owner() == ClientMemory.NOBODY
                && (furtherNetwork || key.kind() == Use.MEMORY || key.kind() == Use.OPTIMIZER);
    }

    /** Replaces the server's messages of round t by the protocol's, with models of the size that the algorithm sent. */
    void recount(int t, Traffic sent) {
        sent.perLink += serverBytes.getAsLong();
        Counts now = after(t + 1).counts(), before = after(t).counts();
        sent.messages = now.messages() - before.messages();
        sent.bytes = now.bytes() - before.bytes() + (now.models() - before.models()) * sent.perLink;
    }

    double duration(int t, Traffic sent) {
        Done done = after(t + 1);
        double transfer =
                (sent.perLink + done.counts().largest()) / plan.channel().bandwidth();
        return done.outcome().duration() + done.outcome().hops() * transfer;
    }

    /** Tells the user if round t is the first without an average. */
    void warnIfStopped(int t) {
        if (after(t + 1).outcome().averaged().isEmpty()
                && (t == 0 || !after(t).outcome().averaged().isEmpty()))
            Notice.NO_AGGREGATOR.print(
                    "round " + (t + 1) + ": training stops, since no trained model reached an aggregator"
                            + " that survived the round; more aggregators make this rarer");
    }

    /** The protocol's metrics after this many rounds, in which all clients together sent these bytes. */
    public Map<String, double[]> measure(int count, long bytes) {
        Done done = after(count);
        Counts counts = done.counts();
        double model = (bytes - counts.bytes()) / (double) Math.max(1, counts.models());
        double most = IntStream.range(0, plan.clients())
                .mapToDouble(i -> counts.clientBytes()[i] + counts.clientModels()[i] * model)
                .max()
                .orElseThrow();
        Map<String, double[]> values = new LinkedHashMap<>();
        values.put("maxClientBytes", new double[] {most});
        values.put("averagedModels", new double[] {done.outcome().averaged().size()});
        values.put("viewSize", new double[] {done.outcome().viewSize()});
        return values;
    }
}
