package grapevine.simulation.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.channel.Channel;
import grapevine.checkpoint.internal.SavedNetwork.Kept;
import grapevine.checkpoint.internal.SavedNetwork.StoreKey;
import grapevine.checkpoint.internal.SavedNetwork.Use;
import grapevine.graph.RandomEdges;
import grapevine.simulation.internal.cost.Transfer;
import grapevine.simulation.internal.links.Delivery;
import grapevine.simulation.internal.links.Links;
import grapevine.simulation.internal.links.Post;
import grapevine.simulation.internal.links.RoundOutcome;
import grapevine.simulation.internal.plan.RoundNetwork;
import grapevine.simulation.internal.plan.Route;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * {@link Envelopes} without a name, which are known by their position: the message to a client's k-th neighbour is the
 * k-th of the call. Its compressed copy and its random numbers follow from that.
 */
final class RelayedEnvelopes extends Envelopes {
    /** The place of one message. */
    private record Place(MessageId id, int sender, int receiver) {}

    private RelayedEnvelopes(
            Exchange exchange, MessageRules rules, MessageId first, List<Envelope> made, NDManager scope) {
        super(exchange, rules, first, Transfer.Leg.BETWEEN_CLIENTS, made, scope);
    }

    /** Asks for a message for each place. They may be drawn at random, so those for missing links are asked last. */
    static RelayedEnvelopes of(
            Exchange exchange, MessageRules rules, BiFunction<Integer, Integer, NDList> message, NDManager scope) {
        Post now = exchange.now;
        List<List<Integer>> receivers = receivers(exchange, now);
        int most = receivers.stream().mapToInt(List::size).max().orElseThrow();
        MessageId first = exchange.toAll(MessageId.UNNAMED).next(most);
        exchange.sending(first, () -> "relayed");
        for (int k = 0; k < most && exchange.plan.keepsBroadcasts(); k++)
            now.sent().add(new NDList());
        Delivery links = now.links().delivery();
        boolean missing = !receivers.equals(now.links().receivers());
        List<Place> places = places(first, receivers);
        places.sort(Comparator.comparingInt(at -> missing && links.links(at.receiver, at.sender) ? -1 : at.id.call()));
        List<Envelope> made = new ArrayList<>();
        for (Place at : places)
            Envelope.of(at.id, at.sender, at.receiver, message.apply(at.sender, at.receiver), scope)
                    .ifPresent(made::add);
        return new RelayedEnvelopes(exchange, rules, first, made, scope);
    }

    /** Each client's receivers. Where messages are remembered or forged, a missing link keeps its place. */
    private static List<List<Integer>> receivers(Exchange exchange, Post post) {
        if (exchange.plan.pairwise() || exchange.clients.length < exchange.plan.clients())
            return post.links().receivers();
        RoundNetwork then = exchange.run.network(post.round());
        Channel used = then.channel();
        boolean remembered = used.remembers() || used.staleness() > 0 || used.delay() > 0 || used.patience() > 0;
        boolean ownLinks = then.mixing().graphs() == null || then.mixing().graphs() instanceof RandomEdges;
        boolean keeps = (remembered || exchange.plan.attackers() != null) && ownLinks;
        return keeps && !then.mixing().constant()
                ? Links.receivers(then.mixing().usual().senders())
                : post.links().receivers();
    }

    private static List<Place> places(MessageId first, List<List<Integer>> receivers) {
        List<Place> all = new ArrayList<>();
        for (int i = 0; i < receivers.size(); i++)
            for (int k = 0; k < receivers.get(i).size(); k++)
                all.add(new Place(
                        new MessageId(MessageId.UNNAMED, first.call() + k),
                        i,
                        receivers.get(i).get(k)));
        return all;
    }

    @Override
    StoreKey placeOfCopy(Envelope one) {
        return one.id().key(Use.COPY, exchange.clients[one.sender()], MessageId.ALL);
    }

    @Override
    NDList known(Envelope one) {
        return known(exchange, one.id(), one.sender(), scope);
    }

    /** The copy of a row's message at a position. It starts as that of a message to all neighbours which stood there. */
    static NDList known(Exchange exchange, MessageId position, int row, NDManager owner) {
        NDList kept = exchange.store.parts(position.key(Use.COPY, exchange.clients[row], MessageId.ALL), owner);
        return kept.isEmpty() ? exchange.toAll(MessageId.UNNAMED).known(position.call(), row, owner) : kept;
    }

    /** An attack sees a row of each client for each position: zeros if the client has no message there. */
    @Override
    public List<Envelope> forged(List<Envelope> sent, Post post) {
        if (exchange.plan.attackers() == null) return sent;
        List<Envelope> all = new ArrayList<>(sent);
        if (!exchange.plan.forgesUpdates())
            for (List<Envelope> position :
                    sent.stream().collect(Collectors.groupingBy(Envelope::id)).values()) {
                Envelope some = position.get(0);
                NDList zeros =
                        new NDList(some.rows().stream().map(NDArray::zerosLike).toList());
                Set<Integer> senders = position.stream().map(Envelope::sender).collect(Collectors.toSet());
                for (int i = 0; i < exchange.clients.length; i++)
                    if (!senders.contains(i)) all.add(new Envelope(some.id(), i, i, zeros, some.shapes(), 0));
            }
        RoundOutcome then = exchange.outcome(post);
        all.removeIf(one -> !then.present(exchange.clients[one.sender()]));
        return super.forged(all, post).stream()
                .filter(one -> one.sender() != one.receiver())
                .toList();
    }

    @Override
    Collection<Kept> betweenClients(List<Envelope> sent) {
        return exchange.run.transport().relayed(exchange, sent, () -> simulated(sent));
    }

    /** Only what belongs to the exchange that is due arrives, as with a message to all neighbours. */
    private Collection<Kept> simulated(List<Envelope> sent) {
        MessageQueue queue = queue();
        Optional<Post> arriving = exchange.toAll(MessageId.UNNAMED).arriving;
        List<Kept> posted = queue.posted(sent, exchange.now);
        boolean shares = Route.onlyShares(exchange.plan.mixing().usual());
        return queue.delivered(
                id,
                posted,
                one -> arriving.isPresent()
                        && !(shares && one.overtaken())
                        && (exchange.plan.pairwise()
                                || MessageQueue.travelsWith(one)
                                        == arriving.get().round()));
    }
}
