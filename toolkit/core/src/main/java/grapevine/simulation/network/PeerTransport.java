package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.checkpoint.parts.SavedNetwork.Kept;
import grapevine.machine.fusion.Fusion;
import grapevine.simulation.links.DamagedMessages;
import grapevine.simulation.links.Delivery;
import grapevine.simulation.links.Links;
import grapevine.simulation.state.RealPeer;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Delivers the messages of one real peer. Its own row stands in for all that do not reach it. */
public record PeerTransport(RealPeer peer) implements Transport {
    /** Simulated links that refuse what real ones do. They deliver copies, which round as a peer's rows do. */
    public static final Transport IMITATION = new Transport() {
        @Override
        public Arrival rows(Exchange exchange, NDList sent, NDList forged, Function<NDList, Arrival> simulated) {
            return simulated.apply(Rows.copies(Rows.read(forged), forged.head().getManager()));
        }

        @Override
        public Collection<Kept> relayed(Exchange exchange, List<Envelope> sent, Supplier<Collection<Kept>> simulated) {
            requireAlike(exchange, sent);
            return simulated.get();
        }

        @Override
        public boolean simulated() {
            return false;
        }
    };

    /** Sends the peer's row of each part, and waits for its neighbours. */
    @Override
    public Arrival rows(Exchange exchange, NDList sent, NDList forged, Function<NDList, Arrival> simulated) {
        int me = peer.client();
        Links all = exchange.now.links();
        NDManager scope = forged.head().getManager();
        NDList own = new NDList(forged.stream()
                .map(part -> Rows.some(Fusion.read(part), new int[] {me}, scope))
                .toList());
        List<Integer> senders = List.copyOf(all.delivery().heard.get(me)),
                receivers = List.copyOf(all.receivers().get(me));
        Map<Integer, NDList> arrived =
                peer.exchange(exchange.now.round(), exchange.nextPeerCall(), own, receivers, senders);
        NDList rows = new NDList();
        for (int k = 0; k < own.size(); k++) {
            NDArray part = own.get(k).repeat(0, all.delivery().clients);
            for (var message : arrived.entrySet())
                Rows.write(part, message.getValue().get(k), message.getKey());
            rows.add(part);
        }
        List<Integer> missing =
                senders.stream().filter(j -> !arrived.containsKey(j)).toList();
        return new Arrival(
                sent,
                rows,
                DamagedMessages.NONE,
                missing.isEmpty() ? all : all.without(me, missing, exchange.now.manager()));
    }

    /** Sends those of these messages that are the peer's, and returns those that reach it. */
    @Override
    public Collection<Kept> relayed(Exchange exchange, List<Envelope> sent, Supplier<Collection<Kept>> simulated) {
        requireAlike(exchange, sent);
        int me = peer.client(), round = exchange.now.round();
        Delivery links = exchange.now.links().delivery();
        Map<Integer, Kept> arrived = new TreeMap<>();
        for (List<Envelope> call : byCall(sent)) {
            Optional<Envelope> own =
                    call.stream().filter(one -> one.sender() == me).findFirst();
            Envelope like = own.orElse(call.get(0));
            List<Integer> senders = call.stream()
                    .filter(one -> one.receiver() == me)
                    .map(Envelope::sender)
                    .toList();
            peer.exchange(
                            round,
                            exchange.nextPeerCall(),
                            like.rows(),
                            own.stream().map(Envelope::receiver).toList(),
                            senders)
                    .forEach((j, rows) -> arrived.put(
                            j,
                            new Kept(
                                    j,
                                    me,
                                    round,
                                    false,
                                    links.linkWeight(me, j),
                                    "",
                                    like.with(rows).parts())));
        }
        return arrived.values();
    }

    @Override
    public boolean simulated() {
        return false;
    }

    /** A peer waits for each neighbour, and accepts only arrays like its own. */
    private static void requireAlike(Exchange exchange, List<Envelope> sent) {
        if (sent.size() < exchange.now.links().delivery().sent)
            throw PeerRules.chosenMessages(exchange.plan, "leaves out some neighbours");
        for (List<Envelope> call : byCall(sent))
            if (call.stream().map(Envelope::shapes).distinct().count() > 1)
                throw PeerRules.chosenMessages(exchange.plan, "sends messages of different sizes");
    }

    /** A call has each client's message to its k-th neighbour. */
    private static Collection<List<Envelope>> byCall(List<Envelope> sent) {
        Map<Integer, Integer> counts = new HashMap<>();
        Map<Integer, List<Envelope>> calls = new TreeMap<>();
        for (Envelope one : sent)
            calls.computeIfAbsent(counts.merge(one.sender(), 1, Integer::sum), first -> new ArrayList<>())
                    .add(one);
        return calls.values();
    }
}
