// Runs on Linux. A file whose name has backslashes gives the texts and keys that the release gave a path on Windows.
var folder = Path.of("src/test/resources/stored/7711a0ec/windows");
var table = Path.of(folder.resolve("data/t.csv").toString().replace('/', '\\'));
Files.copy(folder.resolve("data/t.csv"), table);
var experiment = Experiment.ring(3).data(new Csv(table, "label")).model("softmax");
experiment.run(2).save(folder.resolve("table.run"));
Sweep.of(experiment).algorithm("sgd", e -> e.gossipSgd()).seeds(0).saveTo(folder.resolve("sweep.json")).run(2).publish(folder.resolve("sweep.csv"));
Files.delete(folder.resolve(".sweep.json.lock"));
Files.delete(table);
