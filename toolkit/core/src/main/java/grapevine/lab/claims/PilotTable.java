package grapevine.lab.claims;

import grapevine.base.Notice;
import grapevine.core.measures.SeedCount;
import grapevine.core.text.ColumnNames;
import grapevine.lab.trials.Scoring;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.numbers.NumberColumnFormatter;

/** The held-out scores and the costs with which the contenders of a claim are tuned. */
public final class PilotTable {
    private static final int DECIMALS = 6;

    private PilotTable() {}

    public static Table of(ClaimTrials trials) {
        trials.pilot();
        ClaimPlan claim = trials.claim;
        StringColumn roles = StringColumn.create("role"), names = StringColumn.create("name");
        StringColumn chosen = StringColumn.create("chosen");
        DoubleColumn values = DoubleColumn.create("hyperparameter"), costs = DoubleColumn.create(claim.unit());
        DoubleColumn scores = DoubleColumn.create("held-out " + claim.goal().metric());
        Map<ClaimRole, Double> spent = new EnumMap<>(ClaimRole.class);
        claim.contenders().forEach((role, contender) -> {
            ClaimTrials.Search tuning = trials.tune(contender);
            Map<Double, Scoring.Score> tried = new TreeMap<>(tuning.tried());
            if (tried.isEmpty()) tried.put(tuning.chosen(), trials.mean(trials.heldOut(contender, tuning.chosen())));
            spent.put(role, tried.get(tuning.chosen()).cost());
            tried.forEach((value, outcome) -> {
                roles.append(role.toString());
                names.append(contender.toString());
                values.append(value);
                scores.append(outcome.value());
                costs.append(outcome.cost());
                String missing = SeedCount.ofScores(
                                claim.goal().metric(),
                                trials.known(trials.heldOut(contender, value)).stream()
                                        .mapToDouble(Scoring.Score::value)
                                        .toArray())
                        .text();
                chosen.append(
                        value.equals(tuning.chosen()) ? "yes" + (missing.isEmpty() ? "" : "; " + missing) : missing);
            });
        });
        trials.overspent(spent, ClaimTrials.OVERSPEND).ifPresent(Notice.PILOT_OVERSPENDS::print);
        scores.setPrintFormatter(NumberColumnFormatter.fixedWithGrouping(DECIMALS));
        costs.setPrintFormatter(NumberColumnFormatter.fixedWithGrouping(costs.max() >= 1000 ? 0 : 2));
        Table table = Table.create(claim.statement(), roles, names, values, scores, chosen);
        costs.setName(ColumnNames.unique(claim.unit(), table.columnNames()));
        return table.insertColumn(table.columnIndex(chosen), costs);
    }
}
