package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import grapevine.checkpoint.parts.SavedNetwork.StoreKey;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.MessageReference;
import grapevine.machine.fusion.Fusion;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Finds the array that each part of a message is relative to, in one exchange. It follows from the sender's
 * {@link MessageReference}, or else from the part's kind. Attacks on updates read it here.
 *
 * <p>{@link MessageReference#LAST_EXCHANGE} is the model with which the sender's round began. If the algorithm steps
 * after it has merged, or sends further models, it is the last result of the same message instead.
 */
sealed class ModelReferences permits ServerReferences {
    static final MessageId START = new MessageId(MessageId.UNNAMED, -1);

    final Exchange exchange;
    private final RunPlan plan;
    private final Supplier<NDArray> before;
    final boolean measured; // whether anything needs the updates, now or after a fork
    private final BitSet startsKept = new BitSet(); // rows
    private Optional<NDArray> start = Optional.empty();
    private Optional<NDArray> merged = Optional.empty(); // the last models that this exchange gave
    boolean sentModels;

    /** @param before gives the shared columns of the models before the steps that lead to the exchange */
    ModelReferences(Exchange exchange, Supplier<NDArray> before) {
        this.exchange = exchange;
        this.before = before;
        plan = exchange.plan;
        measured = exchange.memory.history.keepsReferences();
        if (measured && exchange.now.path().length > 1 && exchange.now.path()[1] > 0) merged = Optional.of(start());
    }

    final NDArray start() {
        if (start.isEmpty()) start = Optional.of(before.get());
        return start.get();
    }

    /** The reference of each part of a message to all neighbours. */
    List<PartReference> ofRows(MessageId id, NDList parts, MessageRules rules) {
        if (!measured) return Collections.nCopies(parts.size(), PartReference.ZERO);
        return IntStream.range(0, parts.size())
                .mapToObj(part -> ofRows(id, part, parts, rules))
                .toList();
    }

    private PartReference ofRows(MessageId id, int part, NDList parts, MessageRules rules) {
        if (rules.spec().isRelativeToZero(part, parts.get(part))) return PartReference.ZERO;
        NDArray A = Fusion.read(parts.get(part));
        Optional<NDArray> given = givenRows(part, A, rules);
        if (given.isPresent())
            return PartReference.of(given.map(R -> R.size(0) == A.size(0) ? R : R.repeat(0, A.size(0))));
        boolean mixed = rules.merge() != MessageRules.Merge.INBOX && !rules.relative(); // so the result is known
        if (!Rows.alike(start(), A))
            return new PartReference(Optional.of(last(id, part, A, A)), true, !mixed, !knows(id, part));
        NDArray X = counted(parts, part, rules);
        boolean fromStart = !sentModels && beganWithLastResult(A, X, mixed),
                again = merged.filter(A::contentEquals).isPresent();
        Optional<NDArray> first = fromStart || again ? Optional.of(X) : beforeFirst(X, !sentModels);
        sentModels = true;
        NDArray rows = again ? A : fromStart ? X : last(id, part, A, first.orElse(X));
        return new PartReference(
                Optional.of(rows), keepsResult(fromStart), !mixed && !fromStart, first.isEmpty() && !knows(id, part));
    }

    /** The senders' models; as often as the counter says, if the message has sums of models. */
    final NDArray counted(NDList parts, int part, MessageRules rules) {
        NDArray X = Rows.view(start(), parts.get(part).getManager());
        boolean sums = rules.spec().countsShares() && rules.counter(parts).size(1) == 1;
        return sums ? X.mul(Fusion.read(rules.counter(parts))) : X;
    }

    /** The array that the sender has given for a part: one row, or one for each client. */
    final Optional<NDArray> givenRows(int part, NDArray A, MessageRules rules) {
        return given(part, A, rules).map(R -> exchange.run
                .localColumns()
                .shared(
                        R.getShape().dimension() == 2
                                ? R
                                : R.reshape(R.size() == A.size(0) && A.size(1) == 1 ? A.size(0) : 1, -1)));
    }

    /** The row of that array for the sender of an envelope. */
    final Optional<NDArray> givenRow(Envelope one, int part, MessageRules rules) {
        NDArray A = one.rows().get(part);
        return given(part, A, rules)
                .map(R -> R.reshape(-1, A.size()).get(Rows.at(R.size() == A.size() ? 0 : one.sender())));
    }

    private static Optional<NDArray> given(int part, NDArray A, MessageRules rules) {
        return rules.spec().reference(part, A).flatMap(MessageReference::array).map(R -> Rows.copies(
                        new NDList(Fusion.read(R)), A.getManager())
                .head()
                .toType(A.getDataType(), false));
    }

    private boolean knows(MessageId id, int part) {
        IntPredicate kept = client ->
                !exchange.store.queue(id.key(Use.REFERENCE, client, part)).isEmpty();
        return kept.test(MessageId.ALL)
                || exchange.contributing().map(row -> exchange.clients[row]).allMatch(kept);
    }

    /** Whether the models X with which the senders began are the last result of the message A. */
    boolean beganWithLastResult(NDArray A, NDArray X, boolean mixed) {
        return (!mixed || plan.endsWithExchange()) && !A.contentEquals(X);
    }

    /** Whether the next message may need this one's result. */
    boolean keepsResult(boolean fromStart) {
        return !fromStart;
    }

    /** What stands for the last result before a whole model's first message, if its senders began at X. */
    Optional<NDArray> beforeFirst(NDArray X, boolean firstOfStep) {
        return Optional.of(X);
    }

    /** The step has sent everything. */
    void stepEnded() {}

    /**
     * Keeps what a message to all neighbours led to: its results, or what was sent if the algorithm merges itself.
     *
     * @param oneAnswer whether a server gives all clients the same result
     */
    void ended(MessageId id, List<PartReference> references, NDList sent, NDList results, boolean oneAnswer) {
        for (int part = 0; measured && part < sent.size(); part++) {
            boolean mixed = part < results.size() && Rows.alike(results.get(part), sent.get(part));
            NDArray last = Fusion.read((mixed ? results : sent).get(part));
            if (mixed && part == 0 && Rows.alike(last, start()))
                merged = Optional.of(
                        Rows.copies(new NDList(last), start().getManager()).head());
            if (references.get(part).kept()) keep(id, part, last, mixed, oneAnswer);
        }
    }

    /** Keeps the rows of those who have sent, which are the results of a mix or else the message itself. */
    void keep(MessageId id, int part, NDArray rows, boolean mixed, boolean oneAnswer) {
        exchange.contributing().forEach(row -> keepRow(id, part, rows, row));
    }

    final void keepRow(MessageId id, int part, NDArray rows, int row) {
        exchange.store.put(id.key(Use.REFERENCE, exchange.clients[row], part), new NDList(rows.get(Rows.at(row))));
    }

    /** The reference of a part of a message to one neighbour; empty unless it is given, or the part is a whole model. */
    Optional<NDArray> ofSender(Envelope message, int part, MessageRules rules) {
        Optional<NDArray> given = givenRow(message, part, rules);
        NDArray A = message.rows().get(part), x = Rows.window(start(), message.sender(), A.getManager());
        if (given.isPresent() || !Rows.alike(A, x)) return given;
        if (rules.spec().isRelativeToZero(part, A)) return Optional.empty();
        if (!A.contentEquals(x)) return Optional.of(x);
        StoreKey key = START.key(Use.REFERENCE, exchange.clients[message.sender()], 0);
        if (!startsKept.get(message.sender())) exchange.store.put(key, new NDList(x));
        startsKept.set(message.sender());
        return Optional.of(exchange.store.row(key, A).orElse(x));
    }

    private NDArray last(MessageId id, int part, NDArray A, NDArray otherwise) {
        Optional<NDArray> ofAll = exchange.store.row(id.key(Use.REFERENCE, MessageId.ALL, part), A);
        if (ofAll.isPresent()) return ofAll.get().repeat(0, A.size(0));
        NDList rows = new NDList();
        for (int client : exchange.clients)
            rows.add(exchange.store
                    .row(id.key(Use.REFERENCE, client, part), A)
                    .orElseGet(() -> otherwise.get(Rows.at(rows.size()))));
        return NDArrays.concat(rows);
    }
}
