package grapevine.lab.cards;

import grapevine.charts.card.CardCell;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.CardTable;
import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import grapevine.core.text.NumberText;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.SweepParts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The card of a sweep: what it varies and tunes, and how many runs that makes. */
public final class SweepCard {

    private static final int VALUES = 11;

    private SweepCard() {}

    /**
     * The card of a sweep's plan.
     *
     * @param candidates the runs that tune each combination
     * @param notes sentences on where rates come from and runs go
     */
    public static CardPart of(
            String base,
            Setup setup,
            LoadedData loaded,
            SweepParts plan,
            List<Factor> varied,
            long candidates,
            List<String> notes) {
        CardTable table = new CardTable("", "factor", "count", "values");
        long combinations = 1;
        for (Factor factor : varied) {
            add(table, "vary", factor);
            combinations *= factor.levels().size();
        }
        plan.tunedOrNone().forEach(factor -> add(table, "tune", factor));
        if (plan.rates().length > 0)
            add(
                    table,
                    plan.rates().length > 1 ? "tune" : "set",
                    Factor.of(
                            "learning rate",
                            DoubleStream.of(plan.rates())
                                    .mapToObj(NumberText::asTyped)
                                    .toList()));
        add(
                table,
                "repeat",
                Factor.of(
                        "seed",
                        LongStream.of(plan.seeds()).mapToObj(Long::toString).toList()));
        String runs =
                NumberText.count(combinations, "combination") + " × " + NumberText.count(plan.seeds().length, "seed")
                        + " = " + NumberText.count(combinations * plan.seeds().length, "run") + ".";
        String goal = plan.goal() == null
                ? ""
                : " for the " + (plan.goal().highest() ? "highest " : "lowest ")
                        + plan.goal().metric();
        String tuning = "Tuning" + goal + " adds " + NumberText.count(combinations * candidates, "run")
                + " with the seed " + plan.tuningSeed()
                + (plan.rates().length > 1 ? ", and more where the best rate lies at an end of the grid." : ".");
        return CardPart.card(
                "Sweep of " + base,
                CardPart.section(
                        "Plan",
                        table.part(),
                        CardPart.note(runs),
                        CardPart.note(candidates == 0 ? "" : tuning),
                        CardPart.column(notes.stream().map(CardPart::note).toList())),
                SettingsTable.of(
                        "Settings before the plan changes them",
                        setup,
                        setup.learning() instanceof FromData from ? loaded.of(from.data()) : Optional.empty()));
    }

    private static void add(CardTable table, String role, Factor factor) {
        List<Level> levels = factor.levels();
        String values = IntStream.of(CardTable.ends(levels.size(), VALUES))
                .mapToObj(k -> k == CardTable.GAP ? "…" : levels.get(k).label())
                .collect(Collectors.joining(" · "));
        table.row(
                role,
                Stream.of(
                        CardCell.words(factor.name()).bold(),
                        CardCell.number(levels.size()),
                        CardCell.words(values).wrapped().styled("max-width:600px")));
    }
}
