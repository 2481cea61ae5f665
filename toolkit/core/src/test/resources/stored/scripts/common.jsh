// The experiments that the scripts of all releases save in toolkit/core.
var plain = new Csv(data("plain.csv"), "label");
var fractions = new LibSvm(data("fractions.svm"));
Experiment small(Experiment graph) { return graph.data(plain).model("softmax").batch(4).engine("PyTorch"); }
var ring = small(Experiment.ring(4));
var pair = small(Experiment.complete(2));
var matrix = MixingMatrix.of(Topology.complete(2), new double[][] {{0.75, 0.25}, {0.25, 0.75}});
record Halved(int after) implements Schedule {
    public double factor(int t) { return t < after ? 1 : 0.5; }
}

// What is typed alike in all releases.
void saveCommon() throws Exception {
    save("kl-adam", ring.dirichlet(0.1).klAdam());
    save("sizes", ring.dirichlet(0.5).imbalance(0.5).euclideanAdam().seed(1L << 60));
    save("shards", ring.shards(2).localSteps(2).evaluateEvery(3).model("mlp(3)"));
    save("classes", ring.partition(new ClassesPerClient(2)).gossipUntil(0.01));
    save("centralized", ring.centralized());
    save("matrix", pair.mixing(matrix));
    save("random-edges", ring.graphs(new RandomEdges(0.6)).algorithm(new NonlinearGossip()));
    save("sequence", ring.topology(Topology.complete(4)).graphs(new GraphSequence(List.of(Topology.ring(4), Topology.star(4)))));
    save("push-sum", ring.topology(Topology.directedRing(4)).algorithm(new PushSum()));
    save("tracking", ring.algorithm(new GradientTracking()));
    save("momentum", ring.algorithm(new QuasiGlobalMomentum()));
    save("literal", ring.algorithm(new KlAdamLiteral()));
    save("geometry", ring.algorithm(new KlAdam().geometry(Geometry.REVERSE_KL)).metric(new PosteriorPredictive(2, 1)));
    save("draws", ring.asynchronous().algorithm(new GossipLangevin()).draws(0, 2, 4));
    save("averaging", Experiment.ring(4).consensusOnly());
    save("csv-indexed", ring.data(new Csv(data("indexed.csv"), "label", 3)));
    save("libsvm", ring.data(new LibSvm(data("copies.svm"))));
    save("libsvm-pair", ring.data(new LibSvm(data("copies.svm"), data("test.svm"))));
    save("libsvm-fractions", pair.data(fractions));
    save("digits", pair.data(new Digits(40, 20, 1)).model("mlp(1)").corruption(new JpegNoise(1, 0.5)));
    save("showers", ring.data(new Few(new Showers(80, 20, 1), 40, 2)));
    save("subjects", pair.data(new Activities(4, 24, 1)).partition(new BySubject()));
    save("sine", pair.model("mlp(3)").data(new Sine(40, 20, 0.1, 1)));
    save("default-model", Experiment.complete(2).data(plain).engine("PyTorch"));
    save("masks", Experiment.complete(2).batch(4).engine("PyTorch").data(new Polyps(8, 4, 16, 1)).model("uNet(2, 2)"));
    save("own-schedule", ring.schedule(new Halved(8)));
    save("own-data", ring.data(plain.load()));
    save("own-block", ring.model(() -> Models.mlp(3, 2)));
    save("own-task", Experiment.complete(2).task(Quadratic.of(new double[][] {{1}, {2}}, new double[][] {{3}, {-1}})));
    Path itself = out.resolve("checkpoint.run");
    ring.checkpointEvery(3, itself).run(6).close();
}
