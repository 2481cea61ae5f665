package grapevine.studies;

import static grapevine.base.Records.require;

import ai.djl.nn.Block;
import grapevine.base.ArrayMath;
import grapevine.core.Engines;
import grapevine.core.History;
import grapevine.core.measures.MetricTable;
import grapevine.data.Samples;
import grapevine.inference.TrainedModel;
import grapevine.inference.models.ModelDescription;
import grapevine.inference.models.Predictor;
import grapevine.studies.internal.experts.Routes;
import grapevine.tasks.Experts;
import grapevine.tasks.models.WholeModel;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.numbers.NumberColumnFormatter;

/**
 * The mixture of experts that {@link AlfLb} has trained. Immutable.
 *
 * <pre>{@code
 *   var mixture = new AlfLb(8, 2, 0.003).fit(new Standardised(new Digits()), 300, 0);
 *   mixture.model().save(Path.of("mixture.safetensors"));
 *   TrainedModel.load(Path.of("mixture.safetensors"), mixture.network());
 * }</pre>
 */
public final class BalancedExperts {
    private final Experts architecture;
    private final Supplier<Block> network;
    private final WholeModel weights;
    private final ModelDescription description;
    private final double[] loads;
    private final float[] biases;
    private final History history;

    BalancedExperts(
            Experts architecture,
            Supplier<Block> network,
            WholeModel weights,
            ModelDescription description,
            double[] loads,
            float[] biases,
            History history) {
        this.network = network;
        this.biases = biases;
        this.architecture = architecture;
        this.weights = weights;
        this.description = description;
        this.loads = loads;
        this.history = history;
    }

    /** The model with its biases, which predicts and saves like the model of a run. */
    public TrainedModel model() {
        return new TrainedModel(Predictor.of(description, network, weights, Engines.standard()));
    }

    /** The mixture, or that of each layer of a transformer. */
    public Experts architecture() {
        return architecture;
    }

    /** The mixture or the whole transformer, which {@code TrainedModel.load(path, network)} needs to open the saved model. */
    public Supplier<Block> network() {
        return network;
    }

    /** On the test examples: {@code accuracy}, {@code rmse} or {@code perplexity}, {@code loss}, and {@code violation}, the largest load minus 1, as a mean over the layers. */
    public History history() {
        return history;
    }

    /** How many test examples each expert gets, divided by the mean over experts: 1 is balance. The layers of a transformer follow each other. */
    public double[] loads() {
        return loads.clone();
    }

    /** What is added to each expert's affinity when experts are chosen. */
    public double[] biases() {
        return ArrayMath.doubles(biases);
    }

    /**
     * For each example, the experts that it goes to, counted from 0, the first choice first. A transformer has a row for each
     * token, with the choices of one layer after the other.
     *
     * @param examples encoded like the training data, such as {@code source.load().test()}
     */
    public int[][] routes(Samples examples) {
        int width = description.input().width(), k = architecture.topK();
        require(
                examples != null && examples.width() == width,
                "routes(examples) needs " + width + " features per example, got "
                        + (examples == null ? null : examples.width()));
        for (float feature : examples.features())
            if (!Float.isFinite(feature))
                throw new IllegalArgumentException("routes(examples) needs finite features, got " + feature);
        int[][] layers = Routes.of(network, weights, examples);
        return IntStream.range(0, layers[0].length / k)
                .mapToObj(i -> Arrays.stream(layers)
                        .flatMapToInt(layer -> Arrays.stream(layer, i * k, (i + 1) * k))
                        .toArray())
                .toArray(int[][]::new);
    }

    /** Each expert's load and bias. */
    public Table table() {
        DoubleColumn load = DoubleColumn.create("load", loads), bias = DoubleColumn.create("bias", biases());
        load.setPrintFormatter(NumberColumnFormatter.fixedWithGrouping(2));
        bias.setPrintFormatter(NumberColumnFormatter.fixedWithGrouping(4));
        int experts = architecture.experts();
        IntColumn expert =
                IntColumn.create("expert", IntStream.range(0, loads.length).map(k -> k % experts));
        IntColumn layer =
                IntColumn.create("layer", IntStream.range(0, loads.length).map(k -> k / experts));
        Table table = Table.create("Experts", expert, load, bias);
        return network instanceof Experts ? table : table.insertColumn(0, layer);
    }

    /** Its size, its test score and its balance. */
    @Override
    public String toString() {
        String score = MetricTable.mainMetric(history.metrics());
        return String.format(
                Locale.ROOT,
                "%d experts, %d for each example: %s %.3f, largest load %.2f",
                architecture.experts(),
                architecture.topK(),
                score,
                history.last().mean(score),
                history.last().mean("violation") + 1);
    }
}
