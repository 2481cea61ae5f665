package grapevine.lab.sweeps;

import static grapevine.base.Records.require;

import grapevine.base.Changeable;
import grapevine.base.Quoted;
import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import grapevine.core.History;
import grapevine.core.LocalWork;
import grapevine.core.measures.MetricTable;
import grapevine.graph.Topology;
import grapevine.lab.experiments.ExperimentSettings;
import grapevine.lab.report.Goal;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.SweepParts;
import grapevine.lab.trials.Job;
import grapevine.lab.trials.RunPlaces;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * What a sweep runs, as plain data: the user's changes have been applied, and all has been checked that needs no data.
 *
 * @param factors with one for the rows and one for the columns of a table
 * @param described the sweep as a picture holds it, with its seeds, rates, goal, budgets and targets
 * @param text the sweep in words
 * @param rounds the most that a run has
 * @param tuned the learning rates that are reused
 * @param kept the derived metrics that are published
 * @param choices refuses those that no run uses; null for the sweep of a picture
 * @param varied whether {@code vary(...)} or {@code tune(...)} has added a factor
 */
public record SweepPlan(
        List<CellPlan> cells,
        List<Factor> factors,
        SweepParts described,
        String text,
        int rounds,
        List<TunedRates> tuned,
        List<String> kept,
        SweepChoices choices,
        boolean varied,
        RunPlaces places)
        implements Changeable<SweepPlan> {

    /**
     * One combination of the factors.
     *
     * @param variants one for each combination of the tuned factors
     * @param rate that was given or reused; NaN: it is tuned, or the algorithm keeps its own
     * @param tensorBoard null: none
     */
    record CellPlan(Map<String, Level> levels, List<Variant> variants, double rate, long budget, Path tensorBoard) {}

    /** @param levels the values of those tuned factors that make a difference in its cell */
    record Variant(Setup setup, Map<String, Level> levels, int rounds) {}

    /** The plan for runs of at most so many rounds. */
    public static SweepPlan of(SweepSettings sweep, int rounds) {
        Arguments.requireRounds(rounds);
        PoisonedCells poisoned = PoisonedCells.of(sweep);
        List<List<ExperimentSettings>> chosen = IntStream.range(
                        0, (int) sweep.design().size())
                .mapToObj(sweep::variants)
                .toList();
        List<List<ExperimentSettings>> cells = IntStream.range(0, chosen.size())
                .mapToObj(cell -> chosen.get(cell).stream()
                        .map(one ->
                                poisoned.withAttackSuccess(one, sweep.design().levels(cell)))
                        .toList())
                .toList();
        check(sweep, cells);
        SweepChoices choices = sweep.listed().isEmpty() ? SweepChoices.of(sweep, chosen) : null;
        List<String> worstCase = sweep.listed().isEmpty() ? FactorRules.ofAttack(sweep, cells) : sweep.worstCase();
        List<Factor> factors = Pivot.completed(sweep.design().factors(), () -> onlyAlgorithm(cells));
        Design<?> table = Design.of(factors);
        return new SweepPlan(
                IntStream.range(0, cells.size())
                        .mapToObj(k -> cell(sweep, table.levels(k), cells.get(k), rounds))
                        .toList(),
                factors,
                sweep.with(SweepSettings::worstCase).to(worstCase).shared(),
                sweep.toString(),
                rounds,
                sweep.tuned(),
                sweep.kept(),
                choices,
                !sweep.varied().isEmpty(),
                sweep.places());
    }

    private static String onlyAlgorithm(List<List<ExperimentSettings>> cells) {
        List<String> names = cells.stream()
                .flatMap(List::stream)
                .map(e -> ValueLabels.kind((Record) e.setup().algorithm()))
                .distinct()
                .toList();
        return names.size() == 1 ? names.get(0) : "score";
    }

    private static CellPlan cell(
            SweepSettings sweep, Map<String, Level> levels, List<ExperimentSettings> all, int rounds) {
        List<Factor> idle = sweep.tunedFactors().withoutEffect(all::get);
        List<Variant> variants = new ArrayList<>();
        for (ExperimentSettings one : all) {
            Map<String, Level> tuned = sweep.tunedFactors().levels(variants.size());
            idle.forEach(factor -> tuned.remove(factor.key()));
            variants.add(new Variant(one.setup(), tuned, rounds(sweep, one, rounds)));
            for (double rate : sweep.rates()) one.learningRate(rate); // rejects one that does not fit
        }
        String setting = levels.getOrDefault(Factor.SETTING, Level.category("")).name();
        return new CellPlan(
                levels,
                variants,
                !all.getFirst().setup().hasLearningRate()
                        ? Double.NaN
                        : sweep.rates().length == 1 ? sweep.rates()[0] : sweep.tunedElsewhere(levels),
                sweep.budgets().getOrDefault(setting, Job.UNLIMITED),
                all.get(0).tensorBoard() != null
                        ? all.get(0).tensorBoard()
                        : sweep.base().tensorBoard());
    }

    /** The rounds of an experiment in a sweep of at most so many. */
    private static int rounds(SweepSettings sweep, ExperimentSettings experiment, int most) {
        if (sweep.steps() == null) return most;
        var training = experiment.setup().training();
        require(
                training.trainWith().stream().noneMatch(LocalWork.class::isInstance),
                "runSteps(steps) needs the same number of steps for all clients, got " + training.trainWith()
                        + "; use localSteps(H), or run(rounds)");
        var timing = experiment.setup().timing();
        require(
                timing.clocks() == null && timing.buffer() == 0 && timing.waitFor() == 0 && timing.deadline() == 0,
                "runSteps(steps) needs rounds that wait for all participants, got asynchronous ones, or a buffer, a"
                        + " deadline or waitFor; compare after equally many uploads with untilBytes(bytes).run(rounds)");
        require(
                sweep.steps() % training.localSteps() == 0,
                "runSteps(steps) needs a multiple of localSteps(" + training.localSteps() + "), got " + sweep.steps());
        return sweep.steps() / training.localSteps();
    }

    private static void check(SweepSettings sweep, List<List<ExperimentSettings>> cells) {

        for (long seed : sweep.seeds())
            require(
                    sweep.tuningRuns() == 0 || seed != sweep.tuningSeed(),
                    "run(rounds) needs a tuning seed that is not reported, got " + seed + "; call tunedOn(1001)");
        require(
                sweep.settings().containsAll(sweep.budgets().keySet()),
                "run(rounds) needs budgets for its settings, got one for the sweep without settings; call"
                        + " untilBytes(setting, bytes) after setting(name, change)");

        if (sweep.steps() != null) requireEqualParticipation(cells);
    }

    private static void requireEqualParticipation(List<List<ExperimentSettings>> cells) {
        Map<Double, Topology> byShare = new LinkedHashMap<>();
        cells.stream()
                .flatMap(List::stream)
                .map(e -> e.setup().graph())
                .forEach(graph -> byShare.putIfAbsent(
                        graph.participants() == 0 ? 1 : (double) graph.participants() / graph.clients(), graph));
        require(
                byShare.size() == 1,
                "runSteps(steps) needs the same share of clients to take part in all cells, got "
                        + byShare.values().stream().limit(2).map(Topology::name).toList() + "; use run(rounds)");
    }

    /** The grid of a cell; empty if its algorithm has no learning rate. */
    double[] rates(CellPlan cell) {
        return cell.variants().getFirst().setup().hasLearningRate() ? described.rates() : new double[0];
    }

    long[] seeds() {
        return described.seeds();
    }

    /** Those of the goal and of the kept metrics, whose exact rounds the runs find. */
    List<String> targets() {
        return Objects.requireNonNullElse(described.targets(), List.of());
    }

    /** The metric by which learning rates are chosen; by default the main one. */
    Goal goal(History history) {
        return described.goal() != null ? described.goal() : Goal.of(MetricTable.mainMetric(history.metrics()));
    }

    /** Whether anything says if the highest or the lowest value of the {@link #goal} is best. */
    boolean hasDirection(History history) {
        return described.goal() != null
                || MetricTable.of(goal(history).metric()).highestIsBest().isPresent();
    }

    void requireDirection(History history) {
        String name = Quoted.of(goal(history).metric());
        require(
                hasDirection(history),
                "tuning needs to know which " + name + " is best, got no direction; call highest(\"" + name
                        + "\") or lowest(\"" + name + "\")");
    }

    /** How long each run is, such as "50 rounds". */
    String length() {
        return rounds + (described.steps() == null ? " round" : " local step") + (rounds == 1 ? "" : "s");
    }
}
