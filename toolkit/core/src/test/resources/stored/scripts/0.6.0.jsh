// What was new in 0.6.0. It follows 0.5.0.jsh and 0.6.0-cell.jsh.
// Measured networks. Their files are deleted, since runs hold the values.
<T> T measured(String name, String text, Function<Path, T> read) throws Exception {
    Path file = Files.writeString(inputs.resolve(name), text);
    T values = read.apply(file);
    Files.delete(file);
    return values;
}
LinkMatrix ping = measured("ping.csv", ",d,c,b,a\nd,,20,,90\nc,25,,40,70\nb,,45,,30\na,80,60,35,\n", LinkMatrix::read).scale(0.02);
LinkMatrix speeds = measured("speeds.csv", "10\n40\n20\n80\n", LinkMatrix::read);
AvailabilityTrace online = measured("online.csv", "client,from,to\na,0,\nb,0,4\nb,8,\nc,7,\nd,0,10\n", AvailabilityTrace::read);
var lettered = counted.topology(Topology.read(edges));
var relaying = counted.topology(Topology.tree(4, 2)).algorithm(new RelaySum());
add("link-matrix", lettered.timing(t -> t.link(ping)).channel(c -> c.bandwidth(speeds)));
add("trace", lettered.availability(a -> a.trace(online)));
add("trace-pairs", lettered.asynchronous().timing(t -> t.link(ping)).availability(a -> a.trace(online)));
add("exchanges", timed.topology(Topology.complete(4)).timing(t -> t.clocks(Clocks.clients(20)))); // so busy that one is in progress
add("relay-late", relaying.channel(c -> c.staleness(2).reorder(0.4).compress(new TopK(0.3))));
add("relay-pairs", timed.algorithm(new SybilWall()).channel(c -> c.reorder(0.6).compress(new TopK(0.3))));
add("qsgd", counted.channel(c -> c.compress(new Qsgd(8))));
add("random-k", counted.channel(c -> c.compress(new RandomK(0.7))));
add("d2-published", counted.topology(Topology.complete(4)).algorithm(new D2().lazy(false)));
var newOptions = new TreeMap<>(group);
draw("networks");

// With a server, by the present rules and by those of 0.5.0.
var averaging = uploading.localSteps(3).algorithm(new FedAvg(0.05));
var accelerated = averaging.trainWith(new Momentum(0.5));
add("uploads-top-k", averaging.channel(c -> c.compress(new TopK(0.3))));
add("uploads-choco", averaging.algorithm(new Scaffold()).channel(c -> c.compress(new Choco(new Qsgd(8), 1)).drop(0.2)));
add("uploads-quantized", averaging.channel(c -> c.compress(new Quantized(3))));
add("uploads-legacy", averaging.channel(c -> c.compress(new Quantized(3)).legacyUploads(true)));
add("uploads-parallel", uploading.topology(Topology.complete(4)).algorithm(new ParallelSgd()).channel(c -> c.compress(new TopK(0.3))));
add("fed-prox-momentum", accelerated.algorithm(new FedProx(0.05, 1)));
add("fed-prox-legacy", accelerated.algorithm(new FedProx(0.05, 1).legacy(true)));
add("fed-nova-defence", accelerated.algorithm(new FedNova(0.05)).consensus(new CoordinateMedian()));
add("clipping-history", averaging.consensus(new CentredClipping(0.05).history(true)));
add("attack-on-updates", averaging.attack(1, new SignFlip().by(2).fromRound(4).untilRound(9).onUpdates()));
newOptions.putAll(group);
draw("uploads");

// On data.
add("scheduled-poisoning", skewed.attack(2, new LabelFlip().by(0, 3).fromRound(4).untilRound(9)));
add("gossip-attack-on-updates", skewed.attack(1, new SignFlip().onUpdates()));
add("fed-nova-momentum", served.localSteps(1).partition(new UnequalDirichlet(1).minSize(2)).trainWith(new LocalEpochs(2), new Momentum(0.5)).algorithm(new FedNova(0.1)));
add("py-torch-initialisation", moons.model("mlp(3)").pyTorchInitialisation());
add("evaluate-on", moons.evaluateEvery(3).evaluateOn(5));
for (String name : List.of("py-torch-initialisation", "evaluate-on")) newOptions.put(name, group.get(name)); // a job would hold the path of the others' table
draw("learning");
var endsWithAverage = new Csv(stored.resolve("0.5.0/tables/average.csv"), "label");
for (boolean byName : List.of(false, true)) {
    String name = byName ? "totals-by-name" : "totals-by-numbers";
    save(name, pair.data(endsWithAverage.totalsByName(byName)));
    saveModel(name, pair.data(endsWithAverage.totalsByName(byName)), model -> model.predict(endsWithAverage.file()));
}

// The keys and jobs of these options.
sweepOf(newOptions).saveTo(out.resolve("options.json")).run(2).publish(out.resolve("options.csv"));
jobs("options", sweepOf(newOptions));
jobs("named-messages", sweepOf(withOwnCode));
noted.put("options.jobs", newOptions.keySet());
noted.put("named-messages.jobs", withOwnCode.keySet());

// Runs of 0.5.0 that this release has saved again.
for (String name : List.of("stale-faults", "legacy-choco", "langevin-star-asynchronous", "messages/relay-late", "messages/relay-sparse", "messages/relay-pairs",
        "messages/uploads", "messages/parallel", "fedprox/momentum", "fedprox/fork", "tables/average")) {
    Run earlier = Run.resume(stored.resolve("0.5.0/" + name + ".run"));
    saveRun("upgraded-" + name.replace('/', '-'), earlier.rounds() < 6 ? earlier.run(6 - earlier.rounds()) : earlier);
}
saveRun("upgraded-to-updates", Run.resume(stored.resolve("0.5.0/messages/uploads.run")).fork(e -> e.channel(c -> c.legacyUploads(false))).run(2));

// One file that held a text, and then three runs. A fork is known by a hash of its start, so these numbers are exact in binary.
Path reused = Files.writeString(Files.createDirectory(out.resolve("checkpoints")).resolve("long.run"), "no run\n");
var exact = Experiment.complete(2).task(Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{3}, {-1}})).gossipSgd(0.25);
ring.checkpointEvery(3, reused).run(6).close();
exact.run(2).fork(e -> e.learningRate(0.125).checkpointEvery(3, reused)).run(4).close();
exact.timing(t -> t.compute(new ConstantTime(1))).checkpointEvery(3, reused).until(7).close();
noted.put("revision", grapevine.internal.stored.Corrections.REVISION);

// What a kill leaves of a sweep: its files are copied while it runs. The first run is in the file, and the second in the journal.
Path running = Files.createTempDirectory("sweep"), killed = Files.createDirectory(out.resolve("killed"));
once(exact).saveTo(running.resolve("sweep.json")).run(2);
once(exact).seeds(1, 2, 3).saveTo(running.resolve("sweep.json")).on((ready, answered) -> {
    answered.accept(0, Cluster.answer(ready.get().get(0)));
    ready.get();
    try {
        for (String name : List.of("sweep.json", ".sweep.json.journal")) Files.copy(running.resolve(name), killed.resolve(name));
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}).run(2);
org.apache.commons.io.file.PathUtils.deleteDirectory(running);

// These open only with the records of 0.6.0-cell.jsh.
begin(release + "/own-code");
for (String name : withOwnCode.keySet()) {
    noted.put("own-code/" + name, saveRun(name, withOwnCode.get(name).run(6)));
    withOwnCode.get(name).run(12).chart().save(out.resolve(name + ".svg"));
}
sweepOf(withOwnCode).saveTo(out.resolve("sweep.json")).run(2).publish(out.resolve("published.csv"));
withOwnCode.get("send-stale").checkpointEvery(3, out.resolve("checkpoint.run")).run(6).close();
out = out.getParent();
