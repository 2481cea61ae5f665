package grapevine;

import static grapevine.base.Records.require;

import grapevine.Judgement.Role;
import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.base.Facade;
import grapevine.base.Facades;
import grapevine.base.Quoted;
import grapevine.base.files.FileNames;
import grapevine.lab.claims.ClaimPlan;
import grapevine.lab.claims.ClaimRole;
import grapevine.lab.claims.ClaimTrials;
import grapevine.lab.claims.ContenderSettings;
import grapevine.lab.claims.PilotTable;
import grapevine.lab.report.Goal;
import grapevine.lab.setup.Arguments;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.trials.RunPlaces;
import grapevine.lab.trials.Scoring;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tech.tablesaw.api.Table;

/**
 * A claim about an algorithm, judged as a reviewer would. Immutable; {@link #run} measures it.
 *
 * <pre>{@code
 *   var ring = Experiment.ring(8).dirichlet(0.1).model("softmax");
 *   Claim.that("KL-Adam is more accurate than gossip SGD under label skew")
 *       .system(Contender.of("KL-Adam", ring.klAdam(), 60))
 *       .rival(Contender.of("gossip SGD", ring.gossipSgd(), 60))
 *       .control(Contender.of("Euclidean Adam", ring.euclideanAdam(), 60))
 *       .floor(Contender.of("alone", ring.algorithm(new LocalOnly()), 60))
 *       .rates(0.03, 0.1, 0.3).run().table()
 * }</pre>
 *
 * <ol>
 *   <li>Each contender is tuned on a grid of the same size, on held-out examples, with a seed that is not reported,
 *       by the same search as in a {@link Sweep}.
 *   <li>The system may spend at most 5 % more than each of the others, in the unit of {@link #budget}.
 *   <li>All run with the same {@link #seeds}. The 95 % intervals of the paired differences answer three questions: whether
 *       the statement holds against the rival, whether the idea helps against the control, and whether the system beats
 *       the floor; see {@link Judgement#answer}.
 * </ol>
 */
public final class Claim extends Facade<ClaimPlan> {

    private Claim(ClaimPlan plan) {
        super(plan);
    }

    private <T> Change<Claim, T> with(Component<ClaimPlan, T> setting) {
        return value -> new Claim(inside().with(setting).to(value));
    }

    private <T> Change<Claim, T> at(Component<RunPlaces, T> place) {
        return value -> with(ClaimPlan::places).to(inside().places().with(place).to(value));
    }

    /** A claim of higher accuracy for an equal number of gradients, with the seeds 101 to 105. */
    public static Claim that(String statement) {
        return new Claim(new ClaimPlan(
                Arguments.required("that", statement),
                new Goal("accuracy", true),
                Map.of(),
                List.of(),
                0,
                0,
                false,
                Scoring.GRADIENTS,
                List.of(101L, 102L, 103L, 104L, 105L),
                List.of(1000L),
                true,
                RunPlaces.here(),
                Contender.FUNCTIONS));
    }

    private Claim as(ClaimRole role, Contender contender) {
        return new Claim(inside().plus(role, Facades.inside(Arguments.required(role.toString(), contender))));
    }

    /** The algorithm that the claim is about. */
    public Claim system(Contender system) {
        return as(ClaimRole.SYSTEM, system);
    }

    /** What the system is said to beat. */
    public Claim rival(Contender rival) {
        return as(ClaimRole.RIVAL, rival);
    }

    /** The system without its idea, and otherwise unchanged. It may be the rival. */
    public Claim control(Contender control) {
        return as(ClaimRole.CONTROL, control);
    }

    /** Clients that train alone or, where there are none, what doing nothing scores. */
    public Claim floor(Contender floor) {
        return as(ClaimRole.FLOOR, floor);
    }

    /** The metric, of which more is better. */
    public Claim highest(String metric) {
        return with(ClaimPlan::goal).to(new Goal(Arguments.required("highest", metric), true));
    }

    /** The metric, of which less is better. */
    public Claim lowest(String metric) {
        return with(ClaimPlan::goal).to(new Goal(Arguments.required("lowest", metric), false));
    }

    /** The default grid of learning rates for all experiments. */
    public Claim rates(double... grid) {
        return with(ClaimPlan::rates).to(ContenderSettings.sorted(grid));
    }

    /**
     * Claims only that the system is nearly as good as the rival: worse by less than this margin, > 0, in the unit of the
     * metric. With {@link #ratios}, 0.1 allows a factor of 1.1. It must still beat the floor, and the control unless that
     * is the same object as the rival.
     *
     * <p>If the system is certainly behind, by less than twice the margin, but the interval
     * contains the margin, tables say "at the margin", and the answer is too noisy.
     */
    public Claim margin(double margin) {
        require(margin > 0 && Double.isFinite(margin), "margin(margin) needs a finite number > 0, got " + margin);
        return with(ClaimPlan::margin).to(margin);
    }

    /**
     * The largest difference that does not matter, > 0, in the unit of the metric; with {@link #ratios}, 0.1 is a factor of
     * 1.1. An interval around 0 that stays within it is answered with "no difference", and a wider one with "too noisy".
     * It changes no verdict. The default is the claim's {@link #margin} if it has one; otherwise 0.01 for scores between 0
     * and 1 of which more is better, and 1 % for other metrics.
     */
    public Claim equivalenceMargin(double margin) {
        require(
                margin > 0 && Double.isFinite(margin),
                "equivalenceMargin(margin) needs a finite number > 0, got " + margin);
        return with(ClaimPlan::equivalence).to(margin);
    }

    /** Compares by ratios instead of differences, for positive metrics that span powers of ten, such as errors. */
    public Claim ratios() {
        return with(ClaimPlan::ratios).to(true);
    }

    /**
     * The unit in which the system may not spend more than the others. Experiments count {@code gradients} (one per
     * example and local step), {@code bytes}, {@code messages}, virtual {@code time} and {@code rounds}; a trial counts
     * whatever it likes. The floor sends nothing, so its bytes and messages are not compared.
     */
    public Claim budget(String unit) {
        return with(ClaimPlan::unit).to(Arguments.required("budget", unit));
    }

    /**
     * The reported seeds, by default 101 to 105. Choose seeds with which no setting was chosen, and fix their number
     * before the first run. Five find a difference of one standard deviation in 4 of 10 cases, and twenty in 99 of 100.
     */
    public Claim seeds(long... reported) {
        List<Long> seeds =
                Arrays.stream(Arguments.required("seeds", reported)).boxed().toList();
        require(
                areOtherSeeds(seeds, inside().tuningSeeds()),
                "seeds(seeds) needs different seeds, and not the tuning seed " + listed(inside().tuningSeeds())
                        + ", got " + seeds);
        return with(ClaimPlan::seeds).to(seeds);
    }

    /** The seeds for tuning, by default 1000. The value with the best mean wins, and one that diverges with any loses. */
    public Claim tunedOn(long... tuning) {
        List<Long> seeds =
                Arrays.stream(Arguments.required("tunedOn", tuning)).boxed().toList();
        require(
                areOtherSeeds(seeds, inside().seeds()),
                "tunedOn(seeds) needs different seeds, and not the reported seed " + listed(inside().seeds()) + ", got "
                        + seeds);
        return with(ClaimPlan::tuningSeeds).to(seeds);
    }

    private static boolean areOtherSeeds(List<Long> seeds, List<Long> taken) {
        return !seeds.isEmpty()
                && seeds.stream().distinct().count() == seeds.size()
                && Collections.disjoint(seeds, taken);
    }

    private static String listed(List<Long> seeds) {
        return Quoted.of(seeds.stream().map(String::valueOf).collect(Collectors.joining(" or ")));
    }

    /** Takes the middle of each grid instead of tuning, for a first look. */
    public Claim untuned() {
        return with(ClaimPlan::tuned).to(false);
    }

    /** Saves each run to a JSON file and skips those already in it, like {@link Sweep#saveTo}. */
    public Claim saveTo(Path file) {
        return at(RunPlaces::file).to(Arguments.required("saveTo", file));
    }

    /** As {@link #saveTo(Path)}, by the file's name: {@code saveTo("runs.json")}. */
    public Claim saveTo(String file) {
        return saveTo(FileNames.path("saveTo(file)", file));
    }

    /**
     * Takes the runs that {@link Judgement#publish} wrote to this file, and computes only the others, such as those of
     * another system. The file is read now and never written. {@link #run} rejects data that differ from those of the
     * published runs.
     */
    public Claim reuse(Path published) {
        return at(RunPlaces::published).to(new PublishedRuns(List.of(Arguments.required("reuse", published))));
    }

    /** As {@link #reuse(Path)}, by the file's name: {@code reuse("published.csv")}. */
    public Claim reuse(String published) {
        return reuse(FileNames.path("reuse(published)", published));
    }

    /**
     * Does the runs on other machines, with the same results, like {@link Sweep#on}. Trials and the functions of
     * {@link Contender#measuredBy} have to be records, since lambdas cannot be sent.
     *
     * <p>The runs go out in stages: first those for tuning, or without tuning those of one seed,
     * and then the final ones. The jobs of each stage are numbered from 0 again, so use the
     * commands that were printed last.
     */
    public Claim on(Cluster cluster) {
        return at(RunPlaces::cluster).to(Arguments.required("on", cluster)::run);
    }

    /**
     * Only tunes, and shows the held-out scores and the costs. Settle all settings with this, since it uses neither the
     * test examples nor the reported seeds.
     */
    public Table pilot() {
        return PilotTable.of(new ClaimTrials(inside()));
    }

    /**
     * Tunes, runs the reported seeds and judges.
     *
     * <p>It warns of each experiment whose runs end at chance level or with an exploded loss, which
     * changes no verdict. For reused runs, this check needs the metric accuracy, dice, macroAuc or
     * rmse. If all values of a grid diverge, the final runs use the lowest. If two score nearly the
     * same, other seeds or another processor can change which wins; tuning on more seeds makes that
     * rarer.
     *
     * @throws IllegalArgumentException if a contender is missing, the rival has no grid, the grids differ in size, or the system spends more
     *     than another contender
     * @throws IllegalStateException while runs wait in the file of {@link Cluster#file}
     */
    public Judgement run() {
        return new Judgement(new ClaimTrials(inside()).judge());
    }

    /**
     * The score of one run on the test examples, to check a judgement. It reads and writes no saved run.
     *
     * @param hyperparameter such as {@link Judgement#chosen}; NaN if the contender has no grid
     */
    public double score(Role role, double hyperparameter, long seed) {
        return inside().score(Judgement.of("score", role), hyperparameter, seed);
    }

    /** The statement. */
    @Override
    public String toString() {
        return inside().statement();
    }
}
