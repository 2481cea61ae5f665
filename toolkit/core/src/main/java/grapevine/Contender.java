package grapevine;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.core.LocalWork;
import grapevine.core.measures.TargetCost;
import grapevine.data.Source;
import grapevine.lab.keys.KeyInputs;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.FileContents;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.DataIdentity;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.RunIdentity;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;

/**
 * One side of a {@link Claim}: an experiment or any other computation, with the hyperparameter that is tuned for it.
 * Immutable.
 *
 * <pre>{@code
 *   Contender.of("FedAvg", Experiment.federated(20, 5).algorithm(new FedAvg()), 100).rates(0.03, 0.1, 0.3)
 *   Contender.of("search", "search(step)", (step, seed, heldOut) -> new Contender.Outcome(error, evaluations))
 *       .tune("step", 0.01, 0.1, 1)
 * }</pre>
 */
public final class Contender {
    static final String RATE = "learning rate", GRADIENTS = "gradients";
    private static final List<String> UNITS = List.of(GRADIENTS, "bytes", "messages", "time", "rounds");

    /**
     * What one run gave.
     *
     * @param value the metric of the claim; NaN if the run diverged
     * @param cost what the run spent, in the unit of {@link Claim#budget}; NaN for a floor that does nothing
     */
    public record Outcome(double value, double cost) {}

    /** A computation that is no {@link Experiment}. */
    @FunctionalInterface
    public interface Trial {
        /**
         * Runs it once.
         *
         * @param hyperparameter the value to use; NaN if nothing is tuned
         * @param seed the source of all randomness, the same for all contenders
         * @param heldOut true while tuning: score on held-out examples then, never on the test examples
         */
        Outcome run(double hyperparameter, long seed, boolean heldOut);
    }

    /**
     * The settings of the contender.
     *
     * @param experiment null for a trial
     * @param code describes the trial; null for an experiment
     * @param measure null: the last mean of the claim's metric
     */
    record Parts(
            String name,
            Experiment experiment,
            int rounds,
            long bytes,
            double time,
            String code,
            Trial trial,
            String parameter,
            List<Double> grid,
            BiFunction<Experiment, Double, Experiment> change,
            ToDoubleFunction<Run> measure) {}

    final Parts parts;

    private Contender(Parts parts) {
        this.parts = parts;
    }

    /** An experiment that runs for this many rounds, >= 0. It is tuned on a held-out fifth of its training examples. */
    public static Contender of(String name, Experiment experiment, int rounds) {
        Arguments.required("of", name);
        Arguments.required("of", experiment);
        Arguments.requireRounds(rounds);
        return new Contender(
                new Parts(name, experiment, rounds, Job.UNLIMITED, 0, null, null, "", List.of(), null, null));
    }

    /**
     * Any other computation.
     *
     * @param code says what is computed, with all its settings; {@link Claim#saveTo} finds its runs by this text and,
     *     if the trial was typed into a cell, by its code
     */
    public static Contender of(String name, String code, Trial trial) {
        for (Object given : new Object[] {name, code, trial}) Arguments.required("of", given);
        return new Contender(new Parts(name, null, 0, Job.UNLIMITED, 0, code, trial, "", List.of(), null, null));
    }

    private Contender with(String part, Object value) {
        Map<String, Object> values = Records.components(parts);
        values.put(part, value);
        return new Contender(Records.rebuild(Parts.class, values));
    }

    private Contender experimentWith(String call, String part, Object value) {
        require(parts.experiment != null, call + " needs an experiment, got the trial " + Quoted.of(parts.name));
        return with(part, value);
    }

    /** Tunes the learning rate on this grid; see {@link #tune(String, double...)}. */
    public Contender rates(double... grid) {
        return parts.trial != null ? tune(RATE, grid) : tune(RATE, Experiment::learningRate, grid);
    }

    /**
     * Tunes the hyperparameter of a trial on a grid of numbers > 0. While the best lies at an end, the next one beyond it
     * is tried, up to four times. A grid of one number fixes the value.
     */
    public Contender tune(String parameter, double... grid) {
        require(
                parts.trial != null,
                "tune(parameter, grid) needs a trial, got an experiment; call tune(parameter, change, grid)");
        return withGrid(parameter, grid);
    }

    /** Tunes a hyperparameter of an experiment: {@code tune("mu", (e, mu) -> e.algorithm(new FedProx(0.1, mu)), 0.1, 1)}. */
    public Contender tune(String parameter, BiFunction<Experiment, Double, Experiment> change, double... grid) {
        Contender tuned = experimentWith("tune(parameter, change, grid)", "change", Arguments.required("tune", change))
                .withGrid(parameter, grid);
        for (double value : grid)
            require(
                    change.apply(parts.experiment, value) != null,
                    "tune(parameter, change, grid) needs a change that gives an experiment, got null");
        return tuned;
    }

    private Contender withGrid(String parameter, double... grid) {
        return with("parameter", Arguments.required("tune", parameter)).with("grid", sorted(grid));
    }

    static List<Double> sorted(double... grid) {
        require(
                grid != null && grid.length > 0 && Arrays.stream(grid).allMatch(v -> v > 0 && Double.isFinite(v)),
                "a grid needs at least one number, and finite numbers > 0, got " + Arrays.toString(grid));
        return Arrays.stream(grid).sorted().distinct().boxed().toList();
    }

    /** Ends the runs after their rounds, or earlier if all clients together would send more than these bytes, >= 0. */
    public Contender untilBytes(double bytes) {
        Arguments.requireBytes(bytes);
        return experimentWith("untilBytes(bytes)", "bytes", (long) bytes).with("time", 0.0);
    }

    /** Runs until this virtual time, > 0, instead of a number of rounds; see {@link Run#until}. */
    public Contender until(double time) {
        require(time > 0 && Double.isFinite(time), "until(time) needs a finite time > 0, got " + time);
        return experimentWith("until(time)", "time", time).with("bytes", Job.UNLIMITED);
    }

    /**
     * Computes the metric of the claim from the finished run, instead of reading its last mean. {@link Claim#saveTo}
     * finds these runs by the names of the contender and of the metric and, if the function was typed into a cell, by its
     * code. It repeats one of them before it reuses the others.
     */
    public Contender measuredBy(ToDoubleFunction<Run> measure) {
        return experimentWith("measuredBy(measure)", "measure", Arguments.required("measuredBy", measure));
    }

    /** Rejects a unit of cost that its runs do not count. */
    void requireUnit(String unit) {
        require(
                parts.experiment == null || UNITS.contains(unit),
                "budget(unit) needs one of " + String.join(", ", UNITS) + " for the experiment " + Quoted.of(parts.name)
                        + ", got " + Quoted.of(unit));
    }

    /** The data of an experiment; empty for a trial or a task. */
    Optional<Source> data() {
        return parts.experiment != null && parts.experiment.setup().learning() instanceof FromData from
                ? Optional.of(from.data())
                : Optional.empty();
    }

    private Experiment experiment(double value) {
        return Double.isNaN(value) ? parts.experiment : parts.change.apply(parts.experiment, value);
    }

    /** The experiment of one run. */
    Setup setup(double value, long seed, boolean heldOut) {
        Experiment set = experiment(value)
                .seed(seed)
                .evaluateEvery(parts.time > 0 ? Integer.MAX_VALUE : Math.max(1, parts.rounds));
        return heldOut ? set.setup().validated() : set.setup();
    }

    private String length() {
        if (parts.time > 0) return "until(" + parts.time + ")";
        return "run(" + parts.rounds + ")"
                + (parts.bytes == Job.UNLIMITED ? "" : ", at most " + parts.bytes + " bytes");
    }

    /** What runs with this value of the hyperparameter. */
    String code(double value) {
        if (parts.trial != null) return parts.code;
        Experiment set = experiment(value);
        return FileContents.hidden(set.toString(), set.setup()) + "." + length();
    }

    /** The {@link DataIdentity} of an experiment's data; empty for a trial. */
    String checksum() {
        return parts.trial != null ? "" : DataIdentity.of(parts.experiment.setup());
    }

    /** Identifies a run among saved ones. */
    StoredKey key(double value, long seed, boolean heldOut, String measured) {
        return key(value, seed, heldOut, measured, true);
    }

    /** Identifies a run without the contents of the data, which published runs name separately. */
    StoredKey publishedKey(double value, long seed, boolean heldOut, String measured) {
        return key(value, seed, heldOut, measured, false).map(PublishedRuns::key);
    }

    /** A function is told from others by the text of its trial or the name of its contender, and by its code in a cell. */
    private StoredKey key(double value, long seed, boolean heldOut, String measured, boolean withData) {
        Object function = parts.trial != null ? parts.trial : parts.measure;
        if (parts.trial != null)
            return StoredKey.of(
                    KeyInputs.ofFunction(parts.code + " " + List.of(value, seed, heldOut, measured), function));
        Setup setup = setup(value, seed, heldOut);
        // A key without "as drawn" stands for a cost in which the short last batch of an epoch counts as a full one.
        boolean recounted = measured.endsWith(" " + GRADIENTS)
                && setup.training().trainWith().stream().anyMatch(LocalWork.class::isInstance);
        // A key without "by round" stands for a target that was looked for only at the start and the end.
        boolean target =
                TargetCost.of(measured.substring(0, measured.lastIndexOf(' '))).isPresent();
        String name = function == null ? "" : " " + parts.name;
        String rest = length()
                + measured
                + (function != null)
                + (target ? " by round" : "")
                + name
                + (recounted ? " as drawn" : "");
        return RunIdentity.key(setup, withData ? DataIdentity.of(setup) : "", rest, function, name);
    }

    /** Its name. */
    @Override
    public String toString() {
        return parts.name;
    }
}
