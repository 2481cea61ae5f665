// Under delay, mix(A) is A(t) + (W - I) A(t - delay).
add("delay-sgd", late);
add("delay-euclidean-adam", late.euclideanAdam(0.05));
add("delay-tracking", late.algorithm(new GradientTracking()));
add("delay-faults", late.channel(c -> c.drop(0.2).duplicate(0.1).reorder(0.15)));
// An operator merges the current model with late ones, unless it is relative, as that of nonlinear gossip is.
add("delay-kl-adam", late.klAdam(0.05));
add("delay-weighted-mean", late.euclideanAdam(0.05).consensus(new WeightedMean()));
add("delay-median", late.consensus(new CoordinateMedian()));
add("delay-nonlinear", late.algorithm(new NonlinearGossip()));
draw("delay");
add("push-sum-delay", directed.channel(c -> c.delay(1)));
add("push-sum-delay-top-k", directed.channel(c -> c.delay(1).compress(new TopK(1))));
add("push-sum-delay-churn", directed.topology(Topology.star(4)).mixing(new ColumnStochasticWeights()).channel(c -> c.delay(1)).availability(a -> a.churn(0.1)));
add("push-sum-split", directed.availability(a -> a.split(4, 8, 0, 1)));
draw("push-sum");

for (var compression : new TreeMap<String, Compression>(Map.of("top-k", new TopK(0.4, 0.3), "quantized", new Quantized(4), "choco", new Choco(new TopK(0.5), 0.3))).entrySet()) {
    String name = compression.getKey();
    var compressed = skewed.channel(c -> c.compress(compression.getValue()).bandwidth(100));
    add(name + "-sgd", compressed);
    add(name + "-tracking", compressed.algorithm(new GradientTracking()));
    add(name + "-kl-adam", compressed.klAdam(0.05));
    add(name + "-nonlinear", compressed.algorithm(new NonlinearGossip()));
    add(name + "-clipping", compressed.consensus(new CentredClipping(0.1)));
    add(name + "-delay", compressed.channel(c -> c.delay(1)));
    add(name + "-pairs", compressed.asynchronous());
    draw(name);
}
// Three columns tie, and this release sends all three for k = 1. Weights of 1/4 keep the ties exact on any processor.
var ties = Experiment.complete(4).task(Agreement.from(new double[][] {{8, 8, -8, 1}, {0, 0, 0, 2}, {4, 4, -4, 0}, {-2, -2, 2, 1}})).evaluateEvery(3);
add("ties-top-k", ties.channel(c -> c.compress(new TopK(0.25, 0.125))));
add("ties-choco", ties.channel(c -> c.compress(new Choco(new TopK(0.25), 0.125))));
draw("ties");
add("choco-quantized", skewed.channel(c -> c.compress(new Choco(new Quantized(4), 0.5))));
add("quantized-moments", skewed.algorithm(new EuclideanAdam().secondMomentConsensus(true)).channel(c -> c.compress(new Quantized(8))));
add("quantized-integers", skewed.topology(Topology.complete(4)).algorithm(new JustOneByte()).channel(c -> c.compress(new Quantized(1))));
draw("quantized-parts");

// One crash precedes the saving, and one follows it.
var crashed = skewed.availability(a -> a.crash(3, 1).crash(9, 2));
add("crash-sgd", crashed);
add("crash-kl-adam", crashed.klAdam(0.05));
add("crash-delay", crashed.channel(c -> c.delay(1)));
draw("crash");
add("server-crash", served.algorithm(new FedAvg(0.1)).availability(a -> a.crash(3, 1)).timing(t -> t.link(new Stragglers(new ConstantTime(1), 10, List.of(1)))));
add("server-drops", served.algorithm(new Scaffold()).channel(c -> c.drop(0.2)));
add("server-defence", small(Experiment.federated(4, 4)).evaluateEvery(3).algorithm(new FedAvg(0.1)).attack(1, new LabelFlip()).consensus(new CentredClipping(0.01)));
draw("server");

var sampling = Experiment.star(4).task(GaussianMean.of(new double[][] {{4}, {0}, {0}, {0}}, 1).replicas(3)).algorithm(new GossipLangevin(0.02)).draws(0, 2, 8).evaluateEvery(3);
add("langevin-star", sampling);
add("langevin-star-asynchronous", sampling.asynchronous());
add("langevin-ring-asynchronous", sampling.topology(Topology.ring(4)).asynchronous());
add("langevin-unequal-steps", sampling.algorithm(new GossipLangevin(0.02).steps(3, 1, 1, 1)).asynchronous());
draw("langevin");
