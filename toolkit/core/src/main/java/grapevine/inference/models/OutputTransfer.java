package grapevine.inference.models;

import static grapevine.base.Records.require;

import grapevine.data.tables.Cells;
import grapevine.data.tables.Scaling;
import grapevine.inference.models.OutputEncoding.Kind;
import grapevine.inference.safetensors.Tensor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Rewrites the last layer of a network for other data, so that each class, label or target keeps its own output. A new
 * class starts with the mean of the saved logits, and so displaces none. A new label or target starts at 0.
 */
final class OutputTransfer {
    private final OutputEncoding saved, wanted;
    private final List<String> before, after;

    /** The saved output of each wanted one; -1 if it is new. */
    private final int[] origins;

    /** Refuses a target in another unit. */
    OutputTransfer(ModelDescription saved, ModelDescription wanted) {
        this.saved = saved.output();
        this.wanted = wanted.output();
        boolean tables = saved.input().table() != null && wanted.input().table() != null;
        before = names(saved, tables);
        after = names(wanted, tables);
        boolean sameKind = this.saved.kind() == this.wanted.kind();
        origins = sameKind && before.equals(after)
                ? IntStream.range(0, after.size()).toArray()
                : after.stream()
                        .mapToInt(name -> sameKind ? WarmStart.find(name, after, before) : -1)
                        .toArray();
        require(
                sameKind || !(before.isEmpty() || after.isEmpty()),
                "it predicts " + this.saved + ", and the data have " + this.wanted);
        String unit = this.saved.unit(), other = this.wanted.unit();
        require(
                unit == null || other == null || unit.equals(other) || origins[0] < 0,
                "it predicts " + Cells.listed(before) + " in " + unit + ", and the data have it in " + other);
    }

    /** Empty for pixels and the tokens of a language model. */
    private static List<String> names(ModelDescription model, boolean tables) {
        OutputEncoding output = model.output();
        if (output.kind() != Kind.TARGETS) return output.classes();
        if (tables) return List.of(model.input().table().label());
        return IntStream.rangeClosed(1, output.width())
                .mapToObj(k -> "target " + k + " of " + output.width())
                .toList();
    }

    /** A model may have more classes of tokens than its data. */
    private boolean sameOrder() {
        return (wanted.kind() == Kind.SEQUENCE || before.size() == after.size())
                && IntStream.range(0, Math.min(before.size(), after.size())).allMatch(k -> origins[k] == k);
    }

    /** The outputs for which the saved weights are taken first. */
    OutputEncoding start() {
        return sameOrder() && saved.targetScale().equals(wanted.targetScale()) ? wanted : saved;
    }

    /** The model for the wanted outputs; its weights stay bit for bit the same if these are the saved ones. */
    Predictor apply(Predictor model) {
        if (model.description().output().equals(wanted) && sameOrder()) return model;
        String got = "it predicts " + Cells.listed(before) + ", and the data have " + Cells.listed(after);
        require(
                Arrays.stream(origins).anyMatch(origin -> origin >= 0)
                        || DenseLayer.all(model.weights()).size() > 1,
                got + ", so none of its weights would be used; give them the same names, or leave startFrom out");
        ModelDescription description =
                model.description().with(ModelDescription::output).to(wanted);
        Optional<Predictor> rewritten = DenseLayer.last(model.weights(), before.size())
                .filter(layer -> layer.isTrained(model))
                .map(layer -> new DenseLayer(layer.name(), rows(layer.weight(), false), rows(layer.bias(), true)))
                .map(layer -> model.with(description, layer.in(model.weights())))
                .filter(made -> description.architecture() != null || predictsAlike(model, made));
        require(
                rewritten.isPresent() || sameOrder(),
                got
                        + ", and the block does not end in a trained dense layer with an output for each; give the data the same classes");
        return rewritten.orElseGet(() -> model.with(description, model.weights()));
    }

    /** A tensor with a row for each wanted output, from one with a row for each saved one. */
    private Tensor rows(Tensor old, boolean shifted) {
        Scaling from = saved.targetScale(), to = wanted.targetScale();
        double factor = from.deviation() / to.deviation(), shift = shifted ? to.apply(from.mean()) : 0;
        int width = old.values().length / before.size();
        boolean logits =
                saved.kind() == wanted.kind() && (saved.kind() == Kind.CLASSES || saved.kind() == Kind.SEQUENCE);
        double[] fresh = new double[width];
        for (int k = 0; logits && k < old.values().length; k++)
            fresh[k % width] += (double) old.values()[k] / before.size();
        float[] values = new float[Math.multiplyExact(origins.length, width)];
        for (int k = 0; k < values.length; k++) {
            int origin = origins[k / width];
            values[k] =
                    (float) (origin < 0 ? fresh[k % width] : old.values()[origin * width + k % width] * factor + shift);
        }
        List<Long> shape = new ArrayList<>(old.shape());
        shape.set(0, (long) origins.length);
        return new Tensor(shape, values);
    }

    /** The user's own block may do something else after the dense layer. Of a class per token, the first token tells. */
    private boolean predictsAlike(Predictor model, Predictor rewritten) {
        float[] example = OutputCheck.input(model.description().input().width());
        float[] then = Arrays.copyOf(model.outputs(example)[0], before.size());
        return OutputCheck.agree(
                rows(new Tensor(List.of((long) then.length), then), true).values(),
                Arrays.copyOf(rewritten.outputs(example)[0], after.size()));
    }
}
