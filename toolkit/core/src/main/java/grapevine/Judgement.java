package grapevine;

import grapevine.base.Records;
import grapevine.base.files.FileNames;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.charts.Band;
import grapevine.charts.Chart;
import grapevine.charts.Drawable;
import grapevine.charts.Scores;
import grapevine.charts.figure.DifferenceFigure;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.Range;
import grapevine.core.ConfidenceInterval;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Subject;
import grapevine.core.Verdict;
import grapevine.core.measures.SeedCount;
import grapevine.core.text.NumberText;
import grapevine.lab.formats.Corrections;
import grapevine.lab.setup.Arguments;
import grapevine.lab.store.PublishedRuns;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tech.tablesaw.api.Table;

/**
 * The numbers of a {@link Claim}, and its three answers: whether the statement holds against the rival, whether the idea
 * helps against the control, and whether the system beats the floor. A saved one opens without the data.
 *
 * <pre>{@code
 *   judgement.answer(Judgement.Role.RIVAL);   // yes, no, no difference or too noisy
 *   judgement.table();
 * }</pre>
 */
public final class Judgement implements Drawable {
    private static final double TINY = 1e-30; // stands for 0 in ratios
    private static final double NEGLIGIBLE = 0.01;
    static final List<Role> OTHERS = List.of(Role.RIVAL, Role.CONTROL, Role.FLOOR);

    /** The part that a contender plays in a claim. */
    public enum Role {
        /** The algorithm that the claim is about. */
        SYSTEM,
        /** What it is said to beat. */
        RIVAL,
        /** The system without its idea. */
        CONTROL,
        /** Training alone, or doing nothing. */
        FLOOR;

        /** In lower case. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What the comparison of the system with another contender shows; see {@link #answer}. */
    public enum Answer {
        /** The system is better or, in a claim with a {@link Claim#margin}, within it. */
        YES,
        /** The system is worse or, in a claim with a margin, beyond it; or it diverged. */
        NO,
        /** The interval contains 0 and stays within the {@link Claim#equivalenceMargin}: a precise null result. */
        NO_DIFFERENCE,
        /**
         * The interval allows both yes and no, and differences that would matter. Tables and charts say "at the margin"
         * instead if it shows that the system is worse, but by less than twice the claim's {@link Claim#margin}.
         */
        TOO_NOISY;

        /** In words, such as {@code too noisy}. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * The runs of one contender.
     *
     * @param chosen the value of the hyperparameter; NaN if there is none
     * @param tried the held-out score of each value
     * @param values the metric for each seed; NaN where the run diverged
     * @param cost the mean over seeds
     */
    @Persistent("saved judgements")
    record Side(
            Role role,
            String name,
            String code,
            String parameter,
            double chosen,
            Map<Double, Double> tried,
            List<Double> values,
            double cost) {

        long diverged() {
            return values.stream().filter(value -> !Double.isFinite(value)).count();
        }

        /** The chosen value, marked if a better one may lie beyond it. */
        String tuned() {
            if (Double.isNaN(chosen)) return "";
            String text = parameter + " " + NumberText.asTyped(chosen);
            if (tried.isEmpty()) return text + " (not tuned)";
            if (chosen == Collections.min(tried.keySet())) return text + " (lowest tried)";
            return chosen == Collections.max(tried.keySet()) ? text + " (highest tried)" : text;
        }
    }

    /**
     * All that is saved; the sides are in the order of the roles.
     *
     * @param equivalence the equivalence margin; 0: the default
     */
    @Persistent("saved judgements")
    record Data(
            String statement,
            String metric,
            boolean highest,
            boolean ratios,
            double margin,
            boolean controlIsRival,
            String unit,
            List<Long> seeds,
            List<Side> sides,
            @Added("0.0") double equivalence) {}

    final Data data;
    private final List<PublishedRuns.Entry> runs; // none if it was opened from a file
    private final int revision; // the earliest of its runs

    Judgement(Data data, List<PublishedRuns.Entry> runs) {
        this(
                data,
                runs,
                runs.stream().mapToInt(PublishedRuns.Entry::revision).min().orElse(Corrections.REVISION));
    }

    Judgement(Data data, List<PublishedRuns.Entry> runs, int revision) {
        this.revision = revision;
        this.data = data;
        this.runs = runs;
    }

    /** Opens a file that {@link #save} wrote. */
    public static Judgement from(Path file) {
        return JudgementFile.read(Arguments.required("from", file));
    }

    /** As {@link #from(Path)}, by the file's name: {@code from("claim.json")}. */
    public static Judgement from(String file) {
        return from(FileNames.path("from(file)", file));
    }

    /** Writes the score of every run and the code of every contender as JSON, completely or not at all. */
    public Judgement save(Path file) {
        JudgementFile.write(data, revision, Arguments.required("save", file));
        return this;
    }

    /** As {@link #save(Path)}, by the file's name: {@code save("claim.json")}. */
    public Judgement save(String file) {
        return save(FileNames.path("save(file)", file));
    }

    /**
     * Writes the score of every run, including those for tuning, as a CSV file for {@link Claim#reuse}.
     *
     * @throws IllegalArgumentException if a run has a part that {@link Claim#saveTo} does not save
     * @throws IllegalStateException if the judgement was opened from a file
     */
    public Judgement publish(Path path) {
        Arguments.required("publish", path);
        if (runs.isEmpty())
            throw new IllegalStateException(
                    "publish(path) needs the judgement that claim.run() gave, got one that was opened from a file");
        runs.forEach(run -> run.requireKey("save(file) writes any judgement"));
        PublishedRuns.write(runs, path);
        return this;
    }

    /** As {@link #publish(Path)}, by the file's name: {@code publish("published.csv")}. */
    public Judgement publish(String path) {
        return publish(FileNames.path("publish(path)", path));
    }

    /** The reported seeds, in the order of {@link #values}. */
    public List<Long> seeds() {
        return List.copyOf(data.seeds);
    }

    /** The value of the hyperparameter with which a contender ran; NaN if it has none. */
    public double chosen(Role role) {
        return side(role).chosen();
    }

    Side side(Role role) {
        Arguments.required("a judgement", role);
        return data.sides.stream().filter(side -> side.role == role).findFirst().orElseThrow();
    }

    /** The claim in words. */
    public String statement() {
        return data.statement;
    }

    /** The name of the metric. */
    public String metric() {
        return data.metric;
    }

    /** Whether the contenders are compared by ratios; see {@link Claim#ratios}. */
    public boolean ratios() {
        return data.ratios;
    }

    /** The call that runs a contender, with its tuned hyperparameter, and with "..." for what it quotes of your files. */
    public String code(Role role) {
        return side(role).code;
    }

    /** The metric of a contender for each seed; NaN where the run diverged. */
    public double[] values(Role role) {
        return side(role).values.stream().mapToDouble(value -> value).toArray();
    }

    /** The mean of a contender over the seeds that did not diverge; with ratios, the geometric mean. */
    public ConfidenceInterval score(Role role) {
        return unscaled(ConfidenceInterval.of(Arrays.stream(values(role))
                .filter(Double::isFinite)
                .map(this::scaled)
                .toArray()));
    }

    /**
     * The system minus another contender, paired by seed; with ratios, the system divided by it. Seeds with which either
     * diverged are left out, and {@link #table()} says how many remain.
     */
    public ConfidenceInterval difference(Role other) {
        return unscaled(scaledDifference(other));
    }

    private ConfidenceInterval scaledDifference(Role other) {
        return ConfidenceInterval.of(pairs(other));
    }

    /** The scaled difference for each seed with which neither diverged. */
    double[] pairs(Role other) {
        double[] system = values(Role.SYSTEM), others = values(other);
        return IntStream.range(0, system.length)
                .mapToDouble(k -> scaled(system[k]) - scaled(others[k]))
                .filter(Double::isFinite)
                .toArray();
    }

    private double scaled(double value) {
        return data.ratios ? Math.log(Math.max(TINY, value)) : value;
    }

    private ConfidenceInterval unscaled(ConfidenceInterval scaled) {
        return new ConfidenceInterval(unscaled(scaled.mean()), unscaled(scaled.low()), unscaled(scaled.high()));
    }

    private double unscaled(double scaled) {
        return data.ratios ? Math.exp(scaled) : scaled;
    }

    /**
     * Whether the system is better than another contender, or within the margin of the rival. A system that diverged with
     * any seed is not. Seeds with which only the other diverged are left out, unless that is all of them.
     */
    public Verdict verdict(Role other) {
        Records.require(
                other != Role.SYSTEM, "verdict(other) needs the rival, the control or the floor, got the system");
        if (side(Role.SYSTEM).diverged() > 0) return Verdict.DOES_NOT_HOLD;
        if (side(other).diverged() == data.seeds.size())
            return data.seeds.size() > 1 ? Verdict.HOLDS : Verdict.INCONCLUSIVE;
        return lead(other).above(-allowedLoss(other));
    }

    /** The scaled difference, with the sign that makes it positive if the system is better. */
    ConfidenceInterval lead(Role other) {
        return scaledDifference(other).times(data.highest ? 1 : -1);
    }

    /** By how much the system may be worse, on the scale of {@link #lead}. */
    double allowedLoss(Role other) {
        return hasMargin(other) ? (data.ratios ? Math.log1p(data.margin) : data.margin) : 0;
    }

    /** Whether the answer is open although the loss is known: its interval lies between 0 and twice the margin. */
    boolean isAtMargin(Role other) {
        ConfidenceInterval lead = lead(other);
        return answer(other) == Answer.TOO_NOISY && lead.high() < 0 && lead.low() > -2 * allowedLoss(other);
    }

    /**
     * The answer to one of the claim's three questions. Against the rival: does the statement hold? Against the control:
     * does the idea help? Against the floor: is the system better than it? It is {@link Answer#YES} exactly if {@link
     * #verdict(Role)} holds.
     */
    public Answer answer(Role other) {
        Records.require(
                other != Role.SYSTEM, "answer(other) needs the rival, the control or the floor, got the system");
        Verdict verdict = verdict(other);
        if (verdict == Verdict.HOLDS) return Answer.YES;
        ConfidenceInterval difference = scaledDifference(other);
        if (isNegligible(other) && difference.low() <= 0 && difference.high() >= 0) return Answer.NO_DIFFERENCE;
        return verdict == Verdict.DOES_NOT_HOLD ? Answer.NO : Answer.TOO_NOISY;
    }

    /** Whether all of the interval lies within the equivalence margin; never if a margin or a divergence decides. */
    boolean isNegligible(Role other) {
        if (hasMargin(other) || side(Role.SYSTEM).diverged() + side(other).diverged() > 0) return false;
        double bound = data.ratios ? Math.log1p(equivalenceMargin(other)) : equivalenceMargin(other);
        ConfidenceInterval difference = scaledDifference(other);
        return difference.low() >= -bound && difference.high() <= bound;
    }

    /** See {@link Claim#equivalenceMargin}. */
    double equivalenceMargin(Role other) {
        if (data.equivalence > 0) return data.equivalence;
        if (data.margin > 0) return data.margin;
        boolean shares = data.highest
                && data.sides.stream().flatMap(side -> side.values.stream()).noneMatch(value -> value < 0 || value > 1);
        return data.ratios || shares
                ? NEGLIGIBLE
                : NEGLIGIBLE * Math.abs(score(other).mean());
    }

    boolean hasMargin(Role other) {
        return data.margin > 0 && (other == Role.RIVAL || (other == Role.CONTROL && data.controlIsRival));
    }

    /**
     * Holds if it does against the rival, the control and the floor; does not hold if it does not against one. For the
     * statement alone, ask {@code answer(Role.RIVAL)}.
     */
    public Verdict verdict() {
        return Verdict.all(OTHERS.stream().map(this::verdict).toArray(Verdict[]::new));
    }

    /** A row per contender: its tuned hyperparameter, score and cost, and how the system compares with it. */
    public Table table() {
        return new JudgementTable(this).table();
    }

    /** A row for each of these judgements, with its statement and its three answers. */
    public static Table summary(Judgement... judgements) {
        Stream.of(Arguments.required("summary", judgements)).forEach(one -> Arguments.required("summary", one));
        return JudgementTable.summary(List.of(judgements));
    }

    /** A dot per contender that did not diverge, with a bar for the range over seeds and a note if some diverged. */
    @Override
    public Chart chart() {
        Map<String, Map<String, History>> dots = new LinkedHashMap<>();
        for (Side side : data.sides) {
            double[] finite =
                    Arrays.stream(values(side.role)).filter(Double::isFinite).toArray();
            List<Measurement> last = List.of(new Measurement(0, 0, 0, 0, Map.of(data.metric, finite)));
            String missing = SeedCount.ofScores(data.metric, values(side.role)).text();
            History seeds = new History(last, new Subject("", List.of(), true, List.of(), missing));
            dots.put(
                    side.role + ": " + side.name,
                    Map.of("", finite.length > 0 ? seeds : MissingSeeds.leftOut(seeds, missing)));
        }
        if (!hasChart()) throw new IllegalStateException("chart() needs a run that did not diverge, got none");
        return Scores.of(List.of(""), dots, data.metric, Band.RANGE)
                .title(new JudgementTable(this).finding(Role.RIVAL))
                .subtitle("mean and range over " + data.seeds.size() + " seeds");
    }

    /**
     * The evidence for one answer: the system's {@link #difference} from another contender with each seed, and the mean with
     * its 95 % interval. A dashed line marks what the interval has to clear, which is a tie or the claim's margin.
     *
     * @throws IllegalArgumentException for the system itself
     * @throws IllegalStateException if one of the two diverged with each seed
     */
    public Chart chart(Role other) {
        Records.require(other != Role.SYSTEM, "chart(other) needs the rival, the control or the floor, got the system");
        double[] pairs = Arrays.stream(pairs(other)).map(this::unscaled).toArray();
        if (pairs.length == 0)
            throw new IllegalStateException("chart(other) needs a seed with which neither the system nor the " + other
                    + " diverged, got none; table() counts the diverged runs");
        double threshold = unscaled(data.highest ? 0 - allowedLoss(other) : allowedLoss(other));
        Range height = DifferenceFigure.height(pairs, difference(other), threshold);
        String seeds = pairs.length == data.seeds.size() ? "seeds" : SeedCount.of(pairs.length, data.seeds.size());
        return Chart.of(DifferenceFigure.of(pairs, difference(other), threshold))
                .x(x -> x.title(seeds + " in order")
                        .ticks(IntStream.of(1, pairs.length)
                                .distinct()
                                .asDoubleStream()
                                .toArray()))
                .y(y -> data.ratios
                        ? y.log().title("system / " + other)
                        : y.range(height.low(), height.high()).title("system − " + other))
                .title(new JudgementTable(this).finding(other))
                .subtitle((pairs.length > 1 ? "mean and 95 % interval; " : "") + (data.highest ? "higher" : "lower")
                        + " is better; dashed: " + (hasMargin(other) ? "the margin" : "a tie"));
    }

    @Override
    public boolean hasChart() {
        return data.sides.stream().anyMatch(side -> side.diverged() < data.seeds.size());
    }

    /** The statement, its answer and the table. */
    @Override
    public String toString() {
        return table().printAll();
    }
}
