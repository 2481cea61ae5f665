package grapevine.benchmarks;

import grapevine.Experiment;
import grapevine.privacy.DpSgd;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.openjdk.jmh.runner.options.Options;

/** The rounds that users run most, each beside the same round in several forms of PyTorch and JAX, or of Opacus. */
final class HeadlineReport extends Report {
    static final String NAME = "Headline";
    static final List<String> COLUMNS =
            List.of("row", "form", "ms per round", "+- %", "peak MiB", "ours / peer", "note");

    private static final double NONE = Double.NaN;
    private static final List<Trial> ALL = List.of( // the scripts of the peers know these names
            trial("klAdam", "ring(8).klAdam()", () -> ring().klAdam(), false),
            trial("gossipSgd", "ring(8).gossipSgd()", () -> ring().gossipSgd(), false),
            trial("federated", "federated(100, 10).gossipSgd()", HeadlineReport::federated, false),
            trial("readme", "ring(8).klAdam() with measurements", () -> ring().klAdam(), true),
            trial(
                    "patchSgd",
                    "ring(8).gossipSgd(), patchResNet",
                    () -> patches().gossipSgd(0.01),
                    false),
            trial(
                    "patchKlAdam",
                    "ring(8).klAdam(), patchResNet",
                    () -> patches().klAdam(),
                    false),
            trial("dpMlp", "ring(8) with DpSgd, mlp(64)", () -> privately("mlp(64)"), false),
            trial("dpLeNet", "ring(8) with DpSgd, leNet", () -> privately("leNet"), false));

    private final Budget peerBudget;

    HeadlineReport(Options line) {
        super(NAME);
        trials.addAll(new Parameters(line).rows(ALL));
        budget = new Budget(0, 15, 7, 1, 60, 0.75).with(line);
        peerBudget = new Budget(0, 0.5, 5, 0.3, 60, 0.75).with(line); // they compile before their first round
    }

    private static Trial trial(String name, String setting, Supplier<Experiment> experiment, boolean measures) {
        return new Trial(name, setting, experiment, Optional.empty(), measures);
    }

    private static Experiment ring() {
        return Experiment.ring(8).dirichlet(0.1);
    }

    private static Experiment patches() {
        return ring().data(Workload.noise("patchResNet", 100, 8000, 100)).model("patchResNet");
    }

    private static Experiment privately(String model) {
        return Experiment.ring(8)
                .data(Workload.noise("mlp", 8000, 100))
                .model(model)
                .batch(64)
                .trainWith(new DpSgd(1, 1))
                .gossipSgd(0.01);
    }

    private static Experiment federated() {
        return FederatedSetting.on(Experiment.federated(100, FederatedSetting.PARTICIPANTS))
                .gossipSgd();
    }

    @Override
    String caption() {
        return "klAdam, gossipSgd: dirichlet(0.1), mlp(64), batches of 32, no measurements; the peers learn from noise.\n"
                + "federated: FedAvg, " + FederatedSetting.DESCRIPTION + ", no measurements.\n"
                + "readme: the README's first line, which tests all models and their mean after every tenth round.\n"
                + "patchSgd, patchKlAdam: noise in the shape of CIFAR-100, batches of 32, no measurements.\n"
                + "dpMlp, dpLeNet: noise in the shape of MNIST, Poisson batches of 64; Opacus takes the steps and mixes nothing.\n";
    }

    @Override
    TextTable measure(TrialProcesses processes) throws IOException, InterruptedException {
        List<Peer> plain = Peer.installed(), opacus = Peer.find("Opacus", "opacus");
        return beside(processes, row -> row.startsWith("dp") ? opacus : plain, peerBudget);
    }

    /** Times each trial of a report, and right after it the same row in its peers. */
    static TextTable beside(TrialProcesses processes, Function<String, List<Peer>> peers, Budget peerBudget)
            throws IOException, InterruptedException {
        List<Trial> trials = processes.report().trials;
        List<List<Object>> rows = new ArrayList<>();
        for (int k = 0; k < trials.size(); k++) {
            TrialResult ours = processes.alone(k);
            if (trials.get(k).baseline().isPresent()) {
                rows.add(row(
                        trials.get(k),
                        "Grapevine: " + trials.get(k).setting(),
                        ours,
                        ours.ratio(),
                        ours.note().isEmpty() ? "to the shipped algorithm" : ours.note()));
                continue;
            }
            List<Peer.Form> forms = new ArrayList<>();
            String row = trials.get(k).name();
            for (Peer peer : peers.apply(row)) forms.addAll(peer.measure(row, peerBudget));
            rows.addAll(rows(trials.get(k), ours, forms));
        }
        return new TextTable(COLUMNS, rows);
    }

    /** Our row, with the ratio to the fastest form; then the forms, the fastest first, with our ratio to each. */
    static List<List<Object>> rows(Trial trial, TrialResult ours, List<Peer.Form> forms) {
        List<Peer.Form> sorted = forms.stream()
                .sorted(Comparator.comparingDouble(form -> form.result().milliseconds()))
                .toList();
        Optional<Peer.Form> fastest =
                sorted.stream().filter(form -> form.result().measured()).findFirst();
        double best = fastest.map(form -> form.result().milliseconds()).orElse(NONE);
        String note = ours.note().isEmpty()
                ? fastest.map(form -> "to the fastest: " + form.name()).orElse("")
                : ours.note();
        List<List<Object>> rows = new ArrayList<>();
        rows.add(row(trial, "Grapevine: " + trial.setting(), ours, ours.milliseconds() / best, note));
        for (Peer.Form form : sorted) {
            TrialResult theirs = form.result();
            rows.add(row(trial, form.name(), theirs, ours.milliseconds() / theirs.milliseconds(), theirs.note()));
        }
        return rows;
    }

    private static List<Object> row(Trial trial, String form, TrialResult result, double ratio, String note) {
        return List.of(trial.name(), form, result.milliseconds(), result.spread(), result.mebibytes(), ratio, note);
    }
}
