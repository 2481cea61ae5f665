package grapevine;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.base.Facade;
import grapevine.base.Facades;
import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.base.files.FileNames;
import grapevine.charts.tidy.Factor;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.TargetCost;
import grapevine.data.Source;
import grapevine.lab.cards.LoadedData;
import grapevine.lab.code.Text;
import grapevine.lab.experiments.ExperimentSettings;
import grapevine.lab.report.Goal;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.FromData;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.sweeps.Hyperparameter;
import grapevine.lab.sweeps.SweepPlan;
import grapevine.lab.sweeps.SweepSettings;
import grapevine.lab.sweeps.SweepTrials;
import grapevine.lab.sweeps.TunedRates;
import grapevine.lab.sweeps.WidenedValues;
import grapevine.lab.trials.RunPlaces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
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
 * that never changes a run is refused, and so is a choice that no run uses or keeps, such as {@code learningRate(eta)}
 * under {@link #rates}. Each value of a tuned factor gets its own search
 * for a rate, and the first of equally good values wins. If all rates miss a target, the one that ends nearest to it
 * wins, with a warning.
 */
public final class Sweep extends Facade<SweepSettings> {

    private Sweep(SweepSettings settings) {
        super(settings.withFewRuns());
    }

    private <T> Change<Sweep, T> with(Component<SweepSettings, T> setting) {
        return value -> new Sweep(inside().with(setting).to(value));
    }

    private <T> Change<Sweep, T> at(Component<RunPlaces, T> place) {
        return value ->
                with(SweepSettings::places).to(inside().places().with(place).to(value));
    }

    private Sweep goal(Goal goal) {
        return new Sweep(inside().with(SweepSettings::goal).to(goal).withTargets());
    }

    /** A sweep over variants of one experiment, with seeds 0, 1, 2, and seed 1000 for tuning. */
    public static Sweep of(Experiment base) {
        return new Sweep(SweepSettings.of(Facades.inside(Arguments.required("of", base))));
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
        return vary(factor, change, widened("vary", factor, change, values));
    }

    /** Adds a factor with the values of a list, such as graphs that a stream has made. */
    public <E extends Experiment & Cloneable, T> Sweep vary(
            String name, BiFunction<? super E, T, Experiment> change, List<T> values) {
        return new Sweep(inside().vary(name, plain("vary", change), values));
    }

    /** Adds a factor that sets a hyperparameter, found by its name as in {@link #tune(String, double...)}: {@code vary("mu", 0.01, 0.1)}. */
    public Sweep vary(String hyperparameter, double... values) {
        return new Sweep(inside().vary(hyperparameter, new Hyperparameter(hyperparameter), boxed("vary", values)));
    }

    /**
     * Adds a factor that is tuned instead of reported. Each cell takes its best value, together with its learning rate and
     * in the same way, but never beyond these values. It applies after all other factors. A factor that changes the
     * attack takes its worst value instead, as in {@link #tune(String, double...)}, and may change nothing else.
     *
     * <pre>{@code sweep.tune("batch", Experiment::batch, 16, 64)}</pre>
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public final <E extends Experiment & Cloneable, T> Sweep tune(
            String name, BiFunction<? super E, T, Experiment> change, T... values) {
        return new Sweep(inside().tune(name, plain("tune", change), Arrays.asList(Arguments.required("tune", values))));
    }

    /** Adds a tuned factor whose numbers are widened to the type that a method takes: {@code tune("V", Experiment::gossipUntil, 0.5, 1)}. */
    public <E extends Experiment & Cloneable, T> Sweep tune(
            CharSequence name, BiFunction<? super E, T, Experiment> change, Object... values) {
        String factor = Arguments.required("tune", name).toString();
        return new Sweep(inside().tune(factor, plain("tune", change), widened("tune", factor, change, values)));
    }

    @SuppressWarnings("unchecked") // each value is tried
    private <T> List<T> widened(String call, String factor, BiFunction<?, T, Experiment> change, Object[] values) {
        BiFunction<ExperimentSettings, T, ExperimentSettings> plain = plain(call, change);
        ExperimentSettings subject = inside().before(factor, call.equals("tune"));
        return (List<T>) WidenedValues.of(
                call,
                value -> Arguments.required(call, plain.apply(subject, (T) value)),
                Arguments.required(call, values));
    }

    /**
     * Tunes the hyperparameter of this name in each experiment that has one. It is a number in the algorithm, the
     * consensus operator, a compressor, the attack, a training option, the schedule, or a record within these.
     *
     * <pre>{@code sweep.tune("radius", 0.1, 1, 10).tune("SignFlip.scale", 1, 10)}</pre>
     *
     * <p>The algorithm's own component hides others of its name. Any other name that two records of one experiment
     * have is refused, and so is one that no experiment has.
     *
     * <p>An attack is tuned against the defender. For each rate and each value of the other tuned factors, it takes the
     * value with the worst held-out score, and the defender takes the best of these worst cases. A run that diverges
     * or fails is the worst. {@link #highest} and {@link #lowest} name the defender's goal.
     *
     * <p>Where an experiment has two records of one class, name the place, as in
     * {@code "compressAnswers.fraction"}. A record's other components stay as they are, except that
     * a {@code TopK} whose gamma equals its fraction keeps the two equal.
     */
    public Sweep tune(String hyperparameter, double... values) {
        return new Sweep(inside().tune(hyperparameter, new Hyperparameter(hyperparameter), boxed("tune", values)));
    }

    /**
     * The change for the machinery. Records of different classes have a type such as {@code Record & Consensus}, for which
     * Java 17 compiles {@code Experiment::consensus} into a call that fails, unless the first parameter has an
     * intersection type too. That is the only purpose of the bound of E, whose erasure is {@code Experiment}.
     */
    @SuppressWarnings("unchecked")
    private static <T> BiFunction<ExperimentSettings, T, ExperimentSettings> plain(
            String call, BiFunction<?, T, Experiment> change) {
        var typed = (BiFunction<Experiment, T, Experiment>) Arguments.required(call, change);
        return (settings, value) ->
                Experiment.ofSettings(e -> typed.apply(e, value)).apply(settings);
    }

    private static List<Double> boxed(String call, double... values) {
        return Arrays.stream(Arguments.required(call, values)).boxed().toList();
    }

    /** Gives the values of the factor that was added last other labels, in their order. */
    public Sweep labels(String... labels) {
        return new Sweep(inside().labels(Arguments.required("labels", labels)));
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
        return new Sweep(inside().with(SweepSettings::kept).to(List.of(metrics)).withTargets());
    }

    /**
     * Gives all runs these data. Unlike {@link Experiment#data(Source)}, it does not load them now, and not at all if {@link
     * #reuse} has all runs.
     *
     * @throws IllegalArgumentException if the sweep's experiment has other data
     */
    public Sweep data(Source source) {
        Records.require("data(source)", Arguments.required("data", source), "Source");
        LoadedData loaded = inside().base().loaded();
        require(
                loaded.equals(LoadedData.NONE) || loaded.source().equals(source),
                "data(source) needs an experiment without data, got one with " + Quoted.of(Text.of(loaded.source()))
                        + "; name the data only once");
        return with(SweepSettings::base)
                .to(inside().base().choose(FromData::data).to(source));
    }

    /** The sweep with only these numbers or labels of a factor, for example to tune these: {@code where("alpha", 0.1)}. */
    public Sweep where(String factor, Object... values) {
        return new Sweep(inside().where(factor, values));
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
        return setting(
                name,
                e -> change.apply(
                        new Experiment(Facades.inside(e).choose(FromData::data).to(data))));
    }

    /**
     * Gives the runs of a setting a budget, for comparisons at equal cost: they end after their rounds, or earlier if all
     * clients together would send more than this many bytes, >= 0. Learning rates are tuned within the budget.
     */
    public Sweep untilBytes(String setting, double bytes) {
        return new Sweep(inside().untilBytes(setting, bytes));
    }

    /**
     * The same for a sweep without settings.
     *
     * <p>The sweep warns if the rounds end with over a tenth of the bytes left, or the bytes pay for no round.
     */
    public Sweep untilBytes(double bytes) {
        require(
                !inside().hasSettings(),
                "untilBytes(bytes) needs a sweep without settings, got "
                        + Quoted.of(String.join("; ", inside().settings()))
                        + "; call untilBytes(setting, bytes) for each");
        require(bytes >= 0, "untilBytes(bytes) needs bytes >= 0, got " + bytes);
        return untilBytes("", bytes);
    }

    /** Adds a value to the factor "algorithm", which applies after the setting: a change to the experiment, such as {@code e -> e.klAdam()}. */
    public Sweep algorithm(String name, UnaryOperator<Experiment> change) {
        return more(Factor.ALGORITHM, name, change);
    }

    /** The grid of learning rates, shared by all algorithms that have one. It replaces the rates of their constructors. */
    public Sweep rates(double... grid) {
        return new Sweep(inside().rates(grid));
    }

    /**
     * Reuses the learning rates that another sweep chose for cells of the same names, instead of tuning. Other cells
     * keep their own, and a note names them.
     *
     * <p>It takes only the rates, so a factor that was tuned there has to be tuned or varied here too.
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
        TunedRates all = Facades.inside(Arguments.required("ratesOf", other)).tunedRates();
        return new Sweep(inside().ratesOf(
                        List.of(all.at(Arguments.required("ratesOf", factor), Arguments.required("ratesOf", value)))));
    }

    /**
     * The same from several sweeps, such as one with a grid for SGD and one with a grid for Adam. A cell gets the rate of
     * the first that chose one for it.
     */
    public Sweep ratesOf(Results first, Results... more) {
        Stream<Results> all = Stream.concat(Stream.of(first), Stream.of(Arguments.required("ratesOf", more)));
        return new Sweep(inside().ratesOf(all.map(other ->
                        Facades.inside(Arguments.required("ratesOf", other)).tunedRates())
                .toList()));
    }

    /** The seeds for the reported mean and standard deviation. */
    public Sweep seeds(long... reported) {
        return new Sweep(inside().seeds(reported));
    }

    /** The seed on which learning rates are tuned; it must not be one of those reported. */
    public Sweep tunedOn(long seed) {
        return with(SweepSettings::tuningSeed).to(seed);
    }

    /**
     * Tunes learning rates for the highest value of this metric, such as {@code dice}. The default is the best value
     * of the main metric. For a metric of your own, this also tells tables and rankings which value is best.
     *
     * <p>The main metric is {@code accuracy}, {@code dice} or {@code macroAuc} if the run measures one, and otherwise
     * the task's first score. {@code ranks} always orders by it. Shipped metrics know their direction: accuracies, F1,
     * AUC and alignments should be high, while losses, errors, distances, {@code epsilon}, {@code membershipAuc} and
     * {@code attackSuccess} should be low. Tuning by any other metric needs this call or {@link #lowest}.
     */
    public Sweep highest(String metric) {
        return goal(new Goal(Arguments.required("highest", metric), true));
    }

    /** Tunes learning rates for the lowest value of this metric, such as {@code loss}. */
    public Sweep lowest(String metric) {
        return goal(new Goal(Arguments.required("lowest", metric), false));
    }

    /**
     * Saves the measurements of each run to a JSON file, and skips runs already in it with the same data, seed and
     * rounds. So a stopped sweep can continue, even in another process, and a notebook shows saved results at once.
     * Runs that have used a rule which was corrected since are computed again.
     *
     * <p>Code that was typed into a cell is found by a hash, with the methods that it calls and the variables and files
     * that it reads: an edit computes again, a restart does not. Before its runs are reused, the first rounds of one are
     * repeated as a check. Runs whose changes would go unnoticed, such as those with a class that no cell has defined,
     * are always computed, and a line says why.
     *
     * <p>Runs are also always computed if their code reads a library's object, such as a {@code
     * Random}, changes a variable outside itself, or computes the name of a file. Let it read only
     * numbers, strings, arrays, collections and your own records, keep what changes in the
     * algorithm's state, and pass files as a {@code Path}.
     */
    public Sweep saveTo(Path file) {
        if (!Files.exists(Arguments.required("saveTo", file)))
            FileNames.unlessOtherFormat("saveTo(file)", file, "json");
        return at(RunPlaces::file).to(file);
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
        return with(SweepSettings::base).to(Facades.inside(new Experiment(inside().base()).tensorBoard(folder)));
    }

    /** As {@link #tensorBoard(Path)}, by the folder's name: {@code tensorBoard("logs")}. */
    public Sweep tensorBoard(String folder) {
        return tensorBoard(FileNames.path("tensorBoard(folder)", folder));
    }

    /**
     * Takes the runs that {@link Results#publish} wrote to this file, and computes only the others, such as those of one
     * more algorithm. A run is found by its experiment, rate, seed, rounds and budget, not by its name. The file is read
     * now and never written. Data are loaded only for runs that are computed; {@link #run} rejects them if they differ
     * from those of the published runs.
     *
     * <p>A file that was cut, or has lost a row or a value, is refused. To edit one on purpose,
     * remove its last column, {@code cells.count}.
     */
    public Sweep reuse(Path published) {
        return at(RunPlaces::published).to(new PublishedRuns(List.of(Arguments.required("reuse", published))));
    }

    /** As {@link #reuse(Path)}, by the file's name: {@code reuse("published.csv")}. */
    public Sweep reuse(String published) {
        return reuse(FileNames.path("reuse(published)", published));
    }

    /**
     * Does the runs on other machines, such as {@code Cluster.spark("spark://head:7077")}, with the same results. Changes
     * such as {@code e -> e.dirichlet(0.1)} are applied here; what they give has to consist of records.
     */
    public Sweep on(Cluster cluster) {
        return at(RunPlaces::cluster).to(Arguments.required("on", cluster)::run);
    }

    /** Runs every cell for this many rounds, >= 0. After an interrupt, {@link Results#run} continues. */
    public Results run(int rounds) {
        SweepPlan plan = SweepPlan.of(inside(), rounds);
        return new Results(new SweepTrials(plan, new ReuseCheck())).run();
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
        return with(SweepSettings::steps).to(steps).run(steps);
    }

    /** The experiment, its factors and seeds. */
    @Override
    public String toString() {
        return inside().toString();
    }

    private Sweep more(String factor, String name, UnaryOperator<Experiment> change) {
        return new Sweep(inside().more(factor, name, Experiment.ofSettings(Arguments.required(factor, change))));
    }
}
