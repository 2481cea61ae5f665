// What later changes are most likely to break, as 0217b933 wrote it. It follows 0217b933-cell.jsh.
void saveWithModels(String name, Run sixRounds) throws Exception {
    noted.put(name + ".run", saveRun(name, sixRounds));
}
void add(String name, Experiment experiment) throws Exception { saveWithModels(name, experiment.run(6)); }

// A made-up table of a user, with sites, dates, words, gaps, texts, a number and a class.
var random = new Random(1);
var visits = new StringBuilder("site,day,dose,soil,note,yield,label\n");
for (int k = 0; k < 60; k++) {
    boolean ripe = random.nextBoolean();
    visits.append(String.format(Locale.ROOT, "%s,2021-03-%02d,%s,%s,%s,%.1f,%s\n", List.of("east", "north", "south", "west").get(k % 4), 1 + k % 28,
        k % 11 == 5 ? "" : String.format(Locale.ROOT, "%.2f", random.nextDouble()), k == 7 ? "NA" : List.of("clay", "sand", "loam").get(k % 3),
        (ripe ? "sweet and soft" : "hard and sour") + " fruit of tree " + k, 100 + 20 * random.nextGaussian(), ripe ? "ripe" : "green"));
}
Path file = Files.writeString(Files.createDirectory(out.resolve("inputs")).resolve("visits.csv"), visits);
var table = new Csv(file, "label").fillMissing(true).leaveOut("note");
var yields = new Csv(file, "yield").fillMissing(true).leaveOut("note");
var linear = ring.model("softmax");
add("csv-plain", linear.data(new Csv(data("plain.csv"), "label")));
add("csv-words", linear.data(table));
add("csv-numbers", ring.data(yields).model("linear"));
add("csv-sites", linear.data(table.clients("site")));
add("csv-groups", linear.data(table.holdOutGroups("site")).validation(0.25));
add("csv-texts", Experiment.complete(2).data(new Csv(file, "label").texts("note")).model("softmax").batch(4).engine("PyTorch"));
for (var model : Map.of("words", "csv-words", "regression", "csv-numbers").entrySet()) {
    var trained = Run.resume(out.resolve(model.getValue() + ".run")).model();
    trained.save(out.resolve(model.getKey() + ".safetensors"));
    noted.put(model.getKey() + ".safetensors", trained.predict(file).numbers());
}

// Privacy.
var noisy = linear.data(table.clients("site")).evaluateEvery(3).trainWith(new DpSgd(1, 1.1));
add("private-sites", noisy);
add("private-server", server.evaluateEvery(3).algorithm(new DpFedAvg(0.3, 0.5, 1.2)));
saveWithModels("fork-private", noisy.run(3).fork(e -> e.trainWith(new DpSgd(1, 2))).run(3));
var fork = Run.resume(out.resolve("fork-private.run")).run(6);
fork.chart().save(out.resolve("fork-private.svg"));
noted.put("fork-private.changes", fork.history().subject().changes());

// Messages in flight, and what senders, clients and servers keep between rounds.
add("delay", ring.channel(c -> c.delay(2)));
add("staleness", ring.klAdam(0.05).channel(c -> c.staleness(2).reorder(0.3)));
add("shares", ring.topology(Topology.directedRing(4)).algorithm(new PushSum()).channel(c -> c.staleness(2)));
add("error-feedback", server.channel(c -> c.compress(new TopK(0.3))));
add("choco", ring.channel(c -> c.compress(new Choco(new TopK(0.5), 0.3)).staleness(1)));
add("buffer", server.timing(t -> t.compute(new ExponentialTime(1)).buffer(2)));
add("optimizer", ring.localSteps(2).trainWith(new LocalAdam().reset(false)));
for (String name : ownCode.keySet()) add(name, ownCode.get(name));
ownCode.get("own-memory").run(12).chart().save(out.resolve("own-memory.svg"));

// Format 5 and a language model. Their weights are too many to be noted.
save("shared-rows", server.topology(Topology.federated(12, 2)).data(new Points2d("moons", 2, 0.2, 96, 20, 1)).model("mlp(205)").algorithm(new Scaffold()));
save("transformer", Experiment.complete(2).data(new TextFiles(stored.resolve("0.8.0/text.txt"))).model("transformer(4, 1, 1, 8)").batch(4).trainWith(new AdamW()).gossipSgd(0.01));

checkpointed.forEach((name, cell) -> cell.apply(out.resolve(name + ".run")).close());
noted.put("revision", grapevine.internal.stored.Corrections.REVISION);

// The keys of a user's code.
var saved = ofOwnCode.saveTo(out.resolve("own-sweep.json")).run(2).publish(out.resolve("own-sweep.csv"));
noted.put("own-sweep", ownCode.keySet().stream().mapToDouble(name -> saved.mean(name, "score", "loss")).toArray());
var judgement = claim.saveTo(out.resolve("own-claim.json")).run().save(out.resolve("judgement.json"));
judgement.publish(out.resolve("own-claim.csv"));
noted.put("judgement.json", Stream.of(Judgement.Role.values()).map(judgement::values).toList());
noted.put("verdict", judgement.verdict().name());
var answers = Files.createDirectory(out.resolve("own-sweep.jobs.answers"));
var jobs = new ArrayList<byte[]>();
ofOwnCode.on((ready, answered) -> {
    Cluster.file(out.resolve("own-sweep.jobs")).run(ready, answered);
    jobs.addAll(ready.get());
}).run(2);
for (byte[] job : jobs)
    Files.writeString(answers.resolve(grapevine.internal.saving.JobParcel.of(job).name() + ".json"), Cluster.answer(job));

// The first two releases stored no checksum of their data. These are the checksums of the data with which their runs go on.
var checksums = new TreeMap<String, String>();
for (String early : List.of("42a593e", "0c45b72"))
    try (var files = Files.list(stored.resolve(early))) {
        for (Path run : files.filter(path -> path.toString().matches(".*/(?!own-)[^/]*\\.run")).toList()) {
            Path again = Files.createTempFile("again", ".run");
            Run.resume(run).save(again).close();
            checksums.put(early + "/" + run.getFileName(), grapevine.checkpoint.Checkpoint.read(again).experiment().getAsJsonObject().get("data").getAsString());
            Files.delete(again);
        }
    }
noted.put("checksums", checksums);
try (var files = Files.list(out)) {
    for (Path lock : files.toList()) if (lock.toString().endsWith(".lock")) Files.delete(lock);
}
