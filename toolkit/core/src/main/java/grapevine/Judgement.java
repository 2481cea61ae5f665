package grapevine;

import grapevine.base.Facade;
import grapevine.base.Facades;
import grapevine.base.files.FileNames;
import grapevine.charts.Chart;
import grapevine.charts.Drawable;
import grapevine.core.ConfidenceInterval;
import grapevine.core.Verdict;
import grapevine.lab.claims.ClaimRole;
import grapevine.lab.claims.Evidence;
import grapevine.lab.claims.EvidenceCharts;
import grapevine.lab.claims.JudgementFile;
import grapevine.lab.claims.JudgementTable;
import grapevine.lab.setup.Arguments;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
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
public final class Judgement extends Facade<Evidence> implements Drawable {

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

    Judgement(Evidence evidence) {
        super(evidence);
    }

    static ClaimRole of(String call, Role role) {
        return ClaimRole.valueOf(Arguments.required(call, role).name());
    }

    private static ClaimRole of(Role role) {
        return of("a judgement", role);
    }

    /** Opens a file that {@link #save} wrote. */
    public static Judgement from(Path file) {
        return new Judgement(JudgementFile.read(Arguments.required("from", file)));
    }

    /** As {@link #from(Path)}, by the file's name: {@code from("claim.json")}. */
    public static Judgement from(String file) {
        return from(FileNames.path("from(file)", file));
    }

    /** Writes the score of every run and the code of every contender as JSON, completely or not at all. */
    public Judgement save(Path file) {
        JudgementFile.write(inside(), Arguments.required("save", file));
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
        inside().publish(path);
        return this;
    }

    /** As {@link #publish(Path)}, by the file's name: {@code publish("published.csv")}. */
    public Judgement publish(String path) {
        return publish(FileNames.path("publish(path)", path));
    }

    /** The reported seeds, in the order of {@link #values}. */
    public List<Long> seeds() {
        return List.copyOf(inside().data.seeds());
    }

    /** The value of the hyperparameter with which a contender ran; NaN if it has none. */
    public double chosen(Role role) {
        return inside().side(of(role)).chosen();
    }

    /** The claim in words. */
    public String statement() {
        return inside().data.statement();
    }

    /** The name of the metric. */
    public String metric() {
        return inside().data.metric();
    }

    /** Whether the contenders are compared by ratios; see {@link Claim#ratios}. */
    public boolean ratios() {
        return inside().data.ratios();
    }

    /** The call that runs a contender, with its tuned hyperparameter, and with "..." for what it quotes of your files. */
    public String code(Role role) {
        return inside().side(of(role)).code();
    }

    /** The metric of a contender for each seed; NaN where the run diverged. */
    public double[] values(Role role) {
        return inside().values(of(role));
    }

    /** The mean of a contender over the seeds that did not diverge; with ratios, the geometric mean. */
    public ConfidenceInterval score(Role role) {
        return inside().score(of(role));
    }

    /**
     * The system minus another contender, paired by seed; with ratios, the system divided by it. Seeds with which either
     * diverged are left out, and {@link #table()} says how many remain.
     */
    public ConfidenceInterval difference(Role other) {
        return inside().difference(of(other));
    }

    /**
     * Whether the system is better than another contender, or within the margin of the rival. A system that diverged with
     * any seed is not. Seeds with which only the other diverged are left out, unless that is all of them.
     */
    public Verdict verdict(Role other) {
        return inside().verdict(of(other));
    }

    /**
     * The answer to one of the claim's three questions. Against the rival: does the statement hold? Against the control:
     * does the idea help? Against the floor: is the system better than it? It is {@link Answer#YES} exactly if {@link
     * #verdict(Role)} holds.
     */
    public Answer answer(Role other) {
        return Answer.valueOf(inside().answer(of(other)).name());
    }

    /**
     * Holds if it does against the rival, the control and the floor; does not hold if it does not against one. For the
     * statement alone, ask {@code answer(Role.RIVAL)}.
     */
    public Verdict verdict() {
        return inside().verdict();
    }

    /** A row per contender: its tuned hyperparameter, score and cost, and how the system compares with it. */
    public Table table() {
        return new JudgementTable(inside()).table();
    }

    /** A row for each of these judgements, with its statement and its three answers. */
    public static Table summary(Judgement... judgements) {
        return JudgementTable.summary(Stream.of(Arguments.required("summary", judgements))
                .map(one -> Facades.inside(Arguments.required("summary", one)))
                .toList());
    }

    /** A dot per contender that did not diverge, with a bar for the range over seeds and a note if some diverged. */
    @Override
    public Chart chart() {
        return new EvidenceCharts(inside()).scores();
    }

    /**
     * The evidence for one answer: the system's {@link #difference} from another contender with each seed, and the mean with
     * its 95 % interval. A dashed line marks what the interval has to clear, which is a tie or the claim's margin.
     *
     * @throws IllegalArgumentException for the system itself
     * @throws IllegalStateException if one of the two diverged with each seed
     */
    public Chart chart(Role other) {
        return new EvidenceCharts(inside()).differences(of(other));
    }

    @Override
    public boolean hasChart() {
        return inside().hasChart();
    }

    /** The statement, its answer and the table. */
    @Override
    public String toString() {
        return table().printAll();
    }
}
