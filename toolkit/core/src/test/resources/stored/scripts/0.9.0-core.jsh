// What was new in 0.9.0. It follows 0.9.0-cell.jsh.
System.setProperty("grapevine.noiseSecret", data("test-noise-secret").toString());
void saveWithModels(String name, Run sixRounds) throws Exception {
    noted.put(name + ".run", saveRun(name, sixRounds));
}
void add(String name, Experiment experiment) throws Exception { saveWithModels(name, experiment.run(6)); }
void saveModel(String name, String run) {
    var model = Run.resume(out.resolve(run + ".run")).model();
    model.save(out.resolve(name + ".safetensors"));
    noted.put(name + ".safetensors", model.predict(visits).numbers());
    model.epsilon().ifPresent(epsilon -> noted.put(name + ".epsilon", epsilon));
}
void savePicture(String name) { Run.resume(out.resolve(name + ".run")).run(6).chart().save(out.resolve(name + ".svg")); }
void saveJobs(String name, Sweep sweep, int rounds) throws Exception {
    var answers = Files.createDirectory(out.resolve(name + ".jobs.answers"));
    var jobs = new ArrayList<byte[]>();
    sweep.on((ready, answered) -> {
        Cluster.file(out.resolve(name + ".jobs")).run(ready, answered);
        jobs.addAll(ready.get());
    }).run(rounds);
    for (byte[] job : jobs)
        Files.writeString(answers.resolve(grapevine.lab.store.JobParcel.of(job).name() + ".json"), Cluster.answer(job));
}

// Made-up tables of a user: with sites, trees that repeat, codes, words, gaps and a unit, and two with a common key.
var random = new Random(1);
var rows = new StringBuilder("site,tree_id,zip,dose,soil,yield,label\n");
for (int k = 0; k < 120; k++)
    rows.append(String.format(Locale.ROOT, "%s,T%d,0106%d,%s,%s,%.1f kg,%s\n", List.of("east", "north", "south", "west").get(k / 30), k / 3, k % 2,
        k % 11 == 5 ? "" : String.format(Locale.ROOT, "%.2f", random.nextDouble()), k == 7 ? "quicksand" : k % 5 < 3 ? "clay" : "loam",
        100 + 20 * random.nextGaussian(), random.nextBoolean() ? "ripe" : "green"));
Files.createDirectory(visits.getParent());
Files.writeString(visits, rows);
Path write(String name, String header, IntFunction<String> row) throws Exception {
    return Files.write(visits.resolveSibling(name), Stream.concat(Stream.of(header), IntStream.range(0, 30).mapToObj(row)).toList());
}
Path bank = write("bank.csv", "customer,income,defaults", k -> "C" + k + "," + random.nextInt(90) + "," + (k % 3 == 0 ? "yes" : "no"));
Path shop = write("shop.csv", "customer,orders", k -> "C" + (29 - k) + "," + random.nextInt(9));

// Runs hold their test rows and their encoding, and a picture seals what it quotes of a table.
add("trees", ring.data(new Csv(visits, "label").clients("site").fillMissing(true)).model("softmax").validation(0.25));
add("yields", ring.data(new Csv(visits, "yield").fillMissing(true).leaveOut("tree_id").asWritten("zip").dropRows("soil", "quicksand").holdOutRandom(true)).model("linear"));
saveModel("regression", "yields");
savePicture("yields");
add("own-columns", Experiment.federated(2, 2).data(new Joined("customer", new Csv(bank, "defaults"), new Csv(shop))).batch(4).engine("PyTorch").algorithm(new Vertical(0.1)));

// Privacy under a secret.
saveWithModels("private-fork", noisy(visits).run(3).fork(e -> e.trainWith(new DpSgd(1, 2))).run(3));
saveModel("private-words", "private-fork");
savePicture("private-fork");
var plain = new Csv(data("plain.csv"), "label");
add("private-server", server.data(plain).evaluateEvery(3).algorithm(new DpFedAvg(0.3, 0.5, 1.2)).startFrom(stored.resolve("0.7.0/plain.safetensors")).publicStart());
noted.put("private-sweep", ofNoise(visits).saveTo(out.resolve("private-sweep.json")).run(3).publish(out.resolve("private-sweep.csv")).mean("", "it", "loss"));
saveJobs("table", ofPrivateJobs(), 3);

// The new settings, and what senders, links and forks now keep between rounds.
for (String name : options.keySet()) add(name, options.get(name));
add("link-rates", ring.timing(t -> t.clocks(Clocks.edges(rates)).compute(new ExponentialTime(1)).link(new ConstantTime(1))));
add("resent", ring.channel(c -> c.compress(new TopK(0.3)).drop(0.3)).metric(new AttackSuccess(new LabelSwap(0, 1))));
add("dropped-shares", ring.topology(Topology.directedRing(4)).algorithm(new PushSum()).channel(c -> c.drop(0.3)));
add("compressed-answers", server.differentStarts().channel(c -> c.compress(new TopK(0.3)).compressAnswers(new Quantized(4)).drop(0.2)));
saveWithModels("own-replays", server.run(3).fork(e -> e.withoutClient(3).algorithm(new Replaying(0.1))).run(3));
var texts = new TextFiles(stored.resolve("0.8.0/text.txt")).test(write("test.txt", "a lazy fox", k -> "the dog jumps"));
var experts = new MoeTransformer(new Experts(2, 2, 2).topK(1).zLoss(0.01), 2, 1, 4).gated(true);
save("gated-experts", Experiment.complete(2).data(texts).model(experts).batch(4).algorithm(new Spes(0.1, 2)));

// A run of 0217b933 that has gone on under a corrected rule, which its history marks.
saveWithModels("upgraded-fed-amd", Run.resume(stored.resolve("0217b933/corrected/fed-amd.run")).run(3));

// Keys.
checkpointed.forEach((name, cell) -> cell.apply(out.resolve(name + ".run")).close());
var saved = ofOptions.saveTo(out.resolve("options.json")).run(2).publish(out.resolve("options.csv"));
noted.put("options", keyed.keySet().stream().mapToDouble(name -> saved.mean(name, "score", "loss")).toArray());
saveJobs("options", ofOptions, 2);
noted.put("lambda", ofLambda.saveTo(out.resolve("lambda.json")).run(2).mean("", "it", "loss"));
var attacked = ofAttack.run(2);
attacked.plot("round", "loss").save(out.resolve("worst-attack.svg"));
noted.put("worst-attack", attacked.tidy("loss").doubleColumn("loss").asDoubleArray());
var judgement = claim.saveTo(out.resolve("claim.json")).run().save(out.resolve("judgement.json"));
noted.put("judgement.json", Stream.of(Judgement.Role.values()).map(judgement::values).toList());
noted.put("verdict", judgement.verdict().name());
pixels(out.resolve("paper"));
noted.put("revision", grapevine.lab.formats.Corrections.REVISION);
