package grapevine.simulation.internal.links;

import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.channel.Channel;
import grapevine.graph.MixingMatrix;
import grapevine.simulation.internal.plan.RoundNetwork;
import grapevine.simulation.internal.plan.Route;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntFunction;

/** The links and faults of synchronous exchanges, also of those before a fork. */
public final class RoundLinks {
    private final RunPlan plan;
    private final NDManager manager;
    private final DataType type;
    private final Links always; // null if they change from round to round
    private final RoundNetwork present;
    private final IntFunction<RoundNetwork> earlier;

    /** @param earlier the network of a round before a fork; null for later rounds */
    public RoundLinks(RunPlan plan, NDManager base, DataType type, IntFunction<RoundNetwork> earlier) {
        this.earlier = earlier;
        this.plan = plan;
        this.type = type;
        present = new RoundNetwork(plan.mixing(), plan.channel(), plan.rules());
        manager = base.newSubManager();
        boolean constant = plan.channel().reliable() && plan.mixing().constant();
        always = constant ? new Links(new Delivery(plan.mixing().usual(), null, null), manager, type) : null;
    }

    /** The same exchange for another name, which may keep it longer, and was last sent in the round {@code previous}. */
    public Post copy(Post post, int previous) {
        if (plan.channel().patience() > 0 && previous != post.round() - 1)
            return post(post.round(), (int) post.path()[1], previous);
        NDManager own = manager.newSubManager();
        return post.links() == always ? new Post(always, null, own, post.path()) : post.fresh(own);
    }

    /**
     * The exchange of some clients alone.
     *
     * @param weights W among them
     * @param taking whether each of all clients takes part
     */
    public Post post(int round, int[] clients, MixingMatrix weights, boolean[] taking) {
        Channel channel = plan.channel();
        NDManager own = manager.newSubManager();
        FaultDraws faults = channel.reliable() ? null : new FaultDraws(channel, plan.streams(), round, 0);
        Function<Route, MixingMatrix> W = route ->
                route == Route.MODELS ? weights : plan.mixing().among(clients, taking, plan.streams(), round, route);
        return Post.of(
                route -> new Delivery(W.apply(route), faults == null ? null : faults.again(), null, route),
                type,
                faults,
                own,
                round,
                0);
    }

    /** Messages travel over the links, and with the faults, of the round in which they are sent. */
    public Post post(int round, int exchange) {
        return post(round, exchange, round - 1);
    }

    /** The same after a round whose overtaken messages arrive with these; -1 if there is none. */
    public Post post(int round, int exchange, int previous) {
        RoundNetwork network = network(round);
        NDManager own = manager.newSubManager();
        if (always != null && earlier.apply(round) == null) return new Post(always, null, own, round, exchange);
        FaultDraws faults = new FaultDraws(network.channel(), plan.streams(), round, exchange);
        Delivery before = network.channel().patience() > 0 && previous >= 0 ? delivery(previous) : null;
        return Post.of(
                route -> new Delivery(
                        network.mixing().at(plan.streams(), round, exchange, route), faults.again(), before, route),
                type,
                faults,
                own,
                round,
                exchange);
    }

    private Delivery delivery(int round) {
        RoundNetwork then = network(round);
        return new Delivery(
                then.mixing().at(plan.streams(), round, 0),
                new FaultDraws(then.channel(), plan.streams(), round, 0),
                null);
    }

    RoundNetwork network(int round) {
        return Objects.requireNonNullElse(earlier.apply(round), present);
    }
}
