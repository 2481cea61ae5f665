package grapevine.simulation;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Algorithm;
import grapevine.core.Consensus;
import grapevine.core.Local;
import grapevine.core.Messages;
import grapevine.core.Records;
import grapevine.core.Round;
import grapevine.graph.MixingMatrix;
import grapevine.graph.ServerWeights;
import grapevine.machine.internal.fusion.Fusion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;

/** One step of the clients that are active in it, all at once: their state and their messages. */
@SuppressWarnings("deprecation") // Round has deprecated copies of methods of Local and Messages
final class Step extends LocalStep implements Round, Messages {
    private Record state; // as the algorithm sees it
    private final Exchange exchange;
    private final List<NDArray> mixed =
            new ArrayList<>(); // A itself if nothing is sent, and then nothing is written to it
    private NDArray mean; // the last weighted mean
    private boolean averagedByServer;

    /**
     * @param state the state before the step, which must not be changed
     * @param time the virtual time
     * @param h the number of this step in its round, from 0
     * @param steps how many steps each active client did before
     * @param learning whether there are gradients; otherwise clients only exchange
     * @param search checks what clients compute and send; null: no check
     */
    Step(
            Execution<?> run,
            Algorithm.State state,
            double time,
            LocalRound local,
            int h,
            long[] steps,
            boolean learning,
            Exchange exchange,
            DivergenceSearch search) {
        super(run, state.models(), time, local, h, steps, learning, search);
        this.state = (Record) state;
        this.exchange = exchange;
    }

    /** The state for the algorithm: element-wise operations on its arrays are recorded, see {@link Fusion}. */
    <S extends Record> S recording(S now) {
        if (!fusion.records()) return now;
        S lazy = Execution.changed(now, (name, value) -> value instanceof NDArray A ? fusion.constant(A) : value);
        state = lazy;
        return lazy;
    }

    /** The algorithm's new state, with all that was recorded computed. */
    <S extends Record> S computed(S made) {
        averagedByServer = ((Algorithm.State) made).models() == mean && exchange.sharesMean(mean);
        if (!fusion.records()) return made;
        fusion.compute(Records.components(made).values().stream()
                .filter(NDArray.class::isInstance)
                .map(NDArray.class::cast)
                .toList());
        return Execution.changed(made, (name, value) -> value instanceof NDArray A ? Fusion.read(A) : value);
    }

    /** Whether this component of the new state was seen to be finite while it was computed. */
    boolean knownFinite(Object component) {
        return component instanceof NDArray array && fusion.knownFinite(array);
    }

    /** Whether the new models are a server's mean itself. */
    boolean averagedByServer() {
        return averagedByServer;
    }

    /** Called once the algorithm has returned or failed. */
    void end() {
        fusion.close();
    }

    @Override
    public Local local() {
        return this;
    }

    @Override
    public Messages messages() {
        return this;
    }

    @Override
    public double scheduled(double learningRate) {
        return learningRate * plan.training().schedule().factor(t);
    }

    @Override
    public NDArray gradients(NDArray X) {
        return gradients(X, 0);
    }

    @Override
    public NDArray mix(NDArray A) {
        if (search != null) search.sent(Fusion.read(A), "model");
        NDArray made = plan.consensus() == null
                ? exchange.mix(A)
                : exchange.mix(new NDList(A), plan.consensus()).singletonOrThrow();
        mixed.add(made);
        if (plan.consensus() == null) mean = made;
        return made;
    }

    @Override
    public NDArray mixInPlace(NDArray A) {
        if (mixed.stream().noneMatch(made -> made == A)) requireOwn(A);
        if (plan.consensus() != null) return mix(A);
        if (search != null) search.sent(Fusion.read(A), "model");
        mean = exchange.mixInPlace(A);
        return mean;
    }

    /** Rejects arrays of the state, which is still needed if the round ends early. */
    private void requireOwn(NDArray A) {
        Records.components(state).forEach((name, value) -> {
            if (value == A)
                throw new IllegalArgumentException(plan.algorithm().getClass().getSimpleName()
                        + ".step needs to leave the state before it as it was, got mixInPlace(A) of its " + name
                        + "; mix(A) makes a new array");
        });
    }

    @Override
    public NDList mix(NDList parts, Consensus how) {
        if (plan.timing().clocks() != null) how.check(clients.length);
        return exchange.mix(sent(parts), how);
    }

    @Override
    public List<List<Message>> received(NDList parts) {
        return exchange.received(sent(parts));
    }

    @Override
    public List<List<Message>> relay(BiFunction<Integer, Integer, NDList> message) {
        sent(new NDList());
        return exchange.relay(clients.length, message, this::sent);
    }

    @Override
    public boolean reachServer() {
        return !plan.served()
                || (exchange.post() != null && exchange.post().links().served());
    }

    /** Rejects an algorithm with its own way to merge if the experiment chose another one. */
    private NDList sent(NDList parts) {
        if (plan.consensus() != null)
            throw new IllegalArgumentException("consensus(operator) needs an algorithm that averages models alone, got "
                    + plan.algorithm().getClass().getSimpleName() + "; leave out one of the two");
        for (int part = 0; search != null && part < parts.size(); part++)
            search.sent(Fusion.read(parts.get(part)), part == 0 ? "model" : "message");
        return parts;
    }

    @Override
    public int[] active() {
        return clients.clone();
    }

    @Override
    public int clients() {
        return plan.clients();
    }

    @Override
    public NDArray participating() {
        double[] there = new double[clients.length];
        if (learning) for (int row : participants()) there[row] = 1;
        return column(there);
    }

    @Override
    public NDArray participantsShare() {
        if (!plan.served() || plan.mixing().rule().equals(new ServerWeights()))
            return participating().mul(samples()).sum().div(totalSamples());
        MixingMatrix ofAll = plan.mixing().usual();
        return participating()
                .mul(column(Arrays.stream(clients)
                        .mapToDouble(i -> ofAll.weight(0, i))
                        .toArray()))
                .sum();
    }
}
