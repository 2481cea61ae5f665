package grapevine.lab.cards;

import ai.djl.ndarray.NDArray;
import grapevine.charts.card.CardCell;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.CardTable;
import grapevine.charts.card.ExampleImages;
import grapevine.charts.figure.Quantity;
import grapevine.charts.play.Labels;
import grapevine.core.Classifier;
import grapevine.data.Dataset;
import grapevine.metrics.ClassificationReport;
import grapevine.simulation.Simulation;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A client's recall for each class, with the classes marked of which it has no training example. */
final class RecallSection {

    private static final String HEADING = "What it recognises";
    private static final int IN_A_ROW = 12, MOST = 120; // classes

    private RecallSection() {}

    /** Nothing if the task has no classes. */
    static CardPart of(Simulation<?> loop, Optional<Dataset> data, int client) {
        if (!(loop.task() instanceof Classifier task)) return CardPart.NONE;
        try {
            return loop.read(now -> {
                NDArray model = loop.row(client);
                return CardPart.section(
                        HEADING,
                        bars(
                                ClassificationReport.evaluate(
                                        task, task.statistics().append(model, client)),
                                task.classes(client),
                                data));
            });
        } catch (IllegalArgumentException refused) { // the rest of the round can still be shown
            return CardPart.section(HEADING, CardPart.note(String.valueOf(refused.getMessage())));
        }
    }

    private static CardPart bars(ClassificationReport report, int[] own, Optional<Dataset> data) {
        int[][] confusion = report.confusionMatrix();
        IntToDoubleFunction recall =
                c -> confusion[c][c] / (double) IntStream.of(confusion[c]).sum();
        List<Integer> tested = IntStream.range(0, own.length)
                .filter(c -> !Double.isNaN(recall.applyAsDouble(c)))
                .boxed()
                .toList();
        List<CardPart> tables = new ArrayList<>();
        for (int from = 0; from < Math.min(MOST, tested.size()); from += IN_A_ROW) {
            List<Integer> some = tested.subList(from, Math.min(tested.size(), from + IN_A_ROW));
            CardTable table = new CardTable();
            table.row(
                    "",
                    some.stream()
                            .map(c -> CardCell.bar(
                                    recall.applyAsDouble(c), own[c] == 0 ? CardCell.ORANGE : CardCell.BLUE)));
            table.row("recall on test examples", some.stream().map(c -> CardCell.words(
                            CardCell.percent(recall.applyAsDouble(c)))
                    .centred()
                    .bold()));
            data.filter(images -> ExampleImages.fit(images.shape()))
                    .ifPresent(images -> table.row(Stream.concat(
                                    Stream.of(CardCell.EMPTY),
                                    some.stream()
                                            .map(c -> example(
                                                    images, report.classes().get(c))))
                            .map(cell -> cell.styled("height:44px"))
                            .toList()));
            table.row("class", some.stream().map(c -> CardCell.words(
                            Labels.shortened(report.classes().get(c), 12))
                    .centred()));
            table.row("its training examples", some.stream().map(c -> (own[c] == 0
                            ? CardCell.words("none").shaded(-0.8).bold()
                            : CardCell.words(Quantity.number(own[c])))
                    .centred()));
            tables.add(table.flowing());
        }
        DoubleSummaryStatistics unseen = tested.stream()
                .filter(c -> own[c] == 0)
                .mapToDouble(recall::applyAsDouble)
                .summaryStatistics();
        return CardPart.column(List.of(
                CardPart.column(tables),
                CardPart.note(
                        tested.size() > MOST
                                ? "These are the first " + MOST + " classes; scores(client) has all."
                                : ""),
                CardPart.note(
                        unseen.getCount() == 0
                                ? ""
                                : "It never had an example of " + unseen.getCount() + " of the " + tested.size()
                                        + " classes. Its mean recall for them is "
                                        + CardCell.percent(unseen.getAverage()) + ".")));
    }

    private static CardCell example(Dataset data, String name) {
        int label = data.classes().indexOf(name);
        return IntStream.range(0, data.test().size())
                .filter(k -> data.test().labels()[k] == label)
                .mapToObj(k -> ExampleImages.thumbnail(data.test().at(k).features(), data.shape()))
                .findFirst()
                .orElse(CardCell.EMPTY);
    }
}
