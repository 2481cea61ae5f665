package grapevine.benchmarks;

import grapevine.Experiment;
import grapevine.core.Algorithm;
import grapevine.core.Consensus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.openjdk.jmh.runner.options.Options;

/** The round of every algorithm and consensus operator over that of gossip SGD, so that an outlier shows. */
final class AlgorithmsReport extends Report {
    static final String NAME = "Algorithms";
    private static final double ALL_WARMUPS = 60, FULL_WARMUP = 12; // seconds
    private static final double ALL_BLOCKS = 8, FULL_BLOCK = 1; // seconds for one block of each trial, and of one

    AlgorithmsReport(Options line) {
        super(NAME);
        Parameters parameters = new Parameters(line);
        List<Object> subjects = subjects(parameters);
        List<String> graphs = Graphs.chosen(parameters, "ring");
        for (int clients : parameters.counts("clients", "8"))
            for (int width : parameters.counts("width", "64"))
                for (Object subject : subjects) add(subject, graphs, clients, "mlp(" + width + ")");
        double warmup = Math.min(FULL_WARMUP, Math.max(1, ALL_WARMUPS / trials.size()));
        double block = Math.min(FULL_BLOCK, Math.max(0.2, ALL_BLOCKS / trials.size()));
        budget = new Budget(FULL_WARMUP, warmup, 5, block, 10, 0.25).with(line);
    }

    private static List<Object> subjects(Parameters parameters) {
        List<Object> all = new ArrayList<>(Catalogue.algorithms());
        all.addAll(Catalogue.operators());
        return parameters.words("algorithm", all.stream().map(Catalogue::name).toList()).stream()
                .map(name -> Catalogue.named(name, all))
                .toList();
    }

    private void add(Object subject, List<String> graphs, int clients, String model) {
        String name = Catalogue.name(subject);
        if (subject instanceof Algorithm<?> algorithm)
            for (String graph : Graphs.suiting(algorithm, graphs))
                trials.add(trial(name, graph, clients, model, e -> e.algorithm(algorithm)));
        if (subject instanceof Consensus operator)
            trials.add(trial("consensus(" + name + ")", Graphs.COMPLETE, clients, model, e -> e.consensus(operator)));
    }

    private static Trial trial(String name, String graph, int clients, String model, UnaryOperator<Experiment> change) {
        Supplier<Experiment> baseline =
                () -> Graphs.experiment(graph, clients).model(model).gossipSgd();
        return Trial.against(name, graph + "(" + clients + "), " + model, () -> change.apply(baseline.get()), baseline);
    }

    @Override
    String caption() {
        return """
                One round without measurements: default hyperparameters, synthetic digits, batches of 32, one local step.
                Each row is timed in turn with gossip SGD in the same setting. Consensus operators replace its average.
                """;
    }

    @Override
    TextTable measure(TrialProcesses processes) throws IOException, InterruptedException {
        return table(trials, processes.together());
    }

    /** The rows by rising ratio; those without one come last. */
    static TextTable table(List<Trial> trials, List<TrialResult> results) {
        return new TextTable(
                List.of("algorithm", "setting", "ms per round", "+- %", "gossip SGD ms", "ratio", "note"),
                IntStream.range(0, trials.size())
                        .boxed()
                        .sorted(Comparator.comparingDouble(k -> results.get(k).ratio()))
                        .map(k -> row(trials.get(k), results.get(k)))
                        .toList());
    }

    private static List<Object> row(Trial trial, TrialResult result) {
        return List.of(
                trial.name(),
                trial.setting(),
                result.milliseconds(),
                result.spread(),
                result.baseline(),
                result.ratio(),
                result.note());
    }
}
