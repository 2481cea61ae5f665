package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Quoted;
import grapevine.checkpoint.parts.SavedNetwork.Kept;
import grapevine.core.Layout;
import grapevine.core.Promise;
import grapevine.machine.fusion.LazyCopy;
import grapevine.simulation.cost.Traffic;
import grapevine.simulation.cost.Transfer;
import grapevine.simulation.links.Post;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Messages for single receivers that each bring their own references, as those of an algorithm in phases do. */
public final class DeclaredEnvelopes extends Envelopes {
    private final Map<List<Integer>, Draft> drafts = new HashMap<>(); // by sender and receiver

    /**
     * A message before it is sent. Clients are given by their rows; with a server, both are that of the client.
     *
     * @param parts arrays that never change
     * @param reference gives that of a part, shape (1, p), if it has one that its receiver knows
     * @param model whether a part is a model, which needs one
     * @param layouts by part, for a compression that asks for them
     * @param bytes of a server's answer, if its parts have been compressed
     */
    public record Draft(
            int sender,
            int receiver,
            NDList parts,
            IntFunction<Optional<NDArray>> reference,
            IntPredicate model,
            Map<Integer, Layout> layouts,
            long bytes) {}

    /**
     * What became of the messages.
     *
     * @param encoded each after compression
     */
    public record Outcome(List<Envelope> encoded, Collection<Kept> arrived) {}

    public DeclaredEnvelopes(
            Exchange exchange, MessageRules rules, Transfer.Leg leg, List<Draft> all, NDManager scope) {
        this(exchange, rules, exchange.id(rules), leg, all, scope);
    }

    private DeclaredEnvelopes(
            Exchange exchange, MessageRules rules, MessageId id, Transfer.Leg leg, List<Draft> all, NDManager scope) {
        super(
                exchange,
                rules,
                id,
                leg,
                all.stream().map(one -> envelope(exchange, id, leg, one, scope)).toList(),
                scope);
        if (!exchange.run.transport().simulated())
            throw PeerRules.refusal(
                    "messages of one size to all neighbours, since each waits for those",
                    "others under the name \"" + Quoted.of(id.name()) + '"',
                    "let all clients call sendToNeighbors with arrays of the models' type, or simulate the experiment with run(rounds)");
        all.forEach(one -> drafts.put(List.of(one.sender, one.receiver), one));
    }

    /** Only compressors and faults may change the arrays, so others are not copied. */
    private static Envelope envelope(Exchange exchange, MessageId id, Transfer.Leg leg, Draft one, NDManager scope) {
        boolean changed =
                exchange.now.faults() != null || exchange.plan.channel().compress() != null;
        if (changed && leg != Transfer.Leg.FROM_SERVER)
            return Envelope.of(id, one.sender, one.receiver, one.parts, scope).orElseThrow();
        NDList rows = new NDList(one.parts.stream()
                .map(part -> LazyCopy.view(part, new Shape(1, part.size()), scope))
                .toList());
        return new Envelope(id, one.sender, one.receiver, rows, List.of(one.parts.getShapes()), Traffic.bytes(rows));
    }

    /** Sends them through the pipeline. */
    public Outcome send() {
        return Pipeline.pass(this, (sent, arrived) -> new Outcome(sent, stepped(sent, arrived)));
    }

    /** Takes over the messages with this name that all clients have sent to all neighbours, and that are still in transit. */
    public DeclaredEnvelopes afterRows(List<Shape> shapes) {
        List<Kept> all = new ArrayList<>();
        for (Post post : exchange.memory.of(id.name()).inTransit()) {
            NDList rows = Rows.copies(
                    KeptMessage.of(post.sent().get(0), exchange.plan).parts(), scope);
            boolean same = rows.size() == shapes.size()
                    && IntStream.range(0, rows.size())
                            .allMatch(part ->
                                    rows.get(part).size(1) == shapes.get(part).size());
            List<Envelope> sent = new ArrayList<>();
            for (int j = 0; j < exchange.clients.length; j++)
                for (int i : post.links().receivers().get(j)) {
                    NDList own = Rows.windows(rows, j, scope);
                    sent.add(new Envelope(id, j, i, own, same ? shapes : List.of(own.getShapes()), 0));
                }
            all.addAll(queue().posted(
                            new Forgery(exchange, rules, post).ofEnvelopes(sent, (one, part) -> Optional.empty()),
                            post));
        }
        takenOver = all;
        return this;
    }

    @Override
    MessageEncoder encoder(Envelope one) {
        Draft draft = Objects.requireNonNull(drafts.get(List.of(one.sender(), one.receiver())));
        return new MessageEncoder(
                exchange, MessageRules.ofInbox(exchange.plan, rules.spec().laidOut(draft.layouts)));
    }

    @Override
    PartReference referenceOfUpload(Envelope one, int part) {
        if (!exchange.references.measured) return PartReference.ZERO;
        Optional<NDArray> known = referenceOfSender(one, part);
        boolean model = Objects.requireNonNull(drafts.get(List.of(one.sender(), one.receiver())))
                .model
                .test(part);
        return known.isEmpty() && model ? exchange.serverReferences().ofLastUpload(one, part) : PartReference.of(known);
    }

    @Override
    Optional<NDArray> referenceOfSender(Envelope one, int part) {
        return reference(one.sender(), one.receiver(), part);
    }

    private Optional<NDArray> reference(int sender, int receiver, int part) {
        return Objects.requireNonNull(drafts.get(List.of(sender, receiver)))
                .reference
                .apply(part);
    }

    /** What goes to all clients is compressed once, before it is drafted. */
    @Override
    Envelope answer(Envelope one) {
        return one.as(new MessageEncoder.Encoded(
                one.rows(), Objects.requireNonNull(drafts.get(List.of(one.sender(), one.receiver()))).bytes));
    }

    @Override
    void answered(Envelope one) {} // uploads bring their references

    @Override
    boolean isModel(Envelope one, int part) {
        return rules.correctsReceived(part);
    }

    /**
     * What the server's defence makes of one part of the uploads.
     *
     * @param rows shape (k, p)
     * @param senders their clients; the reference of the first is the centre
     */
    public NDArray defendedAtServer(int part, NDArray rows, double[] weights, int[] senders) {
        int row = Arrays.binarySearch(exchange.clients, senders[0]);
        Optional<NDArray> around = exchange.plan.consensus().promises().contains(Promise.OWN_LIKE_OTHERS)
                ? Optional.empty()
                : reference(row, row, part)
                        .or(() -> Optional.of(exchange.serverReferences())
                                .filter(server -> Objects.requireNonNull(drafts.get(List.of(row, row)))
                                                .model
                                                .test(part)
                                        && server.start().size(1) == rows.size(1))
                                .map(server -> server.modelOrMedian(() -> rows)))
                        .or(() -> Optional.of(rows.get(Rows.at(0)).zerosLike()));
        return Mixer.centred(
                exchange,
                id,
                part,
                around,
                centre -> exchange.defended(id.name(), part, rows, weights, senders, centre));
    }
}
