// The sweeps of 0.8.0-core.jsh, which the tests type again. Stored files hold hashes of this code, so this text never changes.
record Overlapping(double learningRate) implements ClientAlgorithm {
    public void round(Federation all) {
        all.clients(me -> {
            me.sendToServer("model", me.model().weights());
            me.model().train(learningRate);
        });
        all.server(server -> {
            server.model().set(server.inbox("model").weightedMean());
            server.sendToClients("model", server.model().weights());
        });
        all.clients(me -> me.model().set(me.model().weights().add(me.inbox("model").value()).div(2)));
    }
    public boolean keepsStateIfDropped() { return true; }
}

var moons = new Points2d("moons", 2, 0.2, 40, 20, 1);
var pair = Experiment.complete(2).data(moons).model("mlp(3)").batch(4).engine("PyTorch");
var server = Experiment.federated(4, 3).data(moons).model("mlp(3)").batch(4).engine("PyTorch").algorithm(new FedAvg(0.1));
var ownCode = server.algorithm(new Overlapping(0.1)).timing(t -> t.link(new ConstantTime(3))).channel(c -> c.drop(0.2));

// Their keys hold the new settings, a number in place of a server's neighbours, and the hash of a source.
var options = new TreeMap<>(Map.of(
    "answers", server.channel(c -> c.compress(new Quantized(4)).compressAnswers(new Quantized(4))),
    "all-reduce", pair.topology(Topology.complete(4)).channel(c -> c.allReduce(true).bandwidth(100)),
    "plain-top-k", pair.channel(c -> c.compress(new TopK(0.5, 0.3).feedback(false))),
    "attack-on-models", server.attack(1, new SignFlip().onModels()),
    "adam-w", pair.gossipSgd(0.01).localSteps(2).trainWith(new AdamW().weightDecay(0.1)),
    "muon", pair.model("mlp(3, 3)").gossipSgd(0.02).trainWith(new Muon().othersRate(0.15)),
    "public-examples", pair.publicExamples(0.2),
    "legacy", server.channel(c -> c.bandwidth(100)).legacy("halfBytesAtServer"),
    "listed-participants", server.graphs(new GraphSequence(Topology.served(4, 0, 2), Topology.served(4, 1, 2, 3))),
    "own-code", ownCode));
var ofOptions = Sweep.of(pair).vary("option", (e, name) -> options.get(name), List.copyOf(options.keySet())).seeds(1);

// Its runs keep the scores of the rounds in which they search for the target.
String target = "rounds until error <= 0.1";
var bowls = Quadratic.of(new double[][] {{1}, {2}, {1}, {3}}, new double[][] {{10}, {11}, {2}, {13}});
var ofSteps = Sweep.of(Experiment.federated(4, 4).task(bowls).algorithm(new FedAvg(0.1)))
    .vary("H", Experiment::localSteps, 1, 2).keep(target).seeds(1);
