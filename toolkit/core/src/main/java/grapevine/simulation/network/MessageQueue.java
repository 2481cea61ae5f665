package grapevine.simulation.network;

import ai.djl.ndarray.NDManager;
import grapevine.checkpoint.parts.SavedNetwork.Kept;
import grapevine.checkpoint.parts.SavedNetwork.StoreKey;
import grapevine.checkpoint.parts.SavedNetwork.Use;
import grapevine.core.MessageKind;
import grapevine.graph.MixingMatrix;
import grapevine.simulation.links.DamagedMessages;
import grapevine.simulation.links.Delivery;
import grapevine.simulation.links.Post;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Delivers {@link Envelopes} between clients. Each is damaged when it is sent, and then waits until a call with its name
 * finds it due. Of the models that arrive over one link, the last replaces the others. Shares all arrive, and wait for an
 * absent receiver.
 */
final class MessageQueue {
    private static final Comparator<Kept> BY_LINK_AND_ARRIVAL = Comparator.comparingInt(Kept::receiver)
            .thenComparingInt(Kept::sender)
            .thenComparingInt(MessageQueue::travelsWith)
            .thenComparing(Kept::overtaken);

    private final Exchange exchange;
    private final RunPlan plan;
    private final MessageRules rules;
    private final NDManager scope;
    private final int[] clients;
    private final boolean pair;
    private final Map<Integer, MixingMatrix> weights = new HashMap<>(); // by round

    MessageQueue(Exchange exchange, MessageRules rules, NDManager scope) {
        this.exchange = exchange;
        this.rules = rules;
        this.scope = scope;
        plan = exchange.plan;
        clients = exchange.clients;
        pair = plan.pairwise();
    }

    /** Those that are not dropped in this exchange, as they will arrive. */
    List<Kept> posted(List<Envelope> sent, Post post) {
        Delivery links = post.links().delivery();
        List<Kept> posted = new ArrayList<>();
        for (Envelope one : sent) {
            int i = one.receiver(), j = one.sender();
            if (!links.links(i, j) || links.dropped(i, j)) continue;
            Delivery.Odd odd = links.fault(i, j);
            boolean overtaken = odd != null && odd.kind() == Delivery.Kind.OLD;
            if (odd != null && !overtaken)
                new DamagedMessages(
                                post.faults(),
                                one.id().number(),
                                null,
                                plan.channel().compress(),
                                Map.of())
                        .damage(one.rows(), odd);
            String fault = MessageLog.fault(odd, !overtaken && MessageLog.duplicated(post.faults(), i, j));
            posted.add(new Kept(
                    clients[j], clients[i], post.round(), overtaken, links.linkWeight(i, j), fault, one.parts()));
        }
        return posted;
    }

    /** Adds messages to the queue, and returns those that are due. */
    Collection<Kept> delivered(MessageId id, List<Kept> posted) {
        StoreKey key = id.key(Use.IN_TRANSIT, pair ? clients[0] : MessageId.ALL, pair ? clients[1] : MessageId.ALL);
        boolean shares = rules.kinds().contains(MessageKind.SHARES);
        List<Kept> waiting = new ArrayList<>(), due = new ArrayList<>();
        for (Kept one : exchange.store.queue(key))
            if ((pair || isDue(one))
                    && (!shares || exchange.outcome.present(one.receiver()))
                    && row(one.sender()) >= 0
                    && row(one.receiver()) >= 0) due.add(one.with(Rows.copies(one.parts(), scope)));
            else waiting.add(one);
        for (Kept one : posted) (isDue(one) ? due : waiting).add(one);
        exchange.store.queue(key, waiting);

        due.sort(pair ? Comparator.comparing(Kept::overtaken) : BY_LINK_AND_ARRIVAL);
        return shares ? due : lastOfEachLink(due);
    }

    /** The round with whose messages it arrives. */
    private static int travelsWith(Kept one) {
        return one.round() + (one.overtaken() ? 1 : 0);
    }

    private boolean isDue(Kept one) {
        return (long) travelsWith(one) + plan.lateness() <= exchange.now.round();
    }

    /** An overtaken model takes the place and the weight of its successor, so it needs that one's link. */
    private Collection<Kept> lastOfEachLink(List<Kept> due) {
        Map<List<Integer>, Kept> last = new LinkedHashMap<>();
        for (Kept one : due) {
            int i = one.receiver(), j = one.sender();
            if (pair || !one.overtaken()) {
                last.put(List.of(i, j), one);
                continue;
            }
            MixingMatrix W = weights.computeIfAbsent(
                    travelsWith(one),
                    round -> exchange.run.network(round).mixing().at(plan.streams(), round, 0));
            if (W.topology().neighbors(i).contains(j))
                last.put(List.of(i, j), new Kept(j, i, one.round(), true, W.weight(i, j), one.fault(), one.parts()));
        }
        return last.values();
    }

    private int row(int client) {
        return Arrays.binarySearch(clients, client);
    }
}
