package grapevine.simulation;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import grapevine.checkpoint.internal.SavedNetwork.StoreKey;
import grapevine.checkpoint.internal.SavedNetwork.Use;
import grapevine.core.Promise;
import grapevine.machine.Windows;
import grapevine.machine.internal.fusion.Fusion;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * The models from which the updates in one exchange are measured: what each sender had from the exchange before. That
 * is the model with which its round began. If the algorithm steps after it has merged, or sends further models, it is the
 * last result of the same message instead.
 */
final class ModelReferences {
    private static final MessageId START = new MessageId(MessageId.UNNAMED, -1);

    private final Exchange exchange;
    private final Plan plan;
    private final ModelParts parts;
    private final NDArray start;
    private final boolean common; // whether a server gave all clients that start
    private final Map<StoreKey, NDList> answers = new HashMap<>(); // of this exchange
    private final BitSet toKeep = new BitSet(); // parts of the last call
    final BitSet copied = new BitSet(); // those whose reference is their last compressed copy
    final BitSet unknown = new BitSet(); // those for which some sender has no reference yet
    private final BitSet startsKept = new BitSet(); // rows
    private NDArray merged; // the last models that this exchange gave
    private boolean sentModels;

    /** @param start the shared columns of the models before the round, in a manager that lives as long as the exchange */
    ModelReferences(Exchange exchange, ModelParts parts, NDArray start) {
        this.exchange = exchange;
        this.parts = parts;
        this.start = start;
        plan = exchange.plan;
        common = plan.served() && Windows.equalRows(start);
        if (exchange.now.path().length > 1 && exchange.now.path()[1] > 0) merged = start;
    }

    /**
     * For each part of a message to all neighbours, an array of its shape; null if it holds no models.
     *
     * @param mixed whether the network merges it, and so knows the result
     */
    NDArray[] of(MessageId id, NDList message, MessageRules rules, boolean mixed) {
        NDArray[] references = new NDArray[message.size()];
        toKeep.clear();
        copied.clear();
        unknown.clear();
        for (int part = 0; part < references.length; part++) {
            NDArray A = Fusion.read(message.get(part)), X = fits(start, A) ? Rows.view(start, A.getManager()) : null;
            if (!holdsModels(id, part, A, X, rules)) continue;
            if (X != null && parts.scaled(id, part)) X = nearestMultiple(X, A);
            else if (X != null && rules.countsShares() && rules.counter(message).size(1) == 1)
                X = X.mul(Fusion.read(rules.counter(message)));
            boolean fromStart = X != null && !sentModels && beganWithLastResult(A, X, mixed);
            sentModels |= X != null;
            toKeep.set(part, plan.served() || !fromStart);
            if (X != null && merged != null && A.contentEquals(merged)) references[part] = A;
            else references[part] = fromStart ? X : last(id, part, A, X != null ? X : A);
            copied.set(part, !mixed && !fromStart);
            unknown.set(part, X == null && !knows(id, part));
        }
        return references;
    }

    /** For each row of A, the nearest multiple of that of X. */
    private static NDArray nearestMultiple(NDArray X, NDArray A) {
        int[] rows = {1};
        return X.mul(X.mul(A).sum(rows, true).div(X.square().sum(rows, true).maximum(Float.MIN_NORMAL)));
    }

    private boolean knows(MessageId id, int part) {
        IntPredicate kept = client ->
                !exchange.store.queue(id.key(Use.REFERENCE, client, part)).isEmpty();
        return kept.test(MessageId.ALL)
                || Arrays.stream(exchange.clients).filter(exchange.present()).allMatch(kept);
    }

    private boolean beganWithLastResult(NDArray A, NDArray X, boolean mixed) {
        if (common || (plan.served() && mixed)) return common;
        return (!mixed || plan.algorithm().promises().contains(Promise.ENDS_WITH_EXCHANGE)) && !A.contentEquals(X);
    }

    private static boolean fits(NDArray one, NDArray other) {
        return one.getShape().equals(other.getShape()) && one.getDataType() == other.getDataType();
    }

    /** A part that no rehearsal sent is a model unless it is nearer to 0 than to the sender's model X, if that fits. */
    private boolean holdsModels(MessageId id, int part, NDArray A, NDArray X, MessageRules rules) {
        return rules.mayHoldModels(part, A)
                && parts.holdsModels(id, part)
                        .orElseGet(() -> X == null || distance(A, X) <= distance(A, A.zerosLike()));
    }

    private static double distance(NDArray one, NDArray other) {
        return Rows.doubles(one.sub(other).square().sum())[0];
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

    /**
     * Keeps what the last call of {@link #of} led to: its results, or what it sent if the algorithm merges itself.
     *
     * @param oneAnswer whether a server gives all clients the same result
     */
    void ended(MessageId id, NDList sent, NDList results, boolean oneAnswer) {
        copied.clear();
        unknown.clear();
        for (int part = 0; part < sent.size(); part++) {
            boolean mixed = part < results.size() && fits(results.get(part), sent.get(part));
            NDArray last = Fusion.read((mixed ? results : sent).get(part));
            if (mixed && part == 0 && fits(last, start))
                merged = Rows.copies(new NDList(last), start.getManager()).head();
            if (!toKeep.get(part)) continue;
            if (mixed && plan.served() && !oneAnswer) keepEachAnswer(id, part, last);
            else keep(id, part, last, mixed && plan.served());
        }
    }

    /** Those who sent nothing get an answer too, unless nobody did. One for all may be left from before a fork. */
    private void keepEachAnswer(MessageId id, int part, NDArray rows) {
        if (Arrays.stream(exchange.clients).noneMatch(exchange.present())) return;
        exchange.store.queue(id.key(Use.REFERENCE, MessageId.ALL, part), List.of());
        for (int row = 0; row < exchange.clients.length; row++)
            exchange.store.put(id.key(Use.REFERENCE, exchange.clients[row], part), new NDList(rows.get(Rows.at(row))));
    }

    private void keep(MessageId id, int part, NDArray rows, boolean oneForAll) {
        IntPredicate present = exchange.present();
        for (int row = 0; row < exchange.clients.length; row++) {
            if (!present.test(exchange.clients[row])) continue;
            exchange.store.put(
                    id.key(Use.REFERENCE, oneForAll ? MessageId.ALL : exchange.clients[row], part),
                    new NDList(rows.get(Rows.at(row))));
            if (oneForAll) return;
        }
    }

    /** For a part of a message to one neighbour; null unless it is a whole model. */
    NDArray ofSender(Envelope message, int part, MessageRules rules) {
        NDArray A = message.rows().get(part), x = Rows.window(start, message.sender(), A.getManager());
        if (!fits(A, x) || !holdsModels(message.id(), part, A, x, rules)) return null;
        if (!A.contentEquals(x)) return x;
        StoreKey key = START.key(Use.REFERENCE, exchange.clients[message.sender()], 0);
        if (!startsKept.get(message.sender())) exchange.store.put(key, new NDList(x));
        startsKept.set(message.sender());
        return exchange.store.row(key, A).orElse(x);
    }

    /** The server sends a client a message. */
    void answered(Envelope answer) {
        for (NDArray row : Rows.copies(answer.rows(), start.getManager())) {
            StoreKey key = answerLike(row, answer.receiver());
            answers.computeIfAbsent(key, first -> new NDList()).add(row);
        }
        answer.rows().stream()
                .map(row -> answerLike(row, answer.receiver()))
                .distinct()
                .forEach(key -> exchange.store.put(key, answers.get(key)));
    }

    private StoreKey answerLike(NDArray part, int row) {
        return new StoreKey(Use.ANSWER, part.getDataType().name(), 0, exchange.clients[row], (int) part.size());
    }

    /** For a part of one upload: the nearest of the arrays of its size that the server gave the client last, or null. */
    NDArray ofUpload(Envelope upload, int part, MessageRules rules) {
        NDArray A = upload.rows().get(part), x = Rows.window(start, upload.sender(), A.getManager());
        StoreKey key = answerLike(A, upload.sender());
        NDList given = new NDList(answers.getOrDefault(key, new NDList()));
        if (common && fits(A, x)) given.add(x);
        if (given.isEmpty()) given = exchange.store.parts(key, A.getManager());
        if (given.isEmpty() && fits(A, x)) given.add(x);
        if (given.isEmpty() || !rules.mayHoldModels(part, A)) return null;
        NDArray nearest = Collections.min(given, Comparator.comparingDouble(one -> distance(A, one)));
        if (parts.scaled(upload.id(), part)) nearest = nearestMultiple(nearest, A);
        return holdsModels(upload.id(), part, A, nearest, rules) ? nearest : null;
    }
}
