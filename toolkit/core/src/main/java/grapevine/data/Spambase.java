package grapevine.data;

import grapevine.data.internal.coupling.PublicData;
import grapevine.data.internal.io.Memory;
import grapevine.data.internal.io.Remote;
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
 */
public record Spambase(long seed) implements Source, PublicData {

    private static final List<String> CLASSES = List.of("no spam", "spam");
    private static final Remote REMOTE =
            new Remote("Spambase", "CC BY 4.0", "", 20, "https://archive.ics.uci.edu/static/public/94/spambase.zip");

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
        return Memory.recall(List.of(this, DataFolder.path()), () -> read(true));
    }

    Dataset read(boolean grouped) {
        Path file = DataFolder.unpack(REMOTE, Map.of(), "spambase/spambase.data", "tabular/spambase.data");
        Table rows = Delimited.commas(57, List.of("0", "1")::indexOf, "0 or 1").read(file);
        return grouped ? rows.split(REMOTE.name(), CLASSES, seed) : rows.split(REMOTE.name(), CLASSES, seed, false);
    }
}
