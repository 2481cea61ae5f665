package grapevine.simulation.internal.links;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.simulation.internal.plan.Route;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * What was sent in one exchange, kept as long as some of it may still arrive.
 *
 * @param links over which it was sent; null once everything that arrives late is known
 * @param ofShares the same for shares
 * @param faults what happens to messages on their way; null: nothing
 * @param manager owns what was sent
 * @param sent call by call
 * @param path the numbers of the exchange: the round and, if all clients exchange at once, which exchange of the round
 *     it is
 */
public record Post(
        Links links,
        Function<Route, Links> ofShares,
        FaultDraws faults,
        NDManager manager,
        List<NDList> sent,
        long... path) {

    /** Before anything is sent, over links that treat all kinds alike. */
    public Post(Links links, FaultDraws faults, NDManager manager, long... path) {
        this(links, route -> links, faults, manager, new ArrayList<>(), path);
    }

    /** Before anything is sent; the delivery of shares is worked out only if there are some. */
    public static Post of(
            Function<Route, Delivery> delivery, DataType type, FaultDraws faults, NDManager manager, long... path) {
        Map<Route, Links> made = new EnumMap<>(Route.class);
        Function<Route, Links> links =
                route -> made.computeIfAbsent(route, fresh -> new Links(delivery.apply(fresh), manager, type));
        return new Post(links.apply(Route.MODELS), links, faults, manager, new ArrayList<>(), path);
    }

    public Links links(Route route) {
        return route == Route.MODELS ? links : ofShares.apply(route);
    }

    /** Whether nothing was sent to all neighbours in this call. */
    public boolean lacks(int call) {
        return sent.size() <= call || sent.get(call).isEmpty();
    }

    /** The same exchange before anything is sent, for another name. */
    Post fresh(NDManager owner) {
        return of(route -> links(route).delivery(), links.type(), faults, owner, path);
    }

    public int round() {
        return (int) path[0];
    }

    /** The numbers of one of its messages. */
    public long[] path(long message) {
        return LongStream.concat(LongStream.of(message), Arrays.stream(path)).toArray();
    }
}
