package grapevine.lab.cards;

import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.charts.card.CardCell;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.CardTable;
import grapevine.core.Algorithm;
import grapevine.data.Dataset;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.lab.setup.Choice;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Given;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.StartingWeights;
import grapevine.simulation.Attackers;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** All settings of an experiment under the names of their methods, with the defaults marked. */
final class SettingsTable {

    private SettingsTable() {}

    /** The table of some settings; the data decide which model is the default. */
    static CardPart of(String heading, Setup setup, Optional<Dataset> data) {
        CardTable chosen = new CardTable(), defaults = new CardTable();
        StringJoiner unused = new StringJoiner(", ", "Not used: ", ".").setEmptyValue("");
        for (Choice choice : Choice.withDefaults(setup)) {
            CardCell name = CardCell.words(choice.axis()).pale().styled("vertical-align:top");
            boolean usual = Objects.equals(choice.value(), choice.usual());
            String words = usual ? byDefault(choice, setup, data) : words(choice);
            if (words.isEmpty()) unused.add(choice.axis());
            else
                (usual ? defaults : chosen)
                        .row(name, CardCell.words(words).wrapped().styled("max-width:330px"));
        }
        return CardPart.column(List.of(
                CardPart.section(heading, chosen.part()),
                CardPart.section("Defaults", defaults.part()),
                CardPart.note(unused.toString())));
    }

    /** What a setting means if it was not chosen; empty if it is switched off. */
    private static String byDefault(Choice choice, Setup setup, Optional<Dataset> data) {
        return switch (choice.axis()) {
            case "mixing" -> withNames(setup.rule());
            case "consensus" -> "the algorithm's own merge";
            case "engine" -> setup.runsOn();
            case "evaluateEvery" -> "after rounds 1, 2, 5 and every tenth";
            case "model" ->
                data.map(read -> Change.of((FromData) setup.learning(), FromData::data)
                                .to(new Given(read))
                                .modelName())
                        .orElse("one that suits the data");
            default -> isOff(choice) ? "" : words(choice);
        };
    }

    private static boolean isOff(Choice choice) {
        return choice.value() == null
                || choice.takesChanges()
                || List.of(false, 0.0, Double.POSITIVE_INFINITY, List.of()).contains(choice.value());
    }

    private static String words(Choice choice) {
        Object value = choice.value();
        if (value instanceof Topology graph) return graph.name();
        if (value instanceof Given given) return given.load().name();
        if (value instanceof FromData.Own own)
            return Text.isLambda(own.block()) ? "your own block" : withNames(own.block());
        if (value instanceof Attackers some) return some.clients() + " x " + withNames(some.attack());
        if (value instanceof List<?> list)
            return list.stream().map(SettingsTable::withNames).collect(Collectors.joining(", "));
        boolean labelled = choice.takesChanges() || value instanceof FromData.Model || value instanceof StartingWeights;
        return labelled ? choice.label() : withNames(value);
    }

    /** A record of hyperparameters with the names of all of them, and any other value as it is typed. */
    private static String withNames(Object value) {
        if (value instanceof Record record) {
            Map<String, Object> parts = Records.components(record);
            if (value instanceof Algorithm
                    || parts.values().stream().allMatch(part -> part instanceof Number || part instanceof Boolean))
                return Text.name(value.getClass())
                        + (parts.isEmpty()
                                ? ""
                                : parts.entrySet().stream()
                                        .map(part -> part.getKey() + "=" + withNames(part.getValue()))
                                        .collect(Collectors.joining(", ", "(", ")")));
        }
        return value instanceof Long || value instanceof Enum
                ? value.toString()
                : Text.of(value).replaceFirst("^new ", "");
    }
}
