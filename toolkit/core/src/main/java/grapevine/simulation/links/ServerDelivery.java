package grapevine.simulation.links;

import grapevine.graph.MixingMatrix;
import grapevine.simulation.plan.Route;
import java.util.stream.IntStream;

/** A delivery in which the server receives in place of the clients. It has the weights of row 0. */
final class ServerDelivery extends Delivery {

    ServerDelivery(MixingMatrix W) {
        super(W, null, null, Route.MODELS, true);
    }

    @Override
    public boolean sends(int row) {
        return graph().participants() > 0 && graph().participates(row);
    }

    @Override
    public int receiver(int[] clients, int client) {
        return 0;
    }

    @Override
    public IntStream sendersTo(int receiver) {
        return IntStream.of(senders[receiver]);
    }

    @Override
    public IntStream arrivalsAt(int receiver) {
        return IntStream.range(0, clients).filter(j -> served && weight(0, j) > 0);
    }

    @Override
    public boolean hasNeighbors() {
        return false;
    }
}
