package grapevine.inference.models;

import grapevine.base.Change;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.FeatureRanges;
import grapevine.data.tables.TableEncoding;
import grapevine.inference.safetensors.Tensor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Sorts the categories of a plan's start model. A table numbers them as they first appear, which gives away its first rows.
 *
 * <p>Trained weights move with their categories. Random ones stay where they are: anyone can draw them from the seed, and
 * would read the old order from how they were moved.
 */
public final class SortedCategories {
    private final ModelDescription model;
    private final boolean sorts;
    private final List<Integer> origins = new ArrayList<>(); // of the features of a row

    /** The user's own block keeps its order, since it is not known which of its weights, or its code, read a feature. */
    public SortedCategories(ModelDescription model) {
        this.model = model;
        TableEncoding table = model.input().table();
        sorts = table != null && model.architecture() != null;
        if (sorts) table.columns().forEach(this::addOrigins);
    }

    private void addOrigins(ColumnEncoding column) {
        int first = origins.size();
        if (column.type() != ColumnEncoding.Type.WORDS) origins.add(first);
        for (String word : column.sorted().words())
            origins.add(first + column.words().indexOf(word));
    }

    /** Where a feature stood before; those of several rows follow each other. */
    private int origin(int feature) {
        int inRow = feature % origins.size();
        return feature - inRow + origins.get(inRow);
    }

    private <T> List<T> moved(List<T> perFeature) {
        return IntStream.range(0, perFeature.size())
                .mapToObj(feature -> perFeature.get(origin(feature)))
                .toList();
    }

    /** The description with sorted categories. */
    public ModelDescription description() {
        if (!sorts) return model;
        InputEncoding input = model.input();
        List<ColumnEncoding> columns =
                input.table().columns().stream().map(ColumnEncoding::sorted).toList();
        FeatureRanges ranges = input.ranges();
        return model.with(ModelDescription::input)
                .to(new InputEncoding(
                        input.kind(),
                        input.shape(),
                        Change.of(input.table(), TableEncoding::columns).to(columns),
                        input.firstIndex(),
                        moved(input.scales()),
                        ranges == null ? null : new FeatureRanges(moved(ranges.low()), moved(ranges.high()))));
    }

    /** The model of this description with sorted categories. */
    public Predictor apply(Predictor start, boolean trained) {
        Map<String, Tensor> weights = sorts && trained ? moved(start.weights()) : start.weights();
        return new Predictor(description(), start.block(), weights, start.engine());
    }

    /** A named architecture reads a table by its first, dense layer. */
    private Map<String, Tensor> moved(Map<String, Tensor> weights) {
        Map.Entry<String, Tensor> first = weights.entrySet().iterator().next();
        float[] before = first.getValue().values(), after = new float[before.length];
        for (int k = 0; k < after.length; k++) after[k] = before[origin(k)];
        Map<String, Tensor> all = new LinkedHashMap<>(weights);
        all.put(first.getKey(), new Tensor(first.getValue().shape(), after));
        return all;
    }
}
