package grapevine.pretrained.internal.encoders;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import grapevine.pretrained.internal.files.Json;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.ModelFolder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * How the vectors of a text's tokens become one, as the files of sentence-transformers state it. Without these files, it
 * is their mean.
 *
 * @param modes whose results are concatenated
 * @param normalised whether the result is scaled to length 1
 */
record Pooling(List<Mode> modes, boolean normalised) {
    private static final String FOLDER = "1_Pooling";

    /** In the order in which sentence-transformers concatenates them. */
    enum Mode {
        CLS("cls", "cls_token"),
        MAX("max", "max_tokens"),
        MEAN("mean", "mean_tokens"),
        MEAN_SQRT_LENGTH("mean_sqrt_len_tokens", "mean_sqrt_len_tokens");
        private final String word, flag;

        Mode(String word, String flag) {
            this.word = word;
            this.flag = "pooling_mode_" + flag;
        }
    }

    static Pooling of(ModelFiles files) {
        Json modules = files.json(ModelFolder.MODULES);
        if (modules.keys().isEmpty()) return new Pooling(List.of(Mode.MEAN), false);
        List<Json> entries = modules.objects("entries");
        List<String> types = entries.stream()
                .map(module -> module.text("type", ""))
                .map(type -> type.substring(type.lastIndexOf('.') + 1))
                .toList();
        boolean normalised = types.equals(List.of("Transformer", "Pooling", "Normalize"));
        if (!normalised && !types.equals(List.of("Transformer", "Pooling")))
            throw modules.refused("the modules Transformer, Pooling and perhaps Normalize", types);
        entries.get(0).require("path", "");
        entries.get(1).require("path", FOLDER);
        return new Pooling(modes(files.json(FOLDER + "/config.json")), normalised);
    }

    private static List<Mode> modes(Json config) {
        String needs = "pooling by cls, max, mean or mean_sqrt_len_tokens", word = config.text("pooling_mode", "");
        List<Mode> modes = Stream.of(Mode.values())
                .filter(mode -> word.isEmpty() ? config.flag(mode.flag, false) : mode.word.equals(word))
                .toList();
        if (modes.isEmpty()) throw config.refused(needs, word.isEmpty() ? "none" : word);
        return modes;
    }

    /** From vectors of shape (texts, tokens, width), of which those with a 0 in {@code real} are padding. */
    NDArray apply(NDArray vectors, NDArray real) {
        NDArray weights = real.expandDims(2), count = weights.sum(new int[] {1});
        NDList parts = new NDList();
        for (Mode mode : modes)
            parts.add(
                    switch (mode) {
                        case CLS -> vectors.get(":, 0");
                        case MAX -> vectors.add(weights.sub(1f).mul(1e9f)).max(new int[] {1});
                        case MEAN -> vectors.mul(weights).sum(new int[] {1}).div(count);
                        case MEAN_SQRT_LENGTH ->
                            vectors.mul(weights).sum(new int[] {1}).div(count.sqrt());
                    });
        NDArray pooled = NDArrays.concat(parts, 1);
        return normalised ? pooled.normalize(2, 1) : pooled;
    }

    /** The vector of a text from those of its windows, one after the other. */
    float[] mean(float[] windows, int width) {
        if (windows.length == width) return windows;
        double[] sum = new double[width];
        for (int k = 0; k < windows.length; k++) sum[k % width] += windows[k];
        double length = Math.sqrt(Arrays.stream(sum).map(value -> value * value).sum());
        double divisor = normalised && length > 0 ? length : (double) windows.length / width;
        float[] mean = new float[width];
        for (int k = 0; k < width; k++) mean[k] = (float) (sum[k] / divisor);
        return mean;
    }
}
