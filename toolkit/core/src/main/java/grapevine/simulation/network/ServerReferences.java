package grapevine.simulation.network;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.checkpoint.parts.SavedNetwork.StoreKey;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.MessageKind;
import grapevine.core.MessageReference;
import grapevine.machine.Windows;
import grapevine.machine.fusion.Fusion;
import grapevine.simulation.state.Rows;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The references of an exchange with a server, which its defence and compressed uploads read too. Each is something that
 * both ends have: the model that all clients hold, the server's last answer, or the client's last upload that has arrived.
 */
final class ServerReferences extends ModelReferences {
    private static final StoreKey COMMON = START.key(Use.REFERENCE, MessageId.ALL, 0); // the last model that all had
    private final Map<StoreKey, NDList> answers = new HashMap<>(); // of this exchange
    private final boolean common; // whether the server gave all clients their start
    private boolean centredModels;

    ServerReferences(Exchange exchange, Supplier<NDArray> before) {
        super(exchange, before);
        common = measured && Windows.equalRows(start());
    }

    /** Clients that merge the uploads themselves may agree by chance, which the server cannot know. */
    @Override
    boolean beganWithLastResult(NDArray A, NDArray X, boolean mixed) {
        return common && (mixed || exchange.plan.endsWithExchange());
    }

    @Override
    Optional<NDArray> beforeFirst(NDArray X, boolean firstOfStep) {
        if (common) return Optional.of(X);
        return exchange.store.row(COMMON, X).map(first -> first.repeat(0, X.size(0)));
    }

    /** Clients that train for some rounds without sending will need the model from which they all began. */
    @Override
    void stepEnded() {
        if (common && !exchange.hasUploaded())
            exchange.store.put(COMMON, new NDList(Rows.window(start(), 0, start().getManager())));
    }

    @Override
    boolean keepsResult(boolean fromStart) {
        return true;
    }

    /** A server answers also those who sent nothing, unless nobody did. One answer for all may be left from before a fork. */
    @Override
    void keep(MessageId id, int part, NDArray rows, boolean mixed, boolean oneAnswer) {
        OptionalInt first = exchange.contributing().findFirst();
        StoreKey ofAll = id.key(Use.REFERENCE, MessageId.ALL, part);
        if (!mixed || first.isEmpty()) super.keep(id, part, rows, mixed, oneAnswer);
        else if (oneAnswer) exchange.store.put(ofAll, new NDList(rows.get(Rows.at(first.getAsInt()))));
        else {
            exchange.store.queue(ofAll, List.of());
            for (int row = 0; row < exchange.clients.length; row++) keepRow(id, part, rows, row);
        }
    }

    /**
     * The row around which a server's defence merges a part: its reference, which for a model is the server's. Empty if
     * the server has no model for the array of a {@code mix(A)}.
     *
     * @param uploads gives the rows that have arrived
     */
    Optional<NDArray> centre(MessageId id, int part, NDList parts, MessageRules rules, Supplier<NDArray> uploads) {
        NDArray A = Fusion.read(parts.get(part));
        Optional<NDArray> given = givenRows(part, A, rules);
        if (given.isPresent()) return given.map(R -> R.get(Rows.at(0)));
        boolean alone = rules.merge() == MessageRules.Merge.AVERAGE;
        MessageKind kind = rules.spec().kind(part);
        if (alone && (kind == MessageKind.POSITIVE || (kind == MessageKind.MODEL && centredModels)))
            return Optional.empty();
        if (!rules.spec().isRelativeToZero(part, A)) {
            centredModels |= alone;
            if (start().size(1) == A.size(1) && (!alone || exchange.plan.endsWithExchange()))
                return Optional.of(modelOrMedian(uploads));
            if (alone) return Optional.empty();
        }
        return Optional.of(A.get(Rows.at(0)).zerosLike());
    }

    /** The server's model, shape (1, d), or the median of the uploads if the clients began at different models. */
    NDArray modelOrMedian(Supplier<NDArray> uploads) {
        return Windows.equalRows(start()) ? Rows.window(start(), 0, start().getManager()) : median(uploads.get());
    }

    private static NDArray median(NDArray uploads) {
        double[] numbers = Rows.doubles(uploads), median = new double[(int) uploads.size(1)];
        int rows = (int) uploads.size(0);
        Arrays.setAll(median, k -> IntStream.range(0, rows)
                .mapToDouble(row -> numbers[row * median.length + k])
                .sorted()
                .toArray()[rows / 2]);
        return uploads.getManager().create(median, new Shape(1, median.length)).toType(uploads.getDataType(), false);
    }

    /** The server sends a client a message, whose models later uploads are relative to. */
    void answered(Envelope answer, MessageSpec spec) {
        if (!measured) return;
        boolean declared =
                spec.kinds().size() <= 1 || spec.kinds().size() == answer.rows().size();
        NDList rows = Rows.copies(answer.rows(), start().getManager());
        for (int part = 0; part < rows.size(); part++) {
            if (declared && spec.isRelativeToZero(spec.kinds().size() == 1 ? 0 : part, rows.get(part))) continue;
            StoreKey key = answerLike(rows.get(part), answer.receiver());
            answers.computeIfAbsent(key, first -> new NDList()).add(rows.get(part));
            exchange.store.put(key, answers.get(key));
        }
    }

    /** A model is relative to the one of its size that the server has last given the client. */
    PartReference ofUpload(Envelope upload, int part, MessageRules rules) {
        NDArray A = upload.rows().get(part);
        if (!measured
                || rules.spec()
                        .reference(part, A)
                        .filter(declared -> declared != MessageReference.LAST_EXCHANGE)
                        .isPresent())
            return PartReference.of(measured ? givenRow(upload, part, rules) : Optional.empty());
        NDArray x = Rows.window(start(), upload.sender(), A.getManager());
        StoreKey key = answerLike(A, upload.sender());
        NDList given = answers.get(key);
        if (given == null)
            given = common && Rows.alike(A, x) ? new NDList(x) : exchange.store.parts(key, A.getManager());
        require(
                given.size() <= 1 || !(exchange.plan.compressesUpdates() || exchange.plan.forgesMessages()),
                UsageRecorder.words(upload.id().name()) + " needs one model of the server to be relative to, got "
                        + given.size()
                        + "; choose with relativeTo(array), or give the answers that are no models MessageReference.ZERO");
        return given.isEmpty() ? ofLastUpload(upload, part) : PartReference.of(Optional.of(given.head()));
    }

    /** A model that the server has not given the client is relative to its last upload, and the first is sent in full. */
    PartReference ofLastUpload(Envelope upload, int part) {
        Optional<NDArray> last = exchange.store.row(
                upload.id().key(Use.REFERENCE, exchange.clients[upload.sender()], part),
                upload.rows().get(part));
        return new PartReference(last, true, true, last.isEmpty());
    }

    /** Keeps the parts of an upload to which the next is relative, if it arrives. */
    void uploaded(Envelope upload, List<PartReference> references) {
        for (int part = 0; part < references.size(); part++)
            if (references.get(part).kept() && exchange.contributes(upload.sender()))
                exchange.store.put(
                        upload.id().key(Use.REFERENCE, exchange.clients[upload.sender()], part),
                        new NDList(upload.rows().get(part)));
    }

    private StoreKey answerLike(NDArray part, int row) {
        return new StoreKey(Use.ANSWER, part.getDataType().name(), 0, exchange.clients[row], (int) part.size());
    }
}
