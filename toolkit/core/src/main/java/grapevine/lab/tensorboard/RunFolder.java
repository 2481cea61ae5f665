package grapevine.lab.tensorboard;

import grapevine.base.Records;
import grapevine.base.stored.Persistent;
import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.Choice;
import grapevine.lab.setup.FileContents;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.OwnTask;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.Saved;
import grapevine.lab.tensorboard.FolderNames.Word;
import grapevine.simulation.Observation;
import grapevine.simulation.Training;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Where one run writes its events. The name ends in a hash of its labels and of all that its numbers depend on, so only
 * the same run comes back to it.
 *
 * @param path whose last name is escaped as in a URI; see {@link #locate}
 * @param factors numbers, flags and texts for the HParams tab
 */
@Persistent("job files")
public record RunFolder(Path path, Map<String, Object> factors) {
    static final String UNWRITABLE = "tensorBoard(folder) needs a folder that can be written, got ";
    private static final String RATE = "learningRate", TUNING = "tuning";
    private static final int DIGITS = 10; // of the hash
    private static final Map<String, String> TYPES = types(); // of the columns for an experiment's own settings

    /** The user's folder as an absolute path, if it can be written or made. This writes nothing. */
    public static Path root(Path folder) {
        Path root = Arguments.required("tensorBoard", folder).toAbsolutePath(), nearest = root;
        while (nearest.getParent() != null && !Files.exists(nearest, LinkOption.NOFOLLOW_LINKS))
            nearest = nearest.getParent();
        Records.require(
                Files.isDirectory(nearest) && Files.isWritable(nearest),
                UNWRITABLE + folder + "; choose another, since " + nearest
                        + (Files.isDirectory(nearest) ? " is read-only" : " is not a folder"));
        return root;
    }

    /**
     * The folder of a run outside sweeps, whose factors are its graph, its algorithm and what differs from the defaults.
     *
     * @param label in a comparison; null: its factors name it
     */
    static RunFolder ofRun(Path root, Word label, Setup setup, String data, Lineage lineage) {
        Map<String, Object> factors = new LinkedHashMap<>();
        List<Word> words = new ArrayList<>();
        for (Choice choice : Choice.all(setup.unsaved().with(Setup::seed).to(0L))) {
            String text = FileContents.hidden(choice.label(), setup);
            boolean plain = choice.value() instanceof Number || choice.value() instanceof Boolean;
            factors.merge(choice.axis(), plain ? choice.value() : text, (one, next) -> one + ", " + next);
            words.add(choice.axis().equals("algorithm") ? 0 : words.size(), new Word(text, List.of()));
        }
        String forks = lineage.isEmpty() ? "" : lineage.code("", lineage.lastRound());
        String end = lineage.isEmpty() ? "" : ",fork=" + lineage.lastRound();
        return of(
                root,
                label == null ? words : List.of(label),
                end,
                factors,
                setup,
                data + forks + Objects.toString(lineage.noise(), ""));
    }

    /**
     * The folder of a run of a sweep.
     *
     * @param levels by the key of their factor
     * @param rest its data and its length
     */
    public static RunFolder ofSweep(
            Path root, List<Factor> all, Map<String, Level> levels, boolean tuning, Setup setup, String rest) {
        Map<String, Object> factors = new LinkedHashMap<>();
        List<Word> words = new ArrayList<>();
        for (Factor factor : all) {
            Level level = levels.get(factor.key());
            if (level == null || level.name().isEmpty()) continue;
            factors.put(factor.name(), level.number() != null ? level.number() : level.label());
            words.add(new Word(level.name(), factor.names()));
        }
        if (words.isEmpty()) words.add(new Word(setup.algorithm().getClass().getSimpleName(), List.of()));
        factors.putIfAbsent(TUNING, tuning);
        String end = tuning && rate(setup) instanceof Double rate ? ",rate=" + rate : "";
        return of(tuning ? root.resolve("tuning") : root, words, end, factors, setup, rest);
    }

    private static Object rate(Setup setup) {
        return Records.components((Record) setup.algorithm()).get(RATE);
    }

    private static RunFolder of(
            Path root, List<Word> words, String end, Map<String, Object> factors, Setup setup, String rest) {
        if (rate(setup) instanceof Double rate) factors.putIfAbsent(RATE, rate);
        factors.putIfAbsent("seed", setup.seed());
        String label = words.stream().map(Word::label).collect(Collectors.joining(","));
        UnaryOperator<String> shortened = name ->
                DigestUtils.sha256Hex(label + "\0" + factors + "\0" + name).substring(0, DIGITS);
        StoredKey key = RunIdentity.key(setup, rest, "").map(shortened);
        String stem = escaped(FolderNames.of(words)) + end + ",seed=" + setup.seed() + "-";
        String hash = Objects.requireNonNullElseGet(key.name(), () -> shortened.apply(Saved.write(setup, "") + rest));
        return new RunFolder(root.resolve(stem + hash), factors);
    }

    private static String escaped(String name) {
        StringBuilder text = new StringBuilder();
        for (byte b : name.getBytes(StandardCharsets.UTF_8))
            if (b > 0 && (Character.isLetterOrDigit(b) || "._,=()+-".indexOf(b) >= 0)) text.append((char) b);
            else text.append('%').append(HexFormat.of().toHexDigits(b));
        return text.toString();
    }

    /**
     * The folder on this machine. Through a URI, Java reaches any name in any locale. If the run has a folder already,
     * it keeps that, though further labels would shorten its name in another way.
     */
    Path locate() throws IOException {
        String name = path.getFileName().toString(), hash = name.substring(name.lastIndexOf('-'));
        if (!name.contains("%")) return path;
        Path root = path.getParent();
        Path named = Path.of(URI.create(root.toUri().toString().replaceFirst("/?$", "/") + name));
        if (Files.exists(named) || !Files.isDirectory(root)) return named;
        try (Stream<Path> all = Files.list(root)) {
            return all.filter(folder -> folder.toString().endsWith(hash))
                    .findAny()
                    .orElse(named);
        }
    }

    /**
     * The factors by their columns. TensorBoard cannot sort numbers among texts, and any sweep may join the folder later.
     * So the name of a column decides its type, and a value of another type stands under a name such as "alpha (text)".
     */
    Map<String, Object> columns() {
        Map<String, Object> columns = new LinkedHashMap<>();
        factors.forEach((name, value) -> {
            String type = typeOf(value.getClass());
            columns.put(type.equals(TYPES.getOrDefault(name, "number")) ? name : name + " (" + type + ")", value);
        });
        return columns;
    }

    private static Map<String, String> types() {
        Map<String, String> types = new HashMap<>(Map.of(Factor.SETTING, "text", TUNING, "flag"));
        for (Class<?> group : List.of(Setup.class, FromData.class, OwnTask.class, Training.class, Observation.class))
            for (RecordComponent axis : group.getRecordComponents()) types.put(axis.getName(), typeOf(axis.getType()));
        return types;
    }

    private static String typeOf(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) return "flag";
        return type.isPrimitive() || Number.class.isAssignableFrom(type) ? "number" : "text";
    }
}
