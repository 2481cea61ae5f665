// Named messages, a shift and a loss, as a user types them. Stored files hold hashes of their code, so this text never changes.
NDArray descended(NDArray X, Round round) { return X.sub(round.gradients(X).mul(0.1)); }
NDArray merged(NDArray Y, List<List<Messages.Message>> inboxes) {
    NDList rows = new NDList();
    for (var inbox : inboxes) {
        NDArray mine = Y.get(rows.size()), row = mine;
        for (var message : inbox) row = row.add(message.parts().head().sub(mine).mul(message.weight()));
        rows.add(row);
    }
    return NDArrays.stack(rows);
}

// StoredFiles has this one too.
record NamedMix() implements Algorithm<GossipSgd.State> {
    public GossipSgd.State init(NDArray X0) { return new GossipSgd.State(X0); }
    public GossipSgd.State step(GossipSgd.State state, Round round) {
        NDArray G = round.messages().named("gradient", MessageKind.SHARES).mix(round.gradients(state.models()));
        return init(round.messages().named("model").mix(state.models().sub(G.mul(0.1))));
    }
}
record Pushed(MessageKind kind) implements Algorithm<GossipSgd.State> {
    public GossipSgd.State init(NDArray X0) { return new GossipSgd.State(X0); }
    public GossipSgd.State step(GossipSgd.State state, Round round) {
        NDArray Y = descended(state.models(), round);
        Messages messages = round.messages();
        return init(merged(Y, messages.named("model", kind, MessageKind.COUNTER).send((i, j) ->
            messages.initiates(i) && (round.local().t() + i) % 4 > 0 ? new NDList(Y.get(i), Y.getManager().create(new int[i + 1])) : null)));
    }
}
record Pulled() implements Algorithm<GossipSgd.State> {
    public GossipSgd.State init(NDArray X0) { return new GossipSgd.State(X0); }
    public GossipSgd.State step(GossipSgd.State state, Round round) {
        NDArray Y = descended(state.models(), round);
        return init(merged(Y, round.messages().named("model").pull(i -> round.messages().inNeighbors(i).subList(0, 1), (j, i) -> new NDList(Y.get(j)))));
    }
}
record ServerInbox() implements Algorithm<ServerInbox.State> {
    record State(NDArray models, NDArray global) implements Algorithm.State {}
    public State init(NDArray X0) { return new State(X0, X0.get("0:1")); }
    public State step(State state, Round round) {
        var model = round.messages().named("model");
        NDList starts = new NDList();
        for (var inbox : model.fromServer(i -> new NDList(state.global().get(0))))
            starts.add(inbox.isEmpty() ? state.models().get(starts.size()) : inbox.get(0).parts().head());
        NDArray Y = descended(NDArrays.stack(starts), round), x = state.global();
        for (var upload : model.toServer(i -> new NDList(Y.get(i)))) x = x.add(upload.parts().head().sub(state.global()).mul(upload.weight()));
        return new State(x.repeat(0, Y.size(0)), x);
    }
}
record Drifting(int from) implements Shift {
    public float[] input(Shift.Example e) { e.input()[0] += e.client(); return e.input(); }
    public int label(Shift.Example e) { return e.round() < from ? e.label() : 1 - e.label(); }
    public boolean arrived(Shift.Example e) { return e.rank() < 0.4 + e.round() / 20.0; }
}
record Smoothed(double share) implements LossFunction {
    public NDArray of(TrainingPass pass) { return pass.loss().mul(1 - share).sub(pass.outputs().logSoftmax(1).mean().mul(share)); }
}

var bowls = Quadratic.of(new double[][] {{1, 1, 2}, {1, 2, 1}, {2, 1, 1}, {1, 3, 1}}, new double[][] {{1, 0.3, 2}, {3, 2.2, 1}, {-2, 1, 5}, {1, 7, 1.9}});
var counted = Experiment.ring(4).task(bowls).metric(new ClientTraffic());
var timed = counted.asynchronous().timing(t -> t.compute(new ExponentialTime(0.5)).link(new ConstantTime(1)));
var uploading = Experiment.federated(4, 3).task(bowls).metric(new ClientTraffic());
var moons = Experiment.complete(2).data(new Points2d("moons", 2, 0.2, 40, 20, 1)).model("softmax").batch(4).engine("PyTorch");
var withOwnCode = new TreeMap<>(Map.ofEntries(
    Map.entry("mix-stale", counted.algorithm(new NamedMix()).channel(c -> c.staleness(2).reorder(0.3))),
    Map.entry("mix-choco", counted.algorithm(new NamedMix()).channel(c -> c.compress(new Choco(new TopK(0.5), 0.3)))),
    Map.entry("mix-pairs", timed.algorithm(new NamedMix()).channel(c -> c.reorder(0.6))),
    Map.entry("send-stale", counted.algorithm(new Pushed(MessageKind.MODEL)).channel(c -> c.staleness(2).reorder(0.4).drop(0.2))),
    Map.entry("send-choco", counted.algorithm(new Pushed(MessageKind.MODEL)).channel(c -> c.compress(new Choco(new TopK(0.3), 0.3)))),
    Map.entry("send-shares", counted.algorithm(new Pushed(MessageKind.SHARES)).channel(c -> c.staleness(1)).availability(a -> a.churn(0.3))),
    Map.entry("send-pairs", timed.algorithm(new Pushed(MessageKind.MODEL)).channel(c -> c.reorder(0.6).bandwidth(50))),
    Map.entry("pull-stale", counted.algorithm(new Pulled()).channel(c -> c.staleness(1).compress(new TopK(0.3)))),
    Map.entry("server-inbox", uploading.algorithm(new ServerInbox()).channel(c -> c.compress(new TopK(0.3)).drop(0.2))),
    Map.entry("shift", moons.shift(new Drifting(8))),
    Map.entry("loss", moons.trainWith(new Smoothed(0.2)))));
Sweep sweepOf(Map<String, Experiment> experiments) {
    Sweep all = Sweep.of(counted).algorithm("it", e -> e).seeds(1);
    for (String name : experiments.keySet()) all = all.setting(name, e -> experiments.get(name));
    return all;
}
