// What was new in 0.7.0. It follows 0.6.0.jsh and 0.7.0-cell.jsh.
// Servers in virtual time. With a buffer, clients are at work when the run is saved.
var phones = Experiment.federated(4, 3).task(bowls).algorithm(new FedAvg(0.05)).timing(t -> t.compute(new ExponentialTime(1)));
LinkMatrix regions = measured("regions.csv", ",a,b,c,d,hub\na,,1,2,3,4\nb,1,,2,3,1\nc,2,2,,1,2\nd,3,3,1,,5\nhub,4,1,2,5,\n", LinkMatrix::read);
add("deadline", phones.timing(t -> t.deadline(1)));
add("wait-for", phones.timing(t -> t.waitFor(2)));
add("buffer", phones.timing(t -> t.buffer(2)));
add("download", phones.channel(c -> c.bandwidth(10).download(speeds)));
add("timed-trace", phones.availability(a -> a.trace(online.timed(true))));
add("server-at", phones.timing(t -> t.link(regions.serverAt("hub"))));
add("offline-drawn", phones.availability(a -> a.trace(online.timed(false)).legacy(true)));
var latestOptions = new TreeMap<>(group);
draw("stragglers");

// Format 5: a model of at least 1,024 weights has rows only for the clients that have taken part.
var crowd = Experiment.federated(12, 2).data(new Points2d("moons", 2, 0.2, 96, 20, 1)).model("mlp(205)").batch(4).engine("PyTorch");
add("shared-rows", crowd.algorithm(new FedAvg(0.1)));
add("shared-rows-scaffold", crowd.algorithm(new Scaffold()));
add("local-adam", moons.localSteps(2).trainWith(new LocalAdam().reset(false)).metric(new ClientAlignment(8)));
draw("rows");
var folds = new StringBuilder("x,fold,label\n");
for (int k = 0; k < 24; k++) folds.append(k % 7 + "." + k + "," + (k % 4 == 0 ? "test" : "train") + "," + (k % 7 < 3 ? "low" : "high") + "\n");
var byFold = new Csv(Files.writeString(inputs.resolve("folds.csv"), folds), "label").splitBy("fold");
save("split-by", pair.data(byFold));
saveModel("split-by", pair.data(byFold), model -> model.predict(byFold.file()));

// The keys and jobs of these options, and a sweep with factors.
sweepOf(latestOptions).saveTo(out.resolve("stragglers.json")).run(2).publish(out.resolve("stragglers.csv"));
jobs("stragglers", sweepOf(latestOptions));
jobs("by-client", sweepOf(byClient));
noted.put("stragglers.jobs", latestOptions.keySet());
noted.put("by-client.jobs", byClient.keySet());
var varied = Sweep.of(moonsOnRing).vary("alpha", Experiment::dirichlet, 0.5, 5.0).algorithm("sgd", e -> e.gossipSgd())
    .tune("steps", Experiment::localSteps, 1, 2).keep("accuracy_min").seeds(1, 2).saveTo(out.resolve("factors.json")).run(2);
varied.publish(out.resolve("factors.csv"));
varied.plot("alpha", "loss").save(out.resolve("factors.svg"));
noted.put("factors", varied.tidy("loss").doubleColumn("loss").asDoubleArray());

// Runs of 0.6.0 that this release has saved again.
for (String name : List.of("link-matrix", "trace", "exchanges", "uploads-top-k"))
    saveRun("upgraded-" + name, Run.resume(stored.resolve("0.6.0/" + name + ".run")));

// These open only with the records of 0.6.0-cell.jsh and 0.7.0-cell.jsh.
begin(release + "/by-client");
for (String name : byClient.keySet()) {
    noted.put("by-client/" + name, saveRun(name, byClient.get(name).run(6)));
    byClient.get(name).run(12).chart().save(out.resolve(name + ".svg"));
}
sweepOf(byClient).saveTo(out.resolve("sweep.json")).run(2).publish(out.resolve("published.csv"));
out = out.getParent();
