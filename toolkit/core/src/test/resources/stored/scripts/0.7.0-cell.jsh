// Algorithms that are written client by client, and a declared reference. Stored files hold hashes of their code, so this text never changes.
record SharedBody() implements ClientAlgorithm {
    public void round(Federation all) {
        all.server(server -> server.shareModel("body"));
        all.clients(me -> {
            me.memory().put("visits", me.memory().get("visits", 0) + 1);
            me.model().part("head").train(0.1 / me.memory().get("visits", 1));
            me.model().part("body").train(0.1);
            me.sendToServer("body", me.model().part("body").weights());
        });
        all.server(server -> server.model().part("body").set(server.inbox("body").weightedMean()));
    }
}
record SecondNetwork() implements ClientAlgorithm {
    public void round(Federation all) {
        all.clients(me -> {
            me.model("personal").train(0.05);
            me.model().train(0.1);
            me.memory().put("sent", me.model().weights());
            me.sendToNeighbors("model", me.model().weights());
        });
        all.clients(me -> me.model().set(me.inbox("model").weightedMean()));
    }
    public NDArray predict(Client me, NDArray inputs) { return me.model("personal").apply(inputs); }
}
record SharedHead() implements ClientAlgorithm {
    public void round(Federation all) {
        all.clients(me -> {
            me.model().train(0.1);
            me.sendToNeighbors("head", me.model().part("head").weights());
        });
        all.clients(me -> me.model().part("head").set(me.inbox("head").weightedMean()));
    }
}
record SinceLastExchange() implements Algorithm<GossipSgd.State> {
    public GossipSgd.State init(NDArray X0) { return new GossipSgd.State(X0); }
    public GossipSgd.State step(GossipSgd.State state, Round round) {
        return init(round.messages().relativeTo(MessageReference.LAST_EXCHANGE).mix(descended(state.models(), round)));
    }
}

var moonsOnRing = moons.topology(Topology.ring(4)).model("mlp(3)");
var moonsAtServer = Experiment.federated(4, 2).data(new Points2d("moons", 2, 0.2, 40, 20, 1)).model("mlp(3)").batch(4).engine("PyTorch");
var byClient = new TreeMap<>(Map.of(
    "shared-body", moonsAtServer.algorithm(new SharedBody()).trainWith(new Momentum(0.5)).channel(c -> c.compress(new TopK(0.5))),
    "second-network", moonsOnRing.algorithm(new SecondNetwork()).trainWith(new LocalAdam()).channel(c -> c.staleness(2)),
    "architectures", moonsOnRing.model(new Architectures("mlp(3)", "mlp(5, 3)")).algorithm(new SharedHead()),
    "last-exchange", uploading.algorithm(new SinceLastExchange()).channel(c -> c.compress(new TopK(0.3)))));
