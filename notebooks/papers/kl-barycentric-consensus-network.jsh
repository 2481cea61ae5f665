// The long runs for Table 1 and the ablation of the KL consensus paper: a GroupNorm network trained from scratch on all of
// CIFAR-100, 20 epochs, three seeds.
// From the project's folder:  ./lab exec notebooks/papers/kl-barycentric-consensus-network.jsh
// It takes about three hours on one core. Each finished sweep is saved, and a later call goes on with the missing ones.
//
// The paper gives the data, the eight clients, the ring and the three values of alpha. The network, the batch, the cosine
// schedule and the number of rounds are ours. The shared rate is the one that is reported for the authors' segmentation code.
var paper = new Reproduction(Path.of("notebooks", "papers", "results", "kl"), Scale.NOTEBOOK);
Source photos = new Standardised(new CanonicalOrder(new Cifar100()));
if (photos.load().train().size() != 50_000)
    throw new IllegalStateException("these runs need all of CIFAR-100, got " + photos.load().name());

int rounds = 4_000;
double shared = 0.005;
double[] sgdRates = {0.2, 0.4, 0.8}, adamRates = {0.0025, 0.005, 0.01};
var ring = Experiment.ring(8).model("patchResNet").schedule(new CosineDecay(rounds)).evaluateEvery(200);

var methods = new LinkedHashMap<String, UnaryOperator<Experiment>>();
methods.put("gossip SGD", e -> e.gossipSgd());
methods.put("SGP", e -> e.topology(Topology.directedRing(8)).mixing(new ColumnStochasticWeights()).algorithm(new PushSum()));
methods.put("GT", e -> e.mixing(new MetropolisWeights()).algorithm(new GradientTracking()));
methods.put("QGM", e -> e.algorithm(new QuasiGlobalMomentum()));
methods.put("Euclidean-Adam", e -> e.euclideanAdam());
methods.put("KL", e -> e.klAdam());
methods.put("averaged v", e -> e.algorithm(new EuclideanAdam().secondMomentConsensus(true)));
var seven = List.copyOf(methods.keySet());
methods.put("reverse KL", e -> e.algorithm(new KlAdam().geometry(Geometry.REVERSE_KL)));
methods.put("Wasserstein", e -> e.algorithm(new KlAdam().geometry(Geometry.WASSERSTEIN2)));
methods.put("means only", e -> e.algorithm(new KlAdam().meanOnly()));
methods.put("Algorithm 1", e -> e.algorithm(new KlAdamLiteral()));
methods.put("KL + momentum", e -> e.algorithm(new KlAdam().momentumConsensus(true)));
var variants = List.copyOf(methods.keySet()).subList(seven.size(), methods.size());
methods.put("centralized SGD", e -> e.gossipSgd().centralized());
methods.put("centralized Adam", e -> e.euclideanAdam().centralized());

void run(String name, Sweep sweep, List<String> names, double... rates) {
    for (String method : names) sweep = sweep.algorithm(method, methods.get(method));
    System.out.println(paper.run("network-" + name, sweep.seeds(0, 1, 2).rates(rates), rounds).table());
}
Sweep skewed(String alpha) {
    return Sweep.of(ring).setting("α = " + alpha, photos, e -> e.dirichlet(Double.parseDouble(alpha)));
}

var whole = Sweep.of(ring).setting("all data", photos, e -> e);
run("centralized-sgd", whole, List.of("centralized SGD"), sgdRates);
run("centralized-adam", whole, List.of("centralized Adam"), adamRates);
for (String alpha : List.of("0.1", "0.01", "1")) {
    run("adam-" + alpha, skewed(alpha), seven.subList(4, 7), adamRates);
    run("sgd-" + alpha, skewed(alpha), seven.subList(0, 4), sgdRates);
    run("shared-" + alpha, skewed(alpha), seven, shared);
}
run("ablation", skewed("0.01"), variants, adamRates);
