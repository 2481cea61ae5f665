package grapevine.lab.claims;

import grapevine.core.Verdict;
import grapevine.core.measures.SeedCount;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** A judgement in words and tables. */
public final class JudgementTable {
    private final Evidence judgement;
    private final ClaimScores data;

    public JudgementTable(Evidence judgement) {
        this.judgement = judgement;
        this.data = judgement.data;
    }

    public static Table summary(List<Evidence> judgements) {
        Table table = Table.create(
                "claims", StringColumn.create("claim", judgements.stream().map(one -> one.data.statement())));
        for (ClaimRole role : Evidence.OTHERS)
            table.addColumns(StringColumn.create(
                    question(role), judgements.stream().map(one -> new JudgementTable(one).answer(role))));
        return table;
    }

    public Table table() {
        String better = data.highest() ? "higher" : "lower";
        return Table.create(
                data.statement() + ": " + answer(ClaimRole.RIVAL),
                column("role", ClaimRole::toString),
                column("contender", role -> judgement.side(role).name()),
                column("tuned", role -> judgement.side(role).tuned()),
                column(data.metric() + ", " + better + " is better", this::score),
                column(
                        "spent " + data.unit(),
                        role -> rounded(judgement.side(role).cost())),
                column(
                        data.ratios() ? "system / contender" : "system − contender",
                        role -> role == ClaimRole.SYSTEM ? "" : judgement.difference(role) + seeds("; ", role)),
                column("verdict", role -> role == ClaimRole.SYSTEM ? "" : comparison(role)));
    }

    /** What was found against another contender, as the title of a chart. */
    String finding(ClaimRole other) {
        String system = judgement.side(ClaimRole.SYSTEM).name(),
                name = judgement.side(other).name();
        String claimed = claimed(other) + (judgement.hasMargin(other) ? " of " : " than ") + name;
        if (judgement.isAtMargin(other)) return system + " trails " + name + " by about the margin, " + margin();
        return switch (judgement.answer(other)) {
            case YES -> system + " is " + claimed;
            case NO -> system + " is not " + claimed;
            case NO_DIFFERENCE -> system + " and " + name + " differ by less than " + negligible(other);
            case TOO_NOISY -> "Too noisy to tell if " + system + " is " + claimed;
        };
    }

    private static String question(ClaimRole other) {
        return switch (other) {
            case RIVAL -> "Does it hold?";
            case CONTROL -> "Does the idea help?";
            default -> "Better than the floor?";
        };
    }

    private String answer(ClaimRole other) {
        if (other == ClaimRole.CONTROL && judgement.hasMargin(other)) return "no control";
        ClaimAnswer answer = judgement.answer(other);
        if (answer == ClaimAnswer.NO_DIFFERENCE) return "no difference beyond " + negligible(other);
        boolean byInterval = judgement.side(ClaimRole.SYSTEM).diverged() == 0;
        return (judgement.isAtMargin(other) ? "at the margin" : answer.toString())
                + size(other)
                + (byInterval ? seeds(", on ", other) : "");
    }

    /** Says so after these words if a difference comes from only some of the seeds. */
    private String seeds(String before, ClaimRole other) {
        int paired = judgement.pairs(other).length, all = data.seeds().size();
        return paired == 0 || paired == all ? "" : before + SeedCount.of(paired, all);
    }

    private String comparison(ClaimRole other) {
        if (judgement.isAtMargin(other)) return "system is at the margin: worse by about " + margin();
        return switch (judgement.answer(other)) {
            case YES -> "system is " + claimed(other) + size(other);
            case NO -> "system is not " + claimed(other) + size(other);
            case NO_DIFFERENCE -> "no difference beyond " + negligible(other);
            case TOO_NOISY -> "too noisy to tell if " + claimed(other);
        };
    }

    /** Says so if a difference is certain, but too small to matter. */
    private String size(ClaimRole other) {
        if (!judgement.isNegligible(other)) return "";
        return (judgement.verdict(other) == Verdict.HOLDS ? ", by" : ", but worse by") + " less than "
                + negligible(other);
    }

    private String claimed(ClaimRole other) {
        return judgement.hasMargin(other) ? "within " + margin() : "better";
    }

    private String margin() {
        return amount(BigDecimal.valueOf(data.margin()));
    }

    private String negligible(ClaimRole other) {
        return amount(BigDecimal.valueOf(judgement.equivalenceMargin(other)).round(new MathContext(3)));
    }

    private String amount(BigDecimal margin) {
        BigDecimal shown = data.ratios() ? margin.add(BigDecimal.ONE) : margin;
        return (data.ratios() ? "a factor of " : "")
                + shown.stripTrailingZeros().toPlainString();
    }

    private static StringColumn column(String name, Function<ClaimRole, String> text) {
        return StringColumn.create(name, Arrays.stream(ClaimRole.values()).map(text));
    }

    private String score(ClaimRole role) {
        long diverged = judgement.side(role).diverged();
        int seeds = data.seeds().size();
        String failure =
                SeedCount.ofScores(data.metric(), judgement.values(role)).failure();
        if (diverged == seeds) return failure;
        return judgement.score(role) + (diverged == 0 ? "" : "; " + diverged + " of " + seeds + " " + failure);
    }

    private static String rounded(double cost) {
        if (!Double.isFinite(cost)) return "";
        BigDecimal three = BigDecimal.valueOf(cost).round(new MathContext(3)).stripTrailingZeros();
        return cost < 1000 ? three.toPlainString() : String.format(Locale.ROOT, "%,.0f", three);
    }
}
