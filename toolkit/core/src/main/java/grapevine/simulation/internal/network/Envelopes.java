package grapevine.simulation.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.checkpoint.internal.SavedNetwork.Kept;
import grapevine.checkpoint.internal.SavedNetwork.StoreKey;
import grapevine.checkpoint.internal.SavedNetwork.Use;
import grapevine.core.MessageKind;
import grapevine.core.MessageReference;
import grapevine.core.Messages.Message;
import grapevine.simulation.internal.cost.Transfer;
import grapevine.simulation.internal.links.Delivery;
import grapevine.simulation.internal.links.Post;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The payload of messages that each have one receiver: a neighbour, the server, or one of its participants. */
public class Envelopes implements Pipeline.Payload<List<Envelope>, List<Envelope>, Collection<Kept>> {
    final Exchange exchange;
    final MessageRules rules;
    public final MessageId id;
    public final NDManager scope;
    private final Transfer.Leg leg;
    private final List<Envelope> made;
    private final Map<Integer, List<PartReference>> ofUploads = new HashMap<>(); // by sender

    /** @param scope owns what is computed for them */
    Envelopes(
            Exchange exchange,
            MessageRules rules,
            MessageId id,
            Transfer.Leg leg,
            List<Envelope> made,
            NDManager scope) {
        this.exchange = exchange;
        this.rules = rules;
        this.id = id;
        this.leg = leg;
        this.made = made;
        this.scope = scope;
    }

    @Override
    public List<Envelope> encode() {
        if (leg == Transfer.Leg.FROM_SERVER)
            return exchange.plan.compressesAnswers()
                    ? made.stream().map(this::answer).toList()
                    : made;
        if (leg == Transfer.Leg.BETWEEN_CLIENTS && exchange.plan.channel().compress() == null) return made;
        if (leg == Transfer.Leg.TO_SERVER)
            return made.stream().map(one -> upload(one, encoder(one))).toList();
        boolean[] linked = exchange.now.links().linked();
        return made.stream()
                .map(one -> toNeighbour(one, encoder(one), linked[one.sender()]))
                .toList();
    }

    MessageEncoder encoder(Envelope one) {
        return new MessageEncoder(exchange, rules);
    }

    /** A part is an update if it has a reference. Kinds other than counters may have been meant for an upload of the same name. */
    Envelope answer(Envelope one) {
        NDList rows = new NDList();
        MessageSpec spec = rules.spec();
        int client = exchange.clients[one.receiver()];
        long bytes = 0;
        if (!spec.references().isEmpty()) spec.of().check(one.parts(), exchange.clients.length, false);
        for (NDArray A : one.rows()) {
            int part = rows.size();
            boolean counter = spec.kinds().size() == one.rows().size() && spec.kind(part) == MessageKind.COUNTER;
            var encoder = new AnswerEncoder(
                    exchange,
                    "array " + part + " " + id.name(),
                    client,
                    counter ? MessageKind.COUNTER : MessageKind.MODEL,
                    Optional.empty());
            Optional<MessageReference> declared = spec.of().reference(part, A);
            if (declared.isEmpty() && !counter)
                exchange.usage()
                        .assumed(
                                AnswerEncoder.takenForModel(id.name())
                                        + ". If it is one, declare relativeTo(MessageReference.LAST_EXCHANGE), and otherwise MessageReference.ZERO");
            if (declared.filter(known -> known != MessageReference.LAST_EXCHANGE)
                    .isPresent()) {
                rows.add(encoder.update(
                        A, exchange.references.givenRow(one, part, MessageRules.ofInbox(exchange.plan, spec.of()))));
                bytes += encoder.bytes(A);
            } else {
                AnswerEncoder.Answer model = encoder.model(A, Optional.empty());
                rows.add(model.row());
                bytes += model.bytes().applyAsLong(client);
            }
        }
        return one.as(new MessageEncoder.Encoded(rows, bytes));
    }

    private Envelope upload(Envelope one, MessageEncoder encoder) {
        List<PartReference> references = IntStream.range(0, one.rows().size())
                .mapToObj(part -> PartReference.of(referenceOfUpload(one, part)))
                .toList();
        ofUploads.put(one.sender(), references);
        return one.as(encoder.upload(id, one.rows(), references, new int[] {exchange.clients[one.sender()]}));
    }

    Optional<NDArray> referenceOfUpload(Envelope one, int part) {
        return exchange.serverReferences().ofUpload(one, part, rules);
    }

    Optional<NDArray> referenceOfSender(Envelope one, int part) {
        return exchange.references.ofSender(one, part, rules);
    }

    /** Notes a server's message, to which uploads may be relative. */
    void answered(Envelope one) {
        exchange.serverReferences().answered(one);
    }

    private Envelope toNeighbour(Envelope one, MessageEncoder encoder, boolean linked) {
        boolean remembers = exchange.plan.channel().remembers();
        NDList known = remembers ? known(one) : new NDList();
        int[] sender = {exchange.clients[one.sender()]};
        Envelope sent =
                one.as(encoder.toNeighbours(one.id(), one.rows(), known, sender, exchange.clients[one.receiver()]));
        boolean stays = !linked && !known.isEmpty();
        if (remembers) exchange.store.put(placeOfCopy(one), stays ? known : sent.rows());
        return sent;
    }

    /** Where the receiver's compressed copy of a message is kept. */
    StoreKey placeOfCopy(Envelope one) {
        return id.key(Use.COPY, exchange.clients[one.sender()], exchange.clients[one.receiver()]);
    }

    /** The receiver's copy before a message. */
    NDList known(Envelope one) {
        return exchange.store.parts(placeOfCopy(one), scope);
    }

    @Override
    public List<Envelope> forge(List<Envelope> sent) {
        return leg == Transfer.Leg.FROM_SERVER ? sent : forged(sent, exchange.now);
    }

    /** The messages of an exchange, with those of attackers forged. */
    public List<Envelope> forged(List<Envelope> sent, Post post) {
        return new Forgery(exchange, rules, post)
                .ofEnvelopes(
                        sent,
                        (one, part) -> leg == Transfer.Leg.TO_SERVER
                                ? Objects.requireNonNull(ofUploads.get(one.sender()))
                                        .get(part)
                                        .rows()
                                : referenceOfSender(one, part));
    }

    /** A message for which there is no link is not sent. */
    @Override
    public void count(List<Envelope> sent) {
        Delivery links = exchange.now.links().delivery();
        if (leg != Transfer.Leg.FROM_SERVER)
            exchange.log.ifPresent(log -> log.details.sent(id.name(), exchange.clients, sent, exchange.now));
        List<Transfer.Size> sizes = new ArrayList<>();
        for (Envelope one : sent)
            if (leg != Transfer.Leg.BETWEEN_CLIENTS || links.links(one.receiver(), one.sender()))
                sizes.add(new Transfer.Size(one.sender(), one.receiver(), one.bytes()));
        if (leg == Transfer.Leg.BETWEEN_CLIENTS) exchange.traffic.between(links, sizes);
        else exchange.traffic.add(links, leg, sizes);
    }

    @Override
    public Collection<Kept> deliver(List<Envelope> sent) {
        Collection<Kept> arrived =
                switch (leg) {
                    case BETWEEN_CLIENTS -> betweenClients(sent);
                    case TO_SERVER -> atServer(sent);
                    case FROM_SERVER -> atParticipants(sent);
                };
        exchange.log.ifPresent(log -> log.add(id.name(), arrived));
        return arrived;
    }

    Collection<Kept> betweenClients(List<Envelope> sent) {
        MessageQueue queue = queue();
        return queue.delivered(id, queue.posted(sent, exchange.now), one -> true);
    }

    public MessageQueue queue() {
        return new MessageQueue(exchange, rules, scope);
    }

    /** The weights of the uploads that arrive sum to 1. */
    private List<Kept> atServer(List<Envelope> sent) {
        Delivery links = exchange.now.links().delivery();
        List<Envelope> arrived =
                sent.stream().filter(one -> !links.dropped(0, one.sender())).toList();
        double sum = arrived.stream()
                .mapToDouble(one -> links.weight(0, one.sender()))
                .sum();
        return arrived.stream()
                .map(one -> inTime(
                        exchange.clients[one.sender()],
                        Message.SERVER,
                        sum == 0 ? 0 : links.weight(0, one.sender()) / sum,
                        one))
                .toList();
    }

    private List<Kept> atParticipants(List<Envelope> sent) {
        sent.forEach(this::answered);
        return sent.stream()
                .map(one -> inTime(Message.SERVER, exchange.clients[one.receiver()], 1, one))
                .toList();
    }

    private Kept inTime(int sender, int receiver, double weight, Envelope one) {
        return new Kept(sender, receiver, exchange.now.round(), false, weight, "", one.parts());
    }

    /** The inbox of each row. */
    List<List<Message>> inboxes(Collection<Kept> arrived) {
        List<List<Message>> inboxes = emptyInboxes(exchange.clients.length);
        for (Kept one : arrived)
            inboxes.get(Arrays.binarySearch(exchange.clients, one.receiver())).add(message(one));
        return inboxes;
    }

    Message message(Kept one) {
        int sender =
                one.sender() == Message.SERVER ? Message.SERVER : Arrays.binarySearch(exchange.clients, one.sender());
        return new Message(sender, one.parts(), one.weight());
    }

    static List<List<Message>> emptyInboxes(int rows) {
        return Stream.<List<Message>>generate(ArrayList::new).limit(rows).toList();
    }
}
