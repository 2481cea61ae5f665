package grapevine.tasks.transformer;

import static grapevine.base.Records.require;

import grapevine.data.Source;
import grapevine.tasks.models.ModelNames;
import grapevine.tasks.models.TextEncoder;
import java.util.Arrays;
import java.util.Optional;

/**
 * The sizes of a {@link Transformer}, in the order of its name: {@code transformer(width, layers, heads, context)}.
 *
 * @param context the bytes of one example
 */
public record TransformerSizes(int width, int layers, int heads, int context) implements TextEncoder {
    private static final String NEEDS = "model(\"transformer(width, layers, heads, context)\") needs ";
    private static final int MOST_WIDTH = 1 << 13, MOST_LAYERS = 200, MOST_CONTEXT = 1 << 13;

    public TransformerSizes {
        require(width >= 2 && width <= MOST_WIDTH, NEEDS + "2 <= width <= " + MOST_WIDTH + ", got " + width);
        require(layers >= 1 && layers <= MOST_LAYERS, NEEDS + "1 <= layers <= " + MOST_LAYERS + ", got " + layers);
        require(
                heads >= 1 && width % (2L * heads) == 0,
                NEEDS + "a width that is a multiple of 2 * heads, got " + width + " for " + heads + " heads");
        require(
                context >= 1 && context <= MOST_CONTEXT,
                NEEDS + "1 <= context <= " + MOST_CONTEXT + ", got " + context);
    }

    /** The first sizes as given, and the others of {@code transformer(64, 4, 4, 64)}. */
    public static TransformerSizes of(int... given) {
        int[] all = {64, 4, 4, 64};
        require(given.length <= all.length, NEEDS + "at most these four sizes, got " + Arrays.toString(given));
        System.arraycopy(given, 0, all, 0, given.length);
        return new TransformerSizes(all[0], all[1], all[2], all[3]);
    }

    /** The sizes in the name of a model, if it is that of a transformer. */
    public static Optional<TransformerSizes> named(String name) {
        return ModelNames.sizes("transformer", name).map(TransformerSizes::of);
    }

    /** The width of the gated layer: 8/3 of the model's, rounded up to a multiple of 16. */
    public int hidden() {
        return (width + 5) / 6 * 16;
    }

    /** The texts of a source as passages of their bytes. */
    @Override
    public Source encode(Source data) {
        return Passages.within(
                data,
                "model(\"transformer\")",
                other -> other.getClass().getSimpleName(),
                texts -> new ByteSource(texts, context));
    }
}
