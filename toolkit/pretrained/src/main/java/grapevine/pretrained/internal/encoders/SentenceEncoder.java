package grapevine.pretrained.internal.encoders;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.base.Quoted;
import grapevine.pretrained.internal.files.Json;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.Tokenizer;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Turns each text into one vector, as sentence-transformers does: tokenizer, BERT, pooling. A text with more tokens
 * than the model states is read in windows, whose vectors are averaged, or else it is cut. Several threads may encode at the same time.
 */
public final class SentenceEncoder {
    private static final int BATCH_TOKENS = 512;
    private static final int MIN_TOKENS = 3; // [CLS], a word and [SEP]

    private final String name;
    private final NDManager manager;
    private final Bert bert;
    private final Pooling pooling;
    private final Tokenizer tokenizer;
    private final boolean lowerCase;

    /** Reads the model into a manager of PyTorch, with which its tokenizer is closed too. */
    public SentenceEncoder(ModelFiles files, NDManager manager) {
        this.manager = manager;
        name = files.name();
        bert = new Bert(files, manager);
        pooling = Pooling.of(files);
        Json prompts = files.json("config_sentence_transformers.json");
        String prompt = prompts.object("prompts").text(prompts.text("default_prompt_name", ""), "");
        if (!prompt.isEmpty()) throw prompts.refused("no default prompt", prompt);
        Json settings = files.json("sentence_bert_config.json");
        lowerCase = settings.flag("do_lower_case", false);
        Json lengths = files.json("tokenizer_config.json");
        double stated = lengths.number(lengths.first("model_max_length", "max_len"), bert.maxTokens());
        int most = (int) Math.min(bert.maxTokens(), settings.number("max_seq_length", stated));
        if (most < MIN_TOKENS) throw settings.refused("room for at least " + MIN_TOKENS + " tokens", most);
        tokenizer = files.tokenizer(most);
        manager.attachInternal(UUID.randomUUID().toString(), tokenizer);
    }

    /** Whether a text has more tokens than the model reads at once. */
    boolean isLong(String text) {
        return windows(text, false).size() > 1;
    }

    /** The vectors of all texts, one after the other; if {@code truncated}, those of their first tokens. */
    public float[] encode(List<String> texts, boolean truncated) {
        List<List<long[]>> windows =
                texts.stream().map(text -> windows(text, truncated)).toList();
        float[] all = vectors(windows.stream().flatMap(List::stream).toList());
        int width = bert.width() * pooling.modes().size(), from = 0;
        FloatBuffer features = FloatBuffer.allocate(Math.multiplyExact(texts.size(), width));
        for (List<long[]> own : windows) {
            int to = from + own.size() * width;
            features.put(pooling.mean(Arrays.copyOfRange(all, from, to), width));
            from = to;
        }
        return features.array();
    }

    /** Windows of similar length share a batch, which saves padding. */
    private float[] vectors(List<long[]> tokens) {
        List<Integer> order = IntStream.range(0, tokens.size())
                .boxed()
                .sorted(Comparator.comparingInt(k -> -tokens.get(k).length))
                .toList();
        int width = bert.width() * pooling.modes().size();
        float[] features = new float[Math.multiplyExact(tokens.size(), width)];
        for (int from = 0; from < order.size(); ) {
            int length = tokens.get(order.get(from)).length;
            int to = Math.min(order.size(), from + Math.max(1, BATCH_TOKENS / length));
            float[] batch =
                    batch(order.subList(from, to).stream().map(tokens::get).toList(), length);
            for (int k = from; k < to; k++)
                System.arraycopy(batch, (k - from) * width, features, order.get(k) * width, width);
            from = to;
        }

        return features;
    }

    private List<long[]> windows(String text, boolean truncated) {
        String plain = lowerCase ? text.strip().toLowerCase(Locale.ROOT) : text.strip();
        List<long[]> windows = truncated ? List.of(tokenizer.encode(plain, true)) : tokenizer.windows(plain);
        for (long[] ids : windows)
            if (ids.length == 0
                    || ids.length > bert.maxTokens()
                    || Arrays.stream(ids).anyMatch(id -> id >= bert.vocabulary()))
                throw new IllegalArgumentException(name + " needs a tokenizer that gives 1 to " + bert.maxTokens()
                        + " tokens below " + bert.vocabulary() + ", got " + Quoted.of(Arrays.toString(ids)));
        return windows;
    }

    private float[] batch(List<long[]> texts, int length) {
        long[][] ids = new long[texts.size()][];
        float[][] real = new float[texts.size()][length];
        for (int k = 0; k < ids.length; k++) {
            ids[k] = Arrays.copyOf(texts.get(k), length);
            Arrays.fill(real[k], 0, texts.get(k).length, 1);
        }
        try (NDManager scope = manager.newSubManager()) {
            NDArray mask = scope.create(real);
            return pooling.apply(bert.vectors(scope.create(ids), mask), mask).toFloatArray();
        }
    }
}
