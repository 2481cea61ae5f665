package grapevine.inference.internal;

import static grapevine.core.Records.require;

import grapevine.core.Quoted;
import grapevine.data.internal.tables.ColumnEncoding;
import grapevine.data.internal.tables.Scaling;
import grapevine.inference.internal.safetensors.Tensor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Rewrites a dense network for another table with the same columns, so that it predicts as before. Each table has its
 * own order of features and its own scaling. Both are affine maps, which the first and the last layer absorb.
 */
final class TableTransfer {
    private TableTransfer() {}

    /** A number, with the word "", or one category of a column. */
    private record Feature(String column, String word) {}

    private record Encoded(int position, Scaling scaling) {}

    /** Whether both are models of tables with a named architecture, which then has dense layers only, and one scaling for all sites. */
    static boolean applies(ModelDescription saved, ModelDescription wanted) {
        return List.of(saved, wanted).stream()
                .allMatch(model -> model.architecture() != null
                        && model.input().table() != null
                        && model.input().table().bySite() == null
                        && model.input().shape().size() == 1);
    }

    /** The weights for the wanted encoding; bit for bit the same if it is the saved one. */
    static Map<String, Tensor> weights(Predictor saved, ModelDescription wanted) {
        ModelDescription before = saved.description();
        requireColumns(before.input(), wanted.input(), "the data lack");
        requireColumns(wanted.input(), before.input(), "the file lacks");
        Map<String, Tensor> weights = new LinkedHashMap<>();
        saved.weights()
                .forEach((name, tensor) -> weights.put(
                        name, new Tensor(tensor.shape(), tensor.values().clone())));
        List<String> names = List.copyOf(weights.keySet()); // weight, bias, ..., weight, bias
        float[] firstBias = weights.get(names.get(1)).values();
        weights.compute(
                names.get(0), (name, first) -> absorbInputs(first.values(), firstBias, before.input(), wanted.input()));
        if (before.output().kind() == wanted.output().kind())
            absorbTarget(
                    weights.get(names.get(names.size() - 2)).values(),
                    weights.get(names.get(names.size() - 1)).values(),
                    before.output().targetScale(),
                    wanted.output().targetScale());
        return weights;
    }

    private static void requireColumns(InputEncoding all, InputEncoding other, String lack) {
        List<String> absent = new ArrayList<>(columns(all));
        absent.removeAll(columns(other));
        require(absent.isEmpty(), lack + " " + Quoted.of(String.join(", ", absent)));
    }

    private static List<String> columns(InputEncoding input) {
        return input.table().columns().stream()
                .map(column -> column.name() + " as " + column.type().name().toLowerCase(Locale.ROOT)
                        + (column.unit().isEmpty() ? "" : " in " + column.unit()))
                .toList();
    }

    /** The first layer's new weights; its bias changes in place. New categories get the weight 0. */
    private static Tensor absorbInputs(float[] weight, float[] bias, InputEncoding before, InputEncoding after) {
        Map<Feature, Encoded> wanted = features(after);
        int oldWidth = before.width(), width = after.width();
        float[] rewritten = new float[Math.multiplyExact(bias.length, width)];
        features(before).forEach((feature, old) -> {
            Encoded now = wanted.get(feature); // null: a category that no row has
            double shift = old.scaling().apply(now == null ? 0 : now.scaling().mean());
            for (int unit = 0; unit < bias.length; unit++) {
                double w = weight[unit * oldWidth + old.position()];
                bias[unit] = (float) (bias[unit] + w * shift);
                if (now != null)
                    rewritten[unit * width + now.position()] = (float)
                            (w * (now.scaling().deviation() / old.scaling().deviation()));
            }
        });
        return new Tensor(List.of((long) bias.length, (long) width), rewritten);
    }

    private static void absorbTarget(float[] weight, float[] bias, Scaling before, Scaling after) {
        double factor = before.deviation() / after.deviation();
        for (int k = 0; k < weight.length; k++) weight[k] = (float) (weight[k] * factor);
        for (int k = 0; k < bias.length; k++) bias[k] = (float) (bias[k] * factor + after.apply(before.mean()));
    }

    private static Map<Feature, Encoded> features(InputEncoding input) {
        Map<Feature, Encoded> features = new LinkedHashMap<>();
        for (ColumnEncoding column : input.table().columns())
            for (String word : column.type() == ColumnEncoding.Type.WORDS ? column.words() : List.of("")) {
                int position = features.size();
                Scaling last =
                        input.scales().isEmpty() ? Scaling.NONE : input.scales().get(position);
                features.put(
                        new Feature(column.name(), word),
                        new Encoded(position, column.scaling().andThen(last)));
            }
        return features;
    }
}
