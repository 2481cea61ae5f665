// Runs and models on the tables that later releases read differently.
var folder = Path.of("src/test/resources/stored/7711a0ec/tables");
var noted = new TreeMap<String, Object>();
for (String name : List.of("bare-zero.arff", "case.arff", "date-zero.xlsx", "dur.xlsx", "folders", "reviews.jsonl", "shards",
        "strcode.parquet", "strlabel.parquet", "subtotals.xlsx", "total-mean.csv")) {
    var file = folder.resolve("data").resolve(name);
    var table = new Csv(file, "label").fillMissing(true);
    Source data = name.startsWith("reviews") ? table.texts("text") : table;
    int clients = name.equals("shards") ? 3 : 2;
    try (Run run = Experiment.complete(clients).data(data).model(data.load().numeric() ? "linear" : "softmax").run(3)) {
        run.save(folder.resolve(name + ".run"));
        if (List.of("case.arff", "date-zero.xlsx", "dur.xlsx", "strcode.parquet").contains(name)) {
            run.model().save(folder.resolve(name + ".safetensors"));
            noted.put(name + ".safetensors", Arrays.copyOf(run.model().predict(file).probabilities(), 20));
        }
        noted.put(name + ".run", run.run(3).history().last());
    }
    System.out.println(name + " " + data.load());
}
Files.writeString(folder.resolve("noted.json"), new com.google.gson.Gson().toJson(noted) + "\n");
