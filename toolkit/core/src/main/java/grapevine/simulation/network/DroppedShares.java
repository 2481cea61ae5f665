package grapevine.simulation.network;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.checkpoint.parts.SavedNetwork.Kept;
import grapevine.checkpoint.parts.SavedNetwork.StoreKey;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.simulation.links.Delivery;
import grapevine.simulation.state.Rows;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The shares with a counter that were dropped. Each arrives with the next message over its link, as in push-sum with running
 * sums, where a client sends the sum of all shares that it has ever given a neighbour.
 */
record DroppedShares(Exchange exchange, MessageId id, Delivery links) {
    /**
     * Keeps the shares that are dropped now, and adds those that arrive to the receivers' rows.
     *
     * @param sent a row for each sender, of which a link carries gamma times its weight
     */
    NDList added(NDList rows, NDList sent, double gamma) {
        NDManager scope = rows.head().getManager();
        Map<Integer, List<Delivery.Odd>> dropped =
                links.missing.stream().collect(Collectors.groupingBy(Delivery.Odd::receiver));
        NDList sums = rows;
        boolean copied = false;
        for (int i = 0; i < exchange.clients.length; i++) {
            StoreKey key = id.key(Use.DROPPED, exchange.clients[i], MessageId.ALL);
            if (exchange.store.queue(key).isEmpty() && !dropped.containsKey(i)) continue;
            Map<Integer, Kept> waiting = new TreeMap<>();
            for (Kept one : exchange.store.queue(key)) {
                int j = Arrays.binarySearch(exchange.clients, one.sender());
                if (j < 0 || !links.links(i, j) || links.dropped(i, j)) {
                    waiting.put(one.sender(), one);
                    continue;
                }
                if (!copied) sums = Rows.copies(Rows.read(rows), scope);
                copied = true;
                NDList sum = Rows.sum(Rows.windows(sums, i, scope), Rows.copies(one.parts(), scope));
                for (int part = 0; part < sum.size(); part++) Rows.write(sums.get(part), sum.get(part), i);
            }
            for (Delivery.Odd share : dropped.getOrDefault(i, List.of())) {
                NDList lost = new NDList(Rows.windows(Rows.read(sent), share.sender(), scope).stream()
                        .map(row -> row.mul(gamma * share.weight()))
                        .toList());
                int sender = exchange.clients[share.sender()];
                waiting.merge(
                        sender,
                        new Kept(sender, exchange.clients[i], exchange.now.round(), false, 0, "", lost),
                        (earlier, now) -> now.with(Rows.sum(lost, Rows.copies(earlier.parts(), scope))));
            }
            exchange.store.queue(key, List.copyOf(waiting.values()));
        }
        return sums;
    }
}
