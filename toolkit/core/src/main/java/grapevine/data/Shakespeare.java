package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.data.io.Memory;
import grapevine.data.io.PublishedFiles;
import grapevine.data.io.Reading;
import grapevine.data.io.Remote;
import grapevine.data.privacy.PublicData;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Speeches from Shakespeare's plays; each speaker is a client. The last speeches of each, at least a fifth of its text,
 * are for testing.
 *
 * <pre>{@code
 *   Experiment.ring(8).data(new Shakespeare(8))
 * }</pre>
 *
 * <p>{@link #load()} gives the task of the LEAF benchmark: from 80 characters, predict the next. Features and classes
 * are the numbers of 65 characters, so the model should begin with an embedding. {@link #texts()} gives the speeches,
 * for language models; their class is the speaker.
 *
 * <p>The text is char-rnn's "tiny Shakespeare", which is smaller than LEAF's and does not mark the plays: roles with one
 * name are one speaker. File: {@code shakespeare/tinyshakespeare.txt}, original or gzip'ed.
 *
 * @param speakers how many of those with the most text, 2 to 100; client 0 has the most
 * @param stride the number of characters from one example of {@link #load()} to the next, >= 1; LEAF has 1
 */
public record Shakespeare(int speakers, int stride) implements TextSource, PublicData {
    private static final String ALPHABET = "\n !$&',-.3:;?ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    private static final int WINDOW = 80, MAX_SPEAKERS = 100;
    private static final String REPOSITORY = "https://raw.githubusercontent.com/karpathy/char-rnn/";
    private static final Remote REMOTE = new Remote(
            "Shakespeare",
            "public domain; compiled for char-rnn, MIT",
            "SHA-256:86c4e6aa9db7c042ec79f339dcb96d42b0075e16b8fc2e86bf0ca57e2dc565ed",
            2,
            REPOSITORY + "6f9487a6fe5b/data/tinyshakespeare/input.txt",
            REPOSITORY + "master/data/tinyshakespeare/input.txt");

    public Shakespeare {
        require(
                speakers >= 2 && speakers <= MAX_SPEAKERS,
                "Shakespeare(speakers) needs 2 <= speakers <= " + MAX_SPEAKERS + ", got " + speakers);
        require(stride >= 1, "stride(characters) needs characters >= 1, got " + stride);
    }

    /** With an example at every character. */
    public Shakespeare(int speakers) {
        this(speakers, 1);
    }

    /** With 8 speakers. */
    public Shakespeare() {
        this(8);
    }

    /** With another number of speakers. */
    public Shakespeare speakers(int speakers) {
        return new Shakespeare(speakers, stride);
    }

    /** Takes fewer examples, which overlap less. */
    public Shakespeare stride(int characters) {
        return new Shakespeare(speakers, characters);
    }

    @Override
    public String licence() {
        return REMOTE.terms();
    }

    @Override
    public Partition partition() {
        return new ByClient();
    }

    @Override
    public Texts texts() {
        return Memory.recall(List.of(this, DataFolder.path(), Texts.class), this::read);
    }

    private Texts read() {
        Map<String, List<String>> speeches = speeches(DataFolder.fetch("shakespeare/tinyshakespeare.txt", REMOTE));
        if (speeches.size() < speakers) throw DataFolder.broken(REMOTE.name(), speakers + " speakers", speeches.size());
        List<String> names = speeches.keySet().stream()
                .sorted(Comparator.comparingInt(name -> -length(speeches.get(name))))
                .limit(speakers)
                .toList();
        return Texts.byAuthor(
                REMOTE.name(), names, names.stream().map(speeches::get).toList(), true);
    }

    private static int length(List<String> speeches) {
        return speeches.stream().mapToInt(String::length).sum();
    }

    /** A speech is a paragraph whose first line is the speaker and a colon. */
    private static Map<String, List<String>> speeches(Path file) {
        String text = new String(Reading.bytes(file), StandardCharsets.UTF_8).replace("\r\n", "\n");
        if (text.chars().anyMatch(letter -> ALPHABET.indexOf(letter) < 0))
            throw DataFolder.broken(file, "its " + ALPHABET.length() + " characters", "others");
        Map<String, List<String>> speeches = new TreeMap<>();
        for (String paragraph : text.strip().split("\n\n+", -1)) {
            String[] parts = paragraph.split("\n", 2);
            if (!parts[0].endsWith(":"))
                throw DataFolder.broken(file, "a speaker above each speech", Quoted.of(parts[0]));
            if (parts.length == 2)
                speeches.computeIfAbsent(parts[0].substring(0, parts[0].length() - 1), name -> new ArrayList<>())
                        .add(parts[1]);
        }
        return speeches;
    }

    /** Windows of 80 characters, each with the next character as its class. None reaches from training into test text. */
    @Override
    public Dataset load() {
        Texts texts = texts();
        List<String> classes = ALPHABET.chars()
                .mapToObj(
                        letter -> letter == '\n' ? "line break" : letter == ' ' ? "space" : Character.toString(letter))
                .toList();
        return Memory.recall(List.of(this, DataFolder.path()), () -> new Dataset(
                        texts.name(), List.of(WINDOW), classes, windows(texts::trainText), windows(texts::testText))
                .clients(texts.clients()));
    }

    private Samples windows(IntFunction<String> text) {
        List<int[]> numbers = IntStream.range(0, speakers)
                .mapToObj(i -> text.apply(i).chars().map(ALPHABET::indexOf).toArray())
                .toList();
        int[] counts = numbers.stream()
                .mapToInt(own -> own.length <= WINDOW ? 0 : (own.length - WINDOW - 1) / stride + 1)
                .toArray();
        int examples = Arrays.stream(counts).sum();
        Reading.requireMemory(
                "Shakespeare, of which stride(characters) takes a part,",
                examples,
                WINDOW,
                Runtime.getRuntime().maxMemory() / 2);
        float[] features = new float[examples * WINDOW];
        int[] labels = new int[examples], clients = new int[examples];
        int example = 0;
        for (int i = 0; i < speakers; i++)
            for (int k = 0; k < counts[i]; k++) {
                for (int c = 0; c < WINDOW; c++)
                    features[example * WINDOW + c] = (float) numbers.get(i)[k * stride + c];
                labels[example] = numbers.get(i)[k * stride + WINDOW];
                clients[example++] = i;
            }
        return new Samples(features, labels).of(clients);
    }

    @PublishedFiles.Deviations
    List<String> deviations(int examples) {
        return PublishedFiles.compare(
                DataFolder.path(), "shakespeare", Map.of("tinyshakespeare.txt", REMOTE.checksum()));
    }
}
