// Runs under rules that were corrected after 0217b933. Run it with that release in toolkit/core, after 0217b933-rules-cell.jsh.
Path out = Files.createDirectory(Path.of("src/test/resources/stored/0217b933/corrected"));
void save(String name, Experiment experiment) {
    experiment.run(3).save(out.resolve(name + ".run")).close();
}
var bowls = Quadratic.of(new double[][] {{1, 2}, {2, 1}, {1, 1}, {3, 1}, {1, 3}}, new double[][] {{10, 1}, {11, 2}, {-2, 9}, {13, 1}, {-3, 8}});
var complete = Experiment.complete(5).task(bowls);
save("fed-amd", Experiment.federated(5, 4).task(bowls).algorithm(new FedAmd(0.1, 0.5, 2)).localSteps(2));
save("sybil-wall", Experiment.ring(5).task(bowls).algorithm(new SybilWall(0.1)).attack(1, new SignFlip()));
save("monna", complete.algorithm(new Monna(1)).timing(t -> t.link(new ExponentialTime(1))));
save("ocfl", complete.algorithm(new Ocfl(0.1, 1)).channel(c -> c.drop(0.3)));
save("own-operator", complete.consensus(new HalfOwn()));

// That release found no experts in these two layers, and cut the model into equal pieces.
var text = new TextFiles(Path.of("src/test/resources/stored/0.8.0/text.txt"));
save("spes", Experiment.complete(2).data(text).model(new MoeTransformer(new Experts(2, 2, 2).topK(1), 2, 1, 4)).batch(4).algorithm(new SpesAdamW(0.01, 2)));
