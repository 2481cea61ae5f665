package grapevine.lab.claims;

import grapevine.base.Records;
import grapevine.core.ConfidenceInterval;
import grapevine.core.Verdict;
import grapevine.lab.claims.ClaimScores.Side;
import grapevine.lab.formats.Corrections;
import grapevine.lab.setup.Arguments;
import grapevine.lab.store.PublishedRuns;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The inside of a {@code Judgement}: the intervals and answers that follow from the scores of a claim. */
public final class Evidence {

    private static final double TINY = 1e-30; // stands for 0 in ratios

    private static final double NEGLIGIBLE = 0.01;

    static final List<ClaimRole> OTHERS = List.of(ClaimRole.RIVAL, ClaimRole.CONTROL, ClaimRole.FLOOR);

    public final ClaimScores data;
    private final List<PublishedRuns.Entry> runs; // none if it was opened from a file
    private final PublishedRuns reused;
    final int revision; // under whose rules its scores hold

    public Evidence(ClaimScores data, List<PublishedRuns.Entry> runs) {
        this(data, runs, new PublishedRuns(List.of()), Corrections.REVISION);
    }

    Evidence(ClaimScores data, List<PublishedRuns.Entry> runs, PublishedRuns reused, int revision) {
        this.reused = reused;
        this.data = data;
        this.runs = runs;
        this.revision = revision;
    }

    public void publish(Path path) {
        Arguments.required("publish", path);
        if (runs.isEmpty())
            throw new IllegalStateException(
                    "publish(path) needs the judgement that claim.run() gave, got one that was opened from a file");
        runs.forEach(run -> run.requireKey("save(file) writes any judgement"));
        reused.publish(runs, path);
    }

    public Side side(ClaimRole role) {

        return data.sides().stream()
                .filter(side -> side.role() == role)
                .findFirst()
                .orElseThrow();
    }

    public double[] values(ClaimRole role) {
        return side(role).values().stream().mapToDouble(value -> value).toArray();
    }

    public ConfidenceInterval score(ClaimRole role) {
        return unscaled(ConfidenceInterval.of(Arrays.stream(values(role))
                .filter(Double::isFinite)
                .map(this::scaled)
                .toArray()));
    }

    public ConfidenceInterval difference(ClaimRole other) {
        return unscaled(scaledDifference(other));
    }

    private ConfidenceInterval scaledDifference(ClaimRole other) {
        return ConfidenceInterval.of(pairs(other));
    }

    /** The scaled difference for each seed with which neither diverged. */
    double[] pairs(ClaimRole other) {
        double[] system = values(ClaimRole.SYSTEM), others = values(other);
        return IntStream.range(0, system.length)
                .mapToDouble(k -> scaled(system[k]) - scaled(others[k]))
                .filter(Double::isFinite)
                .toArray();
    }

    private double scaled(double value) {
        return data.ratios() ? Math.log(Math.max(TINY, value)) : value;
    }

    private ConfidenceInterval unscaled(ConfidenceInterval scaled) {
        return new ConfidenceInterval(unscaled(scaled.mean()), unscaled(scaled.low()), unscaled(scaled.high()));
    }

    double unscaled(double scaled) {
        return data.ratios() ? Math.exp(scaled) : scaled;
    }

    /**
     * Whether the system is better than another contender, or within the margin of the rival. A system that diverged with
     * any seed is not. Seeds with which only the other diverged are left out, unless that is all of them.
     */
    public Verdict verdict(ClaimRole other) {
        Records.require(
                other != ClaimRole.SYSTEM, "verdict(other) needs the rival, the control or the floor, got the system");
        if (side(ClaimRole.SYSTEM).diverged() > 0) return Verdict.DOES_NOT_HOLD;
        if (side(other).diverged() == data.seeds().size())
            return data.seeds().size() > 1 ? Verdict.HOLDS : Verdict.INCONCLUSIVE;
        return lead(other).above(-allowedLoss(other));
    }

    /** The scaled difference, with the sign that makes it positive if the system is better. */
    public ConfidenceInterval lead(ClaimRole other) {
        return scaledDifference(other).times(data.highest() ? 1 : -1);
    }

    /** By how much the system may be worse, on the scale of {@link #lead}. */
    public double allowedLoss(ClaimRole other) {
        return hasMargin(other) ? (data.ratios() ? Math.log1p(data.margin()) : data.margin()) : 0;
    }

    /** Whether the answer is open although the loss is known: its interval lies between 0 and twice the margin. */
    public boolean isAtMargin(ClaimRole other) {
        ConfidenceInterval lead = lead(other);
        return answer(other) == ClaimAnswer.TOO_NOISY && lead.high() < 0 && lead.low() > -2 * allowedLoss(other);
    }

    public ClaimAnswer answer(ClaimRole other) {
        Records.require(
                other != ClaimRole.SYSTEM, "answer(other) needs the rival, the control or the floor, got the system");
        Verdict verdict = verdict(other);
        if (verdict == Verdict.HOLDS) return ClaimAnswer.YES;
        ConfidenceInterval difference = scaledDifference(other);
        if (isNegligible(other) && difference.low() <= 0 && difference.high() >= 0) return ClaimAnswer.NO_DIFFERENCE;
        return verdict == Verdict.DOES_NOT_HOLD ? ClaimAnswer.NO : ClaimAnswer.TOO_NOISY;
    }

    /** Whether all of the interval lies within the equivalence margin; never if a margin or a divergence decides. */
    boolean isNegligible(ClaimRole other) {
        if (hasMargin(other) || side(ClaimRole.SYSTEM).diverged() + side(other).diverged() > 0) return false;
        double bound = data.ratios() ? Math.log1p(equivalenceMargin(other)) : equivalenceMargin(other);
        ConfidenceInterval difference = scaledDifference(other);
        return difference.low() >= -bound && difference.high() <= bound;
    }

    /** See {@code Claim.equivalenceMargin}. */
    public double equivalenceMargin(ClaimRole other) {
        if (data.equivalence() > 0) return data.equivalence();
        if (data.margin() > 0) return data.margin();
        boolean shares = data.highest()
                && data.sides().stream()
                        .flatMap(side -> side.values().stream())
                        .noneMatch(value -> value < 0 || value > 1);
        return data.ratios() || shares
                ? NEGLIGIBLE
                : NEGLIGIBLE * Math.abs(score(other).mean());
    }

    public boolean hasMargin(ClaimRole other) {
        return data.margin() > 0 && (other == ClaimRole.RIVAL || (other == ClaimRole.CONTROL && data.controlIsRival()));
    }

    public Verdict verdict() {
        return Verdict.all(OTHERS.stream().map(this::verdict).toArray(Verdict[]::new));
    }

    public boolean hasChart() {
        return data.sides().stream()
                .anyMatch(side -> side.diverged() < data.seeds().size());
    }
}
