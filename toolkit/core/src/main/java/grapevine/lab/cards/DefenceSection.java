package grapevine.lab.cards;

import static grapevine.base.Records.require;

import ai.djl.engine.EngineException;
import ai.djl.ndarray.NDManager;
import grapevine.charts.card.CardCell;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.CardTable;
import grapevine.charts.figure.Quantity;
import grapevine.core.Engines;
import grapevine.core.text.NumberText;
import grapevine.simulation.network.DefenceInput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a defence discarded: of each message in all, and of a few single numbers. */
final class DefenceSection {

    private static final double MOST_WORK = 3e8; // numbers that are merged in all
    private static final int NUMBERS = 5, WRITTEN = 12; // messages up to which the sorted numbers have room

    private final DefenceInfluence merge;
    private final int[] senders, honest;
    private final IntPredicate attacks;
    private final double[][] slopes;

    private DefenceSection(DefenceInput input, IntPredicate attackers, NDManager manager) {
        merge = new DefenceInfluence(input, manager);
        senders = input.rows().stream().mapToInt(DefenceInput.Row::sender).toArray();
        attacks = row -> attackers.test(senders[row]);
        honest = rows().filter(attacks.negate()).toArray();
        slopes = rows().mapToObj(merge::slopes).toArray(double[][]::new);
        // A choice that flips is no slope, and votes on signs have none.
        require(
                rows().anyMatch(row -> discarded(row) < 1) || input.centre().isPresent(),
                "its result does not follow small changes of any message");
        require(
                rows().allMatch(row -> Math.abs(influence(row)) < 100),
                "its result jumps at the smallest change of a message");
    }

    static CardPart of(
            DefenceInput input, String heading, IntPredicate attackers, Optional<double[]> before, String engine) {
        double count = input.rows().size();
        if (count < 2) return CardPart.section(heading, CardPart.note("It had nothing to choose from."));
        if (count
                        * count
                        * input.rows().get(0).parts().stream()
                                .mapToInt(part -> part.length)
                                .sum()
                > MOST_WORK)
            return CardPart.section(
                    heading, CardPart.note("These messages are too many or too large to measure that quickly."));
        try (NDManager manager = Engines.manager(engine)) {
            DefenceSection section = new DefenceSection(input, attackers, manager);
            return CardPart.section(
                    heading,
                    section.bySender(),
                    section.sortedNumbers(before.filter(model -> model.length == section.merge.result.length)),
                    section.bias());
        } catch (IllegalArgumentException | UnsupportedOperationException | EngineException unmeasurable) {
            return CardPart.section(
                    heading, CardPart.note("That cannot be measured: " + unmeasurable.getMessage() + "."));
        }
    }

    private IntStream rows() {
        return IntStream.range(0, senders.length);
    }

    private double discarded(int row) {
        return DoubleStream.of(slopes[row])
                .map(slope -> slope == 0 ? 1 : 0)
                .average()
                .orElse(1);
    }

    private double influence(int row) {
        return DoubleStream.of(slopes[row]).average().orElse(0);
    }

    private CardPart bySender() {
        CardTable table = new CardTable();
        for (int from = 0; from < senders.length; from += WRITTEN) {
            List<Integer> some = rows().skip(from).limit(WRITTEN).boxed().toList();
            table.row("from client", some.stream().map(row -> (attacks.test(row)
                            ? CardCell.words(senders[row] + " (attacker)").shaded(-0.6)
                            : CardCell.words("" + senders[row]))
                    .bold()
                    .centred()));
            table.row("numbers " + unused(), some.stream().map(row -> CardCell.words(CardCell.percent(discarded(row)))
                    .centred()));
            table.row("share in the result", some.stream().map(row -> CardCell.words(CardCell.percent(influence(row)))
                    .centred()
                    .shaded(Math.sqrt(influence(row)))));
            table.row("without it, the result moves by", some.stream().map(row -> merge.effect(j -> j == row).stream()
                    .mapToObj(far -> CardCell.words(Quantity.number(far, 3)).centred())
                    .findAny()
                    .orElse(CardCell.EMPTY)));
        }
        return table.part();
    }

    private DoubleSummaryStatistics honestValues(int column) {
        DoubleSummaryStatistics values = new DoubleSummaryStatistics();
        for (int row : honest) values.accept(merge.rows[row][column]);
        return values;
    }

    /** Large numbers on which the honest clients differ say the most. */
    private CardPart sortedNumbers(Optional<double[]> before) {
        List<String> header = new ArrayList<>(List.of("number"));
        rows().forEach(rank -> header.add(
                senders.length > WRITTEN ? "" : rank == 0 ? "lowest" : rank == senders.length - 1 ? "highest" : ""));
        header.addAll(List.of("result", "honest mean"));
        if (before.isPresent()) header.add("model before");
        if (senders.length > 5 * WRITTEN || honest.length == 0) return CardPart.NONE;
        CardTable table = new CardTable(header);
        int[] columns = VectorColumns.largest(merge.result.length, NUMBERS, k -> {
            DoubleSummaryStatistics values = honestValues(k);
            return values.getAverage() * (values.getMax() - values.getMin());
        });
        for (int k : columns) {
            Stream<CardCell> sorted = rows().boxed()
                    .sorted(Comparator.comparingDouble(row -> merge.rows[row][k]))
                    .map(row -> cell(row, k));
            table.row(
                    "[" + k + "]",
                    Stream.concat(
                            sorted,
                            Stream.concat(
                                    Stream.of(
                                            CardCell.number(merge.result[k]).bold(),
                                            CardCell.number(honestValues(k).getAverage())),
                                    before.stream().map(model -> CardCell.number(model[k])))));
        }
        String sentence = "Each row sorts the messages' values of "
                + (merge.result.length > NUMBERS ? "a large number on which honest clients differ. " : "one number. ");
        CardPart legend = new CardPart(
                CardPart.note(sentence
                                + (honest.length < senders.length
                                        ? "Attackers' values are orange, honest ones blue, and those"
                                        : "Those")
                                + " that the result follows have a frame.")
                        .html(),
                sentence + "Attackers' values have a !, and " + unused() + " ones are in brackets.");
        return CardPart.column(List.of(table.part(), legend));
    }

    private CardCell cell(int row, int column) {
        boolean kept = slopes[row][column] != 0;
        CardCell number = CardCell.number(merge.rows[row][column]);
        String text = number.text() + (attacks.test(row) ? "!" : "");
        CardCell cell = (senders.length > WRITTEN ? CardCell.EMPTY : number)
                .asText(kept ? text : "(" + text + ")")
                .shaded((attacks.test(row) ? -1 : 1) * (kept ? 0.9 : 0.4));
        return kept ? cell.bold().styled("border:2px solid") : cell;
    }

    /** Where the result lies among the honest values, over all numbers on which these differ. */
    private CardPart bias() {
        OptionalDouble far = senders.length - honest.length > 1 ? merge.effect(attacks) : OptionalDouble.empty();
        String together = far.isEmpty()
                ? ""
                : "Without all attackers, the result moves by " + Quantity.number(far.getAsDouble(), 3) + ". ";
        double differing = 0, atEdge = 0, outside = 0, shrunk = 0;
        for (int k = 0; k < merge.result.length && honest.length > 2; k++) {
            DoubleSummaryStatistics values = honestValues(k);
            if (!(values.getMin() < values.getMax())) continue;
            differing++;
            if (merge.result[k] <= values.getMin() || merge.result[k] >= values.getMax()) atEdge++;
            if (merge.result[k] < values.getMin() || merge.result[k] > values.getMax()) outside++;
            if (Math.abs(merge.result[k]) < Math.abs(values.getAverage()) * (1 - 1e-12)) shrunk++;
        }
        return CardPart.note(
                differing <= NUMBERS
                        ? together
                        : together + "The honest clients differ in " + NumberText.count((long) differing, "number")
                                + ". In "
                                + CardCell.percent(atEdge / differing)
                                + " of them, the result lies at" + (outside > 0 ? " or beyond" : "")
                                + " an end of their range, and in "
                                + CardCell.percent(shrunk / differing) + " it is nearer to 0 than their mean.");
    }

    /** A clipped vector still gives its direction, but a clipped single number cannot be told from a discarded one. */
    private String unused() {
        return merge.result.length == 1 ? "capped or discarded" : "discarded";
    }
}
