// Experiments whose files travel between systems. Their tables lie in subfolders, whose paths each system spells its own way.
void table(String name, int seed) throws IOException {
    var random = new Random(seed);
    var text = new StringBuilder("a,b,label\n");
    for (int i = 0; i < 60; i++) {
        int a = random.nextInt(99), b = random.nextInt(99);
        text.append(a + "," + b + "," + (a > b ? "yes" : "no") + "\n");
    }
    Files.createDirectories(Path.of(name).getParent());
    Files.writeString(Path.of(name), text);
}
var experiments = new TreeMap<String, Supplier<Experiment>>();
experiments.put("averaging", () -> Experiment.ring(8).consensusOnly());
experiments.put("first", () -> Experiment.ring(8).dirichlet(0.1).klAdam());
experiments.put("sites", () -> Experiment.ring(3).data(new Csv(Path.of("data/sites"), "label")).model("softmax"));
experiments.put("table", () -> Experiment.ring(3).data(new Csv(Path.of("data/t.csv"), "label")).model("softmax"));

void sweep() {
    Sweep.of(experiments.get("table").get()).algorithm("sgd", e -> e.gossipSgd()).seeds(0).saveTo(Path.of("sweep.json")).run(5);
}
void report(String name, Run run) {
    double squares = 0;
    for (double weight : run.models()[0]) squares += weight * weight;
    System.out.println("\n" + name + " after " + run.rounds() + ": " + squares);
}
// Saves each after 20 rounds, and reports the size of a client's model two rounds later.
void write() throws IOException {
    int seed = 0;
    for (var name : List.of("t", "sites/east", "sites/North", "sites/West")) table("data/" + name + ".csv", seed++);
    experiments.forEach((name, experiment) -> {
        var run = experiment.get().run(20);
        run.save(Path.of(name + ".run"));
        run.chart().save(Path.of(name + ".png"));
        report(name, run.run(2));
    });
    sweep();
}
void resume() {
    for (var name : experiments.keySet()) report(name, Run.resume(Path.of(name + ".run")).run(2));
}
void repeat() {
    for (var name : experiments.keySet()) Run.from(Path.of(name + ".png"));
}
