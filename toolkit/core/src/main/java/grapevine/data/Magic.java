package grapevine.data;

import grapevine.base.stored.Transient;
import grapevine.data.io.Memory;
import grapevine.data.io.PublishedFiles;
import grapevine.data.io.Remote;
import grapevine.data.privacy.PublicData;
import grapevine.data.tables.loading.ReaderRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * MAGIC Gamma Telescope: 19,020 showers of particles, 10 measurements each; a gamma ray (g, 12,332) or a hadron (h).
 *
 * <p>There is no official test set, so a random fifth of the rows is for testing. Features are standardised by the mean
 * and deviation of the training rows.
 *
 * <p>Bock et al., UCI Machine Learning Repository, 2007, <a href="https://doi.org/10.24432/C52C8B">10.24432/C52C8B</a>.
 * CC BY 4.0. File: {@code magic-gamma-telescope/magic04.data}, original or gzip'ed.
 *
 * @param seed of the split into training and test rows
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
public record Magic(long seed, @Transient ReaderRules rules) implements Source, PublicData {

    private static final List<String> CLASSES = List.of("g", "h");
    private static final Remote REMOTE = new Remote(
            "MAGIC Gamma Telescope",
            "CC BY 4.0",
            "",
            20,
            "https://archive.ics.uci.edu/static/public/159/magic+gamma+telescope.zip");
    private static final String SUM = "SHA-256:e9314b7ebd4b4b59a3b3d65f7316663963777b16a46786877651dbbaa640b36a";

    /** Reads no file. */
    public Magic {
        rules = ReaderRules.orUsual(rules);
    }

    /** Split with a seed. */
    public Magic(long seed) {
        this(seed, null);
    }

    /** Split with seed 0. */
    public Magic() {
        this(0);
    }

    @Override
    public String licence() {
        return REMOTE.terms();
    }

    @Override
    public Dataset load() {
        return Memory.recall(List.of(this, DataFolder.path()), this::read);
    }

    private Dataset read() {
        Path file = DataFolder.unpack(REMOTE, Map.of("magic04.data", SUM), "magic-gamma-telescope/magic04.data");
        return Delimited.commas(10, CLASSES::indexOf, "g or h")
                .read(file)
                .split(this, REMOTE.name(), CLASSES, seed, rules);
    }

    @PublishedFiles.Deviations
    List<String> deviations(int examples) {
        return PublishedFiles.compare(DataFolder.path(), "magic-gamma-telescope", Map.of("magic04.data", SUM));
    }
}
