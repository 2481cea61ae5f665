package grapevine.pretrained;

import static grapevine.base.Records.require;

import grapevine.base.ArrayMath;
import grapevine.pretrained.internal.encoders.CachedModel;
import grapevine.pretrained.internal.encoders.SentenceEncoder;
import grapevine.pretrained.internal.files.Architecture;
import grapevine.pretrained.internal.files.ModelFiles;
import java.util.List;
import java.util.function.Function;

/**
 * The vector of a text, from a pretrained BERT or DistilBERT. Use it for single texts, such as questions as they come,
 * and {@link Features} for a data set.
 *
 * <pre>{@code
 *   new TextEmbedding("sentence-transformers/all-MiniLM-L6-v2").apply("Where is my card?")
 * }</pre>
 *
 * <p>Texts are read whole, pooled and normalised as for {@link Features}, and their vectors are kept on disk too.
 */
public final class TextEmbedding implements Function<String, double[]> {
    private final PretrainedModel model;
    private final CachedModel vectors;

    /**
     * Checks the model; its weights are read when they are first needed.
     *
     * @throws IllegalArgumentException if the model is no BERT or DistilBERT
     */
    public TextEmbedding(PretrainedModel model) {
        require(model != null, "TextEmbedding(model) needs a model, got null");
        try (ModelFiles files = model.open()) {
            require(
                    files.architecture() == Architecture.BERT || files.architecture() == Architecture.DISTILBERT,
                    "TextEmbedding(model) needs a BERT or DistilBERT, got " + files.name());
        }
        this.model = model;
        vectors = new CachedModel("text embeddings", model.sha256(), model::open, (files, manager) -> {
            SentenceEncoder encoder = new SentenceEncoder(files, manager);
            return texts -> encoder.encode(texts, false);
        });
    }

    /** The same for a model on the Hugging Face Hub, which {@link PretrainedModel#of(String)} downloads now. */
    public TextEmbedding(String name) {
        this(PretrainedModel.of(name));
    }

    /** The vector of a text. */
    @Override
    public double[] apply(String text) {
        require(text != null, "apply(text) needs a text, got null");
        return ArrayMath.doubles(vectors.of(List.of(text)));
    }

    /** The call that makes it. */
    @Override
    public String toString() {
        return "new TextEmbedding(" + model + ")";
    }
}
