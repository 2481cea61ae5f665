package grapevine.lab.sources;

import grapevine.base.stored.Persistent;
import grapevine.data.Dataset;
import grapevine.data.Source;
import grapevine.data.TextSource;
import grapevine.data.Texts;
import grapevine.data.io.Memory;
import grapevine.data.privacy.PublicData;
import grapevine.data.text.WordCounts;
import java.util.Arrays;
import java.util.List;

/** A user's own texts with the word counts of a stored run. Their record has no place for the rules of such a run. */
@Persistent("saved runs and job files")
public record LenientWords(TextSource own) implements TextSource {

    /** Wraps each source within this one that leaves it to {@link TextSource} to count its words. */
    public static Source within(Source data) {
        return NestedSources.map(
                data,
                source -> source instanceof TextSource texts && countsWords(texts) ? new LenientWords(texts) : source);
    }

    private static boolean countsWords(TextSource source) {
        return !(source instanceof PublicData)
                && Arrays.stream(source.getClass().getMethods())
                        .anyMatch(method ->
                                method.getName().equals("load") && method.getDeclaringClass() == TextSource.class);
    }

    @Override
    public Texts texts() {
        return own.texts();
    }

    @Override
    public Dataset load() {
        Texts texts = texts();
        return Memory.recall(
                texts,
                List.of(this),
                () -> texts.dataset(WordCounts.of(texts.trainTexts(), true), WordCounts.of(texts.testTexts(), true)));
    }
}
