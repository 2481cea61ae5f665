package grapevine.simulation.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import grapevine.core.Attack;
import grapevine.graph.RoundContext;
import grapevine.machine.internal.fusion.Fusion;
import grapevine.machine.internal.rows.RowCopies;
import grapevine.simulation.internal.Rows;
import grapevine.simulation.internal.links.Post;
import grapevine.simulation.internal.links.RoundOutcome;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Lets attackers replace what they sent in an exchange. An attack gets one part at a time, with a row for each message. */
record Forgery(Exchange exchange, MessageRules rules, Post post) {
    /**
     * One part of some messages.
     *
     * @param reference from which the updates in the rows are measured; empty if they are forged as they are
     * @param senders the exchange's row of each one's sender
     * @param start the models of the exchange's rows before the round, if the attack takes a context
     */
    private record Block(
            MessageId id,
            int part,
            NDArray rows,
            Optional<NDArray> reference,
            int[] senders,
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

    /** Whether an attack sees a row. A client whose upload is dropped counts as absent, so its row may hold anything. */
    private IntPredicate seen() {
        RoundOutcome then = exchange.outcome(post);
        return row -> then.contributes(exchange.clients[row]);
    }

    /** The parts of a message to all neighbours. */
    NDList ofRows(MessageId id, KeptMessage message) {
        if (!active()) return message.parts();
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
                    new Block(id, part, message.parts().get(part), reference, all, message.start()),
                    attacking,
                    honest));
        }
        return forged;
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
                                    group.id(), part, NDArrays.concat(rows), from, senders, exchange.startForAttack()),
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
            NDArray sent = attack.forge(own.duplicate(), pick(seen, honest), start.orElse(null), at);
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

    private static NDArray pick(NDArray rows, int... some) {
        if (some.length == 0) return rows.get(new NDIndex().addSliceDim(0, 0));
        return RowCopies.gathered(rows, some, rows.getManager());
    }
}
