// The code, sweep, claim and checkpoints of 0217b933-core.jsh, which the tests type again. Stored files hold hashes of this code, so this text never changes.
double pull = 0.1;
record Remembering(double learningRate) implements ClientAlgorithm {
    public void round(Federation all) {
        all.clients(me -> {
            me.memory().put("visits", me.memory().get("visits", 0) + 1);
            me.model().train(learningRate / Math.sqrt(me.memory().get("visits", 1)));
            if (me.memory().has("sent")) me.model().set(me.model().weights().mul(1 - pull).add(me.memory().get("sent").mul(pull)));
            me.memory().put("sent", me.model().weights());
            me.sendToNeighbors("model", me.model().weights());
        });
        all.clients(me -> me.model().set(me.inbox("model").weightedMean()));
    }
}
record TwoMessages() implements Algorithm<GossipSgd.State> {
    public GossipSgd.State init(NDArray X0) { return new GossipSgd.State(X0); }
    public GossipSgd.State step(GossipSgd.State state, Round round) {
        NDArray G = round.messages().named("gradient", MessageKind.SHARES).mix(round.gradients(state.models()));
        return init(round.messages().named("model").mix(state.models().sub(G.mul(0.1))));
    }
}
record Halving(int every) implements Schedule { public double factor(int round) { return 1.0 / (1 << round / every); } }
record Narrow(int units) implements Supplier<Block> { public Block get() { return Models.mlp(2, units); } }

var moons = new Points2d("moons", 2, 0.2, 40, 20, 1);
var ring = Experiment.ring(4).data(moons).model("mlp(3)").batch(4).engine("PyTorch");
var server = Experiment.federated(4, 2).data(moons).model("mlp(3)").batch(4).engine("PyTorch").algorithm(new FedAvg(0.1));
var ownCode = new TreeMap<>(Map.of(
    "own-memory", ring.algorithm(new Remembering(0.1)).trainWith(new Momentum(0.5)).channel(c -> c.staleness(2).drop(0.1)),
    "own-messages", ring.algorithm(new TwoMessages()).channel(c -> c.staleness(2).reorder(0.3)),
    "own-model", ring.model(new Narrow(3)),
    "own-server", server.schedule(new Halving(4))));
var ofOwnCode = Sweep.of(ring).vary("code", (e, name) -> ownCode.get(name), List.copyOf(ownCode.keySet())).seeds(1);

// A function of the finished run, and a trial that is no experiment.
ToDoubleFunction<Run> lastLoss = run -> run.history().last().mean("loss");
Contender.Trial guess = (value, seed, heldOut) -> new Contender.Outcome(1 + seed * pull, 32);
var claim = Claim.that("Memory helps").system(Contender.of("memory", ownCode.get("own-memory"), 2).measuredBy(lastLoss))
    .rival(Contender.of("plain", ring, 2).measuredBy(lastLoss)).control(Contender.of("server", server, 4).measuredBy(lastLoss))
    .floor(Contender.of("guess", "a guess", guess)).lowest("loss").untuned().seeds(1, 2);

// Their models are exact in binary, and so are the same on every processor.
var exact = Experiment.complete(2).task(Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{3}, {-1}})).gossipSgd(0.25);
Map<String, Function<Path, Run>> checkpointed = new TreeMap<>(Map.of(
    "checkpoint", path -> exact.checkpointEvery(3, path).run(6),
    "checkpoint-fork", path -> exact.run(2).fork(e -> e.learningRate(0.125).checkpointEvery(3, path)).run(4),
    "checkpoint-table", path -> ring.data(new Csv("src/test/resources/stored/0217b933/inputs/visits.csv", "yield").fillMissing(true).leaveOut("note")).checkpointEvery(3, path).run(6),
    "own-checkpoint", path -> exact.schedule(new Halving(4)).checkpointEvery(3, path).run(6)));
