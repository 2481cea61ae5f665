// What was new in 0.8.0. It follows 0.8.0-cell.jsh.
void saveWithModels(String name, Experiment experiment) throws Exception {
    noted.put(name + ".run", saveRun(name, experiment.run(6)));
}
for (String name : options.keySet()) saveWithModels(name, options.get(name));
saveWithModels("precision", pair.algorithm(new PrecisionWeightedAdam(0.01)));
saveWithModels("byte-log", pair.topology(Topology.complete(3)).algorithm(new JustOneByteWithLog(0.01).memory(8)).availability(a -> a.churn(0.3)));

// These files list the corrections that concern them, and so go on under the corrected rules.
var ring = Experiment.ring(4).task(bowls).localSteps(3);
saveWithModels("corrected-bandwidth", server.channel(c -> c.bandwidth(100)));
saveWithModels("corrected-momentum", ring.algorithm(new QuasiGlobalMomentum(0.1)));
saveWithModels("corrected-d2", ring.algorithm(new D2(0.1)));
saveWithModels("corrected-drops", server.trainWith(new LocalLayers(1)).channel(c -> c.drop(0.3)).attack(1, new ALittleIsEnough(1).onModels()));

// The table of 0.7.0 with many equal rows: its new split, the earlier one, and the new options of tables.
var people = new Csv(stored.resolve("0.7.0/splits/people.csv"), "label").clients("site");
var sites = Experiment.complete(2).model("softmax").engine("PyTorch");
saveWithModels("split", sites.data(people));
saveWithModels("earlier-split", sites.data(new EarlierSplit(people)));
saveWithModels("by-site", sites.data(people.select("age").scaleBySite(true)));
var bySite = Run.resume(out.resolve("by-site.run")).model();
bySite.save(out.resolve("by-site.safetensors"));
noted.put("by-site.safetensors", bySite.predict(people.file()).numbers());

// Language models. Their 2,000 weights are not noted.
var text = new TextFiles(Files.writeString(out.resolve("text.txt"), "the quick brown fox jumps over the lazy dog\n".repeat(8)));
save("transformer", Experiment.complete(2).data(text).model("transformer(4, 1, 1, 8)").batch(4).gossipSgd(0.5));
save("transformer-experts", Experiment.complete(2).data(text).model(new MoeTransformer(new Experts(2, 2, 4).topK(1), 1, 1, 8)).batch(4).gossipSgd(0.5));
var writer = Run.resume(out.resolve("transformer.run")).model();
writer.save(out.resolve("transformer.safetensors"));
noted.put("transformer.safetensors", writer.generate("the ", 8));

// A run of 0.7.0 that this release has saved again with its earlier rule, and a picture of runs under both rules.
noted.put("upgraded-d2.run", saveRun("upgraded-d2", Run.resume(stored.resolve("0.7.0/rules/d2.run")).run(3)));
Experiment.compare(server.channel(c -> c.bandwidth(100)), options.get("legacy"), options.get("answers"))
    .names("corrected-bandwidth", "legacy", "answers").run(12).chart().save(out.resolve("rules.svg"));

var saved = ofOptions.saveTo(out.resolve("options.json")).run(2).publish(out.resolve("options.csv"));
noted.put("options", options.keySet().stream().mapToDouble(name -> saved.mean(name, "score", "loss")).toArray());
var answers = Files.createDirectory(out.resolve("options.jobs.answers"));
var jobs = new ArrayList<byte[]>();
ofOptions.on((ready, answered) -> {
    Cluster.file(out.resolve("options.jobs")).run(ready, answered);
    jobs.addAll(ready.get());
}).run(2);
for (byte[] job : jobs)
    Files.writeString(answers.resolve(grapevine.internal.saving.JobParcel.of(job).name() + ".json"), Cluster.answer(job));

var steps = ofSteps.saveTo(out.resolve("steps.json")).runSteps(40).publish(out.resolve("steps.csv"));
steps.plot("H", target).save(out.resolve("steps.svg"));
noted.put("steps", Stream.of("H = 1", "H = 2").mapToDouble(row -> steps.mean(row, "FedAvg", target)).toArray());
try (var files = Files.list(out)) {
    for (Path file : files.toList()) if (file.toString().endsWith(".lock")) Files.delete(file);
}
