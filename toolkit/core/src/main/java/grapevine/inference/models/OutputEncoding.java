package grapevine.inference.models;

import static grapevine.base.Records.require;

import grapevine.base.ArrayMath;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.data.Dataset;
import grapevine.data.labels.LabelSpace;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.SourceInputs;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the outputs of a network mean.
 *
 * @param width the number of outputs per example; for a class per token, the number of tokens
 * @param classes the names of the classes or labels; empty for the other kinds
 * @param targetScale how numeric targets were standardised
 * @param unit of a table's numeric target; null if it names none
 */
@Persistent("model files")
public record OutputEncoding(Kind kind, int width, List<String> classes, Scaling targetScale, @Added String unit) {

    /** A logit per class, a number per target, a logit per pixel of a mask or a reconstruction, or per next token; a logit per label, or logits for each token of an example. */
    public enum Kind {
        CLASSES,
        TARGETS,
        PIXELS,
        TOKENS,
        LABELS,
        SEQUENCE
    }

    public OutputEncoding {
        classes = List.copyOf(classes);
        require(
                kind != null
                        && targetScale != null
                        && width >= 1
                        && (kind == Kind.SEQUENCE
                                ? classes.size() >= 2
                                : classes.size() == (kind == Kind.CLASSES || kind == Kind.LABELS ? width : 0)),
                "its outputs do not fit its classes");
    }

    /** A logit for each token of a language model. */
    public static OutputEncoding tokens(int vocabulary) {
        return new OutputEncoding(Kind.TOKENS, vocabulary, List.of(), Scaling.NONE, null);
    }

    static OutputEncoding of(Dataset data, boolean autoencoder) {
        if (autoencoder) return new OutputEncoding(Kind.PIXELS, data.train().width(), List.of(), Scaling.NONE, null);
        if (data.masked())
            return new OutputEncoding(Kind.PIXELS, data.train().maskWidth(), List.of(), Scaling.NONE, null);
        LabelSpace space = data.metadata().labelSpace();
        if (space != null)
            return new OutputEncoding(
                    space.kind() == LabelSpace.Kind.PER_TOKEN ? Kind.SEQUENCE : Kind.LABELS,
                    data.train().targetWidth(),
                    space.names(),
                    Scaling.NONE,
                    null);
        if (data.numeric())
            return new OutputEncoding(
                    Kind.TARGETS,
                    data.train().targetWidth(),
                    List.of(),
                    data.metadata().targetScale(),
                    data.metadata().inputs().stream()
                            .map(SourceInputs::label)
                            .filter(label -> label != null && !label.unit().isEmpty())
                            .map(ColumnEncoding::unit)
                            .findFirst()
                            .orElse(null));
        return new OutputEncoding(Kind.CLASSES, data.classes().size(), data.classes(), Scaling.NONE, null);
    }

    /** One example's outputs as probabilities, or as targets in the unit of the data. */
    public double[] decode(float[] outputs) {
        if (isOneLogit(outputs)) return ArrayMath.softmax(new double[] {0, outputs[0]});
        var numbers = IntStream.range(0, outputs.length).mapToDouble(k -> outputs[k]);
        return switch (kind) {
            case CLASSES, TOKENS -> ArrayMath.softmax(numbers.toArray());
            case TARGETS -> numbers.map(targetScale::restore).toArray();
            case PIXELS, LABELS ->
                numbers.map(logit -> 1 / (1 + Math.exp(-logit))).toArray();
            case SEQUENCE ->
                byToken(numbers.toArray())
                        .flatMapToDouble(logits -> Arrays.stream(ArrayMath.softmax(logits)))
                        .toArray();
        };
    }

    private boolean isOneLogit(float[] outputs) {
        return kind == Kind.CLASSES && outputs.length < width;
    }

    private Stream<double[]> byToken(double[] logits) {
        int each = logits.length / width;
        return IntStream.range(0, width).mapToObj(t -> Arrays.copyOfRange(logits, t * each, (t + 1) * each));
    }

    /** The names that one example's outputs predict: its class, its labels, or the class of each of its tokens. */
    public List<String> names(float[] outputs) {
        double[] logits = isOneLogit(outputs) ? new double[] {0, outputs[0]} : ArrayMath.doubles(outputs);
        IntStream chosen = kind == Kind.LABELS
                ? IntStream.range(0, width).filter(k -> logits[k] > 0)
                : (kind == Kind.SEQUENCE ? byToken(logits) : Stream.of(logits)).mapToInt(ArrayMath::argMax);
        // A model may have more classes of tokens than its data had.
        return chosen.mapToObj(k -> k < classes.size() ? classes.get(k) : Integer.toString(k))
                .toList();
    }

    /** The gradient of {@code sum_k factors[k] decode(outputs)[k]} with respect to the outputs. */
    float[] slopes(float[] outputs, double[] factors) {
        double[] p = decode(outputs);
        double mean =
                IntStream.range(0, width).mapToDouble(k -> factors[k] * p[k]).sum();
        if (isOneLogit(outputs)) return new float[] {(float) (p[1] * (factors[1] - mean))};
        float[] slopes = new float[width];
        for (int k = 0; k < width; k++)
            slopes[k] = (float)
                    switch (kind) {
                        case CLASSES, TOKENS -> p[k] * (factors[k] - mean);
                        case TARGETS -> factors[k] * targetScale.deviation();
                        case PIXELS, LABELS -> factors[k] * p[k] * (1 - p[k]);
                        case SEQUENCE -> throw new IllegalStateException("Bug: the gradient of a class per token");
                    };
        return slopes;
    }

    @Override
    public String toString() {
        return switch (kind) {
            case CLASSES -> width + " classes";
            case TARGETS -> width == 1 ? "a numeric target" : width + " numeric targets";
            case PIXELS -> width + " pixels";
            case TOKENS -> width + " tokens";
            case LABELS -> width + " labels";
            case SEQUENCE -> "a class for each of " + width + " tokens";
        };
    }
}
