// Runs, a picture and a job on coarse rows, of which 0.7.0 kept all equal ones on one side of a split.
var folder = Files.createDirectories(Path.of("src/test/resources/stored/0.7.0/splits"));
var random = new Random(0);
var rows = new StringBuilder("site,age,smoker,label\n");
var sparse = new StringBuilder();
for (int i = 0; i < 60; i++) {
    int age = random.nextInt(4), smoker = random.nextInt(4) / 3, label = random.nextInt(3 + smoker) / 2;
    rows.append((i < 25 ? "east," : "west,") + age + "," + (smoker == 1 ? "yes," : "no,") + (label == 1 ? "ill\n" : "well\n"));
    sparse.append(label + " 1:" + age + " 2:" + smoker + "\n");
}
var table = new Csv(Files.writeString(folder.resolve("people.csv"), rows), "label").clients("site");
var arrays = Files.writeString(folder.resolve("people.svm"), sparse);
var pair = Experiment.complete(2).data(table).model("softmax");
var tested = new LibSvm(arrays, arrays);
var noted = new TreeMap<String, Object>();
Map.of("table", pair, "arrays", pair.data(new LibSvm(arrays)), "held-out", pair.data(new HeldOut(tested, 0.2, 0)),
        "validation", pair.data(tested).validation(0.2)).forEach((name, experiment) -> {
    try (Run run = experiment.run(3)) {
        run.save(folder.resolve(name + ".run"));
        if (experiment == pair) run.chart().save(folder.resolve("table.svg"));
        noted.put(name + ".run", run.run(3).history().last());
    }
});
// Jobs hold absolute paths. This one means the current folder on any Linux.
var absolute = new Csv(Path.of("/proc/self/cwd").resolve(table.file()), "label").clients("site");
Sweep.of(pair.data(absolute)).seeds(0).on(Cluster.file(folder.resolve("table.jobs"))).run(6);
Files.writeString(folder.resolve("noted.json"), new com.google.gson.GsonBuilder().serializeSpecialFloatingPointValues().create().toJson(noted) + "\n");
