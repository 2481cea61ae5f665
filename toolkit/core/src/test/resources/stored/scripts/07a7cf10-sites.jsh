// Runs on tables that this release read in another way than later ones.
var sites = Path.of("src/test/resources/tables/sites");
var saved = Files.createDirectories(Path.of("src/test/resources/stored/07a7cf10/sites"));
Experiment.complete(4).data(new Csv(sites.resolve("split-files"), "label")).model("softmax").run(1).save(saved.resolve("pairs.zip"));
Experiment.complete(2).data(new Csv(sites.resolve("two-quotes.tsv"), "label").texts("text")).model("softmax").run(1).save(saved.resolve("quotes.zip"));
