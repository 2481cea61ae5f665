package grapevine.studies.internal;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A user's embedding of texts, whose vectors are checked and remembered. */
public final class Embeddings {
    private final String call;
    private final Function<String, double[]> embedding;
    private final Map<String, double[]> vectors = new HashMap<>();
    private int width;

    /** Errors name the call that took the embedding. */
    public Embeddings(String call, Function<String, double[]> embedding) {
        this.call = call;
        this.embedding = embedding;
    }

    /** The vector of a text, which the caller must not change. */
    public synchronized double[] of(String text) {
        return vectors.computeIfAbsent(text, this::checked);
    }

    private synchronized double[] checked(String text) {
        double[] vector = embedding.apply(text);
        if (vector == null || vector.length == 0 || !Arrays.stream(vector).allMatch(x -> Math.abs(x) < Float.MAX_VALUE))
            throw new IllegalArgumentException(call + " needs vectors of finite numbers, got "
                    + Quoted.of(Arrays.toString(vector)) + " for " + Quoted.of(text));
        if (width == 0) width = vector.length;
        require(
                vector.length == width,
                call + " needs vectors of one length, got " + width + " numbers and then " + vector.length + " for "
                        + Quoted.of(text));
        return vector.clone();
    }

    /** The cosine between a query and each text; 0 for a vector of zeros. */
    public double[] cosines(String query, List<String> texts) {
        double[] q = of(query), cosines = new double[texts.size()];
        try (var progress = new Progress("Embedding", texts.size())) {
            for (int k = 0; k < cosines.length; k++) {
                double[] v = of(texts.get(k));
                double qv = 0, qq = 0, vv = 0;
                for (int i = 0; i < v.length; i++) {
                    qv += q[i] * v[i];
                    qq += q[i] * q[i];
                    vv += v[i] * v[i];
                }
                cosines[k] = qq * vv == 0 ? 0 : qv / Math.sqrt(qq * vv);
                progress.step();
            }
        }
        return cosines;
    }
}
