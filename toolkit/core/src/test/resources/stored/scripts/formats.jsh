// What all releases from 0.4.0 on write in toolkit/core. The script of the release follows, and then forks.jsh.
begin(release);
fractions = fractions.target(Target.CLASSES);
saveCommon();

// Inputs in several formats; all are made up.
Path inputs = Files.createDirectory(out.resolve("inputs"));
var random = new Random(1);
var visits = new StringBuilder("site;day;dose;soil;yield;label\n");
for (int k = 0; k < 48; k++)
    visits.append(String.format(Locale.GERMAN, "%s;%02d.03.2021;%s;%s;%.1f;%s\n", "wxyz".charAt(k % 4), 1 + k % 28,
        k == 5 ? "" : String.format(Locale.GERMAN, "%.2f", random.nextDouble()), List.of("clay", "sand", "loam").get(k % 3),
        100 + 20 * random.nextGaussian(), random.nextBoolean() ? "ripe" : "green"));
var table = new Csv(Files.writeString(inputs.resolve("visits.csv"), visits), "label").fillMissing(true).dayFirst(true);
var yields = new Csv(table.file(), "yield").fillMissing(true).target(Target.NUMBER);
Path photos = drawPhotos(inputs.resolve("photos"));
var images = new ImageFolder(photos).size(8);
Path arrays = Npz.write(plain.load(), inputs.resolve("plain.npz"));
Path leaf = Files.writeString(inputs.resolve("leaf.json"), """
    {"users": ["u", "v"], "num_samples": [6, 6], "user_data": {
     "u": {"x": [[0, 1], [1, 0], [1, 2], [2, 1], [0, 2], [3, 0]], "y": [0, 1, 0, 1, 0, 1]},
     "v": {"x": [[0, 3], [2, 0], [1, 3], [3, 1], [2, 3], [3, 2]], "y": [0, 1, 0, 1, 0, 1]}}}
    """);
Path edges = Files.writeString(inputs.resolve("sites.edges"), "a b\nb c\nc d\nd a\na c\n");
var split = IndexPartition.write(ring.dirichlet(0.5).partition(), inputs.resolve("split.json"));

// Trained models, with what they predict.
void saveModel(String name, Experiment experiment, Function<TrainedModel, Predictions> predict) {
    try (Run run = experiment.run(6)) {
        run.model().save(out.resolve(name + ".safetensors"));
        noted.put(name + ".safetensors", predict.apply(run.model()).numbers());
    }
}
var batchNorm = ring.model(new NormalisedMlp(plain.load().classes().size(), 4, 3).norm(NormalisedMlp.Norm.BATCH));
var polyps = new Polyps(8, 2, 16, 1);
var uNet = Experiment.complete(2).batch(4).engine("PyTorch").data(polyps).model("uNet(2, 4)").euclideanAdam(0.02);
saveModel("plain", ring.model("mlp(3)"), model -> model.predict(plain.file()));
saveModel("classifier", ring.data(table).model("mlp(3)"), model -> model.predict(table.file()));
saveModel("regression", ring.data(yields).model("linear"), model -> model.predict(table.file()));
saveModel("libsvm", ring.data(new Standardised(new LibSvm(data("copies.svm")))), model -> model.predict(data("test.svm")));
saveModel("images", pair.data(images).model("mlp(2)"), model -> model.predict(photos));
saveModel("batch-norm", batchNorm, model -> model.predict(plain.file()));
saveModel("u-net", uNet, model -> model.predict(polyps.load().test()));

var six = small(Experiment.complete(6));
var server = small(Experiment.federated(4, 2)).localSteps(2);
var started = ring.model("mlp(3)").startFrom(out.resolve("plain.safetensors"));
var trained = ring.trainWith(new Momentum(0.9).nesterov(true), new WeightDecay(0.01), new GradientClipping(1));
save("start-from", started);
save("training-options", trained);
save("local-epochs", server.localSteps(1).trainWith(new LocalEpochs(2)).partition(new UnequalDirichlet(1).minSize(2)).algorithm(new FedNova(0.1)));
save("augmented-images", pair.data(images).trainWith(new RandomCrop(1), new RandomFlip()));
save("batch-norm", batchNorm);
save("local-statistics", batchNorm.localStatistics());
save("u-net", uNet);
save("u-net-start-from", uNet.startFrom(out.resolve("u-net.safetensors")));
save("experts", pair.model(new Experts(2, 3, plain.load().classes().size()).topK(1).balance(0.01)).localSteps(2).algorithm(new SpesAdamW(0.01, 2)));
save("fed-avg", server.algorithm(new FedAvg(0.1)));
save("fine-tuned", server.algorithm(new FineTunedFedAvg(0.1)));
save("curriculum", server.algorithm(new CurriculumFedAvg(0.1)));
save("di-lo-co", server.algorithm(new DiLoCo(0.01)));
save("active-learning", server.algorithm(new FederatedActiveLearning(0.1)));
save("modest-protocol", server.graphs(new ModestProtocol().aggregators(2)));
save("local-only", ring.algorithm(new LocalOnly(0.1)).metric(new ClassificationScores()).metric(new StateMemory()));
save("fools-gold", six.attack(1, new Mimic(0)).algorithm(new FoolsGold(0.1)));
save("bucketing", six.attack(1, new UniformNoise(1)).consensus(new Bucketing(2, new CoordinateMedian())));
save("relay-sum", ring.topology(Topology.tree(4, 2)).algorithm(new RelaySum(0.1)));
save("adom-plus", ring.algorithm(new AdomPlus()));
save("choco", ring.channel(c -> c.compress(new Choco(new TopK(0.5), 0.5))));
save("epidemic", six.graphs(new EpidemicLearning(2)));
save("one-peer", small(Experiment.complete(4)).graphs(new OnePeerExponential()));
save("random-regular", six.graphs(new RandomRegular(2)));
save("edge-list", ring.topology(Topology.read(edges)).partition(split));
save("csv-clients", ring.data(table.clients("site")));
save("csv-numbers", ring.data(yields).model("linear"));
save("npz", pair.data(new FirstExamples(new Npz(arrays), 30, 8)).partition(new ClassGroups(2)));
save("leaf", pair.data(new Leaf(leaf)));
save("canyon", Experiment.ring(4).task(new Canyon(4)).gossipSgd(0.001));

// Pictures.
for (String kind : List.of("png", "pdf", "svg")) trained.run(12).chart().save(out.resolve("run." + kind));
started.run(12).chart().save(out.resolve("start-from.svg"));
Experiment.compare(trained, batchNorm).names("training-options", "batch-norm").run(12).chart().save(out.resolve("comparison.svg"));

// Sweeps: saved, drawn, published, and as jobs.
Sweep sweep(Experiment base) {
    return Sweep.of(base).setting("skewed", e -> e.dirichlet(0.5)).algorithm("sgd", e -> e.gossipSgd()).rates(0.1, 1).seeds(1, 2);
}
Sweep once(Experiment base) { return Sweep.of(base).algorithm("it", e -> e).seeds(1); }
var results = sweep(trained).saveTo(out.resolve("sweep.json")).run(2);
results.chart().save(out.resolve("sweep.svg"));
results.publish(out.resolve("published.csv"));
results.publishCurves(out.resolve("curves.csv"));
noted.put("sweep", results.values("skewed", "sgd", "loss"));
once(started).saveTo(out.resolve("sweep.json")).run(2);
sweep(ring).untilBytes("skewed", 1000).saveTo(out.resolve("sweep.json")).run(20);

// Up to 0.6.0, an answer is named after the bytes of its job.
String answerName(byte[] job) throws Exception {
    if (Cluster.class.getResource("internal/saving/JobParcel.class") == null) return UUID.nameUUIDFromBytes(job).toString();
    Class<?> parcel = Class.forName("grapevine.internal.saving.JobParcel");
    return (String) parcel.getMethod("name").invoke(parcel.getMethod("of", byte[].class).invoke(null, job));
}
// Writes a job file and answers its jobs, as ./lab job does, until the work is complete.
void answer(String name, Consumer<Cluster> work) throws Exception {
    Path file = out.resolve(name + ".jobs"), answers = Files.createDirectory(Path.of(file + ".answers"));
    var open = new ArrayList<byte[]>();
    do {
        for (byte[] job : open) Files.writeString(answers.resolve(answerName(job) + ".json"), Cluster.answer(job), StandardOpenOption.CREATE_NEW);
        work.accept((ready, answered) -> {
            Cluster.file(file).run(ready, answered);
            open.clear();
            open.addAll(ready.get());
        });
    } while (!open.isEmpty());
}
void jobs(String name, Sweep sweep) throws Exception { answer(name, cluster -> sweep.on(cluster).run(2)); }
// Jobs hold absolute paths. This one means the current folder on any Linux.
Path here = Path.of("/proc/self/cwd");
var showers = trained.data(new Showers(40, 20, 1));
jobs("sweep", sweep(showers));
jobs("own-code", once(showers.schedule(new Halved(1))));
jobs("own-data", once(ring.data(table.clients("site").load())));
jobs("start-from", once(ring.data(new Csv(here.resolve(plain.file()), "label")).model("mlp(3)").startFrom(here.resolve(out.resolve("plain.safetensors")))));

// The results of a paper.
var paper = new Reproduction(out.resolve("paper"), Scale.NOTEBOOK);
paper.run("table-1", sweep(trained), 2);
paper.numbers("pixels", () -> new double[][] {{0.1, -2e-9}, {Double.NaN}, {}});
paper.card().item("#Table-1", "MNIST, a CNN", "a table, \"softmax\"").claim("#Table-1", "Δ is small", "-0.5", "=0.4", Verdict.INCONCLUSIVE).notTested("#Figure-2", "faster", "+2", "no data").save();
new Scorecard(out.resolve("scorecard.csv")).claim("4.1", "Δ is small, \"always\"", "-0.5", "=0.4", true).claim("4.2", "faster", "+2", "'1", false).save();
noted.put("paper/scorecard.csv", paper.card().saved().columns().stream().map(column -> column.asList()).toList());

// A claim's saved runs, and its judgement.
var judgement = Claim.that("Momentum helps").system(Contender.of("momentum", trained, 2)).rival(Contender.of("tracking", ring.algorithm(new GradientTracking()), 2))
    .control(Contender.of("plain", ring, 2)).floor(Contender.of("alone", ring.algorithm(new LocalOnly(0.1)), 2))
    .lowest("loss").rates(0.1, 1).seeds(1, 2).saveTo(out.resolve("claim.json")).run().save(out.resolve("judgement.json"));
noted.put("judgement.json", Stream.of(Judgement.Role.values()).map(judgement::values).toList());
noted.put("verdict", judgement.verdict().name());

// The options that were new in 0.4.0.
var edited = table.replace("soil", "loam", "clay").missingIn("dose", "-9").rescale("yield", 0.1).dropUnlabelled(true).holdOutGroups("site");
var windows = yields.leaveOut("site", "soil", "label").holdOutLastRows(true).window(new Window(2).horizon(1));
save("csv-edited", ring.data(edited));
save("csv-windows", pair.data(windows).model("linear"));
save("csv-latest", ring.data(table.clients("site").holdOutLatest("day")).metric(new OwnTestScores()));
save("drawn-shards", pair.data(new DrawnShards(new CanonicalOrder(plain), 4, 6, 1)));
save("validation", ring.validation(0.25).metric(new TrainingLoss()).metric(new MembershipInference()));
save("local-layers", ring.model("mlp(3)").trainWith(new ClassWeights(), new LocalLayers(1)));
save("server-weights", server.algorithm(new FedAvg(0.1)).graphs(new Participants().proportions(3, 1, 1, 1)).mixing(new ServerWeights(0.4, 0.3, 0.2, 0.1)));
saveModel("edited", ring.data(edited), model -> model.predict(table.file()));
saveModel("windows", pair.data(windows).model("linear"), model -> model.predict(table.file()));

// Runs that also get each client's model and draws noted, and a picture for each group.
var group = new LinkedHashMap<String, Experiment>();
void add(String name, Experiment experiment) throws Exception {
    noted.put(name + ".run", saveRun(name, experiment.run(6)));
    if (experiment.toString().contains(".draws(")) noted.put(name + ".draws", Run.resume(out.resolve(name + ".run")).run(6).draws());
    group.put(name, experiment);
}
void draw(String name) {
    Path picture = out.resolve(name + ".svg");
    Experiment.compare(group.values().toArray(Experiment[]::new)).names(group.keySet().toArray(String[]::new)).run(12).chart().save(picture);
    Comparison.from(picture).runs().forEach((label, run) -> {
        if (!Arrays.deepEquals(run.models(), (double[][]) noted.get(label + ".run"))) throw new IllegalStateException(label + " is repeated differently");
    });
    noted.put(name + ".svg", List.copyOf(group.keySet()));
    group.clear();
}
var skewed = ring.dirichlet(0.5).evaluateEvery(3);
var directed = skewed.topology(Topology.directedRing(4)).algorithm(new PushSum());
var served = server.evaluateEvery(3);
var late = skewed.channel(c -> c.delay(2));
