// The long runs with MNIST in the nonlinear gossip paper: Tables 1 and S2, and Figures 2 and 4 to 8.
// From the project's folder:  ./lab exec notebooks/papers/nonlinear-gossip-mnist.jsh
// It takes about four hours on one fast core. Each finished sweep is saved, and a later call goes on with the missing ones.
//
// The paper gives the network, the ten clients, the graphs, the 20 of 300 shards and Figure 7's 300 epochs. The batch, the
// constant learning rates, p, gamma, the other numbers of rounds and the data of Figures 4 to 8 are ours.
var paper = new Reproduction(Path.of("notebooks", "papers", "results", "nonlinear"), Scale.NOTEBOOK);
Source shardsOf(int clients) { return new EachSeed(new DrawnShards(new Mnist(), 2 * clients, 300, 0)); }

int rounds = 8_000, shorter = 4_000;
double[] rates = {0.025, 0.05, 0.1};
var ring = Experiment.ring(10).model("convNet").batch(32);
Map<String, Double> powers = Map.of("Gossip", 1.0, "NGO", 0.9);
var both = List.of("Gossip", "NGO");

Experiment on(String graph, Experiment e) {
    var complete = e.topology(Topology.complete(10));
    return graph.equals("ring") ? e : graph.equals("random") ? complete.graphs(new RandomEdges(0.4)) : complete;
}
UnaryOperator<Experiment> gossip(double p, double gamma) { return e -> e.algorithm(new NonlinearGossip(p, gamma)); }

/** With 20 measurements. Each seed draws other shards, so these rows get more seeds. */
Sweep row(String split, String graph, Experiment base, int length) {
    var sweep = Sweep.of(base.evaluateEvery(length / 20));
    return split.equals("iid") ? sweep.seeds(0, 1, 2).setting("iid, " + graph, new Mnist(), e -> on(graph, e))
            : sweep.seeds(0, 1, 2, 3, 4).setting("non-iid, " + graph, shardsOf(10), e -> on(graph, e).shards(2));
}
Results run(String name, Sweep sweep, int length) {
    var results = paper.run("mnist-all-" + name.toLowerCase(Locale.ROOT), sweep, length);
    System.out.println(results.table());
    return results;
}

// Table 1 and Figure 5. Each method is tuned on the ring of a split, and keeps that rate on the two other graphs.
var tuned = new HashMap<String, Double>();
for (String split : List.of("non-iid", "iid")) {
    var pooled = row(split, "ring", ring, rounds).algorithm("Centralized", e -> e.gossipSgd().centralized());
    tuned.put(split + "Centralized", run(split + "-centralized", pooled.rates(rates), rounds).rate(split + ", ring", "Centralized"));
    for (String method : both)
        for (String graph : List.of("ring", "random", "complete")) {
            var sweep = row(split, graph, ring, rounds).algorithm(method, gossip(powers.get(method), 0.5));
            sweep = graph.equals("ring") ? sweep.rates(rates) : sweep.rates(tuned.get(split + method));
            var results = run(String.join("-", split, graph, method), sweep, rounds);
            if (graph.equals("ring")) tuned.put(split + method, results.rate(split + ", ring", method));
        }
}
run("plain-averaging", row("non-iid", "ring", ring, rounds).algorithm("plain averaging", gossip(1, 1)).rates(rates), rounds);

// Figures 2, 4 and the left of 8, with a pull so weak that no power makes the clients oscillate.
var four = row("non-iid", "ring", ring.metric(new GradientAlignment(20)), shorter);
for (double p : new double[] {0.6, 0.75, 0.9, 1}) four = four.algorithm("p = " + p, gossip(p, 0.05));
run("figure-4", four.rates(0.0125, 0.025, 0.05), shorter);

// The right of Figure 8.
var eight = row("non-iid", "ring", ring, shorter);
for (double gamma : new double[] {0.5, 1, 1.4}) eight = eight.algorithm("γ = " + gamma, gossip(0.9, gamma));
run("figure-8", eight.rates(tuned.get("non-iidNGO")), shorter);

// Figure 6: the same number of gradient steps, with an exchange after every H of them.
for (int steps : new int[] {1, 2, 5}) {
    var six = row("non-iid", "complete", ring.localSteps(steps), shorter / steps);
    for (String method : both) six = six.algorithm(method, gossip(powers.get(method), 0.5));
    run("figure-6-" + steps, six.rates(rates), shorter / steps);
}

// Figure 7: 300 epochs over each client's 400 images, with the rates of Table 1.
for (int clients : new int[] {4, 16, 36}) {
    var seven = Sweep.of(ring.topology(Topology.ring(clients)).evaluateEvery(150)).seeds(0, 1, 2)
            .setting(clients + " clients", shardsOf(clients), e -> e.shards(2))
            .algorithm("Centralized", e -> e.gossipSgd(tuned.get("non-iidCentralized")).centralized());
    for (String method : both)
        seven = seven.algorithm(method, e -> gossip(powers.get(method), 0.5).apply(e).learningRate(tuned.get("non-iid" + method)));
    run("figure-7-" + clients, seven, 3_750);
}

// Figure 7 up to 64 clients, with a cheaper network that is tuned on 16.
var three = List.of("Centralized", "Gossip", "NGO");
UnaryOperator<Experiment> method(String name) {
    return name.equals("Centralized") ? e -> e.gossipSgd().centralized() : gossip(powers.get(name), 0.5);
}
Sweep small(int clients, String name) {
    return Sweep.of(ring.model("mlp(32)").topology(Topology.ring(clients)).shards(2).evaluateEvery(150))
            .setting("ring", shardsOf(clients), e -> e).algorithm(name, method(name));
}
void figure7(String name) {
    double rate = run("figure-7-small-16-" + name, small(16, name).rates(0.05, 0.1, 0.2), 3_750).rate(name);
    for (int clients : new int[] {4, 36, 64}) run("figure-7-small-" + clients + "-" + name, small(clients, name).rates(rate), 3_750);
}

// Table S2, with a smaller autoencoder than the paper's.
var coder = ring.model("vae(64, 16)").trainWith(new Momentum(0.9), new GradientClipping(30));
void tableS2(String split, Source data, Experiment base, String name) {
    var onRing = Sweep.of(base.evaluateEvery(100)).setting("ring", data, e -> e).algorithm(name, method(name));
    double rate = run("vae-" + split + "-ring-" + name, onRing.rates(0.005, 0.01, 0.02), 2_000).rate(name);
    if (name.equals("Centralized")) return;
    var others = Sweep.of(base.evaluateEvery(400)).algorithm(name, method(name)).rates(rate);
    for (String graph : List.of("random", "complete")) others = others.setting(graph, data, e -> on(graph, e));
    run("vae-" + split + "-" + name, others, 2_000);
}

for (String name : three) {
    figure7(name);
    tableS2("iid", new Mnist(), coder, name);
    tableS2("non-iid", shardsOf(10), coder.shards(2), name);
}
