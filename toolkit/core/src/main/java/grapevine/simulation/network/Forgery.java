package grapevine.simulation.network;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Attack;
import grapevine.core.LinkAttack;
import grapevine.core.Messages;
import grapevine.graph.RoundContext;
import grapevine.graph.Topology;
import grapevine.machine.fusion.Fusion;
import grapevine.machine.rows.RowCopies;
import grapevine.simulation.links.Delivery;
import grapevine.simulation.links.Post;
import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Lets attackers replace what they sent in an exchange. An attack gets one part at a time, with a row for each message. */
record Forgery(Exchange exchange, MessageRules rules, Post post) {
    /**
     * One part of some messages.
     *
     * @param reference from which the updates in the rows are measured; empty if they are forged as they are
     * @param senders the exchange's row of each one's sender
     * @param receivers the row of each one's receiver, for a {@link LinkAttack}
     * @param start the models of the exchange's rows before the round, if the attack takes a context
     */
    private record Block(
            MessageId id,
            int part,
            NDArray rows,
            Optional<NDArray> reference,
            int[] senders,
            int[] receivers,
            Optional<NDArray> start) {}

    private record Group(MessageId id, int part, long size, DataType type) {}

    private RunPlan plan() {
        return exchange.plan;
    }

    private boolean active() {
        return plan().attackers() != null && plan().attackers().activeIn(post.round());
    }

    /** Whether the client of a row attacks. */
    private IntPredicate attacks() {
        BitSet attackers = plan().attacking();
        return row -> attackers.get(exchange.clients[row]);
    }

    /** Whether an attack sees a row: it sees all that is sent, and cannot know what will be dropped. */
    private IntPredicate seen() {
        RoundOutcome then = exchange.outcome(post);
        return row -> then.present(exchange.clients[row]);
    }

    /** The parts of a message to all neighbours. */
    NDList ofRows(MessageId id, KeptMessage message) {
        if (!active() || byLink()) return message.parts();
        IntPredicate attacks = attacks();
        int[] all = IntStream.range(0, exchange.clients.length).toArray(),
                present = Arrays.stream(all).filter(seen()).toArray(),
                attacking = Arrays.stream(present).filter(attacks).toArray(),
                honest = Arrays.stream(present).filter(attacks.negate()).toArray();
        if (attacking.length == 0) return message.parts();
        NDList forged = new NDList();
        for (int part = 0; part < message.parts().size(); part++) {
            Optional<NDArray> reference = message.references().isEmpty()
                    ? Optional.empty()
                    : Optional.of(message.references().get(part));
            forged.add(forged(
                    new Block(id, part, message.parts().get(part), reference, all, all, message.start()),
                    attacking,
                    honest));
        }
        return forged;
    }

    /** Whether the attackers send each neighbour something else. */
    private boolean byLink() {
        return plan().attackers().underlying() instanceof LinkAttack && !plan().served();
    }

    /** What the attackers of a {@link LinkAttack} send in place of a message to all neighbours, by receiver and sender. */
    Map<List<Integer>, NDList> ofLinks(MessageId id, KeptMessage message) {
        if (!byLink()) return Map.of();
        NDList parts = Rows.read(message.parts());
        NDManager scope = parts.head().getManager();
        IntPredicate attacks = attacks();
        List<Envelope> sent = new ArrayList<>();
        for (int j = 0; j < exchange.clients.length; j++)
            for (int i : attacks.test(j) ? post.links().receivers().get(j) : List.of(j))
                sent.add(new Envelope(id, j, i, Rows.windows(parts, j, scope), List.of(), 0));
        Map<List<Integer>, NDList> forged = new LinkedHashMap<>();
        for (Envelope one : ofEnvelopes(
                sent,
                (one, part) -> message.references().isEmpty()
                        ? Optional.empty()
                        : Optional.of(Rows.window(message.references().get(part), one.sender(), scope))))
            if (attacks.test(one.sender())) forged.put(List.of(one.receiver(), one.sender()), one.rows());
        return Collections.unmodifiableMap(forged);
    }

    /**
     * Messages for single receivers. An attack gets all the attackers' arrays of one size at once, and sees one of that
     * size from each honest client that sends any.
     *
     * @param reference gives that of a part of a message
     */
    List<Envelope> ofEnvelopes(List<Envelope> sent, BiFunction<Envelope, Integer, Optional<NDArray>> reference) {
        if (!active()) return sent;
        IntPredicate attacks = attacks();
        List<Envelope> forged =
                sent.stream().map(one -> one.with(new NDList(one.rows()))).toList();
        IntPredicate seen = seen();
        groups(forged.stream().filter(one -> seen.test(one.sender())).toList(), attacks)
                .forEach((group, messages) -> {
                    int part = group.part();
                    NDList rows = new NDList(), references = new NDList();
                    for (Envelope one : messages) {
                        rows.add(one.rows().get(part));
                        if (plan().forgesUpdates())
                            references.add(reference
                                    .apply(one, part)
                                    .orElseGet(one.rows().get(part)::zerosLike));
                    }
                    int[] senders = messages.stream().mapToInt(Envelope::sender).toArray(),
                            attacking =
                                    IntStream.range(0, senders.length)
                                            .filter(k -> attacks.test(senders[k]))
                                            .toArray(),
                            honest =
                                    IntStream.range(0, senders.length)
                                            .filter(k -> !attacks.test(senders[k]))
                                            .toArray();
                    if (attacking.length == 0) return;
                    Optional<NDArray> from =
                            references.isEmpty() ? Optional.empty() : Optional.of(NDArrays.concat(references));
                    NDArray made = forged(
                            new Block(
                                    group.id(),
                                    part,
                                    NDArrays.concat(rows),
                                    from,
                                    senders,
                                    messages.stream()
                                            .mapToInt(Envelope::receiver)
                                            .toArray(),
                                    exchange.startForAttack()),
                            attacking,
                            honest);
                    for (int k : attacking) messages.get(k).rows().set(part, made.get(Rows.at(k)));
                });
        return forged;
    }

    private static Map<Group, List<Envelope>> groups(List<Envelope> all, IntPredicate attacks) {
        Map<Group, List<Envelope>> groups = new LinkedHashMap<>();
        for (Envelope one :
                all.stream().sorted(Comparator.comparingInt(Envelope::sender)).toList())
            for (int part = 0; part < one.rows().size(); part++) {
                NDArray row = one.rows().get(part);
                if (row.isEmpty()) continue;
                List<Envelope> group = groups.computeIfAbsent(
                        new Group(one.id(), part, row.size(), row.getDataType()), first -> new ArrayList<>());
                if (group.isEmpty()
                        || attacks.test(one.sender())
                        || group.get(group.size() - 1).sender() != one.sender()) group.add(one);
            }
        return groups;
    }

    /** The rows of a block, of which some are the attackers' and some are seen by them. */
    @SuppressWarnings("ReferenceEquality")
    private NDArray forged(Block block, int[] attacking, int[] honest) {
        long[] path = LongStream.concat(Arrays.stream(post.path(block.id.number())), LongStream.of(block.part))
                .toArray();
        int[] senders = Arrays.stream(attacking).map(k -> block.senders[k]).toArray();
        Optional<NDArray> start = block.start.map(
                X -> Rows.some(X, senders, block.rows.getManager()).duplicate());
        Optional<NDArray> reference =
                block.reference.filter(x -> block.rows.getDataType().isFloating());
        RoundContext at = new RoundContext(
                post.round(),
                Arrays.stream(senders).map(row -> exchange.clients[row]).toArray(),
                client -> plan().streams().of(client < 0 ? "forged" : "forged by " + client, path));
        Attack attack = plan().attackers().attack();
        return rules.forged(block.part, block.rows, rows -> {
            NDArray all = Fusion.read(rows), seen = reference.map(all::sub).orElse(all), own = pick(seen, attacking);
            NDArray given = own.duplicate(),
                    sent =
                            plan().attackers().underlying() instanceof LinkAttack each
                                    ? linkByLink(each, block, seen, attacking, honest, path)
                                    : attack.forge(given, pick(seen, honest), start.orElse(null), at);
            if (sent == given && reference.isPresent() && sent.contentEquals(own))
                return rows; // without the rounding of x + (y - x)
            if (sent == null || !sent.getShape().equals(own.getShape()))
                throw new IllegalArgumentException("attack(clients, attack) needs rows of shape " + own.getShape()
                        + " from " + attack + ", got " + (sent == null ? null : sent.getShape()));
            sent = sent.toType(all.getDataType(), false);
            NDArray arrives = all.duplicate();
            arrives.attach(all.getManager());
            Rows.write(arrives, reference.isEmpty() ? sent : sent.add(pick(reference.get(), attacking)), attacking);
            return arrives;
        });
    }

    private NDArray linkByLink(
            LinkAttack attack, Block block, NDArray seen, int[] attacking, int[] honest, long[] path) {
        int[] clients = exchange.clients;
        Map<Integer, NDArray> messages = new TreeMap<>();
        IntStream.concat(IntStream.of(honest), IntStream.of(attacking))
                .forEach(k -> messages.put(clients[block.senders[k]], pick(seen, k)));
        Topology graph = exchange.run.network(post.round()).mixing().graph(plan().streams(), post.round(), 0);
        Set<Integer> attackers = plan().attacking().stream().boxed().collect(Collectors.toUnmodifiableSet());
        Delivery links = post.links().delivery();
        NDList rows = new NDList();
        for (int k : attacking) {
            int i = plan().served() ? 0 : block.receivers[k],
                    sender = clients[block.senders[k]],
                    receiver = plan().served() ? Messages.Message.SERVER : clients[i];
            Map<Integer, Double> weights = new TreeMap<>();
            links.sendersTo(i).filter(seen()).forEach(j -> weights.put(clients[j], links.plannedWeight(i, j)));
            messages.put(sender, pick(seen, k));
            NDArray row = attack.forge(new LinkAttack.Link(
                    post.round(),
                    sender,
                    receiver,
                    graph,
                    weights,
                    attackers,
                    Collections.unmodifiableMap(messages),
                    plan().streams().of("forged by " + sender + " for " + receiver, path)));
            require(
                    row != null && row.getShape().equals(new Shape(1, seen.size(1))),
                    "attack(clients, attack) needs a row of shape (1, " + seen.size(1) + ") from " + attack + ", got "
                            + (row == null ? null : row.getShape()));
            rows.add(row.toType(seen.getDataType(), true));
        }
        return NDArrays.concat(rows);
    }

    private static NDArray pick(NDArray rows, int... some) {
        if (some.length == 0) return rows.get(new NDIndex().addSliceDim(0, 0));
        return RowCopies.gathered(rows, some, rows.getManager());
    }
}
