// Runs and a model on tables whose last rows 0.5.0 skipped by their names alone.
var folder = Files.createDirectories(Path.of("src/test/resources/stored/0.5.0/tables"));
Path write(String name, String last) throws Exception {
    var text = new StringBuilder("rating,age,visits,label\n");
    for (int i = 0; i < 20; i++)
        text.append((i % 3 == 0 ? "Good" : "Poor") + "," + (20 + i * 7 % 41) + "," + i * 5 % 13 + "," + (i % 2 == 0 ? "yes" : "no") + "\n");
    return Files.writeString(folder.resolve(name + ".csv"), text + last);
}
var average = new Csv(write("average", "Average,23,11,yes\n"), "label");
var tested = new Csv(write("plain", ""), "label").test(average.file());
var stale = new Csv(write("stale", "Total,999,99,\nMean,50,9,\n"), "label");
var noted = new TreeMap<String, Object>();
Map.<String, Source>of("average", average, "stale", stale, "tested", tested, "texts", tested.texts("rating")).forEach((name, data) -> {
    try (Run run = Experiment.complete(2).data(data).model("softmax").run(3)) {
        run.save(folder.resolve(name + ".run"));
        if (data == average) {
            run.model().save(folder.resolve("average.safetensors"));
            noted.put("average.safetensors", run.model().predict(average.file()).probabilities());
        }
        noted.put(name + ".run", run.run(3).history().last());
    }
});
Files.writeString(folder.resolve("noted.json"), new com.google.gson.Gson().toJson(noted) + "\n");
