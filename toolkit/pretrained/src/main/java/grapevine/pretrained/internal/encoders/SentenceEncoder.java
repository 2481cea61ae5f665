package grapevine.pretrained.internal.encoders;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.base.internal.UserNotes;
import grapevine.core.Quoted;
import grapevine.pretrained.internal.files.Json;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.Tokenizer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * Turns each text into one vector, as sentence-transformers does: tokenizer, BERT, pooling. A text is cut after the
 * number of tokens that the model states. Several threads may encode at the same time.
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
    private final AtomicBoolean noted = new AtomicBoolean();

    /** Reads the model into a manager of PyTorch, with which its tokenizer is closed too. */
    public SentenceEncoder(ModelFiles files, NDManager manager) {
        this.manager = manager;
        name = files.name();
        bert = new Bert(files, manager);
        pooling = Pooling.of(files);
        Json prompts = files.json("config_sentence_transformers.json");
        String prompt = prompts.object("prompts").text(prompts.text("default_prompt_name", ""), "");
        if (!prompt.isEmpty()) throw prompts.refused("no default prompt", prompt);
        if (prompts.has("truncate_dim")) throw prompts.refused("vectors of full length", "truncate_dim");
        Json settings = files.json("sentence_bert_config.json");
        lowerCase = settings.flag("do_lower_case", false);
        double stated = files.json("tokenizer_config.json").number("model_max_length", bert.maxTokens());
        int most = (int) Math.min(bert.maxTokens(), settings.number("max_seq_length", stated));
        if (most < MIN_TOKENS) throw settings.refused("room for at least " + MIN_TOKENS + " tokens", most);
        tokenizer = files.tokenizer(most);
        manager.attachInternal(UUID.randomUUID().toString(), tokenizer);
    }

    /** The vectors of all texts, one after the other. Texts of similar length share a batch, which saves padding. */
    public float[] encode(List<String> texts) {
        List<long[]> tokens = texts.stream().map(this::tokens).toList();
        List<Integer> order = IntStream.range(0, texts.size())
                .boxed()
                .sorted(Comparator.comparingInt(k -> -tokens.get(k).length))
                .toList();
        int width = bert.width() * pooling.modes().size();
        float[] features = new float[Math.multiplyExact(texts.size(), width)];
        for (int from = 0; from < order.size(); ) {
            int length = tokens.get(order.get(from)).length;
            int to = Math.min(order.size(), from + Math.max(1, BATCH_TOKENS / length));
            float[] batch =
                    batch(order.subList(from, to).stream().map(tokens::get).toList(), length);
            for (int k = from; k < to; k++)
                System.arraycopy(batch, (k - from) * width, features, order.get(k) * width, width);
            from = to;
        }
        if (tokenizer.cutTo() > 0 && !noted.getAndSet(true))
            UserNotes.print(name + " reads at most " + tokenizer.cutTo()
                    + " tokens of a text, and longer ones were cut; split them if the rest matters");
        return features;
    }

    private long[] tokens(String text) {
        long[] ids = tokenizer.encode(lowerCase ? text.strip().toLowerCase(Locale.ROOT) : text.strip(), true);
        if (ids.length == 0
                || ids.length > bert.maxTokens()
                || Arrays.stream(ids).anyMatch(id -> id >= bert.vocabulary()))
            throw new IllegalArgumentException(name + " needs a tokenizer that gives 1 to " + bert.maxTokens()
                    + " tokens below " + bert.vocabulary() + ", got " + Quoted.of(Arrays.toString(ids)));
        return ids;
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
