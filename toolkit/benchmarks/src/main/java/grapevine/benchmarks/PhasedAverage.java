package grapevine.benchmarks;

import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.Server;

/** Gossip SGD or FedAvg, written client by client. */
record PhasedAverage(double learningRate, boolean served) implements ClientAlgorithm {
    @Override
    public void round(Federation all) {
        if (served) all.server(Server::shareModel);
        all.clients(me -> {
            me.model().train(learningRate);
            if (served) me.sendToServer("model", me.model().weights());
            else me.sendToNeighbors("model", me.model().weights());
        });
        if (served)
            all.server(server -> server.model().set(server.inbox("model").weightedMean()));
        else all.clients(me -> me.model().set(me.inbox("model").weightedMean()));
    }
}
