package grapevine.tasks.transformer;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.training.initializer.Initializer;
import grapevine.tasks.layers.Layer;
import grapevine.tasks.layers.LayerBuilder;
import grapevine.tasks.layers.Sequence;
import grapevine.tasks.models.EmbeddingBlock;
import java.util.List;
import java.util.stream.IntStream;

/** The layers of a {@link Transformer} as DJL blocks for PyTorch, and as direct layers. None has a bias. */
public final class TransformerLayers {
    private static final double EPSILON = 1e-6, ROTARY_BASE = 10_000;

    private TransformerLayers() {}

    /** The gated feed-forward layer, (2) of {@link LayerCode}: from the shape (..., width) to the same. */
    public static Block feedForward(int width, int hidden) {
        return new FeedForward(width, hidden);
    }

    static final class FeedForward extends ScriptLayer {
        FeedForward(int width, int hidden) {
            addMatrix("gate_proj.weight", hidden, width);
            addMatrix("up_proj.weight", hidden, width);
            addMatrix("down_proj.weight", width, hidden);
        }

        @Override
        String code() {
            return LayerCode.gated("torch.linear(x, gate_proj)", "torch.linear(x, up_proj)")
                    + "\nreturn torch.linear(h, down_proj)";
        }

        @Override
        public Layer layers(LayerBuilder builder) {
            return new Sequence(
                    List.of(builder.projections(own(0, 2)), builder.gate(), builder.projections(own(2, 3))));
        }
    }

    /** Causal self-attention with rotary positions, (1) of {@link LayerCode}. */
    static final class Attention extends ScriptLayer {
        private final int heads;
        private final int headWidth;
        private final int context;

        Attention(TransformerSizes sizes) {
            heads = sizes.heads();
            headWidth = sizes.width() / sizes.heads();
            context = sizes.context();
            for (String name : List.of("q", "k", "v", "o"))
                addMatrix(name + "_proj.weight", sizes.width(), sizes.width());
        }

        private List<Double> frequencies() {
            return IntStream.range(0, headWidth / 2)
                    .mapToObj(k -> Math.pow(ROTARY_BASE, -2.0 * k / headWidth))
                    .toList();
        }

        @Override
        NDList constants(NDManager manager) {
            NDList rotation = LayerCode.rotation(manager, frequencies(), 0, context);
            rotation.get(0).setName("cosines");
            rotation.get(1).setName("sines");
            return rotation;
        }

        @Override
        String code() {
            return String.join(
                    "\n",
                    "h = x",
                    "cos = torch.narrow(cosines, 0, 0, torch.size(x, 1))",
                    "sin = torch.narrow(sines, 0, 0, torch.size(x, 1))",
                    LayerCode.attention(name -> "torch.linear(h, " + name + "_proj)", headWidth, true, false),
                    "return torch.linear(h, o_proj)");
        }

        @Override
        public Layer layers(LayerBuilder builder) {
            return new Sequence(List.of(
                    builder.projections(own(0, 3)),
                    builder.attention(heads, frequencies()),
                    builder.projections(own(3, 4))));
        }
    }

    static final class RmsNorm extends ScriptLayer {
        private final int width;

        RmsNorm(int width) {
            this.width = width;
            add("weight", Parameter.Type.GAMMA, new Shape(width), Initializer.ONES);
        }

        @Override
        String code() {
            return "return " + LayerCode.rmsNorm("x", "weight", width, EPSILON);
        }

        @Override
        public Layer layers(LayerBuilder builder) {
            return builder.rmsNorm((float) EPSILON, own(0, 1).getFirst());
        }
    }

    /** From token numbers to vectors. */
    static final class Embedding extends ScriptLayer implements EmbeddingBlock {
        private final int width;

        Embedding(int vocabulary, int width) {
            this.width = width;
            addMatrix("weight", vocabulary, width);
        }

        @Override
        String code() {
            return LayerCode.LOOK_UP;
        }

        @Override
        public Layer layers(LayerBuilder builder) {
            Layer lookUp = builder.embedding(
                    own(0, 1).getFirst(), -1, token -> "a transformer needs bytes as tokens, got " + token);
            return new Sequence(List.of(lookUp, builder.transposition()));
        }

        @Override
        public Shape[] getOutputShapes(Shape[] inputs) {
            return new Shape[] {inputs[0].add(width)};
        }
    }

    /** From vectors to a logit for each token of the vocabulary. */
    static final class Logits extends ScriptLayer {
        private final int vocabulary;

        Logits(int vocabulary, int width) {
            this.vocabulary = vocabulary;
            addMatrix("weight", vocabulary, width);
        }

        @Override
        String code() {
            return "return torch.linear(x, weight)";
        }

        @Override
        public Layer layers(LayerBuilder builder) {
            return new Sequence(List.of(builder.projections(own(0, 1)), builder.transposition()));
        }

        @Override
        public Shape[] getOutputShapes(Shape[] inputs) {
            return new Shape[] {inputs[0].slice(0, 2).add(vocabulary)};
        }
    }
}
