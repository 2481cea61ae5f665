package grapevine.simulation.clients;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Layout;
import grapevine.core.MessageKind;
import grapevine.core.networks.ModelPart;
import grapevine.machine.Windows;
import grapevine.machine.fusion.LazyCopy;
import grapevine.simulation.local.SharedWeights;
import grapevine.simulation.network.AnswerEncoder;
import grapevine.simulation.network.AnswerEncoder.Answer;
import grapevine.simulation.network.Exchange;
import grapevine.simulation.network.MessageId;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/** What clients get of the messages of one of the server's phases. A part of its model has one copy, under whatever name it is sent. */
final class ServerAnswers {
    private final MessageRouter router;
    private final Map<Integer, List<IntToLongFunction>> sizes = new HashMap<>(); // by receiver

    ServerAnswers(MessageRouter router) {
        this.router = router;
    }

    /** If all clients have the same model when compression begins, the first messages can build on that. */
    static void noteStart(MessageRouter router, NDArray all) {
        AnswerEncoder start = new ServerAnswers(router).ofStart();
        if (start.hasStart()) return;
        boolean equal = Windows.equalRows(all);
        start.keepStart(equal ? new NDList(Rows.window(all, 0, router.step.scope)) : new NDList());
    }

    SharedWeights encoded(SharedWeights shared) {
        if (!router.run.plan.compressesAnswers()) return shared;
        NDArray model = LazyCopy.view(shared.model(), shared.model().getShape(), router.step.scope);
        return new SharedWeights(
                shared.part(),
                shared.part().unpack(weights(shared.part(), shared.part().pack(model), OutgoingMessage.TO_ALL), model));
    }

    NDList encoded(OutgoingMessage message) {
        NDList parts = message.sharedParts();
        if (!router.run.plan.compressesAnswers()) return parts;
        if (message.exact) {
            for (NDArray part : parts)
                counted(
                        message.receiver,
                        new Answer(
                                part, client -> part.size() * part.getDataType().getNumOfBytes()));
            return parts;
        }
        NDList encoded = new NDList();
        for (NDArray part : parts)
            encoded.add(
                    encoded(message, encoded.size(), LazyCopy.copy(part, new Shape(1, part.size()), router.step.scope))
                            .reshape(part.getShape()));
        return encoded;
    }

    private NDArray encoded(OutgoingMessage message, int part, NDArray A) {
        MessageKind kind =
                message.kinds().isEmpty() ? MessageKind.MODEL : message.kinds().get(part);
        Optional<PhaseArrays.WeightsOf> origin = message.weights.get(part);
        Optional<NDArray> x = message.declaresReference(part)
                ? message.reference(part).map(R -> LazyCopy.copy(R, R.getShape(), router.step.scope))
                : Optional.empty();
        if (kind == MessageKind.MODEL
                && x.isEmpty()
                && origin.isPresent()
                && origin.get().model()
                && !router.run.localColumns.any()) return weights(origin.get().part(), A, message.receiver);

        Map<Integer, Layout> layouts = message.layouts(router.run.plan.channel().compressAnswers());
        AnswerEncoder encoder = encoder(
                "array " + part + " " + message.name, message.receiver, kind, Optional.ofNullable(layouts.get(part)));
        return counted(
                message.receiver,
                kind == MessageKind.SHARES || kind == MessageKind.VALUES || message.isGradient(part) || x.isPresent()
                        ? new Answer(encoder.update(A, x), client -> encoder.bytes(A))
                        : encoder.model(A, Optional.empty()));
    }

    private NDArray weights(ModelPart part, NDArray packed, int receiver) {
        NDArray copy = counted(receiver, ofWeights(part, receiver).model(packed, start(part), !router.serverChanged));
        return receiver == OutgoingMessage.TO_ALL ? leaving(part, packed, copy) : copy;
    }

    /**
     * The server's model with the weights that the next message will give the clients in one part.
     *
     * @param changed false if that message is to tell them nothing new
     */
    NDArray prepared(ModelPart part, NDArray model, boolean changed) {
        NDArray all = LazyCopy.view(model, model.getShape(), router.step.scope), packed = part.pack(all);
        return part.unpack(
                leaving(part, packed, ofWeights(part, OutgoingMessage.TO_ALL).prepared(packed, start(part), changed)),
                all);
    }

    /** Keeps what the clients' copy of a part lacks, and returns the copy. */
    private NDArray leaving(ModelPart part, NDArray exact, NDArray copy) {
        NDArray all = residual()
                .orElseGet(
                        () -> router.step.scope.zeros(new Shape(1, part.whole().size()), exact.getDataType()));
        ofStart().keep("residual", part.unpack(exact.sub(copy), all));
        return copy;
    }

    /** The server's model minus the clients' copy of it, shape (1, d), as of its last messages. */
    Optional<NDArray> residual() {
        return ofStart().kept("residual", router.step.scope);
    }

    private Optional<NDArray> start(ModelPart part) {
        return ofStart().kept("start", router.step.scope).map(part::pack);
    }

    private AnswerEncoder ofWeights(ModelPart part, int receiver) {
        return encoder(
                "weights "
                        + part.ranges().stream()
                                .map(range -> range.from() + ":" + range.to())
                                .toList(),
                receiver,
                MessageKind.MODEL,
                Optional.of(part.layout()));
    }

    private NDArray counted(int receiver, Answer answer) {
        sizes.computeIfAbsent(receiver, first -> new ArrayList<>()).add(answer.bytes());
        return answer.row();
    }

    /** The bytes of all that was compressed for a client, who has thereby received it. */
    long bytes(int client) {
        return Stream.of(OutgoingMessage.TO_ALL, client)
                .flatMap(receiver -> sizes.getOrDefault(receiver, List.of()).stream())
                .mapToLong(size -> size.applyAsLong(client))
                .sum();
    }

    private AnswerEncoder ofStart() {
        return encoder("the model", OutgoingMessage.TO_ALL, MessageKind.MODEL, Optional.empty());
    }

    private AnswerEncoder encoder(String name, int receiver, MessageKind kind, Optional<Layout> layout) {
        return new AnswerEncoder(
                (Exchange) router.network,
                name,
                receiver == OutgoingMessage.TO_ALL ? MessageId.ALL : receiver,
                kind,
                layout);
    }
}
