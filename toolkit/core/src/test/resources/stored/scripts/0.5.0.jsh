// One rule for late messages.
var stale = skewed.channel(c -> c.staleness(2));
add("stale-sgd", stale);
add("stale-kl-adam", stale.klAdam(0.05));
add("stale-median", stale.consensus(new CoordinateMedian()));
add("stale-faults", stale.channel(c -> c.drop(0.2).duplicate(0.1).reorder(0.15)));
add("delay-sgd", late);
draw("staleness");

// Shares are in transit when these are saved.
add("shares-stale", directed.channel(c -> c.staleness(2)));
add("shares-reordered", directed.channel(c -> c.reorder(0.3)));
add("shares-churn", directed.channel(c -> c.delay(1)).availability(a -> a.churn(0.3)));
add("shares-tracking", skewed.algorithm(new GradientTracking()).channel(c -> c.reorder(0.3)));
draw("shares");

// The rules of 0.4.0, which its runs keep when this release saves them again.
var choco = skewed.klAdam(0.05).channel(c -> c.compress(new Choco(new TopK(0.5), 0.3)));
add("legacy-choco", choco.channel(c -> c.legacy(true)));
add("legacy-push-sum", directed.channel(c -> c.reorder(0.3).legacy(true)));
draw("legacy");

// What this release has corrected. Most have the name and the experiment of a run of 0.4.0.
var sampling = Experiment.star(4).task(GaussianMean.of(new double[][] {{4}, {0}, {0}, {0}}, 1).replicas(3)).algorithm(new GossipLangevin(0.02)).draws(0, 2, 8).evaluateEvery(3);
var ties = Experiment.complete(4).task(Agreement.from(new double[][] {{8, 8, -8, 1}, {0, 0, 0, 2}, {4, 4, -4, 0}, {-2, -2, 2, 1}})).evaluateEvery(3);
add("choco-kl-adam", choco);
add("push-sum-split", directed.availability(a -> a.split(4, 8, 0, 1)));
add("crash-sgd", skewed.availability(a -> a.crash(3, 1).crash(9, 2)));
add("crash-all", skewed.availability(a -> a.crash(2, 0, 1).crash(4, 2, 3)));
draw("corrected");
add("server-crash", served.algorithm(new FedAvg(0.1)).availability(a -> a.crash(3, 1)).timing(t -> t.link(new Stragglers(new ConstantTime(1), 10, List.of(1)))));
add("server-drops", served.algorithm(new Scaffold()).channel(c -> c.drop(0.2)));
add("server-defence", small(Experiment.federated(4, 4)).evaluateEvery(3).algorithm(new FedAvg(0.1)).attack(1, new LabelFlip()).consensus(new CentredClipping(0.01)));
draw("server");
add("ties-top-k", ties.channel(c -> c.compress(new TopK(0.25, 0.125))));
draw("ties");
add("langevin-star-asynchronous", sampling.asynchronous());
draw("langevin");
noted.put("crash-sgd.losses", Run.resume(out.resolve("crash-sgd.run")).history().rows().stream().map(row -> row.mean("loss")).toList());
noted.put("platform", grapevine.internal.report.Platform.CURRENT);

// New values of the axes.
save("inverse-weights", ring.dirichlet(0.5).imbalance(0.5).mixing(new InverseDataScaledWeights()));
for (String pattern : List.of("blobs", "moons", "rings")) save(pattern, pair.data(new Points2d(pattern, 3, 0.2, 40, 20, 1)));
save("spirals", pair.data("spirals"));

// A saved resNet20 would take megabytes. So this is its picture, and the sizes of the named weights that its files hold.
try (Run run = pair.data(images).model("resNet20").gossipSgd(0.001).run(1)) {
    run.chart().save(out.resolve("res-net-20.svg"));
    var sizes = new TreeMap<String, Integer>();
    run.model().weights().forEach((name, numbers) -> sizes.put(name, numbers.length));
    noted.put("res-net-20.weights", sizes);
    noted.put("res-net-20.svg", run.history().last());
}

// The tables that 0.4.0 misread: as they declare, and as that release read them.
Csv declared(String name) { return new Csv(stored.resolve("7711a0ec/tables/data").resolve(name), "label").fillMissing(true); }
Experiment reading(Source source) { return pair.data(source).model(source.load().numeric() ? "linear" : "softmax"); }
for (String name : List.of("bare-zero.arff", "case.arff", "dur.xlsx", "folders", "shards", "strcode.parquet", "subtotals.xlsx", "total-mean.csv"))
    save("declared-" + name, reading(declared(name)));
save("declared-sites", reading(declared("folders").clients("site")));
save("declared-texts", pair.data(declared("reviews.jsonl").texts("text")));
save("earlier-table", reading(new EarlierTable(declared("case.arff"))));
save("earlier-texts", pair.data(declared("reviews.jsonl").texts("text").legacy(true)));
for (String name : List.of("case.arff", "dur.xlsx", "strcode.parquet"))
    saveModel("declared-" + name, reading(declared(name)), model -> model.predict(declared(name).file()));

// A claim whose saved runs hold a warning, which their scores alone do not show.
Claim.that("A high rate helps").system(Contender.of("high", ring.gossipSgd(1e4), 2)).rival(Contender.of("tracking", ring.algorithm(new GradientTracking()), 2))
    .control(Contender.of("plain", ring, 2)).floor(Contender.of("alone", ring.algorithm(new LocalOnly(0.1)), 2))
    .lowest("loss").untuned().seeds(1, 2).saveTo(out.resolve("warned.json")).run();
