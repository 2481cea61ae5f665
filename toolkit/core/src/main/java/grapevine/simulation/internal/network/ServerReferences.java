package grapevine.simulation.internal.network;

import static grapevine.simulation.internal.network.ObservedReferences.distance;
import static grapevine.simulation.internal.network.ObservedReferences.nearestMultiple;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.checkpoint.internal.SavedNetwork.StoreKey;
import grapevine.checkpoint.internal.SavedNetwork.Use;
import grapevine.core.MessageKind;
import grapevine.core.MessageReference;
import grapevine.machine.Windows;
import grapevine.machine.internal.fusion.Fusion;
import grapevine.simulation.internal.Rows;
import grapevine.simulation.internal.network.ObservedReferences.Assumption;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** The references of an exchange with a server, which its defence and compressed uploads read too. */
final class ServerReferences extends ModelReferences {
    private final Map<StoreKey, NDList> answers = new HashMap<>(); // of this exchange
    private final boolean common; // whether the server gave all clients their start
    private boolean centredModels;

    ServerReferences(Exchange exchange, Supplier<NDArray> before) {
        super(exchange, before);
        common = measured && Windows.equalRows(start());
    }

    @Override
    boolean beganWithLastResult(NDArray A, NDArray X, boolean mixed) {
        return common || (!mixed && !A.contentEquals(X));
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
     */
    Optional<NDArray> centre(MessageId id, int part, NDList parts, MessageRules rules) {
        NDArray A = Fusion.read(parts.get(part));
        Optional<NDArray> given = givenRows(part, A, rules);
        if (given.isPresent()) return given.map(R -> R.get(Rows.at(0)));
        boolean alone = rules.merge() == MessageRules.Merge.AVERAGE;
        MessageKind kind = rules.spec().kind(part);
        if (alone && (kind == MessageKind.POSITIVE || (kind == MessageKind.MODEL && centredModels)))
            return Optional.empty();
        if (assumed(id, part, A, () -> counted(parts, part, rules), OptionalInt.empty(), rules)
                != Assumption.NO_MODEL) {
            centredModels |= alone;
            NDArray model = exchange.run.localColumns().shared(exchange.run.serverModel(A.getManager()));
            if (model.size(1) == A.size(1) && (!alone || exchange.plan.endsWithExchange())) return Optional.of(model);
            if (alone) return Optional.empty();
        }
        return Optional.of(A.get(Rows.at(0)).zerosLike());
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

    /** A model is relative to the nearest of the arrays of its size that the server gave the client last. */
    Optional<NDArray> ofUpload(Envelope upload, int part, MessageRules rules) {
        if (!measured && !looks()) return Optional.empty();
        NDArray A = upload.rows().get(part);
        if (rules.spec()
                .reference(part, A)
                .filter(declared -> declared != MessageReference.LAST_EXCHANGE)
                .isPresent()) return givenRow(upload, part, rules);
        NDArray x = Rows.window(start(), upload.sender(), A.getManager());
        StoreKey key = answerLike(A, upload.sender());
        NDList given = new NDList(answers.getOrDefault(key, new NDList()));
        if (common && Rows.alike(A, x)) given.add(x);
        if (given.isEmpty()) given = exchange.store.parts(key, A.getManager());
        if (given.isEmpty() && Rows.alike(A, x)) given.add(x);
        if (given.isEmpty()) return Optional.empty();
        NDArray nearest = Collections.min(given, Comparator.comparingDouble(one -> distance(A, one)));
        return switch (assumed(upload.id(), part, A, () -> nearest, OptionalInt.of(upload.sender()), rules)) {
            case NO_MODEL -> Optional.empty();
            case MODEL -> Optional.of(nearest);
            case SCALED_MODEL -> Optional.of(nearestMultiple(nearest, A));
        };
    }

    private StoreKey answerLike(NDArray part, int row) {
        return new StoreKey(Use.ANSWER, part.getDataType().name(), 0, exchange.clients[row], (int) part.size());
    }
}
