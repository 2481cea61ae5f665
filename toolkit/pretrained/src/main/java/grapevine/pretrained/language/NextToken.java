package grapevine.pretrained.language;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Parameter;
import grapevine.base.Quoted;
import grapevine.core.Engines;
import grapevine.machine.Parallel;
import grapevine.tasks.models.WholeModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.random.RandomGenerator;

/**
 * The probabilities of the token after a text, and their gradients, as functions of all adapters in one array. Only the
 * last position of a text reaches the output layer, and the layers below the adapters are computed once for each text.
 */
public final class NextToken {
    /** The engine of language models. */
    public static final String ENGINE = "PyTorch";

    private final LoraBlock block;
    private final DecoderConfig sizes;
    private final FrozenDecoder decoder;
    private final List<Shape> shapes;

    /** Reads the frozen model, unless it is in memory. */
    public NextToken(LoraBlock block) {
        this.block = block;
        sizes = block.sizes();
        shapes =
                block.getParameters().values().stream().map(Parameter::getShape).toList();
        try (NDManager like = Engines.manager(ENGINE)) {
            decoder = block.load(like);
        }
    }

    /** Adapters that change nothing yet: each A is random, each B zero. */
    public float[] initial(RandomGenerator random) {
        float[] adapters =
                new float[Math.toIntExact(shapes.stream().mapToLong(Shape::size).sum())];
        int from = 0;
        for (int p = 0; p < shapes.size(); p += 2) {
            Shape A = shapes.get(p), B = shapes.get(p + 1);
            double bound = 1 / Math.sqrt((double) A.get(1));
            for (int k = 0; k < A.size(); k++) adapters[from + k] = (float) random.nextDouble(-bound, bound);
            from += (int) (A.size() + B.size());
        }
        return adapters;
    }

    /** A copy of the adapters, as the parameters of the block. */
    public WholeModel whole(float[] adapters) {
        List<float[]> values = new ArrayList<>();
        int from = 0;
        for (Shape shape : shapes) {
            values.add(Arrays.copyOfRange(adapters, from, from + (int) shape.size()));
            from += (int) shape.size();
        }
        return new WholeModel(
                shapes.stream().map(shape -> boxed(shape.getShape())).toList(), values);
    }

    /**
     * The tokens of a prompt.
     *
     * @throws IllegalArgumentException if it has none, or leaves no room for an answer of this many tokens
     */
    public List<Long> prompt(String prompt, int answerTokens) {
        List<Long> tokens = encode(prompt, true);
        require(
                !tokens.isEmpty() && tokens.size() + (long) answerTokens <= sizes.positions(),
                "the language model needs a prompt, and at most " + sizes.positions() + " tokens with the answer, got "
                        + tokens.size() + " and " + answerTokens + " for " + Quoted.of(prompt));
        return tokens;
    }

    /** The tokens of an answer. It is encoded together with its prompt, unless this changes the prompt's tokens. */
    public List<Long> answer(String prompt, String answer) {
        List<Long> before = encode(prompt, true), all = encode(prompt + answer, true);
        boolean continues =
                all.size() >= before.size() && all.subList(0, before.size()).equals(before);
        return continues ? all.subList(before.size(), all.size()) : encode(answer, false);
    }

    private List<Long> encode(String text, boolean special) {
        return boxed(decoder.tokenizer().encode(text, special, sizes.vocabulary()));
    }

    /** What a text says after its first tokens. */
    public String decode(List<Long> text, int first) {
        long[] tokens = text.stream().mapToLong(token -> token).toArray();
        return block.added(Arrays.copyOf(tokens, first), tokens);
    }

    private static List<Long> boxed(long[] numbers) {
        return Arrays.stream(numbers).boxed().toList();
    }

    /** Whether a token ends a text. */
    public boolean ends(long token) {
        return sizes.ends().contains((double) token);
    }

    /** The first token that ends a text, if the model has one. */
    public OptionalLong end() {
        return sizes.ends().stream()
                .mapToLong(Double::longValue)
                .filter(token -> token >= 0 && token < sizes.vocabulary())
                .findFirst();
    }

    /** For each text, the probability of each token after it. */
    public List<float[]> probabilities(float[] adapters, List<List<Long>> texts) {
        List<float[]> rows = new ArrayList<>();
        int width = sizes.vocabulary();
        inParts(adapters, texts, (theta, part, below) -> {
            float[] all = logits(theta, below).softmax(1).toFloatArray();
            for (int k = 0; k < all.length; k += width) rows.add(Arrays.copyOfRange(all, k, k + width));
        });
        return rows;
    }

    /**
     * The gradient of the sum of weight * log p(token | text).
     *
     * @param weights by text and token
     */
    public float[] gradient(float[] adapters, Map<List<Long>, Map<Long, Double>> weights) {
        float[] sum = new float[adapters.length];
        int width = sizes.vocabulary();
        inParts(adapters, List.copyOf(weights.keySet()), (theta, part, below) -> {
            float[] dense = new float[part.size() * width];
            for (int r = 0; r < part.size(); r++)
                for (Map.Entry<Long, Double> weight : weights.get(part.get(r)).entrySet())
                    dense[r * width + weight.getKey().intValue()] =
                            weight.getValue().floatValue();
            theta.setRequiresGradient(true);
            NDArray logP = logits(theta, below).logSoftmax(1);
            NDArray total =
                    logP.mul(theta.getManager().create(dense, logP.getShape())).sum();
            float[] gradient = decoder.gradient(total, theta).toFloatArray();
            for (int k = 0; k < sum.length; k++) sum[k] += gradient[k];
        });
        return sum;
    }

    private interface Part {
        /** Works on some texts, given the adapters and the output of the layers below them. */
        void compute(NDArray theta, List<List<Long>> texts, float[][] below);
    }

    private void inParts(float[] adapters, List<List<Long>> texts, Part work) {
        int most = Math.max(
                1,
                block.tokensAtOnce() / texts.stream().mapToInt(List::size).max().orElse(1));
        for (int from = 0; from < texts.size(); from += most) {
            if (Thread.currentThread().isInterrupted()) throw new CancellationException();
            List<List<Long>> part = texts.subList(from, Math.min(texts.size(), from + most));
            float[][] below = new float[part.size()][];
            Parallel.each(ENGINE, below.length, r -> below[r] = decoder.lowest(block.first(), part.get(r)));
            Parallel.inOrder(ENGINE, 1, job -> {
                try (NDManager scope = Engines.manager(ENGINE)) {
                    work.compute(scope.create(adapters), part, below);
                }
            });
        }
    }

    /** Shape (texts, vocabulary). Short texts are filled up at their end, which earlier positions do not see. */
    private NDArray logits(NDArray theta, float[][] below) {
        NDManager scope = theta.getManager();
        int texts = below.length, width = sizes.width();
        int longest = Arrays.stream(below).mapToInt(row -> row.length).max().orElseThrow();
        float[] filled = new float[texts * longest];
        long[] last = new long[texts];
        for (int r = 0; r < texts; r++) {
            System.arraycopy(below[r], 0, filled, r * longest, below[r].length);
            last[r] = below[r].length / width - 1L;
        }
        NDArray x = scope.create(filled, new Shape(texts, longest / width, width));
        NDList rotation = decoder.rotation(scope, 0, longest / width);
        long from = 0;
        for (int layer = block.first(); layer < sizes.layers(); layer++) {
            NDList adapters = new NDList();
            for (Parameter parameter : block.parameters(layer)) {
                Shape shape = parameter.getShape();
                adapters.add(theta.get(new NDIndex().addSliceDim(from, from + shape.size()))
                        .reshape(shape));
                from += shape.size();
            }
            x = decoder.layer(layer, block.script(layer, false), x, rotation, adapters);
        }
        NDArray positions = scope.create(last, new Shape(texts, 1, 1)).broadcast(texts, 1, width);
        return decoder.logits(x.gather(positions, 1).squeeze(1));
    }
}
