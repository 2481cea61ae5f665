// A sweep whose learning rates all score the same: saved, published and drawn.
var stored = Path.of("src/test/resources/stored/07a7cf10");
var tied = Sweep.of(Experiment.ring(3).data(new Showers(60, 20, 0)).model("softmax")).algorithm("sgd", e -> e.gossipSgd()).rates(1e-6, 1e-5, 1e-4).seeds(1);
tied.saveTo(stored.resolve("tied.json")).run(1).publish(stored.resolve("tied.csv")).chart().save(stored.resolve("tied.svg"));
