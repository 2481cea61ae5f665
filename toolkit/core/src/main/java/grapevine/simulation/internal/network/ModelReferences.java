package grapevine.simulation.internal.network;

import static grapevine.simulation.internal.network.ObservedReferences.distance;
import static grapevine.simulation.internal.network.ObservedReferences.nearestMultiple;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import grapevine.checkpoint.internal.SavedNetwork.StoreKey;
import grapevine.checkpoint.internal.SavedNetwork.Use;
import grapevine.core.MessageKind;
import grapevine.core.MessageReference;
import grapevine.core.Promise;
import grapevine.machine.Windows;
import grapevine.machine.internal.fusion.Fusion;
import grapevine.simulation.internal.Rows;
import grapevine.simulation.internal.network.RunRules.Assumption;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Finds the array that each part of a message is relative to, in one exchange. Compressed uploads, attacks on updates
 * and a server's defence all read it here. It follows from the sender's {@link MessageReference}, or else from a guess.
 *
 * <p>{@link MessageReference#LAST_EXCHANGE} is the model with which the sender's round began. If the algorithm steps
 * after it has merged, or sends further models, it is the last result of the same message instead.
 */
final class ModelReferences {
    private static final MessageId START = new MessageId(MessageId.UNNAMED, -1);

    private final Exchange exchange;
    private final RunPlan plan;
    private final Supplier<NDArray> before;
    private final boolean measured; // whether anything needs the updates, now or after a fork
    private final Map<StoreKey, NDList> answers = new HashMap<>(); // of this exchange
    private final BitSet startsKept = new BitSet(); // rows
    private Optional<NDArray> start = Optional.empty();
    private final boolean common; // whether a server gave all clients that start
    private Optional<NDArray> merged = Optional.empty(); // the last models that this exchange gave
    Optional<LocalMove> move = Optional.empty();
    private boolean sentModels, centredModels;

    /** @param before gives the shared columns of the models before the steps that lead to the exchange */
    ModelReferences(Exchange exchange, Supplier<NDArray> before) {
        this.exchange = exchange;
        this.before = before;
        plan = exchange.plan;
        measured = exchange.memory.history.keepsReferences();
        common = measured && plan.served() && Windows.equalRows(start());
        if (measured && exchange.now.path().length > 1 && exchange.now.path()[1] > 0) merged = Optional.of(start());
    }

    private NDArray start() {
        if (start.isEmpty()) start = Optional.of(before.get());
        return start.get();
    }

    /** What a part is taken for, if its senders had the models X. Only an undeclared one needs these. */
    private Assumption assumed(
            MessageId id, int part, NDArray A, Supplier<NDArray> X, OptionalInt row, MessageRules rules) {
        Optional<MessageReference> declared = rules.spec().reference(part, A);
        if (declared.isPresent())
            return declared.get() == MessageReference.ZERO ? Assumption.NO_MODEL : Assumption.MODEL;
        return guessed(id, part, Fusion.read(A), X.get(), move.stream().toList(), row);
    }

    /** Judges an undeclared part in either form of an algorithm. The first move that shows what it is decides. */
    Assumption guessed(MessageId id, int part, NDArray A, NDArray X, List<LocalMove> moves, OptionalInt row) {
        RunRules.Guess rough = exchange.run.rules().guess(id, part, A, X);
        RunRules.Guess guess = moves.stream()
                .flatMap(one -> one.shows(A, row).stream())
                .findFirst()
                .or(() -> Optional.of(Assumption.NO_MODEL)
                        .filter(none -> rough.assumption() == Assumption.MODEL
                                && moves.stream().anyMatch(one -> one.explains(A, row))))
                .map(shown -> new RunRules.Guess(shown, rough.matters()))
                .orElse(rough);
        exchange.usage().guessed(id, part, guess);
        return guess.assumption();
    }

    /** Whether anything in this exchange asks what a message is relative to. */
    boolean areRead() {
        return measured || looks() || plan.defendsAtServer();
    }

    /** A warning tells whether an attack forges models or updates. A look in rounds 1, 2, 4, ... is enough for that. */
    private boolean looks() {
        return plan.attackers() != null && Integer.bitCount(exchange.now.round() + 1) == 1;
    }

    /** The reference of each part of a message to all neighbours. */
    List<PartReference> ofRows(MessageId id, NDList parts, MessageRules rules) {
        if (!measured && !looks()) return Collections.nCopies(parts.size(), PartReference.ZERO);
        return IntStream.range(0, parts.size())
                .mapToObj(part -> ofRows(id, part, parts, rules))
                .toList();
    }

    private PartReference ofRows(MessageId id, int part, NDList parts, MessageRules rules) {
        Assumption assumption =
                assumed(id, part, parts.get(part), () -> counted(parts, part, rules), OptionalInt.empty(), rules);
        if (!measured || assumption == Assumption.NO_MODEL) return PartReference.ZERO;
        NDArray A = Fusion.read(parts.get(part));
        Optional<NDArray> given = givenRows(part, A, rules);
        if (given.isPresent())
            return PartReference.of(given.map(R -> R.size(0) == A.size(0) ? R : R.repeat(0, A.size(0))));
        boolean mixed = rules.merge() != MessageRules.Merge.INBOX && !rules.relative(); // so the result is known
        if (!fits(start(), A))
            return new PartReference(Optional.of(last(id, part, A, A)), true, !mixed, !knows(id, part));
        NDArray X = assumption == Assumption.SCALED_MODEL
                ? nearestMultiple(Rows.view(start(), A.getManager()), A)
                : counted(parts, part, rules);
        boolean fromStart = !sentModels && beganWithLastResult(A, X, mixed);
        sentModels = true;
        NDArray rows = merged.filter(A::contentEquals).isPresent() ? A : fromStart ? X : last(id, part, A, X);
        return new PartReference(Optional.of(rows), plan.served() || !fromStart, !mixed && !fromStart, false);
    }

    /** The senders' models; as often as the counter says, if the message has sums of models. */
    private NDArray counted(NDList parts, int part, MessageRules rules) {
        NDArray X = Rows.view(start(), parts.get(part).getManager());
        boolean sums = rules.spec().countsShares() && rules.counter(parts).size(1) == 1;
        return sums ? X.mul(Fusion.read(rules.counter(parts))) : X;
    }

    /** The array that the sender has given for a part: one row, or one for each client. */
    private Optional<NDArray> givenRows(int part, NDArray A, MessageRules rules) {
        return given(part, A, rules).map(R -> exchange.run
                .localColumns()
                .shared(
                        R.getShape().dimension() == 2
                                ? R
                                : R.reshape(R.size() == A.size(0) && A.size(1) == 1 ? A.size(0) : 1, -1)));
    }

    /** The row of that array for the sender of an envelope. */
    private Optional<NDArray> givenRow(Envelope one, int part, MessageRules rules) {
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

    private boolean beganWithLastResult(NDArray A, NDArray X, boolean mixed) {
        if (common || (plan.served() && mixed)) return common;
        return (!mixed || endsWithExchange()) && !A.contentEquals(X);
    }

    private boolean endsWithExchange() {
        return plan.algorithm().promises().contains(Promise.ENDS_WITH_EXCHANGE);
    }

    /**
     * The row around which a server's defence merges a part: its reference, which for a model is the server's. Empty if
     * the defence needs none, and if the server has no model for the array of a {@code mix(A)}.
     */
    Optional<NDArray> centre(MessageId id, int part, NDList parts, MessageRules rules) {
        if (!rules.needsCentre()) return Optional.empty();
        NDArray A = Fusion.read(parts.get(part));
        Optional<NDArray> given = givenRows(part, A, rules);
        if (given.isPresent()) return given.map(R -> R.get(Rows.at(0)));
        boolean alone = rules.merge() == MessageRules.Merge.AVERAGE;
        MessageKind kind = rules.spec().kind(part);
        if (alone && (kind == MessageKind.POSITIVE || (kind == MessageKind.MODEL && centredModels)))
            return Optional.empty();
        boolean models =
                (alone && kind == MessageKind.MODEL && exchange.run.rules().centresFirstArrayOnModel())
                        || assumed(id, part, A, () -> counted(parts, part, rules), OptionalInt.empty(), rules)
                                != Assumption.NO_MODEL;
        if (models) {
            centredModels |= alone;
            NDArray model = exchange.run.localColumns().shared(exchange.run.serverModel(A.getManager()));
            if (model.size(1) == A.size(1) && (!alone || endsWithExchange())) return Optional.of(model);
            if (alone) return Optional.empty();
        }
        return Optional.of(A.get(Rows.at(0)).zerosLike());
    }

    /**
     * Keeps what a message to all neighbours led to: its results, or what was sent if the algorithm merges itself.
     *
     * @param oneAnswer whether a server gives all clients the same result
     */
    void ended(MessageId id, List<PartReference> references, NDList sent, NDList results, boolean oneAnswer) {
        for (int part = 0; measured && part < sent.size(); part++) {
            boolean mixed = part < results.size() && fits(results.get(part), sent.get(part));
            NDArray last = Fusion.read((mixed ? results : sent).get(part));
            if (mixed && part == 0 && fits(last, start()))
                merged = Optional.of(
                        Rows.copies(new NDList(last), start().getManager()).head());
            if (references.get(part).kept()) keep(id, part, last, mixed && plan.served(), oneAnswer);
        }
    }

    /** A server answers also those who sent nothing, unless nobody did. One answer for all may be left from before a fork. */
    private void keep(MessageId id, int part, NDArray rows, boolean answered, boolean oneAnswer) {
        int[] clients = exchange.clients, senders = exchange.contributing().toArray();
        if (senders.length == 0) return;
        StoreKey ofAll = id.key(Use.REFERENCE, MessageId.ALL, part);
        if (answered && oneAnswer) {
            exchange.store.put(ofAll, new NDList(rows.get(Rows.at(senders[0]))));
            return;
        }
        if (answered) exchange.store.queue(ofAll, List.of());
        for (int row : answered ? IntStream.range(0, clients.length).toArray() : senders)
            exchange.store.put(id.key(Use.REFERENCE, clients[row], part), new NDList(rows.get(Rows.at(row))));
    }

    /** The reference of a part of a message to one neighbour; empty unless it is given, or the part is a whole model. */
    Optional<NDArray> ofSender(Envelope message, int part, MessageRules rules) {
        Optional<NDArray> given = givenRow(message, part, rules);
        NDArray A = message.rows().get(part), x = Rows.window(start(), message.sender(), A.getManager());
        if (given.isPresent() || !fits(A, x)) return given;
        if (assumed(message.id(), part, A, () -> x, OptionalInt.of(message.sender()), rules) == Assumption.NO_MODEL)
            return Optional.empty();
        if (!A.contentEquals(x)) return Optional.of(x);
        StoreKey key = START.key(Use.REFERENCE, exchange.clients[message.sender()], 0);
        if (!startsKept.get(message.sender())) exchange.store.put(key, new NDList(x));
        startsKept.set(message.sender());
        return Optional.of(exchange.store.row(key, A).orElse(x));
    }

    /** The server sends a client a message. */
    void answered(Envelope answer) {
        if (!measured) return;
        for (NDArray row : Rows.copies(answer.rows(), start().getManager()))
            answers.computeIfAbsent(answerLike(row, answer.receiver()), first -> new NDList())
                    .add(row);
        answer.rows().stream()
                .map(row -> answerLike(row, answer.receiver()))
                .distinct()
                .forEach(key -> exchange.store.put(key, Objects.requireNonNull(answers.get(key))));
    }

    /** The reference of each part of one upload. */
    List<PartReference> ofUpload(Envelope upload, MessageRules rules) {
        return IntStream.range(0, upload.rows().size())
                .mapToObj(part ->
                        measured || looks() ? PartReference.of(ofUpload(upload, part, rules)) : PartReference.ZERO)
                .toList();
    }

    /** A model is relative to the nearest of the arrays of its size that the server gave the client last. */
    private Optional<NDArray> ofUpload(Envelope upload, int part, MessageRules rules) {
        NDArray A = upload.rows().get(part);
        if (rules.spec()
                .reference(part, A)
                .filter(declared -> declared != MessageReference.LAST_EXCHANGE)
                .isPresent()) return givenRow(upload, part, rules);
        NDArray x = Rows.window(start(), upload.sender(), A.getManager());
        StoreKey key = answerLike(A, upload.sender());
        NDList given = new NDList(answers.getOrDefault(key, new NDList()));
        if (common && fits(A, x)) given.add(x);
        if (given.isEmpty()) given = exchange.store.parts(key, A.getManager());
        if (given.isEmpty() && fits(A, x)) given.add(x);
        if (given.isEmpty()) return Optional.empty();
        NDArray nearest = Collections.min(given, Comparator.comparingDouble(one -> distance(A, one)));
        return switch (assumed(upload.id(), part, A, () -> nearest, OptionalInt.of(upload.sender()), rules)) {
            case NO_MODEL -> Optional.empty();
            case MODEL -> Optional.of(nearest);
            case SCALED_MODEL -> Optional.of(nearestMultiple(nearest, A));
        };
    }

    private static boolean fits(NDArray one, NDArray other) {
        return one.getShape().equals(other.getShape()) && one.getDataType() == other.getDataType();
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

    private StoreKey answerLike(NDArray part, int row) {
        return new StoreKey(Use.ANSWER, part.getDataType().name(), 0, exchange.clients[row], (int) part.size());
    }
}
