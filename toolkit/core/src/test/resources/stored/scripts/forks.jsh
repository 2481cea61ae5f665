// Private runs, forks, a sweep with faults and the jobs of a claim, for all releases from 0.4.0 on.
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
