package grapevine;

import grapevine.Judgement.Answer;
import grapevine.Judgement.Role;
import grapevine.base.Facades;
import grapevine.core.ConfidenceInterval;
import grapevine.lab.claims.ClaimRole;
import java.util.Arrays;
import java.util.List;

/** A judgement against its rival, as the page of verdicts sums it up. It is in this package to read the margins. */
public record ClaimEffect(Judgement judged) {
    public static final List<String> KINDS =
            List.of("yes", "weak yes", "no", "no difference", "at the margin", "too noisy");

    /** The system's lead in equivalence margins; positive if it is better. */
    public ConfidenceInterval lead() {
        return Facades.inside(judged).lead(ClaimRole.RIVAL).times(1 / unit());
    }

    /** By how many equivalence margins the claim lets the system be worse. */
    public double allowedLoss() {
        return Facades.inside(judged).allowedLoss(ClaimRole.RIVAL) / unit();
    }

    private double unit() {
        double margin = Facades.inside(judged).equivalenceMargin(ClaimRole.RIVAL);
        return judged.ratios() ? Math.log1p(margin) : margin;
    }

    /** The answer as one of {@link #KINDS}. */
    public String kind() {
        if (Facades.inside(judged).isAtMargin(ClaimRole.RIVAL)) return "at the margin";
        return weakness().isEmpty() ? judged.answer(Role.RIVAL).toString() : "weak yes";
    }

    /** The answer with its qualifications. */
    public String answer() {
        return weakness().isEmpty() ? Judgement.summary(judged).getString(0, 1) : kind() + ": " + weakness();
    }

    /** Why a yes says little about the system; empty for any other answer. */
    private String weakness() {
        if (judged.answer(Role.RIVAL) != Answer.YES) return "";
        boolean fixed = Arrays.stream(judged.values(Role.RIVAL)).distinct().count() == 1;
        if ((fixed || Facades.inside(judged).hasMargin(ClaimRole.RIVAL)) && controlPasses())
            return "the control passes too";
        return fixed ? "the rival's score is fixed" : "";
    }

    private boolean controlPasses() {
        ConfidenceInterval lead = ConfidenceInterval.paired(scaled(Role.CONTROL), scaled(Role.RIVAL))
                .times(Facades.inside(judged).data.highest() ? 1 : -1);
        return !Facades.inside(judged).data.controlIsRival()
                && lead.low() > -Facades.inside(judged).allowedLoss(ClaimRole.RIVAL);
    }

    private double[] scaled(Role role) {
        return Arrays.stream(judged.values(role))
                .map(value -> judged.ratios() ? Math.log(value) : value)
                .toArray();
    }
}
