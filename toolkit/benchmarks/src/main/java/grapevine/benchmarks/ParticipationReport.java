package grapevine.benchmarks;

import static grapevine.benchmarks.FederatedSetting.PARTICIPANTS;

import grapevine.Experiment;
import grapevine.core.Algorithm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.openjdk.jmh.runner.options.Options;

/** A round in which 10 of many clients work, over one with 10 of 10, which needs the same gradients. */
final class ParticipationReport extends Report {
    static final String NAME = "Participation";
    private static final int UNDER_CHURN = 100; // clients
    private static final List<String> SMALL_MODELS = List.of("softmax", "mlp(64)");

    ParticipationReport(Options line) {
        super(NAME);
        Parameters parameters = new Parameters(line);
        List<String> graphs = Graphs.chosen(parameters, "ring", Graphs.COMPLETE);
        List<Algorithm<?>> algorithms = parameters.words("algorithm", List.of("GossipSgd", "Scaffold")).stream()
                .<Algorithm<?>>map(name -> Catalogue.named(name, Catalogue.algorithms()))
                .toList();
        for (Algorithm<?> algorithm : algorithms) {
            for (int clients : parameters.counts("clients", "100", "3000")) {
                String setting = "federated(" + clients + ", " + PARTICIPANTS + ")";
                trials.add(trial(algorithm, setting, clients, n -> Experiment.federated(n, PARTICIPANTS)));
            }
            for (String graph : Graphs.suiting(algorithm, graphs)) {
                String setting = graph + "(" + UNDER_CHURN + "), churn(" + churn(UNDER_CHURN) + ")";
                trials.add(trial(algorithm, setting, UNDER_CHURN, n -> Graphs.experiment(graph, n)
                        .availability(a -> a.churn(churn(n)))));
            }
        }
        for (String model : SMALL_MODELS)
            for (int clients : parameters.counts("clients", "100", "3000"))
                trials.add(small(algorithms.get(0), model, clients));
        budget = new Budget(6, 10, 5, 2, 60, 0.75).with(line);
    }

    /** The probability of absence that leaves 10 clients on average. */
    private static double churn(int clients) {
        return (clients - PARTICIPANTS) / (double) clients;
    }

    private static Trial trial(Algorithm<?> algorithm, String setting, int clients, IntFunction<Experiment> graph) {
        return Trial.against(
                Catalogue.name(algorithm),
                setting,
                () -> FederatedSetting.on(graph.apply(clients)).algorithm(algorithm),
                () -> FederatedSetting.on(graph.apply(PARTICIPANTS)).algorithm(algorithm));
    }

    /** A round so short that any work for the other clients shows. */
    private static Trial small(Algorithm<?> algorithm, String model, int clients) {
        IntFunction<Experiment> server =
                n -> Experiment.federated(n, PARTICIPANTS).model(model).algorithm(algorithm);
        return Trial.against(
                Catalogue.name(algorithm),
                "federated(" + clients + ", " + PARTICIPANTS + "), " + model,
                () -> server.apply(clients),
                () -> server.apply(PARTICIPANTS));
    }

    @Override
    String caption() {
        return "One round without measurements: " + FederatedSetting.DESCRIPTION + ".\n"
                + "Rows that name a model have synthetic digits, batches of 32 and one local step instead.\n"
                + "Each row is timed in turn with 10 of 10 clients on the same kind of graph; the peak memory is that of both.\n"
                + "Under churn, 10 +- 3 clients work in a round, so the ratio varies more; -r 10 makes the blocks longer.\n";
    }

    @Override
    TextTable measure(TrialProcesses processes) throws IOException, InterruptedException {
        List<List<Object>> rows = new ArrayList<>();
        for (int k = 0; k < trials.size(); k++) rows.add(row(trials.get(k), processes.alone(k)));
        return new TextTable(
                List.of("algorithm", "setting", "ms per round", "+- %", "10 of 10 ms", "ratio", "peak MiB", "note"),
                rows);
    }

    private static List<Object> row(Trial trial, TrialResult result) {
        return List.of(
                trial.name(),
                trial.setting(),
                result.milliseconds(),
                result.spread(),
                result.baseline(),
                result.ratio(),
                result.mebibytes(),
                result.note());
    }
}
