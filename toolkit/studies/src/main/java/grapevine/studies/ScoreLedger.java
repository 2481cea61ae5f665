package grapevine.studies;

import static grapevine.base.Records.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import grapevine.base.Quoted;
import grapevine.base.files.WholeFile;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.data.io.FileLocks;
import grapevine.data.io.Reading;
import grapevine.studies.internal.Progress;
import grapevine.studies.internal.rag.HashChain;
import grapevine.studies.internal.rag.SigningKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.numbers.NumberColumnFormatter;

/**
 * The scores of a {@link RagService} after each rated answer, in a hash chain (SHA-256) whose entries are signed
 * (Ed25519). Immutable.
 *
 * <pre>{@code
 *   ScoreLedger ledger = service.ledger().save(Path.of("scores.jsonl"));
 *   ScoreLedger.open(Path.of("scores.jsonl"), ledger.publicKey(), ledger.head()).scores()
 * }</pre>
 *
 * <p>The public key reveals an entry that was changed, removed, moved, or signed with another key. It cannot reveal an
 * end that was cut off, or that the key's owner wrote anew. That needs a {@link #head} that you have kept elsewhere.
 */
public final class ScoreLedger {
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();
    private static final int COPIES = 16; // bytes of memory for each byte of a file

    /**
     * The scores of a source.
     *
     * @param reliability how much its passages have added to correct answers, less that to wrong ones
     * @param usefulness how much they have added to any answer
     */
    public record Score(double reliability, double usefulness) {}

    /**
     * A rated answer. The first entry has no question, and the scores at the start.
     *
     * @param scores the new scores of the sources whose passages were read
     */
    public record Entry(String question, String answer, boolean correct, Map<String, Score> scores) {
        public Entry {
            require(
                    question != null
                            && answer != null
                            && scores != null
                            && scores.values().stream().allMatch(Objects::nonNull),
                    "an entry needs a question, an answer and scores, got null");
            scores = Collections.unmodifiableMap(new LinkedHashMap<>(scores));
        }
    }

    private final String publicKey;
    private final List<Entry> entries;
    private final List<String> lines;

    private ScoreLedger(String publicKey, List<Entry> entries, List<String> lines) {
        this.publicKey = publicKey;
        this.entries = List.copyOf(entries);
        this.lines = List.copyOf(lines);
    }

    static ScoreLedger empty(SigningKey key) {
        return new ScoreLedger(key.publicKey(), List.of(), List.of());
    }

    /** This ledger with further entries. */
    ScoreLedger plus(List<Entry> more, SigningKey key) {
        List<Entry> all = new ArrayList<>(entries);
        List<String> signed = new ArrayList<>(lines);
        try (var progress = new Progress("Signing", more.size())) {
            for (Entry entry : more) {
                all.add(entry);
                signed.add(HashChain.next(signed, GSON.toJson(entry), key));
                progress.step();
            }
        }
        return new ScoreLedger(publicKey, all, signed);
    }

    /**
     * Reads a ledger and verifies each entry. It may be a beginning of the true one.
     *
     * @param publicKey that of the service, from a place that you trust
     * @throws IllegalArgumentException with the first entry that was changed, removed, moved or signed with another key
     */
    public static ScoreLedger open(Path file, String publicKey) {
        require(file != null && Files.isRegularFile(file), "a ledger needs its file, got none at " + file);
        require(
                SigningKey.isPublicKey(publicKey),
                "ScoreLedger.open needs a public key of 64 hexadecimal digits, got " + Quoted.of(publicKey));
        String name = String.valueOf(file.getFileName());
        List<String> lines = lines(file);
        List<Entry> entries = new ArrayList<>();
        try (var progress = new Progress("Verifying", lines.size())) {
            for (String json : HashChain.verified(name, lines, publicKey, progress::step))
                entries.add(entry(json, name + " entry " + entries.size()));
        }
        return new ScoreLedger(publicKey, entries, lines);
    }

    private static List<String> lines(Path file) {
        String name = String.valueOf(file.getFileName());
        long bytes = file.toFile().length(), most = Runtime.getRuntime().maxMemory() / COPIES;
        require(
                bytes <= most,
                name + " needs at most " + most + " bytes, got " + bytes + "; give Java more memory with -Xmx");
        return Reading.text(file, name)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static Entry entry(String json, String place) {
        try {
            return Objects.requireNonNull(GSON.fromJson(json, Entry.class));
        } catch (RuntimeException e) { // Gson wraps the record's own refusal in a plain one
            throw new IllegalArgumentException(place + " needs scores, got " + Quoted.of(json), e);
        }
    }

    /**
     * The same, and it must have the entry with this hash. That proves all entries up to it.
     *
     * @param head what {@link #head} gave, now or earlier
     */
    public static ScoreLedger open(Path file, String publicKey, String head) {
        require(
                head != null && head.matches("\\p{XDigit}{64}"),
                "ScoreLedger.open needs a head of 64 hexadecimal digits, got " + Quoted.of(head));
        ScoreLedger ledger = open(file, publicKey);
        require(
                ledger.lines.stream().map(HashChain::hash).anyMatch(head::equalsIgnoreCase),
                file.getFileName() + " needs the entry with the hash " + head
                        + ", got none; its end was cut off or written anew");
        return ledger;
    }

    /**
     * Writes one line of JSON for each entry, with the questions and answers in plain text.
     *
     * @throws IllegalArgumentException if the file holds anything but a beginning of this ledger
     */
    public ScoreLedger save(Path file) {
        require(file != null, "save(file) needs a file, got null");
        try {
            FileLocks.update(file, () -> extend(file));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException("save(file) needs to write " + file + ", got " + Reading.reason(e), e);
        }
    }

    private void extend(Path file) throws IOException {
        List<String> saved = Files.isRegularFile(file) ? lines(file) : List.of();
        require(
                saved.size() <= lines.size() && saved.equals(lines.subList(0, saved.size())),
                "save(file) needs a new file or a beginning of this ledger, got other entries in " + file.getFileName()
                        + "; continue them with resume(ledger, seed), or choose another file");
        WholeFile.write(file, beside -> Files.write(beside, (String.join("\n", lines) + "\n").getBytes(UTF_8)));
    }

    /** The key that verifies it, 64 hexadecimal digits. */
    public String publicKey() {
        return publicKey;
    }

    /** The hash of the last entry. */
    public String head() {
        return HashChain.hash(lines.get(lines.size() - 1));
    }

    /** All entries, the oldest first. */
    public List<Entry> entries() {
        return entries;
    }

    /** The last scores of each source. */
    public Map<String, Score> scores() {
        Map<String, Score> scores = new LinkedHashMap<>();
        entries.forEach(entry -> scores.putAll(entry.scores()));
        return Collections.unmodifiableMap(scores);
    }

    /** The same as a table. */
    public Table table() {
        Map<String, Score> scores = scores();
        Table table = Table.create(
                "Scores after " + (entries.size() - 1) + " answers",
                StringColumn.create("source", scores.keySet()),
                DoubleColumn.create("reliability", scores.values().stream().mapToDouble(Score::reliability)),
                DoubleColumn.create("usefulness", scores.values().stream().mapToDouble(Score::usefulness)));
        for (int c = 1; c <= 2; c++)
            table.doubleColumn(c).setPrintFormatter(NumberColumnFormatter.fixedWithGrouping(2));
        return table;
    }

    /** Each source's {@code reliability} and {@code usefulness} after each entry, for {@code Curves.of}. */
    public Map<String, History> histories() {
        Map<String, Score> now = new LinkedHashMap<>();
        Map<String, List<Measurement>> rows = new LinkedHashMap<>();
        for (int t = 0; t < entries.size(); t++) {
            now.putAll(entries.get(t).scores());
            for (var source : now.entrySet()) {
                Map<String, double[]> values = new LinkedHashMap<>();
                values.put("reliability", new double[] {source.getValue().reliability()});
                values.put("usefulness", new double[] {source.getValue().usefulness()});
                rows.computeIfAbsent(source.getKey(), first -> new ArrayList<>())
                        .add(new Measurement(t, 0, 0, 0, values));
            }
        }
        Map<String, History> histories = new LinkedHashMap<>();
        rows.forEach((source, measured) -> histories.put(source, new History(measured)));
        return histories;
    }

    @Override
    public String toString() {
        return "a ledger of " + entries.size() + " entries on " + scores().size() + " sources";
    }
}
