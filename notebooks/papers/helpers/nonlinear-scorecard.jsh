// The claims of nonlinear-gossip.ipynb, in its order. Load its other helpers first.

void judgeThresholds(Results runs, Results byRange) {
    var s = section("Figure 1: a threshold on the distance", "a sine, 1-64-64-1", "the same");
    String tight = names(runs).get(0);
    for (String loose : names(runs).subList(1, names(runs).size())) {
        var worse = runs.difference(loose, tight, "rmse");
        paper.card().claim(s.link(), "The error is larger with " + loose + " than with " + tight,
                List.of("V ≤ 5", "V ≤ 10").contains(loose) ? "yes" : ours, worse.format(3),
                worse.above(0));
    }
    for (int k = 1; k < names(byRange).size(); k++) {
        String loose = names(byRange).get(k), before = names(byRange).get(k - 1);
        var worse = byRange.difference(loose, before, "rmse");
        paper.card().claim(s.link(), "Split by range, " + before + " beats " + loose, ours,
                worse.format(3), worse.above(0));
    }
}

void judgeAlignment(Results runs, String small) {
    var s = section("Figure 2: aligned gradients", "a drawing", setting("MNIST", small, runs));
    String claim = "Closer clients have better aligned gradients";
    s.fallsWithV(claim, runs.history(), "clientAlignment");
    s.fallsWithV(claim + ": the powers alone", only(runs, "p = "), "clientAlignment");
}

void judgeAgreement(Experiment talk) {
    int most = scale.pick(20, 1_000, 1_000);
    double[][] needed = paper.numbers("figure-3", () -> new double[][] {
        roundsToAgree(talk.algorithm(new NonlinearGossip(1, 0.05)), most),
        roundsToAgree(talk.algorithm(new NonlinearGossip(0.75, 0.05)), most)});
    section("Figure 3: clients that only average", "ten numbers from a Gaussian", "the same")
            .ahead("V < 0.01 takes more rounds for p = 1 than for p = 0.75", "yes",
                    ConfidenceInterval.paired(needed[0], needed[1]));
}

void judgeTable1(List<Row> rows, String network) {
    judgeRows(section("Table 1: accuracy on three graphs",
            "MNIST, convNet; CIFAR-10, LeNet; Tiny ImageNet, ResNet-18",
            setting("MNIST", network, rows.get(0).here().ring()) + "; "
                    + setting("CIFAR-10", "LeNet", rows.get(2).here().ring())), rows);
    paper.card().notTested("#Table-1:-accuracy-on-three-graphs",
            "Tuned NGO beats tuned linear gossip: Tiny ImageNet", "+0.6 iid, +0.9 non-iid",
            "we have no runs on it");
}

void judgePowers(Results runs, String small) {
    var powers = names(runs);
    String first = powers.get(0), last = powers.get(powers.size() - 1);
    var s = section("Figure 4: the power", "not stated", setting("MNIST", small, runs));
    s.closer("Nonlinear gossip keeps clients closer than linear gossip of the same strength", "yes",
            runs.values(first, "V"), runs.values(last, "V"));
    s.ahead("Nonlinear gossip learns better than linear gossip of the same strength", "yes",
            lead(runs, first, runs, last));
    for (int k = 1; k < powers.size(); k++) {
        String low = powers.get(k - 1), high = powers.get(k);
        s.ahead(low + " beats " + high, "yes", lead(runs, low, runs, high));
        s.closer(low + " keeps clients closer than " + high, "yes", runs.values(low, "V"),
                runs.values(high, "V"));
    }
}

void judgeRandomGraph(Results runs, Results pooled, String small) {
    String ngo = names(runs).get(0), gossip = names(runs).get(1);
    var s = section("Figure 5: a random graph", "not stated", setting("MNIST", small, runs));
    s.closer("NGO has the smaller V", "yes", runs.values(ngo, "V"), runs.values(gossip, "V"));
    s.ahead("NGO beats Gossip on the random graph", "+0.2 in Table 1",
            lead(runs, ngo, runs, gossip));
    String claim = "NGO is less than a point behind centralized training";
    var behind = lead(pooled, "Centralized", runs, ngo);
    paper.card().claim(s.link(), claim, "0.8 in Table 1", behind.format(1), behind.below(1));
}

void judgeLocalSteps(SortedMap<Integer, Results> sweeps, String network) {
    Results often = sweeps.get(sweeps.firstKey()), rarely = sweeps.get(sweeps.lastKey());
    var s = section("Figure 6: local steps", "not stated", setting("MNIST", network, often));
    s.ahead("NGO beats Gossip, mean over H", "yes",
            meanLead(sweeps, (runs, name) -> runs.values(name, "accuracy")));
    s.closer("NGO has the smaller V, mean over H", "yes",
            meanOver(sweeps.values(), runs -> runs.values("NGO", "V")),
            meanOver(sweeps.values(), runs -> runs.values("Gossip", "V")));
    for (String name : names(often))
        s.ahead(name + ": H = " + sweeps.firstKey() + " beats H = " + sweeps.lastKey(), "yes",
                lead(often, name, rarely, name));
}

void judgeMoreData(SortedMap<Integer, Results> large, String network,
        SortedMap<Integer, Results> small, String smallNetwork) {
    Results fewest = small.get(small.firstKey()), most = small.get(small.lastKey());
    var s = section("Figure 7: more clients with more data", "300 epochs",
            setting("MNIST", network + " and " + smallNetwork, most));
    String claim = "NGO beats Gossip, mean over the sizes, ";
    s.ahead(claim + network, "yes", meanLead(large, (runs, name) -> best(runs, name)));
    s.ahead(claim + smallNetwork, "yes", meanLead(small, (runs, name) -> best(runs, name)));
    s.ahead("NGO: " + small.lastKey() + " clients beat " + small.firstKey(), "yes",
            points(best(most, "NGO"), best(fewest, "NGO")));
}

void judgeStrengths(Results powers, Results strengths) {
    var s = section("Figure 8: distance and strength", "not stated", "as in Figure 4");
    s.fallsWithV("Closer clients are more accurate", powers.history(), "accuracy");
    judgeStrongPull(s, strengths);
}

/** Clients agree if V stays below 0.01 in the last tenth of the run. */
void judgeDelay(String claim, Run late) {
    double[] V = V(late);
    double widest = Arrays.stream(V).skip(V.length * 9 / 10).max().orElseThrow();
    section("Figure S1: late messages", "continuous time", "discrete rounds")
            .exactly(claim, "yes", String.format("V is at most %.2g", widest), widest < 0.01);
}

void judgeSplit() {
    section("Figure S2: the non-iid split", "MNIST, 20 of 300 shards",
            scale == Scale.QUICK ? "synthetic digits" : "the same");
}

void judgeGaps(SortedMap<Integer, String> printed) {
    boolean equal = printed.keySet().stream().allMatch(n -> printed.get(n).equals(String.format(
            Locale.ROOT, "%." + (printed.get(n).length() - 2) + "f", gap(Topology.ring(n)))));
    section("Table S1: spectral gaps", "rings and complete graphs", "the same").exactly(
            "Spectral gaps of the rings", String.join(", ", printed.values()),
            String.join(", ", gaps(printed).stringColumn("ring, here").asList()), equal);
}

/** NGO's lead over Gossip for each seed. */
double[] leads(Results runs) {
    double[] ahead = runs.values("NGO", "accuracy"), behind = runs.values("Gossip", "accuracy");
    return IntStream.range(0, ahead.length).mapToDouble(k -> ahead[k] - behind[k]).toArray();
}

void judgeSameData(SortedMap<Integer, Results> sweeps, int epochs) {
    var s = section("Figure S3: more clients with the same data", "CIFAR-10, LeNet",
            scale == Scale.QUICK ? "synthetic digits" : "the same, " + epochs + " epochs");
    s.ahead("NGO beats Gossip, mean over the sizes", "yes",
            meanLead(sweeps, (runs, name) -> runs.values(name, "accuracy")));
    int fewest = sweeps.firstKey(), most = sweeps.lastKey();
    s.ahead("NGO's lead is larger with " + most + " clients than with " + fewest, "yes",
            points(leads(sweeps.get(most)), leads(sweeps.get(fewest))));
}

void judgeCorrelation(Trained runs) {
    var both = only(runs.ring(), "Gossip").append(only(runs.ring(), "NGO"))
            .append(runs.others().history());
    section("Figure S4: the same correlation in Table 1", "not stated", "the runs of Table 1")
            .fallsWithV("Closer clients are more accurate, over three graphs", both, "accuracy");
}

void judgeSupplement(SortedMap<Integer, String> printed,
        SortedMap<Integer, Results> sameData, int epochs, Trained skewed) {
    judgeSplit();
    judgeGaps(printed);
    judgeSameData(sameData, epochs);
    judgeCorrelation(skewed);
}

void judgeAutoencoder(List<Row> rows, String vae, double gamma) {
    Results skewed = rows.get(1).here().ring();
    var s = section("Table S2: a variational autoencoder", "MNIST, vae(512, 256, 2)",
            setting("MNIST", vae, skewed));
    judgeRows(s, rows);
    judgeDistances(s, rows, gamma);
    double baseline = meanDigitScore();
    s.ahead("NGO on the non-iid ring beats the mean digit", ours, ConfidenceInterval.of(
            Arrays.stream(skewed.values("NGO", "negativeElbo")).map(x -> baseline - x).toArray()));
    s = section("Figure S5: generated digits", "MNIST and CIFAR-10", setting("MNIST", vae, skewed));
    paper.card().notTested(s.link(), "Reconstructions of CIFAR-10", "pictures",
            "no VAE was trained on it");
}
