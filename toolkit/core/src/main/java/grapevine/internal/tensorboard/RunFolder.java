package grapevine.internal.tensorboard;

import grapevine.base.internal.stored.Persistent;
import grapevine.charts.internal.tidy.Factor;
import grapevine.charts.internal.tidy.Level;
import grapevine.core.Records;
import grapevine.internal.Arguments;
import grapevine.internal.saving.RunIdentity;
import grapevine.internal.saving.Saved;
import grapevine.internal.settings.Choice;
import grapevine.internal.settings.DataFiles;
import grapevine.internal.settings.Lineage;
import grapevine.internal.settings.Setup;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Where one run writes its events. The name ends in a hash of its labels and of all that its numbers depend on, so only
 * the same run comes back to it.
 *
 * @param factors numbers, flags and texts for the HParams tab
 */
@Persistent("job files")
public record RunFolder(Path path, Map<String, Object> factors) {
    static final String UNWRITABLE = "tensorBoard(folder) needs a folder that can be written, got ";
    private static final String RATE = "learningRate";
    private static final int LONGEST = 80; // characters of labels in a name, since Windows allows a path 260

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
    public static RunFolder ofRun(Path root, String label, Setup setup, String data, Lineage lineage) {
        Map<String, Object> factors = new LinkedHashMap<>();
        List<String> words = new ArrayList<>();
        for (Choice choice : Choice.all(setup.unsaved().with("seed", 0L))) {
            String text = DataFiles.withoutFolders(choice.label(), setup);
            boolean plain = choice.value() instanceof Number || choice.value() instanceof Boolean;
            factors.merge(choice.axis(), plain ? choice.value() : text, (one, next) -> one + ", " + next);
            words.add(choice.axis().equals("algorithm") ? 0 : words.size(), text);
        }
        String forks = lineage.isEmpty() ? "" : lineage.code("", lineage.lastRound());
        String end = lineage.isEmpty() ? "" : ",fork=" + lineage.lastRound();
        return of(root, Objects.requireNonNullElse(label, String.join(",", words)), end, factors, setup, data + forks);
    }

    /**
     * The folder of a run of a sweep. A factor is a number only if all its values are, since a column has one type.
     *
     * @param levels by the key of their factor
     * @param rest its data and its length
     */
    public static RunFolder ofSweep(
            Path root, List<Factor> all, Map<String, Level> levels, boolean tuning, Setup setup, String rest) {
        Map<String, Object> factors = new LinkedHashMap<>();
        List<String> words = new ArrayList<>();
        for (Factor factor : all) {
            Level level = levels.get(factor.key());
            if (level == null || level.name().isEmpty()) continue;
            factors.put(factor.name(), typed(level, factor.levels()));
            words.add(level.name());
        }
        if (words.isEmpty()) words.add(setup.algorithm().getClass().getSimpleName());
        factors.putIfAbsent("tuning", tuning);
        String end = tuning && rate(setup) instanceof Double rate ? ",rate=" + rate : "";
        return of(tuning ? root.resolve("tuning") : root, String.join(",", words), end, factors, setup, rest);
    }

    private static Object typed(Level level, List<Level> all) {
        return all.stream().allMatch(one -> one.number() != null) ? level.number() : level.label();
    }

    private static Object rate(Setup setup) {
        return Records.components((Record) setup.algorithm()).get(RATE);
    }

    private static RunFolder of(
            Path root, String label, String end, Map<String, Object> factors, Setup setup, String rest) {
        if (rate(setup) instanceof Double rate) factors.putIfAbsent(RATE, rate);
        factors.putIfAbsent("seed", setup.seed());
        String key = Objects.requireNonNullElseGet(
                RunIdentity.key(setup, rest, "").name(), () -> Saved.write(setup, "") + rest);
        String hash = DigestUtils.sha256Hex(label + "\0" + factors + "\0" + key).substring(0, 10);
        return new RunFolder(root.resolve(portable(label) + end + ",seed=" + setup.seed() + "-" + hash), factors);
    }

    /** The start of a file name on any system and in any locale: short, ASCII, not hidden, and no device of Windows. */
    private static String portable(String label) {
        String name = label.replaceAll(" *([=,]) *", "$1")
                .replaceAll("[^A-Za-z0-9.,=()+-]+", "_")
                .replaceFirst("(?i)^(?=[.-]|(con|prn|aux|nul|com\\d|lpt\\d)\\.)", "_");
        return name.substring(0, Math.min(name.length(), LONGEST));
    }
}
