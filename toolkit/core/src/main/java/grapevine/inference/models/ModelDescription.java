package grapevine.inference.models;

import static grapevine.base.Records.require;

import ai.djl.nn.Block;
import grapevine.base.Changeable;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.data.Dataset;
import grapevine.data.Source;
import grapevine.tasks.Models;
import grapevine.tasks.Vae;
import grapevine.tasks.models.AdaptedModel;
import grapevine.tasks.models.FrozenEncoder;
import grapevine.tasks.models.LanguageModel;
import grapevine.tasks.models.ResizingBlock;
import grapevine.tasks.models.SpareOutputs;
import java.util.function.Supplier;

/**
 * All that predictions need besides the weights. Model files store the components by name, also those of its parts.
 *
 * @param architecture a name such as {@code mlp(64)}; null for the user's own block
 * @param base identifies the frozen language model that the weights adapt; null for other models
 * @param imageSize the side to which the model itself resizes images; null if it does not
 * @param encoder the checksum of the frozen encoder whose features the weights decode; null for other models
 * @param privacy what a private run on a user's data has spent on the model; null for other models
 */
@Persistent("model files")
public record ModelDescription(
        String architecture,
        InputEncoding input,
        OutputEncoding output,
        String base,
        @Added Integer imageSize,
        @Added String encoder,
        @Added SpentPrivacy privacy)
        implements Changeable<ModelDescription> {
    private static final int MAX_NAME = 1000; // characters

    public ModelDescription {
        require(input != null && output != null, "a model needs inputs and outputs");
        require(
                architecture == null || architecture.length() <= MAX_NAME,
                "a model needs a name of at most " + MAX_NAME + " characters");
    }

    /**
     * Takes the data as they are now, and leaves the work until a description is needed.
     *
     * @param own the user's block; null if the architecture has a name
     * @param ranges whether it may hold the smallest and largest features
     */
    public static Supplier<ModelDescription> of(
            String architecture, Supplier<? extends Block> own, Source source, boolean ranges) {
        Dataset data = source.load();
        Supplier<InputEncoding> input = InputEncoding.of(source, data, ranges);
        return () -> {
            Block block = own != null ? own.get() : Models.named(architecture, data);
            if (block instanceof LanguageModel language)
                return new ModelDescription(
                        architecture,
                        input.get(),
                        OutputEncoding.tokens(language.vocabulary()),
                        base(block),
                        null,
                        null,
                        null);
            Integer size = block instanceof ResizingBlock resizing ? resizing.imageSize() : null;
            return new ModelDescription(
                    architecture,
                    input.get(),
                    OutputEncoding.of(
                            own == null || block instanceof Vae
                                    ? data
                                    : SpareOutputs.of(data, block).addTo(data),
                            block instanceof Vae),
                    null,
                    size,
                    encoder(block),
                    null);
        };
    }

    /** Identifies a block's frozen language model; null if it has none. */
    static String base(Block block) {
        return block instanceof AdaptedModel adapted ? adapted.base() : null;
    }

    /** Whether it is a language model. */
    public boolean writesText() {
        return output.kind() == OutputEncoding.Kind.TOKENS;
    }

    /** The checksum of a block's frozen encoder; null if it has none. */
    static String encoder(Block block) {
        return block instanceof FrozenEncoder frozen ? frozen.checksum() : null;
    }

    /** A new block of the named architecture. */
    public Block block() {
        require(
                base == null,
                "it holds the adapters of a language model; call TrainedModel.load(path, new Lora(name))");
        require(
                encoder == null,
                "it holds the decoder of a pretrained encoder; call TrainedModel.load(path, new"
                        + " PretrainedSegmenter(name).size(" + imageSize + "))");
        require(
                imageSize == null,
                "it holds a fine-tuned network; call TrainedModel.load(path, new PretrainedResNet(name).size("
                        + imageSize + "))");
        require(
                architecture != null,
                "it was trained with a model of your own; call TrainedModel.load(path, model) with the argument of model(...)");
        boolean sizedByImage = output.kind() == OutputEncoding.Kind.PIXELS;
        return Models.named(architecture, input.shape(), sizedByImage ? 1 : output.width());
    }

    /** What messages call the architecture. */
    public String name() {
        if (encoder != null) return "the decoder of a pretrained encoder";
        return base != null ? "adapters of a language model" : architecture == null ? "your own block" : architecture;
    }
}
