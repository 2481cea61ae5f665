package grapevine.simulation;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Algorithm;
import grapevine.core.Compression;
import grapevine.core.Consensus;
import grapevine.core.Local;
import grapevine.core.MessageKind;
import grapevine.core.Messages;
import grapevine.core.NamedMessage;
import grapevine.core.Records;
import grapevine.core.Round;
import grapevine.core.internal.UploadEffects;
import grapevine.graph.MixingMatrix;
import grapevine.graph.ServerWeights;
import grapevine.machine.internal.fusion.Fusion;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** One step of the clients that are active in it, all at once: their state and their messages. */
@SuppressWarnings("deprecation") // Round has deprecated copies of methods of Local and Messages
final class Step extends LocalStep implements Round, Messages, UploadEffects {
    private static final MessageKind[] UNDECLARED = {};

    private Record state; // as the algorithm sees it
    private final Exchange exchange;
    private NDArray mixed; // the last result of mix(A)
    private NDArray mean; // the last weighted mean
    private boolean averagedByServer;
    private final Execution<?> execution;
    private boolean sentModels;
    private Broadcast lastMixed; // the way of the last mix
    private final Set<List<Object>> names = new HashSet<>(); // that were used, with their direction
    boolean onTrial; // whether its result is discarded
    Rehearsal rehearsal; // null: the step is real
    private final LocalColumns localColumns;
    private boolean sentOthers; // arrays that have not the width of the models
    private boolean keptLocalLayers; // by the algorithm itself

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
        execution = run;
        localColumns = run.localColumns;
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
        if (rehearsal != null) rehearsal.scheduled();
        return learningRate * plan.training().schedule().factor(t);
    }

    @Override
    public NDArray gradients(NDArray X) {
        return gradients(X, 0);
    }

    @Override
    public NDArray mix(NDArray A) {
        return mix(A, MessageKind.MODEL);
    }

    @Override
    public NDArray mix(NDArray A, MessageKind kind) {
        return mix(MessageId.UNNAMED, A, kind);
    }

    NDArray mix(String name, NDArray A, MessageKind kind) {
        lastMixed = exchange.toAll(name);
        MessageRules rules = MessageRules.of(plan, plan.consensus(), kind).mixed();
        if (rehearsal != null) rehearsal.mixed(name, new NDList(A), rules);
        if (search != null) search.sent(Fusion.read(A), "model");
        NDArray made = splits(new NDList(A))
                ? joined(merged(localColumns.shared(Fusion.read(A)), rules), localColumns.local(Fusion.read(A)))
                : merged(A, rules);
        if (made == A) made = Fusion.duplicate(A); // nothing has arrived, and either may be changed in place
        mixed = made;
        if (plan.consensus() == null) mean = made;
        return made;
    }

    private NDArray merged(NDArray A, MessageRules rules) {
        NDArray centre = exchange.now != null && exchange.reachesServer() ? centre(A, rules) : null;
        return centre == null
                ? lastMixed.mix(new NDList(A), rules).singletonOrThrow()
                : lastMixed.defend(new NDList(A), rules, part -> centre).head();
    }

    private NDList merged(NDList parts, MessageRules rules) {
        boolean server = exchange.now == null ? plan.served() : exchange.reachesServer();
        if (plan.consensus() == null || !server) return lastMixed.mix(parts, rules);
        if (exchange.now == null) return Broadcast.defendedAlone(parts, rules);
        MessageId id = lastMixed.next();
        return lastMixed.defend(parts, rules, part -> {
            if (!rules.needsCentre()) return null;
            NDArray A = Fusion.read(parts.get(part)),
                    model = localColumns.shared(execution.serverModel(A.getManager()));
            boolean models = model.size(1) == A.size(1)
                    && execution.modelParts().holdsModels(id, part).orElse(rules.mayHoldModels(part, A));
            return models ? model : A.get(Rows.at(0)).zerosLike();
        });
    }

    @Override
    public boolean defended() {
        return plan.consensus() != null && !plan.consensus().averages();
    }

    @Override
    public boolean sizeMatters() {
        return defended() || plan.forgesUpdates() || plan.channel().remembers();
    }

    @Override
    public double contraction() {
        Compression compression = plan.channel().compress();
        if (compression == null || !compression.unbiased() || compression.remembers()) return 1;
        double error = compression.squaredError(layout().size());
        return error > 0 ? 1 / (1 + error) : 1;
    }

    @Override
    public boolean mixesOwnRow() {
        return !plan.served();
    }

    @Override
    public Optional<NDArray> compressionError(int part) {
        return lastMixed
                .compressionError(part)
                .map(E -> localColumns.any()
                        ? joined(
                                Fusion.read(E),
                                localColumns
                                        .local(Fusion.read(((Algorithm.State) state).models()))
                                        .zerosLike())
                        : E);
    }

    /** Where a server's defence centres: at 0 for updates, and at its model for the first models of a round. Else null. */
    private NDArray centre(NDArray A, MessageRules rules) {
        if (!rules.centredByServer()) return null;
        if (rules.kinds().contains(MessageKind.SHARES))
            return Fusion.read(A).get(Rows.at(0)).zerosLike();
        if (sentModels) return null;
        sentModels = true;
        NDArray model = localColumns.shared(execution.serverModel(A.getManager()));
        return model.size(1) == A.size(1) ? model : null;
    }

    @Override
    public NDArray balanced(NDArray last) {
        Records.require(
                mixed != null && mixed == last,
                "balanced(mixed) needs the result of the last mix(A), got another array");
        return lastMixed
                .balanced()
                .map(B -> localColumns.any() ? joined(Fusion.read(B), localColumns.local(Fusion.read(last))) : B)
                .orElse(last);
    }

    @Override
    public int staleness() {
        return plan.channel().staleness();
    }

    /** Whether local layers have to be taken out of this message. */
    private boolean splits(NDList parts) {
        if (!localColumns.any()) return false;
        sentOthers |= !parts.stream().allMatch(localColumns::areIn);
        return exchange.now != null && parts.stream().anyMatch(localColumns::areIn);
    }

    private NDArray joined(NDArray shared, NDArray local) {
        return fusion.adopt(localColumns.joined(shared, local));
    }

    @Override
    public NDArray keepLocalLayers(NDArray merged, NDArray own) {
        if (!localColumns.any()) return merged;
        Records.require(
                localColumns.areIn(own) && merged.getShape().equals(own.getShape()),
                "keepLocalLayers(merged, own) needs two arrays of the shape of the models, got " + merged.getShape()
                        + " and " + own.getShape());
        keptLocalLayers = true;
        return joined(localColumns.shared(Fusion.read(merged)), localColumns.local(Fusion.read(own)));
    }

    @Override
    public NDArray zeroLocalLayers(NDArray A) {
        if (!localColumns.any()) return A;
        Records.require(
                localColumns.areIn(A),
                "zeroLocalLayers(A) needs an array as wide as the models, got the shape " + A.getShape());
        NDArray numbers = Fusion.read(A);
        return joined(localColumns.shared(numbers), localColumns.local(numbers).zerosLike());
    }

    /** Other arrays may hold local layers, or numbers by which they would be scaled, unless the algorithm sees to that. */
    void requireOnlyModelsSent() {
        if (sentOthers && !keptLocalLayers)
            throw LocalLayersCheck.refusal(plan, "sends only arrays of the shape of the models", "sends others", true);
    }

    private void requireNoLocalLayers() {
        if (localColumns.any())
            throw LocalLayersCheck.refusal(plan, "merges by mix", "reads each message itself", false);
    }

    @Override
    public NDArray mixInPlace(NDArray A) {
        requireOwn(A);
        if (plan.consensus() != null || localColumns.any() || rehearsal != null) return mix(A);
        if (search != null) search.sent(Fusion.read(A), "model");
        mean = exchange.toAll(MessageId.UNNAMED).mixInPlace(A, new MessageRules(plan, List.of(), null));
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
        return mix(parts, how, UNDECLARED);
    }

    @Override
    public NDList mix(NDList parts, Consensus how, MessageKind... kinds) {
        return mix(MessageId.UNNAMED, parts, how, kinds);
    }

    NDList mix(String name, NDList parts, Consensus how, MessageKind... kinds) {
        requireNoDefence();
        return mixOrDefend(name, parts, how, kinds);
    }

    @Override
    public NDList mixOrDefend(NDList parts, Consensus usual, MessageKind... kinds) {
        return mixOrDefend(MessageId.UNNAMED, parts, usual, kinds);
    }

    NDList mixOrDefend(String name, NDList parts, Consensus usual, MessageKind... kinds) {
        Records.require(usual != null, "mix(parts, how) needs an operator, got null; new WeightedMean() is one");
        Consensus how = Objects.requireNonNullElse(plan.consensus(), usual);
        MessageRules rules = MessageRules.of(plan, how, kinds).mixed();
        rules.check(parts);
        lastMixed = exchange.toAll(name);
        if (rehearsal != null) rehearsal.mixed(name, parts, rules);
        if (plan.timing().clocks() != null) how.check(clients.length);
        if (!splits(sent(parts))) return merged(parts, rules);
        List<NDArray> whole = parts.stream().map(Fusion::read).toList();
        NDList shared =
                merged(new NDList(whole.stream().map(localColumns::shared).toList()), rules);
        NDList own = Broadcast.alone(
                new NDList(whole.stream().map(localColumns::local).toList()), how);
        return new NDList(IntStream.range(0, shared.size())
                .mapToObj(k ->
                        localColumns.fit(shared.get(k), own.get(k)) ? joined(shared.get(k), own.get(k)) : shared.get(k))
                .toList());
    }

    @Override
    public List<List<Message>> received(NDList parts) {
        return received(parts, UNDECLARED);
    }

    @Override
    public List<List<Message>> received(NDList parts, MessageKind... kinds) {
        return received(MessageId.UNNAMED, parts, kinds);
    }

    List<List<Message>> received(String name, NDList parts, MessageKind... kinds) {
        MessageRules rules = withoutShares(unmerged(kinds));
        rules.check(parts);
        if (rehearsal != null) rehearsal.read(name, parts, rules);
        return exchange.toAll(name).received(sent(parts), rules);
    }

    /** The rules for messages that the algorithm reads itself. */
    MessageRules unmerged(MessageKind... kinds) {
        requireNoLocalLayers();
        requireNoDefence();
        return MessageRules.of(plan, null, kinds);
    }

    private static MessageRules withoutShares(MessageRules rules) {
        Records.require(
                !rules.kinds().contains(MessageKind.SHARES),
                "received and relay need other kinds than shares, got SHARES; mix(A, MessageKind.SHARES) divides those");
        return rules;
    }

    @Override
    public List<List<Message>> relay(BiFunction<Integer, Integer, NDList> message) {
        return relay(message, UNDECLARED);
    }

    @Override
    public List<List<Message>> relay(BiFunction<Integer, Integer, NDList> message, MessageKind... kinds) {
        MessageRules rules = withoutShares(unmerged(kinds));
        if (rehearsal != null) rehearsal.relayed(rules);
        if (exchange.now == null) return AddressedMessages.emptyInboxes(clients.length);
        return new UnnamedRelay(exchange, rules, scope).send((i, j) -> checked(i, message.apply(i, j), rules));
    }

    /** The parts of a message that a row's client sends to one receiver; there may be none. */
    NDList checked(int row, NDList parts, MessageRules rules) {
        if (parts == null || parts.isEmpty()) return parts;
        rules.checkCount(parts);
        for (int part = 0; search != null && part < parts.size(); part++)
            search.sent(row, Fusion.read(parts.get(part)), part == 0 ? "model" : "message");
        return parts;
    }

    @Override
    public NamedMessage named(String name, MessageKind... kinds) {
        Records.require(name != null && !name.isBlank(), "named(name) needs a name, got none; \"model\" is one");
        if (rehearsal != null) rehearsal.named();
        return new NamedCalls(this, exchange, name, kinds, scope);
    }

    boolean firstUse(String name, boolean answer) {
        return names.add(List.of(name, answer));
    }

    @Override
    public List<Integer> outNeighbors(int row) {
        requireRow("outNeighbors", row);
        if (plan.served() || exchange.now == null) return inNeighbors(row);
        return Collections.unmodifiableList(exchange.now.links().receivers().get(row));
    }

    /** A rehearsal has neighbours too, so that an algorithm which expects one gets one. */
    @Override
    public List<Integer> inNeighbors(int row) {
        requireRow("inNeighbors", row);
        if (plan.served() || (exchange.now == null && !onTrial)) return List.of();
        if (exchange.now != null) return exchange.now.links().delivery().graph().neighbors(row);
        return clients.length == plan.clients()
                ? plan.mixing().usual().topology().neighbors(row)
                : List.of(1 - row);
    }

    @Override
    public boolean initiates(int row) {
        requireRow("initiates", row);
        return exchange.initiator == MessageId.ALL || exchange.initiator == clients[row];
    }

    @Override
    public boolean reachServer() {
        return !plan.served() || exchange.reachesServer();
    }

    /** Rejects an algorithm with its own way to merge if the experiment chose another one. */
    private void requireNoDefence() {
        if (plan.consensus() != null)
            throw new IllegalArgumentException("consensus(operator) needs an algorithm that averages models alone, got "
                    + plan.algorithm().getClass().getSimpleName() + "; leave out one of the two");
    }

    private NDList sent(NDList parts) {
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
        boolean[] counted = execution.contributing();
        for (int row = 0; learning && row < there.length; row++) if (counted[clients[row]]) there[row] = 1;
        return column(there);
    }

    @Override
    public NDArray participantsShare() {
        if (rehearsal != null) rehearsal.weighted();
        if (!plan.served() || plan.mixing().rule().equals(new ServerWeights()))
            return participating().mul(samples()).sum().div(totalSamples());
        MixingMatrix usual = plan.mixing().usual();
        MixingMatrix ofAll = plan.mixing().byRound() ? plan.mixing().on(usual.topology(), plan.streams(), t, 0) : usual;
        return participating()
                .mul(column(Arrays.stream(clients)
                        .mapToDouble(i -> ofAll.weight(0, i))
                        .toArray()))
                .sum();
    }
}
