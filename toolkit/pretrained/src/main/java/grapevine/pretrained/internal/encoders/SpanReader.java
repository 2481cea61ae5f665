package grapevine.pretrained.internal.encoders;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.nn.core.Linear;
import grapevine.base.ArrayMath;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.Tokenizer;
import grapevine.pretrained.internal.files.Tokenizer.Token;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds the answer to a question in a passage: BERT reads [CLS] question [SEP] passage [SEP], and a dense layer scores
 * each token as the answer's first and last. A long passage is read in windows that overlap by a third.
 */
public final class SpanReader {
    private static final String HEAD = "qa_outputs.";
    private static final int WINDOW = 384, MAX_ANSWER = 30; // tokens

    private final String name;
    private final NDManager manager;
    private final Bert bert;
    private final NDArray weight, bias;
    private final Tokenizer tokenizer;

    /** Reads the model into a manager of PyTorch, with which its tokenizer is closed too. */
    public SpanReader(ModelFiles files, NDManager manager) {
        this.manager = manager;
        name = files.name();
        requireHead(files);
        bert = new Bert(files, manager);
        weight = files.tensor(manager, HEAD + "weight", 2, bert.width());
        bias = files.tensor(manager, HEAD + "bias", 2);
        tokenizer = files.tokenizer();
        manager.attachInternal(UUID.randomUUID().toString(), tokenizer);
    }

    /** Refuses a model that was not trained to answer questions. */
    public static void requireHead(ModelFiles files) {
        require(
                files.has(HEAD + "weight"),
                "QuestionAnswering(model) needs a BERT or DistilBERT with an answer head, such as"
                        + " distilbert/distilbert-base-cased-distilled-squad, got " + files.name());
    }

    /** The start and the end of the most probable answer in characters, and its probability; zeros without a token. */
    public float[] read(String question, String passage) {
        long[] asked = tokenizer.encode(question, true);
        int window = Math.min(WINDOW, bert.maxTokens()), room = window - asked.length - 1;
        require(
                asked.length >= 2 && asked.length <= window / 2,
                name + " needs a question of 2 to " + window / 2 + " tokens, got " + asked.length);
        List<Token> tokens = tokenizer.tokens(passage);
        float[] best = new float[3];
        for (int from = 0, to = 0; to < tokens.size(); from += Math.max(1, room - window / 3)) {
            to = Math.min(tokens.size(), from + room);
            float[] span = best(asked, tokens.subList(from, to));
            if (span[2] > best[2]) best = span;
        }
        return best;
    }

    private float[] best(long[] asked, List<Token> tokens) {
        float[] logits = logits(asked, tokens);
        double[] starts = probabilities(logits, 0, asked.length), ends = probabilities(logits, 1, asked.length);
        float[] best = new float[3];
        for (int first = 0; first < tokens.size(); first++)
            for (int last = first; last < Math.min(tokens.size(), first + MAX_ANSWER); last++) {
                float probability = (float) (starts[first] * ends[last]);
                if (probability > best[2])
                    best = new float[] {
                        tokens.get(first).start(), tokens.get(last).end(), probability
                    };
            }
        return best;
    }

    /** Two for each token. */
    private float[] logits(long[] asked, List<Token> tokens) {
        long separator = asked[asked.length - 1];
        long[] ids = LongStream.concat(
                        LongStream.concat(Arrays.stream(asked), tokens.stream().mapToLong(Token::id)),
                        LongStream.of(separator))
                .toArray();
        long highest = Arrays.stream(ids).max().orElseThrow();
        require(
                highest < bert.vocabulary(),
                name + " needs a tokenizer that gives tokens below " + bert.vocabulary() + ", got " + highest);
        try (NDManager scope = manager.newSubManager()) {
            NDArray input = scope.create(new long[][] {ids});
            NDArray vectors = bert.vectors(input, scope.ones(input.getShape()), asked.length);
            float[] logits = Linear.linear(vectors, weight, bias).head().toFloatArray();
            for (float logit : logits)
                if (!Float.isFinite(logit))
                    throw new IllegalArgumentException(name + " needs weights that give finite scores, got " + logit);
            return logits;
        }
    }

    /** The softmax over the passage's tokens and, last, [CLS], by which some models say that there is no answer. */
    private static double[] probabilities(float[] logits, int column, int first) {
        double[] scores = IntStream.concat(IntStream.range(first, logits.length / 2 - 1), IntStream.of(0))
                .mapToDouble(token -> logits[2 * token + column])
                .toArray();
        return ArrayMath.softmax(scores);
    }
}
