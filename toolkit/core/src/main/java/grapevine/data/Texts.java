package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.data.io.Memory;
import grapevine.data.io.OriginalTexts;
import grapevine.data.text.WordCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Texts for training and testing, each with a class and perhaps a client.
 *
 * <pre>{@code
 *   new Banking77().texts().train().get(0).text()     // "I am still waiting on my card?"
 *   new Shakespeare(8).texts().trainText(0)           // all that the first client trains on
 * }</pre>
 *
 * @param name what the data set is called in charts and errors
 * @param classes the names of the classes
 * @param clients the names of the clients that the texts come from; empty if unknown
 * @param train the texts that are split among the clients
 * @param test the texts that all clients are evaluated on
 * @param notes what the reader has done, such as the files that it left out
 */
public record Texts(
        String name,
        List<String> classes,
        List<String> clients,
        List<Example> train,
        List<Example> test,
        List<String> notes) {
    private static final int MOST_PARTS = 10, TEXTS_PER_PART = 10;

    /**
     * One text.
     *
     * @param text as it was written
     * @param label its class, from 0
     * @param client its client, from 0; -1 if unknown
     */
    public record Example(String text, int label, int client) {
        public Example {
            require(text != null, "Texts.Example(text, label) needs a text, got null");
        }

        /** From an unknown client. */
        public Example(String text, int label) {
            this(text, label, -1);
        }
    }

    /**
     * Checks the examples.
     *
     * @throws IllegalArgumentException if a part is empty, or a label or client has no name
     */
    public Texts {
        require(name != null, "Texts(...) needs a name, got null");
        classes = copy(name, "classes", classes);
        clients = copy(name, "clients", clients);
        train = copy(name, "training texts", train);
        test = copy(name, "test texts", test);
        notes = copy(name, "notes", notes);
        require(
                !train.isEmpty() && !test.isEmpty(),
                name + " needs texts for training and testing, got " + train.size() + " and " + test.size());
        for (Example example : train) check(name, example, classes.size(), clients.isEmpty() ? -1 : 0, clients.size());
        for (Example example : test) check(name, example, classes.size(), -1, clients.size());
    }

    /** Texts without notes. */
    public Texts(String name, List<String> classes, List<String> clients, List<Example> train, List<Example> test) {
        this(name, classes, clients, train, test, List.of());
    }

    /**
     * Texts whose class and client are their author. The last ones of each, at least a fifth of its characters, are for
     * testing; its first is always for training.
     *
     * @param clients whether the authors are clients too, or only classes
     */
    static Texts byAuthor(String name, List<String> authors, List<List<String>> texts, boolean clients) {
        List<Example> train = new ArrayList<>(), test = new ArrayList<>();
        for (int i = 0; i < authors.size(); i++) {
            List<String> own = texts.get(i);
            long all = own.stream().mapToLong(String::length).sum(), tested = 0;
            int first = own.size(); // of those for testing
            while (first > 1 && 5 * tested < all) tested += own.get(--first).length();
            for (int k = 0; k < own.size(); k++)
                (k < first ? train : test).add(new Example(own.get(k), i, clients ? i : -1));
        }
        return new Texts(name, authors, clients ? authors : List.of(), train, test);
    }

    /** The texts of one author, whose classes are consecutive parts, each of which ends with its test texts. */
    static Texts inParts(String name, List<String> all) {
        List<String> names = parts(all.size());
        long size = all.size(), count = names.size();
        List<List<String>> parts = IntStream.range(0, names.size())
                .mapToObj(k -> all.subList((int) (k * size / count), (int) ((k + 1) * size / count)))
                .toList();
        return byAuthor(name, names, parts, false);
    }

    private static List<String> parts(int texts) {
        return IntStream.rangeClosed(1, Math.max(2, Math.min(MOST_PARTS, texts / TEXTS_PER_PART)))
                .mapToObj(k -> "part " + k)
                .toList();
    }

    /** Texts that are split, and have no labels. Their class is their client if all have one, or else a consecutive part. */
    static Texts unlabelled(String name, List<String> clients, List<Example> train, List<Example> test) {
        boolean byClient = clients.size() > 1 && test.stream().allMatch(example -> example.client() >= 0);
        List<String> classes = byClient ? clients : parts(train.size());
        UnaryOperator<List<Example>> labelled = all -> IntStream.range(0, all.size())
                .mapToObj(k -> new Example(
                        all.get(k).text(),
                        byClient ? all.get(k).client() : (int) ((long) k * classes.size() / all.size()),
                        all.get(k).client()))
                .toList();
        String note = "the texts have no labels, so their class is their " + (byClient ? "client" : "position");
        return new Texts(name, classes, clients, labelled.apply(train), labelled.apply(test), List.of(note));
    }

    /** The same texts with these notes before their own. */
    Texts noted(List<String> lines) {
        return new Texts(
                name,
                classes,
                clients,
                train,
                test,
                Stream.concat(lines.stream(), notes.stream()).toList());
    }

    /** See {@link TextSource#load} and {@link WordCounts#of(List, boolean)}. */
    Dataset wordCounts(boolean lenient) {
        return Memory.recall(
                this,
                List.of(lenient),
                () -> dataset(WordCounts.of(trainTexts(), lenient), WordCounts.of(testTexts(), lenient)));
    }

    private static <T> List<T> copy(String name, String what, List<T> list) {
        require(list != null && list.stream().allMatch(Objects::nonNull), name + " needs " + what + ", got null");
        return List.copyOf(list);
    }

    private static void check(String name, Example example, int classes, int firstClient, int clients) {
        if (example.label() < 0 || example.label() >= classes)
            throw new IllegalArgumentException(
                    name + " needs labels in 0 .. " + (classes - 1) + ", got " + example.label());
        if (example.client() < firstClient || example.client() >= clients)
            throw new IllegalArgumentException(
                    name + " needs clients in " + firstClient + " .. " + (clients - 1) + ", got " + example.client());
    }

    /** The training texts without their labels. */
    public List<String> trainTexts() {
        return train.stream().map(Example::text).toList();
    }

    /** The test texts without their labels. */
    public List<String> testTexts() {
        return test.stream().map(Example::text).toList();
    }

    /**
     * All training texts of one client in their order, with an empty line between them.
     *
     * @throws IllegalArgumentException if there is no such client
     */
    public String trainText(int client) {
        return joined("trainText(client)", train, client);
    }

    /**
     * The same for its test texts.
     *
     * @throws IllegalArgumentException if there is no such client
     */
    public String testText(int client) {
        return joined("testText(client)", test, client);
    }

    private String joined(String call, List<Example> examples, int client) {
        require(
                client >= 0 && client < clients.size(),
                call + " needs 0 <= client < " + clients.size() + ", the clients that " + name + " names, got "
                        + client);
        return examples.stream()
                .filter(example -> example.client() == client)
                .map(Example::text)
                .collect(Collectors.joining("\n\n"));
    }

    /**
     * A data set with these features in place of the texts, and their classes and clients.
     *
     * @param trainFeatures equally many for each training text, one text after the other
     * @param testFeatures the same for the test texts
     */
    public Dataset dataset(float[] trainFeatures, float[] testFeatures) {
        Samples training = samples(train, trainFeatures);
        return new Dataset(name, List.of(training.width()), classes, training, samples(test, testFeatures))
                .clients(clients)
                .notes(notes);
    }

    private static Samples samples(List<Example> examples, float[] features) {
        Samples samples =
                new Samples(features, examples.stream().mapToInt(Example::label).toArray());
        OriginalTexts.note(features, examples.stream().map(Example::text).toList());
        return examples.stream().allMatch(example -> example.client() >= 0)
                ? samples.of(examples.stream().mapToInt(Example::client).toArray())
                : samples;
    }

    @Override
    public String toString() {
        return name + ": " + train.size() + " + " + test.size() + " texts in " + classes.size() + " classes"
                + (clients.isEmpty() ? "" : ", from " + clients.size() + " clients");
    }
}
