package grapevine.pretrained;

import grapevine.base.Notice;
import grapevine.base.stored.Persistent;
import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.Partition;
import grapevine.data.Source;
import grapevine.data.TextSource;
import grapevine.data.Texts;
import grapevine.data.io.Memory;
import grapevine.data.privacy.Protection;
import grapevine.lab.code.Text;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.Tokenizer;
import grapevine.pretrained.language.DecoderConfig;
import grapevine.tasks.transformer.Passages;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Texts as passages of a language model's tokens. */
@Persistent("saved runs, pictures, sweep keys and job files")
record TokenSource(TextSource texts, PretrainedModel model, int context) implements Source {

    /** The tokens of a source of texts, or of a selection of its examples. */
    static Source of(Source data, PretrainedModel model, int context) {
        return Passages.within(
                data, "model(new Lora(name))", Text::of, texts -> new TokenSource(texts, model, context));
    }

    @Override
    public Dataset load() {
        Texts all = texts.texts();
        return Memory.recall(all, List.of(this), () -> {
            try (ModelFiles files = model.open();
                    Tokenizer tokenizer = files.tokenizer()) {
                int vocabulary = DecoderConfig.of(files).vocabulary();
                return new Passages(text -> tokenizer.encode(text, false, vocabulary), context, "call context(tokens)")
                        .of(all, Protection.within(texts).isPresent());
            }
        });
    }

    @Override
    public String licence() {
        return texts.licence();
    }

    @Override
    public Partition partition() {
        return texts.partition();
    }

    /** Keeps at most this many test passages, evenly spaced, and so from all clients and classes, and says so. */
    record TestSample(Source source, int passages) implements Derived {
        @Override
        public Dataset change(Dataset all) {
            int size = all.test().size(), kept = Math.min(passages, size);
            int tokens = all.test().width() - 1;
            if (kept < size)
                Notice.APPROXIMATE.print(String.format(
                        Locale.ROOT,
                        "%s: loss and perplexity are measured on %,d of the %,d tokens of the test texts; Lora's testTokens(%3$d) scores all",
                        all.name(),
                        (long) kept * tokens,
                        (long) size * tokens));
            int[] some = IntStream.range(0, kept)
                    .map(k -> (int) ((2L * k + 1) * size / (2L * kept)))
                    .toArray();
            return all.with(all.train(), all.test().at(some));
        }
    }
}
