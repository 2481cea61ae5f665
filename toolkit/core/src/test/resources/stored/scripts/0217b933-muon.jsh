// A run in which Muon trained the first convolution too. Run it with 0217b933 in toolkit/core.
Experiment.complete(2).data(new Polyps(4, 2, 16, 0)).model("uNet(2)").batch(2).gossipSgd(0.02).trainWith(new Muon())
        .run(2).save(Path.of("src/test/resources/stored/0217b933/muon-filters.run"));
