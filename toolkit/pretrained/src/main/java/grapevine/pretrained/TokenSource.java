package grapevine.pretrained;

import static grapevine.core.evaluation.TestSample.evenlySpaced;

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

    /** At most this many test passages, evenly spaced. Stored experiments may name it as their data. */
    record TestSample(Source source, int passages) implements Derived {
        @Override
        public Dataset change(Dataset all) {
            return all.with(all.train(), all.test().at(evenlySpaced(all.test().size(), passages)));
        }
    }
}
