package grapevine.inference.models;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.data.tables.Cells;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.TableEncoding;
import grapevine.inference.models.InputEncoding.Kind;
import grapevine.inference.safetensors.Tensor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Rewrites the first layer of a network for other data with the same columns, so that it predicts as before. Each table
 * has its own order of features and its own scaling. Both are affine maps, which a dense layer absorbs.
 */
final class InputTransfer {
    private final InputEncoding saved, wanted;

    /** Refuses features that cannot be joined by name, type and unit. */
    InputTransfer(InputEncoding saved, InputEncoding wanted) {
        this.saved = saved.kind() == Kind.CUSTOM || wanted.kind() == Kind.CUSTOM ? wanted : saved;
        this.wanted = wanted;
        TableEncoding before = this.saved.table(), now = wanted.table();
        require(
                (before == null) == (now == null),
                "it was trained on " + saved + ", and the data have " + wanted + ", which cannot be joined by name");
        require(
                saved.kind() != Kind.LIBSVM
                        || wanted.kind() != Kind.LIBSVM
                        || saved.firstIndex() == wanted.firstIndex(),
                "its features count from " + saved.firstIndex() + ", and those of the data from "
                        + wanted.firstIndex());
        if (now == null) return;
        requireColumns(before, now, "the data lack ");
        requireColumns(now, before, "the file lacks ");
        requireSameMeanings(before, now);
        require(
                (before.bySite() == null) == (now.bySite() == null),
                "it was trained with another scaling; call scaleBySite(" + (before.bySite() != null)
                        + ") on the table");
        require(
                rows(saved) == rows(wanted),
                "it was trained on " + Cells.count(rows(saved), "row") + " for each example, and the data have "
                        + rows(wanted));
    }

    private static boolean isRescaled(TableEncoding table, ColumnEncoding column) {
        return table.edits() != null
                && table.edits().rescalings().stream()
                        .anyMatch(edit -> Cells.nameKey(edit.column()).equals(Cells.nameKey(column.name())));
    }

    /** Refuses other words for the same categories, and numbers that seem to have another unit. */
    private static void requireSameMeanings(TableEncoding before, TableEncoding now) {
        for (ColumnEncoding column : now.columns()) {
            ColumnEncoding old =
                    before.columns().get(WarmStart.find(column.name(), now.columnNames(), before.columnNames()));
            Optional<String> correction =
                    Cells.find(now.asWritten(), column.name()) < 0 ? column.correction(old) : Optional.empty();
            require(
                    correction.isEmpty(),
                    "it was trained on other values in " + Cells.shown(column.name()) + "; call "
                            + correction.orElse("") + " on the table if they mean the same, or else "
                            + Cells.call("asWritten", column.name()));
        }
    }

    private static int rows(InputEncoding input) {
        return input.width() / input.table().rowWidth();
    }

    private static void requireColumns(TableEncoding all, TableEncoding other, String lack) {
        List<String> absent = all.columns().stream()
                .filter(column -> {
                    int at = WarmStart.find(column.name(), all.columnNames(), other.columnNames());
                    return at < 0
                            || !areAlike(
                                    column,
                                    other.columns().get(at),
                                    isRescaled(all, column) || isRescaled(other, column));
                })
                .map(column -> column.name() + " as " + column.type().name().toLowerCase(Locale.ROOT)
                        + (column.unit().isEmpty() ? "" : " in " + column.unit()))
                .toList();
        require(absent.isEmpty(), lack + Quoted.of(String.join(", ", absent)));
    }

    /** Numbers without a unit, or that were converted, may be in that of the others, if they are of the same size. */
    private static boolean areAlike(ColumnEncoding one, ColumnEncoding other, boolean rescaled) {
        Scaling a = one.scaling(), b = other.scaling();
        boolean sameSize = Math.abs(a.mean() - b.mean()) <= Math.min(a.deviation(), b.deviation());
        return one.type() == other.type()
                && (Cells.key(one.unit()).equals(Cells.key(other.unit()))
                        || ((rescaled || one.unit().isEmpty() || other.unit().isEmpty()) && sameSize));
    }

    /** The inputs for which the saved weights are taken first. Images of another size need no change. */
    InputEncoding start() {
        if (wanted.table() != null || saved.width() == wanted.width()) return saved;
        requireSameKindOfScaling();
        return wanted;
    }

    /** The model for the wanted inputs; its weights stay bit for bit the same if these are the saved ones. */
    Predictor apply(Predictor model) {
        if (!model.description().input().equals(saved)) return model;
        ModelDescription description =
                model.description().with(ModelDescription::input).to(wanted);
        int[] positions = positions();
        boolean sameOrder =
                Arrays.equals(positions, IntStream.range(0, wanted.width()).toArray());
        List<Scaling> before = scalings(saved), after = scalings(wanted);
        if (sameOrder && before.equals(after)) return model.with(description, model.weights());
        Optional<Predictor> rewritten = DenseLayer.first(model.weights(), saved.width())
                .filter(layer -> layer.isTrained(model))
                .map(layer -> model.with(
                        description, absorbed(layer, positions, before, after).in(model.weights())))
                .filter(made ->
                        description.architecture() != null || predictsAlike(model, made, positions, before, after));
        if (rewritten.isPresent()) return rewritten.get();
        require(
                sameOrder,
                "the data have their columns or words in another order, and the block does not begin with a trained dense"
                        + " layer that could follow them; give the table the features "
                        + (saved.table() == null
                                ? ""
                                : Cells.listed(saved.table().featureNames())));
        requireSameKindOfScaling();
        return model.with(description, model.weights());
    }

    /** Weights that cannot absorb a scaling still suit other data that are standardised as theirs were. */
    private void requireSameKindOfScaling() {
        require(
                wanted.table() != null
                        || saved.scales().isEmpty() == wanted.scales().isEmpty(),
                saved.scales().isEmpty()
                        ? "it was trained on data that were not standardised; leave Standardised(...) out"
                        : "it was trained on standardised data; call data(new Standardised(source))");
    }

    /** Where each saved feature stands among the wanted ones; -1 for a word that no row has. */
    private int[] positions() {
        TableEncoding before = saved.table(), now = wanted.table();
        if (now == null) return IntStream.range(0, saved.width()).toArray();
        List<Integer> inRow = new ArrayList<>();
        for (ColumnEncoding old : before.columns()) {
            int at = WarmStart.find(old.name(), before.columnNames(), now.columnNames());
            int first = now.columns().stream()
                    .limit(at)
                    .mapToInt(ColumnEncoding::width)
                    .sum();
            if (old.type() != ColumnEncoding.Type.WORDS) inRow.add(first);
            for (String word : old.words()) {
                int k = WarmStart.find(word, old.words(), now.columns().get(at).words());
                inRow.add(k < 0 ? -1 : first + k);
            }
        }
        int width = now.rowWidth();
        return IntStream.range(0, rows(saved))
                .flatMap(row -> inRow.stream().mapToInt(k -> k < 0 ? -1 : row * width + k))
                .toArray();
    }

    /** The scaling of each feature. That of each site by itself has no part in it. */
    private static List<Scaling> scalings(InputEncoding input) {
        List<Scaling> inRow = new ArrayList<>();
        if (input.table() == null || input.table().bySite() != null) inRow.add(Scaling.NONE);
        else
            for (ColumnEncoding column : input.table().columns())
                for (int k = 0; k < column.width(); k++) inRow.add(column.scaling());
        return IntStream.range(0, input.width())
                .mapToObj(k -> inRow.get(k % inRow.size())
                        .andThen(
                                input.scales().isEmpty()
                                        ? Scaling.NONE
                                        : input.scales().get(k)))
                .toList();
    }

    /** New words get the weight 0. */
    private DenseLayer absorbed(DenseLayer layer, int[] positions, List<Scaling> before, List<Scaling> after) {
        int units = layer.units(), width = wanted.width();
        float[] weight = new float[Math.multiplyExact(units, width)],
                bias = layer.bias().values().clone();
        for (int k = 0; k < positions.length; k++) {
            Scaling old = before.get(k), now = positions[k] < 0 ? Scaling.NONE : after.get(positions[k]);
            for (int unit = 0; unit < units; unit++) {
                double w = layer.weight().values()[unit * positions.length + k];
                bias[unit] = (float) (bias[unit] + w * old.apply(now.mean()));
                if (positions[k] >= 0)
                    weight[unit * width + positions[k]] = (float) (w * (now.deviation() / old.deviation()));
            }
        }
        return new DenseLayer(
                layer.name(),
                new Tensor(List.of((long) units, (long) width), weight),
                new Tensor(List.of((long) units), bias));
    }

    /** The user's own block may do something else with its inputs, before the dense layer or beside it. */
    private boolean predictsAlike(
            Predictor model, Predictor rewritten, int[] positions, List<Scaling> before, List<Scaling> after) {
        float[] example = OutputCheck.input(wanted.width()), same = new float[positions.length];
        for (int k = 0; k < same.length; k++)
            same[k] = (float) before.get(k)
                    .apply(positions[k] < 0 ? 0 : after.get(positions[k]).restore(example[positions[k]]));
        return OutputCheck.agree(model.outputs(same)[0], rewritten.outputs(example)[0]);
    }
}
