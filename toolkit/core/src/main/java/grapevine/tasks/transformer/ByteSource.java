package grapevine.tasks.transformer;

import grapevine.base.stored.Persistent;
import grapevine.data.Dataset;
import grapevine.data.Partition;
import grapevine.data.Source;
import grapevine.data.TextSource;
import grapevine.data.Texts;
import grapevine.data.io.Memory;
import grapevine.data.privacy.Protection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** Texts as passages of their bytes in UTF-8. These tokens need no vocabulary, on which clients would have to agree. */
@Persistent("saved runs, pictures, sweep keys and job files")
record ByteSource(TextSource texts, int context) implements Source {
    static final int VOCABULARY = 256;

    static long[] tokens(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return IntStream.range(0, bytes.length)
                .mapToLong(k -> Byte.toUnsignedLong(bytes[k]))
                .toArray();
    }

    @Override
    public Dataset load() {
        Texts all = texts.texts();
        String remedy = "choose a shorter context in model(\"transformer(width, layers, heads, context)\")";
        return Memory.recall(all, List.of(this), () -> new Passages(ByteSource::tokens, context, remedy)
                .of(all, Protection.within(texts).isPresent()));
    }

    @Override
    public String licence() {
        return texts.licence();
    }

    @Override
    public Partition partition() {
        return texts.partition();
    }
}
