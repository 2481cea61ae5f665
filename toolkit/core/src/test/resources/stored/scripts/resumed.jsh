// Follows start.jsh for releases from 0.4.0 on: round 12 is computed from the saved file, not from the run in memory.
double[][] saveRun(String name, Run sixRounds) throws Exception {
    Path file = out.resolve(name + ".run");
    try (sixRounds; Run resumed = sixRounds.save(file).experiment().resume(file).run(6)) {
        var expected = new LinkedHashMap<String, Object>();
        expected.put("name", name);
        expected.put("models", Arrays.deepHashCode(sixRounds.models()));
        expected.put("later", resumed.history().last());
        if (!Arrays.deepEquals(sixRounds.run(6).models(), resumed.models())) throw new IllegalStateException(name + " goes on differently from its file");
        String line = new com.google.gson.GsonBuilder().serializeSpecialFloatingPointValues().create().toJson(expected);
        Files.writeString(out.resolve("expected.jsonl"), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return resumed.models();
    }
}
void save(String name, Experiment experiment) throws Exception {
    saveRun(name, experiment.run(6));
}
