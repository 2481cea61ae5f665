package grapevine.simulation.network;

import static java.util.Objects.requireNonNull;

import ai.djl.ndarray.NDList;
import grapevine.channel.Channel;
import grapevine.checkpoint.parts.SavedNetwork.Kept;
import grapevine.checkpoint.parts.SavedNetwork.StoreKey;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.graph.Topology;
import grapevine.simulation.cost.Transfer;
import grapevine.simulation.links.Delivery;
import grapevine.simulation.links.FaultDraws;
import grapevine.simulation.plan.RoundNetwork;
import grapevine.simulation.plan.RunPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts what has to be sent again if messages build on earlier ones. A receiver that has missed some, since they were
 * dropped or damaged or it had no link, gets them with the next one, or gets all numbers if these are fewer. Where messages
 * can be lost, each carries one more byte, which acknowledges those of the other direction.
 *
 * <p>For each sender, the store has the bytes of all its messages so far, and how many of these each receiver has.
 *
 * @param full the bytes of one message without compression
 */
record Backlog(Exchange exchange, MessageId id, long full) {
    /** Whether messages can be dropped or damaged. */
    private boolean lossy() {
        Channel channel = exchange.plan.channel();
        return FaultDraws.losesMessages(channel) || channel.flipBits() > 0 || channel.corrupt() > 0;
    }

    /** False if all neighbours are known to have all earlier messages. */
    boolean needed() {
        RunPlan plan = exchange.plan;
        return lossy()
                || plan.pairwise()
                || !plan.mixing().constant()
                || !before().equals(plan.network())
                || !exchange.store.queue(key(0, MessageId.ALL)).isEmpty();
    }

    private RoundNetwork before() {
        return exchange.run.network(Math.max(0, exchange.now.round() - 1));
    }

    private StoreKey key(int row, int receiver) {
        return id.key(Use.BACKLOG, exchange.clients[row], receiver);
    }

    /** Whether a row's client has sent nothing so far, while others have. */
    boolean isSilent(int row) {
        List<Kept> counts = exchange.store.queue(key(row, MessageId.ALL));
        return !counts.isEmpty() && counts.get(0).weight() == 0;
    }

    /**
     * The sizes of a sender's messages to all its receivers, who share one copy.
     *
     * @param bytes of the message alone; 0 if the sender has no link, and its copy stays as it is
     * @param first whether there is no copy yet
     */
    List<Transfer.Size> toAll(int row, long bytes, boolean first) {
        return sizes(row, MessageId.ALL, exchange.now.links().receivers().get(row), bytes, first);
    }

    /** The size of a message whose link has a copy of its own. */
    Transfer.Size toOne(int row, int receiver, long bytes, boolean first) {
        if (!lossy()
                && exchange.store.queue(key(row, exchange.clients[receiver])).isEmpty())
            return new Transfer.Size(row, receiver, bytes);
        return sizes(row, exchange.clients[receiver], List.of(receiver), bytes, first)
                .get(0);
    }

    private List<Transfer.Size> sizes(int row, int owner, List<Integer> receivers, long bytes, boolean first) {
        int sender = exchange.clients[row];
        Map<Integer, Long> counts = first ? new TreeMap<>() : counts(row, owner);
        long total = counts.merge(sender, bytes, Long::sum);
        Delivery links = exchange.now.links().delivery();
        List<Transfer.Size> sizes = new ArrayList<>();
        for (int i : receivers) {
            long lacking = total - counts.getOrDefault(exchange.clients[i], 0L);
            sizes.add(new Transfer.Size(row, i, Math.min(lacking, Math.max(full, bytes)) + (lossy() ? 1 : 0)));
            if (!links.dropped(i, row) && (links.fault(i, row) == null || links.keeps(i, row)))
                counts.put(exchange.clients[i], total);
        }
        List<Kept> kept = new ArrayList<>(List.of(count(sender, sender, requireNonNull(counts.remove(sender)))));
        counts.forEach((receiver, has) -> kept.add(count(sender, receiver, has)));
        exchange.store.queue(key(row, owner), kept);
        return sizes;
    }

    private static Kept count(int sender, int receiver, long bytes) {
        return new Kept(sender, receiver, 0, false, (double) bytes, "", new NDList());
    }

    /** By client; the sender's is the total. Where nothing had to be counted so far, its earlier receivers have everything. */
    private Map<Integer, Long> counts(int row, int owner) {
        Map<Integer, Long> counts = new TreeMap<>();
        exchange.store.queue(key(row, owner)).forEach(one -> counts.put(one.receiver(), (long) one.weight()));
        if (!counts.isEmpty()) return counts;
        int sender = exchange.clients[row];
        Topology graph = before().mixing().usual().topology();
        for (int i = 0; i < graph.clients(); i++)
            if (i == sender || (owner == MessageId.ALL ? graph.neighbors(i).contains(sender) : i == owner))
                counts.put(i, full);
        return counts;
    }
}
