package grapevine.lab.cards;

import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Source;
import java.lang.ref.SoftReference;
import java.util.Optional;

/** The data that {@code data(source)} has loaded. A card shows only these, since loading may download, or compute for minutes. */
public record LoadedData(Source source, SoftReference<Dataset> data) {

    public static final LoadedData NONE = new LoadedData(new Digits(), new SoftReference<>(null));

    /** The data of a source, if they are still in memory or are the default digits. */
    Optional<Dataset> of(Source wanted) {
        if (wanted.equals(NONE.source)) return Optional.of(wanted.load());
        return wanted.equals(source) ? Optional.ofNullable(data.get()) : Optional.empty();
    }
}
