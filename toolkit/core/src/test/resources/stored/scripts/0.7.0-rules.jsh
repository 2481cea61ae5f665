// Runs and pictures whose rules were corrected after 0.7.0.
var folder = Files.createDirectories(Path.of("src/test/resources/stored/0.7.0/rules"));
var server = Experiment.federated(5, 5).task(Quadratic.of(new double[][] {{1}, {2}, {1}, {3}, {1}}, new double[][] {{10}, {11}, {2}, {13}, {5}}));
var ring = server.topology(Topology.ring(5)).localSteps(3);
var noted = new TreeMap<String, Object>();
Map.of("bandwidth", server.channel(c -> c.bandwidth(8)),
        "momentum", ring.algorithm(new QuasiGlobalMomentum(0.1)),
        "d2", ring.algorithm(new D2(0.1)),
        "extra", ring.algorithm(new Extra(0.1)),
        "adom", ring.algorithm(new AdomPlus(3, 1, 0.4)),
        "dadao", server.topology(Topology.ring(5)).algorithm(new Dadao(3, 1, Topology.ring(5)))
                .timing(t -> t.clocks(Clocks.edges(0.1).computing(9))).availability(a -> a.crash(1, 0, 1)).seed(1),
        "attack", server.algorithm(new Scaffold(0.1)).channel(c -> c.drop(0.3)).attack(1, new ALittleIsEnough(1))).forEach((name, experiment) -> {
    var run = experiment.run(3);
    run.save(folder.resolve(name + ".run"));
    run.run(3).chart().save(folder.resolve(name + ".svg"));
    noted.put(name, new double[] {run.models()[0][0], run.history().last().time()});
});
var sampled = Experiment.complete(2).data(new Digits(20, 50, 0)).model("softmax").evaluateOn(12).run(3);
sampled.save(folder.resolve("sample.run"));
noted.put("sample", sampled.run(3).history().last().mean("loss"));
Files.writeString(folder.resolve("noted.json"), new com.google.gson.Gson().toJson(noted) + "\n");
