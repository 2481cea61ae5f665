package grapevine.data;

import grapevine.base.stored.Transient;
import grapevine.data.io.Memory;
import grapevine.data.io.Remote;
import grapevine.data.privacy.PublicData;
import grapevine.data.tables.loading.ReaderRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Spambase: 4,601 e-mails, 57 frequencies of words and signs each; spam (1,813) or not.
 *
 * <p>There is no official test set, so a random fifth of the rows is for testing. Features are standardised by the mean
 * and deviation of the training rows.
 *
 * <p>Hopkins, Reeber, Forman, Suermondt, UCI Machine Learning Repository, 1999,
 * <a href="https://doi.org/10.24432/C53G6X">10.24432/C53G6X</a>. CC BY 4.0. File: {@code spambase/spambase.data} or
 * {@code tabular/spambase.data}, original or gzip'ed.
 *
 * @param seed of the split into training and test rows
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
public record Spambase(long seed, @Transient ReaderRules rules) implements Source, PublicData {

    private static final List<String> CLASSES = List.of("no spam", "spam");
    private static final Remote REMOTE =
            new Remote("Spambase", "CC BY 4.0", "", 20, "https://archive.ics.uci.edu/static/public/94/spambase.zip");

    /** Reads no file. */
    public Spambase {
        rules = ReaderRules.orUsual(rules);
    }

    /** Split with a seed. */
    public Spambase(long seed) {
        this(seed, null);
    }

    /** Split with seed 0. */
    public Spambase() {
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
        Path file = DataFolder.unpack(REMOTE, Map.of(), "spambase/spambase.data", "tabular/spambase.data");
        Table rows = Delimited.commas(57, List.of("0", "1")::indexOf, "0 or 1").read(file);
        return rows.split(this, REMOTE.name(), CLASSES, seed, rules);
    }
}
