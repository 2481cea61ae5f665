package grapevine.tasks.transformer;

import static grapevine.base.Records.require;

import grapevine.base.Records;
import grapevine.core.gradients.Exposure;
import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.Few;
import grapevine.data.FirstExamples;
import grapevine.data.HeldOut;
import grapevine.data.Samples;
import grapevine.data.Source;
import grapevine.data.TextSource;
import grapevine.data.Texts;
import grapevine.data.sampling.HoldOut;
import grapevine.data.tables.Metadata;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Cuts texts into passages of T + 1 tokens, of which each begins with the last token of the one before. Each client's
 * texts are joined class by class with an empty line between them, so only fewer than T tokens per client are left over. A
 * passage has the class of the text in which it begins.
 *
 * @param context T
 * @param remedy what to do about texts that are too short
 */
public record Passages(Function<String, long[]> tokenizer, int context, String remedy) {

    private static final String BETWEEN = "\n\n";

    private record Passage(LongStream tokens, int label, int client) {}

    /**
     * A source of texts, or a selection of its examples, with passages instead of the texts.
     *
     * @param call the model, as errors name it
     * @param name of a source, in errors
     */
    public static Source within(
            Source data, String call, Function<Source, String> name, Function<TextSource, Source> passages) {
        if (data instanceof TextSource texts) return passages.apply(texts);
        if (!(data instanceof HeldOut || data instanceof Few || data instanceof FirstExamples))
            throw new IllegalArgumentException(call + " needs texts, got " + name.apply(data)
                    + "; give data(...) the texts themselves, such as new Shakespeare(8)");
        return (Source) Records.with((Record) data, "source", within(((Derived) data).source(), call, name, passages));
    }

    /**
     * The passages as examples whose features are token numbers.
     *
     * @param apart whether each training text is cut by itself, as a private run needs it
     */
    public Dataset of(Texts texts, boolean apart) {
        List<String> notes = new ArrayList<>(texts.notes());
        List<List<Passage>> each =
                apart ? texts.train().stream().map(this::cutApart).toList() : List.of();
        Samples train = apart
                ? samples(each.stream().flatMap(List::stream).toList())
                : samples(texts.name(), "training", texts.train(), notes);
        Samples test = samples(texts.name(), "test", texts.test(), notes);
        Metadata metadata = !apart
                ? Metadata.NONE
                : Metadata.NONE
                        .with(Metadata::hashes)
                        .to(new HoldOut(
                                        train.features(),
                                        new int[train.size()],
                                        train.targets(),
                                        train.subjects(),
                                        null)
                                .hashes(List.of()))
                        .with(Metadata::exposure)
                        .to(Exposure.ONE_EXAMPLE.times(
                                each.stream().mapToInt(List::size).max().orElseThrow(), false));
        List<String> classes = texts.classes().size() > 1 // a data set needs two, though a language model uses none
                ? texts.classes()
                : List.of(texts.classes().getFirst(), "no texts");
        return new Dataset(texts.name(), List.of(context + 1), classes, train, test, metadata)
                .clients(texts.clients())
                .notes(notes);
    }

    private Samples samples(String name, String part, List<Texts.Example> texts, List<String> notes) {
        Map<Integer, List<Texts.Example>> byClient =
                texts.stream().collect(Collectors.groupingBy(Texts.Example::client, TreeMap::new, Collectors.toList()));
        List<Passage> passages = new ArrayList<>();
        int left = 0;
        for (List<Texts.Example> own : byClient.values()) left += cut(own, passages);
        require(
                !passages.isEmpty(),
                name + " needs " + part + " texts of more than " + context + " tokens together, got fewer; " + remedy);
        if (left > 0)
            notes.add("left out " + left + " of " + (left + (long) passages.size() * context)
                    + " tokens to predict in the " + part + " texts, which fill no last passage");
        return samples(passages);
    }

    private static Samples samples(List<Passage> passages) {
        long[] tokens = passages.stream().flatMapToLong(Passage::tokens).toArray();
        float[] features = new float[tokens.length];
        for (int k = 0; k < tokens.length; k++) features[k] = (float) tokens[k];
        Samples samples =
                new Samples(features, passages.stream().mapToInt(Passage::label).toArray());
        return passages.stream().anyMatch(passage -> passage.client() < 0)
                ? samples
                : samples.of(passages.stream().mapToInt(Passage::client).toArray());
    }

    /** Adds the passages of one client, and returns the number of tokens that are left over. */
    private int cut(List<Texts.Example> texts, List<Passage> passages) {
        LongStream.Builder joined = LongStream.builder();
        IntStream.Builder labelled = IntStream.builder();
        Map<Integer, String> byClass = texts.stream()
                .collect(Collectors.groupingBy(
                        Texts.Example::label,
                        TreeMap::new,
                        Collectors.mapping(Texts.Example::text, Collectors.joining(BETWEEN))));
        String before = "";
        for (Map.Entry<Integer, String> some : byClass.entrySet()) {
            // Joined first: an empty line at the end of a string has other tokens than one between words.
            for (long token : tokenizer.apply(before + some.getValue())) {
                joined.add(token);
                labelled.add(some.getKey());
            }
            before = BETWEEN;
        }
        long[] tokens = joined.build().toArray();
        int[] labels = labelled.build().toArray();
        for (int from = 0; from + context < tokens.length; from += context)
            passages.add(new Passage(
                    Arrays.stream(tokens, from, from + context + 1),
                    labels[from],
                    texts.get(0).client()));
        return Math.max(0, tokens.length - 1) % context;
    }

    /** The passages of one text, which begins again until its last one is full. */
    private List<Passage> cutApart(Texts.Example text) {
        long[] tokens = tokenizer.apply(text.text() + BETWEEN);
        return IntStream.iterate(0, from -> from < tokens.length, from -> from + context)
                .mapToObj(from -> new Passage(
                        IntStream.rangeClosed(from, from + context).mapToLong(k -> tokens[k % tokens.length]),
                        text.label(),
                        text.client()))
                .toList();
    }
}
