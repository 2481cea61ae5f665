// The long runs with CIFAR-10 in the nonlinear gossip paper: its rows of Table 1, and Figure S3.
// From the project's folder:  ./lab exec notebooks/papers/nonlinear-gossip-cifar-10.jsh
// It takes about two hours on one fast core. Each finished sweep is saved, and a later call goes on with the missing ones.
//
// The paper gives the network, the ten clients, the graphs and the four shards per client. It names no augmentation, and
// we use none. The batch, the constant learning rate, p, gamma and the number of rounds are ours. So is the clipping:
// under label skew the first gradients are ten times as long as later ones, so that unclipped runs diverge.
var paper = new Reproduction(Path.of("notebooks", "papers", "results", "nonlinear"), Scale.NOTEBOOK);
Source photos = new Standardised(new CanonicalOrder(new Cifar10()));
if (photos.load().train().size() != 50_000)
    throw new IllegalStateException("these runs need all five batches of CIFAR-10, got " + photos.load().name());

int rounds = 8_000, epochs = 16;
var leNet = Experiment.ring(10).model("leNet").batch(16).trainWith(new GradientClipping(5));
Map<String, UnaryOperator<Experiment>> methods = Map.of("Centralized", e -> e.gossipSgd().centralized(),
        "Gossip", e -> e.algorithm(new NonlinearGossip(1, 0.5)), "NGO", e -> e.algorithm(new NonlinearGossip(0.9, 0.5)),
        "plain averaging", e -> e.algorithm(new NonlinearGossip(1, 1)));

Results run(String name, Experiment base, String method, int length, double... rates) {
    var sweep = Sweep.of(base).seeds(0, 1, 2).setting(name, photos, e -> e).algorithm(method, methods.get(method));
    var results = paper.run(("cifar-10-all-" + name + "-" + method).toLowerCase(Locale.ROOT).replace(' ', '-'),
            sweep.rates(rates), length);
    System.out.println(results.table());
    return results;
}

// Each method is tuned on the ring of a split, and keeps that rate on the two other graphs.
double table1(String split, Experiment ring, String method) {
    double rate = run(split + "-ring", ring.evaluateEvery(rounds / 20), method, rounds, 0.025, 0.05, 0.1).rate(method);
    if (method.equals("Centralized") || method.equals("plain averaging")) return rate;
    var complete = ring.topology(Topology.complete(10)).evaluateEvery(rounds / 5);
    run(split + "-random", complete.graphs(new RandomEdges(0.4)), method, rounds, rate);
    run(split + "-complete", complete, method, rounds, rate);
    return rate;
}

void figureS3(String method, double rate) {
    for (int clients : new int[] {4, 16, 36, 64}) {
        int steps = epochs * 50_000 / (16 * clients);
        var ring = leNet.topology(Topology.ring(clients)).metric(new TrainingLoss()).evaluateEvery(steps);
        run("figure-s3-" + clients, ring, method, steps, rate);
    }
}

// The shards cover all images, so both splits have the same centralized runs.
for (String method : List.of("Gossip", "NGO", "plain averaging")) table1("non-iid", leNet.shards(4), method);
for (String method : List.of("Centralized", "Gossip", "NGO")) figureS3(method, table1("iid", leNet, method));
