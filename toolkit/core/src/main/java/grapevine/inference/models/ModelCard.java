package grapevine.inference.models;

import grapevine.charts.card.CardCell;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.CardTable;
import grapevine.inference.safetensors.Tensor;
import grapevine.tasks.models.ParameterNames;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The card of a trained model: its layers, and its predictions for a few test examples. */
public final class ModelCard {

    /** The number of test examples that a run's model keeps for its card. */
    public static final int EXAMPLES = 8;

    private static final int LAYERS = 17;
    private static final int QUICK = 3_000_000; // weights with which a model still predicts at once

    private ModelCard() {}

    static CardPart of(Predictor model) {
        return CardPart.card(
                model.summary(),
                CardPart.section("Layers", layers(model)),
                CardPart.section("Predictions for test examples", predictions(model)));
    }

    private static CardPart layers(Predictor model) {
        CardTable table = new CardTable("name", "kind", "shapes", "parameters");
        for (int k : CardTable.ends(model.layers().size(), LAYERS)) {
            if (k == CardTable.GAP) {
                table.row(
                        CardCell.GAP,
                        CardCell.words(model.layers().size() + " layers in all").pale());
                continue;
            }
            ParameterNames.Layer layer = model.layers().get(k);
            List<Tensor> own =
                    layer.parameters().stream().map(model.weights()::get).toList();
            double size =
                    own.stream().mapToLong(tensor -> tensor.values().length).sum();
            table.row(
                    CardCell.words(layer.name()).pale(),
                    CardCell.words(layer.kind()),
                    CardCell.words(own.stream()
                                    .map(tensor -> tensor.shape().isEmpty()
                                            ? "1"
                                            : tensor.shape().stream()
                                                    .map(String::valueOf)
                                                    .collect(Collectors.joining(" × ")))
                                    .collect(Collectors.joining(", ")))
                            .wrapped(),
                    own.isEmpty() ? CardCell.EMPTY : CardCell.number(size).shaded(size / model.size()));
        }
        return table.part();
    }

    private static CardPart predictions(Predictor model) {
        ModelDescription about = model.description();
        if (about.writesText()) return CardPart.note("generate(prompt, tokens) continues a text.");
        if (model.examples().isEmpty())
            return CardPart.note(
                    "It keeps no examples, since it is from a file or a run with a shift; predict(...) takes yours.");
        if (model.size() > QUICK || about.encoder() != null || about.imageSize() != null)
            return CardPart.note("This model is too large to predict at once; call predict(...).");
        ExampleTable shown = model.examples().get();
        OutputEncoding output = about.output();
        float[][] outputs = model.outputs(shown.examples().features());
        CardTable table = shown.table()
                .row(
                        "predicted",
                        IntStream.range(0, outputs.length).mapToObj(k -> prediction(shown, k, output, outputs[k])));
        if (output.kind() == OutputEncoding.Kind.CLASSES)
            table.row("probability", Stream.of(outputs).map(logits -> CardCell.words(String.format(
                            Locale.ROOT,
                            "%.2f",
                            DoubleStream.of(output.decode(logits)).max().orElseThrow()))
                    .centred()));
        return table.part();
    }

    private static CardCell prediction(ExampleTable shown, int example, OutputEncoding output, float[] logits) {
        double[] decoded = output.decode(logits);
        return switch (output.kind()) {
            case PIXELS -> shown.pixels(decoded.length, k -> decoded[k]);
            case TARGETS -> CardCell.number(decoded[0]);
            case LABELS, SEQUENCE, TOKENS -> ExampleTable.names(output.names(logits));
            case CLASSES -> {
                String truth = shown.classes().get(shown.examples().labels()[example]);
                CardCell cell = ExampleTable.names(output.names(logits));
                yield output.names(logits).contains(truth)
                        ? cell.shaded(0.5)
                        : cell.shaded(-1).bold();
            }
        };
    }
}
