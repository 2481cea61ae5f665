// The code, sweeps, claim and checkpoints of 0.9.0-core.jsh, which the tests type again. Stored files hold hashes of this code, so this text never changes.
record Vertical(double learningRate) implements ClientAlgorithm {
    Learner bottom(Client me) { return me.network("bottom " + me.id(), () -> Models.affine(2), me.inputShape()); }
    Learner top(Server server) { return server.network("top", () -> Models.affine(server.outputs()), 2); }
    public void round(Federation all) {
        all.clients(me -> me.sendToServer("z", bottom(me).forward(me.batch(0).inputs())));
        all.server(server -> {
            top(server).forward(server.inbox("z").weightedMean());
            Gradients g = top(server).backward(outputs -> server.loss(outputs, server.batch(0).labels()));
            top(server).step(learningRate, g.weights());
            server.sendToClients("g", g.inputs().div(2));
        });
        all.clients(me -> bottom(me).step(learningRate, bottom(me).backward(me.inbox("g").value()).weights()));
    }
    public NDArray predict(Inference all) {
        all.clients(me -> me.sendToServer("z", bottom(me).apply(all.inputs(me))));
        return all.byServer(server -> top(server).apply(server.inbox("z").weightedMean()));
    }
}
record Replaying(double learningRate) implements ClientAlgorithm {
    public OptionalInt replays(int t) { return t < 3 ? OptionalInt.of(t) : OptionalInt.empty(); }
    public void round(Federation all) {
        all.server(server -> server.shareModel());
        all.clients(me -> {
            me.model().train(learningRate);
            me.sendToServer("model", me.model().weights());
        });
        all.server(server -> server.model().set(server.inbox("model").weightedMean()));
    }
}

var moons = new Points2d("moons", 2, 0.2, 40, 20, 1);
var ring = Experiment.ring(4).data(moons).model("mlp(3)").batch(4).engine("PyTorch");
var server = Experiment.federated(4, 3).data(moons).model("mlp(3)").batch(4).engine("PyTorch").algorithm(new FedAvg(0.1));
var rates = LinkRates.of(Topology.ring(4), (i, j) -> 1.0 + i);

// Their keys hold the new settings, and the hash of a record or of a lambda.
var options = new TreeMap<>(Map.of(
    "secure-aggregation", server.channel(c -> c.secureAggregation(new SecureAggregation(1).bits(24))),
    "dissensus", ring.topology(Topology.complete(4)).attack(1, new Dissensus()).consensus(new FlagAggregator(2).regularisation(1)),
    "label-swap", ring.topology(Topology.complete(4)).algorithm(new Ocfl(0.1, 1).clustering(new Hdbscan(2))).attack(2, new LabelSwap(0, 1)),
    "merging-window", ring.mixing(new UniformWeights()).graphs(new SingleMerging(0.2, 5).window(3)),
    "without-client", server.withoutClient(2)));
var keyed = new TreeMap<>(options);
keyed.put("vertical", server.topology(Topology.federated(2, 2)).partition(new ByColumns()).algorithm(new Vertical(0.1)));
var ofOptions = Sweep.of(ring).vary("option", (e, name) -> keyed.get(name), List.copyOf(keyed.keySet())).seeds(1);
var ofLambda = Sweep.of(ring.model(() -> Models.mlp(2, 3))).algorithm("it", e -> e).seeds(1);

// The tuned attack takes its worst value.
var ofAttack = Sweep.of(ring.attack(1, new ALittleIsEnough(1))).tune("z", 0.5, 2).lowest("loss").seeds(1);

var claim = Claim.that("Masks cost nothing").system(Contender.of("masked", options.get("secure-aggregation"), 2))
    .rival(Contender.of("plain", server, 2)).control(Contender.of("ring", ring, 2)).floor(Contender.of("alone", ring.algorithm(new LocalOnly(0.1)), 2))
    .lowest("loss").equivalenceMargin(0.05).untuned().seeds(1, 2);

// Private runs on a user's table. A job holds an absolute path, and this one is the same on every Linux.
Path visits = Path.of("src/test/resources/stored/0.9.0/inputs/visits.csv");
Experiment noisy(Path table) {
    return ring.data(new Csv(table, "label").clients("site").select("dose", "soil").fillMissing(true)).model("softmax").evaluateEvery(3).trainWith(new DpSgd(1, 1.1));
}
Sweep ofNoise(Path table) { return Sweep.of(noisy(table)).algorithm("it", e -> e).seeds(1); }
Sweep ofPrivateJobs() { return ofNoise(Path.of("/proc/self/cwd").resolve(visits)); }

Map<String, Function<Path, Run>> checkpointed = new TreeMap<>(Map.of(
    "checkpoint-private", path -> noisy(visits).checkpointEvery(3, path).run(6),
    "checkpoint-fork", path -> server.run(2).fork(e -> e.withoutRows(1, 0, 3).checkpointEvery(3, path)).run(4)));

double[][] pixels(Path folder) {
    return new Reproduction(folder, Scale.NOTEBOOK).numbers("pixels", List.of(moons), () -> new double[][] {{0.1, -2e-9}, {Double.NaN}});
}
