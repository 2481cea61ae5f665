// The printed numbers of the paper on nonlinear gossip, and the kinds of claims in both scorecards.

// ---- Tables 1 and S2: centralized, then Gossip and NGO on each graph

var graphs = List.of("ring", "random", "complete");
var reported = Map.of(
        "MNIST, iid", new double[] {97.47, 96.47, 96.52, 96.48, 96.67, 96.35, 96.70},
        "MNIST, non-iid", new double[] {83.87, 62.30, 64.84, 66.72, 70.02, 71.28, 73.61},
        "CIFAR-10, iid", new double[] {74.52, 70.48, 72.38, 72.24, 73.57, 72.25, 73.42},
        "CIFAR-10, non-iid", new double[] {70.40, 32.49, 34.14, 50.11, 51.10, 52.56, 53.35},
        "Tiny ImageNet, iid", new double[] {38.39, 35.44, 36.56, 37.51, 37.84, 37.67, 37.95},
        "Tiny ImageNet, non-iid", new double[] {36.79, 30.67, 31.25, 31.60, 32.83, 31.93, 32.78},
        "VAE, iid", new double[] {113.73, 124.35, 113.27, 124.83, 114.62, 121.79, 114.41},
        "VAE, non-iid", new double[] {93.18, 113.05, 111.56, 113.37, 110.59, 113.43, 110.82});
var reportedGaps = Map.of(4, "0.67", 16, "0.05", 36, "0.01", 64, "0.003");    // Table S1

Table table(String title, String... columns) {
    return Table.create(title, Stream.of(columns).map(name -> StringColumn.create(name))
            .toArray(StringColumn[]::new));
}

void add(Table table, Object... cells) {
    for (int k = 0; k < table.columnCount(); k++)
        table.stringColumn(k).append(k >= cells.length ? ""
                : cells[k] instanceof Double x ? String.format("%.2f", x) : cells[k].toString());
}

List<String> names(Results results) {
    return results.table().columnNames().stream().filter(name -> !name.matches("setting|graph|algorithm")).toList();
}

List<String> gossiping(Results results) {
    return names(results).stream().filter(name -> !name.equals("Centralized")).toList();
}

/** The runs on one split of a data set; `pooled` has those of centralized training. */
record Trained(Results ring, Results others, Results pooled) {
    Results on(String graph) { return graph.equals("ring") ? ring : others.where("graph", graph); }
    Trained withRing(Results other) { return new Trained(other, others, pooled); }
    Trained pooledAs(Trained other) { return new Trained(ring, others, other.pooled); }
}

/** Our runs for a row of Table 1 or S2. */
record Row(String name, Trained here) {
    String metric() { return name.startsWith("VAE") ? "negativeElbo" : "accuracy"; }
    double unit() { return metric().equals("accuracy") ? 100 : 1; }
    double better() { return metric().equals("accuracy") ? 1 : -1; }

    boolean pooled() { return names(here.pooled()).contains("Centralized"); }

    /** The paper's number, or NaN for a method that it does not have. */
    double there(String graph, String method) {
        int k = List.of("Centralized", "Gossip", "NGO").indexOf(method);
        return k < 0 ? Double.NaN : reported.get(name)[k == 0 ? 0 : 2 * graphs.indexOf(graph) + k];
    }

    double[] values(String graph, String method) {
        return method.equals("Centralized") ? here.pooled().values(method, metric())
                : here.on(graph).values(method, metric());
    }

    String score(String graph, String method) {
        var seeds = DoubleColumn.create("", values(graph, method)).multiply(unit());
        return String.format("%.1f ± %.1f", seeds.mean(), seeds.standardDeviation());
    }

    /** The score of each of our seeds, and the paper's. */
    Table scores() {
        var all = table(name, "graph", "algorithm", "source");
        var scores = DoubleColumn.create(metric());
        var methods = new ArrayList<>(gossiping(here.ring()));
        if (pooled()) methods.add("Centralized");
        for (String method : methods)
            for (String graph : graphs) {
                for (double value : values(graph, method)) {
                    add(all, graph, method, "here");
                    scores.append(value);
                }
                if (Double.isNaN(there(graph, method))) continue;
                add(all, graph, method, "paper");
                scores.append(there(graph, method) / unit());
            }
        return all.addColumns(scores);
    }
}

/** The paper's numbers beside ours. */
Table beside(String title, List<Row> rows) {
    var ours = gossiping(rows.get(0).here().ring());
    var all = table(title, "data", "graph", "paper: Gossip / NGO", "here: " + String.join(" / ", ours), "gain");
    for (Row row : rows) {
        add(all, row.name(), "centralized", String.format("%.1f", row.there("ring", "Centralized")),
                row.pooled() ? row.score("ring", "Centralized") : "");
        for (String graph : graphs)
            add(all, "", graph,
                    String.format("%.1f / %.1f", row.there(graph, "Gossip"), row.there(graph, "NGO")),
                    ours.stream().map(method -> row.score(graph, method)).collect(Collectors.joining(" / ")),
                    !ours.containsAll(List.of("Gossip", "NGO")) ? "" : row.here().on(graph)
                            .difference("NGO", "Gossip", row.metric())
                            .times(row.unit() * row.better()).format(1));
    }
    return all;
}

Table besidePrintedGaps(List<Integer> sizes, IntToDoubleFunction ring, IntToDoubleFunction complete) {
    var all = table("Spectral gaps", "clients", "ring, paper", "ring, here", "complete, paper",
            "complete, here");
    for (int n : sizes)
        add(all, n, reportedGaps.getOrDefault(n, ""), String.format("%.3f", ring.applyAsDouble(n)),
                1, String.format("%.3f", complete.applyAsDouble(n)));
    return all;
}

// ---- The scorecards

String ours = "our question";

/** The negative ELBO of a model that draws every pixel from its mean over the training images. */
double meanDigitScore() {
    return paper.numbers("mean-digit", List.of(mnist), () -> {
        Samples train = mnist.load().train(), test = mnist.load().test();
        double[] mean = new double[train.width()];
        float[] known = train.features(), asked = test.features();
        for (int k = 0; k < known.length; k++) mean[k % mean.length] += known[k];
        Arrays.setAll(mean, k -> (mean[k] + 1) / (train.size() + 2));
        double likelihood = IntStream.range(0, asked.length)
                .mapToDouble(k -> asked[k] * Math.log(mean[k % mean.length])
                        + (1 - asked[k]) * Math.log1p(-mean[k % mean.length])).sum();
        return new double[][] {{-likelihood / test.size()}};
    })[0][0];
}

/** For each seed, the mean over some parts. */
<T> double[] meanOver(Collection<T> parts, Function<T, double[]> values) {
    var all = parts.stream().map(values).toList();
    return IntStream.range(0, all.get(0).length)
            .mapToDouble(k -> all.stream().mapToDouble(v -> v[k]).sum() / all.size()).toArray();
}

double[] V(Run run) { return run.table().doubleColumn("V").asDoubleArray(); }

ConfidenceInterval points(double[] first, double[] second) {
    return ConfidenceInterval.paired(first, second).times(100);
}

ConfidenceInterval lead(Results results, String method, String rival) {
    return results.difference(method, rival, "accuracy").times(100);
}

/** The data, the model and the length of some runs, in words. */
String setting(String data, Experiment base, Results results) {
    return (scale == Scale.QUICK ? "synthetic digits" : data) + ", "
            + base.toString().replaceAll(".*\\.model\\(\"(.*?)\"\\).*", "$1") + ", "
            + (int) results.tidy().numberColumn("round").max() + " rounds";
}

/** The claims of one heading of the notebook. */
record Section(String link) {
    Section(String heading, String there, String here) {
        this("#" + heading.replace(' ', '-'));
        paper.card().item(link, there, here);
    }

    void claim(String claim, String there, String here, Verdict verdict) {
        paper.card().claim(link, claim, there, here, verdict);
    }

    void ahead(String claim, String there, ConfidenceInterval gain) {
        claim(claim, there, gain.format(1), gain.above(0));
    }

    /** A claim that the first V is the smaller one; the interval is that of log V. */
    void closer(String claim, String there, double[] first, double[] second) {
        var log = ConfidenceInterval.paired(Arrays.stream(first).map(Math::log).toArray(),
                Arrays.stream(second).map(Math::log).toArray());
        String range = first.length < 2 ? "with one seed"
                : String.format("%.2f to %.2f", Math.exp(log.low()), Math.exp(log.high()));
        claim(claim, there, String.format("V is %.2f (%s) times as large", Math.exp(log.mean()), range),
                log.below(0));
    }

    /** A claim that a metric falls as V rises, among each seed's measurements. */
    void fallsWithV(String claim, Table runs, String metric) {
        var r = ConfidenceInterval.ofCorrelations(runs.splitOn("seed").asTableList().stream()
                .mapToDouble(t -> t.numberColumn(metric).pearsons(t.numberColumn("V").logN()))
                .toArray());
        claim(claim, "yes", "correlation with log V: " + r.format(2), r.below(0));
    }

    void exactly(String claim, String there, String here, boolean holds) {
        claim(claim, there, here, holds ? Verdict.HOLDS : Verdict.DOES_NOT_HOLD);
    }

    /** NGO's gain as a mean over the three graphs. */
    void gains(List<Row> rows) {
        for (Row row : rows) {
            double theirs = graphs.stream().mapToDouble(g -> row.there(g, "NGO") - row.there(g, "Gossip"))
                    .sum() / graphs.size();
            var gain = ConfidenceInterval.paired(meanOver(graphs, g -> row.values(g, "NGO")),
                    meanOver(graphs, g -> row.values(g, "Gossip")));
            paper.card().difference(link, "Tuned NGO beats tuned linear gossip: " + row.name(),
                    row.better() * theirs, gain.times(row.unit() * row.better()), 1);
        }
    }

    void distances(List<Row> rows, double gamma) {
        for (Row row : rows)
            closer("NGO with γ = " + gamma + " keeps the ring closer: " + row.name(),
                    "yes, for its own γ", row.here().ring().values("NGO", "V"),
                    row.here().ring().values("Gossip", "V"));
    }

    /** The first strength of a sweep against its last. */
    void strongPull(Results runs) {
        String weakest = names(runs).get(0), strongest = names(runs).get(names(runs).size() - 1);
        ahead("Too strong a pull harms NGO: " + weakest + " beats " + strongest, "yes",
                lead(runs, weakest, strongest));
    }
}

/** The measurements of the methods whose names begin so. */
Table only(Table all, String beginning) {
    return all.where(all.stringColumn("algorithm").startsWith(beginning));
}
