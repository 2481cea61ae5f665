package grapevine;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.base.UserNotes;
import grapevine.base.files.FileNames;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.Cards;
import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import grapevine.core.History;
import grapevine.core.LocalWork;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import grapevine.core.text.ColumnNames;
import grapevine.core.text.NumberText;
import grapevine.data.Source;
import grapevine.graph.Topology;
import grapevine.lab.cards.LoadedData;
import grapevine.lab.cards.SweepCard;
import grapevine.lab.code.Text;
import grapevine.lab.report.Goal;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.Saving;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.SweepParts;
import grapevine.lab.sweeps.Design;
import grapevine.lab.sweeps.FactorRules;
import grapevine.lab.sweeps.Pivot;
import grapevine.lab.sweeps.SeedRuns;
import grapevine.lab.sweeps.ValueLabels;
import grapevine.lab.sweeps.WidenedValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Experiments for all combinations of some factors. Each such cell is run with several seeds and, on request, with its
 * learning rate tuned on a common grid. Immutable; {@link #run} runs all cells.
 *
 * <pre>{@code
 *   var results = Sweep.of(Experiment.ring(8))
 *       .vary("alpha", Experiment::dirichlet, 0.1, 1.0)
 *       .vary("algorithm", Experiment::algorithm, new GossipSgd(), new KlAdam())
 *       .rates(0.003, 0.01, 0.03, 0.1).seeds(0, 1, 2).run(300);
 *   results.plot("alpha", "accuracy");
 * }</pre>
 *
 * <p>For the same setting and seed, all algorithms see the same data, batches and initial models. Learning rates are
 * tuned for each cell separately, with a seed that is not reported and the full number of rounds, by the score on a
 * held-out fifth of the training examples, never on the test examples. If the best rate lies at an end of the grid, the
 * next one beyond it is tried, up to four times; {@link Results#rates} marks those still at an end. Of equally good
 * rates the middle one is taken, or the higher of two. One that diverges is never taken; if all do, lower ones are tried.
 *
 * <p>The factor {@code setting} applies before the factor {@code algorithm}, and tuned factors apply last. A factor
 * that never changes a run, or that a tuned one undoes, is refused. Each value of a tuned factor gets its own search
 * for a rate, and the first of equally good values wins. If all rates miss a target, the one that ends nearest to it
 * wins, with a warning.
 */
public final class Sweep {

    private static final int MOST_RUNS = 100_000;
    private static final double ANY_RATE = 0.00123456; // stands for the one that tuning will choose

    static {
        Cards.declare(Sweep.class, Sweep::card);
    }

    final Parts parts;

    /**
     * The settings of the sweep.
     *
     * @param rates the grid of learning rates; empty: algorithms keep their own
     * @param goal the metric by which rates are chosen; null: the main metric
     * @param tuned the results whose learning rates are reused
     * @param latest the factor that was named last
     * @param varied whether {@code vary} or {@code tune} has added one
     * @param kept the derived metrics that are published
     * @param targets those of the goal and of the kept metrics, whose exact rounds the runs find
     * @param listed the experiments of a picture, cell by cell; else empty
     * @param file where runs are saved; null: nowhere
     * @param cluster the machines that do the runs; null: this one
     * @param budgets the bytes that the runs of some settings may send
     * @param published the runs that are taken from a file, and not computed
     * @param steps the local steps of each client in a run; null: runs are counted in rounds
     */
    record Parts(
            Experiment base,
            Design<Experiment> design,
            Design<Experiment> tunedFactors,
            double[] rates,
            long[] seeds,
            long tuningSeed,
            Goal goal,
            List<Results> tuned,
            String latest,
            boolean varied,
            List<String> kept,
            List<String> targets,
            List<Experiment> listed,
            Path file,
            Cluster cluster,
            Map<String, Long> budgets,
            PublishedRuns published,
            Integer steps) {}

    private Sweep(Parts parts) {
        this.parts = parts;
        requireFew(runs());
    }

    private static void requireFew(double runs) {
        if (runs > MOST_RUNS)
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "a sweep needs at most %,d runs, got %,.0f; choose fewer values, rates or seeds",
                    MOST_RUNS,
                    runs));
    }

    /** The number of runs, if each tuned factor concerns all cells and no grid has to grow. */
    double runs() {
        return parts.design.size() * (parts.seeds.length + tuningRuns());
    }

    /** Those that tune one cell. */
    double tuningRuns() {
        double candidates = Math.max(1, parts.rates.length) * parts.tunedFactors.size();
        return candidates > 1 ? candidates : 0;
    }

    /** A sweep over variants of one experiment, with seeds 0, 1, 2, and seed 1000 for tuning. */
    public static Sweep of(Experiment base) {
        Arguments.required("of", base);
        return new Sweep(new Parts(
                base,
                Design.of(List.of()),
                Design.of(List.of()),
                new double[0],
                new long[] {0, 1, 2},
                1000,
                null,
                List.of(),
                "",
                false,
                List.of(),
                List.of(),
                List.of(),
                null,
                null,
                Map.of(),
                new PublishedRuns(List.of()),
                null));
    }

    private Sweep with(String part, Object value) {
        Map<String, Object> values = Records.components(parts);
        values.put(part, value);
        return new Sweep(Records.rebuild(Parts.class, values));
    }

    /**
     * Adds a factor, whose values cross with those of all others. Factors change the experiment in the order in which they
     * are added. Values label themselves; {@code null} is "none", and leaves the experiment as it is.
     *
     * <pre>{@code sweep.vary("algorithm", Experiment::algorithm, new GossipSgd(), new KlAdam()).vary("drop", (e, q) -> e.channel(c -> c.drop(q)), 0.0, 0.2)}</pre>
     *
     * @param <E> is always {@code Experiment}
     * @throws IllegalArgumentException if a value is refused or repeated, or the sweep gets more than 100,000 runs
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public final <E extends Experiment & Cloneable, T> Sweep vary(
            String name, BiFunction<? super E, T, Experiment> change, T... values) {
        return vary(name, change, Arrays.asList(Arguments.required("vary", values)));
    }

    /**
     * Adds a factor whose numbers are widened to the type that a method takes, as in an ordinary call. It also takes a
     * list or an array of them.
     *
     * <pre>{@code sweep.vary("alpha", Experiment::dirichlet, 0.1, 1, 10)}</pre>
     *
     * @throws IllegalArgumentException if the method does not take one of the values
     */
    public <E extends Experiment & Cloneable, T> Sweep vary(
            CharSequence name, BiFunction<? super E, T, Experiment> change, Object... values) {
        // Every parameter is wider than in the typed overload, so the compiler comes here only if that one does not
        // fit.
        String factor = Arguments.required("vary", name).toString();
        return vary(factor, change, widened("vary", plain(change), parts.design.before(parts.base, factor), values));
    }

    /** Adds a factor with the values of a list, such as graphs that a stream has made. */
    public <E extends Experiment & Cloneable, T> Sweep vary(
            String name, BiFunction<? super E, T, Experiment> change, List<T> values) {
        return with("design", plus("vary", parts.design, parts.base, name, plain(change), values))
                .with("latest", name)
                .with("varied", true);
    }

    /** Adds a factor that sets the hyperparameter of this name in each algorithm that has one: {@code vary("mu", 0.01, 0.1)}. */
    public Sweep vary(String hyperparameter, double... values) {
        return vary(hyperparameter, setter(hyperparameter), boxed("vary", values));
    }

    /**
     * Adds a factor that is tuned instead of reported. Each cell takes its best value, together with its learning rate and
     * in the same way, but never beyond these values. It applies after all other factors.
     *
     * <pre>{@code sweep.tune("batch", Experiment::batch, 16, 64)}</pre>
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public final <E extends Experiment & Cloneable, T> Sweep tune(
            String name, BiFunction<? super E, T, Experiment> change, T... values) {
        return tuned(name, plain(change), Arrays.asList(Arguments.required("tune", values)));
    }

    /** Adds a tuned factor whose numbers are widened to the type that a method takes: {@code tune("V", Experiment::gossipUntil, 0.5, 1)}. */
    public <E extends Experiment & Cloneable, T> Sweep tune(
            CharSequence name, BiFunction<? super E, T, Experiment> change, Object... values) {
        String factor = Arguments.required("tune", name).toString();
        Experiment subject = parts.tunedFactors.before(parts.design.apply(parts.base, 0), factor);
        return tuned(factor, plain(change), widened("tune", plain(change), subject, values));
    }

    @SuppressWarnings("unchecked") // each value is tried
    private static <T> List<T> widened(
            String call, BiFunction<Experiment, T, Experiment> change, Experiment subject, Object[] values) {
        Arguments.required(call, change);
        return (List<T>) WidenedValues.of(
                call,
                value -> Arguments.required(call, change.apply(subject, (T) value)),
                Arguments.required(call, values));
    }

    /** Tunes the hyperparameter of this name in each algorithm that has one, such as FedProx's: {@code tune("mu", 0.01, 0.1, 1)}. */
    public Sweep tune(String hyperparameter, double... values) {
        return tuned(hyperparameter, setter(hyperparameter), boxed("tune", values));
    }

    private <T> Sweep tuned(String name, BiFunction<Experiment, T, Experiment> change, List<T> values) {
        return with(
                        "tunedFactors",
                        plus("tune", parts.tunedFactors, parts.design.apply(parts.base, 0), name, change, values))
                .with("latest", name)
                .with("varied", true);
    }

    /**
     * The change for an experiment. Records of different classes have a type such as {@code Record & Consensus}, for which
     * Java 17 compiles {@code Experiment::consensus} into a call that fails, unless the first parameter has an
     * intersection type too. That is the only purpose of the bound of E, whose erasure is {@code Experiment}.
     */
    @SuppressWarnings("unchecked")
    private static <T> BiFunction<Experiment, T, Experiment> plain(BiFunction<?, T, Experiment> change) {
        return (BiFunction<Experiment, T, Experiment>) change;
    }

    private static List<Double> boxed(String call, double... values) {
        return Arrays.stream(Arguments.required(call, values)).boxed().toList();
    }

    private static BiFunction<Experiment, Double, Experiment> setter(String hyperparameter) {
        return (e, value) -> e.with(
                "algorithm", FactorRules.withHyperparameter((Record) e.setup().algorithm(), hyperparameter, value));
    }

    private <T> Design<Experiment> plus(
            String call,
            Design<Experiment> design,
            Experiment base,
            String name,
            BiFunction<Experiment, T, Experiment> change,
            List<T> values) {
        Stream.of(name, change, values).forEach(given -> Arguments.required(call, given));
        requireFew(values.size() * (design.factor(name).isPresent() ? 1 : design.size()));
        return FactorRules.plus(
                call,
                design,
                call.equals("vary") ? parts.tunedFactors : parts.design,
                base,
                name,
                change,
                values,
                Experiment::setup);
    }

    /** Gives the values of the factor that was added last other labels, in their order. */
    public Sweep labels(String... labels) {
        boolean tuned = parts.tunedFactors.factor(parts.latest).isPresent();
        return with(
                tuned ? "tunedFactors" : "design",
                FactorRules.relabelled(
                        tuned ? parts.tunedFactors : parts.design, parts.latest, Arguments.required("labels", labels)));
    }

    /**
     * Publishes these statistics over the clients, or costs until a target, beside the means: {@code keep("accuracy_min",
     * "rounds until accuracy >= 0.8")}. Published runs without them are computed again. Runs watch for these targets, so
     * they need not be repeated to find them.
     *
     * <p>Percentiles go from {@code _p1} to {@code _p99}. {@code spectralGap} is that of the weights without faults,
     * {@code degree} is the mean, and a graph that changes has neither. If a seed never reaches a target, the table
     * gives no mean. With {@code evaluateEvery}, and for published or cluster runs that did not know the target, the
     * cost is that of the first measurement at the target. So readers of a published file get a target only from this
     * call or from {@code publishCurves}.
     */
    public Sweep keep(String... metrics) {
        for (String metric : Arguments.required("keep", metrics))
            require(
                    ClientStatistic.of(metric).isPresent()
                            || TargetCost.of(metric).isPresent(),
                    "keep(metrics) needs statistics over the clients or targets, such as accuracy_min or \"rounds until"
                            + " accuracy >= 0.8\", got " + Quoted.of(metric));
        return with("kept", List.of(metrics)).withTargets();
    }

    private Sweep withTargets() {
        return with(
                "targets",
                Stream.concat(Stream.ofNullable(parts.goal).map(Goal::metric), parts.kept.stream())
                        .filter(metric -> TargetCost.of(metric).isPresent())
                        .distinct()
                        .toList());
    }

    /**
     * Gives all runs these data. Unlike {@link Experiment#data(Source)}, it does not load them now, and not at all if {@link
     * #reuse} has all runs.
     *
     * @throws IllegalArgumentException if the sweep's experiment has other data
     */
    public Sweep data(Source source) {
        Records.require("data(source)", Arguments.required("data", source), "Source");
        require(
                parts.base.loaded.equals(LoadedData.NONE)
                        || parts.base.loaded.source().equals(source),
                "data(source) needs an experiment without data, got one with "
                        + Quoted.of(Text.of(parts.base.loaded.source())) + "; name the data only once");
        return with("base", parts.base.with("data", source));
    }

    /** The sweep with only these numbers or labels of a factor, for example to tune these: {@code where("alpha", 0.1)}. */
    public Sweep where(String factor, Object... values) {
        Design<Experiment> some = parts.design.where(
                Arguments.required("where", factor), Arrays.asList(Arguments.required("where", values)));
        Map<String, Long> budgets = new LinkedHashMap<>(parts.budgets);
        if (hasSettings()) budgets.keySet().retainAll(some.names(Factor.SETTING));
        return with("design", some).with("budgets", budgets);
    }

    /** Adds a value to the factor "setting": a change to the experiment, such as {@code e -> e.dirichlet(0.1)}. */
    public Sweep setting(String name, UnaryOperator<Experiment> change) {
        return more(Factor.SETTING, name, change);
    }

    /**
     * Adds a row with data of its own, to which the change is applied. Unlike {@code e -> e.data(source)}, it does not
     * load them now, and not at all if {@link #reuse} has all runs of the row.
     */
    public Sweep setting(String name, Source data, UnaryOperator<Experiment> change) {
        Records.require("setting(name, data, change)", Arguments.required("setting", data), "Source");
        Arguments.required("setting", change);
        return setting(name, e -> change.apply(e.with("data", data)));
    }

    /**
     * Gives the runs of a setting a budget, for comparisons at equal cost: they end after their rounds, or earlier if all
     * clients together would send more than this many bytes, >= 0. Learning rates are tuned within the budget.
     */
    public Sweep untilBytes(String setting, double bytes) {
        require(
                hasSettings() || Arguments.required("untilBytes", setting).isEmpty(),
                "untilBytes(setting, bytes) needs a sweep with settings, got " + Quoted.of(setting)
                        + " before any; call setting(name, change) first, or untilBytes(bytes)");
        require(
                settings().contains(Arguments.required("untilBytes", setting)),
                "untilBytes(setting, bytes) needs one of the settings so far, " + String.join("; ", settings())
                        + ", got " + Quoted.of(setting));
        require(bytes >= 0, "untilBytes(setting, bytes) needs bytes >= 0, got " + bytes);
        Map<String, Long> budgets = new LinkedHashMap<>(parts.budgets);
        budgets.put(setting, (long) bytes);
        return with("budgets", budgets);
    }

    /**
     * The same for a sweep without settings.
     *
     * <p>The sweep warns if a run leaves more than a tenth of the bytes unspent.
     */
    public Sweep untilBytes(double bytes) {
        require(
                !hasSettings(),
                "untilBytes(bytes) needs a sweep without settings, got " + Quoted.of(String.join("; ", settings()))
                        + "; call untilBytes(setting, bytes) for each");
        require(bytes >= 0, "untilBytes(bytes) needs bytes >= 0, got " + bytes);
        return untilBytes("", bytes);
    }

    /** Adds a value to the factor "algorithm", which applies after the setting: a change to the experiment, such as {@code e -> e.klAdam()}. */
    public Sweep algorithm(String name, UnaryOperator<Experiment> change) {
        return more(Factor.ALGORITHM, name, change);
    }

    /** The grid of learning rates, shared by all algorithms; without it, each keeps its own. */
    public Sweep rates(double... grid) {
        require(
                Arguments.required("rates", grid).length >= 1,
                "rates(grid) needs at least one learning rate, got none");
        for (double rate : grid)
            require(rate > 0 && Double.isFinite(rate), "rates(grid) needs learning rates > 0, got " + rate);
        return with("tuned", List.of())
                .with("rates", Arrays.stream(grid).sorted().distinct().toArray());
    }

    /**
     * Reuses the learning rates that another sweep chose for cells of the same names, instead of tuning. Other cells
     * keep their own, and a note names them.
     *
     * <p>It takes only the rates, and not the values that {@code tune} chose there.
     */
    public Sweep ratesOf(Results other) {
        return ratesOf(other, new Results[0]);
    }

    /**
     * Reuses the learning rates that another sweep chose at one value of a factor, whatever value this sweep has there.
     *
     * <pre>{@code sweep.ratesOf(sweep.where("alpha", 0.1).rates(0.01, 0.1, 1).run(100), "alpha", 0.1)}</pre>
     */
    public Sweep ratesOf(Results other, String factor, Object value) {
        return ratesOf(Arguments.required("ratesOf", other)
                .forAnyValue(Arguments.required("ratesOf", factor), Arguments.required("ratesOf", value)));
    }

    /**
     * The same from several sweeps, such as one with a grid for SGD and one with a grid for Adam. A cell gets the rate of
     * the first that chose one for it.
     */
    public Sweep ratesOf(Results first, Results... more) {
        List<Results> all = Stream.concat(Stream.of(first), Stream.of(Arguments.required("ratesOf", more)))
                .map(results -> Arguments.required("ratesOf", results))
                .toList();
        all.stream()
                .flatMap(results -> results.pivot().tuned().stream())
                .distinct()
                .filter(factor -> parts.tunedFactors.factor(factor).isEmpty())
                .forEach(
                        factor -> System.err.println(
                                "warning: ratesOf(results) takes the rates, but not the tuned " + Quoted.of(factor)
                                        + "; call tune for it before ratesOf, or give the algorithm the value in results.rates()."));
        return with("tuned", all).with("rates", new double[0]);
    }

    /** The seeds for the reported mean and standard deviation. */
    public Sweep seeds(long... reported) {
        require(Arguments.required("seeds", reported).length >= 1, "seeds(seeds) needs at least one seed, got none");
        require(
                Arrays.stream(reported).distinct().count() == reported.length,
                "seeds(seeds) needs different seeds, got " + Arrays.toString(reported));
        return with("seeds", reported.clone());
    }

    /** The seed on which learning rates are tuned; it must not be one of those reported. */
    public Sweep tunedOn(long seed) {
        return with("tuningSeed", seed);
    }

    /**
     * Tunes learning rates for the highest value of this metric, such as {@code dice}. The default is the best value
     * of the main metric. For a metric of your own, this also tells tables and rankings which value is best.
     *
     * <p>The main metric is {@code accuracy}, {@code dice} or {@code macroAuc} if the run measures one, and otherwise
     * the task's first score. {@code ranks} always orders by it. Shipped metrics know their direction: accuracies, F1,
     * AUC and alignments should be high, while losses, errors, distances, {@code epsilon}, {@code membershipAuc} and
     * {@code attackSuccess} should be low. For any other main metric, the sweep takes the highest value if the name
     * ends in accuracy, dice or iou, and otherwise the lowest, and it warns of that guess.
     */
    public Sweep highest(String metric) {
        return with("goal", new Goal(Arguments.required("highest", metric), true))
                .withTargets();
    }

    /** Tunes learning rates for the lowest value of this metric, such as {@code loss}. */
    public Sweep lowest(String metric) {
        return with("goal", new Goal(Arguments.required("lowest", metric), false))
                .withTargets();
    }

    /**
     * Saves the measurements of each run to a JSON file, and skips runs already in it with the same data, seed and
     * rounds. So a stopped sweep can continue, even in another process, and a notebook shows saved results at once.
     * Runs from before the toolkit last corrected a result are used with a note.
     *
     * <p>Code that was typed into a cell is found by a hash, with the methods that it calls and the variables and files
     * that it reads: an edit computes again, a restart does not. Before its runs are reused, the first rounds of one are
     * repeated as a check. Runs whose changes would go unnoticed, such as those with a class that no cell has defined,
     * are always computed, and a line says why.
     */
    public Sweep saveTo(Path file) {
        return with("file", Arguments.required("saveTo", file));
    }

    /** As {@link #saveTo(Path)}, by the file's name: {@code saveTo("sweep.json")}. */
    public Sweep saveTo(String file) {
        return saveTo(FileNames.path("saveTo(file)", file));
    }

    /**
     * Writes the metrics and factors of each run to a subfolder of this folder while it runs, also on a cluster, for {@code
     * tensorboard --logdir FOLDER}. Saved and published runs are written without being computed again.
     *
     * @throws IllegalArgumentException if the folder cannot be written; a later error only gives a warning
     */
    public Sweep tensorBoard(Path folder) {
        return with("base", parts.base.tensorBoard(folder));
    }

    /** As {@link #tensorBoard(Path)}, by the folder's name: {@code tensorBoard("logs")}. */
    public Sweep tensorBoard(String folder) {
        return with("base", parts.base.tensorBoard(folder));
    }

    /**
     * Takes the runs that {@link Results#publish} wrote to this file, and computes only the others, such as those of one
     * more algorithm. A run is found by its experiment, rate, seed, rounds and budget, not by its name. The file is read
     * now and never written. Data are loaded only for runs that are computed; {@link #run} rejects them if they differ
     * from those of the published runs.
     */
    public Sweep reuse(Path published) {
        return reuse(new PublishedRuns(List.of(Arguments.required("reuse", published))));
    }

    /** As {@link #reuse(Path)}, by the file's name: {@code reuse("published.csv")}. */
    public Sweep reuse(String published) {
        return reuse(FileNames.path("reuse(published)", published));
    }

    Sweep reuse(PublishedRuns published) {
        return with("published", published);
    }

    /**
     * Does the runs on other machines, such as {@code Cluster.spark("spark://head:7077")}, with the same results. Changes
     * such as {@code e -> e.dirichlet(0.1)} are applied here; what they give has to consist of records.
     */
    public Sweep on(Cluster cluster) {
        return with("cluster", Arguments.required("on", cluster));
    }

    /** Runs every cell for this many rounds, >= 0. After an interrupt, {@link Results#run} continues. */
    public Results run(int rounds) {
        return new Results(checked(rounds), rounds).run();
    }

    /**
     * Runs every cell until a client that takes part in all rounds has taken this many local steps, >= 0. With
     * {@code localSteps(H)}, that takes steps / H rounds. Schedules and {@code evaluateEvery} still count rounds.
     *
     * <pre>{@code sweep.vary("H", Experiment::localSteps, 1, 10, 100).runSteps(1000)}</pre>
     *
     * @throws IllegalArgumentException if the steps do not fill whole rounds, or the cells would not compute equally much, as
     *     with local epochs, asynchronous rounds, a buffer, a deadline or different shares of participants
     */
    public Results runSteps(int steps) {
        require(steps >= 0, "runSteps(steps) needs steps >= 0, got " + steps);
        return with("steps", steps).run(steps);
    }

    /** The rounds of an experiment in a sweep of at most so many. */
    int rounds(Experiment experiment, int most) {
        if (parts.steps == null) return most;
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
                parts.steps % training.localSteps() == 0,
                "runSteps(steps) needs a multiple of localSteps(" + training.localSteps() + "), got " + parts.steps);
        return parts.steps / training.localSteps();
    }

    /** How long each run is, such as "50 rounds". */
    String length(int rounds) {
        return rounds + (parts.steps == null ? " round" : " local step") + (rounds == 1 ? "" : "s");
    }

    /** This sweep, if it can run. */
    Sweep checked(int rounds) {
        Arguments.requireRounds(rounds);
        for (long seed : parts.seeds)
            require(
                    tuningRuns() == 0 || seed != parts.tuningSeed,
                    "run(rounds) needs a tuning seed that is not reported, got " + seed + "; call tunedOn(1001)");
        int runs = parts.seeds.length + (int) tuningRuns(); // per cell
        require(
                settings().containsAll(parts.budgets.keySet()),
                "run(rounds) needs budgets for its settings, got one for the sweep without settings; call"
                        + " untilBytes(setting, bytes) after setting(name, change)");
        List<List<Experiment>> cells = IntStream.range(0, (int) parts.design.size())
                .mapToObj(this::variants)
                .toList();
        if (parts.steps != null) requireEqualParticipation(cells);
        Saving.requireOwnFiles(
                "run(rounds)",
                cells.stream()
                        .flatMap(cell ->
                                Collections.nCopies(runs, cell.get(0).setup().checkpointEvery()).stream()));
        if (parts.varied)
            FactorRules.checkEffects(
                    parts.design, parts.tunedFactors, parts.base, Experiment::setup, (cell, variant) -> {
                        Experiment seeded = cells.get(cell).get(variant).seed(0);
                        return (parts.rates.length > 0 || !Double.isNaN(tunedElsewhere(parts.design.levels(cell)))
                                        ? seeded.learningRate(ANY_RATE)
                                        : seeded)
                                .setup();
                    });
        noteOwnRates();
        return this;
    }

    private static void requireEqualParticipation(List<List<Experiment>> cells) {
        Map<Double, Topology> byShare = new LinkedHashMap<>();
        cells.stream()
                .flatMap(List::stream)
                .map(Experiment::topology)
                .forEach(graph -> byShare.putIfAbsent(
                        graph.participants() == 0 ? 1 : (double) graph.participants() / graph.clients(), graph));
        require(
                byShare.size() == 1,
                "runSteps(steps) needs the same share of clients to take part in all cells, got "
                        + byShare.values().stream().limit(2).map(Topology::name).toList() + "; use run(rounds)");
    }

    private void noteOwnRates() {
        if (parts.tuned.isEmpty()) return;
        List<String> untuned = IntStream.range(0, (int) parts.design.size())
                .mapToObj(parts.design::levels)
                .filter(levels -> Double.isNaN(tunedElsewhere(levels)))
                .map(levels -> levels.isEmpty() ? "the experiment" : SeedRuns.name(List.copyOf(levels.values())))
                .toList();
        if (!untuned.isEmpty())
            UserNotes.print("ratesOf(results) has no learning rate for these, which keep their own: "
                    + Quoted.of(String.join("; ", untuned)) + ".");
    }

    private Sweep more(String call, String name, UnaryOperator<Experiment> change) {
        Arguments.required(call, name);
        Arguments.required(call, change);
        require(
                name.trim().equals(name),
                call + "(name, change) needs a name that does not begin or end with a space, got \"" + Quoted.of(name)
                        + '"');
        require(
                change.apply(parts.design.before(parts.base, call)) != null,
                call + "(name, change) needs a change that gives an experiment, got null");
        require(
                !ColumnNames.OF_SWEEPS.contains(name),
                call + "(name, change) needs another name, got " + name
                        + ", which is reserved for a column of the results");
        require(
                parts.design.names(call).stream().noneMatch(name::equalsIgnoreCase),
                call + "(name, change) needs a new name, got " + Quoted.of(name) + " again");
        if (call.equals("algorithm")) ColumnNames.check(call, name, ColumnNames.OF_SWEEPS);
        return with("design", parts.design.plus(call, List.of(Level.category(name)), List.of(change)))
                .with("latest", call);
    }

    /** Its factors, with one for the rows and one for the columns of a table. */
    List<Factor> factors() {
        return Pivot.completed(parts.design.factors(), () -> {
            List<String> names = IntStream.range(0, (int) parts.design.size())
                    .boxed()
                    .flatMap(cell -> variants(cell).stream())
                    .map(e -> ValueLabels.kind((Record) e.setup().algorithm()))
                    .distinct()
                    .toList();
            return names.size() == 1 ? names.get(0) : "score";
        });
    }

    /** Whether it has no factors but its settings and its algorithms. */
    boolean hasOnlyNames() {
        return parts.tunedFactors.factors().isEmpty()
                && parts.design.factors().stream().allMatch(Factor::isSettingOrAlgorithm);
    }

    List<String> settings() {
        return parts.design.factor(Factor.SETTING).map(Factor::names).orElse(List.of(""));
    }

    /** False if its only row has no name. */
    boolean hasSettings() {
        return !settings().equals(List.of(""));
    }

    List<String> algorithms() {
        return parts.design.names(Factor.ALGORITHM);
    }

    /**
     * Rebuilds the sweep.
     *
     * @param cells the experiments of each cell in turn
     */
    static Sweep from(SweepParts saved, List<Experiment> cells) {

        Goal goal = saved.goal();
        Sweep sweep = Sweep.of(cells.get(0)).seeds(saved.seeds()).tunedOn(saved.tuningSeed());
        if (saved.rates().length > 0) sweep = sweep.rates(saved.rates());
        if (goal != null) sweep = goal.highest() ? sweep.highest(goal.metric()) : sweep.lowest(goal.metric());
        sweep = sweep.with("design", Design.of(saved.reported()))
                .with("tunedFactors", Design.of(saved.tunedOrNone()))
                .with("targets", saved.targets() == null ? List.of() : saved.targets())
                .with("steps", saved.steps())
                .with("listed", cells);
        require(
                cells.size() == sweep.parts.design.size() * sweep.parts.tunedFactors.size(),
                "Results.from(path) needs an experiment for each cell of its sweep, got " + cells.size());
        if (saved.budgets() != null)
            for (Map.Entry<String, Long> budget : saved.budgets().entrySet())
                sweep = sweep.untilBytes(budget.getKey(), (double) budget.getValue());
        return sweep;
    }

    /** The sweep for a picture. */
    SweepParts shared() {
        Map<String, Long> budgets = parts.budgets.isEmpty() ? null : parts.budgets;
        return new SweepParts(
                settings(),
                algorithms(),
                parts.rates,
                parts.seeds,
                parts.tuningSeed,
                parts.goal,
                budgets,
                parts.design.factors().equals(SweepParts.factors(settings(), algorithms()))
                        ? null
                        : parts.design.factors(),
                parts.tunedFactors.factors().isEmpty() ? null : parts.tunedFactors.factors(),
                parts.targets.isEmpty() ? null : parts.targets,
                parts.steps);
    }

    /** The learning rate that another sweep chose for a cell; NaN if there is none. */
    double tunedElsewhere(Map<String, Level> levels) {
        return parts.tuned.stream()
                .mapToDouble(results -> results.rateOrNone(levels))
                .filter(rate -> !Double.isNaN(rate))
                .findFirst()
                .orElse(Double.NaN);
    }

    /** The metric by which learning rates are chosen; by default the main one. */
    Goal goal(History history) {
        if (parts.goal != null) return parts.goal;
        return Goal.of(MetricTable.mainMetric(history.metrics()));
    }

    /** The experiments of a cell, one for each combination of the tuned factors. */
    List<Experiment> variants(int cell) {
        int count = (int) parts.tunedFactors.size();
        if (!parts.listed.isEmpty()) return parts.listed.subList(cell * count, (cell + 1) * count);
        Experiment made = parts.design.apply(parts.base, cell);
        return IntStream.range(0, count)
                .mapToObj(k -> parts.tunedFactors.apply(made, k))
                .toList();
    }

    /** The experiment, its factors and seeds. */
    @Override
    public String toString() {
        return shared().describe(parts.base.toString());
    }

    private CardPart card() {
        List<String> notes = new ArrayList<>();
        if (!parts.tuned.isEmpty()) notes.add("The learning rates come from earlier results.");
        parts.budgets.forEach((setting, bytes) -> notes.add("Runs" + (setting.isEmpty() ? "" : " of " + setting)
                + " end at " + NumberText.count(bytes, "byte") + "."));
        if (parts.file != null) notes.add("Runs are saved to " + parts.file + ", and reused from there.");
        return SweepCard.of(
                parts.base.toString(),
                parts.base.setup(),
                parts.base.loaded,
                shared(),
                parts.design.factors(),
                (long) tuningRuns(),
                notes);
    }
}
