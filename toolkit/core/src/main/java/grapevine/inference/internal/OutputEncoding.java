package grapevine.inference.internal;

import static grapevine.core.Records.require;

import grapevine.data.Dataset;
import grapevine.data.internal.tables.Scaling;
import grapevine.internal.stored.Persistent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the outputs of a network mean.
 *
 * @param width the number of outputs per example
 * @param classes the names of the classes; empty for the other kinds
 * @param targetScale how numeric targets were standardised
 */
@Persistent("model files")
public record OutputEncoding(Kind kind, int width, List<String> classes, Scaling targetScale) {

    /** A logit per class, a number per target, a logit per pixel of a mask or a reconstruction, or per next token. */
    public enum Kind {
        CLASSES,
        TARGETS,
        PIXELS,
        TOKENS
    }

    public OutputEncoding {
        classes = List.copyOf(classes);
        require(
                kind != null
                        && targetScale != null
                        && width >= 1
                        && classes.size() == (kind == Kind.CLASSES ? width : 0),
                "its outputs do not fit its classes");
    }

    /** A logit for each token of a language model. */
    public static OutputEncoding tokens(int vocabulary) {
        return new OutputEncoding(Kind.TOKENS, vocabulary, List.of(), Scaling.NONE);
    }

    static OutputEncoding of(Dataset data, boolean autoencoder) {
        if (autoencoder) return new OutputEncoding(Kind.PIXELS, data.train().width(), List.of(), Scaling.NONE);
        if (data.masked()) return new OutputEncoding(Kind.PIXELS, data.train().maskWidth(), List.of(), Scaling.NONE);
        if (data.numeric())
            return new OutputEncoding(
                    Kind.TARGETS,
                    data.train().targetWidth(),
                    List.of(),
                    data.metadata().targetScale());
        return new OutputEncoding(Kind.CLASSES, data.classes().size(), data.classes(), Scaling.NONE);
    }

    /** One example's outputs as probabilities, or as targets in the unit of the data. */
    public double[] decode(float[] outputs) {
        var numbers = IntStream.range(0, width).mapToDouble(k -> outputs[k]);
        return switch (kind) {
            case CLASSES, TOKENS -> softmax(numbers.toArray());
            case TARGETS -> numbers.map(targetScale::restore).toArray();
            case PIXELS -> numbers.map(logit -> 1 / (1 + Math.exp(-logit))).toArray();
        };
    }

    /** The gradient of {@code sum_k factors[k] decode(outputs)[k]} with respect to the outputs. */
    float[] slopes(float[] outputs, double[] factors) {
        double[] p = decode(outputs);
        double mean =
                IntStream.range(0, width).mapToDouble(k -> factors[k] * p[k]).sum();
        float[] slopes = new float[width];
        for (int k = 0; k < width; k++)
            slopes[k] = (float)
                    switch (kind) {
                        case CLASSES, TOKENS -> p[k] * (factors[k] - mean);
                        case TARGETS -> factors[k] * targetScale.deviation();
                        case PIXELS -> factors[k] * p[k] * (1 - p[k]);
                    };
        return slopes;
    }

    private static double[] softmax(double[] logits) {
        double largest = Arrays.stream(logits).max().orElseThrow();
        double[] odds =
                Arrays.stream(logits).map(logit -> Math.exp(logit - largest)).toArray();
        double sum = Arrays.stream(odds).sum();
        return Arrays.stream(odds).map(odd -> odd / sum).toArray();
    }

    @Override
    public String toString() {
        return switch (kind) {
            case CLASSES -> width + " classes";
            case TARGETS -> width == 1 ? "a numeric target" : width + " numeric targets";
            case PIXELS -> width + " pixels";
            case TOKENS -> width + " tokens";
        };
    }
}
