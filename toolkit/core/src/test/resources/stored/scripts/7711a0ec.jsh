begin("7711a0ec");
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

// Writes a job file and answers its jobs, as ./lab job does, until the work is complete.
void answer(String name, Consumer<Cluster> work) throws Exception {
    Path file = out.resolve(name + ".jobs"), answers = Files.createDirectory(Path.of(file + ".answers"));
    var open = new ArrayList<byte[]>();
    do {
        for (byte[] job : open) Files.writeString(answers.resolve(UUID.nameUUIDFromBytes(job) + ".json"), Cluster.answer(job));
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

// The options that are new in this release.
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

// Under delay, mix(A) is A(t) + (W - I) A(t - delay).
var late = skewed.channel(c -> c.delay(2));
add("delay-sgd", late);
add("delay-euclidean-adam", late.euclideanAdam(0.05));
add("delay-tracking", late.algorithm(new GradientTracking()));
add("delay-faults", late.channel(c -> c.drop(0.2).duplicate(0.1).reorder(0.15)));
// An operator merges the current model with late ones, unless it is relative, as that of nonlinear gossip is.
add("delay-kl-adam", late.klAdam(0.05));
add("delay-weighted-mean", late.euclideanAdam(0.05).consensus(new WeightedMean()));
add("delay-median", late.consensus(new CoordinateMedian()));
add("delay-nonlinear", late.algorithm(new NonlinearGossip()));
draw("delay");
add("push-sum-delay", directed.channel(c -> c.delay(1)));
add("push-sum-delay-top-k", directed.channel(c -> c.delay(1).compress(new TopK(1))));
add("push-sum-delay-churn", directed.topology(Topology.star(4)).mixing(new ColumnStochasticWeights()).channel(c -> c.delay(1)).availability(a -> a.churn(0.1)));
add("push-sum-split", directed.availability(a -> a.split(4, 8, 0, 1)));
draw("push-sum");

for (var compression : new TreeMap<String, Compression>(Map.of("top-k", new TopK(0.4, 0.3), "quantized", new Quantized(4), "choco", new Choco(new TopK(0.5), 0.3))).entrySet()) {
    String name = compression.getKey();
    var compressed = skewed.channel(c -> c.compress(compression.getValue()).bandwidth(100));
    add(name + "-sgd", compressed);
    add(name + "-tracking", compressed.algorithm(new GradientTracking()));
    add(name + "-kl-adam", compressed.klAdam(0.05));
    add(name + "-nonlinear", compressed.algorithm(new NonlinearGossip()));
    add(name + "-clipping", compressed.consensus(new CentredClipping(0.1)));
    add(name + "-delay", compressed.channel(c -> c.delay(1)));
    add(name + "-pairs", compressed.asynchronous());
    draw(name);
}
// Three columns tie, and this release sends all three for k = 1. Weights of 1/4 keep the ties exact on any processor.
var ties = Experiment.complete(4).task(Agreement.from(new double[][] {{8, 8, -8, 1}, {0, 0, 0, 2}, {4, 4, -4, 0}, {-2, -2, 2, 1}})).evaluateEvery(3);
add("ties-top-k", ties.channel(c -> c.compress(new TopK(0.25, 0.125))));
add("ties-choco", ties.channel(c -> c.compress(new Choco(new TopK(0.25), 0.125))));
draw("ties");
add("choco-quantized", skewed.channel(c -> c.compress(new Choco(new Quantized(4), 0.5))));
add("quantized-moments", skewed.algorithm(new EuclideanAdam().secondMomentConsensus(true)).channel(c -> c.compress(new Quantized(8))));
add("quantized-integers", skewed.topology(Topology.complete(4)).algorithm(new JustOneByte()).channel(c -> c.compress(new Quantized(1))));
draw("quantized-parts");

// One crash precedes the saving, and one follows it.
var crashed = skewed.availability(a -> a.crash(3, 1).crash(9, 2));
add("crash-sgd", crashed);
add("crash-kl-adam", crashed.klAdam(0.05));
add("crash-delay", crashed.channel(c -> c.delay(1)));
draw("crash");
add("server-crash", served.algorithm(new FedAvg(0.1)).availability(a -> a.crash(3, 1)).timing(t -> t.link(new Stragglers(new ConstantTime(1), 10, List.of(1)))));
add("server-drops", served.algorithm(new Scaffold()).channel(c -> c.drop(0.2)));
add("server-defence", small(Experiment.federated(4, 4)).evaluateEvery(3).algorithm(new FedAvg(0.1)).attack(1, new LabelFlip()).consensus(new CentredClipping(0.01)));
draw("server");

var sampling = Experiment.star(4).task(GaussianMean.of(new double[][] {{4}, {0}, {0}, {0}}, 1).replicas(3)).algorithm(new GossipLangevin(0.02)).draws(0, 2, 8).evaluateEvery(3);
add("langevin-star", sampling);
add("langevin-star-asynchronous", sampling.asynchronous());
add("langevin-ring-asynchronous", sampling.topology(Topology.ring(4)).asynchronous());
add("langevin-unequal-steps", sampling.algorithm(new GossipLangevin(0.02).steps(3, 1, 1, 1)).asynchronous());
draw("langevin");

var noisy = ring.evaluateEvery(3).trainWith(new DpSgd(1, 1.1));
add("private-sgd", noisy);
add("private-sites", noisy.data(table.clients("site")).localSteps(2).klAdam(0.05));
add("private-server", served.algorithm(new DpFedAvg(0.3, 0.5, 1.2)));
draw("private");
saveModel("private", noisy, model -> model.predict(plain.file()));

void saveFork(String name, Run sixRounds) throws Exception {
    noted.put(name + ".run", saveRun(name, sixRounds));
    Run resumed = Run.resume(out.resolve(name + ".run")).run(6);
    resumed.chart().save(out.resolve(name + ".svg"));
    noted.put(name + ".changes", resumed.history().subject().changes());
}
saveFork("fork", skewed.run(2).fork(e -> e.learningRate(0.03)).run(2).fork(e -> e.klAdam(0.05)).run(2));
saveFork("fork-delay", late.run(5).fork(e -> e.topology(Topology.star(4))).run(1));
saveFork("fork-choco", skewed.run(3).fork(e -> e.channel(c -> c.compress(new Choco(new TopK(0.5), 0.3)))).run(3));
saveFork("fork-private", noisy.run(3).fork(e -> e.trainWith(new DpSgd(1, 2))).run(3));

// A sweep with such options.
var faults = Sweep.of(ring.data(new Showers(40, 20, 1))).setting("delay", e -> e.channel(c -> c.delay(1)))
    .setting("choco", e -> e.channel(c -> c.compress(new Choco(new Quantized(4), 0.3)))).setting("crash", e -> e.availability(a -> a.crash(1, 1)))
    .algorithm("sgd", e -> e.gossipSgd()).algorithm("kl", e -> e.klAdam(0.05)).seeds(1);
var faulty = faults.saveTo(out.resolve("faults.json")).run(4).publish(out.resolve("faults.csv"));
faulty.chart().save(out.resolve("faults.svg"));
noted.put("faults", Stream.of("delay", "choco", "crash").flatMap(setting -> Stream.of("sgd", "kl").map(name -> faulty.mean(setting, name, "loss"))).toList());
answer("faults", cluster -> faults.on(cluster).run(4));

// A claim's published runs and its jobs.
judgement.publish(out.resolve("claim.csv"));
var still = ring.data(new Showers(40, 20, 1));
var sent = Claim.that("Momentum helps").system(Contender.of("momentum", showers, 2)).rival(Contender.of("tracking", still.algorithm(new GradientTracking()), 2))
    .control(Contender.of("plain", still, 2)).floor(Contender.of("alone", still.algorithm(new LocalOnly(0.1)), 2)).lowest("loss").untuned().seeds(1, 2);
answer("claim", cluster -> {
    try {
        noted.put("claim.jobs", Stream.of(Judgement.Role.values()).map(sent.on(cluster).run()::values).toList());
    } catch (IllegalStateException unanswered) {
        System.out.println(unanswered.getMessage());
    }
});

// The components of every record and the constants of every enum that a file of this release may hold, in any module.
var shipped = new ArrayList<Class<?>>();
for (Class<?> member : List.of(Experiment.class, Features.class, ScoreLedger.class, Peers.class))
    try (var jar = new java.util.jar.JarFile(new File(member.getProtectionDomain().getCodeSource().getLocation().toURI()))) {
        for (var entry : Collections.list(jar.entries()))
            if (entry.getName().matches("grapevine/[^-]*\\.class"))
                shipped.add(Class.forName(entry.getName().replace(".class", "").replace('/', '.'), false, member.getClassLoader()));
    }
var shapes = new TreeSet<String>();
var seen = new HashSet<java.lang.reflect.Type>();
String shape(java.lang.reflect.RecordComponent component) {
    var added = component.getAnnotation(grapevine.internal.stored.Added.class);
    return "; " + (added == null ? "" : "@Added(" + added.value() + ") ") + component.getType().getSimpleName() + " " + component.getName();
}
void note(java.lang.reflect.Type any) {
    if (!seen.add(any)) return;
    if (any instanceof java.lang.reflect.ParameterizedType generic) {
        note(generic.getRawType());
        for (var part : generic.getActualTypeArguments()) note(part);
    }
    if (!(any instanceof Class<?> type)) return;
    if (type.isArray()) note(type.getComponentType());
    if (type != Supplier.class && !shipped.contains(type)) return;
    if (type.isEnum()) shapes.add(type.getName() + Stream.of(type.getEnumConstants()).map(c -> "; " + ((Enum<?>) c).name()).collect(Collectors.joining()));
    else if (type.isInterface()) shipped.stream().filter(kind -> type.isAssignableFrom(kind) && !java.lang.reflect.Modifier.isPrivate(kind.getModifiers())).forEach(kind -> note(kind));
    else if (type.isRecord()) {
        shapes.add(type.getName() + Stream.of(type.getRecordComponents()).map(c -> shape(c)).collect(Collectors.joining()));
        for (var component : type.getRecordComponents()) note(component.getGenericType());
    }
}
for (String root : List.of("Setup", "Parcel$Made", "Origin", "SavedRuns$Line", "Judgement$Data", "core.Algorithm$State", "checkpoint.RunState", "checkpoint.Checkpoint$Head",
        "inference.internal.ModelDescription", "studies.ScoreLedger$Entry", "ClaimJob", "studies.DiffusionExperts$Description", "studies.GbrlPolicy$Description",
        "peers.internal.run.PlanFile$Contents", "peers.internal.run.PeerLoop$Owner"))
    note(Class.forName("grapevine." + root));
Files.write(out.resolve("records.txt"), shapes);
end();
