package grapevine.pretrained.internal.encoders;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.ndarray.types.SparseFormat;
import ai.djl.nn.Activation;
import ai.djl.nn.core.Embedding;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.LayerNorm;
import grapevine.pretrained.internal.files.Architecture;
import grapevine.pretrained.internal.files.Json;
import grapevine.pretrained.internal.files.ModelFiles;
import java.util.ArrayList;
import java.util.List;

/** BERT or DistilBERT in evaluation mode, without a head. They differ in names, and DistilBERT has no token types. */
final class Bert {
    private static final float MASKED = -1e30f;

    /** The weight and bias of a dense layer or a layer normalisation. */
    private record Affine(NDArray weight, NDArray bias) {}

    private record Layer(
            Affine query, Affine key, Affine value, Affine merge, Affine norm1, Affine up, Affine down, Affine norm2) {}

    private final ModelFiles files;
    private final NDManager manager;
    private final boolean distilled, gelu;
    private final int width, heads;
    private final float epsilon;
    private final NDArray words, positions;

    /** The vectors of the token types, less that of type 0, which is part of the positions; null for DistilBERT. */
    private final NDArray types;

    private final Affine norm;
    private final List<Layer> layers = new ArrayList<>();

    Bert(ModelFiles files, NDManager manager) {
        this.files = files;
        this.manager = manager;
        distilled = files.architecture() == Architecture.DISTILBERT;
        require(
                distilled || files.architecture() == Architecture.BERT,
                "features of texts need a BERT or DistilBERT, such as sentence-transformers/all-MiniLM-L6-v2, got "
                        + files.name());
        Json config = files.config();
        gelu = config.text(named("hidden_act", "activation"), "gelu").equals("gelu");
        width = config.size(config.first("hidden_size", "dim"));
        heads = config.size(config.first("num_attention_heads", "n_heads"));
        if (width % heads != 0) throw config.refused("a number of heads that divides " + width, heads);
        epsilon = distilled ? 1e-12f : (float) config.number("layer_norm_eps", 1e-12);
        words = embeddings("word", config.size("vocab_size"));
        positions = embeddings("position", config.size("max_position_embeddings"));
        NDArray allTypes = distilled ? null : embeddings("token_type", config.size("type_vocab_size", 2));
        types = distilled ? null : allTypes.sub(allTypes.get(0));
        if (!distilled) positions.addi(allTypes.get(0));
        norm = norm("embeddings.LayerNorm");
        int depth = config.size(config.first("num_hidden_layers", "n_layers"));
        int inner = config.size(named("intermediate_size", "hidden_dim"));
        for (int k = 0; k < depth; k++) layers.add(layer(named("encoder", "transformer") + ".layer." + k + ".", inner));
        files.requireAllRead();
    }

    private String named(String bert, String distilBert) {
        return distilled ? distilBert : bert;
    }

    private NDArray embeddings(String kind, int rows) {
        return files.tensor(manager, "embeddings." + kind + "_embeddings.weight", rows, width);
    }

    private Layer layer(String name, int inner) {
        return new Layer(
                dense(name + named("attention.self.query", "attention.q_lin"), width, width),
                dense(name + named("attention.self.key", "attention.k_lin"), width, width),
                dense(name + named("attention.self.value", "attention.v_lin"), width, width),
                dense(name + named("attention.output.dense", "attention.out_lin"), width, width),
                norm(name + named("attention.output.LayerNorm", "sa_layer_norm")),
                dense(name + named("intermediate.dense", "ffn.lin1"), inner, width),
                dense(name + named("output.dense", "ffn.lin2"), width, inner),
                norm(name + named("output.LayerNorm", "output_layer_norm")));
    }

    private Affine dense(String name, int out, int in) {
        return new Affine(files.tensor(manager, name + ".weight", out, in), files.tensor(manager, name + ".bias", out));
    }

    private Affine norm(String name) {
        return new Affine(files.tensor(manager, name + ".weight", width), files.tensor(manager, name + ".bias", width));
    }

    int width() {
        return width;
    }

    long vocabulary() {
        return words.size(0);
    }

    int maxTokens() {
        return (int) positions.size(0);
    }

    /**
     * The last layer's vectors, of shape (texts, tokens, width).
     *
     * @param ids of shape (texts, tokens)
     * @param real of the same shape: 1 for a token, 0 for padding
     */
    NDArray vectors(NDArray ids, NDArray real) {
        return vectors(ids, real, ids.size(1));
    }

    /** The same for pairs of texts, of which the second begins at this token. */
    NDArray vectors(NDArray ids, NDArray real, long second) {
        NDManager batch = ids.getManager();
        NDArray mask = real.neg().addi(1f).muli(MASKED).reshape(ids.size(0), 1, 1, -1);
        NDArray places = batch.arange((int) ids.size(1));
        NDArray x = rows(words, ids).addi(rows(positions, places));
        if (second < ids.size(1) && types != null && types.size(0) > 1)
            x.addi(rows(types, places.gte(second).toType(DataType.INT64, false)));
        x = normalised(x, norm);
        for (Layer layer : layers)
            try (NDManager scope = batch.newSubManager()) {
                x.attach(scope);
                x = normalised(linear(attention(x, layer, mask), layer.merge()).addi(x), layer.norm1());
                NDArray hidden = linear(x, layer.up());
                hidden = gelu ? Activation.gelu(hidden) : Activation.relu(hidden);
                x = scope.ret(normalised(linear(hidden, layer.down()).addi(x), layer.norm2()));
            }
        return x;
    }

    private NDArray attention(NDArray x, Layer layer, NDArray mask) {
        return byHead(x, layer.query())
                .matMul(byHead(x, layer.key()).swapAxes(2, 3))
                .divi((float) Math.sqrt((double) width / heads))
                .addi(mask)
                .softmax(3)
                .matMul(byHead(x, layer.value()))
                .swapAxes(1, 2)
                .reshape(x.getShape());
    }

    private NDArray byHead(NDArray x, Affine dense) {
        return linear(x, dense).reshape(x.size(0), -1, heads, width / heads).swapAxes(1, 2);
    }

    private static NDArray rows(NDArray table, NDArray numbers) {
        return Embedding.embedding(numbers, table, SparseFormat.DENSE).head();
    }

    private static NDArray linear(NDArray x, Affine dense) {
        return Linear.linear(x, dense.weight(), dense.bias()).head();
    }

    private NDArray normalised(NDArray x, Affine scale) {
        return LayerNorm.layerNorm(x, new Shape(width), scale.weight(), scale.bias(), epsilon)
                .head();
    }
}
