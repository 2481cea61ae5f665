// Runs and pictures whose server drew offline clients, or whose sites were joined by position.
Path out = Files.createDirectories(Path.of("src/test/resources/stored/0.6.0/clients"));
var rows = new StringBuilder("site,x,label\n");
for (int k = 0; k < 60; k++)
    rows.append(List.of("east", "north", "south").get(k % 3) + "," + k * 7 % 61 / 6.0 + "," + k % 2 + "\n");
var data = new Csv(Files.writeString(out.resolve("sites.csv"), rows), "label").clients("site");
var names = List.of("north", "south", "west");
var trace = new AvailabilityTrace("trace", names, List.of(List.of(), List.of(0.0), List.of(0.0)));
var path = new Topology("path", Topology.star(3).neighbors(), 0, names);
var all = Map.of(
        "draw", Experiment.federated(3, 1).availability(a -> a.crash(1, 0, 2)),
        "trace", Experiment.ring(3).availability(a -> a.trace(trace)),
        "graph", Experiment.on(path));
for (var one : all.entrySet()) {
    var run = one.getValue().data(data).model("softmax").run(6).save(out.resolve(one.getKey() + ".run"));
    run.run(6).save(out.resolve(one.getKey() + "-later.run"));
    run.chart().save(out.resolve(one.getKey() + ".svg"));
}
